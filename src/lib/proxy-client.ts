import { type Dispatcher, Pool } from 'undici';

/** Leaves a proxy time to ask its second DNS server, which typically happens after five seconds. */
const TUNNEL_TIMEOUT_MS = 10_000;

/**
 * Creates the client that asks an HTTP proxy for tunnels, as the `clientFactory` of undici's proxy agents.
 *
 * An agent's own timeouts apply only inside a tunnel, so it would wait five minutes for the response to its CONNECT.
 */
export function createProxyClient(proxyUrl: URL, options: Pool.Options): Dispatcher {
  return new Pool(proxyUrl, { ...options, headersTimeout: TUNNEL_TIMEOUT_MS });
}
