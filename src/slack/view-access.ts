/** Access checks for commands and buttons that only read. */

import type { RoleDenial } from '../domain/actions/permissions.ts';
import type { ListenerContext } from './context.ts';
import { formatAccessDenied } from './text/errors.ts';
import { formatChannel } from './text/mrkdwn.ts';

type ViewerRole = 'viewer' | 'member';

/**
 * Returns the message that explains why a user may not view requests, or `undefined` if they may.
 *
 * Administrators and users with an active request always may.
 */
export async function checkViewAccess(slack: ListenerContext, userId: string) {
  const denial = await findViewDenial(slack, userId, 'viewer');
  return denial && formatAccessDenied(denial, formatChannel(slack.channel));
}

/**
 * Like {@link checkViewAccess}, but logs a denial of `action`. The `member` role also admits workspace
 * members outside the channel.
 */
export async function authorizeViewer(
  slack: ListenerContext,
  userId: string,
  action: string,
  role: ViewerRole = 'viewer',
) {
  const denial = await findViewDenial(slack, userId, role);
  return denial && reportAccessDenial(slack, userId, action, denial);
}

/** Logs that a user lacks the role for an action, and returns the message for them. */
export function reportAccessDenial(
  { log, channel }: ListenerContext,
  user: string,
  action: string,
  reason: RoleDenial,
): string {
  log.warn('denied', { user, action, reason });
  return formatAccessDenied(reason, formatChannel(channel));
}

async function findViewDenial({ engine, users, admins }: ListenerContext, userId: string, role: ViewerRole) {
  if (admins.includes(userId)) return undefined;
  const denial = await users.checkRole(userId, role);
  // `doctor` must still work when the user lookup fails, because it diagnoses that failure.
  const hasLookupFailed = denial === 'unknown' || denial === 'slack-app-misconfigured';
  if (denial === undefined || (role === 'member' && hasLookupFailed)) return undefined;
  return (await engine.loadActiveRequests()).some(({ spec }) => spec.requester === userId)
    ? undefined
    : denial;
}
