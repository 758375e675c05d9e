import { SlackApiError } from '../errors.ts';
import type { SimulatedChannel } from '../shared/protocol.ts';
import type { Workspace } from '../workspace.ts';

const READ_SCOPES = { channel: 'channels:read', private: 'groups:read', im: 'im:read' } as const;

/** Returns a `missing_scope` error unless the manifest grants at least one of the scopes. */
export function checkScopes(workspace: Workspace, scopes: readonly string[]): SlackApiError | undefined {
  const { scopes: granted } = workspace.manifest;
  if (scopes.length === 0 || scopes.some((scope) => granted.includes(scope))) return undefined;
  return new SlackApiError('missing_scope', { needed: scopes.join(','), provided: granted.join(',') });
}

/** Finds a channel that the bot can see, meaning that it is public or the bot belongs to it. */
export function findVisibleChannel(
  workspace: Workspace,
  id: string | undefined,
): SimulatedChannel | SlackApiError {
  const channel = workspace.channels.find(id ?? '');
  if (!channel) return new SlackApiError('channel_not_found');
  const isMember = channel.members.includes(workspace.seed.bot.id);
  return channel.kind === 'channel' || isMember ? channel : new SlackApiError('channel_not_found');
}

/** Finds a channel whose metadata the bot may read. */
export function findReadableChannel(
  workspace: Workspace,
  id: string | undefined,
): SimulatedChannel | SlackApiError {
  const channel = findVisibleChannel(workspace, id);
  if (channel instanceof SlackApiError) return channel;
  return checkScopes(workspace, [READ_SCOPES[channel.kind]]) ?? channel;
}

/** Finds a channel that the bot may post in. A user ID resolves to the direct message with that user. */
export function findWritableChannel(
  workspace: Workspace,
  id: string | undefined,
): SimulatedChannel | SlackApiError {
  const user = workspace.users.get(id ?? '');
  if (user?.kind === 'deleted') return new SlackApiError('channel_not_found');
  if (user && user.kind !== 'bot') return openDirectMessage(workspace, user.id);
  const channel = findVisibleChannel(workspace, id);
  if (channel instanceof SlackApiError) return channel;
  if (channel.archived) return new SlackApiError('is_archived');
  const canWrite =
    channel.members.includes(workspace.seed.bot.id) ||
    workspace.manifest.scopes.includes('chat:write.public');
  return canWrite ? channel : new SlackApiError('not_in_channel');
}

/** Opens the direct message between the bot and a user, and notifies the UI if it is new. */
export function openDirectMessage(workspace: Workspace, userId: string): SimulatedChannel {
  const { channel, isNew } = workspace.channels.openDirectMessage(workspace.seed.bot.id, userId);
  if (isNew) workspace.events.notify();
  return channel;
}
