/** Gathers what the views render. This is the only path from the engine to a view. */
import type { MigrationRequest } from '../domain/request/request.ts';
import { getRequestStatus, type StatusSources } from '../engine/status-reader.ts';
import type { RequestView, ViewContext } from './messages/view-context.ts';

/** Returns the current time and the configured time zone. */
export function createViewContext({
  clock,
  schedulePolicy,
}: Pick<StatusSources, 'clock' | 'schedulePolicy'>): ViewContext {
  return { now: clock.now(), timezone: schedulePolicy.calendar.timezone };
}

/** Returns a request's spec and current status. */
export function createRequestView(engine: StatusSources, request: MigrationRequest): RequestView {
  return { ...createViewContext(engine), spec: request.spec, status: getRequestStatus(engine, request) };
}
