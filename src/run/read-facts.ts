/** Reads from the OCPs what the rules before a move need to know. */
import { isAtRest, type Listing } from '../request/cluster.ts';
import { isOcpsOwn } from '../request/cluster-record.ts';
import { Blocked } from './errors.ts';
import { failureOf } from './failure-mapping.ts';
import { taskOn } from './ocp-has-cluster.ts';
import { type Ocp, withOcpTimeout } from './ocp-port.ts';
import type { World } from './world.ts';

/** How long a command waits for one OCP. */
export const COMMAND_MS = 5_000;

/** What the rules need to know of a cluster. Throws {@link Blocked} when it is gone. */
export async function readFacts(world: World, ocp: Ocp, clusterId: number) {
  const [cluster, hasMoveOutOptions, listings] = await Promise.all([
    ocp.readCluster(clusterId),
    ocp.hasMoveOutOptions(),
    Promise.all(world.ocps.map((configured) => fetchListingWithHosts(configured, Number.POSITIVE_INFINITY))),
  ]);
  if (cluster === undefined) throw new Blocked(`OCP ${ocp.name} no longer lists it.`);
  const { unread: unreadBackups, followers = [] } = await ocp.readBackups(clusterId);
  const task = isAtRest(cluster) ? undefined : await taskOn(ocp, cluster);
  return {
    cluster,
    task,
    hasMoveOutOptions,
    isMetadataCluster: isOcpsOwn(world.clusters.all(), cluster),
    listings,
    unreadBackups,
    followers,
  };
}

/** Throws only internal errors: an OCP that cannot be read, or takes longer, does not hide the others. */
export function readListings(
  { ocps }: Pick<World, 'ocps'>,
  milliseconds = Number.POSITIVE_INFINITY,
): Promise<Listing[]> {
  return Promise.all(ocps.map((ocp) => readListing(ocp, milliseconds)));
}

export async function readListing(ocp: Ocp, milliseconds: number): Promise<Listing> {
  try {
    return { ocp: ocp.name, clusters: await withOcpTimeout(ocp.name, ocp.listClusters(), milliseconds) };
  } catch (error) {
    return { ocp: ocp.name, unreadable: failureOf(error).message };
  }
}

/** Reads an OCP's clusters and hosts, as the host classification needs them. If either read fails, the OCP is unreadable. */
export async function fetchListingWithHosts(ocp: Ocp, timeoutMs: number): Promise<Listing> {
  try {
    const lists = Promise.all([ocp.listClusters(), ocp.listHosts()]);
    const [clusters, hosts] = await withOcpTimeout(ocp.name, lists, timeoutMs);
    // A managed cluster has hosts, so this list is incomplete.
    if (hosts.length === 0 && clusters.some(isAtRest))
      return { ocp: ocp.name, unreadable: `OCP ${ocp.name} lists clusters, but no hosts.` };
    return { ocp: ocp.name, clusters, hosts };
  } catch (error) {
    return { ocp: ocp.name, unreadable: failureOf(error).message };
  }
}
