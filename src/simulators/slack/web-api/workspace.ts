import { SlackApiError, type WebApiResult } from '../errors.ts';
import { findReadableChannel, openDirectMessage } from './access.ts';
import { toApiChannel, toApiUser } from './api-objects.ts';
import { defineBotMethod, type WebApiCall, type WebApiMethods } from './call.ts';

function testAuth({ workspace, tokenType }: WebApiCall): WebApiResult {
  const { team, bot, orgId, appTokenAppId = bot.appId } = workspace.seed;
  if (tokenType === 'app') return { app_name: workspace.manifest.appName, app_id: appTokenAppId };
  return {
    url: workspace.url,
    team: team.name,
    user: bot.name,
    team_id: orgId ?? team.id,
    user_id: bot.id,
    bot_id: bot.botId,
    is_enterprise_install: orgId !== undefined,
    ...(orgId === undefined ? {} : { enterprise_id: orgId }),
  };
}

function getBotInfo({ workspace, args }: WebApiCall): WebApiResult {
  const { id, botId, appId, name } = workspace.seed.bot;
  if (workspace.seed.orgId !== undefined && !args.has('team_id')) {
    return new SlackApiError('missing_argument');
  }
  if (args.getString('bot') !== botId) return new SlackApiError('bot_not_found');
  return { bot: { id: botId, deleted: false, name, app_id: appId, user_id: id } };
}

/** Returns a WebSocket URL that is valid for one connection. With Socket Mode off, Slack only adds a warning. */
function openConnection({ workspace }: WebApiCall): WebApiResult {
  const link = new URL('link/', workspace.url.replace(/^http/, 'ws'));
  link.searchParams.set('ticket', workspace.sockets.issueTicket());
  link.searchParams.set('app_id', workspace.seed.bot.appId);
  const warning = { response_metadata: { messages: ['[WARN] Socket Mode is not turned on.'] } };
  return { url: link.href, ...(workspace.manifest.socketMode ? {} : warning) };
}

function getChannelInfo({ workspace, args }: WebApiCall): WebApiResult {
  const channel = findReadableChannel(workspace, args.getString('channel'));
  return channel instanceof SlackApiError ? channel : { channel: toApiChannel(workspace, channel) };
}

function listChannelMembers({ workspace, args }: WebApiCall): WebApiResult {
  const channel = findReadableChannel(workspace, args.getString('channel'));
  if (channel instanceof SlackApiError) return channel;
  // Slack's cursors are opaque. Ours is the offset of the next page.
  const start = Number(args.getString('cursor') || 0);
  if (!Number.isInteger(start)) return new SlackApiError('invalid_cursor');
  const end = start + (args.getInteger('limit') ?? 100);
  const next_cursor = end < channel.members.length ? String(end) : '';
  return { members: channel.members.slice(start, end), response_metadata: { next_cursor } };
}

/** Opens a direct message. Group conversations are not supported. */
function openConversation({ workspace, args }: WebApiCall): WebApiResult {
  const userId = args.getString('users') ?? '';
  if (userId === '') return new SlackApiError('users_list_not_supplied');
  const user = workspace.users.get(userId);
  if (!user) return new SlackApiError('user_not_found');
  if (user.kind === 'deleted') return new SlackApiError('user_disabled');
  if (user.kind === 'bot') return new SlackApiError('cannot_dm_bot');
  return { no_op: false, already_open: false, channel: { id: openDirectMessage(workspace, userId).id } };
}

function getUserInfo({ workspace, args }: WebApiCall): WebApiResult {
  const user = workspace.users.get(args.getString('user') ?? '');
  return user ? { user: toApiUser(workspace, user) } : new SlackApiError('user_not_found');
}

function listUsergroupMembers({ workspace, args }: WebApiCall): WebApiResult {
  if (!workspace.access.usergroups) return new SlackApiError('plan_upgrade_required');
  if (workspace.seed.orgId !== undefined && !args.has('team_id')) {
    return new SlackApiError('missing_argument');
  }
  const group = workspace.usergroups.get(args.getString('usergroup') ?? '');
  if (!group || (group.disabled && !args.getBoolean('include_disabled'))) {
    return new SlackApiError('no_such_subteam');
  }
  return { users: [...group.members] };
}

/**
 * The methods for authentication, channels and users.
 *
 * Scopes that depend on the channel type are checked by the method itself.
 */
export const workspaceMethods: WebApiMethods = {
  'auth.test': { tokenTypes: ['bot', 'app'], scopes: [], run: testAuth },
  'apps.connections.open': { tokenTypes: ['app'], scopes: [], run: openConnection },
  'bots.info': defineBotMethod('users:read', getBotInfo),
  'conversations.info': defineBotMethod([], getChannelInfo),
  'conversations.members': defineBotMethod([], listChannelMembers),
  'conversations.open': defineBotMethod('im:write', openConversation),
  'users.info': defineBotMethod('users:read', getUserInfo),
  'usergroups.users.list': defineBotMethod('usergroups:read', listUsergroupMembers),
};
