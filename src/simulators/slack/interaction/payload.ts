import type { JsonObject, SimulatedChannel } from '../shared/protocol.ts';
import type { ResponseUrlTarget } from '../state/expiring-tokens.ts';
import type { SimulatedMessage } from '../state/messages.ts';
import type { SimulatedUser } from '../state/users.ts';
import type { StoredView } from '../state/views.ts';
import { toApiMessage, toApiView } from '../web-api/api-objects.ts';
import type { Workspace } from '../workspace.ts';

/** Builds the fields that all interactive payloads share. */
export function buildBasePayload(workspace: Workspace, type: string, user: SimulatedUser): JsonObject {
  const { team, bot } = workspace.seed;
  return {
    type,
    team: { id: team.id, domain: team.domain },
    user: { id: user.id, username: user.name, name: user.name, team_id: user.teamId },
    api_app_id: bot.appId,
    token: workspace.verificationToken,
    enterprise: null,
    is_enterprise_install: false,
  };
}

/** Returns the channel name for a payload. Slack reveals only the names of public channels. */
export function getPayloadChannelName({ kind, name }: SimulatedChannel): string {
  if (kind === 'im') return 'directmessage';
  return kind === 'private' ? 'privategroup' : name;
}

/**
 * Builds the payload fields for an interaction with a message. Slack omits an ephemeral message's content.
 */
export function buildMessageFields(
  workspace: Workspace,
  channel: SimulatedChannel,
  message: SimulatedMessage,
): JsonObject {
  const { ts, threadTs, visibleTo } = message;
  const thread = threadTs === undefined ? {} : { thread_ts: threadTs };
  const container = {
    type: 'message',
    message_ts: ts,
    channel_id: channel.id,
    is_ephemeral: visibleTo !== undefined,
    ...thread,
  };
  const content = visibleTo === undefined ? { message: toApiMessage(workspace, message) } : {};
  return { container, channel: { id: channel.id, name: getPayloadChannelName(channel) }, ...content };
}

export function buildViewFields(workspace: Workspace, view: StoredView): JsonObject {
  return { container: { type: 'view', view_id: view.id }, view: toApiView(workspace, view) };
}

export function issueResponseUrl(workspace: Workspace, target: ResponseUrlTarget): string {
  return `${workspace.url}response/${workspace.responseUrls.issue(target)}`;
}
