/** Builds Slack's blocks and elements, and keeps their texts within Slack's limits. */

import type * as slack from '@slack/types';
import type { PlainTextOption, SectionBlock } from '@slack/types';
import { buildMrkdwn, getTextLength, SLACK_LIMITS, toSingleLine, truncate } from './mrkdwn.ts';

function buildPlainText(text: string, limit: number): slack.PlainTextElement {
  const line = toSingleLine(text);
  const truncated = truncate(line === '' ? '(no name)' : line, limit);
  // `emoji` only where it matters: in a view with hundreds of options it would take a sixth of the size that Slack allows.
  return { type: 'plain_text', text: truncated, ...(truncated.includes(':') ? { emoji: false } : {}) };
}

/** A paragraph. `text` is mrkdwn and must fit; see `lines` for texts of any length. */
export function buildSection(text: string): slack.SectionBlock {
  return { type: 'section', text: buildMrkdwn(text) };
}

export function buildContextBlock(text: string): slack.ContextBlock {
  return { type: 'context', elements: [buildMrkdwn(text)] };
}

export function buildButton(
  label: string,
  actionId: string,
  value: string,
  appearance: Pick<slack.Button, 'style' | 'confirm'> = {},
): slack.Button {
  return {
    type: 'button',
    text: buildPlainText(label, SLACK_LIMITS.buttonText),
    action_id: actionId,
    value,
    ...appearance,
  };
}

/** An option of checkboxes, radio buttons or a select. `value` must fit; it is never cut. */
export function buildOption(text: string, value: string, description?: string): slack.PlainTextOption {
  return {
    text: buildPlainText(text, SLACK_LIMITS.optionText),
    value,
    ...(description === undefined
      ? {}
      : { description: buildPlainText(description, SLACK_LIMITS.optionDescription) }),
  };
}

/** The options of a select: in groups, named after their first one, where they are more than one list takes. */
export function buildSelectOptions(options: slack.PlainTextOption[]) {
  const size = SLACK_LIMITS.selectOptions;
  if (options.length <= size) return { options };
  const groups = options.flatMap((first, index) =>
    index % size === 0 ? [{ label: first.text, options: options.slice(index, index + size) }] : [],
  );
  return { option_groups: groups };
}

/** Those that `chosen` accepts, by value, are ticked at first. Slack refuses an empty list of ticked ones. */
export function buildCheckboxes(
  actionId: string,
  options: readonly slack.PlainTextOption[],
  isChecked: (value: string) => boolean,
): slack.Checkboxes {
  const checked = options.filter((option) => isChecked(option.value ?? ''));
  return {
    type: 'checkboxes',
    action_id: actionId,
    options: [...options],
    ...(checked.length === 0 ? {} : { initial_options: checked }),
  };
}

export interface InputOptions {
  /** The block id, by which errors are shown at the field; the element has the same action id. */
  readonly id: string;
  readonly label: string;
  readonly hint?: string | undefined;
  readonly optional?: boolean;
}

export function buildInput(field: InputOptions, element: slack.InputBlock['element']): slack.InputBlock {
  return {
    type: 'input',
    block_id: field.id,
    label: buildPlainText(field.label, SLACK_LIMITS.inputLabel),
    element,
    optional: field.optional ?? false,
    ...(field.hint === undefined ? {} : { hint: buildPlainText(field.hint, SLACK_LIMITS.inputHint) }),
  };
}

/** A text field. Its text is sent when the modal is submitted or a button in it is clicked, never while typing. */
export function buildTextInput({
  multiline,
  max_length,
  initialValue,
  ...field
}: InputOptions &
  Pick<slack.PlainTextInput, 'multiline' | 'max_length'> & { readonly initialValue?: string | undefined }) {
  return buildInput(field, {
    type: 'plain_text_input',
    action_id: field.id,
    ...(multiline && { multiline }),
    ...(max_length && { max_length }),
    ...(initialValue && { initial_value: initialValue }),
  });
}

export function buildModal(options: {
  readonly title?: string;
  readonly callbackId: string;
  readonly blocks: slack.ModalView['blocks'];
  readonly submit?: string;
  readonly close?: string;
  /** Slack tells when it is closed, so that what is kept for it can go. */
  readonly notifyOnClose?: boolean;
}): slack.ModalView {
  return {
    type: 'modal',
    callback_id: options.callbackId,
    title: buildPlainText(options.title ?? 'Move Out Cluster', SLACK_LIMITS.viewTitle),
    close: buildPlainText(options.close ?? 'Close', SLACK_LIMITS.viewButton),
    blocks: options.blocks,
    ...(options.submit === undefined
      ? {}
      : { submit: buildPlainText(options.submit, SLACK_LIMITS.viewButton) }),
    ...(options.notifyOnClose && { notify_on_close: true }),
  };
}

export interface MessageContent {
  /** Tells everything that matters by itself: screen readers and notifications read only this. At most 4,000 characters. */
  readonly text: string;
  /** At most 50. */
  readonly blocks: slack.KnownBlock[];
}

/** A row of buttons, or nothing when there are none: Slack refuses an empty row. */
export function buildButtonRow(buttons: readonly slack.Button[]): slack.ActionsBlock[] {
  return buttons.length === 0 ? [] : [{ type: 'actions', elements: [...buttons] }];
}

export function formatLink(url: string | undefined, label: string): string {
  return url === undefined ? label : `<${url.replaceAll('&', '&amp;')}|${label}>`;
}

/** Room for one more line in every section: the one that counts what was left out. */
const MAX_SECTION_LENGTH = SLACK_LIMITS.sectionText - 60;
/** Words, in which code, mentions and links stay whole. */
const WORD_PATTERN = /(?:`[^`]*`|<[^>]*>|\S)+\s*/g;

/** The lines in as few sections as possible, and no more than `blocks`. */
export function buildSections(
  lines: readonly string[],
  { maxBlocks }: { readonly maxBlocks: number },
): SectionBlock[] {
  const texts = lines.flatMap((line) =>
    getTextLength(line) <= MAX_SECTION_LENGTH ? [line] : packIntoChunks(line.match(WORD_PATTERN) ?? [], ''),
  );
  const chunks = packIntoChunks(texts, '\n');
  const visible = chunks.slice(0, maxBlocks);
  const hiddenCount = chunks.slice(maxBlocks).join('\n').split('\n').length;
  if (chunks.length > maxBlocks) visible.push(`${visible.pop()}\n… and ${hiddenCount} more`);
  return visible.map(buildSection);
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

export function buildMessage(text: string, lines: readonly string[] = []): MessageContent {
  return { text, blocks: [buildSection(text), ...buildSections(lines, { maxBlocks: 20 })] };
}

export function pluralize(count: number, noun: string): string {
  return `${count.toLocaleString('en-US')} ${noun}${count === 1 ? '' : 's'}`;
}

export function buildSelect(
  field: InputOptions,
  options: PlainTextOption[],
  selectedValue: string | number | undefined,
) {
  const initial = options.find(({ value }) => value === String(selectedValue));
  return buildInput(field, {
    type: 'static_select',
    action_id: field.id,
    options,
    ...(initial && { initial_option: initial }),
  });
}

/** One box. Slack itself wants the tick where it is not optional. */
export function buildCheckbox(field: InputOptions, text: string, isChecked = false) {
  return buildInput(
    field,
    buildCheckboxes(field.id, [buildOption(text, 'yes')], () => isChecked),
  );
}
