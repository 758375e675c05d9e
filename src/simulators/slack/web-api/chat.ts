import { SlackApiError, type WebApiResult } from '../errors.ts';
import { LIMITS } from '../limits.ts';
import type { MessageDraft, SimulatedMessage } from '../state/messages.ts';
import type { Workspace } from '../workspace.ts';
import { findVisibleChannel, findWritableChannel } from './access.ts';
import { toApiMessage } from './api-objects.ts';
import {
  defineBotMethod,
  isBlank,
  parseMessageContent,
  resolveThread,
  type WebApiCall,
  type WebApiMethods,
} from './call.ts';

/** Validates a call's arguments and builds the message to post. */
function parseDraft({ workspace, args }: WebApiCall): MessageDraft | SlackApiError {
  const channel = findWritableChannel(workspace, args.getString('channel'));
  if (channel instanceof SlackApiError) return channel;
  const content = parseMessageContent(args);
  if (content instanceof SlackApiError) return content;
  if (isBlank(content)) return new SlackApiError('no_text');
  const threadTs = resolveThread(workspace, channel.id, args.getString('thread_ts'));
  if (threadTs instanceof SlackApiError) return threadTs;
  const thread = threadTs === undefined ? {} : { threadTs };
  return { text: '', ...content, ...thread, channel: channel.id, author: workspace.seed.bot.id };
}

function postMessage(call: WebApiCall): WebApiResult {
  const draft = parseDraft(call);
  if (draft instanceof SlackApiError) return draft;
  const { text, isTruncated } = truncateText(draft.text);
  const isBroadcast = draft.threadTs !== undefined && call.args.getBoolean('reply_broadcast');
  const message = call.workspace.messages.post({ ...draft, text, isBroadcast });
  const warning = { response_metadata: { warnings: ['message_truncated'] }, warning: 'message_truncated' };
  const { channel, ts } = message;
  return { channel, ts, message: toApiMessage(call.workspace, message), ...(isTruncated ? warning : {}) };
}

function truncateText(text: string): { text: string; isTruncated: boolean } {
  const codePoints = text.length > LIMITS.message.postText ? [...text] : [];
  if (codePoints.length <= LIMITS.message.postText) return { text, isTruncated: false };
  return { text: codePoints.slice(0, LIMITS.message.postText).join(''), isTruncated: true };
}

/** Finds the message that a call refers to, provided that the bot may edit it. */
function findEditableMessage({ workspace, args }: WebApiCall): SimulatedMessage | SlackApiError {
  const channel = findVisibleChannel(workspace, args.getString('channel'));
  if (channel instanceof SlackApiError) return channel;
  const message = workspace.messages.find(channel.id, args.getString('ts') ?? '');
  if (!message || message.visibleTo !== undefined) return new SlackApiError('message_not_found');
  if (message.author !== workspace.seed.bot.id) return new SlackApiError('cant_update_message');
  if (channel.archived) return new SlackApiError('is_archived');
  return channel.members.includes(workspace.seed.bot.id) ? message : new SlackApiError('not_in_channel');
}

function updateMessage(call: WebApiCall): WebApiResult {
  const { workspace, args } = call;
  const message = findEditableMessage(call);
  if (message instanceof SlackApiError) return message;
  if (Buffer.byteLength(args.getString('text') ?? '') > LIMITS.message.updateTextBytes) {
    return new SlackApiError('msg_too_long');
  }
  const content = parseMessageContent(args);
  if (content instanceof SlackApiError) return content;
  if (isBlank({ ...message, ...content })) return new SlackApiError('no_text');
  const updated = workspace.messages.edit(message, content, workspace.seed.bot.id);
  const { channel, ts, text } = updated;
  return { channel, ts, text, message: toApiMessage(workspace, updated) };
}

function postEphemeral(call: WebApiCall): WebApiResult {
  const { workspace, args } = call;
  const draft = parseDraft(call);
  if (draft instanceof SlackApiError) return draft;
  const userId = args.getString('user') ?? '';
  const isMember = workspace.channels.find(draft.channel)?.members.includes(userId);
  if (!isMember) return new SlackApiError('user_not_in_channel');
  return { message_ts: workspace.messages.post({ ...draft, visibleTo: userId }).ts };
}

function getPermalink({ workspace, args }: WebApiCall): WebApiResult {
  const channel = findVisibleChannel(workspace, args.getString('channel'));
  if (channel instanceof SlackApiError) return channel;
  const message = workspace.messages.find(channel.id, args.getString('message_ts') ?? '');
  if (!message || message.visibleTo !== undefined) return new SlackApiError('message_not_found');
  return { channel: channel.id, permalink: buildPermalink(workspace, message) };
}

/** Builds a link that opens the UI at the message. */
function buildPermalink(workspace: Workspace, { channel, ts, threadTs }: SimulatedMessage): string {
  const link = new URL(workspace.url);
  link.searchParams.set('channel', channel);
  link.searchParams.set('message', ts);
  if (threadTs !== undefined) link.searchParams.set('thread', threadTs);
  return link.href;
}

export const chatMethods: WebApiMethods = {
  'chat.postMessage': defineBotMethod('chat:write', postMessage),
  'chat.update': defineBotMethod('chat:write', updateMessage),
  'chat.postEphemeral': defineBotMethod('chat:write', postEphemeral),
  'chat.getPermalink': defineBotMethod([], getPermalink),
};
