import { filterObjects, isObject } from '../../../src/simulators/slack/shared/json.ts';
import type { Json, JsonObject, MessageSnapshot } from '../../../src/simulators/slack/shared/protocol.ts';

/**
 * Renders blocks as plain text, one line per block or option. Buttons appear as `[Label]`, and options as
 * `[x] text` or `[ ] text`.
 */
export function flattenBlocks(blocks: readonly JsonObject[]): string {
  return blocks
    .map(flattenBlock)
    .filter((text) => text !== '')
    .join('\n');
}

/** Returns a message's visible text: its blocks (or its fallback text) and its file names. */
export function getMessageText({ blocks = [], text, files = [] }: MessageSnapshot): string {
  const body = blocks.length > 0 ? flattenBlocks(blocks) : stripMrkdwn(text);
  return [body, ...files.map(({ name }) => `(file: ${name})`)].filter((line) => line !== '').join('\n');
}

/** Returns what a user sees of a Slack text object, or an empty string for any other value. */
export function getVisibleText(text: Json | undefined): string {
  if (!isObject(text) || typeof text.text !== 'string') return '';
  return text.type === 'mrkdwn' ? stripMrkdwn(text.text) : unescapeEntities(text.text);
}

function flattenBlock(block: JsonObject): string {
  switch (String(block.type)) {
    case 'section':
      return joinLines(
        getVisibleText(block.text),
        ...filterObjects(block.fields).map(flattenField),
        flattenElement(block.accessory),
      );
    case 'context':
      return filterObjects(block.elements).map(getVisibleText).join(' ');
    case 'actions':
      return filterObjects(block.elements).map(flattenElement).join(' ');
    case 'input':
      return joinLines(
        getVisibleText(block.label),
        flattenElement(block.element),
        getVisibleText(block.hint),
      );
    default:
      return getVisibleText(block.text);
  }
}

/** Puts a section field's label and value on one line. */
function flattenField(field: JsonObject): string {
  return getVisibleText(field).replace('\n', ': ');
}

function flattenElement(element: Json | undefined): string {
  if (!isObject(element)) return '';
  switch (String(element.type)) {
    case 'button':
      return `[${getVisibleText(element.text)}]`;
    case 'overflow':
      return filterObjects(element.options)
        .map((option) => `[… ${getVisibleText(option.text)}]`)
        .join(' ');
    case 'checkboxes':
    case 'radio_buttons':
      return joinLines(...filterObjects(element.options).map((option) => flattenOption(element, option)));
    default:
      return joinLines(
        getVisibleText(element.placeholder),
        String(element.initial_value ?? ''),
        flattenMenuOptions(element),
      );
  }
}

function flattenMenuOptions(element: JsonObject): string {
  const groups = filterObjects(element.option_groups);
  return joinLines(
    ...filterObjects(element.options).map((option) => flattenOption(element, option)),
    ...groups.flatMap((group) => [
      getVisibleText(group.label),
      ...filterObjects(group.options).map((option) => flattenOption(element, option)),
    ]),
  );
}

function flattenOption(element: JsonObject, option: JsonObject): string {
  const selected = [
    ...filterObjects(element.initial_options),
    ...filterObjects([element.initial_option ?? null]),
  ];
  const mark = selected.some(({ value }) => value === option.value) ? '[x]' : '[ ]';
  return [`${mark} ${getVisibleText(option.text)}`, getVisibleText(option.description)]
    .filter(Boolean)
    .join(' — ');
}

function joinLines(...parts: readonly string[]): string {
  return parts.filter((part) => part !== '').join('\n');
}

/**
 * Converts mrkdwn to plain text: links become their text, dates their fallback, and mentions `@U…` or `#C…`.
 */
function stripMrkdwn(mrkdwn: string): string {
  const linked = mrkdwn
    .replace(/<!date\^[^|>]*\|([^>]*)>/g, '$1')
    .replace(/<([@#])([A-Z0-9]+)(?:\|[^>]*)?>/g, '$1$2')
    .replace(/<!([a-z]+)(?:\|[^>]*)?>/g, '@$1')
    .replace(/<((?:https?|mailto):[^|>]*)\|([^>]*)>/g, '$2')
    .replace(/<((?:https?|mailto):[^|>]*)>/g, '$1');
  return unescapeEntities(stripFormatting(linked));
}

function stripFormatting(text: string): string {
  return text
    .split(/(`[^`\n]+`)/)
    .map((part) => (/^`[^`\n]+`$/.test(part) ? part.slice(1, -1) : stripEmphasis(part)))
    .join('');
}

/** Removes emphasis markers recursively, because they can be nested. */
function stripEmphasis(text: string): string {
  const next = text.replace(/(^|[^\w*_~])([*_~])(\S(?:[^\n]*?\S)?)\2(?![\w*_~])/g, '$1$3');
  return next === text ? text : stripEmphasis(next);
}

function unescapeEntities(text: string): string {
  return text.replaceAll('&lt;', '<').replaceAll('&gt;', '>').replaceAll('&amp;', '&');
}
