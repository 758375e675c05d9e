/** Moveout is neither slower nor faster than the specification says. These need a run in which little else goes wrong. */
import type { Action } from '../scenario.ts';
import { MIGRATIONS } from '../scenario.ts';
import { MINUTE, now, SECOND } from '../virtual-time.ts';
import type { Entry } from '../world/journal.ts';
import { findRecord, listTasks } from '../world/presence.ts';
import type { World } from '../world/world.ts';
import {
  getIdleMs,
  hadOnly,
  isEmptyListUnconfirmed,
  isRefusal,
  listDownOcps,
  listEvents,
  listRequestEntries,
} from './history.ts';
import type { ShownSubject, Subject } from './subject.ts';

/** The longest polling interval, with time for the calls. */
const REACTION_MS = 20 * SECOND;

/** Whether a step breaks only what the migration no longer needs: Slack, a third OCP, or a source that it has left. */
function isIrrelevant(action: Action, at: number, subject: Subject, world: World): boolean {
  const { migration, request } = subject;
  const hasBegun = listEvents(subject, world, 'operation-accepted').some((accepted) => accepted.at <= at);
  if (action.do === 'slack') return hasBegun;
  if (!isRefusal(action)) return false;
  if (action.ocp === 'bj') return hasBegun || request.spec.target === undefined;
  const cleared = listEvents(subject, world, 'hosts-deleted').filter((deleted) => deleted.at <= at);
  return (
    action.ocp === 'hz' && migration.destination === 'target' && cleared.length >= migration.clusters.length
  );
}

/** Moveout takes each step as soon as the one before it, a click or a change in an OCP makes it possible. */
export function reactsPromptly(entry: Entry<'event'>, subject: Subject, world: World): boolean {
  const { event } = entry;
  const previous = listRequestEntries(subject, world).at(-2);
  // These wait for a timer.
  const isTimed =
    event.type === 'stall-cleared' ||
    (event.type === 'ended' && event.outcome === 'not-migrated') ||
    givesUpOnHosts(entry);
  if (!('migration' in event) || event.actor !== 'moveout' || isTimed || previous === undefined) return true;
  if (previous.request.migrations[subject.index]?.stallReason !== undefined) return true;
  const isAllowed = (action: Action, at: number) => isIrrelevant(action, at, subject, world);
  if (!hadOnly(world, 'fail-task', 'fail-clock-check', 'repair', 'slow-subtask', 'change', isAllowed))
    return true;
  const scheduled = previous.request.migrations.map(
    ({ history }) => Date.parse(history.scheduledFor ?? '') || 0,
  );
  const startDelayMs = Date.parse(event.at) - Math.max(...scheduled);
  const possibleAt = Math.max(previous.at, world.ocps.getChangeTime());
  return Math.min(now() - possibleAt, startDelayMs) < REACTION_MS;
}

/** A running task is polled every second, and a stalled migration about every 15. */
export function pollsAtSpecifiedRates(subject: ShownSubject, world: World): boolean {
  const { migration, states, key, shown } = subject;
  const isAlone = world.setup.requests.flatMap(({ migrations }) => migrations).length === 1;
  if (
    !isAlone ||
    migration.outcome !== undefined ||
    getIdleMs(subject, world) < 2 * MINUTE ||
    !hadOnly(world, 'fail-task', 'slow-subtask', 'change')
  )
    return true;
  const task = listTasks(states, key).find(({ status }) => status === 'RUNNING');
  const since = now() - MINUTE;
  if (task !== undefined && migration.operation.kind === 'task') {
    const count = world.network.countRecentCalls(task.ocp, 'tasks', since);
    return count >= 55 && count <= 70;
  }
  const count = world.network.countRecentCalls('sh', 'clusters', since);
  return (
    (shown.phase !== 'stalled' && shown.phase !== 'blocked') ||
    migration.approvedDestination === 'none' ||
    (count >= 3 && count <= 20)
  );
}

/** An OCP that has been unreachable for five minutes stalls the migration. */
export function stallsAfterFiveMinutes({ status, index, migration }: ShownSubject, world: World): boolean {
  const areAllInSource = Object.values(migration.knownLocations).every((location) => location === 'source');
  const isDelayed = status.problems.some(
    ({ migrationIndex, state }) => migrationIndex === index && state === 'delayed',
  );
  return !areAllInSource || !isDelayed || !hadOnly(world, isRefusal, 'console');
}

const isDeletionFault = (action: Action) => action.do === 'ocp' && action.scope === 'delete-hosts';

function givesUpOnHosts({ event }: Entry<'event'>): boolean {
  if (event.type === 'stalled') return event.reason === 'hosts-not-deleted';
  return event.type === 'hosts-deleted' && event.remainingHosts.length > 0 && !event.isProvisional;
}

