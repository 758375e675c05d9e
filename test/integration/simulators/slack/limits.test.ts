/**
 * The simulator must enforce Slack's Block Kit limits, because other tests rely on it to check the bot's
 * UI.
 */
import { afterAll, expect, it } from 'vitest';
import type { Json, JsonObject } from '../../../../src/simulators/slack/shared/protocol.ts';
import {
  actions,
  button,
  choices,
  input,
  many,
  modal,
  mrkdwn,
  option,
  plain,
  textInput,
} from '../../../support/slack/block-kit-builders.ts';
import { startSlackHarness } from '../../../support/slack/simulator-harness.ts';

const harness = await startSlackHarness();
afterAll(() => harness.stop());

/** Each emoji is two UTF-16 units, which verifies that lengths are counted in code points. */
const createText = (length: number): string => '🚢'.repeat(length);
const section = (accessory: JsonObject): JsonObject => ({ type: 'section', text: plain('x'), accessory });
const checkbox = (text: string, value: string): JsonObject =>
  actions({ type: 'checkboxes', options: [{ text: plain(text), value }] });

function post(...blocks: Json[]): Promise<JsonObject> {
  return harness.call('chat.postMessage', { channel: 'C0ONCALL', text: 'x', blocks });
}

const invalidBlocksError = (pointer: string) => ({
  error: 'invalid_blocks',
  errors: expect.arrayContaining([expect.stringContaining(`[json-pointer:/blocks${pointer}]`)]),
});

it.each<readonly [name: string, build: (size: number) => Json, limit: number, pointer: string]>([
  ['section text', (n) => ({ type: 'section', text: mrkdwn(createText(n)) }), 3000, '/text/text'],
  ['button text', (n) => actions(button({ text: plain(createText(n)) })), 75, '/elements/0/text/text'],
  ['a button value', (n) => actions(button({ value: createText(n) })), 2000, '/elements/0/value'],
  ['an action_id', (n) => actions(button({ action_id: createText(n) })), 255, '/elements/0/action_id'],
  ['option text', (n) => checkbox(createText(n), 'v'), 75, '/elements/0/options/0/text/text'],
  ['an option value', (n) => checkbox('x', createText(n)), 150, '/elements/0/options/0/value'],
  ['a context block', (n) => ({ type: 'context', elements: many(n, () => mrkdwn('x')) }), 10, '/elements'],
  [
    'an actions block',
    (n) => actions(...many(n, (index) => button({ action_id: `${index}` }))),
    25,
    '/elements',
  ],
  ['a checkbox group', (n) => actions(choices('checkboxes', n)), 10, '/elements/0/options'],
  ['an overflow menu', (n) => section(choices('overflow', n)), 5, '/accessory/options'],
  ['a select menu', (n) => actions(choices('static_select', n)), 100, '/elements/0/options'],
])('accepts %s at its size limit and rejects it above the limit', async (_name, build, limit, pointer) => {
  expect(await post(build(limit))).toMatchObject({ ok: true });
  expect(await post(build(limit + 1))).toMatchObject(invalidBlocksError(`/0${pointer}`));
});

it('allows at most 50 blocks in a message and 100 in a modal', async () => {
  const dividers = (count: number): JsonObject[] => many(count, () => ({ type: 'divider' }));
  expect(await post(...dividers(50))).toMatchObject({ ok: true });
  expect(await post(...dividers(51))).toMatchObject(invalidBlocksError(''));
  expect(await harness.openModal(modal({ blocks: dividers(100) }))).toMatchObject({ ok: true });
  expect(await harness.openModal(modal({ blocks: dividers(101) }))).toMatchObject({
    error: 'invalid_arguments',
  });
});

const unknownInitialOption = { ...choices('checkboxes'), initial_options: [option('other')] };
it.each<readonly [string, Json, string]>([
  ['empty text', { type: 'section', text: plain('') }, '/text/text'],
  ['an unknown field', { type: 'divider', color: 'red' }, ''],
  ['a multi-select in an actions block', actions(choices('multi_static_select')), '/elements/0/type'],
  [
    'an initial option that is not among the options',
    actions(unknownInitialOption),
    '/elements/0/initial_options',
  ],
  ['a duplicate action_id in a block', actions(button(), button()), '/elements/1/action_id'],
])('rejects a message with %s', async (_name, block, pointer) => {
  expect(await post(block)).toMatchObject(invalidBlocksError(`/0${pointer}`));
});

it.each<readonly [string, JsonObject, string]>([
  ['an overlong title', { title: plain(createText(25)) }, 'invalid_arguments'],
  ['an overlong submit label', { submit: plain(createText(25)) }, 'invalid_arguments'],
  ['oversized private_metadata', { private_metadata: createText(3_001) }, 'invalid_arguments'],
  ['a duplicate block_id', { blocks: [actions(button()), actions(button())] }, 'invalid_arguments'],
  [
    'more than 250 kB of JSON',
    { blocks: many(95, () => ({ type: 'section', text: mrkdwn('x'.repeat(2_700)) })) },
    'view_too_large',
  ],
])('rejects a modal with %s', async (_name, overrides, error) => {
  expect(await harness.openModal(modal(overrides))).toMatchObject({ error });
});

it('rejects a modal that has input blocks but no submit button', async () => {
  const { submit: _submit, ...view } = modal({ blocks: [input('i', textInput())] });
  expect(await harness.openModal(view)).toMatchObject({ error: 'invalid_arguments' });
});
