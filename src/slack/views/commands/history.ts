/** The response to `/moveout history`. */

import { getClusterKey } from '../../../domain/cluster/cluster.ts';
import { findClusterByName } from '../../../domain/preflight/cluster-plan.ts';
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
import { describeRequest, type ListedRequest } from './request-list.ts';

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
  const cluster = findClusterByName(spec, clusterName);
  const { headline, byline } = describeRequest(request, cluster && getClusterKey(cluster));
  const reason = spec.reason !== '' && `Reason: ${escapeText(spec.reason, MAX_REASON_LENGTH)}`;
  return { line: headline, request, details: compact([reason, byline]) };
}
