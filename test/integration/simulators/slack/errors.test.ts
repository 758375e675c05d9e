/** The Web API must reject invalid calls with the same error codes as Slack. */
import { afterAll, expect, it } from 'vitest';
import type { JsonObject } from '../../../../src/simulators/slack/shared/protocol.ts';
import { startSlackSimulator } from '../../../../src/simulators/slack/simulator.ts';
import { exampleWorkspace } from '../../../../src/simulators/slack/workspace-seed.ts';
import { callApi, MANIFEST, startSlackHarness } from '../../../support/slack/simulator-harness.ts';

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
/** The timestamps of a message from the bot and of one from Ada. */
const botMessageTs = String((await harness.call('chat.postMessage', { ...ONCALL, text: 'from the bot' })).ts);
await harness.ada.postMessage('C0ONCALL', 'from Ada');
const userMessageTs = (await harness.ada.waitForMessage('C0ONCALL', /^from Ada$/)).ts;

it.each<readonly [method: string, args: JsonObject, error: string]>([
  ['chat.postMessage', { channel: 'G0SECRET', text: 'x' }, 'channel_not_found'],
  ['chat.postMessage', { channel: 'C0GENERAL', text: 'x' }, 'not_in_channel'],
  ['chat.postMessage', { channel: 'C0OLD', text: 'x' }, 'is_archived'],
  ['chat.postMessage', { ...ONCALL, text: 'x', thread_ts: '1.000001' }, 'thread_not_found'],
  ['chat.update', { ...ONCALL, ts: '1.000001', text: 'x' }, 'message_not_found'],
  ['chat.update', { ...ONCALL, ts: 'USER_MESSAGE_TS', text: 'x' }, 'cant_update_message'],
  ['chat.update', { ...ONCALL, ts: 'BOT_MESSAGE_TS', text: 'x'.repeat(4_001) }, 'msg_too_long'],
  ['chat.update', { ...ONCALL, ts: 'BOT_MESSAGE_TS', text: '库'.repeat(1_334) }, 'msg_too_long'],
  ['conversations.open', { users: 'U0GONE' }, 'user_disabled'],
  ['users.info', { user: 'U0NOBODY' }, 'user_not_found'],
  ['usergroups.users.list', { usergroup: 'S0OLD' }, 'no_such_subteam'],
])('rejects %s %o with %s', async (method, args, error) => {
  const resolved = JSON.parse(
    JSON.stringify(args).replace('BOT_MESSAGE_TS', botMessageTs).replace('USER_MESSAGE_TS', userMessageTs),
  ) as JsonObject;
  expect(await harness.call(method, resolved)).toMatchObject({ ok: false, error });
  expect((await harness.controls.listCalls()).at(-1)).toMatchObject({
    method,
    ok: false,
    error,
    args: resolved,
  });
});

it.each([
  ['auth.test', 'xoxb-wrong', 'invalid_auth'],
  ['apps.connections.open', 'bot', 'not_allowed_token_type'],
  ['chat.postMessage', 'app', 'not_allowed_token_type'],
])('rejects %s using the %s token with %s', async (method, token, error) => {
  const { slack } = harness;
  const resolved = { bot: slack.botToken, app: slack.appToken }[token] ?? token;
  expect(await callApi(slack, method, {}, resolved)).toEqual({ ok: false, error });
});

it.each<readonly [method: string, args: JsonObject, needed: string]>([
  ['chat.postMessage', { ...ONCALL, text: 'x' }, 'chat:write'],
  ['users.info', { user: 'U0ADA' }, 'users:read'],
  ['usergroups.users.list', { usergroup: 'S0DBA' }, 'usergroups:read'],
  ['conversations.members', ONCALL, 'channels:read'],
  ['conversations.members', { channel: 'G0DBA' }, 'groups:read'],
  ['conversations.open', { users: 'U0ADA' }, 'im:write'],
  ['files.getUploadURLExternal', { filename: 'a', length: 1 }, 'files:write'],
])('rejects %s %o without the %s scope', async (method, args, needed) => {
  const unscoped = await startSlackSimulator({ manifest: MANIFEST.replace(`      - ${needed}\n`, '') });
  const response = await callApi(unscoped, method, args);
  await unscoped.stop();
  expect(response).toMatchObject({ ok: false, error: 'missing_scope', needed });
});

it('rejects the app token in the body of apps.connections.open', async () => {
  const token = harness.slack.appToken;
  expect(await callApi(harness.slack, 'apps.connections.open', { token }, token)).toHaveProperty('ok', false);
});
