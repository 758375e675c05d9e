import type { IncomingMessage, ServerResponse } from 'node:http';
import { buffer } from 'node:stream/consumers';
import { parseMessageBlocks } from '../block-kit/block-parser.ts';
import { SlackApiError, type WebApiResult } from '../errors.ts';
import { sendError, sendResponse } from '../http/reply.ts';
import { LIMITS } from '../limits.ts';
import { asString, filterObjects } from '../shared/json.ts';
import type { JsonObject, SimulatedChannel } from '../shared/protocol.ts';
import type { UploadedFile } from '../state/files.ts';
import type { Workspace } from '../workspace.ts';
import { findWritableChannel } from './access.ts';
import { toApiFile } from './api-objects.ts';
import { defineBotMethod, resolveThread, type WebApiCall, type WebApiMethods } from './call.ts';
import { runWithFaults } from './fault-injection.ts';

function getUploadUrl({ workspace, args }: WebApiCall): WebApiResult {
  const name = args.getString('filename');
  const length = args.getInteger('length');
  if (!workspace.access.uploads) return new SlackApiError('file_uploads_disabled');
  if (!name || length === undefined || length < 1) return new SlackApiError('invalid_arguments');
  if (length > LIMITS.fileBytes) return new SlackApiError('file_upload_size_restricted');
  const { file, ticket } = workspace.files.register(name, length, workspace.seed.bot.id);
  return { file_id: file.id, upload_url: `${workspace.url}upload/v1/${ticket}` };
}

function completeUpload(call: WebApiCall): WebApiResult {
  const { workspace, args } = call;
  const requested = filterObjects(args.getJson('files'));
  if (requested.length === 0) return new SlackApiError('invalid_arguments');
  const candidates = requested.map((entry) => workspace.files.find(asString(entry.id) ?? ''));
  const files = candidates.flatMap((file) => (file?.content ? [file] : []));
  if (files.length < requested.length) return new SlackApiError('file_not_found');
  const target = resolveShareTarget(call);
  if (target instanceof SlackApiError) return target;
  const shared = files.map((file, index) =>
    workspace.files.share(file, asString(requested[index]?.title) ?? file.title, target?.channel.id),
  );
  if (target) postFiles(call, target, shared);
  return { files: shared.map((file) => toApiFile(workspace, file)) };
}

interface FileShareTarget {
  readonly channel: SimulatedChannel;
  readonly threadTs?: string;
  readonly blocks?: readonly JsonObject[];
}

/** Resolves where to share the files. Returns `undefined` if no channel is given, so they stay private. */
function resolveShareTarget({ workspace, args }: WebApiCall): FileShareTarget | SlackApiError | undefined {
  const id = args.getString('channel_id') ?? args.getString('channels');
  if (!id) return undefined;
  if (workspace.users.has(id)) return new SlackApiError('channel_not_found');
  const channel = findWritableChannel(workspace, id);
  if (channel instanceof SlackApiError) return channel;
  const threadTs = resolveThread(workspace, channel.id, args.getString('thread_ts'));
  if (threadTs instanceof SlackApiError) return threadTs;
  const blocks = args.has('blocks') ? parseMessageBlocks(args.getJson('blocks') ?? null) : undefined;
  if (blocks instanceof SlackApiError) return blocks;
  return { channel, ...(threadTs === undefined ? {} : { threadTs }), ...(blocks ? { blocks } : {}) };
}

function postFiles(
  { workspace, args }: WebApiCall,
  { channel, ...rest }: FileShareTarget,
  files: readonly UploadedFile[],
): void {
  workspace.messages.post({
    ...rest,
    channel: channel.id,
    author: workspace.seed.bot.id,
    text: args.getString('initial_comment') ?? '',
    files: files.map(({ id }) => id),
  });
}

/**
 * The `files.*` methods of the external upload flow. {@link serveUpload} receives the content between
 * them.
 */
export const fileMethods: WebApiMethods = {
  'files.getUploadURLExternal': defineBotMethod('files:write', getUploadUrl),
  'files.completeUploadExternal': defineBotMethod('files:write', completeUpload),
};

/**
 * Receives a registered file's content, either as the raw body or as a multipart form, which the SDK
 * sends.
 */
export async function serveUpload(
  workspace: Workspace,
  request: IncomingMessage,
  response: ServerResponse,
  ticket: string,
): Promise<void> {
  const body = await buffer(request);
  const file = workspace.files.findByTicket(ticket);
  const args = { file: file?.id ?? null, bytes: body.length };
  await runWithFaults({ workspace, response, method: 'upload', args }, async () => {
    const content = await extractContent(body, request.headers['content-type'] ?? '');
    const error = !file || content?.length !== file.size ? new SlackApiError('upload_failed') : undefined;
    workspace.log.add('upload', args, error);
    if (error || !content) {
      return () =>
        sendError(
          response,
          400,
          'The upload ticket is invalid, or the size differs from the declared length.',
        );
    }
    workspace.files.store(ticket, content);
    return () =>
      sendResponse(response, `OK - ${content.length}`, { headers: { 'content-type': 'text/plain' } });
  });
}

async function extractContent(body: Buffer, type: string): Promise<Buffer | undefined> {
  if (!type.startsWith('multipart/form-data')) return body;
  try {
    const form = await new Response(new Uint8Array(body), { headers: { 'content-type': type } }).formData();
    const part = [...form.values()].find((value) => typeof value !== 'string');
    return part && typeof part !== 'string' ? Buffer.from(await part.arrayBuffer()) : undefined;
  } catch {
    return undefined;
  }
}
