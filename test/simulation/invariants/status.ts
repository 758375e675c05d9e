/** Guarantee 8: Moveout never states what is not so. */

import { getClusterKey } from '../../../src/domain/cluster/cluster.ts';
import type { ProgressStep } from '../../../src/domain/status/progress-steps.ts';
import { getStatus } from '../actors/slack-user.ts';
import { OCP_BY_ROLE } from '../scenario.ts';
import { MINUTE, now, SECOND } from '../virtual-time.ts';
import type { Entry } from '../world/journal.ts';
import { listOcpsWith, listTasks } from '../world/presence.ts';
import type { World } from '../world/world.ts';
import {
  hadOcpFault,
  hadOnly,
  hadStep,
  hadStepBy,
  hasReached,
  isEmptyListUnconfirmed,
  isRefusal,
  listDownOcps,
  listEvents,
  wasConsoleUsed,
} from './history.ts';
import { hasReceivedFile } from './operations.ts';
import type { ShownSubject, Subject } from './subject.ts';

/** From a migration's approval to its end, an OCP is shown as a cluster's manager only if it is. */
export function showsOnlyTrueManagers(subject: ShownSubject, world: World): boolean {
  const { migration, managers } = subject;
  const { management } = subject.shown;
  if (
    !subject.request.isApproved ||
    migration.outcome !== undefined ||
    management.kind !== 'managed' ||
    isEmptyListUnconfirmed(subject, world)
  )
    return true;
  return management.ocps.every((ocp) => managers.some((manager) => manager === ocp));
}

/** From a migration's approval to its end, while the OCPs respond, the status names every OCP that manages its cluster. */
export function showsEveryManager(subject: ShownSubject, world: World): boolean {
  const { migration, shown, managers } = subject;
  if (
    !subject.request.isApproved ||
    migration.outcome !== undefined ||
    hadOcpFault(world, now() - MINUTE) ||
    isEmptyListUnconfirmed(subject, world)
  )
    return true;
  const { management } = shown;
  if (management.kind === 'managed') return managers.every((ocp) => management.ocps.includes(ocp));
  return management.kind !== 'unmanaged' || managers.length === 0;
}

/** A cluster that has arrived in an OCP, and that no one has moved since, is not reported as unmanaged or managed twice. */
export function raisesNoFalseAlarm(
  { key, migration, managers, status }: ShownSubject,
  world: World,
): boolean {
  const hasArrived = migration.outcome === 'migrated' || migration.outcome === 'rolled-back';
  if (!hasArrived || managers.length !== 1 || wasConsoleUsed([key], world)) return true;
  return !status.followUps.some(
    ({ cluster, followUp }) =>
      getClusterKey(cluster) === key && ['unmanaged', 'managed-twice'].includes(followUp.kind),
  );
}

/** After the hourly check, the status says exactly where a cluster is. */
export function showsFinalManagers({ key, states, managers, shown: { management } }: ShownSubject): boolean {
  if (management.kind === 'managed') return management.ocps.join() === managers.join();
  if (management.kind === 'unknown') return listOcpsWith(states, key, 'arriving').length > 0;
  return management.kind === 'unmanaged' && managers.length === 0;
}

/** A step is shown as done only if it happened. */
export function showsOnlyFinishedSteps(subject: ShownSubject, world: World): boolean {
  const steps = subject.status.steps[subject.index] ?? [];
  return steps.every(({ kind, state }) => state !== 'done' || hasHappened(kind, subject, world));
}

function hasHappened(step: ProgressStep['kind'], subject: Subject, world: World): boolean {
  const { key, states, migration } = subject;
  const hasFinishedTask = (ocp: string) =>
    listTasks(states, key).some((task) => task.ocp === ocp && task.status === 'SUCCESSFUL');
  switch (step) {
    case 'preflight':
      return listEvents(subject, world, 'started').length > 0;
    case 'credentials':
      return migration.clusters.some((cluster) => hasReceivedFile(cluster, world));
    // `deletesHostsBeforeTakeover` checks the hosts themselves.
    case 'move-out':
    case 'host-deletion':
      return hasFinishedTask('hz');
    case 'takeover':
      return hasFinishedTask('sh');
    case 'rollback':
      return subject.managers.includes('hz') || hasFinishedTask('hz');
  }
}

/** The progress counts the clusters that have reached their destination. One that was handed off may have. */
export function countsFinishedClusters({ request, status }: ShownSubject): boolean {
  const count = (...outcomes: readonly string[]) =>
    request.migrations.flatMap(({ outcome = '', clusters }) => (outcomes.includes(outcome) ? clusters : []))
      .length;
  const { done } = status.progress;
  return done >= count('migrated', 'moved-out') && done <= count('migrated', 'moved-out', 'handed-off');
}

/** An OCP is called unreachable only if it did not respond as it should. */
export function blamesOnlyFailingOcps({ topic }: Entry<'post'>, subject: Subject, world: World): boolean {
  if (topic?.kind !== 'alert' || topic.code !== 'ocp-unreachable') return true;
  // The alert may be posted late, or be a reminder.
  const stall = listEvents(subject, world, 'stalled').find(({ event }) => event.failure?.ocp === topic.ocp);
  const isRemoved = world.bot.settings.removedOcps.has(topic.ocp as never);
  return isRemoved || hadOcpFault(world, (stall?.at ?? now()) - 5 * MINUTE, { ocp: topic.ocp });
}

/** Whatever goes wrong around it, Moveout has no internal error. An unreadable response of OCP is not one. */
export function hasNoInternalError({ level, text }: Entry<'log'>, _subject: Subject, world: World): boolean {
  return level !== 'error' || (text.startsWith('OCP call') && hadStep(world, 'ocp')) || hadStep(world, 'bug');
}

