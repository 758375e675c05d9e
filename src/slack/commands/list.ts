import type { MessageContent } from '../blocks/builders.ts';
import type { SlackContext } from '../context.ts';
import { loadRequestsWithFollowUps } from '../request-list.ts';
import { renderClusterList, renderClusterListings } from '../views/commands.ts';
import { renderFollowUps } from '../views/follow-ups.ts';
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
