/** The bot's message about a request: a question while it waits, then one line, and what is at risk. */
import type { ActionsBlock } from '@slack/types';
import { type ActionKind, getAvailableActions } from '../../domain/actions/available-actions.ts';
import { listLinkedProxies } from '../../domain/cluster/cluster-plan.ts';
import type { Migration } from '../../domain/migration/history.ts';
import { isStalledOnHosts } from '../../domain/migration/migration.ts';
import { getStallMessage } from '../../domain/migration/stall-reasons.ts';
import { getApprovalDeadline } from '../../domain/request/deadlines.ts';
import type { ClusterSpec, RequestSpec } from '../../domain/request/events.ts';
import {
  countMissingApprovals,
  findActiveMigrationIndex,
  hasEnded,
  type MigrationRequest,
} from '../../domain/request/request.ts';
import { mayMissOffPeak } from '../../domain/schedule/start-time.ts';
import type { EngineContext } from '../../engine/context.ts';
import { formatSortedList } from '../../lib/text.ts';
import {
  buildButton,
  buildContextBlock,
  buildOption,
  type MessageContent,
  buildSections,
  pluralize,
} from '../blocks/builders.ts';
import { compact, escapeText, formatMention } from '../blocks/mrkdwn.ts';
import { listOpenFollowUps } from '../follow-up/messages.ts';
import {
  formatClusterKey,
  formatClusterNames,
  formatHostCount,
  formatMigrationName,
  MAX_LISTED_NAMES,
} from '../messages/names.ts';
import { formatExcludedClusters, getRequestStartTime, listUnmigratedClusters } from '../messages/outcome.ts';
import type { RenderContext } from '../messages/render-context.ts';
import { formatRequestStatus } from '../messages/status.ts';
import { formatDayAndTime, OUTSIDE_OFF_PEAK_WARNING } from '../messages/time.ts';
import type { CardAction } from '../wire-ids.ts';
import { encodeButtonValue, formatButtonLabel, toCardActionId } from './buttons.ts';
import { formatStartTime } from './confirmations.ts';

interface CardContext extends RenderContext {
  readonly times: EngineContext['schedulePolicy'];
  /** A sentence when no real cluster is touched. */
  readonly notice?: string | undefined;
  /** Shown to one person, outside of the channel perhaps. */
  readonly isPrivate?: true;
}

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

/**
 * What people approve. Each cluster has its number here: the OCP may have another cluster with the same name.
 * If there are more than `most`, their names are behind Details and Approve.
 */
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

/** Requester and approvers read the same ones. */
export function formatPreflightWarnings(spec: RequestSpec): string[] {
  const clusterSpecs = spec.migrations.flat();
  return [...new Set(clusterSpecs.flatMap(({ warnings }) => warnings))].map((text) => {
    const affected = clusterSpecs.filter(({ warnings }) => warnings.includes(text));
    return `⚠ ${clusterSpecs.length === 1 ? '' : `${formatClusterNames(spec, affected)}: `}${escapeText(text, 1_000)}`;
  });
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
  const deadline = getApprovalDeadline(new Date(requestedAt), spec.start, context.times.approvalTtlMs);
  return compact([
    spec.migrations.length > 1 ? `one after another, ${when}` : when,
    `open until ${formatDayAndTime(deadline, context)}`,
    spec.requiredApprovals > 1 && `${pluralize(countMissingApprovals(request), 'more approval')} needed`,
    context.notice && escapeText(context.notice, 300),
  ]);
}

/** The candidates for the green button, which is what most people need now. The first one that is offered gets it. */
function listPrimaryActions(migration: Migration | undefined): readonly ActionKind[] {
  if (migration === undefined) return ['approve', 'resume', 'retry-blocked'];
  // A button that overrides a check is never green.
  if (isStalledOnHosts(migration)) return [];
  const stallMessage = migration.stallReason === undefined ? undefined : getStallMessage(migration);
  return stallMessage === undefined || stallMessage.lasts ? [] : [stallMessage.green ?? 'retry', 'retry'];
}

const APPROVAL_ACTIONS: readonly CardAction[] = ['approve', 'reject'];
const SECONDARY_ACTIONS: readonly CardAction[] = [
  'reject',
  'roll-back',
  'roll-forward',
  'mark-taken-over',
  'request-again',
  'summary',
];
/** Slack allows five entries. */
const MAX_MENU_ITEMS = 5;
/** Left out, in this order, where there are more. */
const LOW_PRIORITY_ACTIONS: readonly CardAction[] = ['details', 'pause', 'skip'];

/** What is possible: domain/actions/available-actions.ts. People vote in the channel alone, where they see what was said. */
function renderCardButtons(request: MigrationRequest, context: CardContext): ActionsBlock {
  const { migrations } = request;
  const index = findActiveMigrationIndex(request) ?? -1;
  const migration = migrations[index];
  const isEnded = hasEnded(request);
  const hasTask = migrations.some(({ history }) => history.task !== undefined);
  const actions = compact<CardAction>([
    hasTask && 'task',
    ...getAvailableActions(request, context.getRuntime?.(request, index).locations),
    isEnded &&
      listOpenFollowUps(request, context).some(({ followUp }) => followUp.kind === 'unmanaged') &&
      'mark-taken-over',
    isEnded && listUnmigratedClusters(request, context).length > 0 && 'request-again',
    isEnded && getRequestStartTime(request) !== undefined && 'summary',
    'details',
  ]).filter((action) => !context.isPrivate || !APPROVAL_ACTIONS.includes(action));
  const primary = listPrimaryActions(migration).find((kind) => actions.includes(kind));
  const others = actions.filter((kind) => kind !== primary);
  const isRoutine = primary === undefined && migration?.stallReason === undefined && !isEnded;
  const routineAction: CardAction = migration === undefined && !hasTask ? 'cancel' : 'task';
  const secondaryCandidates = isStalledOnHosts(migration) ? ['retry'] : SECONDARY_ACTIONS;
  const secondary = isRoutine ? [routineAction] : others.filter((kind) => secondaryCandidates.includes(kind));
  const remaining = others.filter((kind) => !secondary.includes(kind));
  const omitted = LOW_PRIORITY_ACTIONS.filter((kind) => remaining.includes(kind)).slice(
    0,
    Math.max(0, remaining.length - MAX_MENU_ITEMS),
  );
  const menu = remaining.filter((kind) => !omitted.includes(kind)).slice(0, MAX_MENU_ITEMS);
  const formatLabel = (action: CardAction) => formatButtonLabel(action, request, context);
  const renderButton = (action: CardAction, appearance = {}) =>
    buildButton(formatLabel(action), toCardActionId(action), encodeButtonValue(request, action), appearance);
  const options = menu.map((action) => buildOption(formatLabel(action), encodeButtonValue(request, action)));
  const overflow = { type: 'overflow' as const, action_id: 'card.menu', options };
  // With an id of its own an open menu stays open when the card is edited.
  const elements = [
    primary && renderButton(primary, { style: 'primary' }),
    ...secondary.map((action) => renderButton(action)),
    overflow,
  ];
  return { type: 'actions', block_id: 'card.row', elements: compact(elements) };
}
