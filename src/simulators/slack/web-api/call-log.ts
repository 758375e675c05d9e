import { SlackApiError } from '../errors.ts';
import type { JsonObject, LoggedSlackCall } from '../shared/protocol.ts';

/** The oldest entries are dropped beyond this limit. */
const MAX_ENTRIES = 20_000;

/** Records the bot's API calls with their results, and the payloads of its acks. */
export class WebApiCallLog {
  readonly calls: LoggedSlackCall[] = [];
  readonly acks: JsonObject[] = [];
  readonly #now: () => number;

  constructor(now: () => number) {
    this.#now = now;
  }

  /** Records a call. Any result other than a {@link SlackApiError} counts as success. */
  add(method: string, args: JsonObject, result?: unknown): void {
    const call = { at: this.#now(), method, args };
    this.calls.push(
      result instanceof SlackApiError ? { ...call, ...toErrorFields(result) } : { ...call, ok: true },
    );
    if (this.calls.length > MAX_ENTRIES) this.calls.shift();
  }

  addAck(payload: JsonObject): void {
    this.acks.push(payload);
    if (this.acks.length > MAX_ENTRIES) this.acks.shift();
  }
}

function toErrorFields(error: SlackApiError): { ok: false; error: string; messages?: readonly string[] } {
  const messages = listErrorMessages(error);
  return { ok: false, error: error.code, ...(messages.length > 0 ? { messages } : {}) };
}

/** Lists an error's `response_metadata.messages`, if it has any. */
function listErrorMessages(error: SlackApiError): string[] {
  const { response_metadata: metadata } = error.details;
  if (typeof metadata !== 'object' || metadata === null || Array.isArray(metadata)) return [];
  return Array.isArray(metadata.messages) ? metadata.messages.filter((text) => typeof text === 'string') : [];
}
