/** Observes a migration: where its clusters are and which task is running. Every decision is based on this. */

import pTimeout from 'p-timeout';
import { type ClusterSummary, getClusterKey, hasStableStatus } from '../../domain/cluster/cluster.ts';
import type { ClusterSpec } from '../../domain/cluster/cluster-spec.ts';
import { type Failure, getFailureDescription } from '../../domain/migration/failure.ts';
import {
  findRelevantTask,
  inferTask,
  isObservationExpected,
  isOcpRequired,
  type Observation,
  resolveLocation,
} from '../../domain/migration/location.ts';
import { mayHaveLeftSource, type OperationState } from '../../domain/migration/migration.ts';
import { isSightingUnresolved, updateSightings } from '../../domain/migration/sightings.ts';
import type { ClusterLocation, ClusterLocations, OcpRole } from '../../domain/request/events.ts';
import { ignoreOperationalError } from '../../ports/errors.ts';
import { ignoreReportedFailure, OcpError } from '../../ports/ocp-client.ts';
import type { ObservationContext } from '../context.ts';
import { getOcpByRole } from '../ocp-lookup.ts';
import { trackCondition } from '../time.ts';
import { needsSecondObservation } from './debounce.ts';
import { type OcpObservation, probeOcp, probeThirdOcp } from './ocp-probe.ts';
import { observeOperationTask } from './task-reader.ts';

/** An {@link Observation} with the details that messages and recovery actions need. */
export interface DetailedObservation extends Observation {
  /** The source's or target's record of each cluster, by cluster key. */
  readonly clusterSummaries: Readonly<Record<string, ClusterSummary>>;
  /** The name of the OCP outside the request that manages a cluster, by cluster key. */
  readonly thirdOcps?: Readonly<Record<string, string>>;
  /** The names of the OCPs that are unreachable. */
  readonly unreachableOcps: readonly string[];
  /** The names of the OCPs that did not confirm whether they manage the clusters; `undefined` if none was probed. */
  readonly inconclusiveOcps?: readonly string[];
  /** The record that an unfinished takeover has left in an OCP that does not manage the cluster. */
  readonly staleRecord?: Pick<OcpObservation, 'ocp' | 'key'> | undefined;
  /** An OCP that should list one of the clusters lists none at all. */
  readonly isListEmpty?: boolean;
  /** The source lists no cluster at all, whether or not that is expected. */
  readonly isSourceEmpty?: boolean;
  /**
   * The observation is unexpected and not yet confirmed, or someone is operating on the cluster in an OCP
   * console.
   */
  readonly isUnconfirmed?: boolean;
  /** A message for users that explains an unknown or unexpected location. */
  readonly explanation?: Failure | undefined;
}

const OCP_ROLES = ['source', 'target'] as const;
const EMPTY_OBSERVATION = { locations: {}, clusterSummaries: {}, unreachableOcps: [] } as const;

/** Observes a migration for the reconciler. An unreachable OCP yields unknown locations instead of an error. */
export async function observeMigration(context: ObservationContext): Promise<DetailedObservation> {
  const { operation, stallReason } = context.migration;
  if (operation.kind !== 'task') return debounceObservation(context, await probeAllOcps(context));
  try {
    // If OCP responds but does not show the task, for example for lack of permission, the cluster lists stand in.
    const task = await ignoreReportedFailure(observeOperationTask(context, operation.intent, operation.id));
    // Unless the task is progressing, someone may have taken the cluster over elsewhere, so all OCPs are probed.
    const isProgressing = task !== undefined && ['running', 'rolling-back', 'succeeded'].includes(task.kind);
    if (isProgressing && stallReason === undefined) return { ...EMPTY_OBSERVATION, task };
    return debounceObservation(context, addOperationTask(operation, await probeAllOcps(context), task));
  } catch (error) {
    if (!(error instanceof OcpError)) throw error;
    const unreachableOcps = [getOcpByRole(context.engine, context.request, operation.intent.ocp).name];
    return {
      ...EMPTY_OBSERVATION,
      unreachableOcps,
      inconclusiveOcps: unreachableOcps,
      explanation: getFailureDescription(error.failure),
    };
  }
}

/**
 * Observes a migration before a user's action is decided. Probes third OCPs too, and limits the wait for each
 * OCP.
 */
export async function observeForAction(context: ObservationContext): Promise<DetailedObservation> {
  const { migration, engine } = context;
  const { operation } = migration;
  const timeoutMs = engine.timeouts.ocpResponseMs;
  const taskRead =
    operation.kind === 'task' ? observeOperationTask(context, operation.intent, operation.id) : undefined;
  // If the task cannot be read in time, the cluster lists stand in for it.
  const task =
    taskRead &&
    (await pTimeout(taskRead.catch(ignoreOperationalError), { milliseconds: timeoutMs, message: false }));
  const observation = await probeAllOcps(context, { timeoutMs, alwaysProbeThirdOcps: true });
  return debounceObservation(
    context,
    operation.kind === 'task' ? addOperationTask(operation, observation, task) : observation,
  );
}

