/** Gathers what the views render. This is the only path from the engine to a view. */
import type { MigrationRequest } from '../domain/request/request.ts';
import type { SlackContext } from './context.ts';
import type { RequestView, ViewContext } from './messages/view-context.ts';

export function createViewContext({
  clock,
  schedulePolicy,
}: Pick<SlackContext, 'clock' | 'schedulePolicy'>): ViewContext {
  return { now: clock.now(), timezone: schedulePolicy.calendar.timezone };
}

/** Returns a request's spec and current status. */
export function createRequestView(
  slack: Pick<SlackContext, 'engine' | 'clock' | 'schedulePolicy'>,
  request: MigrationRequest,
): RequestView {
  return { ...createViewContext(slack), spec: request.spec, status: slack.engine.getStatus(request) };
}
