import type { Allowlist } from '../domain/actions/permissions.ts';
import type { MigrationRequest } from '../domain/request/request.ts';
import type { SchedulePolicy } from '../domain/status/last-seen.ts';
import type { DiagnosticCheck } from '../lib/diagnostics.ts';
import type { Engine } from '../ports/engine.ts';
import type { Clock, ErrorReporter, Logger } from '../ports/runtime.ts';
import type { UserDirectory } from '../ports/slack.ts';
import type { CursorStore } from '../ports/storage.ts';
import type { SlackClients } from './client/web-client.ts';
import type { PasswordGuessLimiter } from './form/password-guesses.ts';
import type { ModalSessionStore } from './modals/modal-sessions.ts';
import type { RequestView, ViewContext } from './text/view-context.ts';

/** What the listeners and the publisher both depend on. */
export interface SlackContext {
  readonly engine: Engine;
  readonly clients: SlackClients;
  readonly users: UserDirectory;
  readonly cursors: CursorStore;
  readonly errors: ErrorReporter;
  readonly clock: Clock;
  readonly schedulePolicy: SchedulePolicy;
  /** The ID of the channel in which cards are posted. */
  readonly channel: string;
  /** MOVEOUT_ADMINS. Its user groups are only mentioned, so they must never be expanded. */
  readonly admins: readonly string[];
  /** The URL of each console's start page, by OCP name. */
  readonly consoles: Readonly<Record<string, string>>;
}

/** Adds what it takes to answer a user. */
export interface ListenerContext extends SlackContext {
  readonly requiredApprovals: number;
  /** MOVEOUT_APPROVERS. Its groups are asked to approve when the requester selects no one. */
  readonly approvers?: Allowlist | undefined;
  /** Whether Slack is the simulator, as in the demo and in practice mode. */
  readonly isSlackSimulated?: boolean;
  readonly modalSessions: ModalSessionStore;
  readonly passwordGuesses: PasswordGuessLimiter;
  readonly log: Logger;
  readonly diagnosticChecks: readonly DiagnosticCheck[];
  /** Fetches the permalink of a request's card; `undefined` if there is no card or Slack fails. */
  fetchCardLink(id: string): Promise<string | undefined>;
}

export function createViewContext({ clock, schedulePolicy, consoles, engine }: SlackContext): ViewContext {
  const isDemo = engine.ocps.some((ocp) => ocp.isDemo);
  return { now: clock.now(), timezone: schedulePolicy.calendar.timezone, consoles, isDemo };
}

/** Returns a request's spec and current status. */
export function createRequestView(slack: SlackContext, request: MigrationRequest): RequestView {
  return { ...createViewContext(slack), spec: request.spec, status: slack.engine.getStatus(request) };
}
