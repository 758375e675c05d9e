/** Protects our HTTP servers on this machine from web pages that people have open in a browser. */
import type { IncomingMessage } from 'node:http';
import { isIP } from 'node:net';

/** Against DNS rebinding Host must be an address or `localhost`. Against other sites Origin must be the same. */
export function isTrustedRequest({ headers: { host, origin } }: IncomingMessage): boolean {
  const name = host?.replace(/:\d+$/, '').replace(/^\[(.*)\]$/, '$1') ?? 'localhost';
  return (name === 'localhost' || isIP(name) !== 0) && (origin === undefined || origin === `http://${host}`);
}
