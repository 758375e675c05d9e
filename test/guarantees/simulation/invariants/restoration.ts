/** Guarantee 7: a cluster gets back what it had, and whatever is missing stays visible. */

import { CLUSTER_SCOPE } from '../../../../src/domain/backup/backup-scope.ts';
import type { FollowUpKind } from '../../../../src/domain/events/follow-up-ref.ts';
import { MINUTE } from '../../../support/system/virtual-time.ts';
import { findChangeTime } from '../../../support/world/changes.ts';
import type { Entry } from '../../../support/world/journal.ts';
import {
  findRecord,
  getStorageUrl,
  listStrategies,
  listTasks,
  type Strategy,
} from '../../../support/world/presence.ts';
import { ADMIN, REQUESTER } from '../../../support/world/slack.ts';
import type { World } from '../../../support/world/world.ts';
import {
  hadOcpFault,
  isRefusal,
  LAGGING_MODES,
  listEvents,
  listMorningReminders,
  listOperators,
  listWrites,
  wasConsoleUsed,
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

/**
 * After a takeover, the OCP has each strategy that can be recreated, unless it kept failing in a rollback or an
 * operator accepted that.
 */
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
  const mayGiveUp =
    migration.outcome === 'rolled-back' ||
    subject.request.decisions.some(({ action }) => action === 'skip-backups');
  return (
    (wasHindered && mayGiveUp) || !listLostStrategies(subject, world).some((lost) => canRecreate(lost, world))
  );
}

/** The example's S3 key is masked, and `/unmounted` is unreachable. */
function canRecreate({ scope, storageUrl }: Strategy, { setup }: World): boolean {
  const hasTenantApi = setup.sourceVersion !== '4.2.2' && setup.targetVersion !== '4.2.2';
  return storageUrl.startsWith('/obbackup/') && (scope === CLUSTER_SCOPE || hasTenantApi);
}

/**
 * Returns the follow-up with which a user confirms the first backup, if an OCP has recreated one of the cluster's
 * strategies.
 */
function findBackupConfirmation(
  { key, states, managers: [manager] }: Subject,
  { setup }: World,
): Lack | undefined {
  if (manager === undefined) return undefined;
  const state = states.get(manager);
  if (!findRecord(state, key)?.isTakenOver || listStrategies(state, key).length === 0) return undefined;

  const isV435 = manager === 'sh' ? setup.targetVersion === '4.3.5' : setup.sourceVersion === undefined;
  return { kinds: [isV435 ? 'first-backup' : 'backup-check'], isConfirmation: true };
}

/** Whether a request without a target has moved out a cluster that had strategies. */
function hasLeftStrategiesBehind(subject: Subject, world: World): boolean {
  const moveOut = findMoveOut(subject, world);
  if (subject.migration.outcome !== 'moved-out' || moveOut === undefined) return false;
  return listStrategies(moveOut.before.get('hz'), subject.key).length > 0;
}

/** Something that a cluster really lacks, as the kinds of follow-up that can stand for it. */
interface Lack {
  readonly kinds: readonly FollowUpKind[];
  readonly scope?: string;
  /**
   * Closing any follow-up about the cluster's backups ends this one, because Moveout may then never see the strategy.
   */
  readonly isConfirmation?: true;
}

function listLacks(subject: Subject, world: World): Lack[] {
  const {
    key,
    states,
    managers: [manager, rival],
  } = subject;
  if (manager === undefined) {
    const takeover: Lack = { kinds: ['unmanaged', 'location-unknown'] };
    return hasLeftStrategiesBehind(subject, world) ? [takeover, { kinds: ['backup-setup'] }] : [takeover];
  }
  if (rival !== undefined) return [{ kinds: ['managed-twice'] }];
  const lacks = listLostStrategies(subject, world).map(
    ({ scope }): Lack => ({ kinds: ['backups-off', 'backups-unknown'], scope }),
  );
  const confirmation = findBackupConfirmation(subject, world);
  if (confirmation !== undefined) lacks.push(confirmation);
  if (findRecord(states.get(manager), key)?.isTakenOver) lacks.push({ kinds: ['credential-import'] });
  return lacks;
}

/** Whether a user has closed a follow-up that stands for this lack. */
function wasClosed({ kinds, scope }: Lack, subject: Subject, world: World): boolean {
  return listEvents(subject, world, 'follow-ups-closed')
    .flatMap(({ event }) => event.followUps)
    .some(
      (closed) =>
        (closed.cluster ?? subject.key) === subject.key &&
        kinds.includes(closed.kind) &&
        (scope === undefined || scope === closed.scope),
    );
}

/** With these closed, Moveout can no longer see what becomes of the cluster or its backups. */
const LOCATION_KINDS = ['managed-twice', 'unmanaged', 'location-unknown'] as const;
const BACKUP_KINDS = ['first-backup', 'backup-check', 'backups-unknown', 'backups-off'] as const;

