/**
 * Role checks against Slack's responses. An approver must be in the channel, be a full member of the workspace T0TEAM,
 * and belong to an approver group. Grace is all of that, unless a test changes a response.
 *
 * The approver groups are S0DBA, which a response to `usergroups.users.list` describes, and S0EMPTY, which has no
 * members. In Slack's terms, a guest `is_restricted`, and a single-channel guest `is_ultra_restricted`.
 */
import { WebClient } from '@slack/web-api';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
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
const withError = (method: string, error: string) => ({ [method]: { ok: false, error } });
const onError = vi.fn();

type SlackResponses = Readonly<Record<string, object>>;

/**
 * Creates a directory whose Slack responses describe a full member of the channel and the group, unless
 * `responses` overrides a method.
 */
function createTestDirectory(responses: SlackResponses, orgId?: string) {
  const getResponses = (): SlackResponses => ({
    'conversations.members': { members: ['U0ADA'], response_metadata: { next_cursor: 'page2' } },
    // Grace is on the second page of the channel's members.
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

describe('the approver role', () => {
  it.each<{ title: string; responses: SlackResponses; denial: string | undefined }>([
    {
      title: 'is granted to a full member of the channel and of an approver group',
      responses: {},
      denial: undefined,
    },
    {
      title: 'is granted if Slack omits `deleted`, which is optional',
      responses: withUser({ deleted: undefined }),
      denial: undefined,
    },
    {
      title: 'is denied to a guest',
      responses: withUser({ is_restricted: true }),
      denial: 'not-full-member',
    },
    {
      title: 'is denied to a stranger from a shared channel',
      responses: withUser({ is_stranger: true }),
      denial: 'not-full-member',
    },
    {
      title: 'is denied to a user of another workspace',
      responses: withUser({ team_id: 'T0OTHER' }),
      denial: 'not-full-member',
    },
    {
      title: 'is denied to a deactivated user, whatever else is missing from the account',
      responses: { 'users.info': { user: { deleted: true } } },
      denial: 'not-full-member',
    },
    {
      title: 'is denied to a bot, whatever else is missing from the account',
      responses: { 'users.info': { user: { is_bot: true } } },
      denial: 'not-full-member',
    },
    {
      title: "is denied if the user's approver group was deleted, which counts as empty",
      responses: withError('usergroups.users.list', 'no_such_subteam'),
      denial: 'not-on-allowlist',
    },
    {
      title: 'is unknown if the response has no user',
      responses: { 'users.info': {} },
      denial: 'unknown',
    },
    {
      title: 'is unknown if Slack does not say whether the user is a guest',
      responses: withUser({ is_restricted: undefined }),
      denial: 'unknown',
    },
    {
      title: "is unknown if Slack does not name the user's workspace",
      responses: withUser({ team_id: undefined }),
      denial: 'unknown',
    },
    {
      title: "is unknown if the response lacks the channel's members",
      responses: { 'conversations.members': { members: undefined } },
      denial: 'unknown',
    },
    {
      title: "is unknown if the response lacks the group's members",
      responses: { 'usergroups.users.list': { users: undefined } },
      denial: 'unknown',
    },
    {
      title: 'is unknown during an outage of Slack',
      responses: withError('conversations.members', 'internal_error'),
      denial: 'unknown',
    },
    {
      title: 'is denied with the channel as the reason if Slack hides that from the bot',
      responses: withError('conversations.members', 'channel_not_found'),
      denial: 'channel-inaccessible',
    },
    {
      title: "is denied with the app's setup as the reason if a scope is missing",
      responses: withError('users.info', 'missing_scope'),
      denial: 'slack-app-misconfigured',
    },
    {
      title: "is denied with the app's setup as the reason if the app was uninstalled",
      responses: withError('users.info', 'account_inactive'),
      denial: 'slack-app-misconfigured',
    },
    {
      title: "is denied with the app's setup as the reason if the workspace's plan has no user groups",
      responses: withError('usergroups.users.list', 'plan_upgrade_required'),
      denial: 'slack-app-misconfigured',
    },
  ])('$title', async ({ responses, denial }) => {
    expect(await createTestDirectory(responses).checkRole('U0GRACE', 'approver')).toBe(denial);
  });

  it.each<{ change: string; changed: SlackResponses; denial: string }>([
    { change: 'leaves the channel', changed: { page2: { members: [] } }, denial: 'not-in-channel' },
    {
      change: 'leaves the group',
      changed: { 'usergroups.users.list': { users: [] } },
      denial: 'not-on-allowlist',
    },
    { change: 'is deactivated', changed: withUser({ deleted: true }), denial: 'not-full-member' },
  ])(
    'is lost a second after the user $change, because no lookup is cached for longer',
    async ({ changed, denial }) => {
      vi.useFakeTimers({ toFake: ['performance'] });
      onTestFinished(() => void vi.useRealTimers());
      const responses: Record<string, object> = {};
      const users = createTestDirectory(responses);
      expect(await users.checkRole('U0GRACE', 'approver')).toBeUndefined();

      Object.assign(responses, changed);
      vi.advanceTimersByTime(1_000);

      expect(await users.checkRole('U0GRACE', 'approver')).toBe(denial);
    },
  );
});

describe('the approver role in Enterprise Grid', () => {
  interface GridCase {
    readonly title: string;
    readonly user: object;
    readonly denial: string | undefined;
  }

  /** Returns the fields of a user who has no `team_id`, but an organization and perhaps a list of its workspaces. */
  const inGrid = (enterprise_id: string, teams?: string[]) => ({
    team_id: undefined,
    enterprise_user: { enterprise_id, teams },
  });

  describe('with the app installed in the workspace T0TEAM', () => {
    it.each<GridCase>([
      {
        title: 'is granted to a user whose workspaces include that one',
        user: inGrid('E0ORG', ['T0TEAM']),
        denial: undefined,
      },
      {
        title: 'is denied to a member of a sibling workspace',
        user: inGrid('E0ORG', ['T0SALES']),
        denial: 'not-full-member',
      },
      {
        title: "is unknown if Slack names the user's organization, but no workspace",
        user: inGrid('E0ORG'),
        denial: 'unknown',
      },
    ])('$title', async ({ user, denial }) => {
      expect(await createTestDirectory(withUser(user)).checkRole('U0GRACE', 'approver')).toBe(denial);
    });
  });

  describe('with the app installed in the whole organization E0ORG', () => {
    it.each<GridCase>([
      {
        title: 'is granted to a member of one of its workspaces',
        user: { ...inGrid('E0ORG', ['T0TEAM']), team_id: 'T0TEAM' },
        denial: undefined,
      },
      {
        title: 'is granted to a member of the organization, even if Slack names no workspace',
        user: inGrid('E0ORG'),
        denial: undefined,
      },
      {
        title: 'is denied to a guest',
        user: { ...inGrid('E0ORG'), is_restricted: true },
        denial: 'not-full-member',
      },
      {
        title: 'is denied to a single-channel guest',
        user: { ...inGrid('E0ORG'), is_ultra_restricted: true },
        denial: 'not-full-member',
      },
      {
        title: 'is denied to a user of another organization',
        user: inGrid('E0VENDOR', ['T0VENDOR']),
        denial: 'not-full-member',
      },
      {
        title: 'is denied to a user of an external workspace',
        user: { team_id: 'T0VENDOR' },
        denial: 'not-full-member',
      },
      {
        title: 'is unknown if Slack names neither an organization nor a workspace',
        user: { team_id: undefined },
        denial: 'unknown',
      },
    ])('$title', async ({ user, denial }) => {
      expect(await createTestDirectory(withUser(user), 'E0ORG').checkRole('U0GRACE', 'approver')).toBe(
        denial,
      );
    });
  });
});

describe('the status of an account', () => {
  it.each<{ title: string; response: object; status: string }>([
    {
      title: 'is active unless Slack marks the user as deleted',
      response: { user: {} },
      status: 'active',
    },
    {
      title: 'is deactivated if Slack marks the user as deleted',
      response: { user: { deleted: true } },
      status: 'deactivated',
    },
    {
      title: 'is unknown if the lookup fails',
      response: { ok: false, error: 'internal_error' },
      status: 'unknown',
    },
  ])('$title', async ({ response, status }) => {
    expect(await createTestDirectory({ 'users.info': response }).fetchAccountStatus('U0GRACE')).toBe(status);
  });
});

describe('the expansion of groups into users', () => {
  it('lists the other users once, is marked as incomplete, and reports the cause if a group cannot be read', async () => {
    const users = createTestDirectory(withError('usergroups.users.list', 'token_revoked'));

    // An ID that starts with S is a group's. The advice for a revoked token names its setting.
    const expanded = await users.expandGroups(['W0ADA', 'S0DBA', 'W0ADA']);

    expect(expanded).toEqual({ userIds: ['W0ADA'], isComplete: false });
    expect(String(onError.mock.lastCall)).toContain('SLACK_BOT_TOKEN');
  });
});
