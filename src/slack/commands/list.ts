import {
  type ClusterSummary,
  getClusterKey,
  isMovedOut,
  type OcpListing,
} from '../../domain/cluster/cluster.ts';
import { COMMAND_TIMEOUT_MS, fetchListings } from '../../engine/observation/cluster-facts.ts';
import { buildMessage, type MessageContent } from '../blocks/builders.ts';
import { escapeText } from '../blocks/mrkdwn.ts';
import type { SlackContext } from '../context.ts';
import { renderFollowUps } from '../follow-up/listeners.ts';
import { formatFailure } from '../messages/failures.ts';
import { formatClusterKey, formatOcpName } from '../messages/names.ts';
import { createRenderContext } from '../messages/render-context.ts';
import { renderNoMatch } from './status.ts';

/** Handles `/moveout list`: lists each OCP's clusters that match the query. */
export async function handleListCommand(slack: SlackContext, query: string): Promise<MessageContent> {
  const listings = await fetchListings(slack.engine, COMMAND_TIMEOUT_MS);
  const lines = listings.flatMap((listing) => formatOcpListing(listing, query.toLowerCase()));
  if (query !== '' && lines.length === 0) return renderNoMatch(slack, query, listings);
  const { text, blocks } = buildMessage('Clusters', lines);
  return {
    text,
    blocks: [...(query === '' ? renderFollowUps(createRenderContext(slack.engine)) : []), ...blocks],
  };
}

/** Lists an OCP's matching clusters, unhealthy ones first. RUNNING and PRIMARY are not shown. */
function formatOcpListing(listing: OcpListing, query: string): string[] {
  if ('unreadable' in listing) return [`⚠ ${formatFailure(listing.unreadable)}`];
  const rankRunning = ({ status }: ClusterSummary) => Number(status === 'RUNNING');
  const clusters = listing.clusters
    .filter(
      (cluster) =>
        !isMovedOut(cluster) && `${cluster.ocp} ${getClusterKey(cluster)}`.toLowerCase().includes(query),
    )
    .sort((a, b) => rankRunning(a) - rankRunning(b) || a.name.localeCompare(b.name, 'en', { numeric: true }));
  const lines = clusters.map((cluster) => {
    const status = rankRunning(cluster) ? '' : ` · ${escapeText(cluster.status, 40)}`;
    return `${status && '⚠ '}${formatClusterKey(cluster)}${status}${cluster.type === 'PRIMARY' ? '' : ` · ${cluster.type}`}`;
  });
  return lines.length === 0 ? [] : [`*${formatOcpName(listing.ocp)}*`, ...lines];
}
