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
export function formatRequestStatus(request: MigrationRequest, context: RenderContext) {
  const { spec, migrations, isApproved } = request;
  const { icon, texts } = formatCurrentState(request, context);
  const blocked = listBlockedIndexes(request).flatMap((index) => migrations[index] ?? []);
  const blockedLines = formatGroupedLines(spec, blocked, (migration) =>
    formatBlockedMigration(request, migration, context),
  );
  const [headline = '', ...lines] = [...texts, ...blockedLines];
  const isBatch = migrations.length > 1 && isApproved && !hasEnded(request);
  const risks = [
    ...formatKnownRisks(request, context),
    ...listPersistentWarnings(request, context).map((warning) => formatWarning(request, warning, context)),
    ...formatFollowUpSummary(request, context),
  ];
  const details = [
    ...(isBatch ? formatSequenceLines(request, context) : []),
    ...risks.map((text) => `⚠ ${text}`),
  ];
  const hasInternalError = context.warnings?.(request).some(({ kind }) => kind === 'internal-error');
  return { icon: hasInternalError && icon === '▶' ? '⚠' : icon, headline, lines, details };
}

/** Where the clusters of a request are, and why some are not where it should take them. */
function formatSequenceLines(request: MigrationRequest, context: RenderContext): string[] {
  const { spec, migrations } = request;
  const hasMovedAgain = (migration: Migration) =>
    hasSucceeded(migration) && !isAtDestination(request, migration, context);
  const others = migrations.filter(
    (migration) => isAbandonedWithReason(migration) || hasMovedAgain(migration),
  );
  return compact([
    formatOverviewLine(request, context),
    isCanaryPending(request) && migrations.some(isPending) && CANARY_NOTICE,
    ...formatGroupedLines(spec, others, (migration) => formatCurrentLocation(request, migration, context)),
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
  return warnings?.(request).filter((warning) => !isUnreachableWarning(warning)) ?? [];
}

function formatCurrentState(
  request: MigrationRequest,
  context: RenderContext,
): { readonly icon: string; readonly texts: string[] } {
  if (hasEnded(request)) return formatRequestOutcome(request, context);
  const next = selectNextMigration(request);
  const migration = findActiveMigration(request);
  if (next === 'approval') return { icon: '⏳', texts: [formatApprovalQuestion(request)] };
  if (migration?.stallReason !== undefined) return formatStall(request, migration, context);
  if (next === 'Continue') return { icon: '⏸', texts: [formatPause(request, context)] };
  // No text here: `describe` adds one for each part that could not begin.
  if (next === 'people') return { icon: '❌', texts: [] };
  const unreachableWarning = context.warnings?.(request).find(isUnreachableWarning);
  if (unreachableWarning !== undefined)
    return { icon: '⚠', texts: [formatWarning(request, unreachableWarning, context)] };
  if (migration?.destination === 'source') {
    const [name, ocp] = [
      formatMigrationName(request.spec, migration.clusterSpecs),
      formatOcpName(request.spec.source),
    ];
    const hasMovedOut = migration.history.movedOutAt !== undefined;
    const text = hasMovedOut ? `${name} moves back to ${ocp}` : `${ocp} undoes the move of ${name}`;
    return { icon: '▶', texts: [text] };
  }
  const startTime = migration === undefined ? getNextStartTime(request, context.now, context.times) : 'never';
  if (startTime === 'never' || startTime <= context.now)
    return { icon: '▶', texts: [formatMigrationHeadline(request)] };
  const lead = request.migrations.some(({ outcome }) => outcome !== undefined) ? ', the next one' : '';
  return {
    icon: '🕙',
    texts: [formatMigrationHeadline(request, `${lead} on ${formatDayAndTime(startTime, context)}`)],
  };
}

/** `The database prices runs, but no OCP has watched it since 13:48: OCP sh does not answer. Moveout tries again.` */
export function formatWarning(
  request: MigrationRequest,
  { kind, migrationIndex, detail }: MigrationWarning,
  context: RenderContext,
): string {
  const { spec, migrations } = request;
  const migration = migrations[migrationIndex];
  const ocp = formatOcpByRole(
    spec,
    migration === undefined || migration.operation.kind === 'none'
      ? 'target'
      : migration.operation.intent.ocp,
  );
  const text = WARNING_MESSAGES[kind].says({ ocp, host: '', why: escapeText(detail, 800) });
  if (migration === undefined) return text;
  const isUnmanaged =
    kind === 'internal-error' &&
    hasUnmanagedCluster(migration) &&
    listUnmanagedClusters(request, migration, context).length > 0;
  if (kind !== 'unmanaged' && !isUnmanaged) return text;
  const since = formatTime(migration.history.movedOutAt ?? context.now, context);
  return `${formatUnmanaged(request, migration, context, 'has watched')} since ${since}: ${text}`;
}

function formatApprovalQuestion({ spec }: MigrationRequest): string {
  const [only = [], ...others] = spec.migrations;
  const all = spec.migrations.flat();
  const many = `${all.length} clusters, ${formatHostCount(all)},`;
  return `Move ${others.length > 0 ? many : formatMigrationName(spec, only)} ${formatRoute(spec)}?`;
}

export function formatMigrationHeadline({ spec }: MigrationRequest, when = ''): string {
  const [only = [], ...others] = spec.migrations;
  const isSingleMigration = others.length === 0;
  const subject = isSingleMigration
    ? `${formatMigrationName(spec, only)} moves`
    : `${spec.migrations.flat().length} clusters move`;
  return `${subject} ${formatRoute(spec)}${when}`;
}

/** What the next cluster would meet in the new OCP, as others have. */
export function formatKnownRisks(request: MigrationRequest, { ocpRecords = [] }: RenderContext): string[] {
  const { spec, migrations } = request;
  const next = migrations.find(
    (migration) => isPending(migration) && migration.clusterSpecs.some(({ addsHosts }) => addsHosts),
  );
  const failedFor = findOcpRecord(ocpRecords, spec.target)?.clockCheckFailedFor;
  const active = findActiveMigration(request);
  // The card says already why that one has stopped.
  const isAlreadyShown =
    active?.stallReason !== undefined && active.history.stall?.failure?.kind === 'clock-skew';
  if (next === undefined || failedFor === undefined || isAlreadyShown) return [];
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
  context: RenderContext,
  last = request.migrations[request.paused?.migration ?? -1],
): string {
  if (last === undefined)
    return `${formatPauseReason(request, context)} ${formatWaitingNotice(request)}`.trim();
  const end = `${formatMigrationName(request.spec, last.clusterSpecs)} ${formatCurrentLocation(request, last, context)}`;
  // The first one has gone alone.
  if (hasSucceeded(last)) return `${end} Look at it, then press Continue: ${formatWaitingClusters(request)}.`;
  return `${end} ${formatWaitingNotice(request)}`.trim();
}

function formatPauseReason({ paused }: MigrationRequest, context: RenderContext): string {
  const { by = '', at = '', downSince } = paused ?? {};
  if (by !== 'moveout') return `${formatMention(by)} has paused the move.`;
  const when = downSince && ` from ${formatTime(downSince, context)} to ${formatTime(at, context)}`;
  return `Paused: Moveout was away${when ?? ''}, or its data are an old copy.`;
}

/** `stays in OCP hz for now: another task works on it there.` The other parts go on. */
export function formatBlockedMigration(
  request: MigrationRequest,
  migration: Migration,
  context: RenderContext,
): string {
  const { spec } = request;
  const { stall } = migration.history;
  const reason = lowercaseFirstWord(formatStallReason(request, migration));
  const until = new Date(Date.parse(stall?.at ?? '') + MAX_START_DELAY_MS);
  // Waiting rarely fixes a wrong password or SSH credential, so the card points to Retry, which asks for another one.
  const isLeftToPeople = migration.stallReason === 'unreachable' || isCredentialFailure(stall?.failure);
  const next = isLeftToPeople
    ? `${formatStallRemedy(request, migration)}.`
    : `Moveout tries again until ${formatTime(until, context)}.`;
  return `stays in ${formatOcpName(spec.source)} for now: ${reason} ${next}`;
}

/** `11 of 40 are in OCP sh · Now: loans, since 02:31 · Tonight: 7 more · Done on Thursday about 01:20`. View Task has the names of those that have arrived. */
function formatOverviewLine(request: MigrationRequest, context: RenderContext): string {
  const { spec, migrations } = request;
  const active = findActiveMigration(request);
  const formatGroup = (label: string, matches: (migration: Migration) => boolean) => {
    const clusterSpecs = migrations.filter(matches).flatMap((migration) => migration.clusterSpecs);
    return clusterSpecs.length > 0 && `${label}: ${formatClusterNames(spec, clusterSpecs)}`;
  };
  const since = formatTime(active?.history.startedAt ?? context.now, context);
  const isInSource = ({ outcome }: Migration) => outcome === 'not-migrated' || outcome === 'rolled-back';
  // Those that have stopped, or stay for a reason, have a line of their own.
  return compact([
    formatMigratedCount(request, context),
    active !== undefined &&
      !active.stallReason &&
      `Now: ${formatMigrationName(spec, active.clusterSpecs)}, since ${since}`,
    formatGroup(
      'By hand',
      (migration) => migration.outcome === 'handed-off' && !isAtDestination(request, migration, context),
    ),
    formatGroup(
      `Stays in ${formatOcpName(spec.source)}`,
      (migration) => isInSource(migration) && !isAbandonedWithReason(migration),
    ),
    ...formatUpcoming(request, context, (label) => formatGroup(label, isReadyToStart)),
  ]).join(' · ');
}

/** What follows, and when all is done. `waiting`: the names of those that wait, behind a label. */
function formatUpcoming(
  request: MigrationRequest,
  context: RenderContext,
  formatWaiting: (label: string) => string | false,
) {
  const { isPaused } = request;
  const active = findActiveMigration(request);
  const hasProblem = active?.destination === 'source' || (context.warnings?.(request) ?? []).length > 0;
  const isHeld =
    isPaused || isCanaryPending(request) || hasProblem || typeof selectNextMigration(request) !== 'number';
  const schedule = estimateRequestSchedule(request, context);
  const [night, ...others] = schedule?.nights ?? [];
  const end =
    schedule && `Done ${formatEstimatedEnd(schedule.end, context)}${isHeld ? ' at the earliest' : ''}`;
  // Another line says who waits.
  if (isCanaryPending(request) || (isPaused && active === undefined)) return [end];
  if (isHeld || night === undefined || others.length === 0)
    return [formatWaiting(isHeld ? 'Waits' : 'Then'), end];
  const remainingCount = night.clusters - (active?.clusterSpecs.length ?? 0);
  return [remainingCount > 0 && `${formatNight(night.begin, context)}: ${remainingCount} more`, end];
}
