/** Who may see lists, status and View Task, and who may run doctor and help. */

import type { Bot } from '../bot.ts';
import { channel } from '../words/mrkdwn.ts';
import { notAllowedText } from '../words/why-refused.ts';

type ViewerRole = 'viewer' | 'member';

/** Why somebody may not look; a sentence. Administrators and people with an open request always may. */
export async function whyNotView(bot: Pick<Bot, 'world' | 'channel'>, person: string) {
  const denial = await findDenial(bot, person, 'viewer');
  return denial && notAllowedText(denial, channel(bot.channel));
}

/** Checks a command or click that only reads. A denial is logged, and its message is returned. */
export async function authorizeViewer(
  bot: Pick<Bot, 'world' | 'channel' | 'log'>,
  person: string,
  what: string,
  role: ViewerRole = 'viewer',
) {
  const denial = await findDenial(bot, person, role);
  if (denial === undefined) return undefined;
  bot.log.warn('refused', { person, what, why: denial });
  return notAllowedText(denial, channel(bot.channel));
}

async function findDenial({ world }: Pick<Bot, 'world'>, person: string, role: ViewerRole) {
  if (world.admins.includes(person)) return undefined;
  const because = await world.people.whyNot(person, role);
  // `doctor` must also work when Slack does not say who this is: it finds out why.
  if (because === undefined || (role === 'member' && because === 'unknown')) return undefined;
  const active = await world.store.active();
  const isRequester = active.some(({ request }) => request.spec.requester === person);
  return isRequester ? undefined : because;
}
