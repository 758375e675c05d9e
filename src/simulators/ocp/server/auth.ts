/** Authenticates requests by HTTP Basic or an access key signature, the two methods that OCP documents. */
import type { IncomingHttpHeaders } from 'node:http';
import { AUTH_SCHEME, signRequest } from '../../../ocp/http/auth.ts';

/** The credentials that the server accepts. Omitting one disables that method. */
export interface AcceptedCredentials {
  readonly accessKey?: { readonly id: string; readonly secret: string } | undefined;
  readonly user?: { readonly username: string; readonly password: string } | undefined;
}

export interface RawOcpRequest {
  readonly method: string;
  /** The request target, exactly as received. */
  readonly pathAndQuery: string;
  readonly headers: IncomingHttpHeaders;
  readonly body: Buffer;
}

export function isAuthenticated(
  { headers, ...request }: RawOcpRequest,
  { accessKey, user }: AcceptedCredentials,
): boolean {
  const { authorization, date = '', host = '', 'content-type': contentType = '' } = headers;
  const basic = user && Buffer.from(`${user.username}:${user.password}`).toString('base64');
  if (basic !== undefined && authorization === `Basic ${basic}`) return true;
  if (accessKey === undefined) return false;
  const signature = signRequest({ ...request, contentType, date, host }, accessKey.secret);
  return authorization === `${AUTH_SCHEME} ${accessKey.id}:${signature}`;
}
