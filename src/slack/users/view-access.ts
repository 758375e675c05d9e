/** Who may see lists, status and View Task, and who may run doctor and help. */

import { formatChannel } from '../blocks/mrkdwn.ts';
import type { SlackContext } from '../context.ts';
import { formatAccessDenied } from '../messages/errors.ts';

type ViewerRole = 'viewer' | 'member';

/** Why somebody may not look; a sentence. Administrators and people with an open request always may. */
export async function checkViewAccess(bot: Pick<SlackContext, 'engine' | 'channel'>, person: string) {
  const denial = await findViewDenial(bot, person, 'viewer');
  return denial && formatAccessDenied(denial, formatChannel(bot.channel));
}

/** Checks a command or click that only reads. A denial is logged, and its message is returned. */
export async function authorizeViewer(
  bot: Pick<SlackContext, 'engine' | 'channel' | 'log'>,
  person: string,
  what: string,
  role: ViewerRole = 'viewer',
) {
  const denial = await findViewDenial(bot, person, role);
  if (denial === undefined) return undefined;
  bot.log.warn('refused', { person, what, why: denial });
  return formatAccessDenied(denial, formatChannel(bot.channel));
}

async function findViewDenial(
  { engine: world }: Pick<SlackContext, 'engine'>,
  person: string,
  role: ViewerRole,
) {
  if (world.admins.includes(person)) return undefined;
  const because = await world.users.checkRole(person, role);
  // `doctor` must also work when Slack does not say who this is: it finds out why.
  if (because === undefined || (role === 'member' && because === 'unknown')) return undefined;
  const active = await world.requestStore.listActive();
  const isRequester = active.some(({ request }) => request.spec.requester === person);
  return isRequester ? undefined : because;
}
