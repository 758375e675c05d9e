/** The effect of each move-out subtask on the simulator's state, and how a rollback undoes it. */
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

export const MOVE_OUT_HANDLERS: Readonly<Record<string, SubtaskHandler>> = {
  'Prepare move out cluster': ({ state }) => succeedSubtask(state, 'the cluster is MOVINGOUT'),
  'Inactive agent modules': contactSubtaskHost,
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
  // Only a simulated host failure makes this fail, so that a move-out can be rolled back while a host is offline.
  'Inactive agent modules': (context) =>
    context.state.behavior.losesHost
      ? contactSubtaskHost(context)
      : succeedSubtask(context.state, 'the host is monitored again'),
};

function contactSubtaskHost({ state, task, subtask }: SubtaskContext): SubtaskResult {
  const host = state.hosts.find(({ id }) => id === subtask.tags?.[0]?.hostId);
  if (host === undefined || task.skipHostIds.includes(host.id)) {
    return succeedSubtask(state, 'the host is skipped');
  }
  return contactHost(state, host);
}

/** Deletes the requested hosts. Fails if one runs other services, because they would become unmanaged. */
function deleteHosts({ state, task }: SubtaskContext): SubtaskResult {
  const { record, subject, deleteHostIds, skipHostIds } = task;
  const hostsToDelete = state.hosts.filter(({ id }) => deleteHostIds.includes(id));
  const sharedHost = hostsToDelete.find((host) => listOtherServices(host, subject.cluster).length > 0);
  if (sharedHost !== undefined) {
    return failSubtask(state, `host ${sharedHost.name} also carries something else`);
  }
  // Deleting a host cannot be undone, so the task can no longer be rolled back.
  let nextState = withTask(state, record.id, { record: { ...record, prohibitRollback: true } });
  for (const host of hostsToDelete) {
    const contact = contactHost(nextState, host);
    if (!contact.ok && !skipHostIds.includes(host.id)) return contact;
    nextState = { ...nextState, hosts: nextState.hosts.filter(({ id }) => id !== host.id) };
  }
  return succeedSubtask(nextState, `${hostsToDelete.length} hosts are deleted`);
}

/**
 * Removes the cluster and its related records. With `keepClusterInfo`, a minimal MOVED_OUT record remains.
 */
function removeRecords({ state, task }: SubtaskContext): SubtaskResult {
  const cluster = state.clusters.find(({ id }) => id === task.record.clusterId);
  if (cluster === undefined) return succeedSubtask(state, 'OCP no longer knows the cluster');
  const nextState = releaseCluster(state, cluster, task.subject);
  if (!task.keepClusterInfo) {
    return succeedSubtask(nextState, `OCP no longer knows ${getClusterKey(cluster)}`);
  }
  const { id, name, obClusterId, type, obVersion } = cluster;
  const movedOutRecord = { id, name, obClusterId, type, obVersion, status: 'MOVED_OUT', zones: [] };
  return succeedSubtask(
    { ...nextState, clusters: [...nextState.clusters, movedOutRecord] },
    `${getClusterKey(cluster)} is MOVED_OUT`,
  );
}

/** Removes every record of the cluster and lists it as unmanaged, so that another OCP can take it over. */
function releaseCluster(
  state: OcpSimulatorState,
  cluster: SimulatedCluster,
  runningCluster: RunningCluster,
): OcpSimulatorState {
  return {
    ...state,
    credentials: state.credentials.filter((credential) => !belongsToCluster(cluster, credential)),
    backups: state.backups.filter((backup) => !belongsToCluster(cluster, backup)),
    hosts: state.hosts.map((host) => withoutService(host, getClusterKey(cluster))),
    unmanaged: [
      ...state.unmanaged.filter((other) => !isSameDatabase(other.cluster, runningCluster.cluster)),
      runningCluster,
    ],
    clusters: state.clusters
      .filter(({ id }) => id !== cluster.id)
      .map(({ standbyClusters, ...other }) => ({
        ...other,
        standbyClusters: standbyClusters?.filter((standby) => !matchesStandbyRecord(standby, cluster)),
      })),
  };
}

/**
 * Deletes the record of a cluster that was moved out or whose takeover was aborted.
 *
 * @throws `OcpError` for any other cluster.
 */
export function withoutClusterRecord(state: OcpSimulatorState, clusterId: number): OcpSimulatorState {
  const cluster = requireSimulatedCluster(state, clusterId);
  const task = state.tasks.findLast(({ record }) => record.clusterId === clusterId);
  if (task !== undefined && (isMovedOut(cluster) || isAbortedTakeover(state, cluster))) {
    return releaseCluster(state, cluster, task.subject);
  }
  throw createOcpRejection(
    'clusterStateInvalid',
    `Cluster ${getClusterKey(cluster)} is ${cluster.status}, and not deleted.`,
  );
}

function withoutService({ services, ...host }: SimulatedHost, key: string): SimulatedHost {
  return { ...host, services: services.filter(({ name }) => name !== key) };
}
