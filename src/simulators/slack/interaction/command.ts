import { toActionResult } from '../delivery/ack.ts';
import type { JsonObject, SimulatedChannel, UserActionResult } from '../page/protocol.ts';
import type { SimulatedUser } from '../state/people.ts';
import type { Workspace } from '../world.ts';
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
