import type { IncomingMessage, ServerResponse } from 'node:http';
import { text } from 'node:stream/consumers';
import { SlackApiError, type WebApiResult } from '../errors.ts';
import { sendJson } from '../http/reply.ts';
import type { Workspace } from '../workspace.ts';
import { checkScopes } from './access.ts';
import { parseArgs, type WebApiArgs, type WebApiMethod, type WebApiMethods } from './call.ts';
import { chatMethods } from './chat.ts';
import { runWithFaults } from './fault-injection.ts';
import { fileMethods } from './files.ts';
import { viewMethods } from './views.ts';
import { workspaceMethods } from './workspace.ts';

/** Serves `POST /api/<method>`. As in Slack, errors have HTTP status 200. */
export async function serveApi(
  workspace: Workspace,
  request: IncomingMessage,
  response: ServerResponse,
  method: string,
): Promise<void> {
  const parsed = parseArgs(request.headers['content-type'] ?? '', await text(request));
  if (!parsed) {
    workspace.log.add(method, {}, new SlackApiError('invalid_json'));
    return sendJson(response, new SlackApiError('invalid_json').toBody());
  }
  const token = getBearerToken(request) ?? parsed.token;
  // According to Slack's reference, this method accepts its token only in the header.
  const isTokenMisplaced = method === 'apps.connections.open' && parsed.token !== undefined;
  await runWithFaults({ workspace, response, method, args: parsed.args.values }, () => {
    const result = isTokenMisplaced
      ? new SlackApiError('invalid_auth')
      : callMethod(workspace, method, parsed.args, token);
    workspace.log.add(method, parsed.args.values, result);
    const body = result instanceof SlackApiError ? result.toBody() : { ok: true, ...result };
    const headers = { 'x-oauth-scopes': workspace.manifest.scopes.join(',') };
    return () => sendJson(response, body, { headers });
  });
}

function getBearerToken({ headers }: IncomingMessage): string | undefined {
  return /^Bearer\s+(\S+)$/i.exec(headers.authorization ?? '')?.[1];
}

const METHODS: WebApiMethods = {
  ...workspaceMethods,
  ...chatMethods,
  ...viewMethods,
  ...fileMethods,
};

/** Checks a call's token and scopes, then runs the method. */
function callMethod(
  workspace: Workspace,
  name: string,
  args: WebApiArgs,
  token: string | undefined,
): WebApiResult {
  const method = Object.hasOwn(METHODS, name) ? METHODS[name] : undefined;
  if (!method) return new SlackApiError('unknown_method', { req_method: name });
  const tokenType = authenticate(workspace, method, token);
  if (tokenType instanceof SlackApiError) return tokenType;
  return checkScopes(workspace, method.scopes) ?? method.run({ workspace, args, tokenType });
}

function authenticate(
  workspace: Workspace,
  method: WebApiMethod,
  token: string | undefined,
): 'bot' | 'app' | SlackApiError {
  if (!token) return new SlackApiError('not_authed');
  if (token !== workspace.botToken && token !== workspace.appToken) return new SlackApiError('invalid_auth');
  const tokenType = token === workspace.botToken ? 'bot' : 'app';
  if (workspace.access[tokenType] !== 'valid') return new SlackApiError(workspace.access[tokenType]);
  return method.tokenTypes.includes(tokenType) ? tokenType : new SlackApiError('not_allowed_token_type');
}
