/** Observes a migration in a snapshot: where its clusters are, and which task is running. */

import { getClusterKey } from '../cluster/cluster.ts';
import type { ClusterSpec } from '../cluster/cluster-spec.ts';
import { getFailureDescription } from '../migration/failure.ts';
import type { Observation } from '../migration/location.ts';
import { inferTask, listSurprises } from '../migration/location.ts';
import { mayHaveLeftSource } from '../migration/migration.ts';
import type { PresenceReport } from '../migration/sightings.ts';
import { isSightingUnresolved, updateSightings } from '../migration/sightings.ts';
import { hasEmptyList, isManaging } from '../observation/presence.ts';
import { attempt } from '../observation/snapshot.ts';
import type { ClusterLocations, MigrationEvent } from '../request/events.ts';
import { getOcpName } from '../request/request.ts';
import { getResponsibleOcp } from './delays.ts';
import type { MigrationMemory } from './memory.ts';
import { isConfirmed, trackCondition } from './memory.ts';
import type { PlannerContext } from './plan.ts';
import {
  askSourceAndTarget,
  askThirdOcps,
  explainDoubts,
  findBusyState,
  findLeftover,
  getDatabaseStates,
  isRecordListed,
  listReturns,
  resolveReports,
} from './reports.ts';
import { readOperationTask, selectTask, toListedTask, toObservedTask, trackSubtask } from './tasks.ts';

/** An {@link Observation} with the details that the planner and a user's action need. */
export interface DetailedObservation extends Observation {
  /** What each OCP that was asked says about each cluster. */
  readonly reports: readonly PresenceReport[];
  /** The names of the OCPs that did not confirm whether they manage the clusters; `undefined` if none was asked. */
  readonly inconclusiveOcps?: readonly string[];
  /** The observation is unexpected and not yet confirmed, or someone is operating on the cluster in a console. */
  readonly isUnconfirmed?: boolean;
  /** What must be stored before anything else happens. */
  readonly news: readonly MigrationEvent[];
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
  const { migration, request, isForAction } = context;
  const { operation, stallReason } = migration;
  if (operation.kind !== 'task') return debounce(context, locateClusters(context));

  const ocp = getOcpName(request.spec, operation.intent.ocp);
  const result = attempt(() => readOperationTask(context, operation));
  const current = 'value' in result ? result.value : undefined;
  const task = current && toObservedTask(context, operation, current);
  const taskMemory = current && { task: current, runningSubtask: trackSubtask(context, current) };
  const unlocated = {
    observation: { locations: {}, reports: [], news: trackSightings(context, []).events },
    memory: {
      locations: {},
      thirdOcps: undefined,
      inconclusiveOcps: undefined,
      missingClusters: undefined,
      surprises: undefined,
    },
  };
  // While the migration is stalled, someone may take the cluster over elsewhere, so all OCPs are asked.
  const isStalled = stallReason !== undefined;
  if (!isForAction && 'failure' in result) {
    const { observation, memory }: ObservationResult =
      isStalled || areListsDue(context) ? debounce(context, locateClusters(context)) : unlocated;
    const explanation = { ...getFailureDescription(result.failure), ocp };
    const inconclusiveOcps = [...new Set([ocp, ...(observation.inconclusiveOcps ?? [])])];
    return {
      observation: { ...observation, task: undefined, explanation, inconclusiveOcps },
      memory: { ...memory, inconclusiveOcps },
    };
  }
  const isProgressing = task !== undefined && ['running', 'rolling-back', 'succeeded'].includes(task.kind);
  if (!isForAction && isProgressing && !isStalled && !areListsDue(context))
    return {
      observation: { ...unlocated.observation, task },
      memory: { ...unlocated.memory, ...taskMemory },
    };
  // A success counts even while its event cannot be stored.
  const informed =
    task?.kind === 'succeeded'
      ? {
          ...context,
          migration: { ...migration, operation: { kind: 'succeeded', intent: operation.intent } as const },
        }
      : context;
  const located = locateClusters(informed);
  // If OCP does not show the task, the cluster lists stand in for it.
  const standIn =
    located.observation.task ?? inferTask(operation.id, operation.intent, located.observation.isListed);
  const { observation, memory } = debounce(informed, {
    observation: { ...located.observation, task: task ?? standIn },
    memory: { ...located.memory, ...taskMemory },
  });
  // A surprise in the lists delays decisions about a task that has stopped, but does not hide its progress.
  return { observation: isProgressing ? { ...observation, task } : observation, memory };
}

/** A task says nothing about other clusters and OCPs, so the lists are read as often as for a waiting migration. */
function areListsDue({ memory, timeouts, now }: PlannerContext): boolean {
  const { surprises = [], locatedAt = Number.NEGATIVE_INFINITY } = memory;
  return surprises.length > 0 || now - locatedAt >= timeouts.waitingPollMs;
}

