/** Protects local HTTP servers from requests made by web pages in the user's browser. */
import type { IncomingMessage } from 'node:http';
import { isIP } from 'node:net';

/**
 * Whether a request is safe to serve. `Host` must be an IP address or `localhost`, which prevents DNS
 * rebinding. `Origin`, if present, must match it, which prevents cross-site requests.
 */
export function isTrustedRequest({ headers: { host, origin } }: IncomingMessage): boolean {
  // For example, `[::1]:3000` becomes `::1`.
  const hostname = host?.replace(/:\d+$/, '').replace(/^\[(.*)\]$/, '$1') ?? 'localhost';

  const isHostTrusted = hostname === 'localhost' || isIP(hostname) !== 0;
  const isSameOrigin = origin === undefined || origin === `http://${host}`;
  return isHostTrusted && isSameOrigin;
}
