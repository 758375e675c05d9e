import type { IncomingMessage, ServerResponse } from 'node:http';
import { text } from 'node:stream/consumers';
import { SlackApiError } from '../errors.ts';
import { sendError, sendJson, sendResponse } from '../http/reply.ts';
import { isObject, parseJson } from '../shared/json.ts';
import type { JsonObject } from '../shared/protocol.ts';
import type { Workspace } from '../workspace.ts';
import { isBlank, parseMessageContent, WebApiArgs } from './call.ts';
import { runWithFaults } from './fault-injection.ts';

const INVALID_URL_ERRORS = ['no_such_url', 'expired_url', 'used_url'];

/** Serves a POST to a `response_url`. Errors have status 404 if the URL is no longer valid, otherwise 400. */
export async function serveResponseUrl(
  workspace: Workspace,
  request: IncomingMessage,
  response: ServerResponse,
  id: string,
): Promise<void> {
  const body = parseJson(await text(request));
  if (!isObject(body)) return sendError(response, 400, 'invalid_payload');
  await runWithFaults({ workspace, response, method: 'response_url', args: body }, () => {
    const error = postResponse(workspace, id, body);
    workspace.log.add('response_url', body, error);
    if (!error) return () => sendResponse(response, 'ok', { headers: { 'content-type': 'text/plain' } });
    const status = INVALID_URL_ERRORS.includes(error.code) ? 404 : 400;
    return () => sendJson(response, error.toBody(), { status });
  });
}

/** Posts a new message. Replacing or deleting the original message is not supported. */
function postResponse(workspace: Workspace, id: string, body: JsonObject): SlackApiError | undefined {
  const target = workspace.responseUrls.use(id);
  if (target instanceof SlackApiError) return target;
  const content = parseMessageContent(new WebApiArgs(body));
  if (content instanceof SlackApiError) return content;
  if (isBlank(content)) return new SlackApiError('no_text');
  if (body.replace_original === true || body.delete_original === true) {
    return new SlackApiError('not_supported');
  }
  workspace.messages.post({
    ...content,
    channel: target.channel,
    author: workspace.seed.bot.id,
    text: content.text ?? '',
    ...(body.response_type === 'in_channel' ? {} : { visibleTo: target.user }),
    ...(target.threadTs === undefined ? {} : { threadTs: target.threadTs }),
  });
  return undefined;
}
