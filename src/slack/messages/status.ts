/** The lines of the card: how a request stands, where its clusters are, and what is at risk. Thread and lists use them, too. */

import { listBlockedIndexes } from '../../domain/actions/available-actions.ts';
import { findOcpRecord } from '../../domain/follow-up/ocp-record.ts';
import { isCredentialFailure } from '../../domain/migration/failure.ts';
import type { Migration } from '../../domain/migration/history.ts';
import {
  hasSucceeded,
  hasUnmanagedCluster,
  isPending,
  isReadyToStart,
} from '../../domain/migration/migration.ts';
import { formatClockWarning, WARNING_MESSAGES } from '../../domain/migration/stall-reasons.ts';
import { isCanaryPending } from '../../domain/request/canary.ts';
import { MAX_START_DELAY_MS } from '../../domain/request/deadlines.ts';
import type { ClusterSpec } from '../../domain/request/events.ts';
import { findActiveMigration, hasEnded, type MigrationRequest } from '../../domain/request/request.ts';
import { selectNextMigration } from '../../domain/request/sequencing.ts';
import { getNextStartTime } from '../../domain/schedule/start-time.ts';
import type { MigrationWarning } from '../../engine/migration/warnings.ts';
import { lowercaseFirstWord } from '../../lib/text.ts';
import { compact, escapeText, formatMention } from '../blocks/mrkdwn.ts';
import { formatFollowUpSummary } from '../follow-up/messages.ts';
import {
  formatClusterNames,
  formatHostCount,
  formatMigrationName,
  formatOcpByRole,
  formatOcpName,
  formatRoute,
} from './names.ts';
import {
  formatCurrentLocation,
  formatGroupedLines,
  formatMigratedCount,
  formatRequestOutcome,
  isAtDestination,
} from './outcome.ts';
import type { RenderContext } from './render-context.ts';
import {
  formatStall,
  formatStallReason,
  formatStallRemedy,
  formatUnmanaged,
  listUnmanagedClusters,
} from './stall.ts';
import {
  estimateRequestSchedule,
  formatDayAndTime,
  formatEstimatedEnd,
  formatNight,
  formatTime,
} from './time.ts';

/** Texts of one line. The headline tells everything that matters by itself; `lines`: why, and what to do; `more`: where the clusters are, and what is at risk. */
export function formatRequestStatus(request: MigrationRequest, about: RenderContext) {
  const { spec, migrations, isApproved } = request;
  const { icon: mark, texts } = formatCurrentState(request, about);
  const held = listBlockedIndexes(request).flatMap((at) => migrations[at] ?? []);
  const heldTexts = formatGroupedLines(spec, held, (part) => formatBlockedMigration(request, part, about));
  const [headline = '', ...lines] = [...texts, ...heldTexts];
  const isRow = migrations.length > 1 && isApproved && !hasEnded(request);
  const risks = [
    ...formatKnownRisks(request, about),
    ...listPersistentWarnings(request, about).map((one) => formatWarning(request, one, about)),
    ...formatFollowUpSummary(request, about),
  ];
  const more = [...(isRow ? formatSequenceLines(request, about) : []), ...risks.map((text) => `⚠ ${text}`)];
  const hasInternalError = about.warnings?.(request).some(({ kind }) => kind === 'internal-error');
  return { icon: hasInternalError && mark === '▶' ? '⚠' : mark, headline, lines, details: more };
}

/** Where the clusters of a request are, and why some are not where it should take them. */
function formatSequenceLines(request: MigrationRequest, about: RenderContext): string[] {
  const { spec, migrations } = request;
  const hasMovedAgain = (part: Migration) => hasSucceeded(part) && !isAtDestination(request, part, about);
  const others = migrations.filter((part) => isAbandonedWithReason(part) || hasMovedAgain(part));
  return compact([
    formatOverviewLine(request, about),
    isCanaryPending(request) && migrations.some(isPending) && CANARY_NOTICE,
    ...formatGroupedLines(spec, others, (part) => formatCurrentLocation(request, part, about)),
  ]);
}

/** An OCP does not answer. The headline of the card says so at once; the thread mentions people only if that lasts. */
const isUnreachableWarning = ({ kind }: MigrationWarning) =>
  kind === 'unmanaged' || kind === 'ocp-unreachable';

/** The part stays in its OCP because it could not begin, not because a person has decided that. */
const isAbandonedWithReason = ({ outcome, history }: Migration) =>
  outcome === 'not-migrated' && history.reason !== undefined;

export function listPersistentWarnings(
  request: MigrationRequest,
  { warnings }: RenderContext,
): readonly MigrationWarning[] {
  return warnings?.(request).filter((one) => !isUnreachableWarning(one)) ?? [];
}

