/** Texts for ended migrations: where their clusters are now, and why some did not move. */

import { isSameCluster } from '../../domain/cluster/identity.ts';
import { hasLeftDuring, isMetadataCluster } from '../../domain/follow-up/cluster-record.ts';
import type { Migration } from '../../domain/migration/history.ts';
import { hasSucceeded } from '../../domain/migration/migration.ts';
import type { ClusterSpec, RequestSpec } from '../../domain/request/events.ts';
import type { MigrationRequest } from '../../domain/request/request.ts';
import { lowercaseFirstWord } from '../../lib/text.ts';
import { escapeText, formatMention } from '../blocks/mrkdwn.ts';
import { listOpenFollowUps, listRequestClusters } from '../follow-up/messages.ts';
import { formatPlainFailure } from './failures.ts';
import {
  type ClusterName,
  formatClusterNames,
  formatMigrationName,
  formatOcpByRole,
  formatOcpName,
  formatRoute,
} from './names.ts';
import type { RenderContext } from './render-context.ts';
import { formatStallReason } from './stall.ts';

/** Returns the icon and status lines of an ended request. */
export function formatRequestOutcome(request: MigrationRequest, context: RenderContext) {
  const { spec, migrations } = request;
  const [icon = '', ...otherIcons] = new Set(
    migrations.map((migration) => getOutcomeIcon(request, migration, context)),
  );
  const others = migrations.filter(
    (migration) => migrations.length === 1 || !isAtDestination(request, migration, context),
  );
  const texts = [
    ...(others.length === migrations.length ? [] : [`${formatMigratedCount(request, context)}.`]),
    ...formatGroupedLines(spec, others, (migration) => formatCurrentLocation(request, migration, context)),
    ...formatExcludedClusters(spec),
  ];
  return { icon: otherIcons.length === 0 ? icon : '⚠', texts };
}

/** Formats how many clusters reached their destination, such as `4 of 5 are in OCP sh`. */
export function formatMigratedCount(request: MigrationRequest, context: RenderContext): string {
  const { spec, migrations } = request;
  const total = spec.migrations.flat().length;
  const count = migrations
    .filter((migration) => isAtDestination(request, migration, context))
    .flatMap(({ clusterSpecs }) => clusterSpecs).length;
  const [have, are] = count === 1 ? ['has', 'is'] : ['have', 'are'];
  const location =
    spec.target === undefined
      ? `${have} moved ${formatRoute(spec)}`
      : `${are} in ${formatOcpName(spec.target)}`;
  return `${count === total ? `${count} clusters` : `${count} of ${total}`} ${location}`;
}

/** Describes a later move of the migration's clusters, or returns `undefined` if there was none. */
function formatLaterMove(
  { id, spec }: MigrationRequest,
  { clusterSpecs }: Migration,
  { checkedClusters = [] }: RenderContext,
) {
  const records = checkedClusters.filter(({ cluster }) =>
    clusterSpecs.some((clusterSpec) => isSameCluster(clusterSpec, cluster)),
  );
  // A later request counts only if it actually moved the cluster out.
  const later = records.find(
    ({ cluster }) =>
      cluster.request !== id && !cluster.isMigrating && cluster.locations[cluster.source] === false,
  );
  if (later !== undefined) return `has moved again since: see ${later.cluster.request}.`;
  const departed = records.find(({ cluster }) => cluster.locations[spec.target ?? ''] === false);
  return departed && `is no longer in ${formatOcpName(spec.target)}.`;
}

/** Whether a migration succeeded, or was handed off and all its clusters were then observed in the target. */
function isKnownMigrated(
  request: MigrationRequest,
  migration: Migration,
  { checkedClusters = [] }: RenderContext,
): boolean {
  const { target } = request.spec;
  const isInTarget = (clusterSpec: ClusterSpec) =>
    checkedClusters.some(
      ({ cluster, ocp }) => ocp === target && isSameCluster(clusterSpec, cluster) === true,
    );
  return (
    hasSucceeded(migration) ||
    (migration.outcome === 'handed-off' && target !== undefined && migration.clusterSpecs.every(isInTarget))
  );
}

