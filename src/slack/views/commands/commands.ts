/** The responses to the subcommands of `/moveout`. */

import type { KnownBlock } from '@slack/types';
import {
  type ClusterSummary,
  getClusterKey,
  isMovedOut,
  matchesClusterName,
  type OcpListing,
} from '../../../domain/cluster/cluster.ts';
import { describeProblemClusters } from '../../../domain/status/advice.ts';
import type { ClusterPhase } from '../../../domain/status/status.ts';
import { type CheckResult, groupResults, summarizeChecks } from '../../../lib/diagnostics.ts';
import { sortBy } from '../../../lib/sorting.ts';
import { naturalCollator } from '../../../lib/text.ts';
import {
  buildMessage,
  buildSection,
  buildSections,
  formatLink,
  type MessageContent,
} from '../../text/blocks.ts';
import { formatDatabase, formatManagement, formatOcpConstant } from '../../text/facts.ts';
import { formatFailure } from '../../text/failures.ts';
import { PHASE_ICONS, SEVERITY_ICONS } from '../../text/icons.ts';
import { formatClusters, formatCount } from '../../text/lists.ts';
import { compact, escapeText, formatCode } from '../../text/mrkdwn.ts';
import { formatTypoHint, SUBCOMMAND_HELP } from '../../text/usage.ts';
import { renderCardButtons } from '../card/buttons.ts';
import { renderCard } from '../card/card.ts';
import { renderFollowUps } from './follow-ups.ts';
import {
  formatListEntry,
  formatListLine,
  type ListedRequest,
  needsAttention,
  sortByUrgency,
  splitByActivity,
} from './request-list.ts';

/** Precedes every list while stored files cannot be read. */
export const SKIPPED_RECORDS_WARNING = `${SEVERITY_ICONS.warning} *Requests and follow-ups may be missing below, even for an unmanaged cluster.* Moveout cannot read some of its own files. Ask whoever runs Moveout to run ${formatCode('moveout verify')} in a terminal and follow its advice.`;

/** Renders a bold title and these entries, or nothing if there are none. */
export function renderTitledList(title: string, entries: readonly string[], maxBlocks = 5): KnownBlock[] {
  return entries.length === 0 ? [] : buildSections([`*${title}*`, ...entries], { maxBlocks });
}

/** Renders the requests that need attention, the most urgent first. */
export function renderAttentionList(requests: readonly ListedRequest[]): KnownBlock[] {
  const entries = sortByUrgency(requests.filter(needsAttention)).map(formatListEntry);
  // A blank line separates the entries, because each has several lines.
  return renderTitledList(
    'Needs attention',
    entries.map((entry, index) => (index === 0 ? entry : `\n${entry}`)),
    10,
  );
}

/** What `/moveout status` shows. */
export interface StatusOverview {
  readonly openRequests: readonly ListedRequest[];
  readonly requestsWithFollowUps: readonly ListedRequest[];
  /** Shown only if nothing is open. */
  readonly lastFinished?: ListedRequest | undefined;
}

/** Renders `/moveout status`: what needs attention, open follow-ups, then running and waiting requests. */
export function renderStatusOverview(overview: StatusOverview): MessageContent {
  const { openRequests, requestsWithFollowUps, lastFinished } = overview;
  const followUpCount = requestsWithFollowUps.flatMap(({ status }) => status.followUps).length;
  if (openRequests.length + followUpCount === 0)
    return buildMessage(
      'Moveout found no open requests or follow-ups.',
      compact([lastFinished && `Last finished: ${formatListLine(lastFinished)}`]),
    );
  const { running, waiting } = splitByActivity(openRequests);
  return {
    text: `${formatCount(openRequests.length, 'open request')} and ${formatCount(followUpCount, 'open follow-up')}`,
    blocks: [
      ...renderAttentionList(openRequests),
      ...renderFollowUps(requestsWithFollowUps),
      ...renderTitledList('Running', running.map(formatListEntry)),
      ...renderTitledList('Waiting', waiting.map(formatListEntry)),
    ],
  };
}

