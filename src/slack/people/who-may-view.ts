/** Who may see lists, status and View Task, and who may run doctor and help. */

import type { Bot } from '../bot.ts';
import { channel } from '../words/mrkdwn.ts';
import { notAllowedText } from '../words/why-refused.ts';

/** Why somebody may not look; a sentence. Administrators and people with an open request always may. */
export async function whyNotView(bot: Bot, person: string, role: 'viewer' | 'member' = 'viewer') {
  const { world } = bot;
  if (world.admins.includes(person)) return undefined;
  const because = await world.people.whyNot(person, role);
  // `doctor` must also work when Slack does not say who this is: it finds out why.
  if (because === undefined || (role === 'member' && because === 'unknown')) return undefined;
  const active = await world.store.active();
  const isRequester = active.some(({ request }) => request.terms.requester === person);
  return isRequester ? undefined : notAllowedText(because, channel(bot.channel));
}
