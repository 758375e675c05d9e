/** Reads what "Select all" needs from an OCP, and proposes the clusters for its next request. */
import PQueue from 'p-queue';
import type { ClusterSummary, OcpListing } from '../../domain/cluster/cluster.ts';
import { listManagedClusters } from '../../domain/cluster/cluster.ts';
import { assessMetadataSuspicion } from '../../domain/cluster/metadata.ts';
import {
  containsAnyCluster,
  type OmissionReason,
  orderMigrations,
  type Preselection,
  partitionByEligibility,
  selectFirstBatch,
} from '../../domain/inventory/selection.ts';
import { ignoreOperationalError } from '../../ports/errors.ts';
import type { OcpClient } from '../../ports/ocp-client.ts';
import type { EngineContext } from '../context.ts';

/**
 * Preselects an OCP's next clusters. Only those whose tenants rule out a metadata cluster qualify.
 *
 * @param keys If given, only the migrations that contain one of these clusters are considered.
 */
export async function fetchPreselection(
  engine: Pick<EngineContext, 'requestStore'>,
  ocp: OcpClient,
  keys?: readonly string[],
): Promise<Preselection> {
  const requests = await engine.requestStore.listActive();
  const [listed, resources] = await Promise.all([ocp.listClusters(), ocp.fetchResources()]);
  const isConsidered = (migration: readonly ClusterSummary[]) =>
    keys === undefined || containsAnyCluster(migration, keys);
  const partition = partitionByEligibility(listed, requests);
  const eligible = partition.eligible.filter(isConsidered);
  const ineligible = partition.ineligible.filter(({ migration }) => isConsidered(migration));

  const queue = new PQueue({ concurrency: 4 });
  const checked = new Set<ClusterSummary>();
  const reasons = new Map<ClusterSummary, OmissionReason>();
  async function checkTenants(cluster: ClusterSummary): Promise<void> {
    const tenantNames = await ocp.listTenantNames(cluster.id).catch(ignoreOperationalError);
    const { kind } = assessMetadataSuspicion(cluster, tenantNames);
    checked.add(cluster);
    if (kind !== 'none') reasons.set(cluster, kind === 'suspected' ? 'suspected-metadata' : 'tenants-unread');
  }
  const findReason = (migration: readonly ClusterSummary[]) =>
    migration.map((cluster) => reasons.get(cluster)).find((reason) => reason !== undefined);
  const ordered = orderMigrations(eligible, resources);
  // Tenants are read only for the batch. A cluster that drops out makes room for one that is still unchecked.
  for (;;) {
    const candidates = ordered.filter((migration) => findReason(migration) === undefined);
    const batch = selectFirstBatch(candidates);
    const unchecked = batch.flat().filter((cluster) => !checked.has(cluster));
    if (unchecked.length > 0) {
      await queue.addAll(unchecked.map((cluster) => () => checkTenants(cluster)));
      continue;
    }
    const omitted = ordered
      .filter((migration) => !batch.includes(migration))
      .map((migration) => ({ migration, reason: findReason(migration) ?? ('over-limit' as const) }));
    return { ocp: ocp.name, batch, omitted: [...ineligible, ...omitted], resources };
  }
}

/** Counts the clusters that a new request could include, by OCP name. */
export async function countEligibleClusters(
  engine: Pick<EngineContext, 'requestStore'>,
  listings: readonly OcpListing[],
): Promise<ReadonlyMap<string, number>> {
  const requests = await engine.requestStore.listActive();
  const count = (listing: OcpListing) =>
    partitionByEligibility(listManagedClusters([listing]), requests).eligible.flat().length;
  return new Map(listings.map((listing) => [listing.ocp, count(listing)]));
}
