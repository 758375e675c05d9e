import { getClusterKey, listManagedClusters } from '../../domain/cluster/cluster.ts';
import { listServerAddresses } from '../../domain/cluster/identity.ts';
import type { DecommissionAssessment } from '../../domain/inventory/decommission.ts';
import {
  assessDecommission,
  findStrayClusters,
  listRemainingResources,
} from '../../domain/inventory/decommission.ts';
import { countRetirementProgress } from '../../domain/inventory/retirement-progress.ts';
import { partitionByEligibility } from '../../domain/inventory/selection.ts';
import { readListing } from '../../domain/observation/presence.ts';
import type { Snapshot } from '../../domain/observation/snapshot.ts';
import { read, readEach } from '../../domain/observation/snapshot.ts';
import { isSettled } from '../../domain/request/request.ts';
import { naturalCollator } from '../../lib/text.ts';
import type { OcpClient } from '../../ports/ocp-client.ts';
import type { EngineContext } from '../context.ts';
import { evaluate } from '../observation/snapshot-reader.ts';

/** Reads what is left in an OCP, and decides whether it can be decommissioned. */
export async function assessOcp(engine: EngineContext, ocp: OcpClient): Promise<DecommissionAssessment> {
  const { requestStore } = engine;
  const active = await requestStore.listActive();
  const ended = await requestStore.listEnded(Number.POSITIVE_INFINITY);

  // Each OCP gets as much time as in a migration. Without its list, the clusters that it took over would seem lost.
  const ocps = engine.ocps.map(({ name }) => ({ ocp: name }));
  const readLists = (snapshot: Snapshot) => ({
    listings: readEach(ocps, (source) => readListing(snapshot, source)),
    clusters: read(snapshot, { kind: 'clusters', ocp: ocp.name }),
  });
  const [{ listings, clusters }, resources] = await Promise.all([
    evaluate(engine, readLists),
    ocp.fetchResources(),
  ]);

  // The status in a spec is out of date, and must not suggest that another OCP manages the cluster.
  const formerClusters = ended
    .flatMap(({ spec }) => spec.migrations.flat())
    .map((cluster) => ({ ...cluster, addresses: listServerAddresses(cluster), status: '' }));
  const listed = listManagedClusters(listings);
  const elsewhere = listed.filter((cluster) => cluster.ocp !== ocp.name);
  const remaining = listRemainingResources(clusters, resources, [...elsewhere, ...formerClusters]);
  const facts = {
    ocp: ocp.name,
    remaining,
    isArbitrationUnknown: resources.arbitration === undefined,
    unsettledRequests: active.filter(
      (request) => !isSettled(request) && [request.spec.source, request.spec.target].includes(ocp.name),
    ),
    strayClusters: findStrayClusters(ocp.name, [...active, ...ended], listed),
    hasSkippedRecords: requestStore.hasSkippedActive() || requestStore.hasSkippedArchived(),
    eligibleKeys: partitionByEligibility(remaining.clusters, active)
      .eligible.flat()
      .map(getClusterKey)
      .sort(naturalCollator.compare),
  };
  const progress = countRetirementProgress(ocp.name, [...active, ...ended], listings);
  return { ...facts, progress, listings, verdict: assessDecommission(facts) };
}
