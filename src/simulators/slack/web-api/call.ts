import { parseMessageBlocks } from '../block-kit/block-parser.ts';
import { SlackApiError, type WebApiResult } from '../errors.ts';
import { isObject, parseJson } from '../shared/json.ts';
import type { Json, JsonObject } from '../shared/protocol.ts';
import type { MessageChange } from '../state/messages.ts';
import type { Workspace } from '../workspace.ts';

/** The arguments that are JSON-encoded when they are sent as form fields. */
const JSON_ARGS = new Set(['blocks', 'view', 'files']);

/** Typed access to a call's arguments, whether they were form-encoded or JSON. */
export class WebApiArgs {
  readonly values: JsonObject;

  constructor(values: JsonObject) {
    this.values = values;
  }

  /** Returns a string argument. Numbers are converted to strings. */
  getString(name: string): string | undefined {
    const value = this.values[name];
    return typeof value === 'string' || typeof value === 'number' ? String(value) : undefined;
  }

  getBoolean(name: string): boolean {
    const value = this.values[name];
    return value === true || value === 'true' || value === '1';
  }

  /** Returns an integer argument, or `undefined` if it is missing or not an integer. */
  getInteger(name: string): number | undefined {
    const value = Number(this.getString(name) ?? Number.NaN);
    return Number.isInteger(value) ? value : undefined;
  }

  getJson(name: string): Json | undefined {
    return this.values[name];
  }

  has(name: string): boolean {
    return this.values[name] !== undefined && this.values[name] !== null;
  }
}

/** Parses a request body into its arguments and its token. Returns `undefined` if the body is malformed. */
export function parseArgs(
  contentType: string,
  body: string,
): { args: WebApiArgs; token?: string } | undefined {
  const values = contentType.startsWith('application/json') ? parseJson(body || '{}') : parseFormArgs(body);
  if (!isObject(values)) return undefined;
  const { token, ...rest } = values;
  const args = new WebApiArgs(rest);
  return typeof token === 'string' ? { args, token } : { args };
}

function parseFormArgs(body: string): JsonObject {
  const pairs = [...new URLSearchParams(body)].map(([name, value]): [string, Json] => [
    name,
    JSON_ARGS.has(name) ? (parseJson(value) ?? value) : value,
  ]);
  return Object.fromEntries(pairs);
}

/** A Web API call that has passed the token and scope checks. */
export interface WebApiCall {
  readonly workspace: Workspace;
  readonly args: WebApiArgs;
  /** The type of token that authenticated the call. */
  readonly tokenType: 'bot' | 'app';
}

/** A Web API method, with the token types and scopes that it accepts. */
export interface WebApiMethod {
  readonly tokenTypes: readonly ('bot' | 'app')[];
  /** The manifest must grant at least one of these, unless the list is empty. */
  readonly scopes: readonly string[];
  readonly run: (call: WebApiCall) => WebApiResult;
}

/** Defines a method that requires the bot token. */
export function defineBotMethod(
  scopes: string | readonly string[],
  run: (call: WebApiCall) => WebApiResult,
): WebApiMethod {
  return { tokenTypes: ['bot'], scopes: typeof scopes === 'string' ? [scopes] : scopes, run };
}

/** Web API methods, keyed by their full names. */
export type WebApiMethods = { readonly [name: string]: WebApiMethod };

/**
 * Parses a call's text and blocks. In an update, an omitted field is unchanged and `[]` clears the blocks.
 */
export function parseMessageContent(args: WebApiArgs): MessageChange | SlackApiError {
  const text = args.getString('text');
  const blocks = args.has('blocks') ? parseMessageBlocks(args.getJson('blocks') ?? null) : undefined;
  if (blocks instanceof SlackApiError) return blocks;
  return { ...(text === undefined ? {} : { text }), ...(blocks === undefined ? {} : { blocks }) };
}

export function isBlank({ text = '', blocks = [] }: MessageChange): boolean {
  return text === '' && blocks.length === 0;
}

/** Resolves a `thread_ts` argument to the thread's parent. A reply to a reply joins the same thread. */
export function resolveThread(
  workspace: Workspace,
  channel: string,
  ts: string | undefined,
): string | undefined | SlackApiError {
  if (ts === undefined) return undefined;
  const message = workspace.messages.find(channel, ts);
  if (message?.visibleTo !== undefined) return new SlackApiError('cannot_reply_to_message');
  if (message) return message.threadTs ?? ts;
  return new SlackApiError('thread_not_found');
}
