/** Gathers what the views render. This is the only path from the engine to a view. */
import type { MigrationRequest } from '../domain/request/request.ts';
import type { SlackContext } from './context.ts';
import type { RequestView, ViewContext } from './text/view-context.ts';

export function createViewContext({
  clock,
  schedulePolicy,
  consoles,
}: Pick<SlackContext, 'clock' | 'schedulePolicy' | 'consoles'>): ViewContext {
  return { now: clock.now(), timezone: schedulePolicy.calendar.timezone, consoles };
}

/** Returns a request's spec and current status. */
export function createRequestView(
  slack: Pick<SlackContext, 'engine' | 'clock' | 'schedulePolicy' | 'consoles'>,
  request: MigrationRequest,
): RequestView {
  return { ...createViewContext(slack), spec: request.spec, status: slack.engine.getStatus(request) };
}
