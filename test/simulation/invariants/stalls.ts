/** A migration stalls, and wakes someone, only for a reason that is true. */
import type { StallReason } from '../../../src/domain/request/events.ts';
import type { Action } from '../scenario.ts';
import { MINUTE, now } from '../virtual-time.ts';
import type { Entry } from '../world/journal.ts';
import { findRecord, listTasks } from '../world/presence.ts';
import type { World } from '../world/world.ts';
import {
  hadOcpFault,
  hadOnly,
  hadStepBy,
  isRefusal,
  listEvents,
  listWrites,
  wasConsoleUsed,
  wasKilled,
} from './history.ts';
import type { Subject } from './subject.ts';

/** The stall has a cause that the scenario brought about. After a change in a console, any stall may be right. */
export function stallsOnlyForTrueReasons({ event }: Entry<'event'>, subject: Subject, world: World): boolean {
  if (event.type !== 'stalled' && event.type !== 'operation-rejected') return true;
  const isWaived = world.journal.list('click').some(({ waivedOcps }) => waivedOcps.length > 0);
  if (isWaived || wasConsoleUsed(subject.migration.clusters, world)) return true;
  return hasTrueCause(event.type === 'stalled' ? event.reason : 'rejected', subject, world);
}

function hasTrueCause(reason: StallReason, subject: Subject, world: World): boolean {
  const { clusters, history } = subject.migration;
  const isMisled = hadOcpFault(world, now() - 5 * MINUTE, {
    modes: ['stale', 'empty', 'forbidden', 'login-rejected', 'slow', 'operating'],
  });
  switch (reason) {
    case 'task-failed': {
      const tasks = clusters.flatMap((key) => listTasks(subject.states, key));
      // Right after a recovery action, OCP may still report the task as failed.
      const isRecent =
        (listEvents(subject, world, 'task-recovery-sent').at(-1)?.at ?? 0) > now() - 9_000 &&
        world.journal.list('write').findLast(({ path }) => path.includes('/tasks/'))?.outcome !== 'rejected';
      const isLagging = hadOnly(
        world,
        'fail-task',
        (action) => action.do === 'ocp' && action.mode === 'stale',
      );
      return (
        (isMisled && !(isRecent && isLagging)) ||
        tasks.some(({ id, status }) => id === history.task?.id && status === 'FAILED')
      );
    }
    case 'outcome-unknown':
      return isMisled || hasLeftNoTrace(subject, world);
    case 'listing-mismatch':
      return isMisled;
    case 'unreachable':
      return hasLastingOutage(subject, world) && !canListsStandIn(subject, world);
    // Once an OCP has accepted Moveout's move-out, no preflight check stops the migration.
    case 'blocked':
      return (
        hasObstacle(subject, world) &&
        !(
          hadOnly(world, 'ocp', 'change') &&
          listEvents(subject, world, 'recovery-chosen').length === 0 &&
          listWrites(clusters, world, 'moveOut').some(({ outcome }) => outcome === 'accepted')
        )
      );
    case 'rejected':
    case 'hosts-not-deleted':
      return hasObstacle(subject, world);
    case 'task-rolled-back':
    case 'moved-externally':
    case 'managed-twice':
      return false;
  }
}

/** Whether anything can make an OCP object. A host that is down or has another service cannot, nor can a failed read. */
function hasObstacle(subject: Subject, world: World): boolean {
  const isHarmless = (action: Action) =>
    (action.do === 'change' && action.change !== 'password') ||
    (action.do === 'ocp' &&
      action.mode === 'error-500' &&
      action.scope === 'clusters' &&
      action.seconds < 200);
  const isUndisturbed = hadOnly(
    world,
    isHarmless,
    'restart',
    'crash',
    'slow-subtask',
    'set-clock',
    'delete-card',
    'bug',
  );
  return (
    !isUndisturbed ||
    subject.key === 'ocp_meta:1' ||
    world.setup.requests.some(({ hasWrongSshCredential }) => hasWrongSshCredential) ||
    listEvents(subject, world, 'recovery-chosen').length > 0
  );
}

/** An outage stalls a migration only after two minutes, or five while its clusters are managed. */
function hasLastingOutage({ migration }: Subject, world: World): boolean {
  const beganBy = now() - (Object.values(migration.knownLocations).includes('none') ? 2 : 5) * MINUTE;
  // A source that lists nothing after a crash counts as unreachable too.
  return hadStepBy(
    world,
    beganBy,
    'ocp',
    'remove-ocp',
    'console',
    'change',
    'slack',
    'storage',
    'crash',
    'restart',
  );
}

/** Whether only the task API has failed, so that the cluster lists show that Moveout's move-out is done. */
function canListsStandIn({ migration: { operation }, states }: Subject, { journal, setup }: World): boolean {
  const isDone =
    operation.kind === 'task' &&
    operation.intent.kind === 'move-out' &&
    findRecord(states.get('hz'), operation.intent.cluster) === undefined;
  const isTaskError = (action: Action) =>
    action.do === 'ocp' && action.mode === 'error-500' && action.scope === 'tasks';
  // Lists that are empty show nothing.
  return isDone && !setup.isSourceBare && journal.list('step').every(({ action }) => isTaskError(action));
}

/** Whether Moveout cannot know what became of its call, and the OCP has started no task for it. */
function hasLeftNoTrace(subject: Subject, world: World): boolean {
  const { at = 0, event } = listEvents(subject, world, 'operation-intended').at(-1) ?? {};
  const key = event?.intent.cluster ?? '';
  const write = world.journal.list('write').find((other) => other.cluster === key && other.at >= at);
  if (write !== undefined && listTasks(subject.states, key).length > listTasks(write.before, key).length)
    return false;
  // Moveout may also have been unable to store that the call was rejected or not sent.
  return write?.outcome === 'unknown' || wasKilled(world, at) || world.faults.list('storage', at).length > 0;
}

/** Without a decision or a change in a console, no task is rolled back, so none is recorded as such. */
export function abandonsOnlyEndedTasks({ event }: Entry<'event'>, subject: Subject, world: World): boolean {
  const isBriefGap = (action: Action) =>
    action.do === 'ocp' && action.mode === 'empty' && action.seconds < 60;
  return (
    event.type !== 'operation-rolled-back' ||
    !hadOnly(world, 'slow-subtask', isBriefGap) ||
    listEvents(subject, world, 'recovery-chosen').length > 0
  );
}

/** A migration that has stalled on an outage stays stalled for as long as that outage lasts. */
export function clearsOnlyEndedOutages({ event }: Entry<'event'>, subject: Subject, world: World): boolean {
  const stall = listEvents(subject, world, 'stalled').at(-1);
  if (event.type !== 'stall-cleared' || stall?.event.reason !== 'unreachable' || !hadOnly(world, isRefusal))
    return true;
  const [fault, ...others] = world.faults.list('ocp', 0);
  const isOngoing = fault !== undefined && fault.until > now() && fault.ocp === stall.event.failure?.ocp;
  return others.length > 0 || !isOngoing || (fault.scope !== undefined && fault.scope !== 'precheck');
}
