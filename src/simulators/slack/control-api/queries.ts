import type { ServerResponse } from 'node:http';
import { sendJson, sendResponse } from '../http/reply.ts';
import { asString, filterObjects, isObject } from '../shared/json.ts';
import type {
  Json,
  MessageSnapshot,
  SimulatedChannel,
  ViewSnapshot,
  WorkspaceSnapshot,
} from '../shared/protocol.ts';
import { canSee } from '../state/channels.ts';
import type { SimulatedMessage } from '../state/messages.ts';
import { type SimulatedUser, toUserSnapshot } from '../state/users.ts';
import type { StoredView } from '../state/views.ts';
import type { Workspace } from '../workspace.ts';
import { ControlApiError } from './action-route.ts';

interface ControlQuery {
  readonly workspace: Workspace;
  readonly response: ServerResponse;
  readonly url: URL;
}

/** Handles a GET request under `/local`. Returns an error, without responding, if the request is invalid. */
export async function handleQuery(query: ControlQuery): Promise<ControlApiError | undefined> {
  const { workspace, response, url } = query;
  const path = url.pathname.slice('/local/'.length);

  if (path === 'events') {
    workspace.events.add(response);
    return undefined;
  }
  if (path === 'log') {
    sendJson(response, workspace.log);
    return undefined;
  }
  if (path === 'ocps') {
    sendJson(response, { panel: await workspace.ocpPanel?.loadSnapshot() });
    return undefined;
  }

  const userId = url.searchParams.get('as');
  const user = userId === null ? [...workspace.users.values()][0] : workspace.users.get(userId);
  if (!user) return new ControlApiError('`as` must be the ID of a user in the workspace.');

  if (path === 'workspace') {
    sendJson(response, toWorkspaceSnapshot(workspace, user));
    return undefined;
  }
  if (path === 'history') return serveHistory(query, user);

  const fileId = /^files\/(\w+)$/.exec(path)?.[1];
  return fileId ? serveDownload(query, user, fileId) : new ControlApiError('Unknown endpoint.', 404);
}

function serveHistory(
  { workspace, response, url }: ControlQuery,
  user: SimulatedUser,
): ControlApiError | undefined {
  const channel = workspace.channels.find(url.searchParams.get('channel') ?? '');
  if (!channel || !canSee(channel, user)) {
    return new ControlApiError('`channel` must be the ID of a channel that this user can see.');
  }
  const messages = workspace.messages
    .list(channel.id)
    .filter(({ visibleTo = user.id }) => visibleTo === user.id)
    .map((message) => toMessageSnapshot(workspace, message));

  sendJson(response, { messages });
  return undefined;
}

function serveDownload(
  { workspace, response }: ControlQuery,
  user: SimulatedUser,
  id: string,
): ControlApiError | undefined {
  const file = workspace.files.find(id);
  const isVisible = file?.channels.some((channelId) => {
    const channel = workspace.channels.find(channelId);
    return channel !== undefined && canSee(channel, user);
  });
  if (!file?.content || !isVisible) {
    return new ControlApiError('File not found, or not visible to this user.', 404);
  }

  sendResponse(response, file.content, {
    headers: {
      'content-type': 'application/octet-stream',
      'content-disposition': `attachment; filename*=UTF-8''${encodeURIComponent(file.name)}`,
      'content-security-policy': "default-src 'none'; sandbox",
    },
  });
  return undefined;
}

function toWorkspaceSnapshot(workspace: Workspace, user: SimulatedUser): WorkspaceSnapshot {
  const { seed, users, channels, views, usergroups } = workspace;
  const home = views.findByUser(user.id, 'home');
  const modal = views.findByUser(user.id, 'modal');
  const allUsers = [...users.values()];
  const bot = users.get(seed.bot.id) ?? user;
  return {
    team: { id: seed.team.id, name: seed.team.name },
    me: toUserSnapshot(user),
    bot: toUserSnapshot(bot),
    users: allUsers.filter(({ kind }) => kind !== 'bot' && kind !== 'deleted').map(toUserSnapshot),
    channels: channels
      .list()
      .filter((channel) => canSee(channel, user))
      .map((channel) => toViewerChannel(workspace, channel, user.id)),
    usergroups: [...usergroups.values()],
    bot_connected: workspace.sockets.connected,
    views: modal ? [toViewSnapshot(modal)] : [],
    home: home && toViewSnapshot(home),
  };
}

function toMessageSnapshot({ files }: Workspace, message: SimulatedMessage): MessageSnapshot {
  const { channel, ts, threadTs, author, text, blocks, edited, visibleTo } = message;
  const attachments = message.files?.flatMap((id) => files.find(id) ?? []);
  return {
    channel,
    ts,
    thread_ts: threadTs,
    broadcast: message.isBroadcast,
    user: author,
    text,
    blocks,
    files: attachments?.map(({ id, name, size }) => ({ id, name, size })),
    edited: edited !== undefined,
    ephemeral: visibleTo !== undefined,
  };
}

export function toViewSnapshot({ id, hash, body }: StoredView): ViewSnapshot {
  const getLabel = (text: Json | undefined) => (isObject(text) ? asString(text.text) : undefined);
  return {
    id,
    hash,
    type: body.type === 'home' ? 'home' : 'modal',
    title: getLabel(body.title) ?? '',
    submit: getLabel(body.submit),
    close: getLabel(body.close),
    blocks: filterObjects(body.blocks),
    callback_id: asString(body.callback_id) ?? '',
  };
}

/** Returns the channel as the viewer sees it: a direct message is named after the other participant. */
function toViewerChannel(
  { users }: Workspace,
  channel: SimulatedChannel,
  viewerId: string,
): SimulatedChannel {
  if (channel.kind !== 'im') return channel;
  const otherId = channel.members.find((member) => member !== viewerId) ?? viewerId;
  return { ...channel, name: users.get(otherId)?.realName ?? otherId };
}
