/** The App Home tab. It has no Approve button, because approval happens only on the card. */
import type { Button, HomeView } from '@slack/types';
import { buildButtonRow, buildSection } from '../../text/blocks.ts';
import { renderAttentionList, renderTitledList, SKIPPED_RECORDS_WARNING } from './commands.ts';
import { renderFollowUps } from './follow-ups.ts';
import { formatListEntry, formatListLine, type ListedRequest, splitByActivity } from './request-list.ts';

/** The label of the button that opens the form. */
export const NEW_REQUEST_LABEL = 'Request a Migration';

/** What one user sees in App Home. */
export interface HomeContent {
  /** The requests that this user can approve. */
  readonly approvable: readonly ListedRequest[];
  /** All other open requests. */
  readonly openRequests: readonly ListedRequest[];
  /** The user's own finished requests, the newest first. */
  readonly recentRequests: readonly ListedRequest[];
  readonly requestsWithFollowUps: readonly ListedRequest[];
  readonly hasSkippedRecords?: boolean;
}

/** Renders App Home, the most urgent content first. */
export function renderHome(content: HomeContent, newRequestButton: Button): HomeView {
  const { approvable, openRequests, recentRequests, requestsWithFollowUps } = content;
  const { running, waiting } = splitByActivity(openRequests);
  const toLine = (request: ListedRequest) => formatListLine(request);
  const blocks = [
    ...(content.hasSkippedRecords ? [buildSection(SKIPPED_RECORDS_WARNING)] : []),
    ...renderAttentionList(openRequests),
    ...renderFollowUps(requestsWithFollowUps),
    ...renderTitledList('Awaiting your approval', approvable.map(toLine)),
    ...renderTitledList('Running', running.map(formatListEntry)),
    ...renderTitledList('Waiting', waiting.map(toLine)),
    ...renderTitledList('Your recent requests', recentRequests.map(toLine)),
  ];
  if (blocks.length === 0) blocks.push(buildSection('Moveout found no open requests or follow-ups.'));
  return { type: 'home', blocks: [...buildButtonRow([newRequestButton]), ...blocks] };
}

/** Renders App Home for a user who may not see requests. `denial` says why, in mrkdwn. */
export function renderRestrictedHome(denial: string, newRequestButton: Button): HomeView {
  return { type: 'home', blocks: [...buildButtonRow([newRequestButton]), buildSection(denial)] };
}
