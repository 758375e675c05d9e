import type { MigrationRequest } from '../../domain/request/request.ts';
import { getNextStartTime } from '../../domain/schedule/start-time.ts';
import type { RenderContext } from '../messages/render-context.ts';
import { formatDayAndTime } from '../messages/time.ts';

/** Formats when the request would start if approved or resumed now, such as `on Wednesday 22:00`. */
export function formatStartTime(request: MigrationRequest, context: RenderContext): string {
  const { spec, isApproved, isPaused } = request;
  const since = isApproved && !isPaused ? request.since : context.now.toISOString();
  const approvals = isApproved ? request.approvals : [];
  const startTime = getNextStartTime({ spec, approvals, since }, context.now, context.schedulePolicy);
  if (startTime === 'never') return 'never: no time is left for it';
  if (startTime <= context.now) return 'now';
  const isOffPeak = spec.start.kind === 'off-peak';
  return `on ${formatDayAndTime(startTime, context)}${isOffPeak ? ', in the next off-peak hours' : ''}`;
}
