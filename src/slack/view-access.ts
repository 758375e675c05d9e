/** Access checks for commands and buttons that only read. */

import type { RoleDenial } from '../domain/actions/permissions.ts';
import type { ListenerContext } from './context.ts';
import { formatAccessDenied } from './text/errors.ts';
import { formatChannel } from './text/mrkdwn.ts';

/** A `viewer` may see requests. A `member` of the workspace needs no access to the channel. */
type ViewerRole = 'viewer' | 'member';

/**
 * Returns the message that explains why a user may not view requests, or `undefined` if they may.
 *
 * Administrators and users with an active request always may.
 */
export async function checkViewAccess(slack: ListenerContext, userId: string): Promise<string | undefined> {
  const denial = await findViewDenial(slack, userId, 'viewer');
  return denial && formatAccessDenied(denial, formatChannel(slack.channel));
}

/** Like {@link checkViewAccess}, but logs a denial of `action`. */
export async function authorizeViewer(
  slack: ListenerContext,
  userId: string,
  action: string,
  role: ViewerRole = 'viewer',
): Promise<string | undefined> {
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

/** Returns why a user lacks the role, or `undefined` if they have it or are admitted without it. */
async function findViewDenial(
  { engine, users, admins }: ListenerContext,
  userId: string,
  role: ViewerRole,
): Promise<RoleDenial | undefined> {
  if (admins.includes(userId)) return undefined;

  const denial = await users.checkRole(userId, role);
  if (denial === undefined) return undefined;

  // `doctor` must still work when the user lookup fails, because it diagnoses that failure.
  const hasLookupFailed = denial === 'unknown' || denial === 'slack-app-misconfigured';
  if (role === 'member' && hasLookupFailed) return undefined;

  const activeRequests = await engine.loadActiveRequests();
  const hasActiveRequest = activeRequests.some(({ spec }) => spec.requester === userId);
  return hasActiveRequest ? undefined : denial;
}
