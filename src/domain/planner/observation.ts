/** Observes a migration in a snapshot: where its clusters are, and which task is running. */

import { getClusterKey } from '../cluster/cluster.ts';
import type { ClusterSpec } from '../cluster/cluster-spec.ts';
import type { Task } from '../cluster/task.ts';
import type { ClusterLocations, MigrationEvent, Operation } from '../events/events.ts';
import { type Failure, getFailureDescription } from '../failure/failure.ts';
import type { Observation, ObservedTask } from '../migration/location.ts';
import { inferTask, listSurprises } from '../migration/location.ts';
import { type Migration, mayHaveLeftSource, type TaskOperation } from '../migration/migration.ts';
import { hasEmptyList, isManaging } from '../observation/presence.ts';
import type { PresenceReport } from '../observation/sightings.ts';
import { isSightingUnresolved, updateSightings } from '../observation/sightings.ts';
import { attempt } from '../observation/snapshot.ts';
import { getResponsibleOcp } from './delays.ts';
import type { MigrationMemory, Timer } from './memory.ts';
import { isConfirmed } from './memory.ts';
import type { PlannerContext } from './plan.ts';
import {
  askSourceAndTarget,
  askThirdOcps,
  explainDoubts,
  findBusyState,
  findLeftover,
  getDatabaseStates,
  hasJustMovedOut,
  isResultListed,
  listMissingClusters,
  listReturns,
  resolveReports,
} from './reports.ts';
import {
  findConsoleTask,
  hasCompetingTask,
  readOperationTask,
  selectTask,
  toListedTask,
  toObservedTask,
} from './tasks.ts';

/** An {@link Observation} with the details that the planner and a user's action need. */
export interface DetailedObservation extends Observation {
  /** What each OCP that was asked says about each cluster. */
  readonly reports: readonly PresenceReport[];
  /** The names of the OCPs that did not confirm whether they manage the clusters; `undefined` if none was asked. */
  readonly inconclusiveOcps?: readonly string[];
  /** The observation is unexpected and not yet confirmed, or someone is operating on the cluster in a console. */
  readonly isUnconfirmed?: boolean;
  /** What must be stored before anything else happens. */
  readonly unstoredEvents: readonly MigrationEvent[];
}

interface ObservationResult {
  readonly observation: DetailedObservation;
  /** The changes to the migration's memory. */
  readonly memory: MigrationMemory;
}

/**
 * Observes a migration. A failed read yields unknown locations, and an unexpected observation counts only once a
 * later one has confirmed it.
 */
export function observeMigration(context: PlannerContext): ObservationResult {
  const { operation } = context.migration;
  if (operation.kind !== 'task') return observeLists(context);
  const result = attempt(() => readOperationTask(context, operation));
  if ('value' in result) return observeTask(context, operation, result.value);
  if (context.isForAction) return observeListsWithTask(context, operation, undefined);
  return observeTaskOutage(context, result.failure);
}

function observeLists(context: PlannerContext): ObservationResult {
  return debounce(context, locateClusters(context));
}

