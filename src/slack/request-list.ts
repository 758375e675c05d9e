/** Gathers what a list shows about requests. */
import { getClusterKey } from '../domain/cluster/cluster.ts';
import { findClusterByName } from '../domain/cluster/cluster-plan.ts';
import type { MigrationRequest } from '../domain/request/request.ts';
import type { SlackContext } from './context.ts';
import { formatListLine, type ListedRequest } from './messages/request-list.ts';
import { createRequestView } from './request-view.ts';

type ListSources = Pick<SlackContext, 'engine' | 'clock' | 'schedulePolicy' | 'consoles' | 'fetchCardLink'>;

/** Returns a request's view together with the link to its card. */
export async function loadListedRequest(
  slack: ListSources,
  request: MigrationRequest,
): Promise<ListedRequest> {
  return { ...createRequestView(slack, request), cardLink: await slack.fetchCardLink(request.id) };
}

export function loadListedRequests(
  slack: ListSources,
  requests: readonly MigrationRequest[],
): Promise<ListedRequest[]> {
  return Promise.all(requests.map((request) => loadListedRequest(slack, request)));
}

/** Formats a request on one line. With a `cluster` name or key, shows that cluster's outcome if it has one. */
export async function formatRequestLine(
  slack: ListSources,
  request: MigrationRequest,
  cluster = '',
): Promise<string> {
  const match = findClusterByName(request.spec, cluster);
  return formatListLine(await loadListedRequest(slack, request), match && getClusterKey(match));
}