function formatCurrentState(
  request: MigrationRequest,
  about: RenderContext,
): { readonly icon: string; readonly texts: string[] } {
  if (hasEnded(request)) return formatRequestOutcome(request, about);
  const next = selectNextMigration(request);
  const part = findActiveMigration(request);
  if (next === 'approval') return { icon: '⏳', texts: [formatApprovalQuestion(request)] };
  if (part?.stallReason !== undefined) return formatStall(request, part, about);
  if (next === 'Continue') return { icon: '⏸', texts: [formatPause(request, about)] };
  // No text here: `describe` adds one for each part that could not begin.
  if (next === 'people') return { icon: '❌', texts: [] };
  const silence = about.warnings?.(request).find(isUnreachableWarning);
  if (silence !== undefined) return { icon: '⚠', texts: [formatWarning(request, silence, about)] };
  if (part?.destination === 'source') {
    const [name, ocp] = [
      formatMigrationName(request.spec, part.clusterSpecs),
      formatOcpName(request.spec.source),
    ];
    const isOut = part.history.movedOutAt !== undefined;
    const text = isOut ? `${name} moves back to ${ocp}` : `${ocp} undoes the move of ${name}`;
    return { icon: '▶', texts: [text] };
  }
  const begin = part === undefined ? getNextStartTime(request, about.now, about.times) : 'never';
  if (begin === 'never' || begin <= about.now)
    return { icon: '▶', texts: [formatMigrationHeadline(request)] };
  const lead = request.migrations.some(({ outcome }) => outcome !== undefined) ? ', the next one' : '';
  return {
    icon: '🕙',
    texts: [formatMigrationHeadline(request, `${lead} on ${formatDayAndTime(begin, about)}`)],
  };
}

/** `The database prices runs, but no OCP has watched it since 13:48: OCP sh does not answer. Moveout tries again.` */
export function formatWarning(
  request: MigrationRequest,
  { kind, migrationIndex: at, detail: why }: MigrationWarning,
  about: RenderContext,
): string {
  const { spec, migrations } = request;
  const part = migrations[at];
  const ocp = formatOcpByRole(
    spec,
    part === undefined || part.operation.kind === 'none' ? 'target' : part.operation.intent.ocp,
  );
  const text = WARNING_MESSAGES[kind].says({ ocp, host: '', why: escapeText(why, 800) });
  if (part === undefined) return text;
  const isUnmanaged =
    kind === 'internal-error' &&
    hasUnmanagedCluster(part) &&
    listUnmanagedClusters(request, part, about).length > 0;
  if (kind !== 'unmanaged' && !isUnmanaged) return text;
  const since = formatTime(part.history.movedOutAt ?? about.now, about);
  return `${formatUnmanaged(request, part, about, 'has watched')} since ${since}: ${text}`;
}

function formatApprovalQuestion({ spec }: MigrationRequest): string {
  const [only = [], ...others] = spec.migrations;
  const all = spec.migrations.flat();
  const many = `${all.length} clusters, ${formatHostCount(all)},`;
  return `Move ${others.length > 0 ? many : formatMigrationName(spec, only)} ${formatRoute(spec)}?`;
}

export function formatMigrationHeadline({ spec }: MigrationRequest, when = ''): string {
  const [only = [], ...others] = spec.migrations;
  const isOne = others.length === 0;
  const who = isOne
    ? `${formatMigrationName(spec, only)} moves`
    : `${spec.migrations.flat().length} clusters move`;
  return `${who} ${formatRoute(spec)}${when}`;
}

/** What the next cluster would meet in the new OCP, as others have. */
export function formatKnownRisks(request: MigrationRequest, { ocpRecords = [] }: RenderContext): string[] {
  const { spec, migrations } = request;
  const next = migrations.find(
    (part) => isPending(part) && part.clusterSpecs.some(({ addsHosts }) => addsHosts),
  );
  const failedFor = findOcpRecord(ocpRecords, spec.target)?.clockCheckFailedFor;
  const stopped = findActiveMigration(request);
  // The card says already why that one has stopped.
  const isSaid = stopped?.stallReason !== undefined && stopped.history.stall?.failure?.kind === 'clock-skew';
  if (next === undefined || failedFor === undefined || isSaid) return [];
  return [
    escapeText(
      formatClockWarning(formatOcpName(spec.target), failedFor, formatMigrationName(spec, next.clusterSpecs)),
      600,
    ),
  ];
}

export function listWaitingClusters({ migrations }: MigrationRequest): readonly ClusterSpec[] {
  return migrations.filter(isPending).flatMap(({ clusterSpecs }) => clusterSpecs);
}

export const CANARY_NOTICE = 'After the first one the others wait until somebody presses Continue.';

/** `39 clusters wait`; empty if none does. */
function formatWaitingClusters(request: MigrationRequest): string {
  const waiting = listWaitingClusters(request);
  if (waiting.length === 0) return '';
  return `${formatClusterNames(request.spec, waiting)} ${waiting.length === 1 ? 'waits' : 'wait'}`;
}