/** Reads no cluster list, and forgets what the last ones showed. */
function skipLists(context: PlannerContext): ObservationResult {
  return {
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

/** The OCP has responded. `ocpTask` is `undefined` if it does not show the task. */
function observeTask(
  context: PlannerContext,
  operation: TaskOperation,
  ocpTask: Task | undefined,
): ObservationResult {
  if (ocpTask === undefined) return observeListsWithTask(context, operation, undefined);
  const task = toObservedTask(context, operation, ocpTask);
  const isProgressing = task !== undefined && ['running', 'rolling-back', 'succeeded'].includes(task.kind);
  const { observation, memory } =
    isProgressing && !needsLists(context)
      ? skipLists(context)
      : observeListsWithTask(context, operation, task);
  return {
    // Debouncing removes the task while the lists show a surprise. A task that is progressing would then look
    // unobservable, so it is put back.
    observation: isProgressing ? { ...observation, task } : observation,
    memory: { ...memory, task: ocpTask },
  };
}

/** The read of the task has failed, so its state is unknown, whatever the lists show. */
function observeTaskOutage(context: PlannerContext, failure: Failure): ObservationResult {
  const { observation, memory } = needsLists(context) ? observeLists(context) : skipLists(context);
  const ocp = getResponsibleOcp(context);
  const explanation = { ...getFailureDescription(failure), ocp };
  const inconclusiveOcps = [...new Set([ocp, ...(observation.inconclusiveOcps ?? [])])];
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

/** Anticipates the event of a success. While storage is down, the cluster would otherwise be expected in its old place. */
function applySuccess(context: PlannerContext, intent: Operation): PlannerContext {
  return { ...context, migration: { ...context.migration, operation: { kind: 'succeeded', intent } } };
}

function needsLists(context: PlannerContext): boolean {
  // While the migration is stalled, someone may take the cluster over elsewhere, which only the lists would show.
  const isStalled = context.migration.stallReason !== undefined;
  return context.isForAction || isStalled || areListsDue(context);
}

/** A task says nothing about other clusters and OCPs, so the lists are read as often as for a waiting migration. */
function areListsDue({ memory, timeouts, monotonicMs }: PlannerContext): boolean {
  const { surprises = [], locatedAt = Number.NEGATIVE_INFINITY } = memory;
  return surprises.length > 0 || monotonicMs - locatedAt >= timeouts.waitingPollMs;
}

/** Reports all locations as unknown until an unexpected observation has been confirmed. */
function debounce(context: PlannerContext, { observation, memory }: ObservationResult): ObservationResult {
  const { migration, snapshot, timeouts } = context;
  const surprises = trackSurprises(context, observation);
  const isListEmpty = hasUnexpectedEmptyList(migration, observation);
  const areConfirmed = surprises.every((timer) =>
    isConfirmed(timer, snapshot.startedAt, { timeouts, isListEmpty }),
  );
  const debounced = areConfirmed ? observation : toUnconfirmed(context, observation);
  return {
    observation: debounced,
    memory: { ...memory, locations: keepMoves(context, debounced.locations), surprises },
  };
}

function trackSurprises(
  { migration, memory, monotonicMs }: PlannerContext,
  observation: Observation,
): Timer[] {
  return listSurprises(migration, observation).map(
    (condition) =>
      memory.surprises?.find((timer) => timer.condition === condition) ?? { condition, since: monotonicMs },
  );
}

function hasUnexpectedEmptyList(migration: Migration, { task, reports }: DetailedObservation): boolean {
  // A move-out that has succeeded explains an empty list, unless its success was inferred from that very list.
  const shouldList = ({ key, role }: PresenceReport) =>
    (task?.isInferred && task.intent.ocp === role) ||
    (migration.knownLocations[key] === (role ?? 'other') && !hasJustMovedOut(migration, key));
  return reports.some((report) => shouldList(report) && hasEmptyList(report.presence));
}

/** Removes what the table would act on, and names the OCP whose report is unexpected. */
function toUnconfirmed(context: PlannerContext, observation: DetailedObservation): DetailedObservation {
  const { clusters, knownLocations } = context.migration;
  const unexpectedReport = observation.reports.find(
    ({ key, role = 'other', presence }) => isManaging(presence) === (knownLocations[key] !== role),
  );
  const ocp = unexpectedReport?.ocp ?? getResponsibleOcp(context);
  return {
    ...observation,
    locations: Object.fromEntries(clusters.map((key) => [key, 'unknown' as const])),
    isListed: undefined,
    task: undefined,
    isUnconfirmed: true,
    explanation: { cause: { code: 'unexpected-location', ocp }, ocp },
  };
}

/** A confirmed move that is not recorded stands while the location is unknown, so that the status does not go back. */
function keepMoves({ migration, memory }: PlannerContext, locations: ClusterLocations): ClusterLocations {
  const moves = Object.entries(memory.locations ?? {}).filter(
    ([key, location]) => locations[key] === 'unknown' && location !== migration.knownLocations[key],
  );
  return { ...locations, ...Object.fromEntries(moves) };
}

/** Combines what the OCPs report. */
function locateClusters(context: PlannerContext): ObservationResult {
  const { migration, memory, monotonicMs } = context;
  const sourceAndTarget = askSourceAndTarget(context);
  const thirdOcpReports = askThirdOcps(context, listSoughtClusters(context, sourceAndTarget));
  const reports = [...sourceAndTarget, ...thirdOcpReports];
  const { sightings, contested, events } = trackSightings(context, reports);
  const locations = resolveLocations(migration, reports, contested);
  const { inconclusiveOcps, explanation } = explainDoubts(migration, reports, contested);
  const managedElsewhere = thirdOcpReports.filter(({ presence }) => isManaging(presence));
  const [firstElsewhere] = managedElsewhere;
  const tasks = sourceAndTarget.flatMap((report) => toListedTask(report) ?? []);
  return {
    observation: {
      reports,
      locations,
      inconclusiveOcps,
      explanation,
      task: selectTask(migration, locations, tasks),
      isListed: isResultListed(migration, sourceAndTarget),
      busyState: findBusyState(migration, sourceAndTarget),
      areAllInSource: reports.every(({ role, presence }) => role !== 'source' || isManaging(presence)),
      thirdOcp: firstElsewhere && { ocp: firstElsewhere.ocp, cluster: firstElsewhere.key },
      leftover: findLeftover(sourceAndTarget),
      isUnconfirmed: hasCompetingTask(migration, tasks),
      unstoredEvents: [...events, ...listReturns(migration, sourceAndTarget)],
    },
    memory: {
      sightings,
      inconclusiveOcps,
      missingClusters: listMissingClusters(migration, sourceAndTarget),
      thirdOcps: Object.fromEntries(managedElsewhere.map(({ key, ocp }) => [key, ocp])),
      databaseStates: { ...memory.databaseStates, ...getDatabaseStates(sourceAndTarget) },
      consoleTask: findConsoleTask(migration, sourceAndTarget),
      locatedAt: monotonicMs,
    },
  };
}

/** Lists the clusters to look for in third OCPs: normally those that may be in neither the source nor the target. */
function listSoughtClusters(
  { request, migration, isForAction }: PlannerContext,
  reports: readonly PresenceReport[],
) {
  // A third OCP that an operator went on without may come back with a cluster, wherever else that is by now.
  const { source, target } = request.spec;
  const isThirdOcpDoubted = migration.history.doubtedOcps?.some((ocp) => ocp !== source && ocp !== target);
  if (isForAction || isThirdOcpDoubted) return migration.clusterSpecs;

  function needsThirdOcps(clusterSpec: ClusterSpec) {
    const location = resolveReports(migration, reports, getClusterKey(clusterSpec));
    return location === 'none' || (location === 'unknown' && mayHaveLeftSource(migration));
  }
  return migration.clusterSpecs.filter(needsThirdOcps);
}

/** Returns each cluster's location. One that no OCP lists is unknown while a sighting of it is unresolved. */
function resolveLocations(
  migration: Migration,
  reports: readonly PresenceReport[],
  contested: readonly PresenceReport[],
): ClusterLocations {
  // A third OCP lists nothing once its last cluster has left. If that were doubted, nobody would be told that the
  // cluster is unmanaged. Once the move is recorded, the sighting still holds up a takeover.
  const doubts = contested.filter(
    ({ key, presence }) => migration.knownLocations[key] === 'none' || !hasEmptyList(presence),
  );
  const locate = (key: string) => {
    const location = resolveReports(migration, reports, key);
    return location === 'none' && doubts.some((report) => report.key === key) ? 'unknown' : location;
  };
  return Object.fromEntries(migration.clusters.map((key) => [key, locate(key)]));
}

/** Returns the sightings after these reports, the event that stores them, and the reports that leave one unresolved. */
function trackSightings({ migration, memory }: PlannerContext, reports: readonly PresenceReport[]) {
  const stored = migration.sightings ?? [];
  const sightings = reports.reduce(
    (all, report) => updateSightings(migration, all, report),
    memory.sightings ?? stored,
  );
  const isStored = JSON.stringify(sightings) === JSON.stringify(stored);
  return {
    sightings,
    events: isStored ? [] : [{ type: 'sightings-changed', sightings } as const],
    contested: reports.filter((report) => isSightingUnresolved(migration, sightings, report)),
  };
}