/** While an OCP that the migration is waiting for refuses every call, the status shows a problem. */
export function showsOutage({ migration, status, index, shown }: ShownSubject, world: World): boolean {
  const { operation, outcome, history } = migration;
  const down = listDownOcps(world);
  const isStarting =
    shown.phase === 'queued' &&
    status.phase === 'running' &&
    history.startedAt !== undefined &&
    status.activeMigrationIndex === undefined &&
    hadOnly(world, isRefusal) &&
    status.problems.length === 0;
  const isWaiting =
    operation.kind === 'task'
      ? down.includes(OCP_BY_ROLE[operation.intent.ocp])
      : isStarting && down.includes('hz');
  if (!isWaiting || outcome !== undefined || world.faults.list('storage').length > 0) return true;
  return status.problems.some(({ migrationIndex }) => migrationIndex === index);
}

/** A delay is shown only once it has lasted: 30 seconds for an outage, five minutes for storage, and 30 for a subtask. */
export function showsOnlyLastingDelays({ status }: ShownSubject, world: World): boolean {
  return status.problems.every(({ state, code }) => {
    if (state !== 'delayed') return true;
    // A task that runs, or fails and stalls, gives the watchdog no reason. A skipped subtask may leave hosts behind.
    if (code === 'no-progress')
      return (
        (status.decisions.some(({ action }) => action === 'skip') ||
          !hadOnly(world, 'slow-subtask', 'fail-task', 'click', 'repair')) &&
        !(hadOnly(world, isRefusal, 'storage') && !hadStepBy(world, now() - 100 * SECOND, 'ocp', 'storage'))
      );
    if (code === 'internal-error') return hadStep(world, 'bug');
    if (code === 'slow-subtask') {
      const hasMovedOn =
        world.ocps.getChangeTime() > now() - 29 * MINUTE && world.ocps.getChangeTime() < now() - 10_000;
      return (
        hadStepBy(world, now() - 30 * MINUTE, 'slow-subtask', 'ocp') &&
        !(hasMovedOn && world.setup.requests.length === 1 && hadOnly(world, 'slow-subtask'))
      );
    }
    if (code === 'storage-failed')
      return (
        hadStep(world, 'storage') &&
        !(hadOnly(world, 'storage') && !hadStepBy(world, now() - 5 * MINUTE, 'storage'))
      );
    return !hadOnly(world, isRefusal, 'bug') || hadStepBy(world, now() - 30_000, 'ocp');
  });
}

/** A stall on a failed task records what OCP says about it, because the buttons depend on that. */
export function recordsFailedTaskTruly({ event }: Entry<'event'>, subject: Subject, world: World): boolean {
  const { history } = subject.migration;
  if (
    event.type !== 'stalled' ||
    event.reason !== 'task-failed' ||
    history.task?.intent.cluster !== subject.key
  )
    return true;
  if (
    listEvents(subject, world, 'recovery-chosen').length > 0 ||
    !hadOnly(world, 'fail-task', 'fail-clock-check')
  )
    return true;
  const ocp = OCP_BY_ROLE[history.task.intent.ocp];
  const task = listTasks(subject.states, subject.key).find(
    (other) => other.ocp === ocp && other.id === history.task?.id,
  );
  const failed = task?.subtasks.filter(({ status }) => status === 'FAILED') ?? [];
  const isClockCheck =
    world.ocps.backends.get(ocp)?.state().behavior.checksClocks &&
    failed.some(({ name }) => name.startsWith('Pre check'));
  const summarize = (subtasks: readonly { id: number; prohibitSkip?: boolean | undefined }[] = []) =>
    subtasks.map(({ id, prohibitSkip = false }) => [id, prohibitSkip]).join();
  return (
    event.task?.prohibitRollback === task?.prohibitRollback &&
    summarize(event.task?.subtasks) === summarize(failed) &&
    (isClockCheck
      ? event.failure?.kind === 'clock-skew'
      : event.task?.subtasks.every(({ host, isOffline }) => host === undefined || isOffline) === true)
  );
}

/** The record that an aborted takeover has left behind is named. */
export function namesLeftoverRecords(
  { key, states, migration, status }: ShownSubject,
  world: World,
): boolean {
  const hasArrived = migration.outcome === 'migrated' || migration.outcome === 'rolled-back';
  if (
    !hasArrived ||
    migration.clusters.length > 1 ||
    !hadOnly(world, 'fail-task', 'fail-clock-check', 'repair')
  )
    return true;
  const named = status.manualSteps.flatMap((step) =>
    step.kind === 'stale-record' && step.cluster === key ? step.ocp : [],
  );
  return named.join() === listOcpsWith(states, key, 'aborted').join();
}

/** The final message of a canceled or expired request does not claim that the source has a cluster that has left. */
export function locatesClustersOfClosedRequests(
  { topic }: Entry<'post'>,
  subject: Subject,
  world: World,
): boolean {
  const { request, key, managers } = subject;
  const end = listEvents(subject, world, 'closed').find((closed) => closed.request.endedAt !== undefined);
  if (topic?.kind !== 'event' || topic.seq !== end?.request.seq || managers.length > 0) return true;
  // The message waits for a confirmation for at most ten minutes, and the morning may come before that.
  if (hasReached(world, 'morning')) return true;
  if (!hadOnly(world, 'console', 'change') || wasConsoleUsed([key], world, end.at - 30_000)) return true;
  return (
    getStatus(world, request)?.clusters.find((cluster) => cluster.key === key)?.management.kind !== 'managed'
  );
}
