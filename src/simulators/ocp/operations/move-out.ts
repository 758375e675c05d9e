import { getClusterKey } from '../../../domain/cluster/cluster.ts';
import type { MoveOutParams } from '../../../domain/preflight/cluster-plan.ts';
import { createOcpRejection } from '../errors.ts';
import type { SimulatedCluster } from '../state/schemas.ts';
import { type OcpSimulatorState, type TaskChange, withCluster } from '../state/state.ts';
import { createTask } from '../tasks/task-builder.ts';
import { listStorageUrls } from './backups.ts';
import { listManagedStandbys, requireSimulatedCluster, toRunningCluster } from './clusters.ts';

const MOVABLE_STATUSES = ['STOPPED', 'RUNNING', 'UNAVAILABLE'];

/**
 * Starts a move-out task.
 *
 * @throws `OcpError` if the cluster cannot be moved out, or if a listed host does not belong to it.
 */
export function startMoveOutTask(
  state: OcpSimulatorState,
  clusterId: number,
  params: MoveOutParams,
  now: string,
): TaskChange {
  const cluster = requireSimulatedCluster(state, clusterId);
  assertMovable(state, cluster);
  const subject = { ...toRunningCluster(state, cluster), storageUrls: listStorageUrls(state, cluster) };
  const { hosts } = subject;
  const foreignHostId = [...params.deleteHostIds, ...params.skipHostIds].find(
    (id) => !hosts.some((host) => host.id === id),
  );
  if (foreignHostId !== undefined) {
    throw createOcpRejection(
      'illegalArgument',
      `No host of cluster ${getClusterKey(cluster)} has the id ${foreignHostId}.`,
    );
  }
  // OCP's documentation does not show the subtask after "Unreserve host", so its name is taken from the
  // takeover.
  const steps = [
    { name: 'Prepare move out cluster' },
    { name: 'Inactive agent modules', hosts },
    { name: 'Delete cluster related info' },
    { name: 'Unreserve host' },
    { name: 'Mc unlock ob clusters' },
  ];
  const name = `Move out ${cluster.type.toLowerCase()} OB cluster`;
  const nextState = withCluster(state, clusterId, { status: 'MOVINGOUT' });
  return createTask(nextState, { name, clusterId, steps, subject, ...params }, now);
}

function assertMovable(state: OcpSimulatorState, cluster: SimulatedCluster): void {
  const key = getClusterKey(cluster);
  if (cluster.metaDb === true) throw createOcpRejection('metaDb', `Cluster ${key} is OCP's own MetaDB.`);
  if (!MOVABLE_STATUSES.includes(cluster.status)) {
    throw createOcpRejection(
      'clusterStateInvalid',
      `Cluster ${key} is ${cluster.status}, and cannot be moved out.`,
    );
  }
  const [standby] = listManagedStandbys(state, cluster);
  if (standby !== undefined) {
    throw createOcpRejection('hasStandby', `Cluster ${key} still has the standby ${getClusterKey(standby)}.`);
  }
}
