/** The payloads that the simulator sends to the bot must match those recorded from the real Slack. */
import { afterAll, describe, expect, it, onTestFinished } from 'vitest';
import type { JsonObject } from '../../../../src/simulators/slack/shared/protocol.ts';
import {
  buildActions,
  buildButton,
  buildChoices,
  buildInput,
  buildModal,
  buildOption,
  buildPlain,
  buildTextInput,
} from '../../../support/slack/block-kit-builders.ts';
import { startSlackHarness } from '../../../support/slack/simulator-harness.ts';

const harness = await startSlackHarness();
afterAll(() => harness.stop());

const ADA_IN_PAYLOAD = { id: 'U0ADA', username: 'ada', name: 'ada', team_id: 'T0LOCAL' };
/** Blocks with the button "Go", whose action ID is `go`. */
const CARD = [buildActions(buildButton({ value: 'MO-1' }), buildChoices('overflow'))];
const channel = 'C0ONCALL';

describe('the payload of a click', () => {
  it('omits the message if that is ephemeral', async () => {
    await harness.call('chat.postEphemeral', { channel, user: 'U0ADA', text: 'card', blocks: CARD });

    await harness.ada.clickButton(await harness.ada.waitForMessage(channel, /Go/), 'go');

    const payload = await harness.bot.waitForPayload('block_actions');
    expect(payload).toMatchObject({ container: { is_ephemeral: true }, channel: { id: channel } });
    expect(payload).not.toHaveProperty('message');
  });

  it('names the thread if the message is a reply that was also sent to the channel', async () => {
    const { ts: thread_ts } = await harness.call('chat.postMessage', { channel, text: 'card' });
    const { ts } = await harness.call('chat.postMessage', {
      channel,
      thread_ts,
      reply_broadcast: true,
      blocks: CARD,
    });

    await harness.ada.clickButton(
      await harness.ada.waitForMessage(channel, (reply) => reply.ts === ts),
      'go',
    );

    expect(await harness.bot.waitForPayload('block_actions')).toMatchObject({
      container: { message_ts: ts, thread_ts },
      message: { ts, thread_ts, subtype: 'thread_broadcast' },
    });
  });

  it('omits the channel, the message and the response_url in the App Home', async () => {
    await harness.call('views.publish', { user_id: 'U0ADA', view: { type: 'home', blocks: CARD } });
    const home = await harness.ada.openHome();

    await home.click('go');

    const payload = await harness.bot.waitForPayload('block_actions');
    expect(payload).toMatchObject({
      user: ADA_IN_PAYLOAD,
      container: { type: 'view' },
      view: { type: 'home' },
    });
    expect(payload).not.toHaveProperty('channel');
    expect(payload).not.toHaveProperty('message');
    expect(payload).not.toHaveProperty('response_url');
  });
});

describe('the event for opening the App Home', () => {
  it('has no view until the bot has published one', async () => {
    const { ada, bot, stop } = await startSlackHarness();
    onTestFinished(stop);

    await ada.openApp();

    const { event } = await bot.waitForPayload('event_callback');
    expect(event).toMatchObject({ type: 'app_home_opened', user: 'U0ADA', tab: 'home' });
    expect(event).not.toHaveProperty('view');
  });
});

describe('the payload of a submission', () => {
  it('includes every field, with null or [] for an empty one', async () => {
    // Only the menu has a value, its initial option "1".
    const blocks: JsonObject[] = [
      buildInput('text', buildTextInput()),
      buildInput('boxes', buildChoices('checkboxes')),
      buildInput('people', { type: 'multi_users_select', action_id: 'a' }),
      buildInput('start', { type: 'datetimepicker', action_id: 'a' }),
      buildInput('menu', { ...buildChoices('static_select'), initial_option: buildOption(1) }),
    ];
    await harness.openModal(buildModal({ blocks, callback_id: 'form', private_metadata: 'MO-1' }));
    const view = await harness.ada.waitForView();

    await view.submit();

    const submission = await harness.bot.waitForPayload('view_submission');
    expect(submission).toMatchObject({
      user: ADA_IN_PAYLOAD,
      response_urls: [],
      view: { callback_id: 'form', private_metadata: 'MO-1', previous_view_id: null },
    });
    // Slack adds `emoji` to every plain text.
    const initialOption = { text: { ...buildPlain('1'), emoji: true }, value: '1' };
    expect((submission.view as { state: JsonObject }).state.values).toEqual({
      text: { a: { type: 'plain_text_input', value: null } },
      boxes: { a: { type: 'checkboxes', selected_options: [] } },
      people: { a: { type: 'multi_users_select', selected_users: [] } },
      start: { a: { type: 'datetimepicker', selected_date_time: null } },
      menu: { a: { type: 'static_select', selected_option: initialOption } },
    });
  });
});

describe('a slash command', () => {
  it('times out for the user if the bot does not acknowledge it', async () => {
    const { ada, bot, stop } = await startSlackHarness({ ackMs: 300 });
    onTestFinished(stop);
    bot.ackPayload = undefined;

    // Without an `ackPayload`, the bot sends no acknowledgment, and the simulator waits only `ackMs` for one.
    expect(await ada.runCommand('/moveout')).toEqual({ ok: false, error: 'operation_timeout' });
  });

  it('fails to be dispatched if the bot is disconnected', async () => {
    const { ada, bot, stop } = await startSlackHarness({ ackMs: 300 });
    onTestFinished(stop);
    await bot.close();

    expect(await ada.runCommand('/moveout')).toEqual({ ok: false, error: 'dispatch_failed' });
  });
});
