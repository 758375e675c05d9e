/** One look at the OCPs: where is a cluster, and what works on it? Card, thread, buttons and every call go by it. */
import pTimeout from 'p-timeout';
import { type ClusterSummary, getClusterKey, hasStableStatus } from '../../domain/cluster/cluster.ts';
import {
  findRelevantTask,
  inferTask,
  isObservationExpected,
  isOcpRequired,
  type Observation,
  resolveLocation,
} from '../../domain/migration/location.ts';
import { mayHaveLeftSource, type OperationState } from '../../domain/migration/migration.ts';
import type { ClusterLocation, ClusterLocations, ClusterSpec, OcpRole } from '../../domain/request/events.ts';
import { ignoreOperationalError } from '../../ports/errors.ts';
import { ignoreRejection, OcpError } from '../../ports/ocp-client.ts';
import type { ObservationContext } from '../context.ts';
import { getOcpByRole } from '../ocp-lookup.ts';
import { trackCondition } from '../time.ts';
import { applyClaims } from './claims.ts';
import { needsSecondObservation } from './debounce.ts';
import { type OcpObservation, probeOcp, probeThirdOcp } from './ocp-probe.ts';
import { observeOperationTask } from './task-reader.ts';

export interface DetailedObservation extends Observation {
  readonly clusterSummaries: Readonly<Record<string, ClusterSummary>>;
  /** Names of the OCPs that do not answer. */
  readonly unreachableOcps: readonly string[];
  /** Names of the OCPs that do not say whether they have its clusters; undefined if none was asked. */
  readonly inconclusiveOcps?: readonly string[];
  readonly isListEmpty?: boolean;
  /** The source lists no cluster at all, whether or not that is expected. */
  readonly isSourceEmpty?: boolean;
  /** A list has shown something unexpected for less than a minute, or somebody works on the cluster in a console. */
  readonly isUnconfirmed?: boolean;
  readonly explanation?: string | undefined;
}

const OCP_ROLES = ['source', 'target'] as const;
const EMPTY_OBSERVATION = { locations: {}, clusterSummaries: {}, unreachableOcps: [] } as const;

/** Never throws for an OCP that cannot be read: then a place is not known. */
export async function observeMigration(context: ObservationContext): Promise<DetailedObservation> {
  const { operation, stallReason } = context.migration;
  if (operation.kind !== 'task') return debounceObservation(context, await probeAllOcps(context));
  try {
    // Our user may lack the right to read tasks. Then the lists show enough.
    const task = await ignoreRejection(observeOperationTask(context, operation.intent, operation.id));
    // If no task works on it, somebody may have taken the cluster over in another OCP: look at all of them.
    const isWorking = task !== undefined && ['running', 'rolling-back', 'succeeded'].includes(task.kind);
    if (isWorking && stallReason === undefined) return { ...EMPTY_OBSERVATION, task };
    return debounceObservation(context, addOperationTask(operation, await probeAllOcps(context), task));
  } catch (error) {
    if (!(error instanceof OcpError)) throw error;
    const unreachableOcps = [getOcpByRole(context.engine, context.request, operation.intent.ocp).name];
    return {
      ...EMPTY_OBSERVATION,
      unreachableOcps,
      inconclusiveOcps: unreachableOcps,
      explanation: error.message,
    };
  }
}

/** Before a person decides all OCPs are asked, for ten seconds at most. */
export async function observeForAction(context: ObservationContext): Promise<DetailedObservation> {
  const { migration: part, engine: world } = context;
  const { operation } = part;
  const milliseconds = world.timeouts.ocpResponseMs;
  const reading =
    operation.kind === 'task' ? observeOperationTask(context, operation.intent, operation.id) : undefined;
  // If the task cannot be read in time, the cluster lists stand in for it.
  const task =
    reading && (await pTimeout(reading.catch(ignoreOperationalError), { milliseconds, message: false }));
  const seen = await probeAllOcps(context, { limitMs: milliseconds, areAllAsked: true });
  return debounceObservation(
    context,
    operation.kind === 'task' ? addOperationTask(operation, seen, task) : seen,
  );
}

function addOperationTask(
  call: Extract<OperationState, { kind: 'task' }>,
  seen: DetailedObservation,
  task: Observation['task'],
): DetailedObservation {
  return { ...seen, task: task ?? seen.task ?? inferTask(call.id, call.intent, seen.isListed) };
}

function debounceObservation(context: ObservationContext, seen: DetailedObservation): DetailedObservation {
  const { engine: world, migration: part, runtime: last } = context;
  const what = JSON.stringify([seen.locations, seen.isListed, seen.task?.kind]);
  const surprise = isObservationExpected(part, seen)
    ? undefined
    : trackCondition(world, what, last.unconfirmed);
  last.unconfirmed = surprise;
  if (!needsSecondObservation(world, surprise, seen.isListEmpty)) return seen;
  const locations = Object.fromEntries(part.clusters.map((key) => [key, 'unknown' as const]));
  const fault = 'An OCP lists it where Moveout has not moved it. Moveout looks again in a minute.';
  return {
    ...seen,
    locations,
    isListed: undefined,
    task: undefined,
    isUnconfirmed: true,
    explanation: fault,
  };
}

