import { afterAll, expect, it } from 'vitest';
import type { JsonObject } from '../../../../src/simulators/slack/shared/protocol.ts';
import {
  actions,
  button,
  input,
  modal,
  plain,
  textInput,
} from '../../../support/slack/block-kit-builders.ts';
import { startSlackHarness } from '../../../support/slack/simulator-harness.ts';

let now = Date.now();
const harness = await startSlackHarness({ now: () => now });
afterAll(() => harness.stop());

async function listModalTitles(): Promise<string[]> {
  return (await harness.ada.fetchWorkspace()).views.map(({ title }) => title);
}

it('accepts a trigger ID only once and only within three seconds', async () => {
  const args = { trigger_id: await harness.createTrigger(), view: modal() };
  expect(await harness.call('views.open', args)).toMatchObject({ ok: true });
  expect(await harness.call('views.open', args)).toMatchObject({ error: 'exchanged_trigger_id' });
  const late = { trigger_id: await harness.createTrigger(), view: modal() };
  now += 3_001;
  expect(await harness.call('views.open', late)).toMatchObject({ error: 'expired_trigger_id' });
});

it('requires the latest hash to update a view, and keeps input whose block and action IDs are unchanged', async () => {
  const blocks = [input('retained', textInput()), input('removed', textInput())];
  const { view } = await harness.openModal(modal({ blocks }));
  const { id, hash } = view as JsonObject;
  const modalView = await harness.ada.waitForView();
  await modalView.type('retained', 'a');
  await modalView.type('removed', 'b');
  const next = {
    view_id: id,
    hash,
    view: modal({ blocks: [input('retained', textInput()), input('new', textInput())] }),
  };
  expect(await harness.call('views.update', next)).toMatchObject({ ok: true });
  expect(await harness.call('views.update', next)).toMatchObject({ error: 'hash_conflict' });
  await modalView.refresh();
  expect(modalView.values).toMatchObject({ retained: { a: { value: 'a' } }, new: { a: { value: null } } });
});

it.each<readonly [string, JsonObject, string, string | undefined]>([
  ['an empty required field', { optional: false }, '', 'Please complete this required field.'],
  [
    'text below min_length',
    { element: textInput({ min_length: 3 }) },
    'é🚢',
    'Please enter at least 3 characters.',
  ],
  [
    'text above max_length',
    { element: textInput({ max_length: 2 }) },
    'abc',
    'Please enter at most 2 characters.',
  ],
])('rejects %s without sending the submission to the bot', async (_name, overrides, typed, error) => {
  await harness.openModal(modal({ blocks: [{ ...input('text', textInput()), ...overrides }] }));
  const view = await harness.ada.waitForView();
  await view.type('text', typed);
  const countBefore = harness.bot.envelopes.length;
  expect((await view.submit()).errors).toEqual(error === undefined ? undefined : { text: error });
  expect(harness.bot.envelopes.length - countBefore).toBe(error === undefined ? 1 : 0);
});

it.each<readonly [string, JsonObject, object, string[]]>([
  [
    'a view update',
    { response_action: 'update', view: modal({ title: plain('Two') }) },
    { ok: true },
    ['Two'],
  ],
  [
    'field errors',
    { response_action: 'errors', errors: { text: 'No.' } },
    { ok: true, errors: { text: 'No.' } },
    ['One'],
  ],
  [
    'errors for a block that is not an input',
    { response_action: 'errors', errors: { row: 'No.' } },
    { ok: false },
    ['One'],
  ],
])('handles a submission that the bot acknowledges with %s', async (_name, ack, result, titles) => {
  await harness.openModal(modal({ blocks: [input('text', textInput()), actions(button())] }));
  const view = await harness.ada.waitForView();
  harness.bot.ackPayload = ack;
  expect(await view.submit()).toMatchObject(result);
  harness.bot.ackPayload = {};
  expect(await listModalTitles()).toEqual(titles);
});

it('sends view_closed only if the modal sets notify_on_close', async () => {
  const { ada, bot } = harness;
  for (const notify of [false, true]) {
    await harness.openModal({ ...modal(), notify_on_close: notify });
    await (await ada.waitForView()).close();
    expect(bot.envelopes.some(({ payload }) => payload.type === 'view_closed')).toBe(notify);
  }
});