/** Whether Moveout's responsibility has ended: a user has taken it on, or has moved a cluster that lacked nothing. */
function isReleased(subject: ShownSubject, world: World): boolean {
  const { key, status, migration } = subject;
  if (status.followUps.some(({ cluster }) => cluster === key)) return false;
  const hasLeft = migration.history.everLeftSource.includes(key);
  if (wasClosed({ kinds: hasLeft ? LOCATION_KINDS : [...LOCATION_KINDS, 'hand-off'] }, subject, world)) {
    return true;
  }
  if (migration.outcome === 'not-migrated' && !hasLeft) return wasConsoleUsed([key], world);
  // A console's task takes a while, so it may have begun shortly before the last check.
  const endedAt = listEvents(subject, world, 'ended').at(-1)?.at ?? 0;
  const isDone = !hasLeft || wasClosed({ kinds: ['credential-import'] }, subject, world);
  if (!isDone) return false;
  return (
    wasConsoleUsed([key], world, endedAt - MINUTE) ||
    wasTakenByRemovedOcp(key, world) ||
    wasHiddenFromEveryCheck(subject, world)
  );
}

function listConsoleTakeovers(key: string, { journal }: World): Entry<'console'>[] {
  return journal
    .list('console')
    .filter(({ cluster, action }) => cluster === key && action.endsWith('takeover'));
}

/** Moveout knows nothing of an OCP outside the request that is not in its settings. */
function wasTakenByRemovedOcp(key: string, world: World): boolean {
  const removal = world.journal
    .list('step')
    .find(({ action }) => action.do === 'remove-ocp' && action.ocp === 'bj');
  if (removal === undefined) return false;
  return listConsoleTakeovers(key, world).some(({ ocp, at }) => ocp === 'bj' && at >= removal.at - MINUTE);
}

/**
 * Checks end with the last follow-up, so Moveout misses a takeover in an OCP that is down from the end of the migration
 * until a user closes that follow-up. This never excuses an OCP that an operator went on without.
 */
function wasHiddenFromEveryCheck(subject: Subject, world: World): boolean {
  const end = listEvents(subject, world, 'ended').at(-1);
  const closing = listEvents(subject, world, 'follow-ups-closed').at(-1);
  if (end === undefined || closing === undefined) return false;

  const waived = listEvents(subject, world, 'recovery-chosen').flatMap(({ event }) => event.waivedOcps ?? []);
  const outages = world.faults.list('ocp', closing.at).filter(({ from }) => from <= end.at);
  return listConsoleTakeovers(subject.key, world).some(
    ({ ocp }) => !waived.includes(ocp) && outages.some((outage) => outage.ocp === ocp),
  );
}

/** Whatever a cluster lacks because of its migration is visible and reported every morning, until a user closes it. */
export function reportsWhatIsMissing(subject: ShownSubject, world: World): boolean {
  const lacks = listLacks(subject, world).filter(
    (lack) => !wasClosed(lack.isConfirmation ? { kinds: BACKUP_KINDS } : lack, subject, world),
  );
  if (lacks.length === 0 || isReleased(subject, world)) return true;
  const isShown = ({ kinds, scope }: Lack) =>
    subject.status.followUps.some(
      (followUp) =>
        followUp.cluster === subject.key &&
        kinds.includes(followUp.kind) &&
        (followUp.kind !== 'backups-off' || followUp.scope === scope),
    );
  const [reminder, repeat] = listMorningReminders(subject, world);
  const isRoutine = lacks.every(
    ({ kinds }) => kinds.includes('credential-import') || kinds.includes('backup-check'),
  );
  const recipients = isRoutine ? [REQUESTER] : [...listOperators(subject), ADMIN];
  return (
    lacks.every(isShown) &&
    repeat === undefined &&
    recipients.every((user) => reminder?.notified.includes(user))
  );
}

/**
 * `/moveout status hz` does not allow the shutdown while a cluster that left hz lacks its one OCP or a confirmed
 * backup, unless a user has closed that.
 */
export function keepsSourceWhileNeeded(
  { canShutDown }: Entry<'verdict'>,
  subject: Subject,
  world: World,
): boolean {
  if (!canShutDown || !subject.request.isApproved) return true;
  if (subject.managers.length === 0) {
    const areBackupsSettled =
      !hasLeftStrategiesBehind(subject, world) || wasClosed({ kinds: ['backup-setup'] }, subject, world);
    return areBackupsSettled && wasClosed({ kinds: ['unmanaged'] }, subject, world);
  }
  return (
    subject.managers.length === 1 &&
    (findBackupConfirmation(subject, world) === undefined ||
      wasClosed({ kinds: [...BACKUP_KINDS, ...LOCATION_KINDS] }, subject, world))
  );
}
