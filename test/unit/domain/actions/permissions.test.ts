/** Who holds a role. `decision.test.ts` has what each role may do. */
import { expect, it } from 'vitest';
import {
  checkPermission,
  checkRoleMembership,
  type RoleDenial,
  splitUsersAndGroups,
  type UserRole,
} from '../../../../src/domain/actions/permissions.ts';
import { ADA } from '../../../support/domain/requests.ts';

/** An Enterprise Grid user. */
const GRACE = 'W0GRACE';

/** The user belongs to the listed ones of the channel, the workspace (as a full member) and the user groups. */
it.each<[string, UserRole, memberships: string[], allowed: string[] | undefined, RoleDenial | undefined]>([
  ['anyone in the channel may view', 'viewer', ['channel'], [ADA], undefined],
  ['nobody outside the channel may view', 'viewer', ['workspace'], undefined, 'not-in-channel'],
  ['a member need not be in the channel', 'member', ['workspace'], [ADA], undefined],
  ['a guest is not a member', 'member', ['channel'], undefined, 'not-full-member'],
  ['a guest may not request', 'requester', ['channel'], [GRACE], 'not-full-member'],
  ['nobody outside the channel may approve', 'approver', ['workspace'], [GRACE], 'not-in-channel'],
  [
    'any full member may approve without an allowlist',
    'approver',
    ['channel', 'workspace'],
    undefined,
    undefined,
  ],
  ['a listed user may approve', 'approver', ['channel', 'workspace'], [ADA, GRACE], undefined],
  [
    'a member of one listed group may approve',
    'approver',
    ['channel', 'workspace', 'S0DBA'],
    ['S0SRE', 'S0DBA'],
    undefined,
  ],
  [
    'an unlisted user may not approve',
    'approver',
    ['channel', 'workspace'],
    [ADA, 'S0DBA'],
    'not-on-allowlist',
  ],
])('%s', async (_, role, memberships, allowed, expected) => {
  const denial = await checkRoleMembership(GRACE, role, allowed && splitUsersAndGroups(allowed), {
    isInChannel: async () => memberships.includes('channel'),
    isFullMember: async () => memberships.includes('workspace'),
    isInGroup: async (id) => memberships.includes(id),
  });
  expect(denial).toBe(expected);
});

it.each<RoleDenial>(['unknown', 'channel-inaccessible', 'slack-app-misconfigured'])(
  'reports the failed lookup of either role as %s',
  (failure) => {
    const check = (requesterDenial: RoleDenial, approverDenial: RoleDenial) =>
      checkPermission(ADA, 'retry', { id: GRACE, isAdmin: false, requesterDenial, approverDenial });
    expect(check(failure, 'not-on-allowlist')).toBe(failure);
    expect(check('not-on-allowlist', failure)).toBe(failure);
  },
);
