import type { AccountStatus, RoleDenial, UserRole } from '../domain/actions/permissions.ts';
import type { ClusterSpec } from '../domain/request/events.ts';
import type { MigrationRequest } from '../domain/request/request.ts';
import type { CredentialFile } from './ocp-client.ts';

export interface UserDirectory {
  /** Why somebody may not; undefined for who may. Never throws: `unknown` when Slack does not say. */
  checkRole(person: string, role: UserRole): Promise<RoleDenial | undefined>;
  /** Whether a user's account still exists. Never throws. */
  fetchAccountStatus(user: string): Promise<AccountStatus>;
  /** The people behind ids of people and user groups. A group that cannot be read is left out. */
  expandGroups(ids: readonly string[]): Promise<readonly string[]>;
}

export interface CredentialDelivery {
  /** Throws {@link Blocked} when Slack refuses for good. The file may come twice. */
  deliver(
    request: MigrationRequest,
    move: ClusterSpec,
    file: CredentialFile,
    howToOpen: string,
  ): Promise<void>;
}
