/** The step that moves a cluster out of its source OCP. */

import { getClusterKey, isOffline } from '../../../domain/cluster/cluster.ts';
import { shouldKeepClusterInfo } from '../../../domain/cluster/cluster-plan.ts';
import type { ClusterFacts } from '../../../domain/cluster/preflight.ts';
import { listRemainingHosts, retainHostsInUse } from '../../../domain/hosts/approved-hosts.ts';
import { omitUnreadableThirdOcps } from '../../../domain/hosts/classification.ts';
import { toDeletionRequests } from '../../../domain/hosts/deletion.ts';
import { mayHaveLeftSource } from '../../../domain/migration/migration.ts';
import type { Operation } from '../../../domain/request/events.ts';
import { getClusterSpec } from '../../../domain/request/request.ts';
import type { StepContext, StepResult } from '../../context.ts';
import { trackCluster } from '../../follow-up/cluster-recorder.ts';
import { fetchClusterFacts } from '../../observation/cluster-facts.ts';
import { requireListedCluster } from '../../observation/cluster-lookup.ts';
import { getOcpByRole } from '../../ocp-lookup.ts';
import { getTimeAfter } from '../../time.ts';
import { prepareMigration } from './preflight.ts';
import { sendOnce } from './send-once.ts';

/** Moves a cluster out. Before the first one of a part, the rules are checked again and can still stop the part. */
export async function startMoveOut(context: StepContext, step: Operation): Promise<StepResult> {
  const { engine: world, request, migration: part } = context;
  const event = mayHaveLeftSource(part) ? undefined : await prepareMigration(context);
  if (event !== undefined) return { events: [event] };
  const ocp = getOcpByRole(world, request, 'source');
  const move = getClusterSpec(part, step.cluster);
  // Its id may be that of another cluster by now.
  const facts = await fetchClusterFacts(world, ocp, (await requireListedCluster(ocp, move)).id);
  const listings = mayHaveLeftSource(part)
    ? omitUnreadableThirdOcps(facts.listings, request.spec.target)
    : facts.listings;
  const hosts = listRemainingHosts(part, move, facts.cluster.hosts, { ...facts, listings });
  const retention = retainHostsInUse(hosts);
  if (retention !== undefined) return { events: [retention] };
  // An OCP has become unreadable since the preflight checks, which decide what that means.
  if (!mayHaveLeftSource(part) && hosts.some(({ disposition }) => disposition.kind === 'unknown'))
    return { requeueAt: getTimeAfter(world, world.timeouts.retryDelayMs) };
  const deletable = hosts.filter(({ disposition }) => disposition.kind === 'delete');
  const order = {
    deleteHostIds: deletable.map(({ id }) => id),
    skipHostIds: facts.cluster.hosts.filter(isOffline).map(({ id }) => id),
    keepClusterInfo: shouldKeepClusterInfo(request.spec, move, facts.cluster),
  };
  // Record all clusters of the part now: people may finish it by hand before the others have left.
  for (const one of part.clusterSpecs)
    if (part.knownLocations[getClusterKey(one)] === 'source') await trackCluster(world, request, ocp, one);
  const details = {
    hostsToDelete: facts.hasMoveOutOptions ? toDeletionRequests(deletable) : undefined,
    hasOnlyTheseHosts: isWholeInventory(order.deleteHostIds, facts) || undefined,
  };
  return sendOnce(context, step, { record: facts.cluster, details }, () =>
    ocp.moveOut(facts.cluster.id, order),
  );
}

function isWholeInventory(hostIds: readonly number[], { cluster, listings }: ClusterFacts): boolean {
  const listing = listings.find(({ ocp }) => ocp === cluster.ocp);
  const inventory = listing !== undefined && 'hosts' in listing ? listing.hosts : [];
  return inventory.length > 0 && inventory.every(({ id }) => hostIds.includes(id));
}
