/**
 * The simulator must enforce Slack's Block Kit limits, because other tests rely on it to check the bot's UI. The
 * numbers are from Slack's Block Kit reference. Like Slack, the simulator names an invalid field with a JSON pointer.
 */
import { afterAll, describe, expect, it } from 'vitest';
import type { Json, JsonObject } from '../../../../src/simulators/slack/shared/protocol.ts';
import {
  buildActions,
  buildButton,
  buildChoices,
  buildInput,
  buildMany,
  buildModal,
  buildMrkdwn,
  buildOption,
  buildPlain,
  buildTextInput,
} from '../../../support/slack/block-kit-builders.ts';
import { startSlackHarness } from '../../../support/slack/simulator-harness.ts';

const harness = await startSlackHarness();
afterAll(() => harness.stop());

/** Each emoji is two UTF-16 units, which verifies that lengths are counted in code points. */
const createText = (length: number): string => '🚢'.repeat(length);
const buildCheckbox = (text: string, value: string): JsonObject =>
  buildActions({ type: 'checkboxes', options: [{ text: buildPlain(text), value }] });
const buildDividers = (count: number): JsonObject[] => buildMany(count, () => ({ type: 'divider' }));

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
      buildBlock: (size) => ({ type: 'section', text: buildMrkdwn(createText(size)) }),
      pointer: '/blocks/0/text/text',
    },
    {
      limit: 75,
      unit: "characters in a button's text",
      buildBlock: (size) => buildActions(buildButton({ text: buildPlain(createText(size)) })),
      pointer: '/blocks/0/elements/0/text/text',
    },
    {
      limit: 2_000,
      unit: "characters in a button's value",
      buildBlock: (size) => buildActions(buildButton({ value: createText(size) })),
      pointer: '/blocks/0/elements/0/value',
    },
    {
      limit: 255,
      unit: 'characters in an action_id',
      buildBlock: (size) => buildActions(buildButton({ action_id: createText(size) })),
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
      buildBlock: (size) => ({ type: 'context', elements: buildMany(size, () => buildMrkdwn('x')) }),
      pointer: '/blocks/0/elements',
    },
    {
      limit: 25,
      unit: 'elements in an actions block',
      buildBlock: (size) =>
        buildActions(...buildMany(size, (index) => buildButton({ action_id: `${index}` }))),
      pointer: '/blocks/0/elements',
    },
    {
      limit: 10,
      unit: 'checkboxes in a group',
      buildBlock: (size) => buildActions(buildChoices('checkboxes', size)),
      pointer: '/blocks/0/elements/0/options',
    },
    {
      limit: 5,
      unit: 'options in an overflow menu',
      buildBlock: (size) => ({
        type: 'section',
        text: buildPlain('x'),
        accessory: buildChoices('overflow', size),
      }),
      pointer: '/blocks/0/accessory/options',
    },
    {
      limit: 100,
      unit: 'options in a select menu',
      buildBlock: (size) => buildActions(buildChoices('static_select', size)),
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
    { flaw: 'empty text', block: { type: 'section', text: buildPlain('') }, pointer: '/blocks/0/text/text' },
    // The pointer names the object that has the unknown field.
    { flaw: 'an unknown field', block: { type: 'divider', color: 'red' }, pointer: '/blocks/0' },
    {
      flaw: 'a multi-select in an actions block',
      block: buildActions(buildChoices('multi_static_select')),
      pointer: '/blocks/0/elements/0/type',
    },
    {
      flaw: 'an initial option that is not among the options',
      block: buildActions({
        type: 'checkboxes',
        options: [buildOption('offered')],
        initial_options: [buildOption('other')],
      }),
      pointer: '/blocks/0/elements/0/initial_options',
    },
    {
      // The first use of an ID is valid, so the pointer names the second.
      flaw: 'the same action_id twice in a block',
      block: buildActions(buildButton({ action_id: 'same' }), buildButton({ action_id: 'same' })),
      pointer: '/blocks/0/elements/1/action_id',
    },
  ])('is rejected if it has $flaw', async ({ block, pointer }) => {
    expectInvalidBlocks(await post(block), pointer);
  });
});

describe('a modal', () => {
  it('may have 100 blocks, but no more', async () => {
    expect(await harness.openModal(buildModal({ blocks: buildDividers(100) }))).toMatchObject({ ok: true });
    expect(await harness.openModal(buildModal({ blocks: buildDividers(101) }))).toMatchObject({
      error: 'invalid_arguments',
    });
  });

  it.each<{ flaw: string; fields: JsonObject }>([
    { flaw: 'more than 24 characters in its title', fields: { title: buildPlain(createText(25)) } },
    { flaw: 'more than 24 characters on its submit button', fields: { submit: buildPlain(createText(25)) } },
    {
      flaw: 'more than 3,000 characters of private_metadata',
      fields: { private_metadata: createText(3_001) },
    },
    {
      flaw: 'the same block_id twice',
      fields: { blocks: buildMany(2, () => ({ ...buildActions(buildButton()), block_id: 'same' })) },
    },
  ])('is rejected if it has $flaw', async ({ fields }) => {
    expect(await harness.openModal(buildModal(fields))).toMatchObject({ error: 'invalid_arguments' });
  });

  it('is rejected if it has input blocks but no submit button', async () => {
    const { submit: _submit, ...view } = buildModal({ blocks: [buildInput('i', buildTextInput())] });

    expect(await harness.openModal(view)).toMatchObject({ error: 'invalid_arguments' });
  });

  it('is too large above 250 kB of JSON, even if each block is within its limits', async () => {
    // The text alone is 95 * 2,700 = 256,500 bytes.
    const blocks = buildMany(95, () => ({ type: 'section', text: buildMrkdwn('x'.repeat(2_700)) }));

    expect(await harness.openModal(buildModal({ blocks }))).toMatchObject({ error: 'view_too_large' });
  });
});
