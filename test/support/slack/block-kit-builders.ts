import type { JsonObject } from '../../../src/simulators/slack/shared/protocol.ts';

export function many<Item>(count: number, make: (index: number) => Item): Item[] {
  return Array.from({ length: count }, (_, index) => make(index));
}

export const plain = (text: string): JsonObject => ({ type: 'plain_text', text });
export const mrkdwn = (text: string): JsonObject => ({ type: 'mrkdwn', text });
export const option = (value: string | number): JsonObject => ({
  text: plain(`${value}`),
  value: `${value}`,
});
export const button = (overrides: JsonObject = {}): JsonObject => ({
  type: 'button',
  action_id: 'go',
  text: plain('Go'),
  ...overrides,
});
export const actions = (...elements: JsonObject[]): JsonObject => ({
  type: 'actions',
  block_id: 'row',
  elements,
});
export const choices = (type: string, count = 2): JsonObject => ({
  type,
  action_id: 'a',
  options: many(count, option),
});
export const textInput = (overrides: JsonObject = {}): JsonObject => ({
  type: 'plain_text_input',
  action_id: 'a',
  ...overrides,
});
/** Builds an optional input block that uses its block ID as its label. */
export const input = (id: string, element: JsonObject, overrides: JsonObject = {}): JsonObject => ({
  type: 'input',
  block_id: id,
  optional: true,
  label: plain(id),
  element,
  ...overrides,
});
export const modal = (overrides: JsonObject = {}): JsonObject => ({
  type: 'modal',
  title: plain('One'),
  submit: plain('Send'),
  blocks: [actions(button())],
  ...overrides,
});
