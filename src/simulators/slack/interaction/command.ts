import type { JsonObject, SimulatedChannel, UserActionResult } from '../shared/protocol.ts';
import { toActionResult } from '../socket-mode/ack.ts';
import type { SimulatedUser } from '../state/users.ts';
import type { Workspace } from '../workspace.ts';
import { getPayloadChannelName, issueResponseUrl } from './payload.ts';

/** Simulates a user sending a slash command in a channel that they belong to. */
export async function sendCommand(
  workspace: Workspace,
  user: SimulatedUser,
  channel: SimulatedChannel,
  line: string,
): Promise<UserActionResult> {
  const [command = '', ...rest] = line.trim().split(/(?<=^\S+)\s+/);
  if (!workspace.manifest.commands.includes(command)) {
    return { ok: false, error: 'invalid_command' };
  }
  const payload = buildCommandPayload(workspace, user, channel, { command, text: rest.join(' ') });
  return toActionResult(await workspace.sockets.dispatch('slash_commands', payload, true));
}

function buildCommandPayload(
  workspace: Workspace,
  user: SimulatedUser,
  channel: SimulatedChannel,
  { command, text }: { readonly command: string; readonly text: string },
): JsonObject {
  const { team, bot } = workspace.seed;
  return {
    token: workspace.verificationToken,
    team_id: team.id,
    team_domain: team.domain,
    channel_id: channel.id,
    channel_name: getPayloadChannelName(channel),
    user_id: user.id,
    user_name: user.name,
    command,
    text,
    api_app_id: bot.appId,
    is_enterprise_install: 'false',
    response_url: issueResponseUrl(workspace, { user: user.id, channel: channel.id }),
    trigger_id: workspace.triggers.issue(user.id),
  };
}
