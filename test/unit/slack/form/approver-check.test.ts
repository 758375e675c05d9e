/**
 * The approvers of Ada's request, which needs two approvals. The group S0DBA has Ada and the users U0 to U58, in that
 * order. The members of the group S0FAILS cannot be read. Ada cannot approve her own request, and a user whose name
 * Slack does not return is named by ID.
 */
import { describe, expect, it, vi } from 'vitest';
import {
  APPROVERS_UNKNOWN_MESSAGE,
  fetchDefaultApprovers,
  validateApprovers,
} from '../../../../src/slack/form/approver-check.ts';
import { createIdleSlack } from '../../../support/app/idle-slack.ts';
import { buildForm } from '../../../support/views/forms.ts';

const GROUP = ['U0ADA', ...Array.from({ length: 59 }, (_, index) => `U${index}`)];

interface ApproverSetup {
  readonly selected: string[];
  /** The users who have the approver role. */
  readonly withRole: readonly string[];
  /** What the check of anyone else returns. Defaults to a denial. */
  readonly othersAre?: 'not-full-member' | 'unknown';
}

/** Validates the selected approvers, and returns the error and the users whose role was looked up. */
async function validate({ selected, withRole, othersAre = 'not-full-member' }: ApproverSetup) {
  const lookedUp = new Set<string>();
  const users = {
    expandGroups: async (ids: string[]) => ({
      userIds: ids.flatMap((id) => ({ S0DBA: GROUP, S0FAILS: [] })[id] ?? [id]),
      isComplete: !ids.includes('S0FAILS'),
    }),
    async checkRole(id: string) {
      lookedUp.add(id);
      return withRole.includes(id) ? undefined : othersAre;
    },
  };
  const slack = await createIdleSlack();
  Object.assign(slack.users, users);
  const form = buildForm([], undefined, {
    requiredApprovals: 2,
    values: { start: { kind: 'on-approval' }, approvers: selected },
  });
  return { error: await validateApprovers(slack, form), lookedUp: [...lookedUp] };
}

describe('the selected approvers', () => {
  it.each<ApproverSetup & { title: string }>([
    {
      title: 'are accepted if they are two users with the role',
      selected: ['U0', 'U1'],
      withRole: ['U0', 'U1'],
    },
    {
      title: 'are accepted if two members of a group have the role, even if one is its last',
      selected: ['S0DBA'],
      withRole: ['U0', 'U58'],
    },
    {
      title: 'are accepted if one group has enough approvers, although another cannot be read',
      selected: ['S0DBA', 'S0FAILS'],
      withRole: ['U0', 'U1'],
    },
  ])('$title', async (setup) => {
    expect((await validate(setup)).error).toBeUndefined();
  });

  it.each<ApproverSetup & { title: string; error: string }>([
    {
      title: "are too few if one of a group's two approvers is the requester",
      selected: ['S0DBA'],
      withRole: ['U0ADA', 'U58'],
      error: 'only 1',
    },
    {
      title: 'are too few if the only approver is selected both directly and through a group',
      selected: ['U0', 'S0DBA'],
      withRole: ['U0'],
      error: 'only 1',
    },
    {
      title: 'are too few if only one is selected, even though another user has the role',
      selected: ['U0'],
      withRole: ['U0', 'U1'],
      error: 'only 1',
    },
    {
      title: 'are rejected by name if a selected user lacks the role, even though the others suffice',
      selected: ['S0DBA', 'U0', 'U1', 'U2'],
      withRole: ['U0', 'U1'],
      error: 'U2',
    },
    {
      title: 'are rejected if they include the requester, even though the others suffice',
      selected: ['U0', 'U1', 'U0ADA'],
      withRole: ['U0', 'U1', 'U0ADA'],
      error: 'your own',
    },
  ])('$title', async ({ error, ...setup }) => {
    expect((await validate(setup)).error).toContain(error);
  });

  // Only U0 is known to have the role. The check of every other user fails.
  it.each([
    { lookup: 'the selected users', selected: ['U0', 'U1', 'U2'] },
    { lookup: "a group's members", selected: ['S0DBA'] },
    { lookup: 'a group itself', selected: ['U0', 'S0FAILS'] },
  ])('are reported as unchecked, not as too few, if the lookup of $lookup fails', async ({ selected }) => {
    const { error } = await validate({ selected, withRole: ['U0'], othersAre: 'unknown' });

    expect(error).toBe(APPROVERS_UNKNOWN_MESSAGE);
  });

  it("are looked up only until two members of a group other than the requester qualify, to spare Slack's rate limit", async () => {
    expect(await validate({ selected: ['S0DBA'], withRole: GROUP })).toEqual({
      error: undefined,
      lookedUp: ['U0ADA', 'U0', 'U1'],
    });
  });
});

// U0OUTSIDE is not in the channel. Without a configured group, the eligible users are preselected even if they are
// fewer than the two that are needed.
describe('the preselected approvers', () => {
  it.each<{ title: string; users: string[]; groups: string[]; expected: string[] }>([
    {
      title: 'are the configured users, but no group',
      users: ['U1', 'U2'],
      groups: ['S0DBA'],
      expected: ['U1', 'U2'],
    },
    {
      title: 'leave out the requester',
      users: ['U0ADA', 'U1'],
      groups: [],
      expected: ['U1'],
    },
    {
      title: 'leave out a user who is not in the channel',
      users: ['U0OUTSIDE', 'U1'],
      groups: [],
      expected: ['U1'],
    },
    {
      title:
        'are no one if a group is configured and too few of the users can approve, because an empty field notifies the groups',
      users: ['U0ADA', 'U0OUTSIDE', 'U1'],
      groups: ['S0DBA'],
      expected: [],
    },
    {
      title: 'are no one if more than 20 users are configured, because each costs a lookup and a mention',
      users: GROUP,
      groups: [],
      expected: [],
    },
  ])('$title', async ({ users, groups, expected }) => {
    const slack = { ...(await createIdleSlack()), approvers: { users, groups }, requiredApprovals: 2 };
    vi.mocked(slack.users.checkRole).mockImplementation(async (id) =>
      id === 'U0OUTSIDE' ? 'not-in-channel' : undefined,
    );

    expect(await fetchDefaultApprovers(slack, 'U0ADA')).toEqual(expected);
  });
});