/** Formats where an ended migration's clusters are now, as the predicate of a sentence. */
export function formatCurrentLocation(
  request: MigrationRequest,
  migration: Migration,
  context: RenderContext,
): string {
  if (!isKnownMigrated(request, migration, context))
    return formatConsoleMove(request, migration, context) ?? formatMigrationOutcome(request, migration);
  const laterMove = formatLaterMove(request, migration, context);
  return (
    laterMove ??
    (migration.outcome === 'handed-off'
      ? `is in ${formatOcpName(request.spec.target)}.`
      : formatMigrationOutcome(request, migration))
  );
}

/** The clusters that Moveout left in the source, and that someone has since moved out in a console. */
function listMovedInConsole(request: MigrationRequest, migration: Migration, context: RenderContext) {
  if (migration.outcome !== 'not-migrated') return [];
  return listMigrationClusters(request, migration, context).filter(
    ({ cluster, ocp }) => hasLeftDuring(request, cluster) && ocp !== request.spec.source,
  );
}

function listMigrationClusters(
  request: MigrationRequest,
  { clusterSpecs }: Migration,
  context: RenderContext,
) {
  return listRequestClusters(request, context).filter(({ cluster }) =>
    clusterSpecs.some((clusterSpec) => isSameCluster(clusterSpec, cluster)),
  );
}

/** Where the clusters of an unstarted migration really are; undefined if nothing contradicts the source. */
function formatConsoleMove(
  request: MigrationRequest,
  migration: Migration,
  context: RenderContext,
): string | undefined {
  if (migration.outcome !== 'not-migrated') return undefined;
  const { spec } = request;
  const lead = `was not migrated by Moveout: ${formatNotMigratedReason(request, migration)}`;
  const locations = listMovedInConsole(request, migration, context).map(({ cluster, ocp }) => {
    const location =
      ocp === undefined ? `no longer in ${formatOcpName(spec.source)}` : `in ${formatOcpName(ocp)}`;
    return `Someone moved ${formatClusterNames(spec, [cluster])} in a console, and it is ${location}.`;
  });
  if (locations.length > 0) return [lead, ...locations].join(' ');
  const isUnconfirmed = listMigrationClusters(request, migration, context).some(
    ({ isUnconfirmed }) => isUnconfirmed,
  );
  return isUnconfirmed ? `${lead} It may have been moved in a console; Moveout is checking.` : undefined;
}

/** Whether the migration reached its approved destination and has not moved since. */
export function isAtDestination(
  request: MigrationRequest,
  migration: Migration,
  context: RenderContext,
): boolean {
  return (
    isKnownMigrated(request, migration, context) && formatLaterMove(request, migration, context) === undefined
  );
}

/** Formats the clusters that were excluded from a request, grouped by reason. */
export function formatExcludedClusters(spec: RequestSpec): string[] {
  const entries = spec.excluded.map((cluster) => ({
    clusterSpecs: [cluster],
    why: formatPlainFailure(cluster.reason),
  }));
  const formatText = ({ why }: { readonly why: string }) =>
    `stays in ${formatOcpName(spec.source)}: ${escapeText(lowercaseFirstWord(why), 300)}`;
  return formatGroupedLines(spec, entries, formatText, entries.length);
}

/** Formats one line per distinct text, prefixed with the names of the migrations that share it. */
export function formatGroupedLines<P extends { readonly clusterSpecs: readonly ClusterName[] }>(
  spec: RequestSpec,
  migrations: readonly P[],
  formatText: (migration: P) => string,
  maxNames?: number,
): string[] {
  const groups = new Map<string, P[]>();
  for (const migration of migrations) {
    const text = formatText(migration);
    groups.set(text, [...(groups.get(text) ?? []), migration]);
  }
  return [...groups].map(([text, members]) => {
    const clusterSpecs = members.flatMap((migration) => migration.clusterSpecs);
    return `${members.length === 1 ? formatMigrationName(spec, clusterSpecs) : `${formatClusterNames(spec, clusterSpecs, maxNames)}: each`} ${text}`;
  });
}

