import * as z from 'zod';
import { SlackApiError } from '../errors.ts';
import { LIMITS } from '../limits.ts';
import { filterObjects, isObject, parseJson } from '../shared/json.ts';
import type { Json, JsonObject } from '../shared/protocol.ts';
import { listElements } from '../shared/state-values.ts';
import { generateId } from '../state/ids.ts';
import { messageBlocksSchema, VIEW_SCHEMAS } from './blocks.ts';
import { NO_MATCH_ERROR } from './elements.ts';

/** Validates a message's blocks, given as a JSON value or string, and fills in Slack's defaults. */
export function parseMessageBlocks(input: Json): readonly JsonObject[] | SlackApiError {
  const value = typeof input === 'string' ? parseJson(input) : input;
  if (!Array.isArray(value)) return new SlackApiError('invalid_blocks_format');
  const errors = listViolations(messageBlocksSchema, value, '/blocks');
  if (errors.length > 0) {
    return new SlackApiError('invalid_blocks', { errors, ...toResponseMetadata(errors) });
  }
  return applyDefaults(filterObjects(value));
}

/** Validates a view, given as a JSON value or string, and fills in Slack's defaults. */
export function parseView(input: Json | undefined, kind: 'modal' | 'home'): JsonObject | SlackApiError {
  const value = typeof input === 'string' ? parseJson(input) : input;
  const errors = listViolations(VIEW_SCHEMAS[kind], value, '/view');
  if (errors.length > 0 || !isObject(value)) {
    return new SlackApiError('invalid_arguments', toResponseMetadata(errors));
  }
  if (Buffer.byteLength(JSON.stringify(value)) > LIMITS.view.jsonBytes) {
    return new SlackApiError('view_too_large');
  }
  return { ...value, blocks: applyDefaults(filterObjects(value.blocks)) };
}

function toResponseMetadata(errors: readonly string[]): JsonObject {
  return { response_metadata: { messages: errors.map((text) => `[ERROR] ${text}`) } };
}

/** Lists the schema violations in Slack's wording, each with a JSON pointer. */
function listViolations(schema: z.ZodType, value: Json | undefined, root: string): string[] {
  const { issues } = schema.safeParse(value, { reportInput: true }).error ?? { issues: [] };
  return issues
    .flatMap(toSlackViolations)
    .map(({ text, path }) => `${text} [json-pointer:${[root, ...path].map(String).join('/')}]`);
}

const typedSchema = z.object({ type: z.string() });

function toSlackViolations(
  issue: z.core.$ZodIssue,
): { readonly text: string; readonly path: PropertyKey[] }[] {
  const { code, path, input, message } = issue;
  const parentPath = path.slice(0, -1);
  const field = String(path.at(-1) ?? 'view');
  if (code === 'unrecognized_keys') {
    return issue.keys.map((key) => ({ text: `invalid additional property: ${key}`, path }));
  }
  const actual = code === 'invalid_union' ? typedSchema.safeParse(input).data?.type : input;
  if (actual === undefined) return [{ text: `missing required field: ${field}`, path: parentPath }];
  const noMatch = message === NO_MATCH_ERROR ? [{ text: NO_MATCH_ERROR, path: parentPath }] : [];
  return [...noMatch, { text: field === 'type' ? `unsupported type: ${actual}` : message, path }];
}

/** Adds the defaults that Slack adds to stored blocks: `block_id`, `action_id`, `emoji` and `verbatim`. */
function applyDefaults(input: readonly JsonObject[]): JsonObject[] {
  const blocks: JsonObject[] = JSON.parse(JSON.stringify(input), (_, value: Json) => {
    const { type } = isObject(value) ? value : {};
    if (type === 'plain_text') return Object.assign({ emoji: true }, value);
    if (type === 'mrkdwn') return Object.assign({ verbatim: false }, value);
    return value;
  });
  for (const block of blocks) {
    block.block_id ??= generateId(5);
    for (const { element } of listElements(block)) element.action_id ??= generateId(5);
  }
  return blocks;
}