/** Moveout stops waiting for the hosts as soon as their deletion is rejected, and otherwise after ten minutes. */
export function waitsTenMinutesForHosts(entry: Entry<'event'>, subject: Subject, world: World): boolean {
  const request = listEvents(subject, world, 'host-deletion-requested').at(-1);
  if (!givesUpOnHosts(entry) || request === undefined || !hadOnly(world, isDeletionFault)) return true;
  const deletion = world.journal
    .list('write')
    .findLast(({ call, at }) => call === 'batchDelete' && at >= request.at);
  const dueAt = request.at + (deletion?.outcome === 'rejected' ? 0 : 10 * MINUTE);
  return (
    listEvents(subject, world, 'recovery-chosen').length > 0 ||
    (now() >= dueAt && now() < dueAt + REACTION_MS)
  );
}

/** Moveout gives up on hosts that the source still lists only after a rejection, or after it has asked four times. */
export function repeatsUnansweredDeletions(entry: Entry<'event'>, _subject: Subject, world: World): boolean {
  const isAlone =
    world.setup.requests.flatMap(({ migrations }) => migrations.flatMap((name) => MIGRATIONS[name]))
      .length === 1;
  if (!givesUpOnHosts(entry) || !isAlone || !hadOnly(world, isDeletionFault)) return true;
  const deletions = world.journal.list('write').filter(({ call }) => call === 'batchDelete');
  return (
    deletions.length === 0 || deletions.length > 3 || deletions.some(({ outcome }) => outcome === 'rejected')
  );
}

/** While the clusters are unmanaged, an unreachable target stalls the migration after two minutes, to offer the rollback. */
export function stallsAfterTwoMinutes({ migration }: Subject, world: World): boolean {
  const { outcome, stallReason, destination, knownLocations } = migration;
  const isAwaitingTarget =
    outcome === undefined &&
    stallReason === undefined &&
    destination === 'target' &&
    Object.values(knownLocations).every((location) => location === 'none');
  return !isAwaitingTarget || !listDownOcps(world).includes('sh') || !hadOnly(world, isRefusal);
}

/** Moveout keeps trying to recreate the backup strategies for five minutes, and no longer. */
export function givesBackupsFiveMinutes({ event }: Entry<'event'>, subject: Subject, world: World): boolean {
  const isBackupFault = (action: Action) => isRefusal(action) && action.scope === 'backups';
  if (event.type !== 'backups-recreated' || !hadOnly(world, isBackupFault)) return true;
  const waitedMs = now() - (listEvents(subject, world, 'operation-confirmed').at(-1)?.at ?? now());
  const isFailing = world.faults
    .list('ocp')
    .some(({ ocp, from }) => subject.managers.includes(ocp) && from < now() - REACTION_MS);
  return waitedMs < 5 * MINUTE + REACTION_MS && (!isFailing || waitedMs >= 5 * MINUTE);
}

/** A change that Moveout did not cause counts only if it is still there a minute later. */
export function confirmsConsoleChanges({ event }: Entry<'event'>, subject: Subject, world: World): boolean {
  const isReported = event.type === 'stalled' && ['moved-externally', 'managed-twice'].includes(event.reason);
  const isOwn = listEvents(subject, world, 'operation-intended').at(-1)?.event.intent.kind === 'takeover';
  const hasArrived = event.type === 'ended' && event.outcome === 'migrated' && !isOwn;
  const change = world.journal
    .list('console')
    .find(({ cluster }) => subject.migration.clusters.includes(cluster));
  const isKnown = listEvents(subject, world, 'operation-rolled-back', 'recovery-chosen').length > 0;
  return !(isReported || hasArrived) || change === undefined || isKnown || now() - change.at >= MINUTE;
}

/** A stalled migration ends once someone has taken all of its clusters over in the source, or all in the target. */
export function followsConsoleChanges(subject: ShownSubject, world: World): boolean {
  const { migration, states, managers } = subject;
  const [manager, ...others] = managers;
  const isPrecheckFault = (action: Action) =>
    action.do === 'ocp' && action.scope === 'precheck' && action.mode === 'forbidden';
  if (
    migration.outcome !== undefined ||
    migration.stallReason === undefined ||
    manager === undefined ||
    manager === 'bj' ||
    others.length > 0
  )
    return true;
  if (
    migration.destination === 'none' ||
    isEmptyListUnconfirmed(subject, world) ||
    !hadOnly(world, 'console', isPrecheckFault)
  )
    return true;
  return !migration.clusters.every((key) => {
    const record = findRecord(states.get(manager), key);
    const isElsewhere = [...states].some(([ocp, state]) => ocp !== manager && findRecord(state, key));
    return (
      record?.isTakenOver &&
      record.status === 'RUNNING' &&
      !isElsewhere &&
      migration.knownLocations[key] !== 'source'
    );
  });
}
