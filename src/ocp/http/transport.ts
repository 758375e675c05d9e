/** Sends one request to an OCP and takes its answer as it comes, in a bounded time and size. */

import { rootCertificates } from 'node:tls';
import pTimeout from 'p-timeout';
import { Agent, DecoratorHandler, type Dispatcher, interceptors, ProxyAgent, request } from 'undici';
import { formatError } from '../../lib/errors.ts';
import { OcpError, RequestNotBuiltError } from '../../ports/ocp-client.ts';
import { RequestNotSentError } from '../errors.ts';
import { buildRequestHeaders, toCanonicalQuery } from './auth.ts';
import type { OcpConnection, OcpHttpRequest } from './connection.ts';

export interface RawResponse {
  readonly status: number;
  readonly body: Buffer;
}

export type Transport = ReturnType<typeof createTransport>;

const CONNECT_TIMEOUT_MS = 5_000;

type TransportLimits = Readonly<Record<'maxResponseBytes' | 'readRetryDelayMs', number>>;

export function createTransport(
  connection: OcpConnection,
  { maxResponseBytes, readRetryDelayMs }: TransportLimits,
) {
  // OCP may close a kept connection while a request is sent, and nobody knows whether it arrived. So each write gets a new connection.
  const reads = createDispatcher(connection, 1, maxResponseBytes);
  const writes = createDispatcher(connection, 0, maxResponseBytes);
  const tries = { maxRetries: 2, minTimeout: readRetryDelayMs, throwOnError: false };
  const patientReads = reads.compose(interceptors.retry({ ...tries, statusCodes: [502, 503, 504] }));

  return {
    /** Rejects when no whole answer comes within `limitMs`. A redirect is an answer like any other, and not followed. */
    async send(call: OcpHttpRequest, limitMs: number): Promise<RawResponse> {
      const { method } = call;
      // All calls to OCPs pass here.
      assertMethodAllowed(connection, method);
      const { url, body, headers } = buildRequest(connection, call);
      const signal = AbortSignal.timeout(limitMs);
      let isConnected = false;
      const noted = withRequestStartHook(method === 'GET' ? patientReads : writes, () => {
        isConnected = true;
      });
      try {
        const sent = request(url, { dispatcher: noted, method, headers, body, signal });
        // undici ignores the signal until it has a connection, and a proxy may delay that. So pTimeout watches the signal, too.
        const answer = await pTimeout(sent, { milliseconds: Number.POSITIVE_INFINITY, signal });
        return { status: answer.statusCode, body: Buffer.from(await answer.body.arrayBuffer()) };
      } catch (cause) {
        throw isConnected ? cause : new RequestNotSentError('OCP got nothing.', { cause });
      }
    },
    close: async () => void (await Promise.all([reads.destroy(), writes.destroy()])),
  };
}

/** @throws {@link RequestNotBuiltError}, for example in FIPS mode, which lacks the MD5 that OCP's signature needs. */
function buildRequest(connection: OcpConnection, { method, path, query = {}, body: data }: OcpHttpRequest) {
  const { url: base } = connection;
  const prefix = base.pathname.replace(/\/+$/, '');
  try {
    const search = toCanonicalQuery(query);
    // Put together, not resolved: a path that begins with two slashes would lead to another host.
    const url = new URL(`${base.origin}${prefix}${path}${search === '' ? '' : `?${search}`}`);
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

/** `pipelining` 0 closes every connection after its request. */
function createDispatcher(
  { ca, proxy }: OcpConnection,
  pipelining: 0 | 1,
  maxResponseSize: number,
): Dispatcher {
  const connect = {
    timeout: CONNECT_TIMEOUT_MS,
    ...(ca === undefined ? {} : { ca: [...rootCertificates, ca] }),
  };
  // The signal of the call limits the time.
  const common = { pipelining, maxResponseSize, headersTimeout: 0, bodyTimeout: 0 };
  if (proxy === undefined) return new Agent({ connect, ...common });
  const tls = { requestTls: connect, proxyTls: connect };
  return new ProxyAgent({ ...common, ...tls, uri: proxy.href, proxyTunnel: true });
}

/** Calls `begins` right before a request is written to its connection. */
function withRequestStartHook(dispatcher: Dispatcher, begins: () => void): Dispatcher {
  return dispatcher.compose((dispatch) => (options, handler) => {
    const next: Dispatcher.DispatchHandler = new DecoratorHandler(handler);
    const start = next.onRequestStart?.bind(next);
    next.onRequestStart = (...args) => {
      begins();
      start?.(...args);
    };
    return dispatch(options, next);
  });
}

/** Throws before anything is sent that could change this OCP. */
export function assertMethodAllowed({ name, isReadOnly }: OcpConnection, method: 'GET' | 'POST'): void {
  if (isReadOnly && method !== 'GET')
    throw new OcpError({ message: `OCP ${name} is only read: nothing is sent.` }, { unanswered: false });
}
