/** Finds a cluster in one OCP: its record, whether that OCP manages it, and its current task. */
import {
  type ClusterSummary,
  getClusterKey,
  isMovedOut,
  isOffline,
  STABLE_STATUSES,
} from '../../domain/cluster/cluster.ts';
import type { ClusterSpec } from '../../domain/cluster/cluster-spec.ts';
import { isSameCluster } from '../../domain/cluster/identity.ts';
import type { Task } from '../../domain/cluster/task.ts';
import type { TrackedCluster } from '../../domain/follow-up/cluster-record.ts';
import { ignoreOperationalError, PreconditionError } from '../../ports/errors.ts';
import { ignoreRejection, type OcpClient, OcpError } from '../../ports/ocp-client.ts';

/**
 * Fetches an OCP's record of a cluster.
 *
 * @throws {PreconditionError} If the OCP does not list the cluster.
 * @throws {OcpError} If the OCP cannot be read, or the cluster cannot be identified.
 */
export async function requireListedCluster(
  ocp: OcpClient,
  cluster: ClusterSpec | TrackedCluster,
): Promise<ClusterSummary> {
  const record = await findListedCluster(ocp, await ocp.listClusters(), cluster);
  if (record === undefined)
    throw new PreconditionError({
      cause: { code: 'not-listed', ocp: ocp.name, cluster: getClusterKey(cluster) },
    });
  return record;
}

/**
 * Finds a cluster in an OCP's list by its key and server addresses, ignoring records of moved-out clusters.
 *
 * @param knownId The cluster's ID in this OCP, if a takeover has returned one.
 * @throws {OcpError} If a record has the same key, but no hosts by which to identify it.
 */
export async function findListedCluster(
  ocp: OcpClient,
  clusters: readonly ClusterSummary[],
  cluster: ClusterSpec | TrackedCluster,
  knownId?: number,
) {
  const candidates = clusters.filter(
    (candidate) => getClusterKey(candidate) === getClusterKey(cluster) && !isMovedOut(candidate),
  );
  for (const candidate of candidates) {
    if (candidate.id === knownId) return candidate;
    // If the list omits the server addresses, those of the hosts are used.
    const hosts = candidate.addresses.length > 0 ? [] : ((await ocp.fetchCluster(candidate.id))?.hosts ?? []);
    const addresses = [...candidate.addresses, ...hosts.map(({ address }) => address)];
    const isMatch = isSameCluster(cluster, { ...candidate, addresses });
    if (isMatch === true) return candidate;
    if (isMatch === undefined) throw createNoHostsError(ocp, candidate);
  }
  return undefined;
}

/** The documented statuses of a cluster that an OCP manages. Any other status is inconclusive. */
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

/**
 * Whether an OCP manages a listed cluster. `undefined` during a takeover, for an unknown status, or if all
 * hosts are offline.
 */
async function isManagedByOcp(ocp: OcpClient, record?: ClusterSummary): Promise<boolean | undefined> {
  if (record === undefined) return false;
  if (record.status === 'TAKINGOVER')
    return (await fetchCurrentTask(ocp, record))?.state === 'aborted' ? false : undefined;
  if (![...MANAGED_STATUSES, 'MOVINGOUT'].includes(record.status)) return undefined;
  return (await hasOnlineHost(ocp, record)) ? true : undefined;
}

/** Finds a cluster's record in an OCP, and whether that OCP manages it. Returns `undefined` if a read fails. */
export async function probeCluster(
  ocp: OcpClient,
  clusters: readonly ClusterSummary[],
  cluster: ClusterSpec | TrackedCluster,
) {
  try {
    const record = await findListedCluster(ocp, clusters, cluster);
    return { record, isManaged: await isManagedByOcp(ocp, record) };
  } catch (error) {
    // The caller treats an OCP that cannot be read as unknown.
    return ignoreOperationalError(error);
  }
}

/**
 * Whether an OCP reaches at least one host of a cluster.
 *
 * An OCP that was restored from a backup may list clusters that it no longer manages. All their hosts are
 * offline.
 *
 * @throws {OcpError} If the OCP reports no hosts for the cluster.
 */
export async function hasOnlineHost(ocp: OcpClient, record: ClusterSummary): Promise<boolean> {
  const hosts = (await ocp.fetchCluster(record.id))?.hosts ?? [];
  if (hosts.length === 0) throw createNoHostsError(ocp, record);
  return hosts.some((host) => !isOffline(host));
}

function createNoHostsError({ name }: OcpClient, record: ClusterSummary): OcpError {
  const cause = { code: 'hosts-unreported', ocp: name, cluster: getClusterKey(record) } as const;
  return new OcpError({ cause, ocp: name }, { outcome: 'unknown' });
}

/**
 * Fetches a cluster's newest running task, or else its newest failed or aborted one. Task names are
 * unreliable, so they are ignored.
 */
export async function fetchCurrentTask(ocp: OcpClient, { id }: ClusterSummary): Promise<Task | undefined> {
  const tasks = await fetchVisibleTasks(ocp, id);
  const findNewest = (...states: readonly Task['state'][]) =>
    tasks.find(({ state }) => states.includes(state));
  return findNewest('running') ?? findNewest('failed', 'aborted');
}

/** Lists a cluster's tasks, newest first. The list is empty if Moveout's OCP user may not read them. */
export async function fetchVisibleTasks(ocp: OcpClient, clusterId: number): Promise<readonly Task[]> {
  return (await ignoreRejection(ocp.listTasks(clusterId))) ?? [];
}
