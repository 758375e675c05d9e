import { isDeepStrictEqual } from 'node:util';
import { getClusterKey, listManagedClusters } from '../../domain/cluster/cluster.ts';
import { groupByProxy } from '../../domain/cluster/proxy-group.ts';
import { partitionByEligibility } from '../../domain/cluster/selection.ts';
import { isMetadataCluster, type TrackedCluster } from '../../domain/follow-up/cluster-record.ts';
import { listCredentialImports } from '../../domain/follow-up/credential-import.ts';
import type { DecommissionAssessment } from '../../domain/follow-up/decommission.ts';
import { assessDecommission, listRemainingResources } from '../../domain/follow-up/decommission.ts';
import { readListing } from '../../domain/observation/presence.ts';
import type { Snapshot } from '../../domain/observation/snapshot.ts';
import { read, readEach } from '../../domain/observation/snapshot.ts';
import { isLocationOutdated } from '../../domain/observation/tracked-location.ts';
import type { ClusterFollowUps } from '../../domain/status/follow-up-status.ts';
import { COMMAND_TIMEOUT_MS } from '../../ports/engine.ts';
import type { OcpClient } from '../../ports/ocp-client.ts';
import type { EngineContext } from '../context.ts';
import { evaluate } from '../observation/snapshot-reader.ts';
import { loadOpenRequests } from '../request/request-lookup.ts';
import { hasSkippedOpenRecords } from '../status-reader.ts';
import { listClusterFollowUps, recheckClusters } from './follow-up-checker.ts';

/** Reads what is left in an OCP, and decides whether it can be decommissioned. */
export async function assessOcp(engine: EngineContext, ocp: OcpClient): Promise<DecommissionAssessment> {
  const ocps = engine.ocps.map(({ name }) => ({
    ocp: name,
    timeoutMs: name === ocp.name ? undefined : COMMAND_TIMEOUT_MS,
  }));
  const readLocations = (snapshot: Snapshot) => {
    const fromHere = engine.trackedClusters.list().filter(({ source }) => source === ocp.name);
    return {
      listings: readEach(ocps, (source) => readListing(snapshot, source)),
      clusters: read(snapshot, { kind: 'clusters', ocp: ocp.name }),
      outdated: readEach(fromHere, (tracked) =>
        isLocationOutdated(snapshot, ocps, tracked) ? [tracked] : [],
      ).flat(),
    };
  };
  const [{ listings, clusters, outdated }, resources] = await Promise.all([
    evaluate(engine, readLocations),
    ocp.fetchResources(),
  ]);
  await recheckClusters(engine, outdated);
  const isOutdated = ({ id, locations }: TrackedCluster) =>
    outdated.some((before) => before.id === id && isDeepStrictEqual(before.locations, locations));
  const managedElsewhere = listManagedClusters(listings).filter((cluster) => cluster.ocp !== ocp.name);
  const trackedClusters = engine.trackedClusters.list();
  const remaining = listRemainingResources(clusters, resources, [...managedElsewhere, ...trackedClusters]);
  const openRequests = (await loadOpenRequests(engine)).filter(({ spec }) =>
    [spec.source, spec.target].includes(ocp.name),
  );
  // Follow-ups and imports are read after the open requests, so that a request that ends in between is not missed.
  const formerClusters = listClusterFollowUps(engine)
    .map((entry): ClusterFollowUps => {
      const { isMigrating, request } = entry.cluster;
      // A record is updated only after its request has ended. Until then, it has no follow-ups of its own.
      const isLagging = isMigrating && !openRequests.some(({ id }) => id === request);
      // A move in a console is recorded only after a second observation.
      return isLagging || isOutdated(entry.cluster)
        ? { ...entry, followUps: [{ kind: 'location-unknown' }] }
        : entry;
    })
    .filter(({ cluster }) => cluster.source === ocp.name);
  const clustersWithFollowUps = formerClusters.filter(({ followUps }) => followUps.length > 0);
  const credentialImports = listCredentialImports(engine.trackedClusters.list()).filter(
    ({ source }) => source === ocp.name,
  );

  const metadataCluster = remaining.clusters.find((cluster) => isMetadataCluster(trackedClusters, cluster));
  const metadataKey = metadataCluster && getClusterKey(metadataCluster);
  const { eligible } = partitionByEligibility(remaining.clusters, openRequests, trackedClusters);
  const facts = {
    ocp: ocp.name,
    remaining,
    proxyGroups: groupByProxy(remaining.clusters, resources, metadataKey),
    metadataCluster: metadataKey,
    isArbitrationUnknown: resources.arbitration === undefined,
    openRequests,
    clustersWithFollowUps,
    credentialImports,
    hasSkippedRecords: hasSkippedOpenRecords(engine),
    eligibleCount: eligible.flat().length,
  };
  return { ...facts, verdict: assessDecommission(facts) };
}
