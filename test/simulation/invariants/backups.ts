/** Guarantee 7: a cluster gets back what it had, and whatever is missing stays visible. */
import { getClusterKey } from '../../../src/domain/cluster/cluster.ts';
import { CLUSTER_SCOPE } from '../../../src/domain/follow-up/backup-scope.ts';
import type { Action } from '../scenario.ts';
import { MINUTE, now, SECOND } from '../virtual-time.ts';
import { findChangeTime } from '../world/changes.ts';
import type { Entry } from '../world/journal.ts';
import {
  findRecord,
  getStorageUrl,
  listOcpsWith,
  listStrategies,
  listTasks,
  type Strategy,
} from '../world/presence.ts';
import type { World } from '../world/world.ts';
import { hadOcpFault, hadOnly, isRefusal, listEvents, listWrites, wasMovedOutInConsole } from './history.ts';
import type { ShownSubject, Subject } from './subject.ts';

type MoveOut = Entry<'write' | 'console'>;

/** Finds the first move-out of a cluster, if Moveout had a chance to read the strategies that its `before` has. */
function findMoveOut(subject: Subject, world: World): MoveOut | undefined {
  const { key, states } = subject;
  const [inConsole, ...others] = world.journal
    .list('console')
    .filter(({ cluster, action }) => cluster === key && action === 'move-out');
  const approvedAt = listEvents(subject, world, 'approved')[0]?.at ?? now();
  const hasTaskBefore = ({ before }: MoveOut) => listTasks(before, key).length > 0;
  // A failed read is repeated after a minute.
  const hasEndedBefore = (action: Action, at: number) =>
    action.do === 'ocp' &&
    action.scope === 'backups' &&
    action.mode === 'error-500' &&
    at + action.seconds * SECOND < (inConsole?.at ?? 0) - 2 * MINUTE;
  if (
    inConsole?.ocp === 'hz' &&
    others.length === 0 &&
    !hasTaskBefore(inConsole) &&
    inConsole.at > approvedAt + 4_000 &&
    hadOnly(world, 'console', hasEndedBefore)
  )
    return inConsole;
  const moveOut = listWrites([key], world, 'moveOut').findLast((write) => !hasTaskBefore(write));
  return listTasks(states, key).length > 0 && !wasMovedOutInConsole(key, world) ? moveOut : undefined;
}

/** Whether Moveout's last read before the move-out may have missed a change. */
function mayHaveMissedChange(subject: Subject, moveOut: MoveOut, world: World): boolean {
  const changedAt = findChangeTime(world, subject.key, 'backup-deleted', 'backup-edited');
  if (changedAt === undefined) return false;
  const intentAt =
    listEvents(subject, world, 'operation-intended').findLast(({ at }) => at <= moveOut.at)?.at ?? 0;
  return changedAt > intentAt - 1_000 || hadOcpFault(world, changedAt, { ocp: 'hz' });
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
  // Moveout retries for five minutes.
  const hinderedSince = arrivedAt + (hadOnly(world, isRefusal) ? 4 * MINUTE : 0);
  const wasHindered =
    hadOcpFault(world, hinderedSince, { ocp: manager }) || world.faults.list('storage', arrivedAt).length > 0;
  return wasHindered || !listLostStrategies(subject, world).some((lost) => canRecreate(lost, world));
}

/** The example's S3 key is masked, and `/unmounted` is unreachable. */
function canRecreate({ scope, storageUrl }: Strategy, { setup }: World): boolean {
  const hasTenantApi = setup.sourceVersion !== '4.2.2' && setup.targetVersion !== '4.2.2';
  return storageUrl.startsWith('/obbackup/') && (scope === CLUSTER_SCOPE || hasTenantApi);
}

/** A strategy that is lost is a follow-up. */
export function showsLostBackups(subject: ShownSubject, world: World): boolean {
  const scopes = listFollowUps(subject).flatMap((followUp) =>
    'strategy' in followUp ? [followUp.strategy.scope] : [],
  );
  const isUnknown = listFollowUps(subject).some(({ kind }) => kind === 'backups-unknown');
  return listLostStrategies(subject, world).every(({ scope }) => scopes.includes(scope) || isUnknown);
}

/** No follow-up says that backups are off while the OCP has the strategy. */
export function showsOnlyLostBackups(subject: ShownSubject): boolean {
  const current = subject.managers.flatMap((ocp) => listStrategies(subject.states.get(ocp), subject.key));
  return listFollowUps(subject).every(
    (followUp) =>
      followUp.kind !== 'backups-off' || !current.some(({ scope }) => scope === followUp.strategy.scope),
  );
}

/** A strategy that an OCP does not report is unknown, and not off. */
export function showsUnreadBackupsAsUnknown(subject: ShownSubject, world: World): boolean {
  const isReadError = (action: Action) => action.do === 'ocp' && action.mode === 'error-500';
  return !hadOnly(world, isReadError) || showsOnlyLostBackups(subject);
}

/** Lists the follow-ups that the status shows for the cluster. */
export function listFollowUps({ key, status }: ShownSubject) {
  return status.followUps
    .filter(({ cluster }) => getClusterKey(cluster) === key)
    .map(({ followUp }) => followUp);
}

/** A cluster that no OCP manages, or that two do, has a follow-up that says so. */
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

/** `/moveout status hz` does not allow the shutdown while a cluster that left hz is unmanaged. */
export function keepsSourceWhileNeeded(
  { canShutDown }: Entry<'verdict'>,
  { key, states }: Subject,
  world: World,
) {
  const isRace = world.journal.list('console').some(({ at }) => at > now() - 1_000);
  return !canShutDown || isRace || listOcpsWith(states, key, 'managed').length > 0;
}

/** Tenants' strategies are created before the cluster's, which the tenants would otherwise inherit. */
export function restoresTenantsFirst(write: Entry<'write'>, { key }: Subject, world: World): boolean {
  if (
    write.call !== 'backupStrategy' ||
    !write.path.includes('/tenants/') ||
    (hadOcpFault(world, now() - 5 * MINUTE) &&
      !hadOnly(world, (action) => isRefusal(action) && action.seconds < 200))
  )
    return true;
  const arrival = listWrites([key], world, 'takeOver').at(-1)?.position ?? -1;
  return listWrites([key], world, 'backupStrategy').every(
    ({ path, position }) => position < arrival || path.includes('/tenants/'),
  );
}

/** A strategy that an OCP has created or rejected is not sent again. */
export function sendsEachStrategyOnce(write: Entry<'write'>, _subject: Subject, world: World): boolean {
  const isRepeat = (other: Entry<'write'>) =>
    other !== write && other.ocp === write.ocp && other.path === write.path;
  return (
    write.call !== 'backupStrategy' ||
    !hadOnly(world, 'fail-task', 'change') ||
    !world.journal.list('write').some(isRepeat)
  );
}
