import type { Log } from '../monitoring/log.ts';
import { hasEnded, type MoveRequest } from '../request/request.ts';
import type { Roster } from '../request/who-may.ts';
import type { World } from '../run/world.ts';
import type { SlackClients } from './connection/clients.ts';
import type { ModalSessionStore } from './modal-sessions.ts';
import type { PasswordAttemptLimiter } from './password-attempts.ts';

/** One check of `/moveout doctor`. If something is wrong, `look` throws a sentence that says what to do. */
export interface Checkup {
  readonly about: string;
  /** It names places of data and OCPs, which only members of the channel may know. */
  readonly isForMembers?: true;
  /** A hint for the person; undefined when all is well. */
  look(): Promise<string | undefined>;
}

/** The settings that affect the Slack app. */
export interface SlackAppConfig {
  /** The ID of the channel in which cards are posted. */
  readonly channel: string;
  readonly approvals: number;
  /** MOVEOUT_APPROVERS. Its groups are asked when the requester names nobody. */
  readonly approvers?: Roster | undefined;
}

/** The Slack app's in-memory state, which is lost on restart. */
export interface SlackAppState {
  readonly openViews: ModalSessionStore;
  readonly wrongPasswords: PasswordAttemptLimiter;
}

/** All dependencies of the Slack app. A function that needs only a few of them declares just those. */
export interface Bot extends SlackAppConfig, SlackAppState {
  readonly world: World;
  readonly clients: SlackClients;
  readonly log: Log;
  readonly checkups: readonly Checkup[];
  /** Fetches the permalink of a request's card; `undefined` if there is no card or Slack fails. */
  cardLink(id: string): Promise<string | undefined>;
}

/** Loads the requests that have not ended, oldest first. */
export async function openRequestsOf({ world }: Pick<Bot, 'world'>): Promise<MoveRequest[]> {
  return (await world.store.active()).map(({ request }) => request).filter((request) => !hasEnded(request));
}
