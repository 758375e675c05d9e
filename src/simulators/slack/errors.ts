import type { JsonObject } from './shared/protocol.ts';

/**
 * A Web API error. It is returned, not thrown, and sent as `{ ok: false, error, ...details }` with HTTP
 * 200.
 */
export class SlackApiError {
  readonly code: string;
  readonly details: JsonObject;

  constructor(code: string, details: JsonObject = {}) {
    this.code = code;
    this.details = details;
  }

  toBody(): JsonObject {
    return { ok: false, error: this.code, ...this.details };
  }
}

/** The result of a Web API method: the fields that accompany `ok: true`, or an error. */
export type WebApiResult = JsonObject | SlackApiError;
