/** The step that moves a cluster out of its source OCP. */

import { isOffline } from '../../../domain/cluster/cluster.ts';
import { shouldKeepClusterInfo } from '../../../domain/cluster/cluster-plan.ts';
import type { ClusterFacts } from '../../../domain/cluster/preflight.ts';
import {
  listApprovedHosts,
  listRemainingHosts,
  retainHostsInUse,
} from '../../../domain/hosts/approved-hosts.ts';
import { omitUnreadableThirdOcps } from '../../../domain/hosts/classification.ts';
import { toDeletionRequests } from '../../../domain/hosts/deletion.ts';
import { listSpecsInSource, needsPreparation } from '../../../domain/migration/migration.ts';
import type { Operation } from '../../../domain/request/events.ts';
import { getClusterSpec } from '../../../domain/request/request.ts';
import type { StepContext, StepResult } from '../../context.ts';
import { trackCluster } from '../../follow-up/cluster-recorder.ts';
import { fetchClusterFacts } from '../../observation/cluster-facts.ts';
import { requireListedCluster } from '../../observation/cluster-lookup.ts';
import { getOcpByRole } from '../../ocp-lookup.ts';
import { getTimeAfter } from '../../time.ts';
import { waitForStart } from '../start-gate.ts';
import { listConcurrentMigrations } from './host-deletion.ts';
import { prepareMigration, requireBackupsRead } from './preflight.ts';
import { sendOnce } from './send-once.ts';

/**
 * Sends the move-out of one cluster. A migration's first move-out is preceded by the preflight checks, which
 * may block it.
 */
export async function startMoveOut(context: StepContext, operation: Operation): Promise<StepResult> {
  const { engine, request, migration } = context;
  const isPreparing = needsPreparation(migration);
  const event = isPreparing ? await prepareMigration(context) : undefined;
  if (event !== undefined) return { events: [event] };
  const ocp = getOcpByRole(engine, request, 'source');
  const clusterSpec = getClusterSpec(migration, operation.cluster);
  // The ID is looked up again, because OCP may have assigned the stored one to another cluster.
  const facts = await fetchClusterFacts(engine, ocp, (await requireListedCluster(ocp, clusterSpec)).id);
  const listings = isPreparing
    ? facts.listings
    : omitUnreadableThirdOcps(facts.listings, request.spec.target);
  const hosts = listRemainingHosts(migration, clusterSpec, facts.cluster.hosts, { ...facts, listings });
  const retention = retainHostsInUse(hosts);
  if (retention !== undefined) return { events: [retention] };
  // An OCP has become unreadable since the preflight checks, which decide what that means.
  if (isPreparing && hosts.some(({ disposition }) => disposition.kind === 'unknown'))
    return { requeueAt: getTimeAfter(engine, engine.timeouts.retryDelayMs) };
  const deletable = hosts.filter(({ disposition }) => disposition.kind === 'delete');
  const params = {
    deleteHostIds: deletable.map(({ id }) => id),
    skipHostIds: facts.cluster.hosts.filter(isOffline).map(({ id }) => id),
    keepClusterInfo: shouldKeepClusterInfo(request.spec, clusterSpec, facts.cluster),
  };
  // All clusters are tracked now, because an operator may move the remaining ones manually.
  for (const member of listSpecsInSource(migration)) {
    const unread = await trackCluster(engine, request, ocp, member);
    if (isPreparing) requireBackupsRead(ocp.name, member, unread);
  }
  const otherHostIds = (await listConcurrentMigrations(context))
    .flatMap(({ clusterSpecs }) => clusterSpecs.flatMap(listApprovedHosts))
    .map(({ id }) => id);
  const details = {
    hostsToDelete: facts.hasMoveOutOptions ? toDeletionRequests(deletable) : undefined,
    hasOnlyTheseHosts: isWholeInventory([...params.deleteHostIds, ...otherHostIds], facts) || undefined,
  };
  // The checks take time, in which a change freeze may have begun.
  return (
    waitForStart(context) ??
    sendOnce(context, operation, { record: facts.cluster, details }, () =>
      ocp.moveOut(facts.cluster.id, params),
    )
  );
}

function isWholeInventory(hostIds: readonly number[], { cluster, listings }: ClusterFacts): boolean {
  const listing = listings.find(({ ocp }) => ocp === cluster.ocp);
  const inventory = listing !== undefined && 'hosts' in listing ? listing.hosts : [];
  return inventory.length > 0 && inventory.every(({ id }) => hostIds.includes(id));
}
