/** The texts behind the buttons Details and Summary. */
import { formatHostName } from '../../domain/cluster/cluster.ts';
import type { Migration } from '../../domain/migration/history.ts';
import type { ClusterSpec } from '../../domain/request/events.ts';
import type { MigrationRequest } from '../../domain/request/request.ts';
import { pluralize } from '../blocks/builders.ts';
import { compact, escapeText, formatCode, formatMention } from '../blocks/mrkdwn.ts';
import { formatChecklistItems } from '../follow-up/checklist.ts';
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

/** Dates have a year here: change tickets are read much later. */
const formatFullDate = (when: string, about: RenderContext) =>
  formatDayAndTime(when, about, 'yyyy-MM-dd HH:mm');

export function formatDetails(request: MigrationRequest, about: RenderContext): string[] {
  const { spec } = request;
  return compact([
    `*As it was asked for: ${formatRoute(spec)}*`,
    ...spec.migrations.flat().flatMap((move) => formatClusterDetails(move, formatOcpName(spec.source))),
    spec.pauseAfterFirst && CANARY_NOTICE,
    spec.exportedInConsole && 'The requester exported the credentials in the OCP console.',
    spec.keepClusterInfo &&
      `${formatOcpName(spec.source)} keeps the address of each cluster, so that OBProxies find it.`,
    ...formatApprovalHistory(request, about),
  ]);
}

function formatClusterDetails(move: ClusterSpec, ocp: string): string[] {
  const { type, status, obVersion = '', hostsToDelete, retainedHosts, warnings } = move;
  const all = [...hostsToDelete, ...retainedHosts];
  const hosts = (label: string, list: ClusterSpec['retainedHosts']) =>
    list.length > 0 &&
    `${label}: ${list.map((host) => formatCode(formatHostName(host, all), 90)).join(', ')}`;
  return compact([
    `*${formatClusterKey(move)}* · ${escapeText(`${type} · ${status} · OceanBase ${obVersion}`, 100)}`,
    hosts(`Hosts that leave ${ocp} with it`, hostsToDelete),
    hosts(
      `Hosts that stay in ${ocp}`,
      retainedHosts.filter(({ deleteIfOnline }) => !deleteIfOnline),
    ),
    hosts(
      `Hosts that stay in ${ocp} unless they are back online before the takeover`,
      retainedHosts.filter(({ deleteIfOnline }) => deleteIfOnline),
    ),
    hosts(
      'Offline',
      all.filter(({ isOffline }) => isOffline),
    ),
    ...warnings.map((text) => `⚠ ${escapeText(text, 1_000)}`),
  ]);
}

export function formatSummary(request: MigrationRequest, about: RenderContext): string[] {
  const { id, spec, migrations, endedAt } = request;
  const begun = getRequestStartTime(request);
  const toDo = formatChecklistItems(request, about);
  const isDone =
    endedAt !== undefined &&
    migrations.every((part) => part.outcome !== 'handed-off' || isAtDestination(request, part, about));
  const ended = endedAt === undefined ? '' : `, ended ${formatFullDate(endedAt, about)}`;
  return compact([
    `${id}: ${pluralize(spec.migrations.flat().length, 'cluster')} ${formatRoute(spec)}`,
    ...formatApprovalHistory(request, about),
    begun !== undefined && `Begun ${formatFullDate(begun, about)}${ended}`,
    ...migrations.flatMap((part) => [
      `• ${formatMigrationName(spec, part.clusterSpecs)} ${formatMigrationState(request, part, about)}${formatMigrationTimes(part, about)}`,
      ...part.history.decisions.map(
        ({ by, at, action }) =>
          `  ${formatMention(by)} ${RECOVERY_ACTION_VERBS[action]} the move, ${formatFullDate(at, about)}`,
      ),
    ]),
    ...formatExcludedClusters(spec).map((text) => `• ${text}`),
    toDo.length > 0 && 'Left to do:',
    ...toDo.map((text) => `• ${text}`),
    isDone && toDo.length === 0 && 'Nothing is left to do.',
  ]);
}

function formatMigrationState(request: MigrationRequest, part: Migration, about: RenderContext): string {
  if (part.outcome !== undefined) return formatCurrentLocation(request, part, about);
  if (part.stallReason !== undefined) return `has stopped. ${formatStallReason(request, part)}`;
  return part.history.startedAt === undefined ? 'waits' : 'moves';
}

function formatMigrationTimes({ outcome, history }: Migration, about: RenderContext): string {
  const { startedAt, endedAt, movedOutAt } = history;
  if (startedAt === undefined || endedAt === undefined) return '';
  const isWatched = movedOutAt !== undefined && (outcome === 'migrated' || outcome === 'rolled-back');
  const alone = isWatched ? `; no OCP watched it for ${formatElapsed(movedOutAt, endedAt)}` : '';
  return ` (${formatFullDate(startedAt, about)}, after ${formatElapsed(startedAt, endedAt)}${alone})`;
}

function formatApprovalHistory(
  { spec, approvals, requestedAt }: MigrationRequest,
  about: RenderContext,
): string[] {
  return [
    `Reason: ${escapeText(spec.reason, 1_500)}`,
    `Asked by ${formatMention(spec.requester)}, ${formatFullDate(requestedAt, about)}`,
    ...approvals.map((one) => `Approved by ${formatMention(one.user)}, ${formatFullDate(one.at, about)}`),
  ];
}
