/** The text about a move that has ended: where its clusters are now, and why some stay. */

import { isSameCluster } from '../../domain/cluster/identity.ts';
import { hasLeftDuring, isMetadataCluster } from '../../domain/follow-up/cluster-record.ts';
import type { Migration } from '../../domain/migration/history.ts';
import { hasSucceeded } from '../../domain/migration/migration.ts';
import type { ClusterSpec, RequestSpec } from '../../domain/request/events.ts';
import type { MigrationRequest } from '../../domain/request/request.ts';
import { lowercaseFirstWord } from '../../lib/text.ts';
import { escapeText, formatMention } from '../blocks/mrkdwn.ts';
import { listOpenFollowUps, listRequestClusters } from '../follow-up/messages.ts';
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

/** `4 of 5 are in OCP sh`, or `5 clusters are in OCP sh` if all have moved. */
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

/** Where a part that has moved is by now, if a later request or somebody in a console has moved it again. */
function formatLaterMove(
  { id, spec }: MigrationRequest,
  { clusterSpecs }: Migration,
  { checkedClusters = [] }: RenderContext,
) {
  const records = checkedClusters.filter(({ cluster }) =>
    clusterSpecs.some((clusterSpec) => isSameCluster(clusterSpec, cluster)),
  );
  // Not if that request was cancelled.
  const later = records.find(
    ({ cluster }) =>
      cluster.request !== id && !cluster.isMigrating && cluster.locations[cluster.source] === false,
  );
  if (later !== undefined) return `has moved again since: see ${later.cluster.request}.`;
  const departed = records.find(({ cluster }) => cluster.locations[spec.target ?? ''] === false);
  return departed && `is no longer in ${formatOcpName(spec.target)}.`;
}

/** Whether it has moved. If people finish that by hand, the new OCP was seen with all its clusters. */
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

/** The end of a sentence about a part that has ended: where its clusters are now. */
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

/** It is where this request should take it. */
export function isAtDestination(
  request: MigrationRequest,
  migration: Migration,
  context: RenderContext,
): boolean {
  return (
    isKnownMigrated(request, migration, context) && formatLaterMove(request, migration, context) === undefined
  );
}

/** The clusters that were chosen and cannot go, all by their names. */
export function formatExcludedClusters(spec: RequestSpec): string[] {
  const entries = spec.excluded.map((cluster) => ({ clusterSpecs: [cluster], why: cluster.reason }));
  const formatText = ({ why }: { readonly why: string }) =>
    `stays in ${formatOcpName(spec.source)}: ${escapeText(lowercaseFirstWord(why), 300)}`;
  return formatGroupedLines(spec, entries, formatText, entries.length);
}

/** A line for each text, with all parts that have it: `archive, crm: each stays in OCP hz: OCP sh is full.` More than `most` are counted. */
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

/** The end of a sentence about the clusters of a part. */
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

/** The reason, if the new OCP gave one: the next cluster may have the same problem. */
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

export const RECOVERY_ACTION_VERBS = {
  retry: 'retries',
  skip: 'skips a step of',
  'roll-back': 'undoes',
  'roll-forward': 'continues',
  'take-over-anyway': 'chooses Take Over Anyway for',
};

export function getRequestStartTime({
  migrations,
}: Pick<MigrationRequest, 'migrations'>): string | undefined {
  return migrations.flatMap(({ history }) => history.startedAt ?? []).toSorted()[0];
}

/** `Ada has cancelled the move.`, as it stands behind a colon. */
function formatNotMigratedReason(request: MigrationRequest, migration: Migration): string {
  const { closed, isApproved } = request;
  const { endedAt, reason } = migration.history;
  if (endedAt !== undefined || closed === undefined) {
    const why = reason === undefined ? formatStallReason(request, migration) : escapeText(reason, 400);
    return lowercaseFirstWord(why || 'It did not move.');
  }
  const closedBy = formatMention(closed.by);
  if (closed.outcome === 'canceled') return `${closedBy} has cancelled the move.`;
  if (closed.outcome === 'rejected')
    return `${closedBy} has rejected it. ${escapeText(closed.reason ?? '', 400)}`;
  return isApproved ? 'it did not begin in 30 days.' : 'nobody approved in time.';
}

/** The clusters that are in the old OCP at the end and may leave it, also those that were left out at first. */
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
