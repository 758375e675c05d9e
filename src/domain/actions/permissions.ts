/** Who may do what. What Slack says of a person is read in slack/users/user-directory.ts. */
import type { ActionKind } from './available-actions.ts';

/** `member`: of the workspace, and perhaps not of the channel. */
export type UserRole = 'requester' | 'approver' | 'viewer' | 'member';

/** The people and user groups (`S...`) that may do something. */
export interface Allowlist {
  readonly people: readonly string[];
  readonly groups: readonly string[];
}

/** Why somebody may not; `unknown` when Slack does not say who that is. */
export type RoleDenial = 'not-full-member' | 'not-in-channel' | 'not-on-allowlist' | 'unknown';

/** The state of a user's Slack account; `unknown` when Slack did not report it. */
export type AccountStatus = 'active' | 'deactivated' | 'unknown';

export interface Actor {
  readonly id: string;
  readonly isAdmin: boolean;
  readonly notRequester?: RoleDenial | undefined;
  readonly notApprover?: RoleDenial | undefined;
}

/** What Slack says of one person. Each question is a call, so the rule asks only what it needs. */
interface Membership {
  isInChannel(): Promise<boolean>;
  isFullMember(): Promise<boolean>;
  isInGroup(id: string): Promise<boolean>;
}

/** Requesters and approvers are full members who are in the channel, and on `roster` if there is one. */
export async function checkRoleMembership(
  person: string,
  role: UserRole,
  roster: Allowlist | undefined,
  membership: Membership,
): Promise<RoleDenial | undefined> {
  if (role !== 'member' && !(await membership.isInChannel())) return 'not-in-channel';
  if (role === 'viewer') return undefined;
  if (!(await membership.isFullMember())) return 'not-full-member';
  if (role === 'member' || roster === undefined || roster.people.includes(person)) return undefined;
  const inGroups = await Promise.all(roster.groups.map((id) => membership.isInGroup(id)));
  return inGroups.includes(true) ? undefined : 'not-on-allowlist';
}

/** Why somebody may not press this button of a request. */
export function checkPermission(requester: string, kind: ActionKind, person: Actor) {
  const { id, isAdmin, notApprover, notRequester } = person;
  const isOwn = id === requester;
  if (kind === 'approve' || kind === 'reject') return isOwn ? 'own-request' : notApprover;
  // Everybody who may request or approve counts as on call, so that no cluster stays blocked at night.
  return isOwn || isAdmin ? undefined : notApprover && notRequester;
}
