import { omitUndefined } from '../shared/json.ts';
import type { Json, JsonObject, SimulatedChannel, StateValues } from '../shared/protocol.ts';
import type { UploadedFile } from '../state/files.ts';
import type { SimulatedMessage } from '../state/messages.ts';
import type { SimulatedUser } from '../state/users.ts';
import type { StoredView } from '../state/views.ts';
import type { Workspace } from '../workspace.ts';

/** Deep-copies state values or blocks as plain JSON. */
function cloneJson(value: StateValues | readonly JsonObject[]): Json {
  const copy: Json = JSON.parse(JSON.stringify(value));
  return copy;
}

/** Builds the `user` object of `users.info`. Slack returns fewer fields for a deactivated user. */
export function toApiUser({ seed: { orgId } }: Workspace, user: SimulatedUser): JsonObject {
  const { id, name, realName, title, kind, teamId, workspaces, timeZone } = user;
  const isInOrg = orgId !== undefined && kind !== 'stranger';
  const baseFields = {
    id,
    ...(isInOrg ? {} : { team_id: teamId }),
    name,
    deleted: kind === 'deleted',
    is_bot: kind === 'bot',
    is_app_user: kind === 'bot',
    updated: 0,
    profile: { real_name: realName, display_name: name, title, team: teamId },
  };
  if (kind === 'deleted') return baseFields;
  return {
    ...baseFields,
    real_name: realName,
    tz: timeZone,
    is_admin: false,
    is_owner: false,
    is_restricted: kind === 'guest',
    is_ultra_restricted: false,
    ...(kind === 'stranger' ? { is_stranger: true } : {}),
    ...(workspaces === undefined ? {} : { enterprise_user: { id, teams: [...workspaces] } }),
    ...(isInOrg
      ? { enterprise_user: { id, enterprise_id: orgId, teams: [...(workspaces ?? [teamId])] } }
      : {}),
  };
}

/** Builds the `channel` object of `conversations.info`. */
export function toApiChannel(workspace: Workspace, channel: SimulatedChannel): JsonObject {
  const { id, name, kind, topic, members, archived, shared } = channel;
  const bot = workspace.seed.bot.id;
  if (kind === 'im') {
    return { id, is_im: true, is_archived: archived, user: members.find((member) => member !== bot) ?? bot };
  }
  return {
    id,
    name,
    name_normalized: name,
    is_channel: kind === 'channel',
    is_group: kind === 'private',
    is_im: false,
    is_mpim: false,
    is_private: kind === 'private',
    is_archived: archived,
    is_member: members.includes(bot),
    is_general: false,
    is_shared: shared,
    is_ext_shared: shared,
    is_org_shared: false,
    context_team_id: workspace.seed.team.id,
    topic: { value: topic, creator: '', last_set: 0 },
    purpose: { value: '', creator: '', last_set: 0 },
  };
}

/** Builds a message object as it appears in Web API responses and payloads. */
export function toApiMessage(workspace: Workspace, message: SimulatedMessage): JsonObject {
  const { bot, team } = workspace.seed;
  const { ts, text, author, threadTs, blocks, edited } = message;
  const replies = threadTs === undefined ? workspace.messages.listReplies(message.channel, ts) : [];
  const latest = replies.at(-1);
  return omitUndefined({
    type: 'message',
    subtype: message.isBroadcast ? 'thread_broadcast' : undefined,
    user: author,
    ts,
    text,
    team: workspace.users.get(author)?.teamId ?? team.id,
    ...(author === bot.id ? { bot_id: bot.botId, app_id: bot.appId } : {}),
    blocks: blocks && blocks.length > 0 ? cloneJson(blocks) : undefined,
    files: message.files?.flatMap((id) => {
      const file = workspace.files.find(id);
      return file ? [toApiFile(workspace, file)] : [];
    }),
    edited: edited ? { ...edited } : undefined,
    thread_ts: threadTs ?? (latest ? ts : undefined),
    ...(latest ? { reply_count: replies.length, latest_reply: latest.ts } : {}),
  });
}

/** Builds a `file` object. Its shares are empty, because Slack fills them in asynchronously. */
export function toApiFile(workspace: Workspace, file: UploadedFile): JsonObject {
  const { id, name, title, owner, size, created } = file;
  const url = `${workspace.url}local/files/${id}`;
  return {
    id,
    created,
    timestamp: created,
    name,
    title,
    user: owner,
    size,
    mode: 'hosted',
    is_public: false,
    channels: [],
    groups: [],
    ims: [],
    shares: {},
    url_private: url,
    permalink: url,
  };
}

/** Builds the `view` object of the `views.*` methods and of payloads. */
export function toApiView(workspace: Workspace, view: StoredView): JsonObject {
  const { body, id, hash, state } = view;
  const { team, bot } = workspace.seed;
  return {
    id,
    team_id: team.id,
    type: body.type,
    blocks: body.blocks,
    private_metadata: body.private_metadata ?? '',
    callback_id: body.callback_id ?? '',
    state: { values: cloneJson(state) },
    hash,
    title: body.title ?? { type: 'plain_text', text: 'View Title', emoji: true },
    clear_on_close: false,
    notify_on_close: body.notify_on_close === true,
    close: body.close ?? null,
    submit: body.submit ?? null,
    previous_view_id: null,
    root_view_id: id,
    app_id: bot.appId,
    external_id: '',
    app_installed_team_id: team.id,
    bot_id: bot.botId,
  };
}