/** `limitMs`: time limit for an OCP that must answer. `areAllAsked`: also ask the OCPs that are not part of the request. */
async function probeAllOcps(
  context: ObservationContext,
  { limitMs = Number.POSITIVE_INFINITY, areAllAsked = false } = {},
): Promise<DetailedObservation> {
  const { migration: part, request, engine: world } = context;
  const { operation } = part;
  const found = (await Promise.all(OCP_ROLES.map((side) => probeOcp(context, side, limitMs))))
    .flat()
    .map((one) => applyClaims(context, one));
  const isBetween = (move: ClusterSpec) => locateCluster(context, found, getClusterKey(move)) === 'none';
  const wanted =
    part.destination === 'none' ? [] : part.clusterSpecs.filter((move) => areAllAsked || isBetween(move));
  const { source: old, target } = request.spec;
  const others = wanted.length === 0 ? [] : world.ocps.filter(({ name }) => name !== old && name !== target);
  const elsewhere = (await Promise.all(others.map((ocp) => probeThirdOcp(context, ocp, wanted))))
    .flat()
    .map((one) => applyClaims(context, one));
  const claimed = [...found, ...elsewhere].filter(({ isClaimed }) => isClaimed);
  const taken = elsewhere.filter(({ isManaged: isThere }) => isThere);
  const entries = part.clusters.map((key) => {
    const isElsewhere = taken.some((one) => one.key === key);
    const place = locateCluster(context, found, key, isElsewhere);
    const isContested = place === 'none' && claimed.some((one) => one.key === key);
    return [key, isContested ? 'unknown' : place] as const;
  });
  const locations = Object.fromEntries(entries);
  // Named first: the OCP that must answer. One that has released the cluster may be switched off.
  const rank = ({ role: side }: OcpObservation) => Number(side === undefined || !isOcpRequired(part, side));
  const byNeed = found.toSorted((a, b) => rank(a) - rank(b));
  const namesOf = (isMeant: (one: OcpObservation) => boolean) => [
    ...new Set([...claimed, ...byNeed, ...elsewhere].filter(isMeant).map(({ ocp }) => ocp)),
  ];
  const records = found.flatMap(({ key, record }) => (record ? [[key, record] as const] : []));
  return {
    locations,
    task: selectObservedTask(context, found, locations),
    isListed: isRecordListed(context, found),
    // Somebody takes it over in the other OCP, while ours has a task for it.
    isUnconfirmed:
      operation.kind === 'task' &&
      found.some(({ task, role: side }) => task?.kind === 'running' && side !== operation.intent.ocp),
    isBusy: found.some(
      ({ key, role: side, record }) =>
        part.knownLocations[key] !== side && record && !hasStableStatus(record),
    ),
    clusterSummaries: Object.fromEntries(records),
    areAllInSource: part.clusters.every((key) =>
      found.some((one) => one.role === 'source' && one.key === key && one.isManaged),
    ),
    unreachableOcps: namesOf(({ isUnreachable: isSilent }) => isSilent === true),
    inconclusiveOcps: namesOf(({ isManaged: isThere }) => isThere === undefined),
    isListEmpty: found.some((one) => one.isListEmpty),
    isSourceEmpty: found.some(({ role: side, hasNoClusters }) => side === 'source' && hasNoClusters),
    explanation: [...taken, ...claimed, ...byNeed].find(({ explanation: fault }) => fault !== undefined)
      ?.explanation,
  };
}

function locateCluster(
  { migration: part }: ObservationContext,
  found: readonly OcpObservation[],
  key: string,
  isElsewhere = false,
): ClusterLocation {
  const own = found.filter((one) => one.key === key);
  // The OCP answers, but does not say whether it has the cluster. So it was not switched off, and may have it.
  if (
    own.some(({ isManaged: isThere, isUnreachable: isSilent }) => isThere === undefined && isSilent !== true)
  )
    return 'unknown';
  const isThere = (side: OcpRole) => own.find((one) => one.role === side)?.isManaged;
  return resolveLocation(part, key, {
    source: isThere('source'),
    target: isThere('target'),
    other: isElsewhere,
  });
}

/** The task that works on a cluster. After a call of ours only a newer task for the same step counts. */
function selectObservedTask(
  { migration: part }: ObservationContext,
  found: readonly OcpObservation[],
  places: ClusterLocations,
): Observation['task'] {
  const { operation, history } = part;
  const tasks = found.flatMap(({ task }) => task ?? []);
  // Before a part has left, what-blocks-or-warns.ts deals with tasks on its clusters.
  if (operation.kind === 'none')
    return mayHaveLeftSource(part) ? findRelevantTask(part, places, tasks) : undefined;
  if (operation.kind === 'succeeded') return undefined;
  const { kind, cluster, ocp } = operation.intent;
  return tasks.find(
    ({ id, intent }) =>
      id > history.lastTaskId && intent.kind === kind && intent.cluster === cluster && intent.ocp === ocp,
  );
}

/** Whether the OCP of our call lists the record that it is about. */
function isRecordListed(
  { migration: part }: ObservationContext,
  found: readonly OcpObservation[],
): boolean | undefined {
  if (part.operation.kind === 'none') return undefined;
  const { kind, cluster, ocp } = part.operation.intent;
  const one = found.find(({ key, role: side }) => key === cluster && side === ocp);
  if (one?.isManaged === undefined) return undefined;
  if (kind === 'takeover') {
    const isResting = one.isManaged && one.record !== undefined && hasStableStatus(one.record);
    // OCP still works on the cluster, so the result of its task is not known yet.
    return one.isManaged && !isResting && part.operation.kind === 'task' ? undefined : isResting;
  }
  // After a successful task another id means that it was taken over again. Before that, the OCP may have been reinstalled.
  const id = part.operation.kind === 'succeeded' ? part.history.ids[cluster]?.[ocp] : undefined;
  return one.isManaged && (id === undefined || one.record?.id === id);
}
