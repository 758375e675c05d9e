/** Texts for a stalled migration: which OCP manages the cluster, why it stalled, and what to do. */

import { getAvailableActions } from '../../domain/actions/available-actions.ts';
import { getClusterKey } from '../../domain/cluster/cluster.ts';
import type { Migration } from '../../domain/migration/history.ts';
import { isStalledOnHosts } from '../../domain/migration/migration.ts';
import { getStallMessage, type StallMessageContext } from '../../domain/migration/stall-reasons.ts';
import type { ClusterSpec, Operation } from '../../domain/request/events.ts';
import type { MigrationRequest } from '../../domain/request/request.ts';
import type { RuntimeState } from '../../engine/runtime-state.ts';
import { formatFailure } from './failures.ts';
import { formatHostNames, formatMigrationName, formatOcpByRole, formatOcpName } from './names.ts';
import type { RenderContext } from './render-context.ts';
import { formatTime } from './time.ts';

/** Returns the icon, headline and advice for a stalled migration. */
export function formatStall(request: MigrationRequest, migration: Migration, context: RenderContext) {
  const isUnclear = migration.stallReason === 'unreachable' || migration.stallReason === 'outcome-unknown';
  return {
    icon: isUnclear ? '❓' : '❌',
    texts: [formatStallHeadline(request, migration, context), formatStallAdvice(request, migration, context)],
  };
}

function formatStallHeadline(
  request: MigrationRequest,
  migration: Migration,
  context: RenderContext,
): string {
  const { spec } = request;
  const { stallReason, knownLocations, history, clusterSpecs } = migration;
  const name = formatMigrationName(spec, clusterSpecs);
  const runningNote = areClustersRunning(request, migration, context) ? ' Its database runs.' : '';
  if (stallReason === 'managed-twice') return `Both OCPs list ${name}.${runningNote}`;
  const unmanaged = listUnmanagedClusters(request, migration, context);
  // Someone else has moved or deleted the cluster, so Moveout does not know whether its database is running.
  if (unmanaged.length > 0 && stallReason === 'moved-externally' && history.movedOutAt === undefined)
    return `${formatOcpName(spec.source)} does not list ${formatMigrationName(spec, unmanaged)} any more.`;
  if (unmanaged.length > 0)
    return `${formatUnmanaged(request, migration, context)}: alarms and backups are off.`;
  if (stallReason === 'outcome-unknown')
    return `It is not known whether the move of ${name} has begun.${runningNote}`;
  const { locations = {}, inconclusiveOcps = [] } = getMigrationRuntime(request, migration, context);
  if (Object.values(locations).includes('other')) return `The move of ${name} stopped.${runningNote}`;
  const isInTarget =
    findSucceededTakeover(migration)?.ocp === 'target' ||
    [...Object.values(locations), ...Object.values(knownLocations)].includes('target');
  const ocp = formatOcpByRole(spec, isInTarget ? 'target' : 'source');
  const when = formatTime(history.stall?.at ?? '', context);
  const lead = inconclusiveOcps.map(formatOcpName).includes(ocp) ? 'It is not known whether ' : '';
  return `The move of ${name} stopped at ${when}.${runningNote} ${lead}${ocp} still watches it.`;
}

/** Says that no OCP manages the migration's clusters, and that they are running if that is known. */
export function formatUnmanaged(
  request: MigrationRequest,
  migration: Migration,
  context: RenderContext,
  verb = 'watches',
) {
  const names = formatMigrationName(request.spec, listUnmanagedClusters(request, migration, context));
  return areClustersRunning(request, migration, context)
    ? `The database ${names} runs, but no OCP ${verb} it`
    : `No OCP ${verb} ${names}`;
}

function getMigrationRuntime(
  request: MigrationRequest,
  migration: Migration,
  context: RenderContext,
): RuntimeState {
  return context.getRuntime?.(request, request.migrations.indexOf(migration)) ?? {};
}

