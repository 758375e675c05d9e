/** The response to `/moveout history`. */

import { uniq } from 'es-toolkit';
import { buildSection, type MessageContent } from '../../text/blocks.ts';
import { compact, escapeText } from '../../text/mrkdwn.ts';
import { renderCriticalLine } from './open-work.ts';
import {
  type GroupLimit,
  type Overview,
  type OverviewEntry,
  renderGroup,
  renderHeader,
  renderUnreadableOcps,
} from './overview.ts';
import { describeRequest, type ListedRequest, listKeysByName, MAX_NAMESAKES } from './request-list.ts';

export const HISTORY_LIMIT: GroupLimit = { entries: 20, characters: 7_500 };
const MAX_REASON_LENGTH = 100;

/** Renders the finished requests, in the given order. With a cluster's name, each entry has that cluster's result. */
export function renderHistory(
  overview: Overview,
  finished: readonly ListedRequest[],
  clusterName = '',
): MessageContent {
  const blocks = [
    renderHeader('History'),
    ...renderUnreadableOcps(overview),
    ...renderCriticalLine(overview.requests),
    ...renderGroup({
      title: 'Recently finished requests',
      hint: 'For a summary, run `/moveout history` with an ID.',
      entries: finished.map((request) => buildHistoryEntry(request, clusterName)),
      limit: HISTORY_LIMIT,
    }),
  ];
  if (finished.length === 0) blocks.push(buildSection('Moveout found no finished requests.'));
  return { text: 'Recently finished requests', blocks };
}

/** Builds the entry of a finished request: its result, its reason, its end and its requester. */
export function buildHistoryEntry(request: ListedRequest, clusterName = ''): OverviewEntry {
  const { spec } = request;
  const keys = listKeysByName(spec, clusterName);

  // If there is no room for the result of each cluster with the name, that of the request stands for all.
  const [firstKey, ...otherKeys] = keys.length > MAX_NAMESAKES ? [] : keys;
  const { headline, byline } = describeRequest(request, firstKey);
  const headlines = uniq([headline, ...otherKeys.map((key) => describeRequest(request, key).headline)]);
  const reason = spec.reason !== '' && `Reason: ${escapeText(spec.reason, MAX_REASON_LENGTH)}`;
  return { line: headlines.join('\n'), request, details: compact([reason, byline]) };
}