function addOperationTask(
  operation: Extract<OperationState, { kind: 'task' }>,
  observation: DetailedObservation,
  task: Observation['task'],
): DetailedObservation {
  return {
    ...observation,
    task: task ?? observation.task ?? inferTask(operation.id, operation.intent, observation.isListed),
  };
}

/** Reports all locations as unknown until an unexpected observation has been confirmed. */
function debounceObservation(
  context: ObservationContext,
  observation: DetailedObservation,
): DetailedObservation {
  const { engine, migration, runtime } = context;
  const fingerprint = JSON.stringify([observation.locations, observation.isListed, observation.task?.kind]);
  const unconfirmed = isObservationExpected(migration, observation)
    ? undefined
    : trackCondition(engine, fingerprint, runtime.unconfirmed);
  runtime.unconfirmed = unconfirmed;
  if (!needsSecondObservation(engine, unconfirmed, observation.isListEmpty)) return observation;
  const locations = Object.fromEntries(migration.clusters.map((key) => [key, 'unknown' as const]));
  const explanation: Failure = { cause: { code: 'unexpected-location' } };
  return {
    ...observation,
    locations,
    isListed: undefined,
    task: undefined,
    isUnconfirmed: true,
    explanation,
  };
}

/**
 * Probes the source and the target, and combines the results. Third OCPs are probed only for clusters that
 * neither manages, unless `alwaysProbeThirdOcps` is set. `timeoutMs` applies to the OCPs that must respond.
 */
async function probeAllOcps(
  context: ObservationContext,
  { timeoutMs = Number.POSITIVE_INFINITY, alwaysProbeThirdOcps = false } = {},
): Promise<DetailedObservation> {
  const { migration, request, engine } = context;
  const { operation } = migration;
  const probes = (await Promise.all(OCP_ROLES.map((role) => probeOcp(context, role, timeoutMs))))
    .flat()
    .map((probe) => applySightings(context, probe));
  const isUnmanaged = (clusterSpec: ClusterSpec) =>
    locateCluster(context, probes, getClusterKey(clusterSpec)) === 'none';
  const specsToProbe =
    migration.destination === 'none'
      ? []
      : migration.clusterSpecs.filter((clusterSpec) => alwaysProbeThirdOcps || isUnmanaged(clusterSpec));
  const { source, target } = request.spec;
  const thirdOcps =
    specsToProbe.length === 0 ? [] : engine.ocps.filter(({ name }) => name !== source && name !== target);
  const thirdOcpProbes = (
    await Promise.all(thirdOcps.map((ocp) => probeThirdOcp(context, ocp, specsToProbe)))
  )
    .flat()
    .concat(listRemovedOcps(context))
    .map((probe) => applySightings(context, probe));
  const sighted = [...probes, ...thirdOcpProbes].filter(({ isSighted }) => isSighted);
  const managedElsewhere = thirdOcpProbes.filter(({ isManaged }) => isManaged);
  const entries = migration.clusters.map((key) => {
    const isElsewhere = managedElsewhere.some((probe) => probe.key === key);
    const location = locateCluster(context, probes, key, isElsewhere);
    const isContested = location === 'none' && sighted.some((probe) => probe.key === key);
    return [key, isContested ? 'unknown' : location] as const;
  });
  const locations = Object.fromEntries(entries);
  // OCPs that must respond are named first. One that has released the cluster may have been decommissioned.
  const rank = ({ role }: OcpObservation) => Number(role === undefined || !isOcpRequired(migration, role));
  const requiredFirst = probes.toSorted((a, b) => rank(a) - rank(b));
  const listOcpNames = (predicate: (probe: OcpObservation) => boolean) => [
    ...new Set([...sighted, ...requiredFirst, ...thirdOcpProbes].filter(predicate).map(({ ocp }) => ocp)),
  ];
  const records = probes.flatMap(({ key, record }) => (record ? [[key, record] as const] : []));
  return {
    locations,
    task: selectObservedTask(context, probes, locations),
    isListed: isRecordListed(context, probes),
    // Someone is running a task in the other OCP while Moveout's own task is still open.
    isUnconfirmed:
      operation.kind === 'task' &&
      probes.some(({ task, role }) => task?.kind === 'running' && role !== operation.intent.ocp),
    isBusy: probes.some(
      ({ key, role, record, isManaged }) =>
        isManaged && migration.knownLocations[key] !== role && record && !hasStableStatus(record),
    ),
    staleRecord: probes.find(
      ({ record, isManaged }) => isManaged === false && record?.status === 'TAKINGOVER',
    ),
    clusterSummaries: Object.fromEntries(records),
    areAllInSource: migration.clusters.every((key) =>
      probes.some((probe) => probe.role === 'source' && probe.key === key && probe.isManaged),
    ),
    unreachableOcps: listOcpNames(({ isUnreachable }) => isUnreachable === true),
    inconclusiveOcps: listOcpNames(({ isManaged }) => isManaged === undefined),
    thirdOcps: Object.fromEntries(managedElsewhere.map(({ key, ocp }) => [key, ocp])),
    isListEmpty: probes.some((probe) => probe.isListEmpty),
    isSourceEmpty: probes.some(({ role, hasNoClusters }) => role === 'source' && hasNoClusters),
    explanation: [...managedElsewhere, ...sighted, ...requiredFirst].find(
      ({ explanation }) => explanation !== undefined,
    )?.explanation,
  };
}

