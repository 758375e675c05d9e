/** Builds Slack's blocks and elements, and keeps their texts within Slack's limits. */

import type * as slack from '@slack/types';
import type { PlainTextOption, SectionBlock } from '@slack/types';
import { cut, LIMITS, length, mrkdwn, oneLine } from './mrkdwn.ts';

function plain(text: string, limit: number): slack.PlainTextElement {
  const line = oneLine(text);
  const shown = cut(line === '' ? '(no name)' : line, limit);
  // `emoji` only where it matters: in a view with hundreds of options it would take a sixth of the size that Slack allows.
  return { type: 'plain_text', text: shown, ...(shown.includes(':') ? { emoji: false } : {}) };
}

/** A paragraph. `text` is mrkdwn and must fit; see `lines` for texts of any length. */
export function section(text: string): slack.SectionBlock {
  return { type: 'section', text: mrkdwn(text) };
}

export function context(text: string): slack.ContextBlock {
  return { type: 'context', elements: [mrkdwn(text)] };
}

export function button(
  label: string,
  actionId: string,
  value: string,
  look: Pick<slack.Button, 'style' | 'confirm'> = {},
): slack.Button {
  return { type: 'button', text: plain(label, LIMITS.buttonText), action_id: actionId, value, ...look };
}

/** An option of checkboxes, radio buttons or a select. `value` must fit; it is never cut. */
export function option(text: string, value: string, description?: string): slack.PlainTextOption {
  return {
    text: plain(text, LIMITS.optionText),
    value,
    ...(description === undefined ? {} : { description: plain(description, LIMITS.optionDescription) }),
  };
}

/** The options of a select: in groups, named after their first one, where they are more than one list takes. */
export function paged(options: slack.PlainTextOption[]) {
  const size = LIMITS.selectOptions;
  if (options.length <= size) return { options };
  const pages = options.flatMap((first, at) =>
    at % size === 0 ? [{ label: first.text, options: options.slice(at, at + size) }] : [],
  );
  return { option_groups: pages };
}

/** Those that `chosen` accepts, by value, are ticked at first. Slack refuses an empty list of ticked ones. */
export function checkboxes(
  actionId: string,
  options: readonly slack.PlainTextOption[],
  chosen: (value: string) => boolean,
): slack.Checkboxes {
  const ticked = options.filter((one) => chosen(one.value ?? ''));
  return {
    type: 'checkboxes',
    action_id: actionId,
    options: [...options],
    ...(ticked.length === 0 ? {} : { initial_options: ticked }),
  };
}

export interface Field {
  /** The block id, by which errors are shown at the field; the element has the same action id. */
  readonly id: string;
  readonly label: string;
  readonly hint?: string | undefined;
  readonly optional?: boolean;
}

export function field(asked: Field, element: slack.InputBlock['element']): slack.InputBlock {
  return {
    type: 'input',
    block_id: asked.id,
    label: plain(asked.label, LIMITS.inputLabel),
    element,
    optional: asked.optional ?? false,
    ...(asked.hint === undefined ? {} : { hint: plain(asked.hint, LIMITS.inputHint) }),
  };
}

/** A text field. Its text is sent when the modal is submitted or a button in it is clicked, never while typing. */
export function textField({
  multiline,
  max_length,
  typed,
  ...asked
}: Field & Pick<slack.PlainTextInput, 'multiline' | 'max_length'> & { readonly typed?: string | undefined }) {
  return field(asked, {
    type: 'plain_text_input',
    action_id: asked.id,
    ...(multiline && { multiline }),
    ...(max_length && { max_length }),
    ...(typed && { initial_value: typed }),
  });
}

export function modal(parts: {
  readonly title?: string;
  readonly callbackId: string;
  readonly blocks: slack.ModalView['blocks'];
  readonly submit?: string;
  readonly close?: string;
  /** Slack tells when it is closed, so that what is kept for it can go. */
  readonly isKept?: boolean;
}): slack.ModalView {
  return {
    type: 'modal',
    callback_id: parts.callbackId,
    title: plain(parts.title ?? 'Move Out Cluster', LIMITS.viewTitle),
    close: plain(parts.close ?? 'Close', LIMITS.viewButton),
    blocks: parts.blocks,
    ...(parts.submit === undefined ? {} : { submit: plain(parts.submit, LIMITS.viewButton) }),
    ...(parts.isKept && { notify_on_close: true }),
  };
}

export interface Message {
  /** Tells everything that matters by itself: screen readers and notifications read only this. At most 4,000 characters. */
  readonly text: string;
  /** At most 50. */
  readonly blocks: slack.KnownBlock[];
}

/** A row of buttons, or nothing when there are none: Slack refuses an empty row. */
export function buttonRow(buttons: readonly slack.Button[]): slack.ActionsBlock[] {
  return buttons.length === 0 ? [] : [{ type: 'actions', elements: [...buttons] }];
}

export function link(url: string | undefined, label: string): string {
  return url === undefined ? label : `<${url.replaceAll('&', '&amp;')}|${label}>`;
}

/** Room for one more line in every section: the one that counts what was left out. */
const FILLED = LIMITS.sectionText - 60;
/** Words, in which code, mentions and links stay whole. */
const WORDS = /(?:`[^`]*`|<[^>]*>|\S)+\s*/g;

/** The lines in as few sections as possible, and no more than `blocks`. */
export function lines(given: readonly string[], { blocks }: { readonly blocks: number }): SectionBlock[] {
  const texts = given.flatMap((line) =>
    length(line) <= FILLED ? [line] : filled(line.match(WORDS) ?? [], ''),
  );
  const pages = filled(texts, '\n');
  const shown = pages.slice(0, blocks);
  const hidden = pages.slice(blocks).join('\n').split('\n').length;
  if (pages.length > blocks) shown.push(`${shown.pop()}\n… and ${hidden} more`);
  return shown.map(section);
}

function filled(pieces: readonly string[], joint: string): string[] {
  const pages: string[] = [];
  for (const piece of pieces) {
    const longer = `${pages.at(-1)}${joint}${piece}`;
    if (pages.length > 0 && length(longer) <= FILLED) pages.splice(-1, 1, longer);
    else pages.push(cut(piece, FILLED));
  }
  return pages;
}

export function message(text: string, rest: readonly string[] = []): Message {
  return { text, blocks: [section(text), ...lines(rest, { blocks: 20 })] };
}

export function counted(count: number, noun: string): string {
  return `${count.toLocaleString('en-US')} ${noun}${count === 1 ? '' : 's'}`;
}

export function select(asked: Field, options: PlainTextOption[], chosen: string | number | undefined) {
  const initial = options.find(({ value }) => value === String(chosen));
  return field(asked, {
    type: 'static_select',
    action_id: asked.id,
    options,
    ...(initial && { initial_option: initial }),
  });
}

/** One box. Slack itself wants the tick where it is not optional. */
export function tick(asked: Field, text: string, isOn = false) {
  return field(
    asked,
    checkboxes(asked.id, [option(text, 'yes')], () => isOn),
  );
}
