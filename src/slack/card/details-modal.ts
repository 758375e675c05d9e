/** The content of the Details and Summary modals. */

import { formatHostName } from '../../domain/cluster/cluster.ts';
import type { Migration } from '../../domain/migration/history.ts';
import type { ClusterSpec } from '../../domain/request/events.ts';
import type { MigrationRequest } from '../../domain/request/request.ts';
import { pluralize } from '../blocks/builders.ts';
import { compact, escapeText, formatCode, formatMention } from '../blocks/mrkdwn.ts';
import { formatChecklistItems } from '../follow-up/checklist.ts';
import { formatClusterWarning } from '../messages/findings.ts';
import { formatClusterKey, formatMigrationName, formatOcpName, formatRoute } from '../messages/names.ts';
import {
  formatCurrentLocation,
  formatExcludedClusters,
  getRequestStartTime,
  isAtDestination,
  RECOVERY_ACTION_VERBS,
} from '../messages/outcome.ts';
import type { RenderContext } from '../messages/render-context.ts';
import { formatStallReason } from '../messages/stall.ts';
import { CANARY_NOTICE } from '../messages/status.ts';
import { formatDayAndTime, formatElapsed } from '../messages/time.ts';

/** Includes the year, because these texts end up in change tickets that are read much later. */
const formatFullDate = (date: string, context: RenderContext) =>
  formatDayAndTime(date, context, 'yyyy-MM-dd HH:mm');

/** Formats the Details modal: the full spec and its approvals. */
export function formatDetails(request: MigrationRequest, context: RenderContext): string[] {
  const { spec } = request;
  return compact([
    `*As it was asked for: ${formatRoute(spec)}*`,
    ...spec.migrations
      .flat()
      .flatMap((clusterSpec) => formatClusterDetails(clusterSpec, formatOcpName(spec.source))),
    spec.pauseAfterFirst && CANARY_NOTICE,
    spec.exportedInConsole && 'The requester exported the credentials in the OCP console.',
    spec.keepClusterInfo &&
      `${formatOcpName(spec.source)} keeps the address of each cluster, so that OBProxies find it.`,
    ...formatApprovalHistory(request, context),
  ]);
}

function formatClusterDetails(clusterSpec: ClusterSpec, ocp: string): string[] {
  const { type, status, obVersion = '', hostsToDelete, retainedHosts, warnings } = clusterSpec;
  const allHosts = [...hostsToDelete, ...retainedHosts];
  const formatHosts = (label: string, list: ClusterSpec['retainedHosts']) =>
    list.length > 0 &&
    `${label}: ${list.map((host) => formatCode(formatHostName(host, allHosts), 90)).join(', ')}`;
  return compact([
    `*${formatClusterKey(clusterSpec)}* · ${escapeText(`${type} · ${status} · OceanBase ${obVersion}`, 100)}`,
    formatHosts(`Hosts that leave ${ocp} with it`, hostsToDelete),
    formatHosts(
      `Hosts that stay in ${ocp}`,
      retainedHosts.filter(({ deleteIfOnline }) => !deleteIfOnline),
    ),
    formatHosts(
      `Hosts that stay in ${ocp} unless they are back online before the takeover`,
      retainedHosts.filter(({ deleteIfOnline }) => deleteIfOnline),
    ),
    formatHosts(
      'Offline',
      allHosts.filter(({ isOffline }) => isOffline),
    ),
    ...warnings.map((warning) => `⚠ ${formatClusterWarning(warning)}`),
  ]);
}

/** Formats the Summary modal: approvals, the outcome of each migration, and the remaining work. */
export function formatSummary(request: MigrationRequest, context: RenderContext): string[] {
  const { id, spec, migrations, endedAt } = request;
  const startedAt = getRequestStartTime(request);
  const items = formatChecklistItems(request, context);
  const isDone =
    endedAt !== undefined &&
    migrations.every(
      (migration) => migration.outcome !== 'handed-off' || isAtDestination(request, migration, context),
    );
  const ended = endedAt === undefined ? '' : `, ended ${formatFullDate(endedAt, context)}`;
  return compact([
    `${id}: ${pluralize(spec.migrations.flat().length, 'cluster')} ${formatRoute(spec)}`,
    ...formatApprovalHistory(request, context),
    startedAt !== undefined && `Begun ${formatFullDate(startedAt, context)}${ended}`,
    ...migrations.flatMap((migration) => [
      `• ${formatMigrationName(spec, migration.clusterSpecs)} ${formatMigrationState(request, migration, context)}${formatMigrationTimes(migration, context)}`,
      ...migration.history.decisions.map(
        ({ by, at, action }) =>
          `  ${formatMention(by)} ${RECOVERY_ACTION_VERBS[action]} the move, ${formatFullDate(at, context)}`,
      ),
    ]),
    ...formatExcludedClusters(spec).map((text) => `• ${text}`),
    items.length > 0 && 'Left to do:',
    ...items.map((text) => `• ${text}`),
    isDone && items.length === 0 && 'Nothing is left to do.',
  ]);
}

function formatMigrationState(
  request: MigrationRequest,
  migration: Migration,
  context: RenderContext,
): string {
  if (migration.outcome !== undefined) return formatCurrentLocation(request, migration, context);
  if (migration.stallReason !== undefined) return `has stopped. ${formatStallReason(request, migration)}`;
  return migration.history.startedAt === undefined ? 'waits' : 'moves';
}

function formatMigrationTimes({ outcome, history }: Migration, context: RenderContext): string {
  const { startedAt, endedAt, movedOutAt } = history;
  if (startedAt === undefined || endedAt === undefined) return '';
  const isManagedAgain = movedOutAt !== undefined && (outcome === 'migrated' || outcome === 'rolled-back');
  const unmanagedNote = isManagedAgain ? `; no OCP watched it for ${formatElapsed(movedOutAt, endedAt)}` : '';
  return ` (${formatFullDate(startedAt, context)}, after ${formatElapsed(startedAt, endedAt)}${unmanagedNote})`;
}

function formatApprovalHistory(
  { spec, approvals, requestedAt }: MigrationRequest,
  context: RenderContext,
): string[] {
  return [
    `Reason: ${escapeText(spec.reason, 1_500)}`,
    `Asked by ${formatMention(spec.requester)}, ${formatFullDate(requestedAt, context)}`,
    ...approvals.map(
      (approval) => `Approved by ${formatMention(approval.user)}, ${formatFullDate(approval.at, context)}`,
    ),
  ];
}
