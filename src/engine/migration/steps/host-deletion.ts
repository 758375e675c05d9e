/** Reads the hosts of clusters that have moved out, and asks the source to delete them. The state machine decides when. */

import { type InventoryHost, isOffline, type OcpListing } from '../../../domain/cluster/cluster.ts';
import { listApprovedHosts, listRemainingHosts } from '../../../domain/hosts/approved-hosts.ts';
import { omitUnreadableThirdOcps } from '../../../domain/hosts/classification.ts';
import {
  type HostObservation,
  isBlockingHost,
  type RemainingHost,
  toDeletionRequests,
} from '../../../domain/hosts/deletion.ts';
import type { Failure } from '../../../domain/migration/failure.ts';
import type { Migration } from '../../../domain/migration/migration.ts';
import {
  isPending,
  isUnfinished,
  listClustersForHostCheck,
  type MigrationState,
} from '../../../domain/migration/migration.ts';
import { getClusterSpec } from '../../../domain/request/request.ts';
import { toFailure } from '../../../ports/failure-mapping.ts';
import { OcpError } from '../../../ports/ocp-client.ts';
import type { StepContext, StepResult } from '../../context.ts';
import { fetchListingWithHosts } from '../../observation/cluster-facts.ts';
import type { DetailedObservation } from '../../observation/observer.ts';
import { getProbeTimeoutMs } from '../../observation/ocp-probe.ts';
import { getOcpByRole } from '../../ocp-lookup.ts';
import { hasElapsed, trackCondition } from '../../time.ts';
import { deferUnsentWrite } from '../retry-policy.ts';

/** The hosts that may still delay a migration. `failure` is set if the source's inventory could not be read. */
export type ObservedHosts = HostObservation & { readonly failure?: Failure | undefined };

/** Reads the hosts that may still delay the migration; `undefined` if no cluster is waiting for its hosts. */
export async function observeHosts(
  context: StepContext,
  observation: DetailedObservation,
): Promise<ObservedHosts | undefined> {
  const { engine, request, migration, runtime } = context;
  const clusters = listClustersForHostCheck(migration);
  if (clusters.length === 0) return undefined;
  const clusterSpecs = clusters.map((key) => getClusterSpec(migration, key));
  if (clusterSpecs.flatMap(listApprovedHosts).length === 0) return { remaining: [], isOverdue: false };

  const { hosts, failure } = await fetchInventory(context, observation);
  const classify = (listings: readonly OcpListing[]) =>
    clusterSpecs.flatMap((clusterSpec) =>
      listRemainingHosts(migration, clusterSpec, hosts, {
        cluster: { ...clusterSpec, ocp: request.spec.source },
        listings,
      }),
    );
  // The other OCPs are read only if, going by the source alone, a host would be deleted.
  const needsOtherOcps = classify([]).some(({ disposition }) => disposition.kind === 'delete');
  const remaining = classify(needsOtherOcps ? await fetchOtherListings(context) : []);

  // Each deletion request gets the full ten minutes.
  const waitKey = JSON.stringify([clusters, migration.hostDeletion.requests.length]);
  runtime.hostWait = remaining.some(isBlockingHost)
    ? trackCondition(engine, waitKey, runtime.hostWait)
    : undefined;
  const isOverdue =
    runtime.hostWait !== undefined &&
    hasElapsed(engine, runtime.hostWait.since, engine.timeouts.hostDeletionMs);
  return { remaining, isOverdue, failure };
}

async function fetchInventory(
  context: StepContext,
  observation: DetailedObservation,
): Promise<{ readonly hosts?: readonly InventoryHost[]; readonly failure?: Failure }> {
  const { engine, request, migration } = context;
  const source = getOcpByRole(engine, request, 'source');
  const unreadable = (failure?: Failure) => ({ failure: { ...failure, ocp: source.name } });
  // Hosts are deleted only while the source confirms that it has released their cluster.
  if (observation.inconclusiveOcps?.includes(source.name)) return unreadable(observation.explanation);
  try {
    const hosts = await source.listHosts();
    if (
      observation.isSourceEmpty &&
      hosts.some((host) => !isOffline(host) && runsMovedOutCluster(host, migration))
    )
      return unreadable({ cause: { code: 'empty-cluster-list', ocp: source.name } });
    // An OCP that is restarting, or has revoked our role, also returns an empty list.
    if (hosts.length > 0 || (await isEmptyInventoryExpected(context))) return { hosts };
    return unreadable({ cause: { code: 'empty-host-list', ocp: source.name } });
  } catch (error) {
    return { failure: toFailure(error) };
  }
}

/** Ignores clusters whose hosts were seen gone: their hosts must first be recorded as reappeared. */
function runsMovedOutCluster({ services }: InventoryHost, migration: MigrationState): boolean {
  const { cleared } = migration.hostDeletion;
  const clusters = listClustersForHostCheck(migration).filter((key) => cleared[key] !== 'confirmed');
  return services.some(({ type, name }) => type === 'OB_CLUSTER' && clusters.includes(name));
}

/** Lists the unfinished migrations of other open requests with the same source. They delete hosts from it too. */
export async function listConcurrentMigrations({ engine, request }: StepContext): Promise<Migration[]> {
  return (await engine.requestStore.listActive())
    .filter((other) => other.id !== request.id && other.spec.source === request.spec.source)
    .flatMap((other) => other.migrations.filter(isUnfinished));
}

/** Whether the source may have no hosts left, because this migration and concurrent ones have deleted them all. */
async function isEmptyInventoryExpected(context: StepContext): Promise<boolean> {
  const { migration } = context;
  const { mayInventoryBeEmpty = false, requests } = migration.hostDeletion;
  const isRequested = (key: string) => requests.some(({ cluster }) => cluster === key);
  if (!mayInventoryBeEmpty || !listClustersForHostCheck(migration).every(isRequested)) return false;
  return !(await listConcurrentMigrations(context)).some(isPending);
}

async function fetchOtherListings(context: StepContext): Promise<OcpListing[]> {
  const { source, target } = context.request.spec;
  const others = context.engine.ocps.filter(({ name }) => name !== source);
  const listings = await Promise.all(
    others.map((ocp) => fetchListingWithHosts(ocp, getProbeTimeoutMs(context, ocp.name))),
  );
  return omitUnreadableThirdOcps(listings, target);
}

/**
 * Asks the source to delete hosts from its inventory.
 *
 * Unlike a move-out, the request is recorded after the call. Repeating it after a crash is harmless,
 * because it follows a fresh read. A request that was recorded but never sent would instead stall
 * the migration while the cluster is unmanaged.
 */
export async function requestHostDeletion(
  context: StepContext,
  hosts: readonly RemainingHost[],
): Promise<StepResult> {
  const requested = { type: 'host-deletion-requested', hosts: toDeletionRequests(hosts) } as const;
  const source = getOcpByRole(context.engine, context.request, 'source');
  try {
    await source.deleteHosts(hosts.map(({ id }) => id));
    context.runtime.unsentWrite = undefined;
    return { events: [requested] };
  } catch (error) {
    if (!(error instanceof OcpError)) throw error;
    if (error.outcome === 'not-sent') return deferUnsentWrite(context, source.name, error);
    context.runtime.unsentWrite = undefined;
    // If the response was lost, the next read of the inventory shows the outcome.
    return { events: [error.outcome === 'unknown' ? requested : { ...requested, rejection: error.failure }] };
  }
}
