import type { IncomingMessage, ServerResponse } from 'node:http';
import { isTrustedRequest } from '../../../lib/loopback-guard.ts';
import { serveControlApi } from '../control-api/router.ts';
import { serveApi } from '../web-api/api-route.ts';
import { serveUpload } from '../web-api/files.ts';
import { serveResponseUrl } from '../web-api/response-url-route.ts';
import type { Workspace } from '../workspace.ts';
import { servePage } from './page.ts';
import { sendError } from './reply.ts';

const API_PATH = /^\/(api|response|upload\/v1)\/([\w.]+)$/;

/** An HTTP request and the simulator state that it operates on. */
export interface SlackHttpExchange {
  readonly workspace: Workspace;
  readonly pageDir: string | undefined;
  readonly request: IncomingMessage;
  readonly response: ServerResponse;
}

/** Handles an HTTP request. Never rejects: an unexpected error becomes a 500 response without details. */
export async function handleRequest(exchange: SlackHttpExchange): Promise<void> {
  try {
    await route(exchange);
  } catch {
    sendError(exchange.response, 500, 'Internal error in the Slack simulator.');
  }
}

function route(exchange: SlackHttpExchange): Promise<void> | void {
  const { workspace, pageDir, request, response } = exchange;
  const url = parseUrl(request.url);
  if (!url) return sendError(response, 400, 'Malformed URL.');
  const [, prefix, name = ''] = API_PATH.exec(url.pathname) ?? [];
  if (!isTrustedRequest(request)) {
    return sendError(response, 403, 'This server accepts only loopback requests.');
  }
  if (prefix) {
    if (request.method !== 'POST') return sendError(response, 405, 'Method not allowed. Use POST.');
    if (prefix === 'api') return serveApi(workspace, request, response, name);
    if (prefix === 'response') return serveResponseUrl(workspace, request, response, name);
    return serveUpload(workspace, request, response, name);
  }
  if (url.pathname.startsWith('/local/')) return serveControlApi(workspace, request, response, url);
  if (request.method !== 'GET') return sendError(response, 405, 'Method not allowed. Use GET.');
  return servePage(response, pageDir, url.pathname);
}

/** Parses a request's URL. Returns `undefined` if it is malformed. */
export function parseUrl(path: string | undefined): URL | undefined {
  try {
    return new URL(path ?? '/', 'http://localhost');
  } catch {
    return undefined;
  }
}