/** Reports all locations as unknown until an unexpected observation has been confirmed. */
function debounce(context: PlannerContext, { observation, memory }: ObservationResult): ObservationResult {
  const { migration, snapshot, timeouts, now } = context;
  const { knownLocations, operation } = migration;
  const { locations, task, reports } = observation;
  const surprises = listSurprises(migration, observation).map((key) =>
    trackCondition(
      key,
      now,
      context.memory.surprises?.find(({ condition }) => condition === key),
    ),
  );
  // A move-out that has succeeded explains an empty list, unless its success was inferred from that very list.
  const released =
    operation.kind === 'succeeded' && operation.intent.kind === 'move-out'
      ? operation.intent.cluster
      : undefined;
  const shouldList = ({ key, role }: PresenceReport) =>
    (task?.isInferred && task.intent.ocp === role) ||
    (knownLocations[key] === (role ?? 'other') && key !== released);
  const isListEmpty = reports.some((report) => shouldList(report) && hasEmptyList(report.presence));
  if (surprises.every((timer) => isConfirmed(timer, snapshot.startedAt, { timeouts, isListEmpty })))
    return { observation, memory: { ...memory, locations: keepMoves(context, locations), surprises } };

  const unknown = Object.fromEntries(migration.clusters.map((key) => [key, 'unknown' as const]));
  const surprising = reports.find(
    ({ key, role = 'other', presence }) => isManaging(presence) === (knownLocations[key] !== role),
  );
  const ocp = surprising?.ocp ?? getResponsibleOcp(context);
  return {
    observation: {
      ...observation,
      locations: unknown,
      isListed: undefined,
      task: undefined,
      isUnconfirmed: true,
      explanation: { cause: { code: 'unexpected-location', ocp }, ocp },
    },
    memory: { ...memory, locations: keepMoves(context, unknown), surprises },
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
  const { migration, memory } = context;
  const { operation } = migration;
  const inRequest = askSourceAndTarget(context);
  function needsThirdOcps(clusterSpec: ClusterSpec) {
    const location = resolveReports(migration, inRequest, getClusterKey(clusterSpec));
    return (
      context.isForAction || location === 'none' || (location === 'unknown' && mayHaveLeftSource(migration))
    );
  }
  const reports = [...inRequest, ...askThirdOcps(context, migration.clusterSpecs.filter(needsThirdOcps))];
  const { sightings, contested, events } = trackSightings(context, reports);
  // An empty list may show that a cluster has left its recorded location. The sighting then still holds up a takeover.
  const doubts = contested.filter(
    ({ key, presence }) => migration.knownLocations[key] === 'none' || !hasEmptyList(presence),
  );
  const locate = (key: string) => {
    const location = resolveReports(migration, reports, key);
    return location === 'none' && doubts.some((report) => report.key === key) ? 'unknown' : location;
  };
  const locations = Object.fromEntries(migration.clusters.map((key) => [key, locate(key)]));
  const { inconclusiveOcps, explanation } = explainDoubts(migration, reports, contested);
  const elsewhere = reports.filter(({ role, presence }) => role === undefined && isManaging(presence));
  const tasks = inRequest.flatMap((report) => toListedTask(report) ?? []);
  const observation = {
    reports,
    locations,
    inconclusiveOcps,
    explanation,
    task: selectTask(migration, locations, tasks),
    isListed: isRecordListed(migration, inRequest),
    busyState: findBusyState(migration, inRequest),
    areAllInSource: inRequest.every(({ role, presence }) => role !== 'source' || isManaging(presence)),
    thirdOcp: elsewhere[0] && { ocp: elsewhere[0].ocp, cluster: elsewhere[0].key },
    leftover: findLeftover(inRequest),
    // Someone is running a task in the other OCP while Moveout's own task is still open.
    isUnconfirmed:
      operation.kind === 'task' &&
      tasks.some(({ kind, intent }) => kind === 'running' && intent.ocp !== operation.intent.ocp),
    news: [...events, ...listReturns(migration, inRequest)],
  };
  const thirdOcps = Object.fromEntries(elsewhere.map(({ key, ocp }) => [key, ocp]));
  const missingClusters = inRequest
    .filter(
      ({ key, role, presence }) => migration.knownLocations[key] === role && isManaging(presence) === false,
    )
    .map(({ key }) => key);
  const databaseStates = { ...memory.databaseStates, ...getDatabaseStates(inRequest) };
  return {
    observation,
    memory: {
      sightings,
      inconclusiveOcps,
      missingClusters,
      thirdOcps,
      databaseStates,
      locatedAt: context.now,
    },
  };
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
