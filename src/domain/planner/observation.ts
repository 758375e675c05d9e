/** Observes a migration in a snapshot: where its clusters are, and which task is running. */

import { uniq } from 'es-toolkit';
import type { Task } from '../cluster/task.ts';
import type { ClusterLocations, Operation } from '../events/events.ts';
import { type Failure, getFailureDescription } from '../failure/failure.ts';
import type { ClusterObservation, ObservedTask } from '../migration/location.ts';
import { inferTask, listSurprises } from '../migration/location.ts';
import type { Migration, TaskOperation } from '../migration/migration.ts';
import { hasEmptyList, isManaging } from '../observation/presence.ts';
import { attempt } from '../observation/snapshot.ts';
import { getResponsibleOcp } from './delays.ts';
import type { DetailedObservation, ObservationResult } from './detailed-observation.ts';
import { locateClusters, trackSightings } from './locations.ts';
import type { Timer } from './memory.ts';
import { isConfirmed } from './memory.ts';
import type { PlannerContext } from './plan.ts';
import { hasJustMovedOut } from './reports.ts';
import { readOperationTask, toObservedTask } from './tasks.ts';

/**
 * Observes a migration. A failed read yields unknown locations, and an unexpected observation counts only once a
 * later one has confirmed it.
 */
export function observeMigration(context: PlannerContext): ObservationResult {
  const { operation } = context.migration;
  if (operation.kind !== 'task') return observeLists(context);

  // While Moveout follows a task, that task says more than the cluster lists.
  const result = attempt(() => readOperationTask(context, operation));
  if (result.kind === 'known') return observeTask(context, operation, result.value);

  // The task cannot be read. A user's action makes do with the lists, but the planner waits for the task.
  if (context.isForAction) return observeListsWithTask(context, operation, undefined);
  return observeTaskOutage(context, result.failure);
}

function observeLists(context: PlannerContext): ObservationResult {
  return debounce(context, locateClusters(context));
}

/** Returns an observation without locations, and forgets what the last cluster lists showed. It reads nothing. */
function skipLists(context: PlannerContext): ObservationResult {
  return {
    // Without reports, no sighting changes. But an earlier one may still have to be stored.
    observation: { locations: {}, reports: [], unstoredEvents: trackSightings(context, []).events },
    memory: {
      locations: {},
      thirdOcps: undefined,
      consoleTask: undefined,
      inconclusiveOcps: undefined,
      missingClusters: undefined,
      surprises: undefined,
    },
  };
}

/**
 * Observes a migration whose OCP has responded to the read of its task.
 *
 * @param ocpTask `undefined` if the OCP does not show the task.
 */
function observeTask(
  context: PlannerContext,
  operation: TaskOperation,
  ocpTask: Task | undefined,
): ObservationResult {
  // If OCP does not show the task, its result must be inferred from the cluster lists.
  if (ocpTask === undefined) return observeListsWithTask(context, operation, undefined);
  const task = toObservedTask(context, operation, ocpTask);

  // If the task has failed, was rolled back or has an unknown state, only the lists show where the cluster is. The
  // observation gets the task as the table needs it, and the memory gets OCP's details for the status.
  const isProgressing = task !== undefined && ['running', 'rolling-back', 'succeeded'].includes(task.kind);
  if (!isProgressing) {
    const { observation, memory } = observeListsWithTask(context, operation, task);
    return { observation, memory: { ...memory, task: ocpTask } };
  }

  // A task that is progressing is polled every second, and most of those polls do without the lists.
  const { observation, memory } = needsLists(context)
    ? observeListsWithTask(context, operation, task)
    : skipLists(context);

  // The task is set in either case: `skipLists` has none, and `debounce` removes it while the lists show something
  // unexpected. OCP has just reported this task itself, so that doubt does not apply to it.
  return { observation: { ...observation, task }, memory: { ...memory, task: ocpTask } };
}

/** Observes a migration whose task could not be read. The task's state is then unknown, whatever the lists show. */
function observeTaskOutage(context: PlannerContext, failure: Failure): ObservationResult {
  const { observation, memory } = needsLists(context) ? observeLists(context) : skipLists(context);

  const ocpName = getResponsibleOcp(context);
  const explanation = { ...getFailureDescription(failure), ocp: ocpName };
  const inconclusiveOcps = uniq([ocpName, ...(observation.inconclusiveOcps ?? [])]);
  return {
    observation: { ...observation, task: undefined, explanation, inconclusiveOcps },
    memory: { ...memory, inconclusiveOcps },
  };
}

/** Reads the cluster lists during a task. Without `knownTask`, they also decide what state the task is in. */
function observeListsWithTask(
  input: PlannerContext,
  { id, intent }: TaskOperation,
  knownTask: ObservedTask | undefined,
): ObservationResult {
  const context = knownTask?.kind === 'succeeded' ? applySuccess(input, intent) : input;
  const { observation, memory } = locateClusters(context);
  const task = knownTask ?? observation.task ?? inferTask(id, intent, observation.isListed);
  return debounce(context, { observation: { ...observation, task }, memory });
}

