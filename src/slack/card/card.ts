import { listLinkedProxies } from '../../domain/cluster/cluster-plan.ts';
import { getApprovalDeadline } from '../../domain/request/deadlines.ts';
import type { ClusterSpec, RequestSpec } from '../../domain/request/events.ts';
import { countMissingApprovals, hasEnded, type MigrationRequest } from '../../domain/request/request.ts';
import { mayMissOffPeak } from '../../domain/schedule/start-time.ts';
import type { EngineContext } from '../../engine/context.ts';
import { formatSortedList } from '../../lib/text.ts';
import { buildContextBlock, buildSections, type MessageContent, pluralize } from '../blocks/builders.ts';
import { compact, escapeText, formatMention } from '../blocks/mrkdwn.ts';
import { formatClusterWarning } from '../messages/findings.ts';
import {
  formatClusterKey,
  formatClusterNames,
  formatHostCount,
  formatMigrationName,
  MAX_LISTED_NAMES,
} from '../messages/names.ts';
import { formatExcludedClusters } from '../messages/outcome.ts';
import type { RenderContext } from '../messages/render-context.ts';
import { formatRequestStatus } from '../messages/status.ts';
import { formatDayAndTime, OUTSIDE_OFF_PEAK_WARNING } from '../messages/time.ts';
import { renderCardButtons } from './buttons.ts';
import { formatStartTime } from './confirmations.ts';

interface CardContext extends RenderContext {
  readonly schedulePolicy: EngineContext['schedulePolicy'];
  /** A notice that no real cluster is affected, as in practice mode. */
  readonly notice?: string | undefined;
  /** Set if the card is shown to only one user, possibly outside the channel. */
  readonly isPrivate?: true;
}

/** Renders a request's card. While approval is pending, it includes the spec. */
export function renderCard(request: MigrationRequest, context: CardContext): MessageContent {
  const { icon, headline, lines, details } = formatRequestStatus(request, context);
  const { spec, id } = request;
  const awaitsApproval = !request.isApproved && !hasEnded(request);
  const body = [...(awaitsApproval ? formatSpecLines(spec, MAX_LISTED_NAMES) : []), ...lines, ...details];
  const title = `${icon} ${body.length > 0 ? `*${headline}*` : headline}`;
  const footer = awaitsApproval ? formatApprovalStatus(request, context) : formatReasonAndApprovers(request);
  return {
    text: title,
    blocks: [
      ...buildSections([title, ...body], { maxBlocks: 10 }),
      renderCardButtons(request, context),
      buildContextBlock([...footer, id].join(' · ')),
    ],
  };
}

const NO_OTHER_CLUSTERS = { migrations: [], excluded: [] };

/** Formats the spec for approvers. The cluster list is omitted above `maxNames` migrations. */
export function formatSpecLines(spec: RequestSpec, maxNames = Number.POSITIVE_INFINITY): string[] {
  const { migrations, excluded, requester, reason, hours, start } = spec;
  const clusters = migrations.flat();
  const isBatch = migrations.length > 1;
  const isNamed = clusters.length + excluded.length > 1;
  const formatFacts = (clusterSpec: ClusterSpec) =>
    compact([
      isNamed && formatClusterKey(clusterSpec),
      escapeText(`${clusterSpec.type}, ${clusterSpec.status}`, 40),
      formatHostCount([clusterSpec]),
    ]).join(' · ');
  const formatName = (migration: readonly ClusterSpec[]) =>
    formatMigrationName(NO_OTHER_CLUSTERS, migration).replace(' with ', ', with its standby ');
  const summary = compact([
    `${formatMention(requester)} asks`,
    !isBatch && clusters.toReversed().map(formatFacts).join('\n'),
    clusters.every(({ status }) => status === 'RUNNING') &&
      (clusters.length === 1 ? 'the database keeps running' : 'the databases keep running'),
  ]);
  return compact([
    `> ${escapeText(reason, 600)}`,
    summary.join(' · '),
    isBatch && migrations.length <= maxNames && migrations.map(formatName).join(' · '),
    ...formatExcludedClusters(spec),
    formatProxyWarning(spec),
    mayMissOffPeak(start, hours?.offPeak) && OUTSIDE_OFF_PEAK_WARNING,
    ...formatPreflightWarnings(spec),
  ]);
}

/** Formats the spec's preflight warnings, each once, with the clusters that it affects. */
export function formatPreflightWarnings(spec: RequestSpec): string[] {
  const clusterSpecs = spec.migrations.flat();
  return [...new Set(clusterSpecs.flatMap(({ warnings }) => warnings.map(formatClusterWarning)))].map(
    (text) => {
      const affected = clusterSpecs.filter(({ warnings }) =>
        warnings.map(formatClusterWarning).includes(text),
      );
      return `⚠ ${clusterSpecs.length === 1 ? '' : `${formatClusterNames(spec, affected)}: `}${text}`;
    },
  );
}

/** `Change 4900 · asked by Ada, approved by Grace` */
function formatReasonAndApprovers({ spec, approvals }: MigrationRequest): string[] {
  const approvers = approvals.map((approval) => formatMention(approval.user)).join(', ');
  const approvedBy = approvers === '' ? '' : `, approved by ${approvers}`;
  return [escapeText(spec.reason, 100), `asked by ${formatMention(spec.requester)}${approvedBy}`];
}

function formatProxyWarning({ migrations, keepClusterInfo }: RequestSpec): string | undefined {
  const names = listLinkedProxies(migrations.flat()) ?? ['OBProxies'];
  if (keepClusterInfo === true || names.length === 0) return undefined;
  const proxyNames = escapeText(formatSortedList(names), 200);
  return `⚠ Applications behind ${proxyNames} may lose the database, unless that was moved out first.`;
}

function formatApprovalStatus(request: MigrationRequest, context: CardContext): string[] {
  const { spec, requestedAt } = request;
  const startTime = formatStartTime(request, context);
  const when = startTime === 'now' ? 'starts when approved' : `starts ${startTime}`;
  const deadline = getApprovalDeadline(
    new Date(requestedAt),
    spec.start,
    context.schedulePolicy.approvalTtlMs,
  );
  return compact([
    spec.migrations.length > 1 ? `one after another, ${when}` : when,
    `open until ${formatDayAndTime(deadline, context)}`,
    spec.requiredApprovals > 1 && `${pluralize(countMissingApprovals(request), 'more approval')} needed`,
    context.notice && escapeText(context.notice, 300),
  ]);
}
