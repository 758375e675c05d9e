/** Who may decide what, what they are told first, and how long a request waits for them. */
import { HOUR, MINUTE } from '../virtual-time.ts';
import type { Entry } from '../world/journal.ts';
import { USER_IDS } from '../world/slack.ts';
import type { World } from '../world/world.ts';
import {
  hadOcpFault,
  hadOnly,
  isKnownOcp,
  isRefusal,
  listDownOcps,
  listEvents,
  listRequestEntries,
} from './history.ts';
import type { ShownSubject, Subject } from './subject.ts';

type Click = Entry<'click'>;

const ROLE_DENIALS = ['own-request', 'not-in-channel', 'not-full-member', 'not-on-allowlist'];

/** Requirement 13: only another member of the channel approves. Operators include the requester and the administrators. */
export function enforcesPermissions(
  { user, button, result, clickedAt }: Click,
  _subject: Subject,
  { faults }: World,
): boolean {
  const isReview = button === 'approve' || button === 'reject';
  if (user === 'stranger' || (isReview && user !== 'approver' && user !== 'nominee'))
    return result !== 'done';
  const isRequesterGone = faults
    .list('slack')
    .some(({ mode, from }) => mode === 'requester-deactivated' && from < clickedAt);
  return isRequesterGone && button === 'approve' ? result !== 'done' : !ROLE_DENIALS.includes(result);
}

/** Guarantee 5: a click that Moveout has confirmed is stored. */
export function storesAcceptedClicks(
  { result, button, user, clickedAt }: Click,
  subject: Subject,
  world: World,
) {
  // A second approval by the same user changes nothing.
  const since = button === 'approve' ? 0 : clickedAt;
  const isStored = listRequestEntries(subject, world).some(
    ({ at, event }) => at >= since && event.actor === USER_IDS[user],
  );
  return result !== 'done' || isStored;
}

/** Nothing that a stranger does is stored, and no one approves twice. */
export function storesOnlyPermittedDecisions({ event, request }: Entry<'event'>): boolean {
  const approvers = request.approvals.map(({ user }) => user);
  return event.actor !== USER_IDS.stranger && new Set(approvers).size === approvers.length;
}

/** The confirmation names the OCP that may have an unmanaged cluster by now if it is down, and none that responds. */
export function namesUnreachableOcps(click: Click, subject: Subject, world: World): boolean {
  const { waivedOcps, clickedAt, result, button } = click;
  if (!hadOnly(world, isRefusal, 'fail-task')) return true;
  if (!waivedOcps.every((ocp) => hadOcpFault(world, clickedAt, { ocp }))) return false;
  const decision = listEvents(subject, world, 'recovery-chosen').find(({ at }) => at > clickedAt);
  const isUnmanaged = subject.migration.knownLocations[subject.key] === 'none';
  if (
    result !== 'done' ||
    decision === undefined ||
    !isUnmanaged ||
    subject.migration.destination === 'none' ||
    button === 'retry-blocked'
  )
    return true;
  const receiver = subject.migration.destination === 'source' ? 'hz' : 'sh';
  const isRetryingMoveOut = subject.migration.operation.kind !== 'none';
  return (
    isRetryingMoveOut ||
    listDownOcps(world, clickedAt).every(
      (ocp) => ocp === receiver || waivedOcps.includes(ocp) || !isKnownOcp(ocp, subject, world),
    )
  );
}

/** Returns how long ago, by the wall clock, a request's approval closed or its migrations expired. */
function getOverdueMs({ request }: Subject, { bot }: World, wasApproved: boolean): number {
  const { spec, approvals, requestedAt } = request;
  const closesAt =
    spec.start.kind === 'at' ? Date.parse(spec.start.at) + 2 * HOUR : Date.parse(requestedAt) + HOUR;
  const expiresAt = Date.parse(approvals.at(-1)?.at ?? '') + 30 * 24 * HOUR;
  return bot.clock.now().getTime() - (wasApproved ? expiresAt : closesAt);
}

/** A request is approved only before its deadline, and expires only after it. */
export function respectsDeadlines({ event }: Entry<'event'>, subject: Subject, world: World): boolean {
  if (!hadOnly(world, 'slack', 'restart')) return true;
  if (event.type === 'approved') return getOverdueMs(subject, world, false) < 0;
  return (
    event.type !== 'closed' ||
    event.outcome !== 'expired' ||
    getOverdueMs(subject, world, subject.request.isApproved) >= 0
  );
}

/** A request expires once its approval has closed, and so do migrations that have not started 30 days after it. */
export function expiresOnTime(subject: ShownSubject, world: World): boolean {
  const isWaiting = subject.shown.phase === 'queued' || subject.shown.phase === 'blocked';
  return (
    !isWaiting ||
    world.faults.list('storage').length > 0 ||
    getOverdueMs(subject, world, subject.request.isApproved) < 0
  );
}

/** If approval is still missing after 15 minutes, the approvers are reminded, once. */
export function remindsApproversOnce(subject: ShownSubject, world: World): boolean {
  const { requestedAt } = subject.request;
  const getAgeMs = (time: number) => time - Date.parse(requestedAt);
  const [reminder, ...others] = listEvents(subject, world, 'reminded');
  if (reminder !== undefined)
    return others.length === 0 && getAgeMs(Date.parse(reminder.event.at)) >= 15 * MINUTE;
  const isDue =
    subject.status.phase === 'awaiting-approval' && getAgeMs(world.bot.clock.now().getTime()) > 15 * MINUTE;
  return !isDue || world.faults.list('storage').length > 0;
}