/** Renders the response to a cluster name that several open requests match. */
export function renderAmbiguousStatus(query: string, requests: readonly ListedRequest[]): MessageContent {
  return buildMessage(
    `${requests.length} open requests include a cluster named ${formatCode(query)}. To see one, run \`/moveout status\` with its ID.`,
    sortByUrgency(requests).map((request) => formatListLine(request)),
  );
}

const CLUSTER_PHASE_LABELS: Readonly<Record<ClusterPhase, string>> = {
  queued: 'Queued',
  blocked: 'Blocked',
  'moving-out': 'Moving out',
  'taking-over': 'Being taken over',
  'setting-up-backups': 'Setting up backups',
  'rolling-back': 'Rolling back',
  stalled: 'Needs attention',
  migrated: 'Migrated',
  'moved-out': 'Moved out',
  'rolled-back': 'Rolled back',
  'not-migrated': 'Not migrated',
  'handed-off': 'Left to be finished manually',
};

/** Renders a private copy of a card. A batch's card may omit the cluster that `query` names, so that comes first. */
export function renderRequestStatus(request: ListedRequest, query: string): MessageContent {
  const {
    spec: { migrations },
    status,
    cardLink,
  } = request;
  const keys = migrations
    .flat()
    .filter((cluster) => matchesClusterName(query, cluster))
    .map(getClusterKey);
  const affected = status.problems.flatMap((problem) => describeProblemClusters(problem, status));
  const lines = status.clusters
    .filter(({ key }) => migrations.length > 1 && keys.includes(key))
    .map((cluster) => affected.find(({ key }) => key === cluster.key) ?? cluster)
    .flatMap((cluster) => [
      `${formatClusters([cluster])} · *${CLUSTER_PHASE_LABELS[cluster.phase]}* · Migration ${cluster.migrationIndex + 1} of ${migrations.length}`,
      `*Database:* ${formatDatabase(cluster)} · *Managed by:* ${formatManagement(cluster)}`,
    ]);
  const { text, blocks } = renderCard(request, { isPrivate: true });
  const link = cardLink && buildSection(formatLink(cardLink, 'Open this request in the channel'));
  return { text, blocks: compact([...buildSections(lines, { maxBlocks: 1 }), ...blocks, link]) };
}

const MAX_REQUESTS_WITH_BUTTONS = 10;

/** Renders the response to an action that was typed as a command: the open requests with their buttons. */
export function renderRequestControls(requests: readonly ListedRequest[]): MessageContent {
  if (requests.length === 0)
    return buildMessage('Moveout found no open requests. To select clusters for a new one, run `/moveout`.');
  const sorted = sortByUrgency(requests);
  const controls = sorted
    .slice(0, MAX_REQUESTS_WITH_BUTTONS)
    .flatMap((request, index) => [
      ...buildSections([formatListEntry(request)], { maxBlocks: 3 }),
      { ...renderCardButtons(request.status, true), block_id: `request.${index}` },
    ]);
  const others = sorted.slice(MAX_REQUESTS_WITH_BUTTONS).map((request) => formatListLine(request));
  const text = "This command changed nothing. Use a request's buttons or its ⋯ menu, or open its card.";
  return {
    text,
    blocks: [buildSection(text), ...controls, ...renderTitledList('Other open requests', others)],
  };
}

/** Renders the response to a name that no OCP and no request knows. `explanation` says why, in mrkdwn. */
export function renderUnknownName(explanation: string, similar: readonly ClusterSummary[]): MessageContent {
  return buildMessage(explanation, [formatTypoHint(similar.map(getClusterKey))]);
}

/** Renders `/moveout history` from one line per request. */
export function renderHistory(lines: readonly string[]): MessageContent {
  if (lines.length === 0) return buildMessage('Moveout found no finished requests.');
  return {
    text: formatCount(lines.length, 'finished request'),
    blocks: [
      ...renderTitledList('Recently finished requests', lines, 20),
      buildSection("For a request's summary, run `/moveout history` with its ID."),
    ],
  };
}

