/** Guarantees 5 and 6: what is stored reaches Slack, and whoever is needed is mentioned. */
import { isDeepStrictEqual } from 'node:util';
import type { RequestEvent } from '../../../src/domain/request/events.ts';
import { HOUR, MINUTE, now, SECOND } from '../virtual-time.ts';
import type { Entry } from '../world/journal.ts';
import { listTasks } from '../world/presence.ts';
import { ADMIN, APPROVER, REQUESTER } from '../world/slack.ts';
import type { World } from '../world/world.ts';
import {
  findLastPosition,
  getIdleMs,
  isEmptyListUnconfirmed,
  listEvents,
  listPosts,
  mayRepeatMessages,
  wasClockSet,
  wasRedirected,
} from './history.ts';
import type { ShownSubject, Subject } from './subject.ts';

type Post = Entry<'post'>;

const isAlertFor = ({ topic }: Post, index: number) =>
  topic?.kind === 'alert' && topic.migrationIndex === index;
const isAllClearFor = ({ topic }: Post, index: number) =>
  topic?.kind === 'all-clear' && topic.migrations.includes(index);

/** Finds the migration's latest alert, unless an all-clear or a decision has followed it. */
function findOpenAlert(subject: Subject, world: World): Post | undefined {
  const { index } = subject;
  const last = listPosts(subject, world).findLast(
    (post) =>
      isAlertFor(post, index) ||
      isAllClearFor(post, index) ||
      (post.place === 'direct' && wasRedirected(world)),
  );
  const isDecided = findLastPosition(subject, world, 'recovery-chosen') > (last?.position ?? -1);
  return last?.topic?.kind === 'all-clear' || isDecided ? undefined : last;
}

/** If no OCP manages a cluster and none is working on it, someone has been told. */
export function alertsAboutUnmanagedCluster(subject: Subject, world: World): boolean {
  const { request, migration, managers, states } = subject;
  if (migration.outcome !== undefined || request.spec.target === undefined || managers.length > 0)
    return true;
  const isAlertUnderWay = (listEvents(subject, world, 'stalled').at(-1)?.at ?? 0) > now() - 5 * SECOND;
  if (isAlertUnderWay || isEmptyListUnconfirmed(subject, world)) return true;
  const tasks = migration.clusters.flatMap((key) => listTasks(states, key));
  return tasks.some(({ status }) => status === 'RUNNING') || findOpenAlert(subject, world) !== undefined;
}

/** A stalled migration has an alert, and a blocked one has its own or shares another's. */
export function alertsAboutStall(subject: ShownSubject, world: World): boolean {
  const { phase } = subject.shown;
  if ((phase !== 'stalled' && phase !== 'blocked') || findOpenAlert(subject, world) !== undefined)
    return true;
  const isOthersAlert = ({ topic }: Post) =>
    topic?.kind === 'alert' && topic.state === 'blocked' && topic.migrationIndex !== subject.index;
  return phase === 'blocked' && listPosts(subject, world).some(isOthersAlert);
}

/** A subtask that has run for over 30 minutes has an alert. */
export function alertsAboutSlowSubtask(subject: Subject, world: World): boolean {
  const { operation, outcome } = subject.migration;
  const task =
    operation.kind === 'task' && listTasks(subject.states, subject.key).find(({ id }) => id === operation.id);
  if (outcome !== undefined || !task || task.status !== 'RUNNING') return true;
  // A restart resets the subtask's timer.
  const watchedMs = Math.min(
    getIdleMs(subject, world),
    now() - (world.journal.list('process').at(-1)?.at ?? 0),
  );
  return (
    watchedMs < 32 * MINUTE ||
    world.faults.list('ocp', 0).length > 0 ||
    findOpenAlert(subject, world) !== undefined
  );
}

