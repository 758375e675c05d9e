import { expect, it } from 'vitest';
import type { SlackContext } from '../../../../src/slack/context.ts';
import { APPROVERS_UNKNOWN_MESSAGE, validateApprovers } from '../../../../src/slack/form/approver-check.ts';
import { buildForm } from '../../../fixtures/forms.ts';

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
  const clients = { interactive: { users: { info: async () => ({}) } } };
  const slack = { users, admins: [], clients } as unknown as SlackContext;
  const form = buildForm([], undefined, {
    requiredApprovals: 2,
    values: { start: { kind: 'on-approval' }, approvers },
  });
  return { error: await validateApprovers(slack, form), lookedUp: [...lookedUp] };
}

it('stops looking up the members of a group once enough of them qualify', async () => {
  expect(await validate(['S0DBA'], (id) => id === 'U1')).toEqual({
    error: undefined,
    lookedUp: ['U0ADA', 'U0', 'U1', 'U2'],
  });
});

it('searches the whole group before it reports too few approvers', async () => {
  expect((await validate(['S0DBA'], (id) => id !== 'U0' && id !== 'U58')).error).toBeUndefined();
  expect((await validate(['S0DBA'], (id) => id !== 'U58')).error).toContain('only 1');
});

it('checks every user who is selected by name', async () => {
  expect((await validate(['U0', 'U1', 'U2'], (id) => id === 'U2')).error).toContain('U2');
});

it.each([
  ['no one', [], false],
  ['one user', ['U0'], false],
  ['one user and the requester', ['U0', 'U0ADA'], false],
  ['two users and the requester', ['U0', 'U1', 'U0ADA'], false],
  ['two users', ['U0', 'U1'], true],
  ['three users', ['U0', 'U1', 'U2'], true],
])('validates %s as approvers when two approvals are required', async (_, approvers, isValid) => {
  expect((await validate(approvers, () => false)).error === undefined).toBe(isValid);
});

it('counts a user once who is selected both by name and through a group', async () => {
  expect((await validate(['U0', 'S0DBA'], (id) => id !== 'U0')).error).toContain('only 1');
});

it.each([[['U0', 'U1', 'U2']], [['S0DBA']], [['U0', 'S0FAILS']]])(
  'does not take a failed lookup among %j for a denial',
  async (approvers) => {
    expect((await validate(approvers, (id) => id !== 'U0', 'unknown')).error).toBe(APPROVERS_UNKNOWN_MESSAGE);
  },
);
