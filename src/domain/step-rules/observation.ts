import { uniq } from 'es-toolkit';
import type { Task } from '../cluster/task.ts';
import type { ClusterLocations } from '../events/events.ts';
import { type Failure, getFailureDescription } from '../failure/failure.ts';
import type { ReadResult } from '../failure/read-result.ts';
import {
  type ClusterObservation,
  inferTask,
  listSurprises,
  type ObservedTask,
} from '../migration/location.ts';
import type { Migration, TaskOperation } from '../migration/migration.ts';
import { hasEmptyList, isManaging } from '../observation/presence.ts';
import type { PresenceReport } from '../observation/sightings.ts';
import { locateClusters, trackSightings } from './cluster-tracking.ts';
import { getResponsibleOcp } from './delay-limits.ts';
import type { DetailedObservation, ObservationResult } from './detailed-observation.ts';
import { isConfirmed, type Timer } from './memory.ts';
import { hasJustMovedOut } from './reports.ts';
import type { StepContext } from './step-context.ts';
import { toObservedTask } from './tasks.ts';

/** What the OCPs have said about a migration. */
export interface Readings {
  /** Set while Moveout follows a task. Its value is `undefined` if OCP responds but does not show that task. */
  readonly taskRead: ReadResult<Task | undefined> | undefined;
  /** `undefined` if the cluster lists were not read; see {@link needsLists}. */
  readonly reports: readonly PresenceReport[] | undefined;
}

/**
 * Observes a migration. A failed read yields unknown locations, and an unexpected observation counts only once a
 * later one has confirmed it.
 */
export function observeMigration(context: StepContext, { taskRead, reports }: Readings): ObservationResult {
  const { operation } = context.migration;
  if (operation.kind !== 'task' || taskRead === undefined) return observeLists(context, reports);

  // While Moveout follows a task, that task says more than the cluster lists.
  if (taskRead.kind === 'known') return observeTask(context, operation, taskRead.value, reports);

  // The task cannot be read. A user's action makes do with the lists, but the migration waits for the task.
  if (context.isForAction) return observeListsWithTask(context, operation, undefined, reports);
  return observeTaskOutage(context, taskRead.failure, reports);
}

function observeLists(context: StepContext, reports: Readings['reports']): ObservationResult {
  return reports === undefined ? skipLists(context) : debounce(context, locateClusters(context, reports));
}

/** Returns an observation without locations, and forgets what the last cluster lists showed. */
function skipLists(context: StepContext): ObservationResult {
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
  context: StepContext,
  operation: TaskOperation,
  ocpTask: Task | undefined,
  reports: Readings['reports'],
): ObservationResult {
  if (ocpTask === undefined) return observeListsWithTask(context, operation, undefined, reports);

  const task = toObservedTask(context, operation, ocpTask);
  const { observation, memory } = observeListsWithTask(
    applySuccess(context, ocpTask),
    operation,
    task,
    reports,
  );
  if (!isProgressing(task)) return { observation, memory: { ...memory, task: ocpTask } };

  // A task that is progressing is always set: `skipLists` has none, and `debounce` removes it while the lists show
  // something unexpected. OCP has just reported this task itself, so that doubt does not apply to it.
  return { observation: { ...observation, task }, memory: { ...memory, task: ocpTask } };
}

function isProgressing(task: ObservedTask | undefined): boolean {
  return task !== undefined && ['running', 'rolling-back', 'succeeded'].includes(task.kind);
}

/** Observes a migration whose task could not be read. The task's state is then unknown, whatever the lists show. */
function observeTaskOutage(
  context: StepContext,
  failure: Failure,
  reports: Readings['reports'],
): ObservationResult {
  const { observation, memory } = observeLists(context, reports);

  const ocpName = getResponsibleOcp(context);
  const explanation = { ...getFailureDescription(failure), ocp: ocpName };
  const inconclusiveOcps = uniq([ocpName, ...(observation.inconclusiveOcps ?? [])]);
  return {
    observation: { ...observation, task: undefined, explanation, inconclusiveOcps },
    memory: { ...memory, inconclusiveOcps },
  };
}

/** Observes the cluster lists during a task. Without `knownTask`, they also decide what state the task is in. */
function observeListsWithTask(
  context: StepContext,
  { id, intent }: TaskOperation,
  knownTask: ObservedTask | undefined,
  reports: Readings['reports'],
): ObservationResult {
  if (reports === undefined) return skipLists(context);

  const { observation, memory } = locateClusters(context, reports);
  const task = knownTask ?? observation.task ?? inferTask(id, intent, observation.isListed);
  return debounce(context, { observation: { ...observation, task }, memory });
}

/**
 * Returns the context as if a task's success were already stored. While the storage is down that event cannot be
 * written, and the cluster would still be expected in its old place.
 */
export function applySuccess(context: StepContext, task: Task | undefined): StepContext {
  const { intent } = context.migration.operation;
  if (intent === undefined || task?.state !== 'succeeded') return context;
  return { ...context, migration: { ...context.migration, operation: { kind: 'succeeded', intent } } };
}

/** Whether an observation must read the cluster lists. A task is polled every second, mostly without them. */
export function needsLists(context: StepContext, taskRead: Readings['taskRead']): boolean {
  const { operation, stallReason } = context.migration;
  if (operation.kind !== 'task' || context.isForAction) return true;

  // If the task has failed, was rolled back, or is not shown, only the lists show where the cluster is.
  if (taskRead?.kind === 'known') {
    const task = taskRead.value && toObservedTask(context, operation, taskRead.value);
    if (!isProgressing(task)) return true;
  }

  // While the migration is stalled, someone may take the cluster over elsewhere, which only the lists would show.
  return stallReason !== undefined || areListsDue(context);
}

/** A task says nothing about other clusters and OCPs, so the lists are read as often as for a waiting migration. */
function areListsDue({ memory, timeouts, monotonicMs }: StepContext): boolean {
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
function debounce(context: StepContext, { observation, memory }: ObservationResult): ObservationResult {
  const { migration, readAt, timeouts } = context;
  const surprises = trackSurprises(context, observation);
  const isListEmpty = hasUnexpectedEmptyList(migration, observation);
  const areConfirmed = surprises.every((timer) => isConfirmed(timer, readAt, { timeouts, isListEmpty }));

  const debounced = areConfirmed ? observation : toUnconfirmed(context, observation);
  const locations = retainUnrecordedMoves(context, debounced.locations);
  return { observation: debounced, memory: { ...memory, locations, surprises } };
}

/** Returns a timer for each surprise in an observation. One that the last observation had too keeps its timer. */
function trackSurprises(
  { migration, memory, monotonicMs }: StepContext,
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
    if (task?.isInferred && task.intent.role === role) return true;

    // A move-out that is known to have succeeded does explain it.
    const isRecordedHere = migration.knownLocations[key] === (role ?? 'other');
    return isRecordedHere && !hasJustMovedOut(migration, key);
  });
}

/**
 * Removes from an unconfirmed observation what the table would act on, and names the OCP whose report is unexpected.
 */
function toUnconfirmed(context: StepContext, observation: DetailedObservation): DetailedObservation {
  const { clusters, knownLocations } = context.migration;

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
  { migration, memory }: StepContext,
  locations: ClusterLocations,
): ClusterLocations {
  const unrecordedMoves = Object.entries(memory.locations ?? {}).filter(
    ([key, lastLocation]) => locations[key] === 'unknown' && lastLocation !== migration.knownLocations[key],
  );
  return { ...locations, ...Object.fromEntries(unrecordedMoves) };
}
