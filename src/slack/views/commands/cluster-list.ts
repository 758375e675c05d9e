/** The response to `/moveout list`. */

import type { KnownBlock } from '@slack/types';
import {
  type ClusterSummary,
  getClusterKey,
  hasStableStatus,
  listManagedClusters,
  type OcpListing,
} from '../../../domain/cluster/cluster.ts';
import { looksLikeMetadataCluster } from '../../../domain/cluster/metadata.ts';
import { isUnmanaged, listClustersInPhase } from '../../../domain/status/status.ts';
import { groupBy } from '../../../lib/grouping.ts';
import { sortBy } from '../../../lib/sorting.ts';
import { naturalCollator } from '../../../lib/text.ts';
import { buildSection, type MessageContent } from '../../text/blocks.ts';
import { formatOcpConstant } from '../../text/facts.ts';
import { SEVERITY_ICONS } from '../../text/icons.ts';
import { formatCount } from '../../text/lists.ts';
import { compact, formatCode } from '../../text/mrkdwn.ts';
import { renderAttentionSummary } from './open-work.ts';
import {
  type GroupLimit,
  type Overview,
  type OverviewEntry,
  renderGroup,
  renderHeader,
  renderProgress,
} from './overview.ts';
import type { ListedRequest } from './request-list.ts';

/** The OCPs share these characters equally. */
const MAX_LIST_CHARACTERS = 7_000;
const UNMANAGED_LIMIT: GroupLimit = { entries: 10, characters: 1_200 };

/** Lists the clusters whose OCP and key, as in `hz payments:1001`, contain `query` in any case. */
export function listMatchingClusters(listings: readonly OcpListing[], query: string): ClusterSummary[] {
  return listManagedClusters(listings).filter((cluster) =>
    `${cluster.ocp} ${getClusterKey(cluster)}`.toLowerCase().includes(query.toLowerCase()),
  );
}

/** Renders each OCP's clusters that match `query`. Without one, the clusters that no OCP manages come first. */
export function renderClusterList(overview: Overview, query = ''): MessageContent {
  const { listings, requests } = overview;
  const blocks = [renderHeader('Clusters'), ...renderProgress(overview), ...renderAttentionSummary(requests)];
  if (query === '') blocks.push(...renderUnmanagedClusters(requests));

  // Each OCP is one group, with an equal share of the message.
  const groups = groupBy(listMatchingClusters(listings, query), ({ ocp }) => ocp);
  for (const clusters of groups) {
    const [{ ocp }] = clusters;
    blocks.push(
      ...renderGroup({
        title: `OCP ${ocp} · ${formatCount(clusters.length, 'cluster')}`,
        entries: sortProblemsFirst(clusters).map((cluster) => buildClusterEntry(cluster, requests)),
        limit: { entries: clusters.length, characters: MAX_LIST_CHARACTERS / groups.length },
        isCompact: true,
        overflowHint: "Run `/moveout list` with a part of a cluster's name to find it.",
      }),
    );
  }

  // An OCP that could not be read may have clusters, so this is said only if all have responded.
  if (groups.length === 0 && listings.every((listing) => listing.kind === 'readable')) {
    blocks.push(buildSection('No OCP lists any clusters.'));
  }
  return { text: 'Clusters by OCP', blocks };
}

/** Finds the request that has yet to take a cluster out of the OCP that lists it. */
export function findPendingRequest(
  cluster: ClusterSummary,
  requests: readonly ListedRequest[],
): ListedRequest | undefined {
  const clusterKey = getClusterKey(cluster);
  return requests.find(({ status }) => {
    const pending = listClustersInPhase(status, 'queued', 'blocked', 'moving-out', 'stalled');
    return status.source === cluster.ocp && pending.some(({ key }) => key === clusterKey);
  });
}

function renderUnmanagedClusters(requests: readonly ListedRequest[]): KnownBlock[] {
  const entries = requests.flatMap((request) =>
    request.status.clusters.filter(isUnmanaged).map(({ key }) => ({ line: formatCode(key), request })),
  );
  const title = `Managed by no OCP · ${formatCount(entries.length, 'cluster')}`;
  return renderGroup({ title, entries, limit: UNMANAGED_LIMIT, isCompact: true });
}

function sortProblemsFirst(clusters: readonly ClusterSummary[]): ClusterSummary[] {
  const byName = clusters.toSorted((a, b) => naturalCollator.compare(a.name, b.name));
  return sortBy(byName, ({ status }) => (status === 'RUNNING' ? 1 : 0));
}

/** Builds a cluster's line. Most clusters are running primaries, so only the exceptions are labeled. */
function buildClusterEntry(cluster: ClusterSummary, requests: readonly ListedRequest[]): OverviewEntry {
  const name = formatCode(getClusterKey(cluster));
  const parts = compact([
    cluster.status === 'RUNNING'
      ? name
      : `${SEVERITY_ICONS.warning} ${name} · ${formatOcpConstant(cluster.status)}`,
    cluster.type !== 'PRIMARY' && formatOcpConstant(cluster.type),
    !hasStableStatus(cluster) && 'cannot be requested now',
    looksLikeMetadataCluster(cluster) && "not counted, may store OCP's own data",
    // The request's ID is not linked, because the URLs would leave room for only a fraction of the clusters.
    findPendingRequest(cluster, requests)?.status.id,
  ]);
  return { line: parts.join(' · ') };
}
