import type { IncomingMessage, ServerResponse } from 'node:http';
import { text } from 'node:stream/consumers';
import { sendError, sendJson } from '../http/reply.ts';
import { parseJson } from '../shared/json.ts';
import type { Workspace } from '../workspace.ts';
import { ControlApiError } from './action-route.ts';
import { controlHandlers } from './controls.ts';
import { handleQuery } from './queries.ts';
import { userActionHandlers } from './user-actions.ts';

const handlers = new Map(Object.entries({ ...userActionHandlers, ...controlHandlers }));

/** Serves the control API under `/local`, which the UI and the tests use. */
export async function serveControlApi(
  workspace: Workspace,
  request: IncomingMessage,
  response: ServerResponse,
  url: URL,
): Promise<void> {
  const error =
    request.method === 'GET'
      ? await handleQuery({ workspace, response, url })
      : await handlePost(workspace, request, response, url);
  if (error) sendError(response, error.status, error.message);
}

async function handlePost(
  workspace: Workspace,
  request: IncomingMessage,
  response: ServerResponse,
  url: URL,
): Promise<ControlApiError | undefined> {
  const handler = handlers.get(url.pathname.slice('/local/'.length));
  if (!handler || request.method !== 'POST') return new ControlApiError('Unknown endpoint.', 404);
  const body = parseJson((await text(request)) || '{}');
  if (body === undefined) return new ControlApiError('The request body is not valid JSON.');
  const result = await handler(workspace, body);
  if (result instanceof ControlApiError) return result;
  sendJson(response, result);
  return undefined;
}
