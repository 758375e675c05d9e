/** Serves a simulated OCP over HTTP. */
import { once } from 'node:events';
import { createServer, type IncomingMessage } from 'node:http';
import { buffer } from 'node:stream/consumers';
import { isTrustedRequest } from '../../../lib/loopback-guard.ts';
import { tryParseJson } from '../../../ocp/http/response.ts';
import type { OcpBackend } from '../backend.ts';
import { createOcpRejection } from '../errors.ts';
import { type AcceptedCredentials, isAuthenticated } from './auth.ts';
import { type SerializedResponse, serializeOcpError } from './reply.ts';
import { routeOcpRequest } from './routes.ts';

export interface OcpServerOptions {
  readonly backend: OcpBackend;
  readonly logins: AcceptedCredentials;
  readonly host: string;
  /** The port to listen on, or 0 for any free port. */
  readonly port: number;
}

/** Starts the HTTP server. Rejects if it cannot listen on the port. */
export async function startOcpServer(options: OcpServerOptions) {
  const server = createServer((request, response) => {
    handleRequest(request, options).then(
      ({ status, headers, body }) => response.writeHead(status, headers).end(body),
      // After a failed write the outcome is unknown, so the client gets no response.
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

async function handleRequest(
  request: IncomingMessage,
  { backend, logins, host }: OcpServerOptions,
): Promise<SerializedResponse> {
  const isLocalOnly = /^(127\.|::1$|localhost$)/.test(host);
  if (isLocalOnly && !isTrustedRequest(request)) {
    return { status: 403, headers: {}, body: 'This server accepts only loopback requests.' };
  }
  const { method = 'GET', url: pathAndQuery = '/', headers } = request;
  const body = await buffer(request);
  if (!isAuthenticated({ method, pathAndQuery, headers, body }, logins)) {
    return serializeOcpError(
      createOcpRejection('notLoggedIn', 'Bad user name, password, access key or signature.'),
    );
  }
  const [path = '', search = ''] = pathAndQuery.split(/\?(.*)/s);
  return routeOcpRequest(method, path, {
    backend,
    query: new URLSearchParams(search),
    body: tryParseJson(body),
  });
}
