import type { SlackContext } from '../context.ts';
import type { MessageContent } from '../text/blocks.ts';
import { renderClusterList, renderClusterListings } from '../views/commands/commands.ts';
import { renderFollowUps } from '../views/commands/follow-ups.ts';
import { loadRequestsWithFollowUps } from './request-list.ts';
import { explainNoMatch } from './status.ts';

/** Handles `/moveout list`: lists each OCP's clusters that match the query. */
export async function handleListCommand(slack: SlackContext, query: string): Promise<MessageContent> {
  const { engine } = slack;
  const listings = await engine.fetchListings();
  const clusterBlocks = renderClusterListings(listings, query);
  if (query !== '' && clusterBlocks.length === 0) return explainNoMatch(slack, query, listings);
  const requests = query === '' ? await loadRequestsWithFollowUps(slack) : [];
  return renderClusterList(renderFollowUps(requests), clusterBlocks);
}
