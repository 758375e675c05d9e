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
import { formatClusterKey, formatOcpName } from '../messages/names.ts';
import { createRenderContext } from '../messages/render-context.ts';
import { renderNoMatch } from './status.ts';

export async function handleListCommand(bot: SlackContext, about: string): Promise<MessageContent> {
  const listings = await fetchListings(bot.engine, COMMAND_TIMEOUT_MS);
  const texts = listings.flatMap((listing) => formatOcpListing(listing, about.toLowerCase()));
  if (about !== '' && texts.length === 0) return renderNoMatch(bot, about, listings);
  const { text, blocks } = buildMessage('Clusters', texts);
  return {
    text,
    blocks: [...(about === '' ? renderFollowUps(createRenderContext(bot.engine)) : []), ...blocks],
  };
}

/** RUNNING and PRIMARY go without saying. */
function formatOcpListing(listing: OcpListing, wanted: string): string[] {
  if ('unreadable' in listing) return [`⚠ ${escapeText(listing.unreadable, 500)}`];
  const isWell = ({ status }: ClusterSummary) => Number(status === 'RUNNING');
  const clusters = listing.clusters
    .filter((one) => !isMovedOut(one) && `${one.ocp} ${getClusterKey(one)}`.toLowerCase().includes(wanted))
    .sort((a, b) => isWell(a) - isWell(b) || a.name.localeCompare(b.name, 'en', { numeric: true }));
  const texts = clusters.map((one) => {
    const status = isWell(one) ? '' : ` · ${escapeText(one.status, 40)}`;
    return `${status && '⚠ '}${formatClusterKey(one)}${status}${one.type === 'PRIMARY' ? '' : ` · ${one.type}`}`;
  });
  return texts.length === 0 ? [] : [`*${formatOcpName(listing.ocp)}*`, ...texts];
}
