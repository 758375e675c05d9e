import type { JsonObject, UserActionResult } from '../shared/protocol.ts';
import { generateId } from '../state/ids.ts';
import type { SimulatedUser } from '../state/users.ts';
import { openDirectMessage } from '../web-api/access.ts';
import { toApiView } from '../web-api/api-objects.ts';
import type { Workspace } from '../workspace.ts';

const HOME_OPENED = 'app_home_opened';

/**
 * Simulates a user opening an app tab. Sends `app_home_opened` if the bot subscribes, without awaiting the
 * ack.
 */
export function openApp(
  workspace: Workspace,
  user: SimulatedUser,
  tab: 'home' | 'messages',
): UserActionResult {
  if (tab === 'home' && !workspace.manifest.homeTab) return { ok: false, error: 'This app has no home tab.' };
  if (!workspace.manifest.events.includes(HOME_OPENED)) return { ok: true };
  const home = tab === 'home' ? workspace.views.findByUser(user.id, 'home') : undefined;
  const event = {
    type: HOME_OPENED,
    user: user.id,
    channel: openDirectMessage(workspace, user.id).id,
    tab,
    ...(home ? { view: toApiView(workspace, home) } : {}),
    event_ts: workspace.timestamps.next(),
  };
  void workspace.sockets.dispatch('events_api', buildEventCallback(workspace, event), false);
  return { ok: true };
}

function buildEventCallback(workspace: Workspace, event: JsonObject): JsonObject {
  const { team, bot } = workspace.seed;
  const installation = { team_id: team.id, enterprise_id: null, user_id: bot.id };
  return {
    token: workspace.verificationToken,
    team_id: team.id,
    api_app_id: bot.appId,
    event,
    type: 'event_callback',
    event_id: `Ev${generateId()}`,
    event_time: Math.floor(workspace.now() / 1_000),
    authorizations: [{ ...installation, is_bot: true, is_enterprise_install: false }],
    is_ext_shared_channel: false,
  };
}