/** Returns the icon for an ended migration, which is a warning sign while follow-ups are open. */
export function getOutcomeIcon(
  request: MigrationRequest,
  migration: Migration,
  context: RenderContext,
): string {
  if (isKnownMigrated(request, migration, context))
    return listOpenFollowUps(request, context, migration).length > 0 ? '⚠' : '✅';
  if (migration.outcome === 'handed-off') return '⚠';
  if (migration.outcome === 'not-migrated' && listOpenFollowUps(request, context, migration).length > 0)
    return '⚠';
  if (migration.outcome === 'rolled-back') return '↩️';
  return request.closed?.outcome === 'expired' ? '⌛' : '🚫';
}

/** Formats a migration's recorded outcome, as the predicate of a sentence. */
function formatMigrationOutcome(request: MigrationRequest, migration: Migration): string {
  const { spec } = request;
  const { movedOutAt, by = '' } = migration.history;
  if (migration.outcome === 'migrated') return `is in ${formatOcpName(spec.target)}.`;
  if (migration.outcome === 'moved-out') return `has moved ${formatRoute(spec)}.`;
  if (migration.outcome === 'handed-off')
    return `is being moved by hand, by ${formatMention(by)}.${formatFailedTask(spec, migration)}`;
  if (movedOutAt !== undefined)
    return `is back in ${formatOcpName(spec.source)}${formatRollbackReason(request, migration)}`;
  return `stays in ${formatOcpName(spec.source)}: ${formatNotMigratedReason(request, migration)}`;
}

/** Formats the target OCP's reason, if it gave one, because the next cluster may have the same problem. */
function formatRollbackReason(request: MigrationRequest, migration: Migration): string {
  const reason =
    migration.history.stall?.ocp === 'target'
      ? lowercaseFirstWord(formatStallReason(request, migration))
      : '';
  return reason === '' ? '.' : `: ${reason}`;
}

function formatFailedTask(spec: RequestSpec, { operation, history }: Migration): string {
  if (operation.kind !== 'task' || history.stall?.reason !== 'task-failed') return '';
  return ` Task ${operation.id} in ${formatOcpByRole(spec, operation.intent.ocp)} has failed.`;
}

/** The verb phrase for each recovery action, as in "Ada retries the move". */
export const RECOVERY_ACTION_VERBS = {
  retry: 'retries',
  skip: 'skips a step of',
  'roll-back': 'undoes',
  'roll-forward': 'continues',
  'take-over-anyway': 'chooses Take Over Anyway for',
};

/** Returns when the first migration started (ISO 8601), or `undefined` if none has. */
export function getRequestStartTime({
  migrations,
}: Pick<MigrationRequest, 'migrations'>): string | undefined {
  return migrations.flatMap(({ history }) => history.startedAt ?? []).toSorted()[0];
}

/** Formats why a migration did not happen, as a clause that follows a colon. */
function formatNotMigratedReason(request: MigrationRequest, migration: Migration): string {
  const { closed, isApproved } = request;
  const { endedAt, reason } = migration.history;
  if (endedAt !== undefined || closed === undefined) {
    const text =
      reason === undefined
        ? formatStallReason(request, migration)
        : escapeText(formatPlainFailure(reason), 400);
    return lowercaseFirstWord(text || 'It did not move.');
  }
  const closedBy = formatMention(closed.by);
  if (closed.outcome === 'canceled') return `${closedBy} has cancelled the move.`;
  if (closed.outcome === 'rejected')
    return `${closedBy} has rejected it. ${escapeText(closed.reason ?? '', 400)}`;
  return isApproved ? 'it did not begin in 30 days.' : 'nobody approved in time.';
}

/** Lists the clusters that remain in the source and can be requested again, including excluded ones. */
export function listUnmigratedClusters(request: MigrationRequest, context: RenderContext) {
  const { spec, migrations } = request;
  const { checkedClusters = [] } = context;
  const moved = migrations.flatMap((migration) => listMovedInConsole(request, migration, context));
  const unmigrated = migrations
    .filter(({ outcome }) => outcome === 'not-migrated' || outcome === 'rolled-back')
    .flatMap(({ clusterSpecs }) => clusterSpecs)
    .filter((clusterSpec) => !moved.some(({ cluster }) => isSameCluster(clusterSpec, cluster)));
  const records = checkedClusters.map(({ cluster }) => cluster);
  return [...unmigrated, ...spec.excluded].filter(
    (cluster) => !isMetadataCluster(records, { ...cluster, ocp: spec.source }),
  );
}
