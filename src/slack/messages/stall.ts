/** The text about a move that has stopped: whether its database runs, which OCP watches it, why it stopped, and what helps. */

import { getAvailableActions } from '../../domain/actions/available-actions.ts';
import { getClusterKey } from '../../domain/cluster/cluster.ts';
import type { Migration } from '../../domain/migration/history.ts';
import { isStalledOnHosts } from '../../domain/migration/migration.ts';
import { getStallMessage, type StallMessageContext } from '../../domain/migration/stall-reasons.ts';
import type { ClusterSpec, Operation } from '../../domain/request/events.ts';
import type { MigrationRequest } from '../../domain/request/request.ts';
import type { RuntimeState } from '../../engine/runtime-state.ts';
import { escapeText } from '../blocks/mrkdwn.ts';
import { formatHostNames, formatMigrationName, formatOcpByRole, formatOcpName } from './names.ts';
import type { RenderContext } from './render-context.ts';
import { formatTime } from './time.ts';

export function formatStall(request: MigrationRequest, part: Migration, about: RenderContext) {
  const isUnclear = part.stallReason === 'unreachable' || part.stallReason === 'outcome-unknown';
  return {
    icon: isUnclear ? '❓' : '❌',
    texts: [formatStallHeadline(request, part, about), formatStallAdvice(request, part, about)],
  };
}

function formatStallHeadline(request: MigrationRequest, part: Migration, about: RenderContext): string {
  const { spec } = request;
  const { stallReason, knownLocations, history, clusterSpecs } = part;
  const name = formatMigrationName(spec, clusterSpecs);
  const runs = areClustersRunning(request, part, about) ? ' Its database runs.' : '';
  if (stallReason === 'managed-twice') return `Both OCPs list ${name}.${runs}`;
  const alone = listUnmanagedClusters(request, part, about);
  // Somebody else has moved or deleted the cluster, so Moveout does not know whether its database runs.
  if (alone.length > 0 && stallReason === 'moved-externally' && history.movedOutAt === undefined)
    return `${formatOcpName(spec.source)} does not list ${formatMigrationName(spec, alone)} any more.`;
  if (alone.length > 0) return `${formatUnmanaged(request, part, about)}: alarms and backups are off.`;
  if (stallReason === 'outcome-unknown')
    return `It is not known whether the move of ${name} has begun.${runs}`;
  const { locations = {}, inconclusiveOcps = [] } = getMigrationRuntime(request, part, about);
  if (Object.values(locations).includes('other')) return `The move of ${name} stopped.${runs}`;
  const isNew =
    findSucceededTakeover(part)?.ocp === 'target' ||
    [...Object.values(locations), ...Object.values(knownLocations)].includes('target');
  const ocp = formatOcpByRole(spec, isNew ? 'target' : 'source');
  const when = formatTime(history.stall?.at ?? '', about);
  const lead = inconclusiveOcps.map(formatOcpName).includes(ocp) ? 'It is not known whether ' : '';
  return `The move of ${name} stopped at ${when}.${runs} ${lead}${ocp} still watches it.`;
}

/** `The database payments runs, but no OCP watches it`, or only what is known of that. */
export function formatUnmanaged(
  request: MigrationRequest,
  part: Migration,
  about: RenderContext,
  watches = 'watches',
) {
  const names = formatMigrationName(request.spec, listUnmanagedClusters(request, part, about));
  return areClustersRunning(request, part, about)
    ? `The database ${names} runs, but no OCP ${watches} it`
    : `No OCP ${watches} ${names}`;
}

function getMigrationRuntime(request: MigrationRequest, part: Migration, about: RenderContext): RuntimeState {
  return about.getRuntime?.(request, request.migrations.indexOf(part)) ?? {};
}

/** Whether OCP last listed all clusters of the part as RUNNING. */
export function areClustersRunning(
  request: MigrationRequest,
  part: Migration,
  about: RenderContext,
): boolean {
  const { clusterSummaries: records = {} } = getMigrationRuntime(request, part, about);
  return part.clusterSpecs.every((move) => {
    const key = getClusterKey(move);
    return (records[key]?.status ?? part.history.statuses[key] ?? move.status) === 'RUNNING';
  });
}

