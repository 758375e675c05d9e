/** The payloads that the bot receives must match those recorded from the real Slack. */
import { afterAll, expect, it } from 'vitest';
import type { JsonObject } from '../../../../src/simulators/slack/shared/protocol.ts';
import {
  actions,
  button,
  choices,
  input,
  modal,
  option,
  plain,
  textInput,
} from '../../../support/slack/block-kit-builders.ts';
import { startSlackHarness } from '../../../support/slack/simulator-harness.ts';

const harness = await startSlackHarness();
afterAll(() => harness.stop());

const ADA = { id: 'U0ADA', username: 'ada', name: 'ada', team_id: 'T0LOCAL' };
const CARD = [actions(button({ value: 'MO-1' }), choices('overflow'))];

it('omits the message from the payload of a click in an ephemeral message', async () => {
  const card = { channel: 'C0ONCALL', user: 'U0ADA', text: 'card', blocks: CARD };
  await harness.call('chat.postEphemeral', card);
  await harness.ada.clickButton(await harness.ada.waitForMessage('C0ONCALL', /Go/), 'go');
  const click = await harness.bot.waitForPayload('block_actions');
  expect(click).toMatchObject({ container: { is_ephemeral: true }, channel: { id: 'C0ONCALL' } });
  expect(click).not.toHaveProperty('message');
});

it('names the thread in the payload of a click in a broadcast reply', async () => {
  const channel = 'C0ONCALL';
  const { ts: thread_ts } = await harness.call('chat.postMessage', { channel, text: 'card' });
  const { ts } = await harness.call('chat.postMessage', {
    channel,
    thread_ts,
    reply_broadcast: true,
    blocks: CARD,
  });
  await harness.ada.clickButton(await harness.ada.waitForMessage(channel, (reply) => reply.ts === ts), 'go');
  expect(await harness.bot.waitForPayload('block_actions')).toMatchObject({
    container: { message_ts: ts, thread_ts },
    message: { ts, thread_ts, subtype: 'thread_broadcast' },
  });
});

it('omits the channel and response_url from the payload of a click in the App Home', async () => {
  await harness.ada.openApp();
  const opened = await harness.bot.waitForPayload('event_callback');
  expect(opened).toMatchObject({ event: { type: 'app_home_opened', user: 'U0ADA', tab: 'home' } });
  expect(opened.event).not.toHaveProperty('view');
  await harness.call('views.publish', { user_id: 'U0ADA', view: { type: 'home', blocks: CARD } });
  await (await harness.ada.openHome()).click('go');
  const click = await harness.bot.waitForPayload('block_actions');
  expect(click).toMatchObject({ user: ADA, container: { type: 'view' }, view: { type: 'home' } });
  for (const absent of ['channel', 'message', 'response_url']) expect(click).not.toHaveProperty(absent);
});

it('includes every field in a submission, with null or [] for empty ones', async () => {
  const blocks: JsonObject[] = [
    input('text', textInput()),
    input('boxes', choices('checkboxes')),
    input('people', { type: 'multi_users_select', action_id: 'a' }),
    input('start', { type: 'datetimepicker', action_id: 'a' }),
    input('menu', { ...choices('static_select'), initial_option: option(1) }),
  ];
  await harness.openModal(modal({ blocks, callback_id: 'form', private_metadata: 'MO-1' }));
  await (await harness.ada.waitForView()).submit();
  const submission = await harness.bot.waitForPayload('view_submission');
  const selected = { text: { ...plain('1'), emoji: true }, value: '1' };
  expect(submission).toMatchObject({
    user: ADA,
    response_urls: [],
    view: { callback_id: 'form', private_metadata: 'MO-1', previous_view_id: null },
  });
  expect((submission.view as { state: JsonObject }).state.values).toEqual({
    text: { a: { type: 'plain_text_input', value: null } },
    boxes: { a: { type: 'checkboxes', selected_options: [] } },
    people: { a: { type: 'multi_users_select', selected_users: [] } },
    start: { a: { type: 'datetimepicker', selected_date_time: null } },
    menu: { a: { type: 'static_select', selected_option: selected } },
  });
});

it('reports an error to the user when the bot times out or is disconnected', async () => {
  const { ada, bot, stop } = await startSlackHarness({ ackMs: 300 });
  bot.ackPayload = undefined;
  expect(await ada.runCommand('/moveout')).toEqual({ ok: false, error: 'operation_timeout' });
  await bot.close();
  expect(await ada.runCommand('/moveout')).toEqual({ ok: false, error: 'dispatch_failed' });
  await stop();
});
