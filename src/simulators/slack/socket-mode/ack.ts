import { LIMITS } from '../limits.ts';
import type { JsonObject, UserActionResult } from '../shared/protocol.ts';

/** The result of sending an envelope. It is `lost` if the ack timed out or the connection dropped. */
export type EnvelopeAck =
  | { readonly kind: 'acked'; readonly payload: JsonObject; readonly latencyMs: number }
  | { readonly kind: 'lost' }
  | { readonly kind: 'not-connected' };

/** Whether Slack would drop this socket message, which is the JSON of an ack with its envelope ID. */
export function isAckTooLarge(message: string): boolean {
  return Buffer.byteLength(message) > LIMITS.ackBytes;
}

/** Converts the bot's ack, or its absence, to the result that the user sees. */
export function toActionResult(ack: EnvelopeAck): UserActionResult {
  switch (ack.kind) {
    case 'acked':
      return { ok: true, ack_ms: ack.latencyMs };
    case 'not-connected':
      return { ok: false, error: 'dispatch_failed' };
    case 'lost':
      return { ok: false, error: 'operation_timeout' };
  }
}
