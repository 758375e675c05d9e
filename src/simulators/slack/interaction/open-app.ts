import type { ActOutcome, JsonObject } from '../page/protocol.ts';
import { randomId } from '../state/ids.ts';
import type { Person } from '../state/people.ts';
import { openDirect } from '../web-api/access.ts';
import { apiView } from '../web-api/api-objects.ts';
import type { World } from '../world.ts';

const HOME_OPENED = 'app_home_opened';

/** A person opens a tab of the app. The bot gets an event if it subscribes to that; the person waits for nothing. */
export function openApp(world: World, person: Person, tab: 'home' | 'messages'): ActOutcome {
  if (tab === 'home' && !world.manifest.homeTab) return { ok: false, error: 'This app has no home tab.' };
  if (!world.manifest.events.includes(HOME_OPENED)) return { ok: true };
  const home = tab === 'home' ? world.views.of(person.id, 'home') : undefined;
  const event = {
    type: HOME_OPENED,
    user: person.id,
    channel: openDirect(world, person.id).id,
    tab,
    ...(home ? { view: apiView(world, home) } : {}),
    event_ts: world.timestamps.next(),
  };
  void world.sockets.dispatch('events_api', envelopeOf(world, event), false);
  return { ok: true };
}

function envelopeOf(world: World, event: JsonObject): JsonObject {
  const { team, bot } = world.seed;
  const installed = { team_id: team.id, enterprise_id: null, user_id: bot.id };
  return {
    token: world.verification,
    team_id: team.id,
    api_app_id: bot.appId,
    event,
    type: 'event_callback',
    event_id: `Ev${randomId()}`,
    event_time: Math.floor(world.now() / 1_000),
    authorizations: [{ ...installed, is_bot: true, is_enterprise_install: false }],
    is_ext_shared_channel: false,
  };
}
