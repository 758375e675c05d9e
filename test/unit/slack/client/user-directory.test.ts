/**
 * Role checks against Slack's responses. A missing required field makes the result unknown, which never grants
 * access.
 */
import { WebClient } from '@slack/web-api';
import { expect, it, onTestFinished, vi } from 'vitest';
import { createUserDirectory } from '../../../../src/slack/client/user-directory.ts';

const MEMBER = {
  id: 'U0GRACE',
  team_id: 'T0TEAM',
  deleted: false,
  is_bot: false,
  is_restricted: false,
  is_ultra_restricted: false,
};
const withUser = (fields: object) => ({ 'users.info': { user: { ...MEMBER, ...fields } } });
const fail = (method: string, error: string) => ({ [method]: { ok: false, error } });
const onError = vi.fn();

type SlackResponses = Readonly<Record<string, object>>;

/**
 * Creates a directory whose Slack responses describe a full member of the channel and the group, unless
 * `responses` overrides a method.
 */
function createTestDirectory(responses: SlackResponses, orgId?: string) {
  const getResponses = (): SlackResponses => ({
    'conversations.members': { members: ['U0ADA'], response_metadata: { next_cursor: 'page2' } },
    page2: { members: ['U0GRACE'] },
    'conversations.info': { channel: { context_team_id: 'T0TEAM' } },
    'users.info': { user: MEMBER },
    'usergroups.users.list': { users: ['U0GRACE'] },
    ...responses,
  });
  const client = new WebClient('xoxb-test', {
    retryConfig: { retries: 0 },
    async fetch(url, init) {
      const method = String(url).split('/').at(-1) ?? '';
      const args = new URLSearchParams(String(init?.body));
      if (args.get('usergroup') === 'S0EMPTY') return Response.json({ ok: true, users: [] });
      // An org-wide install must name the workspace of a group.
      const ok = !(orgId && args.has('usergroup')) || args.get('team_id') === 'T0TEAM';
      return Response.json({ ok, ...getResponses()[args.get('cursor') ?? method] });
    },
  });
  const approvers = { users: [], groups: ['S0EMPTY', 'S0DBA'] };
  return createUserDirectory(client, {
    onError,
    channel: 'C0ONCALL',
    identity: Promise.resolve({ teamId: 'T0TEAM', orgId }),
    approvers,
  });
}

it.each<[string, SlackResponses, string | undefined]>([
  ['a full member', {}, undefined],
  ['a guest', withUser({ is_restricted: true }), 'not-full-member'],
  ['a stranger', withUser({ is_stranger: true }), 'not-full-member'],
  ['a deleted group', fail('usergroups.users.list', 'no_such_subteam'), 'not-on-allowlist'],
  ['a deactivated user', { 'users.info': { user: { deleted: true } } }, 'not-full-member'],
  ['a user of another workspace', withUser({ team_id: 'T0OTHER' }), 'not-full-member'],
  ['a response without a user', { 'users.info': {} }, 'unknown'],
  ['a user without `deleted`', withUser({ deleted: undefined }), undefined],
  ['a bot without the guest flags', { 'users.info': { user: { is_bot: true } } }, 'not-full-member'],
  ['a user without `is_restricted`', withUser({ is_restricted: undefined }), 'unknown'],
  ['a user without `team_id`', withUser({ team_id: undefined }), 'unknown'],
  ['a response without channel members', { 'conversations.members': { members: undefined } }, 'unknown'],
  ['a response without group members', { 'usergroups.users.list': { users: undefined } }, 'unknown'],
  ['a hidden channel', fail('conversations.members', 'channel_not_found'), 'channel-inaccessible'],
  ['a missing scope', fail('users.info', 'missing_scope'), 'slack-app-misconfigured'],
  ['an uninstalled app', fail('users.info', 'account_inactive'), 'slack-app-misconfigured'],
  ['a free plan', fail('usergroups.users.list', 'plan_upgrade_required'), 'slack-app-misconfigured'],
  ['an outage', fail('conversations.members', 'internal_error'), 'unknown'],
])('checks the approver role given %s', async (_, responses, expected) => {
  expect(await createTestDirectory(responses).checkRole('U0GRACE', 'approver')).toBe(expected);
});

const inGrid = (enterprise_id: string, teams?: string[]) => ({
  team_id: undefined,
  enterprise_user: { enterprise_id, teams },
});

it.each<[string, string | undefined, object, string | undefined]>([
  ['a member without `team_id`', undefined, inGrid('E0ORG', ['T0TEAM']), undefined],
  ['a member of a sibling workspace', undefined, inGrid('E0ORG', ['T0SALES']), 'not-full-member'],
  ['a user without any workspace', undefined, inGrid('E0ORG'), 'unknown'],
  ['a member', 'E0ORG', { ...inGrid('E0ORG', ['T0TEAM']), team_id: 'T0TEAM' }, undefined],
  ['a member without `team_id`', 'E0ORG', inGrid('E0ORG'), undefined],
  ['a guest', 'E0ORG', { ...inGrid('E0ORG'), is_restricted: true }, 'not-full-member'],
  ['a single-channel guest', 'E0ORG', { ...inGrid('E0ORG'), is_ultra_restricted: true }, 'not-full-member'],
  ['a user of another organization', 'E0ORG', inGrid('E0VENDOR', ['T0VENDOR']), 'not-full-member'],
  ['a user of an external workspace', 'E0ORG', { team_id: 'T0VENDOR' }, 'not-full-member'],
  ['a user without any workspace', 'E0ORG', { team_id: undefined }, 'unknown'],
])('checks %s in Enterprise Grid (org-wide install: %s)', async (_, orgId, fields, expected) => {
  const users = createTestDirectory(withUser(fields), orgId);
  expect(await users.checkRole('U0GRACE', 'approver')).toBe(expected);
});

it.each([
  ['not-in-channel', { page2: { members: [] } }],
  ['not-on-allowlist', { 'usergroups.users.list': { users: [] } }],
  ['not-full-member', withUser({ deleted: true })],
])('denies approval as %s a second after the change', async (denial, change) => {
  vi.useFakeTimers({ toFake: ['performance'] });
  onTestFinished(() => void vi.useRealTimers());
  const responses: Record<string, object> = {};
  const users = createTestDirectory(responses);
  expect(await users.checkRole('U0GRACE', 'approver')).toBeUndefined();
  Object.assign(responses, change);
  vi.advanceTimersByTime(1_000);
  expect(await users.checkRole('U0GRACE', 'approver')).toBe(denial);
});

it.each<[string, object]>([
  ['active', { user: {} }],
  ['deactivated', { user: { deleted: true } }],
  ['unknown', { ok: false, error: 'internal_error' }],
])('reports an account as %s when Slack responds with %j', async (status, response) => {
  expect(await createTestDirectory({ 'users.info': response }).fetchAccountStatus('U0GRACE')).toBe(status);
});

it('does not take a group that cannot be read for an empty one', async () => {
  const users = createTestDirectory(fail('usergroups.users.list', 'token_revoked'));
  expect(await users.expandGroups(['W0ADA', 'S0DBA', 'W0ADA'])).toEqual({
    userIds: ['W0ADA'],
    isComplete: false,
  });
  expect(String(onError.mock.lastCall)).toContain('SLACK_BOT_TOKEN');
});
