/** Serves a local OCP over HTTP, with the part of OCP's API that Moveout uses. */
import { once } from 'node:events';
import { createServer, type IncomingMessage } from 'node:http';
import { buffer } from 'node:stream/consumers';
import { isTrustedRequest } from '../../../lib/loopback-guard.ts';
import { tryParseJson } from '../../../ocp/http/response.ts';
import type { OcpBackend } from '../backend.ts';
import { createOcpRejection } from '../errors.ts';
import { type AcceptedCredentials, isAuthenticated } from './auth.ts';
import { createRateLimiter } from './rate-limit.ts';
import { type SerializedResponse, serializeOcpError } from './reply.ts';
import { routeOcpRequest } from './routes.ts';

export interface OcpServerOptions {
  readonly local: OcpBackend;
  readonly logins: AcceptedCredentials;
  /** An address of this machine. */
  readonly host: string;
  /** 0 takes any free one. */
  readonly port: number;
  /** How many calls of one path it takes in ten seconds; any number when absent. */
  readonly rateLimit?: number | undefined;
}

/** Rejects when the port cannot be had. */
export async function startOcpServer(options: OcpServerOptions) {
  const waitS = createRateLimiter(options.rateLimit);
  const server = createServer((request, response) => {
    const seconds = waitS(request.url?.split('?')[0] ?? '');
    const answered =
      seconds === undefined ? handleRequest(request, options) : createRateLimitResponse(seconds);
    Promise.resolve(answered).then(
      ({ status, headers, body }) => response.writeHead(status, headers).end(body),
      // Nobody knows what a disk holds that has refused.
      () => response.destroy(),
    );
  });
  server.listen(options.port, options.host);
  await once(server, 'listening');
  const address = server.address();
  const port = typeof address === 'object' && address !== null ? address.port : options.port;
  const host = options.host.includes(':') ? `[${options.host}]` : options.host;
  return {
    url: `http://${host}:${port}`,
    async stop(): Promise<void> {
      server.close();
      server.closeAllConnections();
      await once(server, 'close');
    },
  };
}

function createRateLimitResponse(seconds: number): SerializedResponse {
  const body = { successful: false, error: { code: 0, message: 'Too many requests.' } };
  return { status: 429, headers: { 'RateLimit-Reset': String(seconds) }, body: JSON.stringify(body) };
}

async function handleRequest(
  request: IncomingMessage,
  { local, logins, host }: OcpServerOptions,
): Promise<SerializedResponse> {
  const isLocalOnly = /^(127\.|::1$|localhost$)/.test(host);
  if (isLocalOnly && !isTrustedRequest(request))
    return { status: 403, headers: {}, body: 'This server answers on loopback only.' };
  const { method = 'GET', url: pathAndQuery = '/', headers } = request;
  const body = await buffer(request);
  if (!isAuthenticated({ method, pathAndQuery, headers, body }, logins))
    return serializeOcpError(
      createOcpRejection('notLoggedIn', 'Bad user name, password, access key or signature.'),
    );
  const [path = '', search = ''] = pathAndQuery.split(/\?(.*)/s);
  return routeOcpRequest(method, path, {
    local,
    query: new URLSearchParams(search),
    body: tryParseJson(body),
  });
}
