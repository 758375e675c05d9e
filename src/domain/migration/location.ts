/** Concludes where the clusters of a part are from what the OCPs show, and whether that needs a second look. */

import type { HostObservation } from '../hosts/deletion.ts';
import type { ClusterLocation, ClusterLocations, OcpRole, Operation } from '../request/events.ts';
import { isPending, leadsToDestination, type MigrationState } from './migration.ts';

export interface ObservedTask {
  readonly id: number;
  readonly clusterId?: number | undefined;
  readonly intent: Operation;
  readonly kind: 'running' | 'rolling-back' | 'failed' | 'succeeded' | 'rolled-back';
  /** The task cannot be read: its state follows from the lists. */
  readonly isInferred?: true;
}

export interface Observation {
  readonly locations: ClusterLocations;
  /** The task of our call; without a call one that works on a cluster. */
  readonly task?: ObservedTask | undefined;
  /** Whether the OCP of our call lists its cluster; after a take-over only if it is at rest there. */
  readonly isListed?: boolean | undefined;
  /** One of the clusters is new in an OCP, which still works on it. */
  readonly isBusy?: boolean | undefined;
  /** The old OCP has all of them. */
  readonly areAllInSource?: boolean | undefined;
  /** Read while clusters that have moved out are waiting for their hosts to be deleted. */
  readonly hosts?: HostObservation | undefined;
}

export function isOperationDone({ kind }: Operation, { isListed }: Pick<Observation, 'isListed'>): boolean {
  return isListed === (kind === 'takeover');
}

/** Whether a part may end as `stays`. Not while the old OCP is silent: somebody may have moved the cluster out there. */
export function canEndUnmigrated(
  part: MigrationState,
  { areAllInSource }: Pick<Observation, 'areAllInSource'>,
): boolean {
  return isPending(part) && areAllInSource === true;
}

/** Whether an OCP must answer. One that has released the part may be switched off, but people may take a stopped part back there. */
export function isOcpRequired(
  { destination, knownLocations, operation, stallReason }: MigrationState,
  ocp: OcpRole,
): boolean {
  const isCalled = operation.kind !== 'none' && operation.intent.ocp === ocp;
  return (
    stallReason !== undefined ||
    destination === ocp ||
    isCalled ||
    Object.values(knownLocations).includes(ocp)
  );
}

/** `listed`: what the lists say of a cluster; undefined where that is not known. `elsewhere`: another OCP of ours has it. */
export function resolveLocation(
  part: MigrationState,
  cluster: string,
  {
    source,
    target: there,
    other = false,
  }: Readonly<Record<OcpRole, boolean | undefined> & { other?: boolean }>,
): ClusterLocation {
  const inOld = source ?? (isOcpRequired(part, 'source') ? undefined : false);
  const inNew = there ?? (isOcpRequired(part, 'target') ? undefined : false);
  if (inOld && inNew) return 'both';
  // The old OCP need not answer: people may have moved the cluster by hand and switched that OCP off.
  if (inNew && (inOld === false || part.stallReason !== 'managed-twice')) return 'target';
  // Somebody has moved the cluster out by hand. People must hear of that even if the new OCP does not answer.
  if (inOld === false && inNew === undefined && part.knownLocations[cluster] === 'source') return 'none';
  if (inOld === undefined || inNew === undefined) return 'unknown';
  if (inOld) return 'source';
  return other ? 'other' : 'none';
}

/** Whether the clusters are where our calls have moved them. If not, the list may be old, and needs a second look. */
export function isObservationExpected(
  { knownLocations, operation, clusters }: MigrationState,
  seen: Observation,
): boolean {
  const { locations, task } = seen;
  if (
    task?.isInferred ||
    (operation.kind === 'sent' && task === undefined && isOperationDone(operation.intent, seen))
  )
    return false;
  const isUnderWay =
    operation.kind === 'succeeded' || (operation.kind === 'task' && task && task.kind !== 'rolled-back');
  const step = isUnderWay ? operation.intent : undefined;
  return clusters.every((cluster) => {
    const place = locations[cluster] ?? 'unknown';
    if (place === 'unknown' || place === knownLocations[cluster]) return true;
    return step?.cluster === cluster && place === (step.kind === 'move-out' ? 'none' : step.ocp);
  });
}

/** Whether that OCP should list the cluster. If it does not, the hosts there show whether our user just may not see it. */
export function shouldListCluster(
  { knownLocations, operation, stallReason }: MigrationState,
  cluster: string,
  ocp: OcpRole,
): boolean {
  const isOurs =
    operation.kind !== 'none' && operation.intent.cluster === cluster && operation.intent.ocp === ocp;
  // After a move-out the hosts may still name the cluster, which proves nothing.
  if (isOurs && operation.intent.kind === 'move-out') return false;
  if (isOurs && operation.kind === 'succeeded') return true;
  return knownLocations[cluster] === ocp || (stallReason !== undefined && ocp === 'target');
}

/** For a part without an open call: the task that runs on its clusters, else a failed one that must be retried or undone. */
export function findRelevantTask(
  { destination }: MigrationState,
  places: ClusterLocations,
  tasks: readonly ObservedTask[],
): ObservedTask | undefined {
  const isInTheWay = ({ intent }: ObservedTask) =>
    leadsToDestination(destination, intent) || (intent.kind === 'takeover' && destination !== 'none');
  const running = tasks.find(({ kind }) => kind !== 'failed');
  return running ?? tasks.find((task) => isInTheWay(task) && !isTakenOverByOther(task.intent, places));
}

/** A take-over that comes too late: another OCP has the cluster. */
export function isTakenOverByOther({ kind, ocp, cluster }: Operation, places: ClusterLocations): boolean {
  const others: readonly (ClusterLocation | undefined)[] = [
    'both',
    'other',
    ocp === 'source' ? 'target' : 'source',
  ];
  return kind === 'takeover' && others.includes(places[cluster]);
}

/** Stands in for a task that cannot be read: the lists show whether it has succeeded. */
export function inferTask(
  id: number,
  intent: Operation,
  isListed: boolean | undefined,
): ObservedTask | undefined {
  if (isListed === undefined) return undefined;
  return {
    id,
    intent,
    kind: isOperationDone(intent, { isListed }) ? 'succeeded' : 'rolled-back',
    isInferred: true,
  };
}
