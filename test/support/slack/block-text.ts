import { filterObjects, isObject } from '../../../src/simulators/slack/shared/json.ts';
import type { Json, JsonObject, MessageSnapshot } from '../../../src/simulators/slack/shared/protocol.ts';

/** Blocks as a person reads them, one line a block or choice: buttons as `[Label]`, choices as `[x] text` and `[ ] text`. */
export function flattenBlocks(blocks: readonly JsonObject[]): string {
  return blocks
    .map(flattenBlock)
    .filter((text) => text !== '')
    .join('\n');
}

/** What a person reads of a message: its blocks, else its text, and the names of its files. */
export function getMessageText({ blocks = [], text, files = [] }: MessageSnapshot): string {
  const body = blocks.length > 0 ? flattenBlocks(blocks) : stripMrkdwn(text);
  return [body, ...files.map(({ name }) => `(file: ${name})`)].filter((line) => line !== '').join('\n');
}

export function getVisibleText(text: Json | undefined): string {
  if (!isObject(text) || typeof text.text !== 'string') return '';
  return text.type === 'mrkdwn' ? stripMrkdwn(text.text) : unescapeEntities(text.text);
}

function flattenBlock(block: JsonObject): string {
  switch (String(block.type)) {
    case 'section':
      return joinLines(getVisibleText(block.text), flattenElement(block.accessory));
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

function flattenElement(given: Json | undefined): string {
  if (!isObject(given)) return '';
  switch (String(given.type)) {
    case 'button':
      return `[${getVisibleText(given.text)}]`;
    case 'overflow':
      return filterObjects(given.options)
        .map((option) => `[… ${getVisibleText(option.text)}]`)
        .join(' ');
    case 'checkboxes':
    case 'radio_buttons':
      return joinLines(...filterObjects(given.options).map((option) => flattenOption(given, option)));
    default:
      return joinLines(
        getVisibleText(given.placeholder),
        String(given.initial_value ?? ''),
        flattenMenuOptions(given),
      );
  }
}

function flattenMenuOptions(given: JsonObject): string {
  const groups = filterObjects(given.option_groups);
  return joinLines(
    ...filterObjects(given.options).map((option) => flattenOption(given, option)),
    ...groups.flatMap((group) => [
      getVisibleText(group.label),
      ...filterObjects(group.options).map((option) => flattenOption(given, option)),
    ]),
  );
}

function flattenOption(given: JsonObject, option: JsonObject): string {
  const chosen = [...filterObjects(given.initial_options), ...filterObjects([given.initial_option ?? null])];
  const mark = chosen.some(({ value }) => value === option.value) ? '[x]' : '[ ]';
  return [`${mark} ${getVisibleText(option.text)}`, getVisibleText(option.description)]
    .filter(Boolean)
    .join(' — ');
}

function joinLines(...parts: readonly string[]): string {
  return parts.filter((part) => part !== '').join('\n');
}

/** mrkdwn without its marks: links as their text, dates as their fallback, mentions as `@U…` and `#C…`. */
export function stripMrkdwn(mrkdwn: string): string {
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

/** Takes off one pair of marks after the other, since they may stand inside each other. */
function stripEmphasis(text: string): string {
  const next = text.replace(/(^|[^\w*_~])([*_~])(\S(?:[^\n]*?\S)?)\2(?![\w*_~])/g, '$1$3');
  return next === text ? text : stripEmphasis(next);
}

function unescapeEntities(text: string): string {
  return text.replaceAll('&lt;', '<').replaceAll('&gt;', '>').replaceAll('&amp;', '&');
}
