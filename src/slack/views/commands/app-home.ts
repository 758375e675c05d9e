/** The App Home tab. It has no Approve button, because approval happens only on the card. */
import type { Button, HomeView } from '@slack/types';
import { buildButtonRow, buildSection } from '../../text/blocks.ts';
import {
  NOTHING_OPEN_MESSAGE,
  type OpenWork,
  renderOpenWork,
  renderTitledList,
  SKIPPED_RECORDS_WARNING,
} from './commands.ts';
import { formatListLine, type ListedRequest } from './request-list.ts';

/** The label of the button that opens the form. */
export const NEW_REQUEST_LABEL = 'Request a Migration';

/** What one user sees in App Home. */
export interface HomeContent extends OpenWork {
  /** The user's own finished requests, the newest first. */
  readonly recentRequests: readonly ListedRequest[];
  readonly hasSkippedRecords?: boolean;
}

/** Renders App Home, the most urgent content first. */
export function renderHome(content: HomeContent, newRequestButton: Button): HomeView {
  const recentLines = content.recentRequests.map((request) => formatListLine(request));
  const blocks = [
    ...(content.hasSkippedRecords ? [buildSection(SKIPPED_RECORDS_WARNING)] : []),
    ...renderOpenWork(content),
    ...renderTitledList('Your recent requests', recentLines),
  ];
  if (blocks.length === 0) blocks.push(buildSection(NOTHING_OPEN_MESSAGE));
  return { type: 'home', blocks: [...buildButtonRow([newRequestButton]), ...blocks] };
}

/** Renders App Home for a user who may not see requests. `denial` says why, in mrkdwn. */
export function renderRestrictedHome(denial: string, newRequestButton: Button): HomeView {
  return { type: 'home', blocks: [...buildButtonRow([newRequestButton]), buildSection(denial)] };
}
