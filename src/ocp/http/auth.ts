/**
 * Authenticates requests. For access keys, see "Rules for generating a signature by using AK/SK":
 * https://github.com/oceanbase/ocp-doc/blob/V4.2.2/en-US/1900.reference-guide/200.api-reference/300.ak-sk-sign-roles.md
 */
import { createHash, createHmac } from 'node:crypto';
import type { OcpConnection } from './connection.ts';

/** The parts of an HTTP request that an access key signature covers. */
export interface SignedRequest {
  readonly method: string;
  readonly body?: Uint8Array | null;
  readonly contentType: string;
  /** The `Date` header (RFC 1123, GMT). OCP accepts it for 15 minutes. */
  readonly date: string;
  readonly host: string;
  readonly pathAndQuery: string;
}

/** The `Authorization` scheme of requests that are signed with an access key. */
export const AUTH_SCHEME = 'OCP-ACCESS-KEY-HMACSHA1';

/** Computes the Base64-encoded HMAC-SHA1 signature of a request. */
export function signRequest(request: SignedRequest, secret: string): string {
  return createHmac('sha1', secret).update(buildStringToSign(request), 'utf8').digest('base64');
}

/** Builds the canonical form of a request, over which the signature is computed. */
export function buildStringToSign(request: SignedRequest): string {
  return [
    request.method,
    request.body?.length ? createHash('md5').update(request.body).digest('hex').toUpperCase() : '',
    request.contentType,
    request.date,
    request.host,
    // This line is for `x-ocp-` headers, which Moveout does not send.
    '',
    request.pathAndQuery,
  ].join('\n');
}

/** Builds a query string as OCP signs it: sorted by name, and percent-encoded except for `A-Za-z0-9-_.~`. */
export function toCanonicalQuery(query: Readonly<Record<string, string | number>>): string {
  const percentEncode = (character: string) => `%${character.charCodeAt(0).toString(16).toUpperCase()}`;
  const encode = (text: string) => encodeURIComponent(text).replaceAll(/[!'()*]/g, percentEncode);
  return Object.keys(query)
    .toSorted()
    .map((name) => `${encode(name)}=${encode(String(query[name]))}`)
    .join('&');
}

/** Builds the headers of a request, authenticated with HTTP Basic or an access key signature. */
export function buildRequestHeaders(
  { login, url }: OcpConnection,
  request: Pick<SignedRequest, 'method' | 'pathAndQuery' | 'body'>,
): Record<string, string> {
  const contentType = 'application/json';
  const commonHeaders = { 'content-type': contentType, 'accept-language': 'en-US' };
  if (login.kind === 'user') return { ...commonHeaders, authorization: `Basic ${encodeBasicAuth(login)}` };

  const date = new Date().toUTCString();
  const signature = signRequest({ ...request, date, contentType, host: url.host }, login.secret);
  return { ...commonHeaders, date, authorization: `${AUTH_SCHEME} ${login.id}:${signature}` };
}

/** Encodes a user name and password for HTTP Basic authentication, without the `Basic` prefix. */
export function encodeBasicAuth({ username, password }: { username: string; password: string }): string {
  return Buffer.from(`${username}:${password}`).toString('base64');
}
