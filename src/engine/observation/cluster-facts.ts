/** Reads the data that the preflight checks need from the OCPs. */
import PQueue from 'p-queue';
import { getClusterKey, hasStableStatus, isMovedOut, type OcpListing } from '../../domain/cluster/cluster.ts';
import { groupWithStandbys, MAX_CLUSTERS_PER_REQUEST } from '../../domain/cluster/selection.ts';
import { isMetadataCluster } from '../../domain/follow-up/cluster-record.ts';
import { PreconditionError } from '../../ports/errors.ts';
import { toFailure } from '../../ports/failure-mapping.ts';
import { type OcpClient, withOcpTimeout } from '../../ports/ocp-client.ts';
import type { EngineContext } from '../context.ts';
import { fetchCurrentTask } from './cluster-lookup.ts';

/**
 * Reads everything that the preflight checks need to know about a cluster.
 *
 * @throws {PreconditionError} If the OCP no longer lists the cluster.
 */
export async function fetchClusterFacts(engine: EngineContext, ocp: OcpClient, clusterId: number) {
  const [cluster, hasMoveOutOptions, listings] = await Promise.all([
    ocp.fetchCluster(clusterId),
    ocp.hasMoveOutOptions(),
    Promise.all(engine.ocps.map((configured) => fetchListingWithHosts(configured, Number.POSITIVE_INFINITY))),
  ]);
  if (cluster === undefined) throw new PreconditionError({ cause: { code: 'not-listed', ocp: ocp.name } });
  const {
    strategies,
    unreadable: unreadBackups,
    standbyTenants = [],
    tenantNames,
  } = await ocp.fetchBackups(clusterId);
  const task = hasStableStatus(cluster) ? undefined : await fetchCurrentTask(ocp, cluster);
  return {
    cluster,
    task,
    hasMoveOutOptions,
    isMetadataCluster: isMetadataCluster(engine.trackedClusters.list(), cluster),
    listings,
    unreadBackups,
    // The settings are left out, because they may contain storage keys.
    backupStrategies: strategies.map(({ scope, isKeyMissing, hasSeparateLogStorage }) => ({
      scope,
      isKeyMissing,
      hasSeparateLogStorage,
    })),
    standbyTenants,
    tenantNames,
  };
}

/** Reads the facts of the clusters with these keys, grouped into migrations, unless they exceed a request's limit. */
export async function fetchSelectedFacts(
  engine: EngineContext,
  ocp: OcpClient,
  keys: readonly string[],
  withStandbys: boolean,
) {
  const listed = (await ocp.listClusters()).filter((cluster) => !isMovedOut(cluster));
  const named = keys.flatMap((key) => listed.filter((cluster) => getClusterKey(cluster) === key));
  const selected = groupWithStandbys(named, withStandbys ? listed : []);
  if (selected.flat().length > MAX_CLUSTERS_PER_REQUEST) return { tooMany: selected.flat() };
  const migrations = await new PQueue({ concurrency: 4 }).addAll(
    selected.map(
      (migration) => () => Promise.all(migration.map(({ id }) => fetchClusterFacts(engine, ocp, id))),
    ),
  );
  return { migrations };
}

/** Lists the clusters of all configured OCPs in parallel. One that fails or times out is reported as unreadable. */
export function fetchListings(
  { ocps }: Pick<EngineContext, 'ocps'>,
  timeoutMs = Number.POSITIVE_INFINITY,
): Promise<OcpListing[]> {
  return Promise.all(ocps.map((ocp) => fetchListing(ocp, timeoutMs)));
}

/** Lists an OCP's clusters. An operational error or a timeout yields an unreadable listing instead of throwing. */
export async function fetchListing(ocp: OcpClient, timeoutMs: number): Promise<OcpListing> {
  try {
    return { ocp: ocp.name, clusters: await withOcpTimeout(ocp.name, ocp.listClusters(), timeoutMs) };
  } catch (error) {
    return { ocp: ocp.name, unreadable: toFailure(error) };
  }
}

/** Reads an OCP's clusters and hosts, as the host classification needs them. If either read fails, the OCP is unreadable. */
export async function fetchListingWithHosts(ocp: OcpClient, timeoutMs: number): Promise<OcpListing> {
  try {
    const lists = Promise.all([ocp.listClusters(), ocp.listHosts()]);
    const [clusters, hosts] = await withOcpTimeout(ocp.name, lists, timeoutMs);
    // A managed cluster has hosts, so this list is incomplete.
    if (hosts.length === 0 && clusters.some(hasStableStatus))
      return { ocp: ocp.name, unreadable: { cause: { code: 'empty-host-list', ocp: ocp.name } } };
    return { ocp: ocp.name, clusters, hosts };
  } catch (error) {
    return { ocp: ocp.name, unreadable: toFailure(error) };
  }
}
