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
  StaticSelect,
} from '@slack/types';
import { chunk, sumBy } from 'es-toolkit';
import { buildMrkdwn, compact, getTextLength, SLACK_LIMITS, toSingleLine, truncate } from './mrkdwn.ts';

/** Builds a text object of one line. Slack rejects an empty text, so that gets a placeholder. */
function buildPlainText(text: string, limit: number): PlainTextElement {
  const line = toSingleLine(text);
  const element: PlainTextElement = {
    type: 'plain_text',
    text: truncate(line === '' ? '(no name)' : line, limit),
  };

  // Slack would show `:name:` as an emoji. That is turned off only for a text with a colon, because with hundreds
  // of options, the flag would use a sixth of a view's size limit.
  if (element.text.includes(':')) element.emoji = false;
  return element;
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
  const option: PlainTextOption = { text: buildPlainText(text, SLACK_LIMITS.optionText), value };
  if (description !== undefined) {
    option.description = buildPlainText(description, SLACK_LIMITS.optionDescription);
  }
  return option;
}

/**
 * Returns a select's `options`, or `option_groups` labeled by their first option if there are too many.
 *
 * @param selected These form the first group, because Slack may reject initial options from several groups.
 */
function buildSelectOptions(
  options: PlainTextOption[],
  selected: PlainTextOption[] = [],
): Pick<StaticSelect, 'options' | 'option_groups'> {
  const groupSize = SLACK_LIMITS.selectOptions;
  if (options.length <= groupSize) return { options };

  const others = options.filter((option) => !selected.includes(option));
  const groups: NonNullable<StaticSelect['option_groups']> = [];
  for (const members of [...chunk(selected, groupSize), ...chunk(others, groupSize)]) {
    const [first] = members;
    if (first !== undefined) groups.push({ label: first.text, options: members });
  }
  return { option_groups: groups };
}

/** Builds a multi-select. `initial_options` is omitted if none is selected, because Slack rejects `[]`. */
export function buildMultiSelect(
  actionId: string,
  options: PlainTextOption[],
  selectedValues: readonly string[] = [],
): MultiStaticSelect {
  const selected = options.filter(({ value = '' }) => selectedValues.includes(value));
  const select: MultiStaticSelect = {
    type: 'multi_static_select',
    action_id: actionId,
    ...buildSelectOptions(options, selected),
  };
  if (selected.length > 0) select.initial_options = selected;
  return select;
}

/** Builds a checkbox group. `initial_options` is omitted if none is checked, because Slack rejects `[]`. */
export function buildCheckboxes(
  actionId: string,
  options: readonly PlainTextOption[],
  isChecked: (value: string) => boolean,
): Checkboxes {
  const checked = options.filter((option) => isChecked(option.value ?? ''));
  const checkboxes: Checkboxes = { type: 'checkboxes', action_id: actionId, options: [...options] };
  if (checked.length > 0) checkboxes.initial_options = checked;
  return checkboxes;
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
  const block: InputBlock = {
    type: 'input',
    block_id: field.id,
    label: buildPlainText(field.label, SLACK_LIMITS.inputLabel),
    element,
    optional: field.optional ?? false,
  };
  if (field.hint !== undefined) block.hint = buildPlainText(field.hint, SLACK_LIMITS.inputHint);
  return block;
}

interface TextInputOptions extends InputOptions, Pick<PlainTextInput, 'multiline' | 'max_length'> {
  readonly initialValue?: string | undefined;
}

/** Builds a text input. Slack sends its value on submission or with another action, never while typing. */
export function buildTextInput(field: TextInputOptions): InputBlock {
  const element: PlainTextInput = { type: 'plain_text_input', action_id: field.actionId ?? field.id };
  if (field.multiline) element.multiline = true;
  if (field.max_length) element.max_length = field.max_length;
  if (field.initialValue) element.initial_value = field.initialValue;
  return buildInput(field, element);
}

