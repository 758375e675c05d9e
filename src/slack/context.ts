import type { Allowlist } from '../domain/actions/permissions.ts';
import type { MigrationRequest } from '../domain/request/request.ts';
import type { SchedulePolicy } from '../domain/status/observations.ts';
import type { DiagnosticCheck } from '../lib/diagnostics.ts';
import type { Engine } from '../ports/engine.ts';
import type { Clock, ErrorReporter, Logger } from '../ports/runtime.ts';
import type { UserDirectory } from '../ports/slack.ts';
import type { CursorStore } from '../ports/storage.ts';
import type { SlackClients } from './client/web-client.ts';
import type { PasswordAttemptLimiter } from './form/password-attempts.ts';
import type { ModalSessionStore } from './modals/modal-sessions.ts';
import type { RequestView, ViewContext } from './text/view-context.ts';

interface SlackAppConfig {
  /** The ID of the channel in which cards are posted. */
  readonly channel: string;
  readonly requiredApprovals: number;
  /** MOVEOUT_APPROVERS. Its groups are asked to approve when the requester selects no one. */
  readonly approvers?: Allowlist | undefined;
  /** MOVEOUT_ADMINS. Its user groups are only mentioned, so they must never be expanded. */
  readonly admins: readonly string[];
  /** How often the publisher updates messages; see `domain/planner/timeouts.ts`. */
  readonly intervals: Readonly<Record<'progressIntervalMs' | 'cardRefreshMs' | 'stalledPollMs', number>>;
}

/** What it takes to turn a request into a view. */
interface ViewSources {
  readonly engine: Engine;
  readonly clock: Clock;
  readonly schedulePolicy: SchedulePolicy;
  /** The URL of each console's start page, by OCP name. */
  readonly consoles: Readonly<Record<string, string>>;
}

/** All dependencies of the Slack app. A function that needs only a few of them declares just those. */
export interface SlackContext extends SlackAppConfig, ViewSources {
  readonly modalSessions: ModalSessionStore;
  readonly passwordAttempts: PasswordAttemptLimiter;
  readonly clients: SlackClients;
  readonly users: UserDirectory;
  readonly cursors: CursorStore;
  readonly monotonicClock: Clock;
  readonly log: Logger;
  readonly errors: ErrorReporter;
  readonly diagnosticChecks: readonly DiagnosticCheck[];
  /** Fetches the permalink of a request's card; `undefined` if there is no card or Slack fails. */
  fetchCardLink(id: string): Promise<string | undefined>;
}

export function createViewContext({ clock, schedulePolicy, consoles }: ViewSources): ViewContext {
  return { now: clock.now(), timezone: schedulePolicy.calendar.timezone, consoles };
}

/** Returns a request's spec and current status. */
export function createRequestView(slack: ViewSources, request: MigrationRequest): RequestView {
  return { ...createViewContext(slack), spec: request.spec, status: slack.engine.getStatus(request) };
}
