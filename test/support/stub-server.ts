/** A server that answers as a test says, whatever is asked: what may stand in the place of an OCP. */
import { createServer, type IncomingMessage, type ServerResponse } from 'node:http';
import { createServer as createTlsServer, type ServerOptions } from 'node:https';
import { onTestFinished } from 'vitest';
import { createOcpClient, type OcpClientHandle } from '../../src/ocp/client.ts';
import type { OcpConnection } from '../../src/ocp/http/connection.ts';
import {
  DEFAULT_HTTP_LIMITS,
  type OcpCallLogEntry,
  type OcpHttpLimits,
} from '../../src/ocp/http/http-client.ts';
import { OcpError } from '../../src/ports/ocp-client.ts';

export type StubHandler = (response: ServerResponse, request: IncomingMessage) => unknown;

export interface StubOcpServer {
  readonly port: number;
  /** What was asked, as `GET /path?query`. */
  readonly requests: readonly string[];
  /** The JSON that came with it. */
  readonly requestBodies: readonly unknown[];
  /** What the clients told of their calls, for the log. */
  readonly loggedCalls: readonly OcpCallLogEntry[];
  createClient(
    more?: Partial<OcpConnection>,
    limits?: Partial<OcpHttpLimits>,
    now?: () => Date,
  ): OcpClientHandle;
}

const FAST_LIMITS: OcpHttpLimits = { ...DEFAULT_HTTP_LIMITS, readRetryDelayMs: 1 };

/** Answers by a function, by path, or by method and path; is gone after the test. */
export async function startStubOcpServer(
  answers: StubHandler | Readonly<Record<string, StubHandler>>,
  tls?: ServerOptions,
): Promise<StubOcpServer> {
  const answer = typeof answers === 'function' ? answers : routeByPath(answers);
  const asked: string[] = [];
  const sent: unknown[] = [];
  const seen: OcpCallLogEntry[] = [];
  function listener(request: IncomingMessage, response: ServerResponse): void {
    asked.push(`${request.method} ${request.url}`);
    let body = '';
    request.setEncoding('utf8').on('data', (chunk) => (body += chunk));
    request.on('end', () => {
      if (body !== '') sent.push(JSON.parse(body));
      answer(response, request);
    });
  }
  const server = tls === undefined ? createServer(listener) : createTlsServer(tls, listener);
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
  const address = server.address();
  const port = typeof address === 'object' && address !== null ? address.port : 0;
  const clients: OcpClientHandle[] = [];
  onTestFinished(async () => {
    await Promise.all(clients.map(({ close }) => close()));
    server.close();
    server.closeAllConnections();
  });
  return {
    port,
    requests: asked,
    requestBodies: sent,
    loggedCalls: seen,
    createClient(more = {}, limits = {}, now = () => new Date()) {
      const url = new URL(`${tls === undefined ? 'http://127.0.0.1' : 'https://localhost'}:${port}`);
      const login = { kind: 'access key', id: 'AK', secret: 'secret-half-of-the-key' } as const;
      const connection: OcpConnection = { name: 'hz', url, login, credentialExport: 'console', ...more };
      const client = createOcpClient(connection, {
        monotonicClock: { now },
        limits: { ...FAST_LIMITS, ...limits },
        onCall: (call) => seen.push(call),
      });
      clients.push(client);
      return client;
    },
  };
}

/** The fault that a call ends with; fails when it is answered. */
export async function captureOcpError(call: Promise<unknown>): Promise<OcpError> {
  const caught = await call.catch((error: unknown) => error);
  if (!(caught instanceof OcpError)) throw new Error(`taken for an answer: ${JSON.stringify(caught)}`);
  return caught;
}

export function replyWithData(value: unknown): StubHandler {
  return replyWithJson(200, { data: value, successful: true, status: 200, traceId: '5f0d2c1b7a9e4c33' });
}

export function replyWithJson(status: number, value: unknown): StubHandler {
  return (response) =>
    response.writeHead(status, { 'content-type': 'application/json' }).end(JSON.stringify(value));
}

export function replyWithPage(contents: readonly unknown[], page: object = {}): StubHandler {
  return replyWithData({
    contents,
    page: { totalElements: contents.length, totalPages: 1, number: 1, size: 500, ...page },
  });
}

export function replyWithError(status: number, code: number | string, message: string): StubHandler {
  const error = { code, message };
  return replyWithJson(status, { successful: false, status, traceId: '5f0d2c1b7a9e4c33', error });
}

/** An OCP that gives these answers by path, and knows nothing else. */
function routeByPath(answers: Readonly<Record<string, StubHandler>>): StubHandler {
  return (response, request) => {
    const path = (request.url ?? '').replace(/\?.*/, '');
    const named = answers[`${request.method} ${path}`] ?? answers[path];
    (named ?? replyWithError(404, 'COM10002', 'not found'))(response, request);
  };
}