/** The take-over whose task has succeeded. Its OCP has the cluster, even if the list does not show it. */
function findSucceededTakeover({ operation }: Migration): Operation | undefined {
  return operation.kind === 'succeeded' && operation.intent.kind === 'takeover'
    ? operation.intent
    : undefined;
}

/** The clusters that no OCP has, by the last look at the OCPs. If that did not tell, by what Moveout's calls have done. */
export function listUnmanagedClusters(
  request: MigrationRequest,
  part: Migration,
  about: RenderContext,
): readonly ClusterSpec[] {
  const { knownLocations, operation, history, clusterSpecs } = part;
  const { locations = {} } = getMigrationRuntime(request, part, about);
  const isGone =
    operation.kind === 'succeeded' || (operation.kind === 'task' && history.stall?.task?.isGone === true);
  const left = isGone && operation.intent.kind === 'move-out' ? operation.intent.cluster : undefined;
  return clusterSpecs.filter((move) => {
    const key = getClusterKey(move);
    const place = locations[key] ?? 'unknown';
    if (place !== 'unknown') return place === 'none';
    return key === left || (knownLocations[key] === 'none' && findSucceededTakeover(part)?.cluster !== key);
  });
}

function createReasonContext(
  { spec }: Pick<MigrationRequest, 'spec'>,
  { history: { stall } }: Migration,
): StallMessageContext {
  const hosts = stall?.hosts ?? stall?.task?.subtasks.flatMap(({ host }) => host ?? []) ?? [];
  return {
    ocp: stall?.failure?.ocp ? formatOcpName(stall.failure.ocp) : formatOcpByRole(spec, stall?.ocp),
    host: formatHostNames(hosts),
    hostCount: hosts.length,
    why: escapeText(stall?.failure?.message ?? '', 500),
  };
}

export function formatStallReason(request: Pick<MigrationRequest, 'spec'>, part: Migration): string {
  return getStallMessage(part)?.says(createReasonContext(request, part)) ?? '';
}

export function formatStallRemedy(request: Pick<MigrationRequest, 'spec'>, part: Migration): string {
  return getStallMessage(part)?.helps(createReasonContext(request, part)) ?? '';
}

function formatStallAdvice(request: MigrationRequest, part: Migration, about: RenderContext): string {
  const { history } = part;
  // The instruction about hosts must end the text: anything appended would read as part of "Do not delete the cluster".
  if (isStalledOnHosts(part))
    return `${formatStallReason(request, part)} ${formatStallRemedy(request, part)}.`;
  const can = getAvailableActions(request, getMigrationRuntime(request, part, about).locations);
  const on = can.includes('roll-forward') ? `On to ${formatOcpName(request.spec.target)}` : '';
  const way = can.includes('roll-back') ? formatRollbackLabel(request, part, about) : on;
  // Without this, Retry seems to have done nothing. If the cluster has left since, the trouble is another one.
  const last = history.decisions.at(-1);
  const again =
    last?.action === 'retry' && (history.movedOutAt ?? '') < last.at
      ? `Retried at ${formatTime(last.at, about)}. `
      : '';
  return `${again}${formatStallReason(request, part)} ${formatStallRemedy(request, part)}${way && `, or press ${way}`}.`;
}

/** The label of the button that undoes a move. A cluster that has not left cannot go back, so there it says Keep. */
export function formatRollbackLabel(
  request: MigrationRequest,
  part: Migration,
  about: RenderContext,
): string {
  const { spec } = request;
  const isOut = listUnmanagedClusters(request, part, about).length > 0;
  return isOut
    ? `Back to ${formatOcpName(spec.source)}`
    : `Keep ${formatMigrationName(spec, part.clusterSpecs)} in ${formatOcpName(spec.source)}`;
}
