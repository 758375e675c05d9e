/** A stub HTTP server that stands in for an OCP and responds however a test specifies. */
import { createServer, type IncomingMessage, type ServerResponse } from 'node:http';
import { createServer as createTlsServer, type ServerOptions } from 'node:https';
import { onTestFinished } from 'vitest';
import { createOcpClient, type OcpClientHandle } from '../../../src/ocp/client.ts';
import type { OcpCallLogEntry } from '../../../src/ocp/http/call-log.ts';
import type { OcpConnection } from '../../../src/ocp/http/connection.ts';
import { DEFAULT_HTTP_LIMITS, type OcpHttpLimits } from '../../../src/ocp/http/http-client.ts';
import { OcpError } from '../../../src/ports/ocp-client.ts';

export type StubHandler = (response: ServerResponse, request: IncomingMessage) => unknown;

/** A handler, the records of a list's only page, or the data of a successful response. */
export type StubReply = StubHandler | unknown[] | Readonly<Record<string, unknown>>;
export type StubRoutes = Readonly<Record<string, StubReply>>;

/** An HTTP server that stands in for an OCP and records the requests that it receives. */
export interface StubOcpServer {
  readonly port: number;
  /** The received requests, each as `GET /path?query`. */
  readonly requests: readonly string[];
  /** The parsed JSON bodies of the requests that had one. */
  readonly requestBodies: readonly unknown[];
  /** The calls that the clients reported for logging. */
  readonly loggedCalls: readonly OcpCallLogEntry[];
  createClient(
    overrides?: Partial<OcpConnection>,
    limits?: Partial<OcpHttpLimits>,
    now?: () => Date,
  ): OcpClientHandle;
}

const FAST_LIMITS: OcpHttpLimits = { ...DEFAULT_HTTP_LIMITS, readRetryDelayMs: 1 };

/**
 * Starts a server with one handler, or with handlers keyed by `/path` or `METHOD /path`. It stops when the
 * test finishes.
 */
export async function startStubOcpServer(
  handlers: StubHandler | StubRoutes,
  tls?: ServerOptions,
): Promise<StubOcpServer> {
  const handler = typeof handlers === 'function' ? handlers : routeByPath(handlers);
  const requests: string[] = [];
  const requestBodies: unknown[] = [];
  const loggedCalls: OcpCallLogEntry[] = [];
  function listener(request: IncomingMessage, response: ServerResponse): void {
    requests.push(`${request.method} ${request.url}`);
    let body = '';
    request.setEncoding('utf8').on('data', (chunk) => (body += chunk));
    request.on('end', () => {
      if (body !== '') requestBodies.push(JSON.parse(body));
      handler(response, request);
    });
  }
  const server = tls === undefined ? createServer(listener) : createTlsServer(tls, listener);
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
  const address = server.address();
  const port = typeof address === 'object' && address !== null ? address.port : 0;
  const handles: OcpClientHandle[] = [];
  onTestFinished(async () => {
    await Promise.all(handles.map(({ close }) => close()));
    server.close();
    server.closeAllConnections();
  });
  return {
    port,
    requests,
    requestBodies,
    loggedCalls,
    createClient(overrides = {}, limits = {}, now = () => new Date()) {
      const url = new URL(`${tls === undefined ? 'http://127.0.0.1' : 'https://localhost'}:${port}`);
      const login = { kind: 'access key', id: 'AK', secret: 'secret-half-of-the-key' } as const;
      const connection: OcpConnection = { name: 'hz', url, login, credentialExport: 'console', ...overrides };
      const handle = createOcpClient(connection, {
        monotonicClock: { now },
        limits: { ...FAST_LIMITS, ...limits },
        onCall: (call) => loggedCalls.push(call),
      });
      handles.push(handle);
      return handle;
    },
  };
}

/** Starts a server, and connects a client for OCP hz, which logs in with an access key. Its time is `clock.nowMs`. */
export async function stubOcp(
  handlers: StubHandler | StubRoutes,
  overrides?: Partial<OcpConnection>,
  limits?: Partial<OcpHttpLimits>,
) {
  const server = await startStubOcpServer(handlers);
  const clock = { nowMs: 1_000_000 };
  const { client, close } = server.createClient(overrides, limits, () => new Date(clock.nowMs));
  return { ...server, ocp: client, close, clock };
}

/** Closes the connection without a response. */
export const dropConnection: StubHandler = (response) => response.destroy();
/** Responds with OCP's error for a missing permission. */
export const denyAccess = replyWithError(403, 'IAM11000', 'No permission.');

/** Creates a handler that responds with a raw body, by default a web page. */
export function replyWithText(status: number, text = '\n<html>secret page</html>'): StubHandler {
  return (response) => response.writeHead(status).end(text);
}

/** Creates a handler that gives each reply once, and then repeats the last. */
export function replyInTurn(...replies: StubReply[]): StubHandler {
  return (...call) => toHandler(replies.length > 1 ? replies.shift() : replies[0])(...call);
}

function toHandler(reply: StubReply = replyWithError(404, 'COM10002', 'not found')): StubHandler {
  if (typeof reply === 'function') return reply;
  return Array.isArray(reply) ? replyWithPage(reply) : replyWithData(reply);
}

/** Returns the `OcpError` that a call rejects with. Throws if the call ends in any other way. */
export async function captureOcpError(call: Promise<unknown>): Promise<OcpError> {
  const result = await call.catch((error: unknown) => error);
  if (!(result instanceof OcpError)) {
    throw new Error(`Expected an OcpError, but got: ${JSON.stringify(result)}`);
  }
  return result;
}

/** Creates a handler that responds with a value in OCP's success envelope. */
export function replyWithData(value: unknown): StubHandler {
  return replyWithJson(200, { data: value, successful: true, status: 200, traceId: '5f0d2c1b7a9e4c33' });
}

/** Creates a handler that responds with plain JSON, without adding OCP's envelope. */
export function replyWithJson(status: number, value: unknown): StubHandler {
  return (response) =>
    response.writeHead(status, { 'content-type': 'application/json' }).end(JSON.stringify(value));
}

/** Creates a handler that responds with one page of a list, by default the only one. */
export function replyWithPage(contents: readonly unknown[], page: object = {}): StubHandler {
  return replyWithData({
    contents,
    page: { totalElements: contents.length, totalPages: 1, number: 1, size: 500, ...page },
  });
}

/** Creates a handler that responds with OCP's error envelope. */
export function replyWithError(status: number, code: number | string, message: string): StubHandler {
  const error = { code, message };
  return replyWithJson(status, { successful: false, status, traceId: '5f0d2c1b7a9e4c33', error });
}

/** Routes requests by path, and responds to unknown paths with OCP's 404 error. */
function routeByPath(handlers: StubRoutes): StubHandler {
  return (response, request) => {
    const path = (request.url ?? '').replace(/\?.*/, '');
    toHandler(handlers[`${request.method} ${path}`] ?? handlers[path])(response, request);
  };
}
