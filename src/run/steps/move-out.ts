/** The step that moves a cluster out of its source OCP. */
import { listRemainingHosts, retainHostsInUse } from '../../request/approved-hosts.ts';
import { clusterKey, isOffline } from '../../request/cluster.ts';
import type { Step } from '../../request/events.ts';
import { omitUnreadableOutsiders } from '../../request/host-classification.ts';
import { toDeletionRequests } from '../../request/host-deletion.ts';
import { keepsClusterInfo } from '../../request/obproxies.ts';
import { mayHaveLeft } from '../../request/part.ts';
import { moveIn } from '../../request/request.ts';
import type { OcpFacts } from '../../request/what-blocks-or-warns.ts';
import { findCluster } from '../ocp-has-cluster.ts';
import { ocpAt } from '../ocp-lookup.ts';
import { readFacts } from '../read-facts.ts';
import { recordCluster } from '../record-clusters.ts';
import { later } from '../time.ts';
import type { Job, StepResult } from '../world.ts';
import { prepare } from './check-again-before-start.ts';
import { sendOnce } from './send-once.ts';

/** Moves a cluster out. Before the first one of a part, the rules are checked again and can still stop the part. */
export async function leave(job: Job, step: Step): Promise<StepResult> {
  const { world, request, part } = job;
  const event = mayHaveLeft(part) ? undefined : await prepare(job);
  if (event !== undefined) return { events: [event] };
  const ocp = ocpAt(world, request, 'source');
  const move = moveIn(part, step.cluster);
  // Its id may be that of another cluster by now.
  const facts = await readFacts(world, ocp, (await findCluster(ocp, move)).id);
  const listings = mayHaveLeft(part)
    ? omitUnreadableOutsiders(facts.listings, request.spec.target)
    : facts.listings;
  const hosts = listRemainingHosts(part, move, facts.cluster.hosts, { ...facts, listings });
  const retention = retainHostsInUse(hosts);
  if (retention !== undefined) return { events: [retention] };
  // An OCP has become unreadable since the preflight checks, which decide what that means.
  if (!mayHaveLeft(part) && hosts.some(({ disposition }) => disposition.kind === 'unknown'))
    return { again: later(world, world.pace.secondLook) };
  const deletable = hosts.filter(({ disposition }) => disposition.kind === 'delete');
  const order = {
    deleteHostIds: deletable.map(({ id }) => id),
    skipHostIds: facts.cluster.hosts.filter(isOffline).map(({ id }) => id),
    keepClusterInfo: keepsClusterInfo(request.spec, move, facts.cluster),
  };
  // Record all clusters of the part now: people may finish it by hand before the others have left.
  for (const one of part.clusterSpecs)
    if (part.knownLocations[clusterKey(one)] === 'source') await recordCluster(world, request, ocp, one);
  const details = {
    hostsToDelete: facts.hasMoveOutOptions ? toDeletionRequests(deletable) : undefined,
    hasOnlyTheseHosts: isWholeInventory(order.deleteHostIds, facts) || undefined,
  };
  return sendOnce(job, step, { record: facts.cluster, details }, () => ocp.moveOut(facts.cluster.id, order));
}

function isWholeInventory(hostIds: readonly number[], { cluster, listings }: OcpFacts): boolean {
  const listing = listings.find(({ ocp }) => ocp === cluster.ocp);
  const inventory = listing !== undefined && 'hosts' in listing ? listing.hosts : [];
  return inventory.length > 0 && inventory.every(({ id }) => hostIds.includes(id));
}
