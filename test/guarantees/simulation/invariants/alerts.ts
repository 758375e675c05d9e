/** Guarantee 6: if Moveout cannot continue, it keeps alerting. */

import { isReadyToStart } from '../../../../src/domain/migration/migration.ts';
import { HOUR, MINUTE, now, SECOND } from '../../../support/system/virtual-time.ts';
import type { Entry } from '../../../support/world/journal.ts';
import { listTasks } from '../../../support/world/presence.ts';
import type { OcpFault } from '../../../support/world/scenario.ts';
import { ADMIN, type Message, readTopic } from '../../../support/world/slack.ts';
import type { World } from '../../../support/world/world.ts';
import {
  findLastPosition,
  getIdleMs,
  hadOcpFault,
  isEmptyListUnconfirmed,
  listEvents,
  listOperators,
  listPosts,
  listWrites,
  wasClockSet,
  wasRedirected,
} from './history.ts';
import type { ShownSubject, Subject } from './subject.ts';

const isAlertFor = ({ topic }: Entry<'post'>, index: number) =>
  topic?.kind === 'alert' && topic.migrationIndex === index;

const isAllClearFor = ({ topic }: Entry<'post'>, index: number) =>
  topic?.kind === 'all-clear' && topic.migrationIndexes.includes(index);

/** Finds the migration's latest alert, unless an all-clear or a decision has followed it. */
function findOpenAlert(subject: Subject, world: World): Entry<'post'> | undefined {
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
  if (migration.outcome !== undefined || request.spec.target === undefined || managers.length > 0) {
    return true;
  }
  // A cluster is observed from its approval on. Until Moveout has sent its move-out or can see it gone, the watchdog
  // does not cover it.
  if (!request.isApproved || (isReadyToStart(migration) && mayHideSourceList(world))) return true;
  const isAlertUnderWay = (listEvents(subject, world, 'stalled').at(-1)?.at ?? 0) > now() - 5 * SECOND;
  if (isAlertUnderWay || isEmptyListUnconfirmed(subject, world)) return true;
  const tasks = migration.clusters.flatMap((key) => listTasks(states, key));
  // A retried task may run and fail again between two samples, which are 20 seconds apart.
  const wasJustRetried = listWrites(migration.clusters, world, 'retry').some(
    ({ at, outcome }) => outcome === 'accepted' && at >= now() - 20 * SECOND,
  );
  return (
    wasJustRetried ||
    tasks.some(({ status }) => status === 'RUNNING') ||
    findOpenAlert(subject, world) !== undefined
  );
}

/** Whether the source has a fault, other than one that leaves its lists of clusters and hosts readable. */
function mayHideSourceList(world: World): boolean {
  const faults = world.faults.list('ocp').filter(({ ocp }) => ocp === 'hz');
  const isHarmless = ({ mode, endpoints }: OcpFault) =>
    mode !== 'login-rejected' &&
    endpoints !== undefined &&
    ['writes', 'backups', 'precheck', 'delete-hosts'].includes(endpoints);
  return hadOcpFault(world, now(), { ocp: 'hz' }) && !(faults.length > 0 && faults.every(isHarmless));
}

/** A stalled migration has an alert, and a blocked one has its own or shares another's. */
export function alertsAboutStall(subject: ShownSubject, world: World): boolean {
  const { phase } = subject.shown;
  if ((phase !== 'stalled' && phase !== 'blocked') || findOpenAlert(subject, world) !== undefined) {
    return true;
  }
  const isSharedAlert = (message: Message) => {
    const topic = readTopic(message);
    return message.requestId === subject.request.id && topic?.kind === 'alert' && topic.state === 'blocked';
  };
  // A closed alert has no topic.
  return phase === 'blocked' && world.slack.messages.some(isSharedAlert);
}

/** A request that waits for an operator mentions the administrators after 15 minutes, and then hourly. */
export function remindsAboutStall(subject: ShownSubject, world: World): boolean {
  const { phase, pause, unapprovedResults } = subject.status;
  const alertingPauses = ['downtime', 'after-failure'];
  if (unapprovedResults.length > 0) alertingPauses.push('unapproved-result');
  const isWaiting =
    phase === 'needs-attention' || (phase === 'paused' && alertingPauses.includes(pause?.reason ?? ''));
  if (!isWaiting || getIdleMs(subject, world) < 15 * MINUTE) return true;
  // The 15 minutes count from the alert, which may have been posted late. The alert about a pause differs from its
  // repeats in that it does not mention the administrators.
  const alert = listPosts(subject, world).findLast(({ topic, notified }) => {
    if (topic?.kind === 'alert') return topic.state !== 'delayed';
    return topic?.kind === 'pause' && phase === 'paused' && notified.length > 0 && !notified.includes(ADMIN);
  });
  if (alert !== undefined && now() - alert.at < 15 * MINUTE) return true;
  return (
    wasClockSet(world, alert?.at) ||
    listPosts(subject, world).some(({ at, notified }) => notified.includes(ADMIN) && at > now() - HOUR)
  );
}

/** No alert goes to one person alone. */
export function mentionsEveryoneInAlerts({ topic, notified }: Entry<'post'>, subject: Subject): boolean {
  return topic?.kind !== 'alert' || listOperators(subject).every((user) => notified.includes(user));
}
