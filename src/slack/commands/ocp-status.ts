import { getClusterKey, listManagedClusters } from '../../domain/cluster/cluster.ts';
import { partitionByEligibility } from '../../domain/cluster/selection.ts';
import { isMetadataCluster } from '../../domain/follow-up/cluster-record.ts';
import { listCredentialImports } from '../../domain/follow-up/credential-import.ts';
import {
  assessDecommission,
  listRemainingResources,
  mayReturnToOcp,
} from '../../domain/follow-up/decommission.ts';
import type { ClusterFollowUps } from '../../domain/status/follow-up-status.ts';
import { listClusterFollowUps } from '../../engine/follow-up/follow-up-checker.ts';
import { COMMAND_TIMEOUT_MS, fetchListings } from '../../engine/observation/cluster-facts.ts';
import type { OcpClient } from '../../ports/ocp-client.ts';
import type { MessageContent } from '../blocks/builders.ts';
import { loadOpenRequests, type SlackContext } from '../context.ts';
import { renderSelectAllButton } from '../form/view.ts';
import { loadListedRequests } from '../request-list.ts';
import { createViewContext } from '../request-view.ts';
import { type DecommissionReport, renderDecommissionReport } from '../views/decommission.ts';

/** Handles `/moveout status <ocp>`: says whether the OCP can be decommissioned, and what must move first. */
export async function handleOcpStatusCommand(slack: SlackContext, ocp: OcpClient): Promise<MessageContent> {
  const report = await loadDecommissionReport(slack, ocp);
  const button = report.eligibleCount === 0 ? undefined : renderSelectAllButton(ocp.name);
  return renderDecommissionReport(report, button);
}

/** Reads what is left in an OCP, and decides whether it can be decommissioned. */
export async function loadDecommissionReport(
  slack: SlackContext,
  ocp: OcpClient,
): Promise<DecommissionReport> {
  const { engine } = slack;
  const [clusters, resources, listings] = await Promise.all([
    ocp.listClusters(),
    ocp.fetchResources(),
    fetchListings(engine, COMMAND_TIMEOUT_MS),
  ]);
  const managedElsewhere = listManagedClusters(listings).filter((cluster) => cluster.ocp !== ocp.name);
  const trackedClusters = engine.trackedClusters.list();
  const remaining = listRemainingResources(clusters, resources, [...managedElsewhere, ...trackedClusters]);
  const openRequests = (await loadOpenRequests(slack)).filter(({ spec }) =>
    [spec.source, spec.target].includes(ocp.name),
  );
  // Follow-ups and imports are read after the open requests, so that a request that ends in between is not missed.
  const formerClusters = listClusterFollowUps(engine)
    .map((entry): ClusterFollowUps => {
      const { isMigrating, request } = entry.cluster;
      // A record is updated only after its request has ended. Until then, it has no follow-ups of its own.
      const isLagging = isMigrating && !openRequests.some(({ id }) => id === request);
      return isLagging ? { ...entry, followUps: [{ kind: 'location-unknown' }] } : entry;
    })
    .filter(({ cluster }) => cluster.source === ocp.name);
  const returningClusters = formerClusters.filter(({ cluster, followUps }) =>
    mayReturnToOcp(ocp.name, cluster, followUps),
  );
  const credentialImports = listCredentialImports(engine.trackedClusters.list()).filter(
    ({ source }) => source === ocp.name,
  );
  const hasSkippedRecords =
    engine.requestStore.hasSkippedRecords() || engine.trackedClusters.hasSkippedRecords();
  const metadataCluster = remaining.clusters.find((cluster) => isMetadataCluster(trackedClusters, cluster));
  const { eligible } = partitionByEligibility(remaining.clusters, openRequests, trackedClusters);
  return {
    ...createViewContext(engine),
    ocp: ocp.name,
    verdict: assessDecommission(remaining, {
      openRequests: openRequests.length,
      returningClusters: returningClusters.length,
      openImports: credentialImports.length,
      hasSkippedRecords,
    }),
    remaining,
    metadataCluster: metadataCluster && getClusterKey(metadataCluster),
    isArbitrationUnknown: resources.arbitration === undefined,
    openRequests: await loadListedRequests(slack, openRequests),
    returningClusters,
    clustersWithoutBackups: formerClusters
      .filter(({ followUps }) => followUps.some((followUp) => 'strategy' in followUp))
      .map(({ cluster }) => getClusterKey(cluster)),
    credentialImports,
    hasSkippedRecords,
    eligibleCount: eligible.flat().length,
  };
}
