/** Sends a single HTTP request to an OCP and returns the raw response, within a time and size limit. */

import { rootCertificates } from 'node:tls';
import pTimeout from 'p-timeout';
import { Agent, DecoratorHandler, type Dispatcher, ProxyAgent, request } from 'undici';
import { formatError } from '../../lib/errors.ts';
import { createProxyClient } from '../../lib/proxy-client.ts';
import { OcpError, RequestNotBuiltError } from '../../ports/ocp-client.ts';
import { RequestNotSentError } from '../errors.ts';
import { buildRequestHeaders, toCanonicalQuery } from './auth.ts';
import type { OcpConnection, OcpHttpRequest } from './connection.ts';
import { retryRead } from './read-retry.ts';

/** An HTTP response whose body has been read but not parsed. */
export interface RawResponse {
  readonly status: number;
  readonly body: Buffer;
  /** Where a redirect leads. Any part after its origin may hold a secret. */
  readonly redirectUrl?: URL | undefined;
  /** The `Retry-After` header. */
  readonly retryAfter?: string | undefined;
}

/** Carries requests to an OCP. The simulator provides an in-process implementation. */
export interface Transport {
  /**
   * Sends a request. Redirects are returned like any other response, not followed.
   *
   * @throws {@link RequestNotSentError} if the request failed before it was written to a connection.
   * @throws if the complete response does not arrive within `timeoutMs`.
   */
  send(request: OcpHttpRequest, timeoutMs: number): Promise<RawResponse>;
  close(): Promise<void>;
}

const CONNECT_TIMEOUT_MS = 5_000;

type TransportLimits = Readonly<Record<'maxResponseBytes' | 'readRetryDelayMs', number>>;

/** Creates the network transport for one OCP. It retries GET requests after transient errors, but never POSTs. */
export function createTransport(
  connection: OcpConnection,
  { maxResponseBytes, readRetryDelayMs }: TransportLimits,
): Transport {
  // OCP may close a keep-alive connection just as a request is sent, which leaves the outcome unknown. Each
  // write therefore uses a new connection.
  const readDispatcher = createDispatcher(connection, 'keep-alive', maxResponseBytes);
  const writeDispatcher = createDispatcher(connection, 'single-use', maxResponseBytes);

  return {
    async send(ocpRequest: OcpHttpRequest, timeoutMs: number): Promise<RawResponse> {
      const { method } = ocpRequest;

      // Every request to a real OCP passes through here, so this is where read-only mode is enforced.
      assertMethodAllowed(connection, method);
      const { url, body, headers } = buildRequest(connection, ocpRequest);
      const signal = AbortSignal.timeout(timeoutMs);

      // A failed request is safe to repeat only if it was never written to a connection, so that moment is noted.
      let isConnected = false;
      const pool = method === 'GET' ? readDispatcher : writeDispatcher;
      const dispatcher = withRequestStartHook(pool, () => {
        isConnected = true;
      });

      const sendOnce = async () =>
        readResponse(await request(url, { dispatcher, method, headers, body, signal }), url);

      try {
        const pendingResponse =
          method === 'GET' ? retryRead(sendOnce, { firstDelayMs: readRetryDelayMs, signal }) : sendOnce();
        // undici ignores the signal until it is connected, which a proxy can delay, so pTimeout also watches it.
        return await pTimeout(pendingResponse, { milliseconds: Number.POSITIVE_INFINITY, signal });
      } catch (cause) {
        throw isConnected ? cause : new RequestNotSentError('The request was not sent to OCP.', { cause });
      }
    },

    async close() {
      await Promise.all([readDispatcher.destroy(), writeDispatcher.destroy()]);
    },
  };
}

async function readResponse(response: Dispatcher.ResponseData, requestUrl: URL): Promise<RawResponse> {
  return {
    status: response.statusCode,
    body: Buffer.from(await response.body.arrayBuffer()),
    redirectUrl: findRedirectUrl(response, requestUrl),
    retryAfter: response.headers['retry-after']?.toString(),
  };
}

function findRedirectUrl(
  { statusCode, headers: { location } }: Dispatcher.ResponseData,
  requestUrl: URL,
): URL | undefined {
  const isRedirect = statusCode >= 300 && statusCode < 400 && typeof location === 'string';
  return isRedirect && URL.canParse(location, requestUrl.href) ? new URL(location, requestUrl) : undefined;
}

/**
 * Builds the URL, the JSON body and the authenticated headers of a request.
 *
 * @throws {@link RequestNotBuiltError}, for example in FIPS mode, which lacks the MD5 that OCP's signature needs.
 */
function buildRequest(connection: OcpConnection, { method, path, query = {}, body: data }: OcpHttpRequest) {
  const { url: baseUrl } = connection;
  const prefix = baseUrl.pathname.replace(/\/+$/, '');

  try {
    const canonicalQuery = toCanonicalQuery(query);
    const search = canonicalQuery === '' ? '' : `?${canonicalQuery}`;
    // The URL is concatenated rather than resolved, because a path starting with `//` would resolve to another host.
    const url = new URL(`${baseUrl.origin}${prefix}${path}${search}`);

    const body = data === undefined ? null : Buffer.from(JSON.stringify(data));
    const headers = buildRequestHeaders(connection, {
      method,
      pathAndQuery: `${url.pathname}${url.search}`,
      body,
    });
    return { url, body, headers };
  } catch (cause) {
    throw new RequestNotBuiltError(connection.name, formatError(cause), cause);
  }
}

/** Creates a connection pool, which goes through the OCP's proxy if it has one. */
function createDispatcher(
  { ca, proxy }: OcpConnection,
  connectionUse: 'keep-alive' | 'single-use',
  maxResponseSize: number,
): Dispatcher {
  // A list of certificates replaces the default ones, so those are added again.
  const connect: { timeout: number; ca?: string[] } = { timeout: CONNECT_TIMEOUT_MS };
  if (ca !== undefined) connect.ca = [...rootCertificates, ca];

  // With a `pipelining` of 0, undici closes each connection after one request.
  const pipelining = connectionUse === 'keep-alive' ? 1 : 0;
  // undici's own timeouts are disabled, because each request has an abort signal.
  const commonOptions = { pipelining, maxResponseSize, headersTimeout: 0, bodyTimeout: 0 };
  if (proxy === undefined) return new Agent({ connect, ...commonOptions });

  const tls = { requestTls: connect, proxyTls: connect };
  return new ProxyAgent({
    ...commonOptions,
    ...tls,
    uri: proxy.href,
    proxyTunnel: true,
    clientFactory: createProxyClient,
  });
}

/** Calls `onStart` right before a request is written to its connection. */
function withRequestStartHook(dispatcher: Dispatcher, onStart: () => void): Dispatcher {
  return dispatcher.compose((dispatch) => (options, handler) => {
    const decorated: Dispatcher.DispatchHandler = new DecoratorHandler(handler);
    const originalOnStart = decorated.onRequestStart?.bind(decorated);
    decorated.onRequestStart = (...args) => {
      onStart();
      originalOnStart?.(...args);
    };
    return dispatch(options, decorated);
  });
}

/**
 * Prevents changes to a read-only OCP.
 *
 * @throws {@link OcpError} if the connection is read-only and the method is not GET.
 */
function assertMethodAllowed({ name, isReadOnly }: OcpConnection, method: 'GET' | 'POST'): void {
  if (isReadOnly && method !== 'GET') {
    throw new OcpError(
      { message: `OCP ${name} is read-only, so the request was not sent.`, ocp: name },
      { outcome: 'rejected' },
    );
  }
}