export function formatWaitingNotice(request: MigrationRequest): string {
  const wait = formatWaitingClusters(request);
  return wait && `${wait} until somebody presses Continue.`;
}

/** `last`: the part after which the others wait, if that is the reason. */
export function formatPause(
  request: MigrationRequest,
  about: RenderContext,
  last = request.migrations[request.paused?.migration ?? -1],
): string {
  if (last === undefined)
    return `${formatPauseReason(request, about)} ${formatWaitingNotice(request)}`.trim();
  const end = `${formatMigrationName(request.spec, last.clusterSpecs)} ${formatCurrentLocation(request, last, about)}`;
  // The first one has gone alone.
  if (hasSucceeded(last)) return `${end} Look at it, then press Continue: ${formatWaitingClusters(request)}.`;
  return `${end} ${formatWaitingNotice(request)}`.trim();
}

function formatPauseReason({ paused }: MigrationRequest, about: RenderContext): string {
  const { by = '', at = '', downSince } = paused ?? {};
  if (by !== 'moveout') return `${formatMention(by)} has paused the move.`;
  const when = downSince && ` from ${formatTime(downSince, about)} to ${formatTime(at, about)}`;
  return `Paused: Moveout was away${when ?? ''}, or its data are an old copy.`;
}

/** `stays in OCP hz for now: another task works on it there.` The other parts go on. */
export function formatBlockedMigration(
  request: MigrationRequest,
  part: Migration,
  about: RenderContext,
): string {
  const { spec } = request;
  const { stall } = part.history;
  const why = lowercaseFirstWord(formatStallReason(request, part));
  const until = new Date(Date.parse(stall?.at ?? '') + MAX_START_DELAY_MS);
  // Waiting rarely fixes a wrong password or SSH credential, so the card points to Retry, which asks for another one.
  const isLeftToPeople = part.stallReason === 'unreachable' || isCredentialFailure(stall?.failure);
  const next = isLeftToPeople
    ? `${formatStallRemedy(request, part)}.`
    : `Moveout tries again until ${formatTime(until, about)}.`;
  return `stays in ${formatOcpName(spec.source)} for now: ${why} ${next}`;
}

/** `11 of 40 are in OCP sh · Now: loans, since 02:31 · Tonight: 7 more · Done on Thursday about 01:20`. View Task has the names of those that have arrived. */
function formatOverviewLine(request: MigrationRequest, about: RenderContext): string {
  const { spec, migrations } = request;
  const now = findActiveMigration(request);
  const named = (label: string, isMeant: (part: Migration) => boolean) => {
    const moves = migrations.filter(isMeant).flatMap((part) => part.clusterSpecs);
    return moves.length > 0 && `${label}: ${formatClusterNames(spec, moves)}`;
  };
  const since = formatTime(now?.history.startedAt ?? about.now, about);
  const isBehind = ({ outcome }: Migration) => outcome === 'not-migrated' || outcome === 'rolled-back';
  // Those that have stopped, or stay for a reason, have a line of their own.
  return compact([
    formatMigratedCount(request, about),
    now !== undefined &&
      !now.stallReason &&
      `Now: ${formatMigrationName(spec, now.clusterSpecs)}, since ${since}`,
    named('By hand', (part) => part.outcome === 'handed-off' && !isAtDestination(request, part, about)),
    named(`Stays in ${formatOcpName(spec.source)}`, (part) => isBehind(part) && !isAbandonedWithReason(part)),
    ...formatUpcoming(request, about, (label) => named(label, isReadyToStart)),
  ]).join(' · ');
}

/** What follows, and when all is done. `waiting`: the names of those that wait, behind a label. */
function formatUpcoming(
  request: MigrationRequest,
  about: RenderContext,
  waiting: (label: string) => string | false,
) {
  const { isPaused } = request;
  const now = findActiveMigration(request);
  const isTrouble = now?.destination === 'source' || (about.warnings?.(request) ?? []).length > 0;
  const isHeld =
    isPaused || isCanaryPending(request) || isTrouble || typeof selectNextMigration(request) !== 'number';
  const plan = estimateRequestSchedule(request, about);
  const [night, ...others] = plan?.nights ?? [];
  const end = plan && `Done ${formatEstimatedEnd(plan.end, about)}${isHeld ? ' at the earliest' : ''}`;
  // Another line says who waits.
  if (isCanaryPending(request) || (isPaused && now === undefined)) return [end];
  if (isHeld || night === undefined || others.length === 0) return [waiting(isHeld ? 'Waits' : 'Then'), end];
  const more = night.clusters - (now?.clusterSpecs.length ?? 0);
  return [more > 0 && `${formatNight(night.begin, about)}: ${more} more`, end];
}
