/**
 * The simulator must enforce Slack's Block Kit limits, because other tests rely on it to check the bot's UI. The numbers
 * are from Slack's Block Kit reference. Like Slack, the simulator names an invalid field with a JSON pointer.
 */
import { afterAll, describe, expect, it } from 'vitest';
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
const buildCheckbox = (text: string, value: string): JsonObject =>
  actions({ type: 'checkboxes', options: [{ text: plain(text), value }] });
const buildDividers = (count: number): JsonObject[] => many(count, () => ({ type: 'divider' }));

function post(...blocks: Json[]): Promise<JsonObject> {
  return harness.call('chat.postMessage', { channel: 'C0ONCALL', text: 'x', blocks });
}

function expectInvalidBlocks(response: JsonObject, pointer: string): void {
  expect(response).toMatchObject({
    error: 'invalid_blocks',
    errors: expect.arrayContaining([expect.stringContaining(`[json-pointer:${pointer}]`)]),
  });
}

describe('a message', () => {
  it.each<{ limit: number; unit: string; buildBlock(size: number): Json; pointer: string }>([
    {
      limit: 3_000,
      unit: "characters in a section's text",
      buildBlock: (size) => ({ type: 'section', text: mrkdwn(createText(size)) }),
      pointer: '/blocks/0/text/text',
    },
    {
      limit: 75,
      unit: "characters in a button's text",
      buildBlock: (size) => actions(button({ text: plain(createText(size)) })),
      pointer: '/blocks/0/elements/0/text/text',
    },
    {
      limit: 2_000,
      unit: "characters in a button's value",
      buildBlock: (size) => actions(button({ value: createText(size) })),
      pointer: '/blocks/0/elements/0/value',
    },
    {
      limit: 255,
      unit: 'characters in an action_id',
      buildBlock: (size) => actions(button({ action_id: createText(size) })),
      pointer: '/blocks/0/elements/0/action_id',
    },
    {
      limit: 75,
      unit: "characters in an option's text",
      buildBlock: (size) => buildCheckbox(createText(size), 'v'),
      pointer: '/blocks/0/elements/0/options/0/text/text',
    },
    {
      limit: 150,
      unit: "characters in an option's value",
      buildBlock: (size) => buildCheckbox('x', createText(size)),
      pointer: '/blocks/0/elements/0/options/0/value',
    },
    {
      limit: 10,
      unit: 'elements in a context block',
      buildBlock: (size) => ({ type: 'context', elements: many(size, () => mrkdwn('x')) }),
      pointer: '/blocks/0/elements',
    },
    {
      limit: 25,
      unit: 'elements in an actions block',
      buildBlock: (size) => actions(...many(size, (index) => button({ action_id: `${index}` }))),
      pointer: '/blocks/0/elements',
    },
    {
      limit: 10,
      unit: 'checkboxes in a group',
      buildBlock: (size) => actions(choices('checkboxes', size)),
      pointer: '/blocks/0/elements/0/options',
    },
    {
      limit: 5,
      unit: 'options in an overflow menu',
      buildBlock: (size) => ({ type: 'section', text: plain('x'), accessory: choices('overflow', size) }),
      pointer: '/blocks/0/accessory/options',
    },
    {
      limit: 100,
      unit: 'options in a select menu',
      buildBlock: (size) => actions(choices('static_select', size)),
      pointer: '/blocks/0/elements/0/options',
    },
  ])('may have $limit $unit, but no more', async ({ limit, buildBlock, pointer }) => {
    expect(await post(buildBlock(limit))).toMatchObject({ ok: true });
    expectInvalidBlocks(await post(buildBlock(limit + 1)), pointer);
  });

  it('may have 50 blocks, but no more', async () => {
    expect(await post(...buildDividers(50))).toMatchObject({ ok: true });
    expectInvalidBlocks(await post(...buildDividers(51)), '/blocks');
  });

  it.each<{ flaw: string; block: Json; pointer: string }>([
    { flaw: 'empty text', block: { type: 'section', text: plain('') }, pointer: '/blocks/0/text/text' },
    { flaw: 'an unknown field', block: { type: 'divider', color: 'red' }, pointer: '/blocks/0' },
    {
      flaw: 'a multi-select in an actions block',
      block: actions(choices('multi_static_select')),
      pointer: '/blocks/0/elements/0/type',
    },
    {
      flaw: 'an initial option that is not among the options',
      block: actions({ ...choices('checkboxes'), initial_options: [option('other')] }),
      pointer: '/blocks/0/elements/0/initial_options',
    },
    {
      flaw: 'the same action_id twice in a block',
      block: actions(button({ action_id: 'same' }), button({ action_id: 'same' })),
      pointer: '/blocks/0/elements/1/action_id',
    },
  ])('is rejected if it has $flaw', async ({ block, pointer }) => {
    expectInvalidBlocks(await post(block), pointer);
  });
});

describe('a modal', () => {
  it('may have 100 blocks, but no more', async () => {
    expect(await harness.openModal(modal({ blocks: buildDividers(100) }))).toMatchObject({ ok: true });
    expect(await harness.openModal(modal({ blocks: buildDividers(101) }))).toMatchObject({
      error: 'invalid_arguments',
    });
  });

  it.each<{ flaw: string; fields: JsonObject }>([
    { flaw: 'more than 24 characters in its title', fields: { title: plain(createText(25)) } },
    { flaw: 'more than 24 characters on its submit button', fields: { submit: plain(createText(25)) } },
    {
      flaw: 'more than 3,000 characters of private_metadata',
      fields: { private_metadata: createText(3_001) },
    },
    {
      flaw: 'the same block_id twice',
      fields: { blocks: many(2, () => ({ ...actions(button()), block_id: 'same' })) },
    },
  ])('is rejected if it has $flaw', async ({ fields }) => {
    expect(await harness.openModal(modal(fields))).toMatchObject({ error: 'invalid_arguments' });
  });

  it('is rejected if it has input blocks but no submit button', async () => {
    const { submit: _submit, ...view } = modal({ blocks: [input('i', textInput())] });

    expect(await harness.openModal(view)).toMatchObject({ error: 'invalid_arguments' });
  });

  it('is too large above 250 kB of JSON, even if each block is within its limits', async () => {
    // The text alone is 95 * 2,700 = 256,500 bytes.
    const blocks = many(95, () => ({ type: 'section', text: mrkdwn('x'.repeat(2_700)) }));

    expect(await harness.openModal(modal({ blocks }))).toMatchObject({ error: 'view_too_large' });
  });
});
