/** Who holds a role, and what each role may do. Ada has made the request, and Grace is another user. */
import { describe, expect, it } from 'vitest';
import {
  type Actor,
  checkPermission,
  checkRoleMembership,
  type RoleDenial,
  splitUsersAndGroups,
  type UserRole,
} from '../../../../src/domain/actions/permissions.ts';
import { ACTION_KINDS } from '../../../../src/domain/events/events.ts';
import { ADA, GRACE } from '../../../support/domain/requests.ts';

describe('a role', () => {
  /** The ID of an Enterprise Grid user starts with W, and that of a user group with S. */
  const USER = 'W0GRACE';

  interface Facts {
    readonly isInChannel: boolean;
    /** Of the workspace. A guest is not. */
    readonly isFullMember: boolean;
    readonly groups?: string[];
    readonly allowlist?: string[] | undefined;
  }

  function checkRole(role: UserRole, { isInChannel, isFullMember, groups = [], allowlist }: Facts) {
    return checkRoleMembership(USER, role, allowlist && splitUsersAndGroups(allowlist), {
      isInChannel: async () => isInChannel,
      isFullMember: async () => isFullMember,
      isInGroup: async (id) => groups.includes(id),
    });
  }

  it('as a viewer is held by anyone in the channel, even a guest who is not on the allowlist', async () => {
    const denial = await checkRole('viewer', { isInChannel: true, isFullMember: false, allowlist: [ADA] });

    expect(denial).toBeUndefined();
  });

  it('as a viewer is denied outside the channel', async () => {
    expect(await checkRole('viewer', { isInChannel: false, isFullMember: true })).toBe('not-in-channel');
  });

  it('as a member of the workspace needs neither the channel nor the allowlist', async () => {
    const denial = await checkRole('member', { isInChannel: false, isFullMember: true, allowlist: [ADA] });

    expect(denial).toBeUndefined();
  });

  it('as a member of the workspace is denied to a guest in the channel', async () => {
    expect(await checkRole('member', { isInChannel: true, isFullMember: false })).toBe('not-full-member');
  });

  it('as a requester is denied to a guest, even one on the allowlist', async () => {
    const denial = await checkRole('requester', {
      isInChannel: true,
      isFullMember: false,
      allowlist: [USER],
    });

    expect(denial).toBe('not-full-member');
  });

  it('as an approver is denied outside the channel, even to a user on the allowlist', async () => {
    const denial = await checkRole('approver', { isInChannel: false, isFullMember: true, allowlist: [USER] });

    expect(denial).toBe('not-in-channel');
  });

  describe('as an approver, for a full member in the channel,', () => {
    const MEMBER = { isInChannel: true, isFullMember: true };

    it('is held if there is no allowlist', async () => {
      expect(await checkRole('approver', { ...MEMBER, allowlist: undefined })).toBeUndefined();
    });

    it('is held if the allowlist names the user', async () => {
      expect(await checkRole('approver', { ...MEMBER, allowlist: [ADA, USER] })).toBeUndefined();
    });

    it("is held if one of the allowlist's groups has the user", async () => {
      const denial = await checkRole('approver', {
        ...MEMBER,
        groups: ['S0DBA'],
        allowlist: ['S0SRE', 'S0DBA'],
      });

      expect(denial).toBeUndefined();
    });

    it('is denied if the allowlist names only other users and groups', async () => {
      const denial = await checkRole('approver', { ...MEMBER, groups: [], allowlist: [ADA, 'S0DBA'] });

      expect(denial).toBe('not-on-allowlist');
    });
  });
});

// A user holds each role for which they have no denial.
describe("the permission to act on Ada's request", () => {
  const OUTSIDE_CHANNEL = { requesterDenial: 'not-in-channel', approverDenial: 'not-in-channel' } as const;

  interface PermissionCase {
    readonly title: string;
    readonly actor: Actor;
    readonly approvalDenial: RoleDenial | 'own-request' | undefined;
    /** For an operator's action, such as Retry. */
    readonly operationDenial: RoleDenial | undefined;
  }

  it.each<PermissionCase>([
    {
      title: 'Ada may operate her own request but not approve it, even with every role',
      actor: { id: ADA, isAdmin: true },
      approvalDenial: 'own-request',
      operationDenial: undefined,
    },
    {
      title: 'Ada may operate her own request even after she has left the channel',
      actor: { id: ADA, isAdmin: false, ...OUTSIDE_CHANNEL },
      approvalDenial: 'own-request',
      operationDenial: undefined,
    },
    {
      title: 'an approver who may not make requests may both approve and operate',
      actor: { id: GRACE, isAdmin: false, requesterDenial: 'not-on-allowlist' },
      approvalDenial: undefined,
      operationDenial: undefined,
    },
    {
      title: 'a user who may only make requests may operate, but not approve',
      actor: { id: GRACE, isAdmin: false, approverDenial: 'not-on-allowlist' },
      approvalDenial: 'not-on-allowlist',
      operationDenial: undefined,
    },
    {
      title: 'an administrator outside the channel may operate, but not approve',
      actor: { id: GRACE, isAdmin: true, ...OUTSIDE_CHANNEL },
      approvalDenial: 'not-in-channel',
      operationDenial: undefined,
    },
    {
      title: 'anyone else outside the channel may neither approve nor operate',
      actor: { id: GRACE, isAdmin: false, ...OUTSIDE_CHANNEL },
      approvalDenial: 'not-in-channel',
      operationDenial: 'not-in-channel',
    },
  ])('$title', ({ actor, approvalDenial, operationDenial }) => {
    expect(checkPermission(ADA, 'approve', actor)).toBe(approvalDenial);
    expect(checkPermission(ADA, 'retry', actor)).toBe(operationDenial);
  });

  it('takes an approver only for Approve and Reject, and any operator for all other actions', () => {
    const operator: Actor = { id: GRACE, isAdmin: false, approverDenial: 'not-on-allowlist' };

    const denied = ACTION_KINDS.filter((kind) => checkPermission(ADA, kind, operator) !== undefined);

    expect(denied).toEqual(['approve', 'reject']);
  });

  it.each<RoleDenial>(['unknown', 'channel-inaccessible', 'slack-app-misconfigured'])(
    'is denied with the failed lookup (%s) of either role, because the user may hold that role after all',
    (failure) => {
      const check = (denials: Partial<Actor>) =>
        checkPermission(ADA, 'retry', { id: GRACE, isAdmin: false, ...denials });

      expect(check({ requesterDenial: failure, approverDenial: 'not-on-allowlist' })).toBe(failure);
      expect(check({ requesterDenial: 'not-on-allowlist', approverDenial: failure })).toBe(failure);
    },
  );
});
