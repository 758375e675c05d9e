/** Finds a cluster in one OCP: its record, whether that OCP has it, and what works on it there. */
import {
  AT_REST,
  type ClusterSummary,
  clusterKey,
  isMovedOut,
  isOffline,
  type Task,
} from '../request/cluster.ts';
import type { KeptCluster } from '../request/cluster-record.ts';
import type { Move } from '../request/events.ts';
import { isSameCluster } from '../request/same-cluster.ts';
import { Blocked, ignoreOperationalError } from './errors.ts';
import { type Ocp, OcpFault, unlessRefused } from './ocp-port.ts';

/** Throws {@link Blocked} when the OCP does not list it, and something else when nobody can know. */
export async function findCluster(ocp: Ocp, move: Move | KeptCluster): Promise<ClusterSummary> {
  const found = await findIn(ocp, await ocp.listClusters(), move);
  if (found === undefined) throw new Blocked(`OCP ${ocp.name} no longer lists ${clusterKey(move)}.`);
  return found;
}

/** `id`: of the cluster, from this OCP's answer to a take-over. */
export async function findIn(
  ocp: Ocp,
  clusters: readonly ClusterSummary[],
  move: Move | KeptCluster,
  id?: number,
) {
  const same = clusters.filter((one) => clusterKey(one) === clusterKey(move) && !isMovedOut(one));
  for (const one of same) {
    if (one.id === id) return one;
    // Where the list does not tell the servers, the hosts do.
    const hosts = one.addresses.length > 0 ? [] : ((await ocp.readCluster(one.id))?.hosts ?? []);
    const addresses = [...one.addresses, ...hosts.map(({ address }) => address)];
    const isOurs = isSameCluster(move, { ...one, addresses });
    if (isOurs === true) return one;
    if (isOurs === undefined) throw createNoHostsError(ocp, one);
  }
  return undefined;
}

/** OCP's documented statuses of a cluster that it has. Any other status counts as not known. */
export const THERE = [
  ...AT_REST,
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
async function hasCluster(ocp: Ocp, record?: ClusterSummary): Promise<boolean | undefined> {
  if (record === undefined) return false;
  if (record.status === 'TAKINGOVER')
    return (await taskOn(ocp, record))?.state === 'aborted' ? false : undefined;
  return ([...THERE, 'MOVINGOUT'].includes(record.status) && (await reachesHost(ocp, record))) || undefined;
}

/** The record of the cluster, if there is one, and whether this OCP has it. Undefined if the OCP does not tell. */
export async function seenIn(ocp: Ocp, clusters: readonly ClusterSummary[], move: Move | KeptCluster) {
  try {
    const record = await findIn(ocp, clusters, move);
    return { record, isThere: await hasCluster(ocp, record) };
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
export async function reachesHost(ocp: Ocp, record: ClusterSummary): Promise<boolean> {
  const hosts = (await ocp.readCluster(record.id))?.hosts ?? [];
  if (hosts.length === 0) throw createNoHostsError(ocp, record);
  return hosts.some((host) => !isOffline(host));
}

function createNoHostsError({ name }: Ocp, record: ClusterSummary): OcpFault {
  const message = `OCP ${name} lists ${clusterKey(record)}, and does not tell its hosts.`;
  return new OcpFault({ message, ocp: name }, { unanswered: true });
}

/** What works on it: the newest task that runs, else the newest that has failed. The names of tasks prove nothing. */
export async function taskOn(ocp: Ocp, { id }: ClusterSummary): Promise<Task | undefined> {
  const tasks = await tasksOn(ocp, id);
  const newest = (...states: readonly Task['state'][]) => tasks.find(({ state }) => states.includes(state));
  return newest('running') ?? newest('failed', 'aborted');
}

/** Newest first; none where our user may not see them. */
export async function tasksOn(ocp: Ocp, clusterId: number): Promise<readonly Task[]> {
  return (await unlessRefused(ocp.tasksOf(clusterId))) ?? [];
}
