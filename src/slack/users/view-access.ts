/** Who may see lists, status and View Task, and who may run doctor and help. */

import { formatChannel } from '../blocks/mrkdwn.ts';
import type { SlackContext } from '../context.ts';
import { formatAccessDenied } from '../messages/errors.ts';

type ViewerRole = 'viewer' | 'member';

/** Why somebody may not look; a sentence. Administrators and people with an open request always may. */
export async function checkViewAccess(slack: Pick<SlackContext, 'engine' | 'channel'>, userId: string) {
  const denial = await findViewDenial(slack, userId, 'viewer');
  return denial && formatAccessDenied(denial, formatChannel(slack.channel));
}

/** Checks a command or click that only reads. A denial is logged, and its message is returned. */
export async function authorizeViewer(
  slack: Pick<SlackContext, 'engine' | 'channel' | 'log'>,
  userId: string,
  action: string,
  role: ViewerRole = 'viewer',
) {
  const denial = await findViewDenial(slack, userId, role);
  if (denial === undefined) return undefined;
  slack.log.warn('refused', { person: userId, what: action, why: denial });
  return formatAccessDenied(denial, formatChannel(slack.channel));
}

async function findViewDenial({ engine }: Pick<SlackContext, 'engine'>, userId: string, role: ViewerRole) {
  if (engine.admins.includes(userId)) return undefined;
  const denial = await engine.users.checkRole(userId, role);
  // `doctor` must also work when Slack does not say who this is: it finds out why.
  if (denial === undefined || (role === 'member' && denial === 'unknown')) return undefined;
  const active = await engine.requestStore.listActive();
  const isRequester = active.some(({ request }) => request.spec.requester === userId);
  return isRequester ? undefined : denial;
}