/** A request that waits for an operator mentions the administrators after 15 minutes, and then hourly. */
export function remindsAboutStall(subject: ShownSubject, world: World): boolean {
  const { phase, pause } = subject.status;
  const isWaiting =
    phase === 'needs-attention' ||
    (phase === 'paused' && ['downtime', 'after-failure'].includes(pause?.reason ?? ''));
  if (!isWaiting || getIdleMs(subject, world) < 15 * MINUTE) return true;
  return (
    wasClockSet(world) ||
    listPosts(subject, world).some(({ at, notified }) => notified.includes(ADMIN) && now() - at < HOUR)
  );
}

/** Guarantee 6: no alert about a stall goes to one person alone. */
export function mentionsEveryoneInAlerts({ topic, notified }: Post): boolean {
  if (topic?.kind !== 'alert' || topic.state === 'blocked') return true;
  return notified.includes(REQUESTER) && notified.includes(APPROVER);
}

/** The thread mentions no one for a migration that simply succeeded, or for a routine step. */
export function mentionsOnlyWhenNeeded(
  { topic, notified, requestId }: Post,
  _subject: Subject,
  world: World,
): boolean {
  if (topic?.kind !== 'event' || !notified.includes(REQUESTER)) return true;
  const entry = world.journal
    .list('event')
    .find(({ request }) => request.id === requestId && request.seq === topic.seq);
  if (entry === undefined || entry.request.endedAt !== undefined || entry.request.isPaused) return true;
  // The end of a night is announced with the next start.
  return (
    entry.event.type === 'scheduled' || (entry.event.type === 'ended' && entry.event.outcome !== 'migrated')
  );
}

/** An alert is repeated only if something has happened since, or as a reminder. */
export function repeatsAlertsSparingly(post: Post, subject: Subject, world: World): boolean {
  if (post.topic?.kind !== 'alert' || wasClockSet(world)) return true;
  const same = listPosts(subject, world).filter(
    (other) => other !== post && isDeepStrictEqual(other.topic, post.topic),
  );
  const previous = same.at(-1);
  if (
    previous === undefined ||
    mayRepeatMessages(world, previous.at) ||
    getIdleMs(subject, world) < post.at - previous.at + MINUTE
  )
    return true;
  return post.at - previous.at >= (previous.notified.includes(ADMIN) ? 59 : 1) * MINUTE;
}

/** Each event is reported once, unless something made Moveout lose track. */
export function postsEachReplyOnce(post: Post, subject: Subject, world: World): boolean {
  const previous = listPosts(subject, world).findLast(
    (other) => other !== post && other.text === post.text && isDeepStrictEqual(other.topic, post.topic),
  );
  return post.topic?.kind !== 'event' || previous === undefined || mayRepeatMessages(world, previous.at);
}

/** A request has one card, unless that was deleted or Moveout lost track of it. */
export function postsOneCard(post: Post, subject: Subject, world: World): boolean {
  const previous = listPosts(subject, world).findLast((other) => other !== post && other.place === 'card');
  return post.place !== 'card' || previous === undefined || mayRepeatMessages(world, previous.at);
}

/** An all-clear answers an alert, and the migration has not been stalled all along. */
export function clearsOnlyEndedAlerts(post: Post, subject: Subject, world: World): boolean {
  if (post.topic?.kind !== 'all-clear') return true;
  const { index, migration } = subject;
  const posts = listPosts(subject, world);
  const hasAlert =
    posts.filter((other) => isAlertFor(other, index)).length >=
    posts.filter((other) => isAllClearFor(other, index)).length;
  const isStillStalled = migration.stallReason !== undefined && getIdleMs(subject, world) > MINUTE;
  return (hasAlert && !isStillStalled) || mayRepeatMessages(world);
}