/** Renders each OCP's clusters that match `query`, problems first. Empty if there is nothing to show. */
export function renderClusterListings(listings: readonly OcpListing[], query: string): KnownBlock[] {
  const unreadableFirst = sortBy(listings, (listing) => Number('clusters' in listing));
  const lines = unreadableFirst.flatMap((listing) => formatListing(listing, query.toLowerCase()));
  return buildSections(lines, { maxBlocks: 20 });
}

function formatListing(listing: OcpListing, query: string): string[] {
  if ('unreadable' in listing) return [`${SEVERITY_ICONS.warning} ${formatFailure(listing.unreadable)}`];
  const matches = (cluster: ClusterSummary) =>
    !isMovedOut(cluster) && `${cluster.ocp} ${getClusterKey(cluster)}`.toLowerCase().includes(query);
  const rank = ({ status }: ClusterSummary) => Number(status === 'RUNNING');
  const lines = listing.clusters
    .filter(matches)
    .sort((a, b) => rank(a) - rank(b) || naturalCollator.compare(a.name, b.name))
    .map(formatClusterLine);
  return lines.length === 0
    ? []
    : [`*OCP ${listing.ocp}* · ${formatCount(lines.length, 'cluster')}`, ...lines];
}

/** Most clusters are running primaries, so only the exceptions are labeled. */
function formatClusterLine(cluster: ClusterSummary): string {
  const name = formatCode(getClusterKey(cluster));
  return compact([
    cluster.status === 'RUNNING'
      ? name
      : `${SEVERITY_ICONS.warning} ${name} · ${formatOcpConstant(cluster.status)}`,
    cluster.type !== 'PRIMARY' && formatOcpConstant(cluster.type),
  ]).join(' · ');
}

/** Renders `/moveout list` from the blocks of the open follow-ups and of {@link renderClusterListings}. */
export function renderClusterList(
  followUps: readonly KnownBlock[],
  listings: readonly KnownBlock[],
): MessageContent {
  const clusters = listings.length > 0 ? listings : [buildSection('No OCP lists any clusters.')];
  return { text: 'Clusters by OCP', blocks: [...followUps, ...clusters] };
}

/** Renders `/moveout doctor`: failed checks with their fixes, warnings, notes, skipped checks, then those that passed. */
export function renderDoctorReport(results: readonly CheckResult[]): MessageContent {
  const { failed, warnings, passed, skipped } = groupResults(results);
  const formatResult = (prefix: string, { name, message }: CheckResult) =>
    message === undefined ? [] : `${prefix} *${name}*: ${escapeText(message, 2_000)}`;
  const iconWithoutFailures = warnings.length === 0 ? PHASE_ICONS.completed : SEVERITY_ICONS.warning;
  const icon = failed.length === 0 ? iconWithoutFailures : SEVERITY_ICONS.error;
  return buildMessage(`${icon} ${summarizeChecks(results)}`, [
    ...failed.flatMap((result) => formatResult(SEVERITY_ICONS.error, result)),
    ...warnings.flatMap((result) => formatResult(SEVERITY_ICONS.warning, result)),
    ...passed.flatMap((result) => formatResult('💡', result)),
    ...(skipped.length === 0 ? [] : [`Not checked: ${skipped.map(({ name }) => name).join(', ')}`]),
    ...(passed.length === 0 ? [] : [`✓ Passed: ${passed.map(({ name }) => name).join(', ')}`]),
  ]);
}

export function renderHelp(): MessageContent {
  const lines = Object.entries(SUBCOMMAND_HELP).map(
    ([name, { usage, description }]) => `\`${compact(['/moveout', name, usage]).join(' ')}\`: ${description}`,
  );
  return buildMessage('Moveout migrates OceanBase clusters between OCPs, with approval.', [
    '`/moveout [cluster]`: Request a migration. Separate several clusters with spaces.',
    ...lines,
  ]);
}
