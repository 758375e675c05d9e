import type { Move } from '../../request/events.ts';
import type { MoveRequest } from '../../request/request.ts';
import type { AccountStatus, NotAllowed, Role } from '../../request/who-may.ts';
import type { CredentialFile } from '../ocp-port.ts';

export interface People {
  /** Why somebody may not; undefined for who may. Never throws: `unknown` when Slack does not say. */
  whyNot(person: string, role: Role): Promise<NotAllowed | undefined>;
  /** Whether a user's account still exists. Never throws. */
  readAccountStatus(user: string): Promise<AccountStatus>;
  /** The people behind ids of people and user groups. A group that cannot be read is left out. */
  peopleIn(ids: readonly string[]): Promise<readonly string[]>;
}

export interface Delivery {
  /** Throws {@link Blocked} when Slack refuses for good. The file may come twice. */
  deliver(request: MoveRequest, move: Move, file: CredentialFile, howToOpen: string): Promise<void>;
}
