/** A request's status texts, which the card, the thread and lists share. */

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

/**
 * Returns a request's icon, standalone `headline`, explanatory `lines`, and `details` on progress and risks.
 */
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

/** Formats the progress of a request with several migrations, and why some are not at their destination. */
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

/**
 * Whether a warning is about an unreachable OCP. The card shows it at once; the thread alerts only if it
 * lasts.
 */
const isUnreachableWarning = ({ kind }: MigrationWarning) =>
  kind === 'unmanaged' || kind === 'ocp-unreachable';

/** Whether a migration was abandoned because it could not start, rather than by a user's decision. */
const isAbandonedWithReason = ({ outcome, history }: Migration) =>
  outcome === 'not-migrated' && history.reason !== undefined;

/** Lists the warnings that raise alerts, which excludes those about a briefly unreachable OCP. */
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
  if (next === 'resume') return { icon: '⏸', texts: [formatPause(request, context)] };
  // `formatRequestStatus` adds a line for each blocked migration.
  if (next === 'operator') return { icon: '❌', texts: [] };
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
  const startTime =
    migration === undefined ? getNextStartTime(request, context.now, context.schedulePolicy) : 'never';
  if (startTime === 'never' || startTime <= context.now)
    return { icon: '▶', texts: [formatMigrationHeadline(request)] };
  const lead = request.migrations.some(({ outcome }) => outcome !== undefined) ? ', the next one' : '';
  return {
    icon: '🕙',
    texts: [formatMigrationHeadline(request, `${lead} on ${formatDayAndTime(startTime, context)}`)],
  };
}

/** Formats a migration warning, prefixed with how long the cluster has been unmanaged if it is. */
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
  const clusters = spec.migrations.flat();
  const many = `${clusters.length} clusters, ${formatHostCount(clusters)},`;
  return `Move ${others.length > 0 ? many : formatMigrationName(spec, only)} ${formatRoute(spec)}?`;
}

/** Formats a headline such as `3 clusters move from OCP hz to OCP sh`, followed by `when`. */
export function formatMigrationHeadline({ spec }: MigrationRequest, when = ''): string {
  const [only = [], ...others] = spec.migrations;
  const isSingleMigration = others.length === 0;
  const subject = isSingleMigration
    ? `${formatMigrationName(spec, only)} moves`
    : `${spec.migrations.flat().length} clusters move`;
  return `${subject} ${formatRoute(spec)}${when}`;
}

/** Warns if the next migration that adds hosts may fail the target's clock check, as an earlier one did. */
export function formatKnownRisks(request: MigrationRequest, { ocpRecords = [] }: RenderContext): string[] {
  const { spec, migrations } = request;
  const next = migrations.find(
    (migration) => isPending(migration) && migration.clusterSpecs.some(({ addsHosts }) => addsHosts),
  );
  const failedFor = findOcpRecord(ocpRecords, spec.target)?.clockCheckFailedFor;
  const active = findActiveMigration(request);
  // The card already shows this as the stall reason.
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

/** Lists the clusters of all pending migrations. */
export function listWaitingClusters({ migrations }: MigrationRequest): readonly ClusterSpec[] {
  return migrations.filter(isPending).flatMap(({ clusterSpecs }) => clusterSpecs);
}

/** Explains that the request pauses after its first migration. */
export const CANARY_NOTICE = 'After the first one the others wait until somebody presses Continue.';

/** `39 clusters wait`; empty if none does. */
function formatWaitingClusters(request: MigrationRequest): string {
  const waiting = listWaitingClusters(request);
  if (waiting.length === 0) return '';
  return `${formatClusterNames(request.spec, waiting)} ${waiting.length === 1 ? 'waits' : 'wait'}`;
}

/** Says which clusters wait for Continue, or returns `''` if none does. */
export function formatWaitingNotice(request: MigrationRequest): string {
  const wait = formatWaitingClusters(request);
  return wait && `${wait} until somebody presses Continue.`;
}

/** Formats why a request is paused. `last` is the migration whose end caused the pause, if any. */
export function formatPause(
  request: MigrationRequest,
  context: RenderContext,
  last = request.migrations[request.paused?.migration ?? -1],
): string {
  if (last === undefined)
    return `${formatPauseReason(request, context)} ${formatWaitingNotice(request)}`.trim();
  const end = `${formatMigrationName(request.spec, last.clusterSpecs)} ${formatCurrentLocation(request, last, context)}`;
  // A pause after a successful migration means that it was the canary.
  if (hasSucceeded(last)) return `${end} Look at it, then press Continue: ${formatWaitingClusters(request)}.`;
  return `${end} ${formatWaitingNotice(request)}`.trim();
}

function formatPauseReason({ paused }: MigrationRequest, context: RenderContext): string {
  const { by = '', at = '', downSince } = paused ?? {};
  if (by !== 'moveout') return `${formatMention(by)} has paused the move.`;
  const when = downSince && ` from ${formatTime(downSince, context)} to ${formatTime(at, context)}`;
  return `Paused: Moveout was away${when ?? ''}, or its data are an old copy.`;
}

/** Formats why a migration cannot start and what happens next, as the predicate of a sentence. */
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

/**
 * Formats a progress overview, such as `11 of 40 are in OCP sh · Now: loans, since 02:31 · Tonight: 7 more`.
 */
function formatOverviewLine(request: MigrationRequest, context: RenderContext): string {
  const { spec, migrations } = request;
  const active = findActiveMigration(request);
  const formatGroup = (label: string, matches: (migration: Migration) => boolean) => {
    const clusterSpecs = migrations.filter(matches).flatMap((migration) => migration.clusterSpecs);
    return clusterSpecs.length > 0 && `${label}: ${formatClusterNames(spec, clusterSpecs)}`;
  };
  const since = formatTime(active?.history.startedAt ?? context.now, context);
  const isInSource = ({ outcome }: Migration) => outcome === 'not-migrated' || outcome === 'rolled-back';
  // Stalled and abandoned migrations have lines of their own.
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

/** Formats what comes next and the estimated end. `formatWaiting` lists the waiting clusters after a label. */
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
