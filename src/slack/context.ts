import type { Allowlist } from '../domain/actions/permissions.ts';
import { hasEnded, type MigrationRequest } from '../domain/request/request.ts';
import type { EngineContext } from '../engine/context.ts';
import type { DiagnosticCheck } from '../lib/diagnostics.ts';
import type { Logger } from '../ports/runtime.ts';
import type { SlackClients } from './client/web-client.ts';
import type { PasswordAttemptLimiter } from './form/password-attempts.ts';
import type { ModalSessionStore } from './modals/modal-sessions.ts';

/** The settings that affect the Slack app. */
interface SlackAppConfig {
  /** The ID of the channel in which cards are posted. */
  readonly channel: string;
  readonly requiredApprovals: number;
  /** MOVEOUT_APPROVERS. Its groups are asked to approve when the requester selects no one. */
  readonly approvers?: Allowlist | undefined;
}

/** The Slack app's in-memory state, which is lost on restart. */
interface SlackAppState {
  readonly modalSessions: ModalSessionStore;
  readonly passwordAttempts: PasswordAttemptLimiter;
}

/** All dependencies of the Slack app. A function that needs only a few of them declares just those. */
export interface SlackContext extends SlackAppConfig, SlackAppState {
  readonly engine: EngineContext;
  readonly clients: SlackClients;
  readonly log: Logger;
  readonly diagnosticChecks: readonly DiagnosticCheck[];
  /** Fetches the permalink of a request's card; `undefined` if there is no card or Slack fails. */
  fetchCardLink(id: string): Promise<string | undefined>;
}

/** Loads the requests that have not ended, oldest first. */
export async function loadOpenRequests({
  engine,
}: Pick<SlackContext, 'engine'>): Promise<MigrationRequest[]> {
  return (await engine.requestStore.listActive())
    .map(({ request }) => request)
    .filter((request) => !hasEnded(request));
}