/** Whether all clusters of a migration were RUNNING when last observed. */
export function areClustersRunning(
  request: MigrationRequest,
  migration: Migration,
  context: RenderContext,
): boolean {
  const { clusterSummaries = {} } = getMigrationRuntime(request, migration, context);
  return migration.clusterSpecs.every((clusterSpec) => {
    const key = getClusterKey(clusterSpec);
    return (
      (clusterSummaries[key]?.status ?? migration.history.statuses[key] ?? clusterSpec.status) === 'RUNNING'
    );
  });
}

/** Finds a takeover whose task succeeded. Its OCP manages the cluster even if it does not list it yet. */
function findSucceededTakeover({ operation }: Migration): Operation | undefined {
  return operation.kind === 'succeeded' && operation.intent.kind === 'takeover'
    ? operation.intent
    : undefined;
}

/**
 * Lists the clusters that no OCP manages, according to the last observation or else to Moveout's operations.
 */
export function listUnmanagedClusters(
  request: MigrationRequest,
  migration: Migration,
  context: RenderContext,
): readonly ClusterSpec[] {
  const { knownLocations, operation, history, clusterSpecs } = migration;
  const { locations = {} } = getMigrationRuntime(request, migration, context);
  const isGone =
    operation.kind === 'succeeded' || (operation.kind === 'task' && history.stall?.task?.isGone === true);
  const movedOutKey = isGone && operation.intent.kind === 'move-out' ? operation.intent.cluster : undefined;
  return clusterSpecs.filter((clusterSpec) => {
    const key = getClusterKey(clusterSpec);
    const location = locations[key] ?? 'unknown';
    if (location !== 'unknown') return location === 'none';
    return (
      key === movedOutKey ||
      (knownLocations[key] === 'none' && findSucceededTakeover(migration)?.cluster !== key)
    );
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
    why: formatFailure(stall?.failure),
  };
}

/** Formats why a migration stalled, or returns `''` if it has no stall message. */
export function formatStallReason(request: Pick<MigrationRequest, 'spec'>, migration: Migration): string {
  return getStallMessage(migration)?.says(createReasonContext(request, migration)) ?? '';
}

/** Formats how to resolve a stall, or returns `''` if the migration has no stall message. */
export function formatStallRemedy(request: Pick<MigrationRequest, 'spec'>, migration: Migration): string {
  return getStallMessage(migration)?.helps(createReasonContext(request, migration)) ?? '';
}

function formatStallAdvice(request: MigrationRequest, migration: Migration, context: RenderContext): string {
  const { history } = migration;
  // The instruction about hosts must end the text: anything appended would read as part of "Do not delete the cluster".
  if (isStalledOnHosts(migration))
    return `${formatStallReason(request, migration)} ${formatStallRemedy(request, migration)}.`;
  const actions = getAvailableActions(request, getMigrationRuntime(request, migration, context).locations);
  const rollForwardLabel = actions.includes('roll-forward')
    ? `On to ${formatOcpName(request.spec.target)}`
    : '';
  const alternative = actions.includes('roll-back')
    ? formatRollbackLabel(request, migration, context)
    : rollForwardLabel;
  // Without this note, Retry would seem to have done nothing. A stall after a later move-out is a new
  // problem.
  const lastDecision = history.decisions.at(-1);
  const retryNote =
    lastDecision?.action === 'retry' && (history.movedOutAt ?? '') < lastDecision.at
      ? `Retried at ${formatTime(lastDecision.at, context)}. `
      : '';
  return `${retryNote}${formatStallReason(request, migration)} ${formatStallRemedy(request, migration)}${alternative && `, or press ${alternative}`}.`;
}

/** Formats the rollback button's label: "Back to …" if a cluster is unmanaged, and otherwise "Keep …". */
export function formatRollbackLabel(
  request: MigrationRequest,
  migration: Migration,
  context: RenderContext,
): string {
  const { spec } = request;
  const isUnmanaged = listUnmanagedClusters(request, migration, context).length > 0;
  return isUnmanaged
    ? `Back to ${formatOcpName(spec.source)}`
    : `Keep ${formatMigrationName(spec, migration.clusterSpecs)} in ${formatOcpName(spec.source)}`;
}