/**
 * Returns the context as if a task's success were already stored. While the storage is down that event cannot be
 * written, and the cluster would still be expected in its old place.
 */
function applySuccess(context: PlannerContext, intent: Operation): PlannerContext {
  return { ...context, migration: { ...context.migration, operation: { kind: 'succeeded', intent } } };
}

/** Whether this poll of a task must read the cluster lists too. */
function needsLists(context: PlannerContext): boolean {
  // While the migration is stalled, someone may take the cluster over elsewhere, which only the lists would show.
  const isStalled = context.migration.stallReason !== undefined;
  return context.isForAction || isStalled || areListsDue(context);
}

/** A task says nothing about other clusters and OCPs, so the lists are read as often as for a waiting migration. */
function areListsDue({ memory, timeouts, monotonicMs }: PlannerContext): boolean {
  const { surprises = [], locatedAt } = memory;
  if (locatedAt === undefined || surprises.length > 0) return true;
  return monotonicMs - locatedAt >= timeouts.waitingPollMs;
}

/**
 * Reports all locations as unknown until an unexpected observation has lasted, because OCP's lists can be stale.
 *
 * If hz suddenly omits `payments`, for example, that is a surprise. It is believed once hz has omitted the cluster for
 * a minute, or for five minutes if hz lists no clusters at all.
 */
function debounce(context: PlannerContext, { observation, memory }: ObservationResult): ObservationResult {
  const { migration, snapshot, timeouts } = context;
  const surprises = trackSurprises(context, observation);
  const isListEmpty = hasUnexpectedEmptyList(migration, observation);
  const areConfirmed = surprises.every((timer) =>
    isConfirmed(timer, snapshot.startedAt, { timeouts, isListEmpty }),
  );

  const debounced = areConfirmed ? observation : toUnconfirmed(context, observation);
  const locations = retainUnrecordedMoves(context, debounced.locations);
  return { observation: debounced, memory: { ...memory, locations, surprises } };
}

/** Returns a timer for each surprise in an observation. One that the last observation had too keeps its timer. */
function trackSurprises(
  { migration, memory, monotonicMs }: PlannerContext,
  observation: ClusterObservation,
): Timer[] {
  return listSurprises(migration, observation).map((condition) => {
    const runningTimer = memory.surprises?.find((timer) => timer.condition === condition);
    return runningTimer ?? { condition, since: monotonicMs };
  });
}

/** Whether an OCP lists no clusters at all, although it should list one of the migration's. */
function hasUnexpectedEmptyList(migration: Migration, { task, reports }: DetailedObservation): boolean {
  return reports.some(({ key, role, presence }) => {
    if (!hasEmptyList(presence)) return false;

    // A task whose result was inferred from this very list cannot explain why the list is empty.
    if (task?.isInferred && task.intent.ocp === role) return true;

    // A move-out that is known to have succeeded does explain it.
    const isRecordedHere = migration.knownLocations[key] === (role ?? 'other');
    return isRecordedHere && !hasJustMovedOut(migration, key);
  });
}

/** Removes from an unconfirmed observation what the table would act on, and names the OCP whose report is unexpected. */
function toUnconfirmed(context: PlannerContext, observation: DetailedObservation): DetailedObservation {
  const { clusters, knownLocations } = context.migration;

  // A report is unexpected if it clearly contradicts the recorded location. A third OCP's location is `other`. If no
  // single report does, the OCP of the open operation is named, or else the source.
  const unexpectedReport = observation.reports.find(({ key, role = 'other', presence }) => {
    const isManaged = isManaging(presence);
    const isRecordedHere = knownLocations[key] === role;
    return isManaged !== undefined && isManaged !== isRecordedHere;
  });
  const ocpName = unexpectedReport?.ocp ?? getResponsibleOcp(context);

  return {
    ...observation,
    locations: Object.fromEntries(clusters.map((key) => [key, 'unknown' as const])),
    // The table would settle the open operation by whether its OCP lists the cluster, or by a task that may have been
    // inferred from the same doubtful lists. So both are withheld too.
    isListed: undefined,
    task: undefined,
    isUnconfirmed: true,
    explanation: { cause: { code: 'unexpected-location', ocp: ocpName }, ocp: ocpName },
  };
}

/**
 * Returns the locations to remember for the status. A cluster whose location has become unknown keeps the last one that
 * was observed, if no event records that yet.
 *
 * For example, `payments` was seen gone from hz while the storage was down, and now hz is unreachable. The status
 * would otherwise fall back to the recorded location, and show the cluster in hz again.
 */
function retainUnrecordedMoves(
  { migration, memory }: PlannerContext,
  locations: ClusterLocations,
): ClusterLocations {
  const unrecordedMoves = Object.entries(memory.locations ?? {}).filter(
    ([key, lastLocation]) => locations[key] === 'unknown' && lastLocation !== migration.knownLocations[key],
  );
  return { ...locations, ...Object.fromEntries(unrecordedMoves) };
}
