/** Signs requests, as in OCP's documentation, "Call the API with an AccessKey pair". */
import { createHash, createHmac } from 'node:crypto';
import type { OcpConnection } from './connection.ts';

export interface SignedRequest {
  readonly method: string;
  readonly body?: Uint8Array | null;
  readonly contentType: string;
  /** The header `Date`: RFC 1123, GMT. OCP takes it for 15 minutes. */
  readonly date: string;
  readonly host: string;
  readonly pathAndQuery: string;
}

export const AUTH_SCHEME = 'OCP-ACCESS-KEY-HMACSHA1';

export function signRequest(request: SignedRequest, secret: string): string {
  return createHmac('sha1', secret).update(buildStringToSign(request), 'utf8').digest('base64');
}

export function buildStringToSign(request: SignedRequest): string {
  return [
    request.method,
    request.body?.length ? createHash('md5').update(request.body).digest('hex').toUpperCase() : '',
    request.contentType,
    request.date,
    request.host,
    // Headers that begin with `x-ocp-`: we send none.
    '',
    request.pathAndQuery,
  ].join('\n');
}

/** Sorted by name, and percent-encoded but for `A-Z a-z 0-9 - _ . ~`. */
export function toCanonicalQuery(query: Readonly<Record<string, string | number>>): string {
  const rest = (character: string) => `%${character.charCodeAt(0).toString(16).toUpperCase()}`;
  const encoded = (text: string) => encodeURIComponent(text).replaceAll(/[!'()*]/g, rest);
  return Object.keys(query)
    .toSorted()
    .map((name) => `${encoded(name)}=${encoded(String(query[name]))}`)
    .join('&');
}

export function buildRequestHeaders(
  { login, url }: OcpConnection,
  sent: Pick<SignedRequest, 'method' | 'pathAndQuery' | 'body'>,
): Record<string, string> {
  const contentType = 'application/json';
  const common = { 'content-type': contentType, 'accept-language': 'en-US' };
  if (login.kind === 'user') return { ...common, authorization: `Basic ${encodeBasicAuth(login)}` };
  const date = new Date().toUTCString();
  const signed = signRequest({ ...sent, date, contentType, host: url.host }, login.secret);
  return { ...common, date, authorization: `${AUTH_SCHEME} ${login.id}:${signed}` };
}

export function encodeBasicAuth({ username, password }: { username: string; password: string }): string {
  return Buffer.from(`${username}:${password}`).toString('base64');
}
