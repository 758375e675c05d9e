/** The App Home tab. It has no Approve button, because approval happens only on the card. */
import type { Button, HomeView, KnownBlock } from '@slack/types';
import { buildButtonRow, buildSection } from '../../text/blocks.ts';
import { SKIPPED_RECORDS_WARNING } from './commands.ts';
import { buildHistoryEntry } from './history.ts';
import { collectOpenWork, renderAttention, renderRoutineWork } from './open-work.ts';
import {
  type GroupLimit,
  type Overview,
  renderGroup,
  renderHeader,
  renderUnreadableOcps,
} from './overview.ts';
import type { ListedRequest } from './request-list.ts';
import { NOTHING_OPEN_MESSAGE, STATUS_TITLE } from './status-overview.ts';

export const NEW_REQUEST_LABEL = 'Request a Migration';

/** App Home holds 100 blocks, twice as many as a message. */
const HOME_LIMIT: GroupLimit = { entries: 25, characters: 10_000 };

/** What one user sees in App Home. */
export interface HomeContent extends Overview {
  /** The IDs of the requests that the user can approve. */
  readonly approvableIds: readonly string[];
  /** The user's own finished requests, the newest first. */
  readonly recentRequests: readonly ListedRequest[];
  readonly hasSkippedRecords?: boolean;
}

/** Renders App Home: what needs attention, and then the rest. */
export function renderHome(content: HomeContent, newRequestButton: Button): HomeView {
  const blocks: KnownBlock[] = [renderHeader(STATUS_TITLE)];
  if (content.hasSkippedRecords) blocks.push(buildSection(SKIPPED_RECORDS_WARNING));
  blocks.push(...renderUnreadableOcps(content), ...buildButtonRow([newRequestButton]));
  if (content.requests.length === 0) blocks.push(buildSection(NOTHING_OPEN_MESSAGE));

  const work = collectOpenWork(content.requests, content.approvableIds);
  const recentEntries = content.recentRequests.map((request) => buildHistoryEntry(request));
  blocks.push(
    ...renderAttention(work, HOME_LIMIT),
    ...renderRoutineWork(work, HOME_LIMIT),
    ...renderGroup({ title: 'Your recent requests', entries: recentEntries, limit: HOME_LIMIT }),
  );
  return { type: 'home', blocks };
}

/** Renders App Home for a user who may not see requests. `denial` says why, in mrkdwn. */
export function renderRestrictedHome(denial: string, newRequestButton: Button): HomeView {
  return { type: 'home', blocks: [...buildButtonRow([newRequestButton]), buildSection(denial)] };
}
