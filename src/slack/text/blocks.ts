/** Builds Slack's blocks and elements, and keeps their texts within Slack's limits. */

import type {
  ActionsBlock,
  Button,
  Checkboxes,
  ContextBlock,
  InputBlock,
  KnownBlock,
  ModalView,
  MultiStaticSelect,
  PlainTextElement,
  PlainTextInput,
  PlainTextOption,
  SectionBlock,
} from '@slack/types';
import { buildMrkdwn, getTextLength, SLACK_LIMITS, toSingleLine, truncate } from './mrkdwn.ts';

function buildPlainText(text: string, limit: number): PlainTextElement {
  const line = toSingleLine(text);
  const truncated = truncate(line === '' ? '(no name)' : line, limit);
  // `emoji` is set only where it matters: with hundreds of options, it would use a sixth of a view's size
  // limit.
  return { type: 'plain_text', text: truncated, ...(truncated.includes(':') && { emoji: false }) };
}

/** Builds a section from mrkdwn that fits Slack's limit. Use {@link buildSections} for text of any length. */
export function buildSection(text: string): SectionBlock {
  // Without `expand`, Slack may fold the text, and hide a warning while its buttons stay visible.
  return { type: 'section', text: buildMrkdwn(text), expand: true };
}

/** Builds a line of small gray text from mrkdwn. */
export function buildContextBlock(text: string): ContextBlock {
  return { type: 'context', elements: [buildMrkdwn(text)] };
}

/** Builds a button, truncating its label to Slack's limit. */
export function buildButton(
  label: string,
  actionId: string,
  value: string,
  appearance: Pick<Button, 'style'> = {},
): Button {
  return {
    type: 'button',
    text: buildPlainText(label, SLACK_LIMITS.buttonText),
    action_id: actionId,
    value,
    ...appearance,
  };
}

/** Builds an option for checkboxes, radio buttons or a select. `value` is never truncated, so it must fit. */
export function buildOption(text: string, value: string, description?: string): PlainTextOption {
  return {
    text: buildPlainText(text, SLACK_LIMITS.optionText),
    value,
    ...(description !== undefined && {
      description: buildPlainText(description, SLACK_LIMITS.optionDescription),
    }),
  };
}

/**
 * Returns a select's `options`, or `option_groups` labeled by their first option if there are too many.
 *
 * @param selected These form the first group, because Slack may reject initial options from several groups.
 */
function buildSelectOptions(options: PlainTextOption[], selected: PlainTextOption[] = []) {
  const size = SLACK_LIMITS.selectOptions;
  if (options.length <= size) return { options };
  const toGroups = (members: PlainTextOption[]) =>
    members.flatMap((first, index) =>
      index % size === 0 ? [{ label: first.text, options: members.slice(index, index + size) }] : [],
    );
  const others = options.filter((option) => !selected.includes(option));
  return { option_groups: [selected, others].flatMap(toGroups) };
}

/** Builds a multi-select. `initial_options` is omitted if none is selected, because Slack rejects `[]`. */
export function buildMultiSelect(
  actionId: string,
  options: PlainTextOption[],
  selectedValues: readonly string[] = [],
): MultiStaticSelect {
  const selected = options.filter(({ value = '' }) => selectedValues.includes(value));
  return {
    type: 'multi_static_select',
    action_id: actionId,
    ...buildSelectOptions(options, selected),
    ...(selected.length > 0 && { initial_options: selected }),
  };
}

/** Builds a checkbox group. `initial_options` is omitted if none is checked, because Slack rejects `[]`. */
export function buildCheckboxes(
  actionId: string,
  options: readonly PlainTextOption[],
  isChecked: (value: string) => boolean,
): Checkboxes {
  const checked = options.filter((option) => isChecked(option.value ?? ''));
  return {
    type: 'checkboxes',
    action_id: actionId,
    options: [...options],
    ...(checked.length > 0 && { initial_options: checked }),
  };
}

export interface InputOptions {
  /** The block ID, which field errors refer to. It is usually the element's action ID, too. */
  readonly id: string;
  /** The action ID of a text input, select or checkbox, if it differs from the block ID. */
  readonly actionId?: string;
  readonly label: string;
  readonly hint?: string | undefined;
  readonly optional?: boolean;
}

/** Wraps an element in an input block, which is required unless `optional` is set. */
export function buildInput(field: InputOptions, element: InputBlock['element']): InputBlock {
  return {
    type: 'input',
    block_id: field.id,
    label: buildPlainText(field.label, SLACK_LIMITS.inputLabel),
    element,
    optional: field.optional ?? false,
    ...(field.hint !== undefined && { hint: buildPlainText(field.hint, SLACK_LIMITS.inputHint) }),
  };
}

