/** Reads from the OCPs what the rules before a move need to know. */
import { hasStableStatus, type OcpListing } from '../../domain/cluster/cluster.ts';
import { isMetadataCluster } from '../../domain/follow-up/cluster-record.ts';
import { PreconditionError } from '../../ports/errors.ts';
import { type OcpClient, withOcpTimeout } from '../../ports/ocp-client.ts';
import type { EngineContext } from '../context.ts';
import { toFailure } from '../failure-mapping.ts';
import { fetchCurrentTask } from './cluster-lookup.ts';

/** How long a command waits for one OCP. */
export const COMMAND_TIMEOUT_MS = 5_000;

/** What the rules need to know of a cluster. Throws {@link PreconditionError} when it is gone. */
export async function fetchClusterFacts(world: EngineContext, ocp: OcpClient, clusterId: number) {
  const [cluster, hasMoveOutOptions, listings] = await Promise.all([
    ocp.fetchCluster(clusterId),
    ocp.hasMoveOutOptions(),
    Promise.all(world.ocps.map((configured) => fetchListingWithHosts(configured, Number.POSITIVE_INFINITY))),
  ]);
  if (cluster === undefined) throw new PreconditionError(`OCP ${ocp.name} no longer lists it.`);
  const { unread: unreadBackups, followers = [] } = await ocp.fetchBackups(clusterId);
  const task = hasStableStatus(cluster) ? undefined : await fetchCurrentTask(ocp, cluster);
  return {
    cluster,
    task,
    hasMoveOutOptions,
    isMetadataCluster: isMetadataCluster(world.trackedClusters.list(), cluster),
    listings,
    unreadBackups,
    followers,
  };
}

/** Throws only internal errors: an OCP that cannot be read, or takes longer, does not hide the others. */
export function fetchListings(
  { ocps }: Pick<EngineContext, 'ocps'>,
  milliseconds = Number.POSITIVE_INFINITY,
): Promise<OcpListing[]> {
  return Promise.all(ocps.map((ocp) => fetchListing(ocp, milliseconds)));
}

export async function fetchListing(ocp: OcpClient, milliseconds: number): Promise<OcpListing> {
  try {
    return { ocp: ocp.name, clusters: await withOcpTimeout(ocp.name, ocp.listClusters(), milliseconds) };
  } catch (error) {
    return { ocp: ocp.name, unreadable: toFailure(error).message };
  }
}

/** Reads an OCP's clusters and hosts, as the host classification needs them. If either read fails, the OCP is unreadable. */
export async function fetchListingWithHosts(ocp: OcpClient, timeoutMs: number): Promise<OcpListing> {
  try {
    const lists = Promise.all([ocp.listClusters(), ocp.listHosts()]);
    const [clusters, hosts] = await withOcpTimeout(ocp.name, lists, timeoutMs);
    // A managed cluster has hosts, so this list is incomplete.
    if (hosts.length === 0 && clusters.some(hasStableStatus))
      return { ocp: ocp.name, unreadable: `OCP ${ocp.name} lists clusters, but no hosts.` };
    return { ocp: ocp.name, clusters, hosts };
  } catch (error) {
    return { ocp: ocp.name, unreadable: toFailure(error).message };
  }
}
