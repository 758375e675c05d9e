/** Each approved first backup starts once, and what users are told about the backups is true. */
import { getClusterKey } from '../../../src/domain/cluster/cluster.ts';
import { forecastBackups } from '../../../src/domain/follow-up/backup-forecast.ts';
import { getClusterSpec } from '../../../src/domain/request/request.ts';
import { listClustersWithBackupsOff } from '../../../src/domain/status/status.ts';
import { type Action, START_TIME } from '../scenario.ts';
import { HOUR, now } from '../virtual-time.ts';
import type { Entry } from '../world/journal.ts';
import { getOwnerKey, getStorageUrl, listStrategies } from '../world/presence.ts';
import type { World } from '../world/world.ts';
import { listFollowUps } from './backups.ts';
import {
  hadOnly,
  hasReached,
  listOperators,
  listPosts,
  mayRepeatMessages,
  wasClockSet,
  wasRedirected,
} from './history.ts';
import type { ShownSubject, Subject } from './subject.ts';

/** Lists the true state of the first backup of each of the cluster's tenants that has a strategy in a V4.3.5 target. */
function listFirstBackups({ key, states }: Subject, { setup }: World) {
  const backups = setup.targetVersion === undefined ? (states.get('sh')?.backups ?? []) : [];
  return backups
    .filter((backup) => getOwnerKey(backup) === key && backup.tenantName)
    .map(({ newestBackup, failedBackup }) => {
      const end = newestBackup ?? failedBackup;
      if (end == null) return 'not-started';
      if (Date.parse(end) > Date.parse(START_TIME) + now()) return 'running';
      return newestBackup == null ? 'failed' : 'succeeded';
    });
}

function hasMigratedCalmly({ migration }: Subject, world: World): boolean {
  return (
    migration.outcome === 'migrated' &&
    hadOnly(world, 'fail-task', 'restart') &&
    world.journal.list('console').length === 0
  );
}

/** No backup is asked for twice, whatever became of the first call. */
export function startsEachBackupOnce(write: Entry<'write'>, _subject: Subject, { journal }: World): boolean {
  const isSame = ({ ocp, path }: Entry<'write'>) => ocp === write.ocp && path === write.path;
  return write.call !== 'backupNow' || journal.list('write').filter(isSame).length === 1;
}

/** A backup starts only with approval, in a target that needs it, and in the storage of a strategy there. */
export function startsOnlyApprovedBackups(
  { call, ocp, body }: Entry<'write'>,
  { key, request, states }: Subject,
  { setup }: World,
): boolean {
  if (call !== 'backupNow') return true;
  const isApproved =
    request.isApproved && request.spec.startsFirstBackups === true && ocp === request.spec.target;
  const hasStorage = listStrategies(states.get(ocp), key).some(
    ({ storageUrl }) => storageUrl === getStorageUrl(body),
  );
  return isApproved && hasStorage && setup.targetVersion === undefined;
}

/** Each approved backup has started when the migration ends, even if its call could not be sent for almost five minutes. */
export function startsApprovedBackups({ event }: Entry<'event'>, subject: Subject, world: World): boolean {
  const isUnsent = (action: Action) =>
    action.do === 'ocp' &&
    action.scope === 'first-backups' &&
    action.seconds < 280 &&
    ['refused', 'throttled'].includes(action.mode);
  const isDue =
    event.type === 'ended' && event.outcome === 'migrated' && subject.request.spec.startsFirstBackups;
  return (
    !isDue ||
    !hadOnly(world, 'fail-task', isUnsent) ||
    !listFirstBackups(subject, world).includes('not-started')
  );
}

/** A first backup that no one has asked for is shown as needed. */
export function showsDueBackups(subject: ShownSubject, world: World): boolean {
  if (!hasMigratedCalmly(subject, world) || subject.request.spec.startsFirstBackups) return true;
  const isShown = listFollowUps(subject).some(({ kind }) => kind === 'first-backup');
  return isShown === listFirstBackups(subject, world).includes('not-started');
}

/** A first backup is pending while it runs, is needed again once it has failed, and is no follow-up once it has succeeded. */
export function followsStartedBackups(subject: ShownSubject, world: World): boolean {
  const states = listFirstBackups(subject, world);
  if (!hasMigratedCalmly(subject, world) || states.includes('not-started')) return true;
  const isPending = subject.status.pendingBackups.some(
    ({ cluster }) => getClusterKey(cluster) === subject.key,
  );
  const isNeeded = listFollowUps(subject).some(({ kind }) => kind === 'first-backup');
  return isPending === states.includes('running') && isNeeded === states.includes('failed');
}

/** Whatever has gone wrong, a tenant that has had no first backup by the morning is a follow-up. */
export function showsMissingFirstBackups(subject: ShownSubject, world: World): boolean {
  const isBackedUp = listFirstBackups(subject, world).every((state) => state === 'succeeded');
  return (
    isBackedUp ||
    subject.managers.length !== 1 ||
    listFollowUps(subject).some(({ kind }) => kind === 'first-backup')
  );
}

/** The clusters that need manual work are those that the approvers were told about, unless OCP rejects or fails a backup. */
export function forecastsBackupsTruly(subject: ShownSubject, world: World): boolean {
  const { key, migration, request } = subject;
  const wasRejected = world.journal
    .list('write')
    .some(
      ({ call, cluster, outcome }) => call === 'backupStrategy' && cluster === key && outcome === 'rejected',
    );
  if (
    migration.outcome !== 'migrated' ||
    !hadOnly(world, 'fail-task') ||
    wasRejected ||
    world.setup.hasFailingBackups
  )
    return true;
  const isManual = forecastBackups(getClusterSpec(migration, key), request.spec) === 'manual';
  return isManual === listFollowUps(subject).some((followUp) => 'strategy' in followUp);
}

/** `/moveout status hz` does not allow the shutdown before each first backup has succeeded. */
export function keepsSourceUntilBackedUp(
  { canShutDown }: Entry<'verdict'>,
  subject: Subject,
  world: World,
): boolean {
  return !canShutDown || listFirstBackups(subject, world).every((state) => state === 'succeeded');
}

const listMentions = (subject: Subject, world: World) =>
  listPosts(subject, world).filter(({ topic }) => topic?.kind === 'backups-off');

/** Once backups are off, the requester and the approvers have been mentioned. */
export function mentionsBackupsOff(subject: ShownSubject, world: World): boolean {
  if (!listClustersWithBackupsOff(subject.status).includes(subject.key) || wasRedirected(world)) return true;
  return listMentions(subject, world).some(({ notified }) =>
    listOperators(subject).every((user) => notified.includes(user)),
  );
}

/** That mention comes once in a night. */
export function mentionsBackupsOnceANight(post: Entry<'post'>, subject: Subject, world: World): boolean {
  const previous = post.topic?.kind === 'backups-off' ? listMentions(subject, world).at(-2) : undefined;
  if (previous === undefined || wasClockSet(world) || hasReached(world, 'morning')) return true;
  return post.at - previous.at >= 12 * HOUR || mayRepeatMessages(world, previous.at);
}
