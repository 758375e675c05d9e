/** Who somebody is, by what Slack answers. What it leaves out is not known, and that is no yes. */
import { WebClient } from '@slack/web-api';
import { expect, it } from 'vitest';
import { createUserDirectory } from '../../../src/slack/users/user-directory.ts';

const MEMBER = {
  id: 'U0GRACE',
  team_id: 'T0TEAM',
  deleted: false,
  is_bot: false,
  is_restricted: false,
  is_ultra_restricted: false,
};
const without = (name: keyof typeof MEMBER) => ({ user: { ...MEMBER, [name]: undefined } });

type Answers = Readonly<Record<string, object>>;

/** Slack's answers by method, beside those of a full member who is in the channel and in the group. */
function peopleBy(answers: Answers) {
  const all = (): Answers => ({
    'conversations.members': { members: ['U0GRACE'] },
    'users.info': { user: MEMBER },
    'usergroups.users.list': { users: ['U0GRACE'] },
    ...answers,
  });
  const client = new WebClient('xoxb-test', {
    retryConfig: { retries: 0 },
    fetch: async (url) => Response.json({ ok: true, ...all()[String(url).split('/').at(-1) ?? ''] }),
  });
  const approvers = { people: [], groups: ['S0DBA'] };
  return createUserDirectory(client, {
    channel: 'C0ONCALL',
    identity: Promise.resolve({ teamId: 'T0TEAM' }),
    approvers,
  });
}

it.each<[string, Answers, string | undefined]>([
  ['a full member', {}, undefined],
  ['a guest', { 'users.info': { user: { ...MEMBER, is_restricted: true } } }, 'not-full-member'],
  ['somebody who has left', { 'users.info': { user: { deleted: true } } }, 'not-full-member'],
  ['of another workspace', { 'users.info': { user: { ...MEMBER, team_id: 'T0OTHER' } } }, 'not-full-member'],
  ['no user in the answer', { 'users.info': {} }, 'unknown'],
  ['whether somebody has left is missing', { 'users.info': without('deleted') }, 'unknown'],
  ['whether a guest is missing', { 'users.info': without('is_restricted') }, 'unknown'],
  ['the workspace is missing', { 'users.info': without('team_id') }, 'unknown'],
  ['no members in the answer', { 'conversations.members': { members: undefined } }, 'unknown'],
  ['no people in the group', { 'usergroups.users.list': { users: undefined } }, 'unknown'],
])('%s', async (_, answers, expected) => {
  expect(await peopleBy(answers).checkRole('U0GRACE', 'approver')).toBe(expected);
});

it('who has just left the channel may not approve any more', async () => {
  const answers: Record<string, object> = {};
  const people = peopleBy(answers);
  expect(await people.checkRole('U0GRACE', 'approver')).toBeUndefined();
  answers['conversations.members'] = { members: [] };
  await expect.poll(() => people.checkRole('U0GRACE', 'approver'), { timeout: 3_000 }).toBe('not-in-channel');
});

it.each<[string, object]>([
  ['active', { user: MEMBER }],
  ['deactivated', { user: { deleted: true } }],
  ['unknown', without('deleted')],
  ['unknown', { ok: false, error: 'internal_error' }],
])('reports an account as %s when Slack responds with %j', async (status, response) => {
  expect(await peopleBy({ 'users.info': response }).fetchAccountStatus('U0GRACE')).toBe(status);
});
