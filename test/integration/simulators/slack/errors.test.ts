/**
 * The simulator's Web API must reject invalid calls with the same error codes as Slack. The bot, U0MOVEOUT, is a member
 * of the channel C0ONCALL and the private G0DBA.
 */
import { afterAll, describe, expect, it, onTestFinished } from 'vitest';
import type { JsonObject } from '../../../../src/simulators/slack/shared/protocol.ts';
import { startSlackSimulator } from '../../../../src/simulators/slack/simulator.ts';
import { exampleWorkspace } from '../../../../src/simulators/slack/workspace-seed.ts';
import { callApi, MANIFEST, startSlackHarness } from '../../../support/slack/simulator-harness.ts';

/** The example workspace, with an archived channel and a private one that the bot is not in. */
const seed = {
  ...exampleWorkspace,
  channels: [
    ...exampleWorkspace.channels,
    { id: 'C0OLD', name: 'old', kind: 'channel', topic: '', members: ['U0MOVEOUT'], archived: true },
    { id: 'G0SECRET', name: 'secret', kind: 'private', topic: '', members: ['U0ADA'] },
  ],
} as const;

const harness = await startSlackHarness({ seed });
afterAll(() => harness.stop());

const ONCALL = { channel: 'C0ONCALL' };
const botMessageTs = String((await harness.call('chat.postMessage', { ...ONCALL, text: 'from the bot' })).ts);
await harness.ada.postMessage('C0ONCALL', 'from Ada');
const userMessageTs = (await harness.ada.waitForMessage('C0ONCALL', /^from Ada$/)).ts;

const UNKNOWN_TS = '1.000001';

describe('an invalid call', () => {
  it.each<{ mistake: string; method: string; args: JsonObject; error: string }>([
    {
      mistake: 'posts in a private channel that the bot cannot see',
      method: 'chat.postMessage',
      args: { channel: 'G0SECRET', text: 'x' },
      error: 'channel_not_found',
    },
    {
      mistake: 'posts in a public channel that the bot has not joined',
      method: 'chat.postMessage',
      args: { channel: 'C0GENERAL', text: 'x' },
      error: 'not_in_channel',
    },
    {
      mistake: 'posts in an archived channel',
      method: 'chat.postMessage',
      args: { channel: 'C0OLD', text: 'x' },
      error: 'is_archived',
    },
    {
      mistake: 'replies to a message that does not exist',
      method: 'chat.postMessage',
      args: { ...ONCALL, text: 'x', thread_ts: UNKNOWN_TS },
      error: 'thread_not_found',
    },
    {
      mistake: 'updates a message that does not exist',
      method: 'chat.update',
      args: { ...ONCALL, ts: UNKNOWN_TS, text: 'x' },
      error: 'message_not_found',
    },
    {
      mistake: "updates a user's message",
      method: 'chat.update',
      args: { ...ONCALL, ts: userMessageTs, text: 'x' },
      error: 'cant_update_message',
    },
    {
      mistake: 'updates a message with more than 4,000 bytes of text',
      method: 'chat.update',
      args: { ...ONCALL, ts: botMessageTs, text: 'x'.repeat(4_001) },
      error: 'msg_too_long',
    },
    {
      mistake: 'exceeds those 4,000 bytes with only 1,334 characters of three bytes each',
      method: 'chat.update',
      args: { ...ONCALL, ts: botMessageTs, text: '库'.repeat(1_334) },
      error: 'msg_too_long',
    },
    {
      mistake: 'opens a conversation with a deactivated user',
      method: 'conversations.open',
      args: { users: 'U0GONE' },
      error: 'user_disabled',
    },
    {
      mistake: 'looks up a user who does not exist',
      method: 'users.info',
      args: { user: 'U0NOBODY' },
      error: 'user_not_found',
    },
    {
      mistake: 'lists the members of a disabled user group',
      method: 'usergroups.users.list',
      args: { usergroup: 'S0OLD' },
      error: 'no_such_subteam',
    },
  ])('that $mistake fails with $error, and is recorded', async ({ method, args, error }) => {
    const response = await harness.call(method, args);

    expect(response).toMatchObject({ ok: false, error });
    expect((await harness.controls.listCalls()).at(-1)).toMatchObject({ method, args, ok: false, error });
  });
});

describe('the token', () => {
  const { slack } = harness;

  it('must be one that Slack has issued', async () => {
    expect(await callApi(slack, 'auth.test', {}, 'xoxb-wrong')).toEqual({ ok: false, error: 'invalid_auth' });
  });

  it('must not be the bot token for a Socket Mode connection', async () => {
    const response = await callApi(slack, 'apps.connections.open', {}, slack.botToken);

    expect(response).toEqual({ ok: false, error: 'not_allowed_token_type' });
  });

  it('must not be the app token for a message', async () => {
    const response = await callApi(slack, 'chat.postMessage', {}, slack.appToken);

    expect(response).toEqual({ ok: false, error: 'not_allowed_token_type' });
  });

  it('must be only in the header, not also in the body, for a Socket Mode connection', async () => {
    const response = await callApi(slack, 'apps.connections.open', { token: slack.appToken }, slack.appToken);

    expect(response).toHaveProperty('ok', false);
  });
});

describe("a scope that is missing from the app's manifest", () => {
  it.each<{ purpose: string; method: string; args: JsonObject; scope: string }>([
    {
      purpose: 'post a message',
      method: 'chat.postMessage',
      args: { ...ONCALL, text: 'x' },
      scope: 'chat:write',
    },
    { purpose: 'look up a user', method: 'users.info', args: { user: 'U0ADA' }, scope: 'users:read' },
    {
      purpose: "list a user group's members",
      method: 'usergroups.users.list',
      args: { usergroup: 'S0DBA' },
      scope: 'usergroups:read',
    },
    {
      purpose: "list a public channel's members",
      method: 'conversations.members',
      args: ONCALL,
      scope: 'channels:read',
    },
    {
      purpose: "list a private channel's members",
      method: 'conversations.members',
      args: { channel: 'G0DBA' },
      scope: 'groups:read',
    },
    {
      purpose: 'open a direct message',
      method: 'conversations.open',
      args: { users: 'U0ADA' },
      scope: 'im:write',
    },
    {
      purpose: 'upload a file',
      method: 'files.getUploadURLExternal',
      args: { filename: 'a', length: 1 },
      scope: 'files:write',
    },
  ])('is named when the bot tries to $purpose without $scope', async ({ method, args, scope }) => {
    const slack = await startSlackSimulator({ manifest: MANIFEST.replace(`      - ${scope}\n`, '') });
    onTestFinished(slack.stop);

    const response = await callApi(slack, method, args);

    expect(response).toMatchObject({ ok: false, error: 'missing_scope', needed: scope });
  });
});
