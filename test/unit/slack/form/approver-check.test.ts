import { expect, it, vi } from 'vitest';
import {
  APPROVERS_UNKNOWN_MESSAGE,
  fetchDefaultApprovers,
  validateApprovers,
} from '../../../../src/slack/form/approver-check.ts';
import { createIdleSlack } from '../../../support/app/idle-slack.ts';
import { buildForm } from '../../../support/views/forms.ts';

const GROUP = ['U0ADA', ...Array.from({ length: 59 }, (_, index) => `U${index}`)];

/** Validates the approvers of Ada's request, which needs two approvals. */
async function validate(approvers: string[], isDenied: (id: string) => boolean, denial = 'not-full-member') {
  const lookedUp = new Set<string>();
  const users = {
    expandGroups: async (ids: string[]) => ({
      userIds: ids.flatMap((id) => ({ S0DBA: GROUP, S0FAILS: [] })[id] ?? [id]),
      isComplete: !ids.includes('S0FAILS'),
    }),
    async checkRole(id: string) {
      lookedUp.add(id);
      return isDenied(id) ? denial : undefined;
    },
  };
  const slack = await createIdleSlack();
  Object.assign(slack.users, users);
  const form = buildForm([], undefined, {
    requiredApprovals: 2,
    values: { start: { kind: 'on-approval' }, approvers },
  });
  return { error: await validateApprovers(slack, form), lookedUp: [...lookedUp] };
}

it('stops looking up the members of a group once enough of them qualify', async () => {
  expect(await validate(['S0DBA'], () => false)).toEqual({
    error: undefined,
    lookedUp: ['U0ADA', 'U0', 'U1'],
  });
});

it.each([
  ['U0 U1', 'U0 U1', 'valid'],
  ['S0DBA', 'U0 U58', 'valid'],
  ['S0DBA S0FAILS', 'U0 U1', 'valid'],
  ['S0DBA', 'U0ADA U58', 'only 1'],
  ['U0 S0DBA', 'U0', 'only 1'],
  ['U0', 'U0 U1', 'only 1'],
  ['S0DBA U0 U1 U2', 'U0 U1', 'U2'],
  ['U0 U1 U0ADA', 'U0 U1 U0ADA', 'your own'],
])('validates the approvers %s when %s have the role: %s', async (approvers, eligible, expected) => {
  const { error = 'valid' } = await validate(approvers.split(' '), (id) => !eligible.split(' ').includes(id));
  expect(error).toContain(expected);
});

it.each([[['U0', 'U1', 'U2']], [['S0DBA']], [['U0', 'S0FAILS']]])(
  'does not take a failed lookup among %j for a denial',
  async (approvers) => {
    expect((await validate(approvers, (id) => id !== 'U0', 'unknown')).error).toBe(APPROVERS_UNKNOWN_MESSAGE);
  },
);

it.each([
  { name: 'the listed users, but no group', users: ['U1', 'U2'], groups: ['S0DBA'], expected: ['U1', 'U2'] },
  { name: 'everyone but the requester', users: ['U0ADA', 'U1'], groups: [], expected: ['U1'] },
  { name: 'only members of the channel', users: ['U0OUTSIDE', 'U1'], groups: [], expected: ['U1'] },
  { name: 'no one if the approvals need a group', users: ['U1'], groups: ['S0DBA'], expected: [] },
  { name: 'no one from a long list', users: GROUP, groups: [], expected: [] },
])('preselects $name', async ({ users, groups, expected }) => {
  const slack = { ...(await createIdleSlack()), approvers: { users, groups }, requiredApprovals: 2 };
  vi.mocked(slack.users.checkRole).mockImplementation(async (id) =>
    id === 'U0OUTSIDE' ? 'not-in-channel' : undefined,
  );

  expect(await fetchDefaultApprovers(slack, 'U0ADA')).toEqual(expected);
});
