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

export function formatRequestOutcome(request: MigrationRequest, about: RenderContext) {
  const { spec, migrations } = request;
  const [mark = '', ...otherMarks] = new Set(migrations.map((part) => getOutcomeIcon(request, part, about)));
  const others = migrations.filter(
    (part) => migrations.length === 1 || !isAtDestination(request, part, about),
  );
  const texts = [
    ...(others.length === migrations.length ? [] : [`${formatMigratedCount(request, about)}.`]),
    ...formatGroupedLines(spec, others, (part) => formatCurrentLocation(request, part, about)),
    ...formatExcludedClusters(spec),
  ];
  return { icon: otherMarks.length === 0 ? mark : '⚠', texts };
}

/** `4 of 5 are in OCP sh`, or `5 clusters are in OCP sh` if all have moved. */
export function formatMigratedCount(request: MigrationRequest, about: RenderContext): string {
  const { spec, migrations } = request;
  const all = spec.migrations.flat().length;
  const count = migrations
    .filter((part) => isAtDestination(request, part, about))
    .flatMap(({ clusterSpecs }) => clusterSpecs).length;
  const [have, are] = count === 1 ? ['has', 'is'] : ['have', 'are'];
  const place =
    spec.target === undefined
      ? `${have} moved ${formatRoute(spec)}`
      : `${are} in ${formatOcpName(spec.target)}`;
  return `${count === all ? `${count} clusters` : `${count} of ${all}`} ${place}`;
}

/** Where a part that has moved is by now, if a later request or somebody in a console has moved it again. */
function formatLaterMove(
  { id, spec }: MigrationRequest,
  { clusterSpecs }: Migration,
  { checkedClusters: checked = [] }: RenderContext,
) {
  const own = checked.filter(({ cluster: kept }) => clusterSpecs.some((move) => isSameCluster(move, kept)));
  // Not if that request was cancelled.
  const later = own.find(
    ({ cluster: kept }) => kept.request !== id && !kept.isMigrating && kept.locations[kept.source] === false,
  );
  if (later !== undefined) return `has moved again since: see ${later.cluster.request}.`;
  const gone = own.find(({ cluster: kept }) => kept.locations[spec.target ?? ''] === false);
  return gone && `is no longer in ${formatOcpName(spec.target)}.`;
}

/** Whether it has moved. If people finish that by hand, the new OCP was seen with all its clusters. */
function isKnownMigrated(
  request: MigrationRequest,
  part: Migration,
  { checkedClusters: checked = [] }: RenderContext,
): boolean {
  const { target } = request.spec;
  const isSeen = (move: ClusterSpec) =>
    checked.some(({ cluster: kept, ocp }) => ocp === target && isSameCluster(move, kept) === true);
  return (
    hasSucceeded(part) ||
    (part.outcome === 'handed-off' && target !== undefined && part.clusterSpecs.every(isSeen))
  );
}

/** The end of a sentence about a part that has ended: where its clusters are now. */
export function formatCurrentLocation(
  request: MigrationRequest,
  part: Migration,
  about: RenderContext,
): string {
  if (!isKnownMigrated(request, part, about))
    return formatConsoleMove(request, part, about) ?? formatMigrationOutcome(request, part);
  const again = formatLaterMove(request, part, about);
  return (
    again ??
    (part.outcome === 'handed-off'
      ? `is in ${formatOcpName(request.spec.target)}.`
      : formatMigrationOutcome(request, part))
  );
}

/** The clusters that Moveout left in the source, and that someone has since moved out in a console. */
function listMovedInConsole(request: MigrationRequest, part: Migration, about: RenderContext) {
  if (part.outcome !== 'not-migrated') return [];
  return listMigrationClusters(request, part, about).filter(
    ({ cluster: kept, ocp }) => hasLeftDuring(request, kept) && ocp !== request.spec.source,
  );
}

function listMigrationClusters(request: MigrationRequest, { clusterSpecs }: Migration, about: RenderContext) {
  return listRequestClusters(request, about).filter(({ cluster: kept }) =>
    clusterSpecs.some((move) => isSameCluster(move, kept)),
  );
}

/** Where the clusters of an unstarted migration really are; undefined if nothing contradicts the source. */
function formatConsoleMove(
  request: MigrationRequest,
  part: Migration,
  about: RenderContext,
): string | undefined {
  if (part.outcome !== 'not-migrated') return undefined;
  const { spec } = request;
  const lead = `was not migrated by Moveout: ${formatNotMigratedReason(request, part)}`;
  const locations = listMovedInConsole(request, part, about).map(({ cluster: kept, ocp }) => {
    const location =
      ocp === undefined ? `no longer in ${formatOcpName(spec.source)}` : `in ${formatOcpName(ocp)}`;
    return `Someone moved ${formatClusterNames(spec, [kept])} in a console, and it is ${location}.`;
  });
  if (locations.length > 0) return [lead, ...locations].join(' ');
  const isUnconfirmed = listMigrationClusters(request, part, about).some(
    ({ isUnconfirmed: isUnsure }) => isUnsure,
  );
  return isUnconfirmed ? `${lead} It may have been moved in a console; Moveout is checking.` : undefined;
}

