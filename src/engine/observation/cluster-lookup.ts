/** Finds a cluster in one OCP: its record, whether that OCP has it, and what works on it there. */
import {
  type ClusterSummary,
  getClusterKey,
  isMovedOut,
  isOffline,
  STABLE_STATUSES,
} from '../../domain/cluster/cluster.ts';
import { isSameCluster } from '../../domain/cluster/identity.ts';
import type { Task } from '../../domain/cluster/task.ts';
import type { TrackedCluster } from '../../domain/follow-up/cluster-record.ts';
import type { ClusterSpec } from '../../domain/request/events.ts';
import { ignoreOperationalError, PreconditionError } from '../../ports/errors.ts';
import { ignoreRejection, type OcpClient, OcpError } from '../../ports/ocp-client.ts';

/** Throws {@link PreconditionError} when the OCP does not list it, and something else when nobody can know. */
export async function requireListedCluster(
  ocp: OcpClient,
  move: ClusterSpec | TrackedCluster,
): Promise<ClusterSummary> {
  const found = await findListedCluster(ocp, await ocp.listClusters(), move);
  if (found === undefined)
    throw new PreconditionError(`OCP ${ocp.name} no longer lists ${getClusterKey(move)}.`);
  return found;
}

/** `id`: of the cluster, from this OCP's answer to a take-over. */
export async function findListedCluster(
  ocp: OcpClient,
  clusters: readonly ClusterSummary[],
  move: ClusterSpec | TrackedCluster,
  id?: number,
) {
  const same = clusters.filter((one) => getClusterKey(one) === getClusterKey(move) && !isMovedOut(one));
  for (const one of same) {
    if (one.id === id) return one;
    // Where the list does not tell the servers, the hosts do.
    const hosts = one.addresses.length > 0 ? [] : ((await ocp.fetchCluster(one.id))?.hosts ?? []);
    const addresses = [...one.addresses, ...hosts.map(({ address }) => address)];
    const isOurs = isSameCluster(move, { ...one, addresses });
    if (isOurs === true) return one;
    if (isOurs === undefined) throw createNoHostsError(ocp, one);
  }
  return undefined;
}

/** OCP's documented statuses of a cluster that it has. Any other status counts as not known. */
export const MANAGED_STATUSES = [
  ...STABLE_STATUSES,
  'CREATING',
  'DELETING',
  'RESTARTING',
  'STARTING',
  'STARTING_IN_READ_ONLY',
  'STOPPING',
  'SWITCHOVER',
  'FAILOVER',
  'UPGRADING',
  'OPERATING',
  'ABANDONED',
  'DISCONNECTING',
];

/** Whether this OCP has the cluster of a record, busy or at rest; undefined while it takes it over, or reaches none of its hosts. */
async function isManagedByOcp(ocp: OcpClient, record?: ClusterSummary): Promise<boolean | undefined> {
  if (record === undefined) return false;
  if (record.status === 'TAKINGOVER')
    return (await fetchCurrentTask(ocp, record))?.state === 'aborted' ? false : undefined;
  return (
    ([...MANAGED_STATUSES, 'MOVINGOUT'].includes(record.status) && (await hasOnlineHost(ocp, record))) ||
    undefined
  );
}

/** The record of the cluster, if there is one, and whether this OCP has it. Undefined if the OCP does not tell. */
export async function probeCluster(
  ocp: OcpClient,
  clusters: readonly ClusterSummary[],
  move: ClusterSpec | TrackedCluster,
) {
  try {
    const record = await findListedCluster(ocp, clusters, move);
    return { record, isManaged: await isManagedByOcp(ocp, record) };
  } catch (error) {
    // The caller treats an OCP that cannot be read as unknown.
    return ignoreOperationalError(error);
  }
}

/**
 * An OCP that was restored from its backup may list clusters that it no longer watches: then it reaches none of their hosts.
 *
 * @throws OcpFault if the OCP reports no hosts for the cluster.
 */
export async function hasOnlineHost(ocp: OcpClient, record: ClusterSummary): Promise<boolean> {
  const hosts = (await ocp.fetchCluster(record.id))?.hosts ?? [];
  if (hosts.length === 0) throw createNoHostsError(ocp, record);
  return hosts.some((host) => !isOffline(host));
}

function createNoHostsError({ name }: OcpClient, record: ClusterSummary): OcpError {
  const message = `OCP ${name} lists ${getClusterKey(record)}, and does not tell its hosts.`;
  return new OcpError({ message, ocp: name }, { unanswered: true });
}

/** What works on it: the newest task that runs, else the newest that has failed. The names of tasks prove nothing. */
export async function fetchCurrentTask(ocp: OcpClient, { id }: ClusterSummary): Promise<Task | undefined> {
  const tasks = await fetchVisibleTasks(ocp, id);
  const newest = (...states: readonly Task['state'][]) => tasks.find(({ state }) => states.includes(state));
  return newest('running') ?? newest('failed', 'aborted');
}

/** Newest first; none where our user may not see them. */
export async function fetchVisibleTasks(ocp: OcpClient, clusterId: number): Promise<readonly Task[]> {
  return (await ignoreRejection(ocp.listTasks(clusterId))) ?? [];
}
