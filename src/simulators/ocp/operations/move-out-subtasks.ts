/** What each subtask of a move-out does to the records of the local OCP, and how a rollback undoes it. */
import { getClusterKey, isMovedOut, listOtherServices } from '../../../domain/cluster/cluster.ts';
import { createOcpRejection } from '../errors.ts';
import type { SimulatedCluster, SimulatedHost } from '../state/schemas.ts';
import { type OcpSimulatorState, type RunningCluster, withCluster, withTask } from '../state/state.ts';
import {
  contactHost,
  failSubtask,
  type SubtaskContext,
  type SubtaskHandler,
  type SubtaskResult,
  succeedSubtask,
} from '../tasks/subtask-outcome.ts';
import {
  belongsToCluster,
  isAbortedTakeover,
  isSameDatabase,
  matchesStandbyRecord,
  requireSimulatedCluster,
} from './clusters.ts';

/** By the name of the subtask. */
export const MOVE_OUT_HANDLERS: Readonly<Record<string, SubtaskHandler>> = {
  'Prepare move out cluster': ({ state }) => succeedSubtask(state, 'the cluster is MOVINGOUT'),
  'Inactive agent modules': stopMonitoring,
  'Delete cluster related info': ({ state }) => succeedSubtask(state, 'the backup strategies are deleted'),
  'Unreserve host': deleteHosts,
  'Mc unlock ob clusters': removeRecords,
};

export const MOVE_OUT_ROLLBACK_HANDLERS: Readonly<Record<string, SubtaskHandler>> = {
  'Prepare move out cluster': ({ state, task: { record, subject } }) => {
    const { status } = subject.cluster;
    return succeedSubtask(
      withCluster(state, record.clusterId ?? 0, { status }),
      `the cluster is ${status} again`,
    );
  },
};

function stopMonitoring({ state, task, subtask }: SubtaskContext): SubtaskResult {
  const host = state.hosts.find(({ id }) => id === subtask.tags?.[0]?.hostId);
  if (host === undefined || task.skipHostIds.includes(host.id))
    return succeedSubtask(state, 'the host is skipped');
  return contactHost(state, host);
}

/** A host that other services hold is not deleted, whatever was ordered: they would lose their manager. */
function deleteHosts({ state, task }: SubtaskContext): SubtaskResult {
  const { record, subject, deleteHostIds, skipHostIds } = task;
  const chosen = state.hosts.filter(({ id }) => deleteHostIds.includes(id));
  const used = chosen.find((host) => listOtherServices(host, subject.cluster).length > 0);
  if (used !== undefined) return failSubtask(state, `host ${used.name} also carries something else`);
  // There is no way back from the first one.
  let left = withTask(state, record.id, { record: { ...record, prohibitRollback: true } });
  for (const host of chosen) {
    const reached = contactHost(left, host);
    if (!reached.ok && !skipHostIds.includes(host.id)) return reached;
    left = { ...left, hosts: left.hosts.filter(({ id }) => id !== host.id) };
  }
  return succeedSubtask(left, `${chosen.length} hosts are deleted`);
}

/** Forgets the cluster with its credentials, backup strategies and services. What OCP keeps of one that is MOVED_OUT is little. */
function removeRecords({ state, task }: SubtaskContext): SubtaskResult {
  const cluster = state.clusters.find(({ id }) => id === task.record.clusterId);
  if (cluster === undefined) return succeedSubtask(state, 'OCP no longer knows the cluster');
  const left = releaseCluster(state, cluster, task.subject);
  if (!task.keepClusterInfo) return succeedSubtask(left, `OCP no longer knows ${getClusterKey(cluster)}`);
  const { id, name, obClusterId, type, obVersion } = cluster;
  const kept = { id, name, obClusterId, type, obVersion, status: 'MOVED_OUT', zones: [] };
  return succeedSubtask(
    { ...left, clusters: [...left.clusters, kept] },
    `${getClusterKey(cluster)} is MOVED_OUT`,
  );
}

/** Without anything about the cluster, which runs on as another OCP would find it. */
function releaseCluster(
  state: OcpSimulatorState,
  cluster: SimulatedCluster,
  runsOn: RunningCluster,
): OcpSimulatorState {
  return {
    ...state,
    credentials: state.credentials.filter((credential) => !belongsToCluster(cluster, credential)),
    backups: state.backups.filter((backup) => !belongsToCluster(cluster, backup)),
    hosts: state.hosts.map((host) => withoutService(host, getClusterKey(cluster))),
    unmanaged: [...state.unmanaged.filter((other) => !isSameDatabase(other.cluster, runsOn.cluster)), runsOn],
    clusters: state.clusters
      .filter(({ id }) => id !== cluster.id)
      .map(({ standbyClusters, ...other }) => ({
        ...other,
        standbyClusters: standbyClusters?.filter((standby) => !matchesStandbyRecord(standby, cluster)),
      })),
  };
}

/** Somebody deletes the record of a cluster that was moved out, or whose task was given up. Throws OcpFault when OCP refuses. */
export function withoutClusterRecord(state: OcpSimulatorState, clusterId: number): OcpSimulatorState {
  const cluster = requireSimulatedCluster(state, clusterId);
  const task = state.tasks.findLast(({ record }) => record.clusterId === clusterId);
  if (task !== undefined && (isMovedOut(cluster) || isAbortedTakeover(state, cluster)))
    return releaseCluster(state, cluster, task.subject);
  throw createOcpRejection(
    'clusterStateInvalid',
    `Cluster ${getClusterKey(cluster)} is ${cluster.status}, and not deleted.`,
  );
}

function withoutService({ services, ...host }: SimulatedHost, key: string): SimulatedHost {
  return { ...host, services: services.filter(({ name }) => name !== key) };
}