/** It is where this request should take it. */
export function isAtDestination(request: MigrationRequest, part: Migration, about: RenderContext): boolean {
  return isKnownMigrated(request, part, about) && formatLaterMove(request, part, about) === undefined;
}

/** The clusters that were chosen and cannot go, all by their names. */
export function formatExcludedClusters(spec: RequestSpec): string[] {
  const all = spec.excluded.map((one) => ({ clusterSpecs: [one], why: one.reason }));
  const textOf = ({ why }: { readonly why: string }) =>
    `stays in ${formatOcpName(spec.source)}: ${escapeText(lowercaseFirstWord(why), 300)}`;
  return formatGroupedLines(spec, all, textOf, all.length);
}

/** A line for each text, with all parts that have it: `archive, crm: each stays in OCP hz: OCP sh is full.` More than `most` are counted. */
export function formatGroupedLines<P extends { readonly clusterSpecs: readonly ClusterName[] }>(
  spec: RequestSpec,
  parts: readonly P[],
  textOf: (part: P) => string,
  most?: number,
): string[] {
  const groups = new Map<string, P[]>();
  for (const part of parts) {
    const text = textOf(part);
    groups.set(text, [...(groups.get(text) ?? []), part]);
  }
  return [...groups].map(([text, own]) => {
    const moves = own.flatMap((part) => part.clusterSpecs);
    return `${own.length === 1 ? formatMigrationName(spec, moves) : `${formatClusterNames(spec, moves, most)}: each`} ${text}`;
  });
}

export function getOutcomeIcon(request: MigrationRequest, part: Migration, about: RenderContext): string {
  if (isKnownMigrated(request, part, about))
    return listOpenFollowUps(request, about, part).length > 0 ? '⚠' : '✅';
  if (part.outcome === 'handed-off') return '⚠';
  if (part.outcome === 'not-migrated' && listOpenFollowUps(request, about, part).length > 0) return '⚠';
  if (part.outcome === 'rolled-back') return '↩️';
  return request.closed?.outcome === 'expired' ? '⌛' : '🚫';
}

/** The end of a sentence about the clusters of a part. */
function formatMigrationOutcome(request: MigrationRequest, part: Migration): string {
  const { spec } = request;
  const { movedOutAt, by = '' } = part.history;
  if (part.outcome === 'migrated') return `is in ${formatOcpName(spec.target)}.`;
  if (part.outcome === 'moved-out') return `has moved ${formatRoute(spec)}.`;
  if (part.outcome === 'handed-off')
    return `is being moved by hand, by ${formatMention(by)}.${formatFailedTask(spec, part)}`;
  if (movedOutAt !== undefined)
    return `is back in ${formatOcpName(spec.source)}${formatRollbackReason(request, part)}`;
  return `stays in ${formatOcpName(spec.source)}: ${formatNotMigratedReason(request, part)}`;
}

/** The reason, if the new OCP gave one: the next cluster may have the same problem. */
function formatRollbackReason(request: MigrationRequest, part: Migration): string {
  const why =
    part.history.stall?.ocp === 'target' ? lowercaseFirstWord(formatStallReason(request, part)) : '';
  return why === '' ? '.' : `: ${why}`;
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
function formatNotMigratedReason(request: MigrationRequest, part: Migration): string {
  const { closed, isApproved } = request;
  const { endedAt, reason } = part.history;
  if (endedAt !== undefined || closed === undefined) {
    const why = reason === undefined ? formatStallReason(request, part) : escapeText(reason, 400);
    return lowercaseFirstWord(why || 'It did not move.');
  }
  const who = formatMention(closed.by);
  if (closed.outcome === 'canceled') return `${who} has cancelled the move.`;
  if (closed.outcome === 'rejected') return `${who} has rejected it. ${escapeText(closed.reason ?? '', 400)}`;
  return isApproved ? 'it did not begin in 30 days.' : 'nobody approved in time.';
}

/** The clusters that are in the old OCP at the end and may leave it, also those that were left out at first. */
export function listUnmigratedClusters(request: MigrationRequest, about: RenderContext) {
  const { spec, migrations } = request;
  const { checkedClusters: checked = [] } = about;
  const moved = migrations.flatMap((part) => listMovedInConsole(request, part, about));
  const stay = migrations
    .filter(({ outcome }) => outcome === 'not-migrated' || outcome === 'rolled-back')
    .flatMap(({ clusterSpecs }) => clusterSpecs)
    .filter((move) => !moved.some(({ cluster: kept }) => isSameCluster(move, kept)));
  const records = checked.map(({ cluster: kept }) => kept);
  return [...stay, ...spec.excluded].filter(
    (one) => !isMetadataCluster(records, { ...one, ocp: spec.source }),
  );
}
