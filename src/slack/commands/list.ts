import { listCredentialImports } from '../../domain/follow-up/credential-import.ts';
import { listClusterFollowUps } from '../../engine/follow-up/follow-up-checker.ts';
import { COMMAND_TIMEOUT_MS, fetchListings } from '../../engine/observation/cluster-facts.ts';
import type { MessageContent } from '../blocks/builders.ts';
import type { SlackContext } from '../context.ts';
import { createViewContext } from '../request-view.ts';
import { renderClusterList, renderClusterListings } from '../views/commands.ts';
import { renderFollowUps } from '../views/follow-ups.ts';
import { explainNoMatch } from './status.ts';

/** Handles `/moveout list`: lists each OCP's clusters that match the query. */
export async function handleListCommand(slack: SlackContext, query: string): Promise<MessageContent> {
  const { engine } = slack;
  const listings = await fetchListings(engine, COMMAND_TIMEOUT_MS);
  const clusterBlocks = renderClusterListings(listings, query);
  if (query !== '' && clusterBlocks.length === 0) return explainNoMatch(slack, query, listings);
  const trackedClusters = query === '' ? listClusterFollowUps(engine) : [];
  const imports = query === '' ? listCredentialImports(engine.trackedClusters.list()) : [];
  return renderClusterList(
    renderFollowUps(trackedClusters, createViewContext(engine), imports),
    clusterBlocks,
  );
}
