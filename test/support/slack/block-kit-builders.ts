import type { JsonObject } from '../../../src/simulators/slack/shared/protocol.ts';

export function buildMany<Item>(count: number, make: (index: number) => Item): Item[] {
  return Array.from({ length: count }, (_, index) => make(index));
}

export const buildPlain = (text: string): JsonObject => ({ type: 'plain_text', text });
export const buildMrkdwn = (text: string): JsonObject => ({ type: 'mrkdwn', text });
export const buildOption = (value: string | number): JsonObject => ({
  text: buildPlain(`${value}`),
  value: `${value}`,
});
export const buildButton = (overrides: JsonObject = {}): JsonObject => ({
  type: 'button',
  action_id: 'go',
  text: buildPlain('Go'),
  ...overrides,
});
export const buildActions = (...elements: JsonObject[]): JsonObject => ({
  type: 'actions',
  block_id: 'row',
  elements,
});
export const buildChoices = (type: string, count = 2): JsonObject => ({
  type,
  action_id: 'a',
  options: buildMany(count, buildOption),
});
export const buildTextInput = (overrides: JsonObject = {}): JsonObject => ({
  type: 'plain_text_input',
  action_id: 'a',
  ...overrides,
});
/** Builds an optional input block that uses its block ID as its label. */
export const buildInput = (id: string, element: JsonObject, overrides: JsonObject = {}): JsonObject => ({
  type: 'input',
  block_id: id,
  optional: true,
  label: buildPlain(id),
  element,
  ...overrides,
});
export const buildModal = (overrides: JsonObject = {}): JsonObject => ({
  type: 'modal',
  title: buildPlain('One'),
  submit: buildPlain('Send'),
  blocks: [buildActions(buildButton())],
  ...overrides,
});