/** A third OCP that was removed from the settings after a sighting counts as one that does not respond. */
function listRemovedOcps({ engine, request, migration }: ObservationContext): OcpObservation[] {
  const probed = [request.spec.source, request.spec.target, ...engine.ocps.map(({ name }) => name)];
  return (migration.sightings ?? [])
    .filter(({ ocp }) => !probed.includes(ocp))
    .map(({ ocp, cluster }) => ({ ocp, key: cluster, isManaged: undefined, isUnreachable: true }));
}

/** Updates the sightings from one read, and marks its result as unknown while that OCP may still manage the cluster. */
function applySightings({ migration, runtime }: ObservationContext, probe: OcpObservation): OcpObservation {
  runtime.sightings = updateSightings(migration, runtime.sightings ?? migration.sightings ?? [], probe);
  if (!isSightingUnresolved(migration, runtime.sightings, probe)) return probe;
  const explanation = { cause: { code: 'claim-unconfirmed', ocp: probe.ocp, cluster: probe.key } } as const;
  return { ...probe, isManaged: undefined, isUnreachable: true, isSighted: true, explanation };
}

function locateCluster(
  { migration }: ObservationContext,
  probes: readonly OcpObservation[],
  key: string,
  isElsewhere = false,
): ClusterLocation {
  const clusterProbes = probes.filter((probe) => probe.key === key);
  // An OCP that responds inconclusively has not been decommissioned, and may still manage the cluster.
  if (clusterProbes.some(({ isManaged, isUnreachable }) => isManaged === undefined && isUnreachable !== true))
    return 'unknown';
  const isManagedBy = (role: OcpRole) => clusterProbes.find((probe) => probe.role === role)?.isManaged;
  return resolveLocation(migration, key, {
    source: isManagedBy('source'),
    target: isManagedBy('target'),
    other: isElsewhere,
  });
}

/**
 * Selects the task that matters to the migration. During an operation, only a newer task for that operation
 * counts.
 */
function selectObservedTask(
  { migration }: ObservationContext,
  probes: readonly OcpObservation[],
  locations: ClusterLocations,
): Observation['task'] {
  const { operation, history } = migration;
  const tasks = probes.flatMap(({ task }) => task ?? []);
  // Before the first move-out, the preflight checks deal with tasks on the clusters.
  if (operation.kind === 'none')
    return mayHaveLeftSource(migration) ? findRelevantTask(migration, locations, tasks) : undefined;
  if (operation.kind === 'succeeded') return undefined;
  const { kind, cluster, ocp } = operation.intent;
  return tasks.find(
    ({ id, intent }) =>
      id > history.lastTaskId && intent.kind === kind && intent.cluster === cluster && intent.ocp === ocp,
  );
}

/**
 * Whether the operation's OCP lists the operation's cluster; `undefined` if that is unknown or there is no
 * operation.
 */
function isRecordListed(
  { migration }: ObservationContext,
  probes: readonly OcpObservation[],
): boolean | undefined {
  if (migration.operation.kind === 'none') return undefined;
  const { kind, cluster, ocp } = migration.operation.intent;
  const probe = probes.find(({ key, role }) => key === cluster && role === ocp);
  if (probe?.isManaged === undefined) return undefined;
  if (kind === 'takeover') {
    const isStable = probe.isManaged && probe.record !== undefined && hasStableStatus(probe.record);
    // OCP is still operating on the cluster, so the result of its task is not known yet.
    return probe.isManaged && !isStable && migration.operation.kind === 'task' ? undefined : isStable;
  }
  // After a successful move-out, a different ID means that the cluster was taken over again. Before that, it may
  // only mean that the OCP was reinstalled.
  const id = migration.operation.kind === 'succeeded' ? migration.history.ids[cluster]?.[ocp] : undefined;
  return probe.isManaged && (id === undefined || probe.record?.id === id);
}