/** Builds a modal view. Without `submit`, it has only a close button. */
export function buildModal(options: {
  readonly title?: string;
  readonly callbackId: string;
  readonly blocks: ModalView['blocks'];
  readonly submit?: string;
  readonly close?: string;
}): ModalView {
  const modal: ModalView = {
    type: 'modal',
    callback_id: options.callbackId,
    title: buildPlainText(options.title ?? 'Move Out Clusters', SLACK_LIMITS.viewTitle),
    close: buildPlainText(options.close ?? 'Close', SLACK_LIMITS.viewButton),
    blocks: options.blocks,
  };
  if (options.submit !== undefined) modal.submit = buildPlainText(options.submit, SLACK_LIMITS.viewButton);

  // Any view may have a session behind it, which is released when Slack reports that the modal was closed.
  modal.notify_on_close = true;
  return modal;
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

/**
 * How many full sections a message can have. Slack does not document a limit for their total length, but users report
 * `msg_blocks_too_long` at about 11,300 characters of text. Three sections of 3,000 stay below that, and four do not.
 *
 * https://github.com/slackapi/bolt-js/issues/2867
 */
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
  if (chunks.length <= maxBlocks) return chunks.map(buildSection);

  const hiddenLines = chunks.slice(maxBlocks).flatMap((text) => text.split('\n'));
  const visible = chunks.slice(0, maxBlocks);
  const lastVisible = visible.pop();
  visible.push(`${lastVisible}\n… and ${hiddenLines.length} more${overflowHint}`);
  return visible.map(buildSection);
}

/** How many characters of text a message may have, however they are spread over its blocks. */
export const MAX_MESSAGE_LENGTH = MAX_MESSAGE_SECTIONS * SLACK_LIMITS.sectionText;

/** Counts the characters of these paragraphs or lines, with a line break for each. */
export function getTotalLength(texts: readonly string[]): number {
  return sumBy(texts, (text) => getTextLength(text) + 1);
}

/**
 * Gives each paragraph of mrkdwn a section of its own, or several if it needs them. The lines after the first
 * `maxLength` characters are only counted.
 */
export function buildParagraphs(
  paragraphs: readonly string[],
  { maxLength = MAX_MESSAGE_LENGTH, overflowHint = '' } = {},
): SectionBlock[] {
  const texts: string[] = [];
  let length = 0;
  let hiddenCount = 0;
  for (const paragraph of compact(paragraphs)) {
    const visible: string[] = [];
    for (const line of paragraph.split('\n').flatMap(splitLongLine)) {
      length += getTotalLength([line]);
      if (length <= maxLength) visible.push(line);
      else hiddenCount += 1;
    }
    texts.push(...packLines(visible));
  }

  if (hiddenCount > 0) texts.push(`… and ${hiddenCount} more${overflowHint}`);
  return texts.map(buildSection);
}

/** Joins lines of mrkdwn into as few texts as possible, each of which fits in a section. */
export function packLines(lines: readonly string[]): string[] {
  return packIntoChunks(lines.flatMap(splitLongLine), '\n');
}

/** Splits a line between its words if it does not fit in a section. */
function splitLongLine(line: string): string[] {
  if (getTextLength(line) <= MAX_SECTION_LENGTH) return [line];

  const words = line.match(WORD_PATTERN) ?? [];
  return packIntoChunks(words, '');
}

/** Joins consecutive pieces for as long as they fit in a section. A piece that is too long by itself is truncated. */
function packIntoChunks(pieces: readonly string[], separator: string): string[] {
  const chunks: string[] = [];
  for (const piece of pieces) {
    const last = chunks.at(-1);
    if (last !== undefined && getTextLength(last + separator + piece) <= MAX_SECTION_LENGTH) {
      chunks[chunks.length - 1] = last + separator + piece;
    } else {
      chunks.push(truncate(piece, MAX_SECTION_LENGTH));
    }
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
): InputBlock {
  const select: StaticSelect = {
    type: 'static_select',
    action_id: field.actionId ?? field.id,
    ...buildSelectOptions(options),
  };
  const selected = options.find(({ value }) => value === String(selectedValue));
  if (selected !== undefined) select.initial_option = selected;
  return buildInput(field, select);
}

/** Builds an input with one checkbox. Unless the input is optional, Slack requires it to be checked. */
export function buildCheckbox(field: InputOptions, text: string, isChecked = false): InputBlock {
  return buildInput(
    field,
    buildCheckboxes(field.actionId ?? field.id, [buildOption(text, 'yes')], () => isChecked),
  );
}
