/** The response to `/moveout status` without an argument. */

import { buildSection, type MessageContent } from '../../text/blocks.ts';
import { buildHistoryEntry, HISTORY_LIMIT } from './history.ts';
import { collectOpenWork, renderAttention, renderRoutineWork } from './open-work.ts';
import { type Overview, renderGroup, renderHeader, renderUnreadableOcps } from './overview.ts';
import type { ListedRequest } from './request-list.ts';

export const STATUS_TITLE = 'Migration status';
export const NOTHING_OPEN_MESSAGE = 'Moveout found no open requests or follow-ups.';

/** Renders the open work. `lastFinished` is shown only if nothing is open. */
export function renderStatusOverview(overview: Overview, lastFinished?: ListedRequest): MessageContent {
  const blocks = [renderHeader(STATUS_TITLE), ...renderUnreadableOcps(overview)];
  if (overview.requests.length > 0) {
    const work = collectOpenWork(overview.requests);
    blocks.push(...renderAttention(work), ...renderRoutineWork(work));
    return { text: 'Open requests and follow-ups', blocks };
  }

  blocks.push(buildSection(NOTHING_OPEN_MESSAGE));
  if (lastFinished !== undefined) {
    blocks.push(
      ...renderGroup({
        title: 'Last finished',
        entries: [buildHistoryEntry(lastFinished)],
        limit: HISTORY_LIMIT,
      }),
    );
  }
  return { text: NOTHING_OPEN_MESSAGE, blocks };
}
