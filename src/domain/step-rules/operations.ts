/** What a move-out stores and sends, and what the rejection of an operation means. */

import type { BackupReport } from '../backup/backup-strategy.ts';
import { mergeStrategies } from '../backup/previous-strategy.ts';
import { type ClusterSummary, getClusterKey, type InventoryHost, isOffline } from '../cluster/cluster.ts';
import type { ClusterSpec } from '../cluster/cluster-spec.ts';
import type { MigrationEvent, Operation } from '../events/events.ts';
import type { Failure } from '../failure/failure.ts';
import { type RemainingHost, toDeletionRequests } from '../hosts/deletion.ts';
import { listPreviousStrategies } from '../migration/history.ts';
import { isOperationDone } from '../migration/location.ts';
import { isEveryClusterIn, type Migration } from '../migration/migration.ts';
import { explainStaleRecord, type TakeoverParams } from '../observation/precheck.ts';
import { isUnresponsive } from '../observation/presence.ts';
import type { ClusterFacts } from '../preflight/cluster-facts.ts';
import { type MoveOutParams, shouldKeepClusterInfo } from '../preflight/cluster-plan.ts';
import { getClusterSpec, getOcpName, type MigrationRequest } from '../request/request.ts';
import type { SentSecrets } from '../request/secrets.ts';
import { getResponsibleOcp } from './delay-limits.ts';
import type { DetailedObservation } from './detailed-observation.ts';
import type { StepContext } from './step-context.ts';

/** What the OCPs report about a cluster right before its move-out. */
export interface MoveOutFacts extends ClusterFacts {
  /** All hosts of the source. */
  readonly inventory: readonly InventoryHost[];
  readonly lastTaskId: number;
}

/** The event that is stored before a move-out or a takeover is sent. */
export type OperationIntent = Extract<MigrationEvent, { type: 'operation-intended' }>;

/** A move-out or a takeover that OCP has rejected, and its reason. */
export interface Rejection {
  readonly kind: 'rejected';
  readonly intent: Operation;
  readonly failure: Failure;
}

export function isDeletable({ disposition }: RemainingHost): boolean {
  return disposition.kind === 'delete';
}

export function toMoveOutIntent(
  operation: Operation,
  facts: MoveOutFacts,
  deletable: readonly RemainingHost[],
  hasOnlyTheseHosts: boolean,
): OperationIntent {
  return {
    type: 'operation-intended',
    operation,
    lastTaskId: facts.lastTaskId,
    clusterId: facts.cluster.id,
    status: facts.cluster.status,
    // An old OCP has no move-out options and cannot delete hosts with the call. The client then omits the parameters,
    // so the intent must not record that the deletion was requested.
    hostsToDelete: facts.hasMoveOutOptions ? toDeletionRequests(deletable) : undefined,
    hasOnlyTheseHosts: hasOnlyTheseHosts ? true : undefined,
  };
}

export function toMoveOutParams(
  request: MigrationRequest,
  clusterSpec: ClusterSpec,
  { cluster }: MoveOutFacts,
  deletable: readonly RemainingHost[],
): MoveOutParams {
  return {
    deleteHostIds: deletable.map(({ id }) => id),
    // OCP cannot run the task's steps on an offline host.
    skipHostIds: cluster.hosts.filter(isOffline).map(({ id }) => id),
    // An OBProxy that stays in the source may still ask it for the cluster's address.
    keepClusterInfo: shouldKeepClusterInfo(request.spec, clusterSpec, cluster),
  };
}

/** Builds the event that records a cluster's current backup strategies; `undefined` if they have not changed. */
export function toStrategyChangeEvent(
  { history }: Migration,
  clusterSpec: ClusterSpec,
  report: BackupReport,
): MigrationEvent | undefined {
  // Normally, a recorded strategy that the source no longer has was deleted by a user. But if the cluster has left the
  // source and returned, that move-out has deleted its strategies, and they are still wanted.
  const cluster = getClusterKey(clusterSpec);
  const recorded = listPreviousStrategies(history, clusterSpec);
  const hasReturned = history.everLeftSource.includes(cluster);
  const strategies = mergeStrategies(recorded, report, hasReturned);

  if (JSON.stringify(strategies) === JSON.stringify(recorded)) return undefined;
  return { type: 'strategies-read', cluster, strategies };
}

/**
 * Whether a rejection counts only once a read confirms it. Wrongly believing that a move-out was rejected would leave
 * the cluster unmanaged.
 *
 * If the call was duplicated, the second one fails for an unknown reason, or because the cluster is already gone. Any
 * other reason, such as a missing permission, would have applied to the first call too.
 */
export function needsConfirmation(operation: Operation, { kind }: Failure): boolean {
  return operation.kind === 'move-out' && (kind === undefined || kind === 'not-found');
}

/**
 * Whether to believe the rejection of the open operation. A gateway may have sent the call twice, in which case OCP
 * carries out the first and rejects the duplicate. An observation after the call therefore decides.
 */
export function isRejectionCredible(
  context: StepContext,
  observation: DetailedObservation,
  { intent, failure }: Rejection,
): boolean {
  if (isResponsibleOcpDown(context, observation)) return !needsConfirmation(intent, failure);

  // A new task shows that OCP has started the operation after all.
  if (observation.task !== undefined) return false;

  // An inconclusive list cannot show that nothing has changed.
  if (observation.isListed === undefined) return false;

  return !isOperationDone(intent, observation);
}

function isResponsibleOcpDown(context: StepContext, { reports }: DetailedObservation): boolean {
  const ocpName = getResponsibleOcp(context);
  return reports.some(({ ocp, presence }) => ocp === ocpName && isUnresponsive(presence));
}

/**
 * Returns the events for a rejected move-out or takeover.
 *
 * @param entries The cluster list of its OCP, or none if that is unreadable.
 */
export function toRejectionEvents(
  { request, migration }: StepContext,
  { intent: { cluster, role }, failure }: Rejection,
  entries: readonly ClusterSummary[],
): MigrationEvent[] {
  const ocpName = getOcpName(request.spec, role);

  // If OCP says that the cluster already exists, its list may show that a stale record is to blame.
  const explainedFailure = explainStaleRecord(entries, getClusterSpec(migration, cluster), failure);
  const events: MigrationEvent[] = [{ type: 'operation-rejected', failure: explainedFailure }];

  // A metadata cluster can never move out, so its migration ends. It does not if a standby has already left, which
  // would then stay unmanaged.
  if (failure.kind === 'metadata-cluster' && isEveryClusterIn('source', migration.knownLocations)) {
    const reason: Failure = { cause: { code: 'metadata-cluster', ocp: ocpName, cluster } };
    events.push({ type: 'ended', outcome: 'not-migrated', reason });
  }
  return events;
}

/** Returns the secrets that a takeover has used, in the shape in which a request's secrets are stored. */
export function toSentSecrets(cluster: string, ocpName: string, params: TakeoverParams): SentSecrets {
  const { rootSysPassword, proxyroPassword, newHosts } = params;
  const secrets = {
    'root@sys': { [cluster]: rootSysPassword },
    'proxyro@sys': proxyroPassword === undefined ? {} : { [cluster]: proxyroPassword },
    hosts: { [ocpName]: { credentialId: newHosts?.credentialId } },
  };
  return { cluster, ocp: ocpName, secrets };
}
