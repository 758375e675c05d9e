/** Guarantee 7: a cluster gets back what it had, and whatever is missing stays visible. */

import { getClusterKey } from '../../../src/domain/cluster/cluster.ts';
import { CLUSTER_SCOPE } from '../../../src/domain/follow-up/backup-scope.ts';
import { START_TIME } from '../scenario.ts';
import { MINUTE, now } from '../virtual-time.ts';
import { findChangeTime } from '../world/changes.ts';
import type { Entry } from '../world/journal.ts';
import {
  findRecord,
  getOwnerKey,
  getStorageUrl,
  listStrategies,
  listTasks,
  type Strategy,
} from '../world/presence.ts';
import { ADMIN } from '../world/slack.ts';
import type { World } from '../world/world.ts';
import {
  hadOcpFault,
  isRefusal,
  LAGGING_MODES,
  listEvents,
  listOperators,
  listPosts,
  listWrites,
  wasMovedOutInConsole,
} from './history.ts';
import type { ShownSubject, Subject } from './subject.ts';

/** Finds the call with which Moveout first moved the cluster out, unless someone has also done that in a console. */
function findMoveOut({ key, states }: Subject, world: World): Entry<'write'> | undefined {
  if (listTasks(states, key).length === 0 || wasMovedOutInConsole(key, world)) return undefined;
  return listWrites([key], world, 'moveOut').findLast(({ before }) => listTasks(before, key).length === 0);
}

/** Whether Moveout's last read before the move-out may have missed a change. */
function mayHaveMissedChange(subject: Subject, moveOut: Entry<'write'>, world: World): boolean {
  const changedAt = findChangeTime(world, subject.key, 'backup-deleted', 'backup-edited');
  if (changedAt === undefined) return false;
  const intentAt =
    listEvents(subject, world, 'operation-intended').findLast(({ at }) => at <= moveOut.at)?.at ?? 0;
  return changedAt > intentAt - 1_000 || hadOcpFault(world, changedAt, { ocp: 'hz', modes: LAGGING_MODES });
}

/** Moveout creates no strategy that the cluster no longer had when it moved out. */
export function recreatesOnlyCurrentStrategies(
  { call, body }: Entry<'write'>,
  subject: Subject,
  world: World,
): boolean {
  const moveOut = call === 'backupStrategy' ? findMoveOut(subject, world) : undefined;
  if (moveOut === undefined || mayHaveMissedChange(subject, moveOut, world)) return true;
  return listStrategies(moveOut.before.get('hz'), subject.key).some(
    ({ storageUrl }) => storageUrl === getStorageUrl(body),
  );
}

/** Lists the strategies that the cluster had when Moveout moved it out, and that its one OCP now lacks. */
function listLostStrategies(subject: Subject, world: World): Strategy[] {
  const { key, states, managers } = subject;
  const [manager, ...others] = managers;
  const moveOut = findMoveOut(subject, world);
  if (manager === undefined || others.length > 0 || moveOut === undefined) return [];
  if (mayHaveMissedChange(subject, moveOut, world)) return [];
  const current = listStrategies(states.get(manager), key);
  return listStrategies(moveOut.before.get('hz'), key).filter(
    (before) =>
      !current.some(({ scope, storageUrl }) => scope === before.scope && storageUrl === before.storageUrl),
  );
}

/** After a takeover, the OCP has each strategy that can be recreated, unless it kept failing meanwhile. */
export function restoresBackups(subject: Subject, world: World): boolean {
  const { key, migration, managers, states } = subject;
  const [manager] = managers;
  const isTakenOver = manager !== undefined && findRecord(states.get(manager), key)?.isTakenOver === true;
  if (!isTakenOver || (migration.outcome !== 'migrated' && migration.outcome !== 'rolled-back')) return true;
  const arrivedAt = listEvents(subject, world, 'operation-confirmed').at(-1)?.at ?? 0;
  // Moveout retries for five minutes, which outlasts a brief outage. Any other fault may look like a rejection.
  const wasHindered =
    hadOcpFault(world, arrivedAt + 4 * MINUTE, { ocp: manager }) ||
    hadOcpFault(world, arrivedAt, { ocp: manager, modes: ['login-rejected'] }) ||
    world.faults.list('ocp', arrivedAt).some((fault) => fault.ocp === manager && !isRefusal(fault));
  return wasHindered || !listLostStrategies(subject, world).some((lost) => canRecreate(lost, world));
}

