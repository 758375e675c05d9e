import { getClusterKey } from '../../../domain/cluster/cluster.ts';
import type { MoveOutParams } from '../../../ports/ocp-client.ts';
import { createOcpRejection } from '../errors.ts';
import type { SimulatedCluster } from '../state/schemas.ts';
import { type OcpSimulatorState, type TaskChange, withCluster } from '../state/state.ts';
import { createTask } from '../tasks/task-builder.ts';
import { listManagedStandbys, requireSimulatedCluster, toRunningCluster } from './clusters.ts';

const MOVABLE_STATUSES = ['STOPPED', 'RUNNING', 'UNAVAILABLE'];

/** Throws OcpFault when OCP refuses. `now` is as OCP writes times. */
export function startMoveOutTask(
  state: OcpSimulatorState,
  clusterId: number,
  order: MoveOutParams,
  now: string,
): TaskChange {
  const cluster = requireSimulatedCluster(state, clusterId);
  assertMovable(state, cluster);
  const subject = toRunningCluster(state, cluster);
  const { hosts } = subject;
  const foreign = [...order.deleteHostIds, ...order.skipHostIds].find(
    (id) => !hosts.some((one) => one.id === id),
  );
  if (foreign !== undefined)
    throw createOcpRejection(
      'illegalArgument',
      `No host of cluster ${getClusterKey(cluster)} has the id ${foreign}.`,
    );
  // The documentation does not show what follows "Unreserve host"; that name is the take-over's.
  const steps = [
    { name: 'Prepare move out cluster' },
    { name: 'Inactive agent modules', hosts },
    { name: 'Delete cluster related info' },
    { name: 'Unreserve host' },
    { name: 'Mc unlock ob clusters' },
  ];
  const name = `Move out ${cluster.type.toLowerCase()} OB cluster`;
  const leaving = withCluster(state, clusterId, { status: 'MOVINGOUT' });
  return createTask(leaving, { name, clusterId, steps, subject, ...order }, now);
}

function assertMovable(state: OcpSimulatorState, cluster: SimulatedCluster): void {
  const key = getClusterKey(cluster);
  if (cluster.metaDb === true) throw createOcpRejection('metaDb', `Cluster ${key} is OCP's own MetaDB.`);
  if (!MOVABLE_STATUSES.includes(cluster.status))
    throw createOcpRejection(
      'clusterStateInvalid',
      `Cluster ${key} is ${cluster.status}, and cannot be moved out.`,
    );
  const [standby] = listManagedStandbys(state, cluster);
  if (standby !== undefined)
    throw createOcpRejection('hasStandby', `Cluster ${key} still has the standby ${getClusterKey(standby)}.`);
}
