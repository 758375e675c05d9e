import { expect, it } from 'vitest';
import type { SlackContext } from '../../../src/slack/context.ts';
import { validateApprovers } from '../../../src/slack/form/approver-check.ts';
import { buildForm } from '../../fixtures/forms.ts';

const GROUP = ['U0ADA', ...Array.from({ length: 59 }, (_, index) => `U${index}`)];

/** Validates the approvers of Ada's request, which needs two approvals. */
async function validate(approvers: string[], isGuest: (id: string) => boolean) {
  const lookedUp = new Set<string>();
  const users = {
    expandGroups: async (ids: string[]) => ids.flatMap((id) => (id === 'S0DBA' ? GROUP : [id])),
    async checkRole(id: string) {
      lookedUp.add(id);
      return isGuest(id) ? 'not-full-member' : undefined;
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