/** The example's S3 key is masked, and `/unmounted` is unreachable. */
function canRecreate({ scope, storageUrl }: Strategy, { setup }: World): boolean {
  const hasTenantApi = setup.sourceVersion !== '4.2.2' && setup.targetVersion !== '4.2.2';
  return storageUrl.startsWith('/obbackup/') && (scope === CLUSTER_SCOPE || hasTenantApi);
}

/** Lists the follow-ups that the status shows for the cluster. */
function listFollowUps({ key, status }: ShownSubject) {
  return status.followUps
    .filter(({ cluster }) => getClusterKey(cluster) === key)
    .map(({ followUp }) => followUp);
}

/** A strategy that is lost is a follow-up. */
export function showsLostBackups(subject: ShownSubject, world: World): boolean {
  const scopes = listFollowUps(subject).flatMap((followUp) =>
    'strategy' in followUp ? [followUp.strategy.scope] : [],
  );
  const isUnknown = listFollowUps(subject).some(({ kind }) => kind === 'backups-unknown');
  return listLostStrategies(subject, world).every(({ scope }) => scopes.includes(scope) || isUnknown);
}

/** Whether each of the cluster's tenants that has a strategy in a V4.3.5 target has had its first backup. */
function hasFirstBackups({ key, states }: Subject, { setup }: World): boolean {
  const backups = setup.targetVersion === undefined ? (states.get('sh')?.backups ?? []) : [];
  return backups
    .filter((backup) => getOwnerKey(backup) === key && backup.tenantName)
    .every(({ newestBackup }) => Date.parse(newestBackup ?? '') <= Date.parse(START_TIME) + now());
}

/** A tenant that has had no first backup is a follow-up. */
export function showsMissingFirstBackups(subject: ShownSubject, world: World): boolean {
  if (subject.managers.length !== 1 || hasFirstBackups(subject, world)) return true;
  return listFollowUps(subject).some(({ kind }) => kind === 'first-backup');
}

/** A cluster that no OCP manages, or that two do, has a follow-up. One with a single OCP is called neither. */
export function showsMissingManager(subject: ShownSubject): boolean {
  const kinds = listFollowUps(subject).map(({ kind }) => kind);
  if (subject.managers.length > 1) return kinds.includes('managed-twice');
  return subject.managers.length === 1
    ? !kinds.includes('unmanaged') && !kinds.includes('managed-twice')
    : kinds.length > 0;
}

/** The credentials of a cluster that was taken over await their import. */
export function opensCredentialImport(subject: ShownSubject, world: World): boolean {
  const { key, managers, states, status, migration } = subject;
  // Moving the cluster again after its migration has reached an OCP is not part of the request.
  const arrivedAt = listEvents(subject, world, 'operation-confirmed').at(-1)?.at ?? 0;
  const isSettled = migration.outcome === 'migrated' || migration.outcome === 'rolled-back';
  if (isSettled && wasMovedOutInConsole(key, world, arrivedAt)) return true;
  const [manager, ...others] = managers;
  if (manager === undefined || others.length > 0 || !findRecord(states.get(manager), key)?.isTakenOver)
    return true;
  return status.credentialImports.some(({ ocp }) => ocp === manager);
}

/** `/moveout status hz` does not allow the shutdown while a cluster that left hz is unmanaged or lacks a first backup. */
export function keepsSourceWhileNeeded(
  { canShutDown }: Entry<'verdict'>,
  subject: Subject,
  world: World,
): boolean {
  return !canShutDown || (subject.managers.length > 0 && hasFirstBackups(subject, world));
}

/** Requirement 19: open follow-ups are reported to everyone at 09:00, once. */
export function remindsAboutFollowUps(subject: ShownSubject, world: World): boolean {
  const { status, request } = subject;
  if (status.followUps.length === 0) return true;
  const morning = world.journal.list('phase').findLast(({ name }) => name === 'morning')?.position ?? 0;
  const [reminder, ...repeats] = listPosts(subject, world).filter(
    ({ position, topic }) => position > morning && topic?.kind === 'daily-reminder',
  );
  if (reminder === undefined || repeats.length > 0) return false;
  // A first backup that Moveout has started asks nothing of anyone until it is overdue, which may be after the reminder.
  const mayHaveBeenPending =
    request.spec.startsFirstBackups &&
    !world.setup.hasFailingBackups &&
    status.followUps.every(({ followUp }) => followUp.kind === 'first-backup');
  return (
    mayHaveBeenPending || [...listOperators(subject), ADMIN].every((user) => reminder.notified.includes(user))
  );
}