/** Every alert is followed by an all-clear or a decision, unless the migration ended without recovering. */
export function answersEveryAlert(subject: ShownSubject, world: World): boolean {
  const { migration, status, index } = subject;
  if (migration.outcome === 'not-migrated' || migration.outcome === 'handed-off' || wasRedirected(world))
    return true;
  if (
    status.problems.some(({ migrationIndex }) => migrationIndex === index) ||
    subject.shown.phase === 'queued'
  )
    return true;
  // The call that is under way may still fail in the same way.
  const alert = migration.operation.kind === 'sent' ? undefined : findOpenAlert(subject, world);
  const decisionSeqs = listEvents(subject, world, 'recovery-chosen').map(({ request }) => request.seq);
  const isDecisionPost = ({ topic }: Post) => topic?.kind === 'event' && decisionSeqs.includes(topic.seq);
  return (
    alert === undefined ||
    listPosts(subject, world).some((post) => post.position > alert.position && isDecisionPost(post))
  );
}

const ANNOUNCED_EVENTS: readonly RequestEvent['type'][] = [
  'requested',
  'reminded',
  'approved',
  'scheduled',
  'hosts-retained',
  'paused',
  'resumed',
  'recovery-chosen',
];

/** Guarantee 5: each decision, each new start time and the end of the request is in the thread or a direct message. */
export function announcesEvents(subject: Subject, world: World): boolean {
  const posts = listPosts(subject, world);
  const end = world.journal
    .list('event')
    .find(({ request }) => request.id === subject.request.id && request.endedAt);
  return [...listEvents(subject, world, ...ANNOUNCED_EVENTS), ...(end ? [end] : [])].every(
    ({ request, position }) =>
      posts.some((post) => {
        if (post.place === 'direct') return post.position > position && wasRedirected(world);
        return post.topic?.kind === 'event' && post.topic.seq === request.seq;
      }),
  );
}

/** If approval is still missing after 15 minutes, the approvers are reminded, once. */
export function remindsApproversOnce(subject: ShownSubject, world: World): boolean {
  const count = listEvents(subject, world, 'reminded').length;
  const isDue =
    subject.status.phase === 'awaiting-approval' &&
    world.bot.clock.now().getTime() - Date.parse(subject.request.requestedAt) > 15 * MINUTE;
  return count === 1 || (count === 0 && (!isDue || world.faults.list('storage').length > 0));
}

/** Guarantee 5: a click that Moveout has confirmed is stored. */
export function storesAcceptedClicks(
  { result, button, clickedAt, requestId }: Entry<'click'>,
  _subject: Subject,
  world: World,
) {
  const isStored = world.journal
    .list('event')
    .some(
      (entry) => entry.requestId === requestId && entry.at >= clickedAt && entry.event.actor === APPROVER,
    );
  // A second approval by the same user changes nothing.
  return result !== 'done' || isStored || button === 'approve';
}

/** Requirement 19: open follow-ups are reported at 09:00, once. */
export function remindsAboutFollowUps(subject: ShownSubject, world: World): boolean {
  const morning = world.journal.list('phase').at(-1)?.position ?? 0;
  const { followUps, endedAt } = subject.status;
  const reminders = listPosts(subject, world).filter(
    ({ position, notified }) => position > morning && notified.includes(ADMIN),
  );
  return endedAt === undefined || reminders.length === Math.min(followUps.length, 1);
}

/** The all-clear for a stall waits until it has been gone for a minute, or the migration has ended. */
export function waitsBeforeAllClear(post: Post, subject: Subject, world: World): boolean {
  if (post.topic?.kind !== 'all-clear' || subject.migration.outcome !== undefined || wasClockSet(world))
    return true;
  const alert = listPosts(subject, world).findLast((other) => isAlertFor(other, subject.index));
  const stall = listEvents(subject, world, 'stalled', 'operation-rejected').findLast(
    ({ at }) => at < (alert?.at ?? 0),
  );
  const recovery = listEvents(subject, world, 'stall-cleared').find(
    ({ position }) => position > (stall?.position ?? 0),
  );
  const isStallAlert = alert?.topic?.kind === 'alert' && alert.topic.state !== 'delayed';
  return !isStallAlert || mayRepeatMessages(world, stall?.at) || now() - (recovery?.at ?? 0) >= MINUTE;
}
