import type { ServerResponse } from 'node:http';
import type { JsonObject } from '../shared/protocol.ts';

const COMMON_HEADERS = { 'cache-control': 'no-store', 'x-content-type-options': 'nosniff' };

export function sendJson(
  response: ServerResponse,
  body: object,
  { status = 200, headers = {} }: { status?: number; headers?: { readonly [name: string]: string } } = {},
): void {
  sendResponse(response, JSON.stringify(body), {
    status,
    headers: { 'content-type': 'application/json; charset=utf-8', ...headers },
  });
}

/** Sends a JSON error response of the form `{ ok: false, error }`. */
export function sendError(response: ServerResponse, status: number, error: string): void {
  const body: JsonObject = { ok: false, error };
  sendJson(response, body, { status });
}

/** Sends a response, unless one was already sent or the connection is closed. */
export function sendResponse(
  response: ServerResponse,
  body: string | Buffer,
  { status = 200, headers = {} }: { status?: number; headers?: { readonly [name: string]: string } } = {},
): void {
  if (response.headersSent || response.destroyed) return;
  response.writeHead(status, {
    ...COMMON_HEADERS,
    'content-length': String(Buffer.byteLength(body)),
    ...headers,
  });
  response.end(body);
}
