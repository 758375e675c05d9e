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
  buildSections as packed,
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

export function renderCard(request: MigrationRequest, shown: CardContext): MessageContent {
  const { icon: mark, headline, lines, details: more } = formatRequestStatus(request, shown);
  const { spec, id } = request;
  const isQuestion = !request.isApproved && !hasEnded(request);
  const rest = [...(isQuestion ? formatSpecLines(spec, MAX_LISTED_NAMES) : []), ...lines, ...more];
  const title = `${mark} ${rest.length > 0 ? `*${headline}*` : headline}`;
  const small = isQuestion ? formatApprovalStatus(request, shown) : formatReasonAndApprovers(request);
  return {
    text: title,
    blocks: [
      ...packed([title, ...rest], { maxBlocks: 10 }),
      renderCardButtons(request, shown),
      buildContextBlock([...small, id].join(' · ')),
    ],
  };
}

const NO_OTHER_CLUSTERS = { migrations: [], excluded: [] };

/**
 * What people approve. Each cluster has its number here: the OCP may have another cluster with the same name.
 * If there are more than `most`, their names are behind Details and Approve.
 */
export function formatSpecLines(spec: RequestSpec, most = Number.POSITIVE_INFINITY): string[] {
  const { migrations, excluded, requester, reason, hours, start } = spec;
  const all = migrations.flat();
  const isRow = migrations.length > 1;
  const isNamed = all.length + excluded.length > 1;
  const factsOf = (move: ClusterSpec) =>
    compact([
      isNamed && formatClusterKey(move),
      escapeText(`${move.type}, ${move.status}`, 40),
      formatHostCount([move]),
    ]).join(' · ');
  const nameOf = (part: readonly ClusterSpec[]) =>
    formatMigrationName(NO_OTHER_CLUSTERS, part).replace(' with ', ', with its standby ');
  const who = compact([
    `${formatMention(requester)} asks`,
    !isRow && all.toReversed().map(factsOf).join('\n'),
    all.every(({ status }) => status === 'RUNNING') &&
      (all.length === 1 ? 'the database keeps running' : 'the databases keep running'),
  ]);
  return compact([
    `> ${escapeText(reason, 600)}`,
    who.join(' · '),
    isRow && migrations.length <= most && migrations.map(nameOf).join(' · '),
    ...formatExcludedClusters(spec),
    formatProxyWarning(spec),
    mayMissOffPeak(start, hours?.offPeak) && OUTSIDE_OFF_PEAK_WARNING,
    ...formatPreflightWarnings(spec),
  ]);
}

/** Requester and approvers read the same ones. */
export function formatPreflightWarnings(spec: RequestSpec): string[] {
  const moves = spec.migrations.flat();
  return [...new Set(moves.flatMap(({ warnings }) => warnings))].map((text) => {
    const those = moves.filter(({ warnings }) => warnings.includes(text));
    return `⚠ ${moves.length === 1 ? '' : `${formatClusterNames(spec, those)}: `}${escapeText(text, 1_000)}`;
  });
}

/** `Change 4900 · asked by Ada, approved by Grace` */
function formatReasonAndApprovers({ spec, approvals }: MigrationRequest): string[] {
  const people = approvals.map((approval) => formatMention(approval.user)).join(', ');
  const by = people === '' ? '' : `, approved by ${people}`;
  return [escapeText(spec.reason, 100), `asked by ${formatMention(spec.requester)}${by}`];
}

function formatProxyWarning({ migrations, keepClusterInfo }: RequestSpec): string | undefined {
  const names = listLinkedProxies(migrations.flat()) ?? ['OBProxies'];
  if (keepClusterInfo === true || names.length === 0) return undefined;
  const which = escapeText(formatSortedList(names), 200);
  return `⚠ Applications behind ${which} may lose the database, unless that was moved out first.`;
}

function formatApprovalStatus(request: MigrationRequest, shown: CardContext): string[] {
  const { spec, requestedAt } = request;
  const begin = formatStartTime(request, shown);
  const when = begin === 'now' ? 'starts when approved' : `starts ${begin}`;
  const closes = getApprovalDeadline(new Date(requestedAt), spec.start, shown.times.approvalTtlMs);
  return compact([
    spec.migrations.length > 1 ? `one after another, ${when}` : when,
    `open until ${formatDayAndTime(closes, shown)}`,
    spec.requiredApprovals > 1 && `${pluralize(countMissingApprovals(request), 'more approval')} needed`,
    shown.notice && escapeText(shown.notice, 300),
  ]);
}

/** The candidates for the green button, which is what most people need now. The first one that is offered gets it. */
function listPrimaryActions(moving: Migration | undefined): readonly ActionKind[] {
  if (moving === undefined) return ['approve', 'resume', 'retry-blocked'];
  // A button that overrides a check is never green.
  if (isStalledOnHosts(moving)) return [];
  const reason = moving.stallReason === undefined ? undefined : getStallMessage(moving);
  return reason === undefined || reason.lasts ? [] : [reason.green ?? 'retry', 'retry'];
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
function renderCardButtons(request: MigrationRequest, about: CardContext): ActionsBlock {
  const { migrations } = request;
  const at = findActiveMigrationIndex(request) ?? -1;
  const moving = migrations[at];
  const isOver = hasEnded(request);
  const hasTask = migrations.some(({ history }) => history.task !== undefined);
  const all = compact<CardAction>([
    hasTask && 'task',
    ...getAvailableActions(request, about.getRuntime?.(request, at).locations),
    isOver &&
      listOpenFollowUps(request, about).some(({ followUp: need }) => need.kind === 'unmanaged') &&
      'mark-taken-over',
    isOver && listUnmigratedClusters(request, about).length > 0 && 'request-again',
    isOver && getRequestStartTime(request) !== undefined && 'summary',
    'details',
  ]).filter((action) => !about.isPrivate || !APPROVAL_ACTIONS.includes(action));
  const green = listPrimaryActions(moving).find((kind) => all.includes(kind));
  const others = all.filter((kind) => kind !== green);
  const isCalm = green === undefined && moving?.stallReason === undefined && !isOver;
  const calm: CardAction = moving === undefined && !hasTask ? 'cancel' : 'task';
  const beside = isStalledOnHosts(moving) ? ['retry'] : SECONDARY_ACTIONS;
  const shown = isCalm ? [calm] : others.filter((kind) => beside.includes(kind));
  const rest = others.filter((kind) => !shown.includes(kind));
  const least = LOW_PRIORITY_ACTIONS.filter((kind) => rest.includes(kind)).slice(
    0,
    Math.max(0, rest.length - MAX_MENU_ITEMS),
  );
  const menu = rest.filter((kind) => !least.includes(kind)).slice(0, MAX_MENU_ITEMS);
  const label = (action: CardAction) => formatButtonLabel(action, request, about);
  const cardButton = (action: CardAction, look = {}) =>
    buildButton(label(action), toCardActionId(action), encodeButtonValue(request, action), look);
  const options = menu.map((action) => buildOption(label(action), encodeButtonValue(request, action)));
  const overflow = { type: 'overflow' as const, action_id: 'card.menu', options };
  // With an id of its own an open menu stays open when the card is edited.
  const elements = [
    green && cardButton(green, { style: 'primary' }),
    ...shown.map((action) => cardButton(action)),
    overflow,
  ];
  return { type: 'actions', block_id: 'card.row', elements: compact(elements) };
}
