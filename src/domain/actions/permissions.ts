/** The rules for who may do what. `slack/client/user-directory.ts` fetches the facts from Slack. */

import { partition } from 'es-toolkit';
import type { ActionKind } from '../events/events.ts';
import { ACTIONS } from './actions.ts';

/**
 * A role that a user can be checked for. A `member` may run `/moveout help` and `/moveout doctor`, and need not be in
 * the channel. A `viewer` may look at requests, even as a guest.
 */
export type UserRole = 'requester' | 'approver' | 'viewer' | 'member';

/** The Slack user IDs and user group IDs (`S...`) that may hold a role. */
export interface Allowlist {
  readonly users: readonly string[];
  readonly groups: readonly string[];
}

/** Why Slack could not tell whether a user holds a role. Only `unknown` may resolve itself. */
export type RoleLookupFailure = 'channel-inaccessible' | 'slack-app-misconfigured' | 'unknown';

/** Why a user does not hold a role, or cannot be shown to. */
export type RoleDenial = 'not-full-member' | 'not-in-channel' | 'not-on-allowlist' | RoleLookupFailure;

/** Why a user may not take an action. `own-request` means that a requester tried to approve or reject their own. */
export type PermissionDenial = RoleDenial | 'own-request';

/** Whether a denial only means that Slack could not tell, so that the user may hold the role after all. */
export function isLookupFailure(denial: string | undefined): denial is RoleLookupFailure {
  return denial === 'channel-inaccessible' || denial === 'slack-app-misconfigured' || denial === 'unknown';
}

/** The state of a user's Slack account; `unknown` when Slack did not report it. */
export type AccountStatus = 'active' | 'deactivated' | 'unknown';

/** The user who performs an action. A role's denial is `undefined` if they hold that role. */
export interface Actor {
  readonly id: string;
  readonly isAdmin: boolean;
  readonly requesterDenial?: RoleDenial | undefined;
  readonly approverDenial?: RoleDenial | undefined;
}

/** Facts about one user. Each method calls Slack, so the rule asks only for what it needs. */
interface Membership {
  isInChannel(): Promise<boolean>;
  isFullMember(): Promise<boolean>;
  isInGroup(id: string): Promise<boolean>;
}

/**
 * Checks whether a user holds a role. Requesters and approvers must be full members of the workspace, in the
 * channel, and on the allowlist if there is one.
 *
 * @returns Why the user does not hold the role, or `undefined` if they do.
 */
export async function checkRoleMembership(
  userId: string,
  role: UserRole,
  allowlist: Allowlist | undefined,
  membership: Membership,
): Promise<RoleDenial | undefined> {
  if (role === 'member') return (await membership.isFullMember()) ? undefined : 'not-full-member';
  if (role === 'viewer') return (await membership.isInChannel()) ? undefined : 'not-in-channel';

  if (!(await membership.isInChannel())) return 'not-in-channel';
  if (!(await membership.isFullMember())) return 'not-full-member';

  if (allowlist === undefined || allowlist.users.includes(userId)) return undefined;
  const inGroups = await Promise.all(allowlist.groups.map((id) => membership.isInGroup(id)));
  return inGroups.includes(true) ? undefined : 'not-on-allowlist';
}

/** Returns why a user may not perform an action on a request, or `undefined` if they may. */
export function checkPermission(
  requester: string,
  kind: ActionKind,
  actor: Actor,
): PermissionDenial | undefined {
  const { id, isAdmin, approverDenial, requesterDenial } = actor;
  const isOwn = id === requester;

  if (ACTIONS[kind].role === 'approver') return isOwn ? 'own-request' : approverDenial;

  // Anyone who may request or approve is an operator, so that whoever is on call can recover a migration.
  if (isOwn || isAdmin || approverDenial === undefined || requesterDenial === undefined) return undefined;

  // If Slack could not tell whether the user is an approver, they may be one, so that failure is the reason to give.
  return isLookupFailure(approverDenial) ? approverDenial : requesterDenial;
}

/** Separates the Slack IDs of users from those of user groups. */
export function splitUsersAndGroups(ids: readonly string[]): Allowlist {
  const [groups, users] = partition(ids, (id) => id.startsWith('S'));
  return { users, groups };
}
