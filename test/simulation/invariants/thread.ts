/** Guarantees 5 and 6: what is stored reaches Slack, and whoever is needed is mentioned. */

import { isDeepStrictEqual } from 'node:util';
import {
  hasEndedByAbort,
  hasSucceeded,
  isInProgress,
  isReadyToStart,
} from '../../../src/domain/migration/migration.ts';
import type { RequestEvent } from '../../../src/domain/request/events.ts';
import type { OcpFault } from '../scenario.ts';
import { OCP_BY_ROLE, START_TIME } from '../scenario.ts';
import { HOUR, MINUTE, now, SECOND } from '../virtual-time.ts';
import type { Entry } from '../world/journal.ts';
import { listTasks } from '../world/presence.ts';
import { ADMIN, NOMINEE, REQUESTER } from '../world/slack.ts';
import type { World } from '../world/world.ts';
import {
  findLastPosition,
  getIdleMs,
  hadOcpFault,
  hadOnly,
  hadStep,
  hasReached,
  isEmptyListUnconfirmed,
  isRefusal,
  listDownOcps,
  listEvents,
  listOperators,
  listPosts,
  listRequestEntries,
  listStalls,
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

/** An alert that follows an all-clear is about a new problem. */
function listPostsSinceAllClear(subject: Subject, world: World): Post[] {
  const posts = listPosts(subject, world);
  return posts.slice(posts.findLastIndex((post) => isAllClearFor(post, subject.index)) + 1);
}

/** Lists the migration's alerts that no all-clear has followed. */
export function listAlertsSinceAllClear(subject: Subject, world: World): Post[] {
  return listPostsSinceAllClear(subject, world).filter((post) => isAlertFor(post, subject.index));
}

/** Finds the migration's latest alert, unless an all-clear or a decision has followed it. */
export function findOpenAlert(subject: Subject, world: World): Post | undefined {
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
export function alertsAboutUnmanagedCluster(subject: ShownSubject, world: World): boolean {
  const { request, migration, managers, states } = subject;
  if (migration.outcome !== undefined || request.spec.target === undefined || managers.length > 0)
    return true;
  // A cluster is observed from its approval on. Until Moveout has sent its move-out or can see it gone, the watchdog
  // does not cover it, and `stallsAfterFiveMinutes` applies once it is its turn.
  if (!request.isApproved || (isReadyToStart(migration) && mayHideSourceList(world))) return true;
  const isAlertUnderWay = (listEvents(subject, world, 'stalled').at(-1)?.at ?? 0) > now() - 5 * SECOND;
  if (isAlertUnderWay || isEmptyListUnconfirmed(subject, world)) return true;
  const tasks = migration.clusters.flatMap((key) => listTasks(states, key));
  return tasks.some(({ status }) => status === 'RUNNING') || findOpenAlert(subject, world) !== undefined;
}

/** Whether the source has a fault, other than one that leaves its lists of clusters and hosts readable. */
function mayHideSourceList(world: World): boolean {
  const faults = world.faults.list('ocp').filter(({ ocp }) => ocp === 'hz');
  const isHarmless = ({ mode, scope }: OcpFault) =>
    mode !== 'login-rejected' &&
    scope !== undefined &&
    ['writes', 'backups', 'precheck', 'delete-hosts'].includes(scope);
  return hadOcpFault(world, now(), { ocp: 'hz' }) && !(faults.length > 0 && faults.every(isHarmless));
}

/** A stalled migration has an alert, and a blocked one has its own or shares another's. */
export function alertsAboutStall(subject: ShownSubject, world: World): boolean {
  const { phase } = subject.shown;
  if ((phase !== 'stalled' && phase !== 'blocked') || findOpenAlert(subject, world) !== undefined)
    return true;
  const blockedAt = listStalls(subject, world)[0]?.at ?? 0;
  const isOthersAlert = ({ topic, at }: Post) =>
    topic?.kind === 'alert' &&
    topic.state === 'blocked' &&
    topic.migrationIndex !== subject.index &&
    at > blockedAt - 6 * MINUTE;
  return phase === 'blocked' && listPosts(subject, world).some(isOthersAlert);
}

/** A subtask that has run for over 30 minutes has an alert, which is repeated hourly. */
export function alertsAboutSlowSubtask(subject: Subject, world: World): boolean {
  const { operation, outcome } = subject.migration;
  const task =
    operation.kind === 'task' && listTasks(subject.states, subject.key).find(({ id }) => id === operation.id);
  if (outcome !== undefined || !task || task.status !== 'RUNNING') return true;
  const starts = task.subtasks.flatMap(({ startTime }) => (startTime ? Date.parse(startTime) : []));
  // A restart resets the subtask's timer.
  const watchedMs = Math.min(
    Date.parse(START_TIME) + now() - Math.max(...starts),
    getIdleMs(subject, world),
    now() - (world.journal.list('process').at(-1)?.at ?? 0),
  );
  return (
    watchedMs < 32 * MINUTE ||
    world.faults.list('ocp', 0).length > 0 ||
    (findOpenAlert(subject, world)?.at ?? Number.NEGATIVE_INFINITY) > now() - HOUR
  );
}

/** A request that waits for an operator mentions the administrators after 15 minutes, and then hourly. */
export function remindsAboutStall(subject: ShownSubject, world: World): boolean {
  const { phase, pause } = subject.status;
  const isWaiting =
    phase === 'needs-attention' ||
    (phase === 'paused' && ['downtime', 'after-failure'].includes(pause?.reason ?? ''));
  if (!isWaiting || getIdleMs(subject, world) < 15 * MINUTE) return true;
  // The 15 minutes count from the alert, which may have been posted late.
  const alert = listPosts(subject, world).findLast(
    ({ topic }) => topic?.kind === 'alert' && topic.state !== 'delayed',
  );
  if (alert !== undefined && now() - alert.at < 15 * MINUTE) return true;
  // A decision ends a wait, so the reminders for it do not count for the next one.
  const decidedAt =
    listRequestEntries(subject, world).findLast(
      ({ event }) =>
        ['recovery-chosen', 'resumed'].includes(event.type) && hadOnly(world, 'fail-task', 'repair'),
    )?.at ?? 0;
  const since = Math.max(decidedAt, now() - HOUR);
  return (
    wasClockSet(world) ||
    listPosts(subject, world).some(({ at, notified }) => notified.includes(ADMIN) && at > since)
  );
}

/** Guarantee 6: no alert goes to one person alone. Migrations that are blocked alike within five minutes share a mention. */
export function mentionsEveryoneInAlerts(post: Post, subject: Subject, world: World): boolean {
  const { topic, notified } = post;
  if (topic?.kind !== 'alert') return true;
  const similar = listPosts(subject, world).filter(
    (other) =>
      other.topic?.kind === 'alert' &&
      other.topic.state === 'blocked' &&
      other.topic.code === topic.code &&
      other.topic.migrationIndex !== subject.index,
  );
  if (topic.state !== 'blocked' || similar.length === 0 || notified.includes(ADMIN))
    return mentionsOperators(post, subject);
  if (!hadOnly(world, 'change', 'slow-subtask') || hadStep(world, 'click') || hasReached(world, 'healed'))
    return true;
  const sharesMention = similar.some(({ at }) => at > now() - 5 * MINUTE);
  return sharesMention ? !mentionsOperators(post, subject) : mentionsOperators(post, subject);
}

/** Whether a post mentions the requester and everyone who approved, and no one who was only asked to. */
function mentionsOperators({ notified }: Post, subject: Subject): boolean {
  const operators = listOperators(subject);
  return (
    operators.every((user) => notified.includes(user)) &&
    (operators.includes(NOMINEE) || !notified.includes(NOMINEE))
  );
}

/** Apart from follow-ups, the administrators are mentioned only after 15 minutes of waiting, or an hour of a delay. */
export function sparesAdministrators(post: Post, subject: Subject, world: World): boolean {
  const { topic, notified, place } = post;
  const isAboutFollowUp = topic?.kind === 'daily-reminder' || topic?.kind === 'managed-twice';
  if (place !== 'thread' || isAboutFollowUp || wasClockSet(world) || hadStep(world, 'bug')) return true;
  if (topic?.kind === 'alert' && topic.state === 'delayed') {
    const isRepeat = listPostsSinceAllClear(subject, world).some(
      (other) => isDeepStrictEqual(other.topic, topic) && other.at < now() - 59 * MINUTE,
    );
    return !hadOnly(world, 'slow-subtask') || notified.includes(ADMIN) === isRepeat;
  }
  const hasWaited = listRequestEntries(subject, world).some(
    ({ event, at }) => at < now() - 14.9 * MINUTE && WAITING_EVENTS.includes(event.type),
  );
  const hasDecided = listRequestEntries(subject, world).some(({ event }) => event.actor === ADMIN);
  return hasWaited || hasDecided || !notified.includes(ADMIN);
}

/** While nothing happens, the reminders are an hour apart. */
export function remindsHourly(post: Post, subject: Subject, world: World): boolean {
  const isReminder = ({ place, notified, topic }: Post) =>
    place === 'thread' && topic === undefined && notified.includes(ADMIN);
  const previous = listPosts(subject, world).findLast((other) => other !== post && isReminder(other));
  if (
    !isReminder(post) ||
    previous === undefined ||
    wasClockSet(world) ||
    mayRepeatMessages(world, previous.at)
  )
    return true;
  return now() - previous.at >= Math.min(59 * MINUTE, getIdleMs(subject, world));
}

const WAITING_EVENTS: readonly RequestEvent['type'][] = [
  'stalled',
  'operation-rejected',
  'operation-rolled-back',
  'paused',
  'ended',
];

/** Whoever was mentioned in an alert is mentioned in its all-clear. */
export function mentionsEveryoneInAllClears(post: Post, subject: Subject, world: World): boolean {
  if (post.topic?.kind !== 'all-clear' || mayRepeatMessages(world)) return true;
  const alert = listPosts(subject, world).findLast((other) => isAlertFor(other, subject.index));
  return !alert?.notified.includes(REQUESTER) || mentionsOperators(post, subject);
}

/** The approvers are asked to approve. The operators are mentioned for a pause, the end of a night and the end of the request. */
export function mentionsWhoeverIsNeeded(subject: ShownSubject, world: World): boolean {
  if (wasRedirected(world)) return true;
  const posts = listPosts(subject, world);
  const entries = listRequestEntries(subject, world);
  return entries.every(({ event, request }, position) => {
    const before = entries[position - 1]?.request;
    const replies = posts.filter(({ topic }) => topic?.kind === 'event' && topic.seq === request.seq);
    if (event.type === 'requested' || event.type === 'reminded')
      return replies.some(({ notified }) => notified.includes(NOMINEE));
    const isIdle = !request.migrations.some(isInProgress);
    const pauses =
      request.paused !== undefined &&
      before?.paused === undefined &&
      isIdle &&
      (event.type === 'ended' || event.actor === 'moveout');
    const endsNight = event.type === 'scheduled' && request.migrations.some(hasSucceeded);
    const ends = request.endedAt !== undefined && before?.endedAt === undefined;
    return (
      !(pauses || endsNight || ends) ||
      replies.some((reply) => mentionsOperators(reply, { ...subject, request }))
    );
  });
}

/** A problem that recurs before its all-clear mentions no one again, until the reminder is due. */
export function alertsOncePerEpisode(post: Post, subject: Subject, world: World): boolean {
  if (post.topic?.kind !== 'alert' || post.notified.includes(ADMIN) || !hadOnly(world, isRefusal, 'change'))
    return true;
  const previous = listPosts(subject, world).findLast(
    (other) => other !== post && (isAlertFor(other, subject.index) || isAllClearFor(other, subject.index)),
  );
  const since = previous?.at ?? 0;
  const hasChanged = listEvents(
    subject,
    world,
    'recovery-chosen',
    'operation-accepted',
    'operation-confirmed',
  ).some(({ at }) => at > since - 5 * SECOND);
  return hasChanged || !isDeepStrictEqual(previous?.topic, post.topic);
}

/** Only a lasting problem gets an alert: an outage that has not stalled the migration yet mentions no one. */
export function sparesBriefOutages({ topic }: Post): boolean {
  return (
    topic?.kind !== 'alert' ||
    topic.state !== 'delayed' ||
    !['ocp-unreachable', 'ocp-inconclusive', 'non-ocp-failure'].includes(topic.code)
  );
}

/** An internal error gets an alert and an all-clear. */
export function reportsInternalErrors(subject: ShownSubject, world: World): boolean {
  const failure = world.journal
    .list('log')
    .find(({ level, text }) => level === 'error' && text.includes(subject.request.id));
  if (failure === undefined || !hadOnly(world, 'bug', 'slow-subtask')) return true;
  const isAboutIt = ({ topic }: Post) =>
    topic === undefined ||
    (topic.kind === 'alert' && topic.code === 'internal-error') ||
    topic.kind === 'all-clear';
  const notices = listPosts(subject, world).filter(
    (post) => post.at > failure.at - SECOND && post.place === 'thread' && isAboutIt(post),
  );
  return notices.length === 2 && notices.every((notice) => mentionsOperators(notice, subject));
}

/** If the channel rejects messages, the requester, the approvers and the administrators get each of them once. */
export function redirectsToEveryone(subject: ShownSubject, world: World): boolean {
  if (!hadOnly(world, (action) => action.do === 'slack' && action.mode === 'channel-rejects', 'fail-task'))
    return true;
  const approvedAt = listEvents(subject, world, 'approved').at(-1)?.at ?? now();
  const direct = listPosts(subject, world).filter(
    ({ place, at }) => place === 'direct' && at > approvedAt + SECOND,
  );
  const expected = [...new Set([...listOperators(subject), NOMINEE, ADMIN])].toSorted();
  return direct.every(({ text, at }) => {
    const copies = direct.filter((other) => other.text === text && Math.abs(other.at - at) < 2 * MINUTE);
    const recipients = copies.flatMap(({ notified }) => notified);
    return hadStep(world, 'click') || isDeepStrictEqual(recipients.toSorted(), expected);
  });
}

/** The thread mentions no one for a migration that simply succeeded, or for a routine step. */
export function mentionsOnlyWhenNeeded({ topic, notified }: Post, subject: Subject, world: World): boolean {
  if (topic?.kind !== 'event' || !notified.includes(REQUESTER)) return true;
  const entry = listRequestEntries(subject, world).find(({ request }) => request.seq === topic.seq);
  // A decision names its user.
  if (
    entry === undefined ||
    entry.event.actor === REQUESTER ||
    entry.request.endedAt !== undefined ||
    entry.request.paused !== undefined
  )
    return true;
  // The end of a night is announced with the next start.
  return (
    entry.event.type === 'scheduled' || (entry.event.type === 'ended' && entry.event.outcome !== 'migrated')
  );
}

/** An alert is repeated only if something has happened since, or as a reminder. */
export function repeatsAlertsSparingly(post: Post, subject: Subject, world: World): boolean {
  if (post.topic?.kind !== 'alert' || wasClockSet(world)) return true;
  const previous = listPostsSinceAllClear(subject, world).findLast(
    (other) => other !== post && isAlertFor(other, subject.index),
  );
  if (
    previous === undefined ||
    !isDeepStrictEqual(previous.topic, post.topic) ||
    isAnsweredByDecision(previous, subject, world) ||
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

/** Whether the subtask that an alert called slow is still running. A restart makes the status forget that. */
function isStillSlow(alert: Post | undefined, { ocps }: World): boolean {
  return (
    alert?.topic?.kind === 'alert' && alert.topic.code === 'slow-subtask' && ocps.getChangeTime() < alert.at
  );
}

/** An all-clear answers an alert, and the migration has not been stalled all along. */
export function clearsOnlyEndedAlerts(post: Post, subject: Subject, world: World): boolean {
  if (post.topic?.kind !== 'all-clear') return true;
  const { index, migration } = subject;
  const posts = listPosts(subject, world);
  const hasAlert =
    posts.filter((other) => isAlertFor(other, index)).length >=
    posts.filter((other) => isAllClearFor(other, index)).length;
  const alert = posts.findLast((other) => isAlertFor(other, index));
  if (isStillSlow(alert, world) && migration.outcome === undefined) return false;
  const { operation, stallReason } = migration;
  const isDownAgain =
    operation.kind === 'task' &&
    listDownOcps(world, now() - 45 * SECOND).includes(OCP_BY_ROLE[operation.intent.ocp]);
  // A migration that is canceled while blocked keeps its stall, and the all-clear for storage waits with the closing message.
  const isAboutStorage =
    migration.outcome === 'not-migrated' &&
    world.faults.list('storage').length === 0 &&
    posts.some(
      ({ topic }) =>
        topic?.kind === 'alert' && topic.migrationIndex === index && topic.code === 'storage-failed',
    );
  const isStillStalled =
    (isDownAgain && hadOnly(world, isRefusal, 'slow-subtask')) ||
    (stallReason !== undefined && !isAboutStorage && getIdleMs(subject, world) > MINUTE);
  return (hasAlert && !isStillStalled) || mayRepeatMessages(world);
}

/** Every alert is followed by an all-clear or a decision, unless the migration ended without recovering. */
export function answersEveryAlert(subject: ShownSubject, world: World): boolean {
  const { migration, status, index } = subject;
  const isGivenUp = migration.outcome === 'not-migrated' || migration.outcome === 'handed-off';
  if (isGivenUp || hasEndedByAbort(migration) || wasRedirected(world)) return true;
  if (
    status.problems.some(({ migrationIndex }) => migrationIndex === index) ||
    subject.shown.phase === 'queued'
  )
    return true;
  // The call that is under way may still fail in the same way.
  const alert = migration.operation.kind === 'sent' ? undefined : findOpenAlert(subject, world);
  return (
    alert === undefined ||
    isStillSlow(alert, world) ||
    wasForgotten(alert, world) ||
    isClosingMessageWaiting(subject, world) ||
    isAnsweredByDecision(alert, subject, world)
  );
}

/** Whether the closing message, and any all-clear with it, waits for a location to be confirmed, which may take ten minutes. */
function isClosingMessageWaiting(subject: Subject, world: World): boolean {
  const { id, closed, endedAt } = subject.request;
  if (closed === undefined || endedAt === undefined || getIdleMs(subject, world) > 10 * MINUTE) return false;
  const { trackedClusters = [] } = world.bot.getEngine()?.listFollowUps() ?? {};
  return trackedClusters.some(({ cluster, isUnconfirmed }) => cluster.request === id && isUnconfirmed);
}

/** Goes by the order in the thread, because replies are posted late after a Slack outage. */
function isAnsweredByDecision(alert: Post, subject: Subject, world: World): boolean {
  const seqs = listEvents(subject, world, 'recovery-chosen').map(({ request }) => request.seq);
  return listPosts(subject, world).some(
    ({ position, topic }) => position > alert.position && topic?.kind === 'event' && seqs.includes(topic.seq),
  );
}

/** Whether Moveout was killed before it could store that it had posted an alert. The migration's result answers that one. */
function wasForgotten(alert: Post, { journal, faults }: World): boolean {
  const outage = faults
    .list('storage', alert.at)
    .find(({ from, mode }) => from <= alert.at && mode !== 'unacknowledged');
  const storedAt = outage === undefined ? alert.at + SECOND / 10 : outage.until + 20 * SECOND;
  return journal
    .list('process')
    .some(({ at, state }) => state === 'killed' && at >= alert.at - SECOND && at <= storedAt);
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
  'follow-up-decided',
];

/** Guarantee 5: each decision, each new start time and the end of the request is in the thread or a direct message. */
export function announcesEvents(subject: Subject, world: World): boolean {
  const posts = listPosts(subject, world);
  const end = listRequestEntries(subject, world).find(({ request }) => request.endedAt);
  const decisions = listEvents(subject, world, 'closed', 'ended').filter(
    ({ event }) => event.actor !== 'moveout',
  );
  return [...listEvents(subject, world, ...ANNOUNCED_EVENTS), ...decisions, ...(end ? [end] : [])].every(
    ({ request, position }) =>
      posts.some((post) => {
        if (post.place === 'direct') return post.position > position && wasRedirected(world);
        return post.topic?.kind === 'event' && post.topic.seq === request.seq;
      }),
  );
}

/** The all-clear for a stall waits until it has been gone for a minute, or the migration has ended. */
export function waitsBeforeAllClear(post: Post, subject: Subject, world: World): boolean {
  if (post.topic?.kind !== 'all-clear' || subject.migration.outcome !== undefined || wasClockSet(world))
    return true;
  const alert = listPosts(subject, world).findLast((other) => isAlertFor(other, subject.index));
  const stall = listStalls(subject, world).findLast(({ at }) => at < (alert?.at ?? 0));
  const recoveries = listEvents(subject, world, 'stall-cleared').filter(
    ({ position }) => position > (stall?.position ?? 0),
  );
  // A stall that recurs begins the minute again, unless the all-clear was already on its way.
  const recovery = recoveries.findLast(({ at }) => at < now() - 5 * SECOND) ?? recoveries[0];
  const recurrence = listEvents(subject, world, 'stalled').find(
    ({ position }) => position > (recovery?.position ?? Number.POSITIVE_INFINITY),
  );
  const goneMs = (recurrence?.at ?? now()) - (recovery?.at ?? 0);
  const isStallAlert = alert?.topic?.kind === 'alert' && alert.topic.state !== 'delayed';
  return !isStallAlert || mayRepeatMessages(world, stall?.at) || goneMs >= MINUTE;
}

/** The open alert of a stalled migration is about its current problem. */
export function alertsAboutCurrentProblem(subject: ShownSubject, world: World): boolean {
  const problem = subject.status.problems.find(
    ({ migrationIndex, state }) => migrationIndex === subject.index && state === 'stalled',
  );
  const { topic } = findOpenAlert(subject, world) ?? {};
  return (
    problem === undefined ||
    topic?.kind !== 'alert' ||
    topic.code === problem.code ||
    !hadOnly(world, 'fail-task', isRefusal)
  );
}
