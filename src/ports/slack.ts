import type { AccountStatus, Actor, RoleDenial, UserRole } from '../domain/actions/permissions.ts';
import type { ClusterSpec } from '../domain/cluster/cluster-spec.ts';
import type { MigrationRequest } from '../domain/request/request.ts';
import type { CredentialFile } from './ocp-client.ts';

export interface UserDirectory {
  /**
   * Returns why a user lacks a role, or `undefined` if they have it. Never throws: a Slack error yields
   * a `RoleLookupFailure`.
   */
  checkRole(user: string, role: UserRole): Promise<RoleDenial | undefined>;
  /** Whether a user's account still exists. Never throws. */
  fetchAccountStatus(user: string): Promise<AccountStatus>;
  /** Resolves user and user group IDs to user IDs. The result is incomplete if a group cannot be read. */
  expandGroups(ids: readonly string[]): Promise<{ userIds: readonly string[]; isComplete: boolean }>;
}

/** Sends exported credentials to the requester. */
export interface CredentialDelivery {
  /**
   * Delivers one cluster's file. A retry may deliver it twice.
   *
   * @throws {PreconditionError} If Slack rejects it permanently.
   */
  deliver(
    request: MigrationRequest,
    clusterSpec: ClusterSpec,
    file: CredentialFile,
    importInstructions: string,
  ): Promise<void>;
}

/** Looks up a user's roles, so that the pure rules in `domain/actions` can decide what they may do. */
export async function fetchActor(
  { users, admins }: { readonly users: UserDirectory; readonly admins: readonly string[] },
  userId: string,
): Promise<Actor> {
  const [requesterDenial, approverDenial] = await Promise.all([
    users.checkRole(userId, 'requester'),
    users.checkRole(userId, 'approver'),
  ]);
  return { id: userId, isAdmin: admins.includes(userId), requesterDenial, approverDenial };
}
