/** Whether a request may be answered: HTTP Basic or a signature with an access key, as OCP documents both. */
import type { IncomingHttpHeaders } from 'node:http';
import { AUTH_SCHEME, signRequest } from '../../../ocp/http/auth.ts';

/** Who may log in; each pair may be left out. */
export interface AcceptedCredentials {
  readonly accessKey?: { readonly id: string; readonly secret: string } | undefined;
  readonly user?: { readonly username: string; readonly password: string } | undefined;
}

export interface RawOcpRequest {
  readonly method: string;
  /** The request line's, as received. */
  readonly pathAndQuery: string;
  readonly headers: IncomingHttpHeaders;
  readonly body: Buffer;
}

export function isAuthenticated(
  { headers, ...incoming }: RawOcpRequest,
  { accessKey, user }: AcceptedCredentials,
): boolean {
  const { authorization, date = '', host = '', 'content-type': contentType = '' } = headers;
  const basic = user && Buffer.from(`${user.username}:${user.password}`).toString('base64');
  if (basic !== undefined && authorization === `Basic ${basic}`) return true;
  if (accessKey === undefined) return false;
  const signed = signRequest({ ...incoming, contentType, date, host }, accessKey.secret);
  return authorization === `${AUTH_SCHEME} ${accessKey.id}:${signed}`;
}
