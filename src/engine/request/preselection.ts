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

const TENANT_READ_CONCURRENCY = 4;

/**
 * Proposes the clusters for an OCP's next request, and gives the reason for each one that it omits.
 *
 * A metadata cluster is never proposed, so a cluster qualifies only once its tenants rule out that it is one.
 *
 * @param keys If given, only the migrations that contain one of these clusters are considered. The form uses that to
 * ask whether the other clusters behind an OBProxy could be requested too.
 */
export async function fetchPreselection(
  engine: Pick<EngineContext, 'requestStore'>,
  client: OcpClient,
  keys?: readonly string[],
): Promise<Preselection> {
  const requests = await engine.requestStore.listActive();
  const [listed, resources] = await Promise.all([client.listClusters(), client.fetchResources()]);

  const isConsidered = (migration: readonly ClusterSummary[]) =>
    keys === undefined || containsAnyCluster(migration, keys);
  const partition = partitionByEligibility(listed, requests);
  const eligible = partition.eligible.filter(isConsidered);
  const ineligible = partition.ineligible.filter(({ migration }) => isConsidered(migration));

  const queue = new PQueue({ concurrency: TENANT_READ_CONCURRENCY });
  const checked = new Set<ClusterSummary>();
  const reasons = new Map<ClusterSummary, OmissionReason>();
  async function checkTenants(cluster: ClusterSummary): Promise<void> {
    const tenantNames = await client.listTenantNames(cluster.id).catch(ignoreOperationalError);
    const { kind } = assessMetadataSuspicion(cluster, tenantNames);
    checked.add(cluster);
    if (kind === 'none') return;
    reasons.set(cluster, kind === 'suspected' ? 'suspected-metadata' : 'tenants-unread');
  }
  const findReason = (migration: readonly ClusterSummary[]) =>
    migration.map((cluster) => reasons.get(cluster)).find((reason) => reason !== undefined);

  // Tenants are read only for the batch that fits into one request. A cluster that drops out makes room for another,
  // so this repeats until the whole batch has been checked.
  const ordered = orderMigrations(eligible, resources);
  let batch = selectFirstBatch(ordered);
  while (true) {
    const unchecked = batch.flat().filter((cluster) => !checked.has(cluster));
    if (unchecked.length === 0) break;

    await queue.addAll(unchecked.map((cluster) => () => checkTenants(cluster)));
    batch = selectFirstBatch(ordered.filter((migration) => findReason(migration) === undefined));
  }

  // A migration that is left out for no reason of its own did not fit.
  const omitted = ordered
    .filter((migration) => !batch.includes(migration))
    .map((migration) => ({ migration, reason: findReason(migration) ?? ('over-limit' as const) }));
  return { ocp: client.name, batch, omitted: [...ineligible, ...omitted], resources };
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