/** Builds a text input. Slack sends its value on submission or with another action, never while typing. */
export function buildTextInput({
  multiline,
  max_length,
  initialValue,
  ...field
}: InputOptions &
  Pick<PlainTextInput, 'multiline' | 'max_length'> & { readonly initialValue?: string | undefined }) {
  return buildInput(field, {
    type: 'plain_text_input',
    action_id: field.actionId ?? field.id,
    ...(multiline && { multiline }),
    ...(max_length && { max_length }),
    ...(initialValue && { initial_value: initialValue }),
  });
}

/** Builds a modal view. Without `submit`, it has only a close button. */
export function buildModal(options: {
  readonly title?: string;
  readonly callbackId: string;
  readonly blocks: ModalView['blocks'];
  readonly submit?: string;
  readonly close?: string;
}): ModalView {
  return {
    type: 'modal',
    callback_id: options.callbackId,
    title: buildPlainText(options.title ?? 'Move Out Clusters', SLACK_LIMITS.viewTitle),
    close: buildPlainText(options.close ?? 'Close', SLACK_LIMITS.viewButton),
    blocks: options.blocks,
    ...(options.submit !== undefined && { submit: buildPlainText(options.submit, SLACK_LIMITS.viewButton) }),
    // Any view may have a session behind it, which is released when Slack reports that the modal was closed.
    notify_on_close: true,
  };
}

export interface MessageContent {
  /** The fallback for notifications and screen readers, which must stand alone. At most 4,000 bytes. */
  readonly text: string;
  /** At most 50 blocks. */
  readonly blocks: KnownBlock[];
}

/** Builds a row of buttons. Returns no block if there are none, because Slack rejects an empty row. */
export function buildButtonRow(buttons: readonly Button[]): ActionsBlock[] {
  return buttons.length === 0 ? [] : [{ type: 'actions', elements: [...buttons] }];
}

/** Formats a mrkdwn link, or only the label if there is no URL. The label must already be escaped. */
export function formatLink(url: string | undefined, label: string): string {
  return url === undefined ? label : `<${url.replaceAll('&', '&amp;')}|${label}>`;
}

/** How many full sections a message can have. Slack rejects one of more than about 11,000 characters. */
export const MAX_MESSAGE_SECTIONS = 3;

/** Leaves room in every section for the line that counts the omitted lines. */
const MAX_SECTION_LENGTH = SLACK_LIMITS.sectionText - 60;
/** Matches one word, treating code spans, mentions and links as indivisible. */
const WORD_PATTERN = /(?:`[^`]*`|<[^>]*>|\S)+\s*/g;

/** Packs lines of mrkdwn into as few sections as possible. Lines beyond `maxBlocks` are only counted. */
export function buildSections(
  lines: readonly string[],
  { maxBlocks, overflowHint = '' }: { readonly maxBlocks: number; readonly overflowHint?: string },
): SectionBlock[] {
  const chunks = packLines(lines);
  const visible = chunks.slice(0, maxBlocks);
  const hiddenCount = chunks.slice(maxBlocks).join('\n').split('\n').length;
  if (chunks.length > maxBlocks) visible.push(`${visible.pop()}\n… and ${hiddenCount} more${overflowHint}`);
  return visible.map(buildSection);
}

/** Joins lines of mrkdwn into as few texts as possible, each of which fits in a section. */
export function packLines(lines: readonly string[]): string[] {
  const texts = lines.flatMap((line) =>
    getTextLength(line) <= MAX_SECTION_LENGTH ? [line] : packIntoChunks(line.match(WORD_PATTERN) ?? [], ''),
  );
  return packIntoChunks(texts, '\n');
}

function packIntoChunks(pieces: readonly string[], separator: string): string[] {
  const chunks: string[] = [];
  for (const piece of pieces) {
    const joined = `${chunks.at(-1)}${separator}${piece}`;
    if (chunks.length > 0 && getTextLength(joined) <= MAX_SECTION_LENGTH) chunks.splice(-1, 1, joined);
    else chunks.push(truncate(piece, MAX_SECTION_LENGTH));
  }
  return chunks;
}

/** Builds a message from a headline, which is also its fallback text, and further lines of mrkdwn. */
export function buildMessage(text: string, lines: readonly string[] = []): MessageContent {
  return { text, blocks: [buildSection(text), ...buildSections(lines, { maxBlocks: 20 })] };
}

/** Builds a single-select input, preselecting the option whose value is `selectedValue`. */
export function buildSelect(
  field: InputOptions,
  options: PlainTextOption[],
  selectedValue?: string | number,
) {
  const initial = options.find(({ value }) => value === String(selectedValue));
  return buildInput(field, {
    type: 'static_select',
    action_id: field.actionId ?? field.id,
    ...buildSelectOptions(options),
    ...(initial && { initial_option: initial }),
  });
}

/** Builds an input with one checkbox. Unless the input is optional, Slack requires it to be checked. */
export function buildCheckbox(field: InputOptions, text: string, isChecked = false) {
  return buildInput(
    field,
    buildCheckboxes(field.actionId ?? field.id, [buildOption(text, 'yes')], () => isChecked),
  );
}
