import type { ClusterSummary } from '../../../domain/cluster/cluster.ts';
import type { Task } from '../../../domain/cluster/task.ts';
import type { Failure } from '../../../domain/migration/failure.ts';
import { isOperationDone } from '../../../domain/migration/location.ts';
import { foldMigration } from '../../../domain/migration/migration-fold.ts';
import type { MigrationEvent, Operation } from '../../../domain/request/events.ts';
import { getClusterSpec } from '../../../domain/request/request.ts';
import type { SentSecrets } from '../../../domain/request/secrets.ts';
import { isRejection, OcpError } from '../../../ports/ocp-client.ts';
import type { StepContext, StepResult } from '../../context.ts';
import { findTrackedCluster } from '../../follow-up/cluster-recorder.ts';
import { fetchVisibleTasks } from '../../observation/cluster-lookup.ts';
import { observeMigration } from '../../observation/observer.ts';
import { getOcpByRole } from '../../ocp-lookup.ts';
import { deleteRejectedSecret } from '../../secrets/request-secrets.ts';
import { explainStaleRecord } from '../../takeover/precheck.ts';
import { deferUnsentWrite } from '../retry-policy.ts';

type IntentEvent = Extract<MigrationEvent, { type: 'operation-intended' }>;

/**
 * Sends an operation at most once: stores the intent, calls `send`, and returns the resulting events.
 *
 * If the outcome is unknown, the migration is requeued and the next observation determines it. `record` is
 * the OCP's entry for the cluster before the call, and `sent` holds the secrets that the call contains.
 *
 * @throws {OcpError} If the call was not sent.
 */
export async function sendOnce(
  context: StepContext,
  operation: Operation,
  {
    record,
    details,
    sent,
  }: {
    readonly record: ClusterSummary | undefined;
    readonly details: Pick<IntentEvent, 'credentialId' | 'hostsToDelete' | 'hasOnlyTheseHosts'>;
    readonly sent?: SentSecrets;
  },
  send: () => Promise<Pick<Task, 'id' | 'clusterId'>>,
): Promise<StepResult> {
  const { engine, request } = context;
  const ocp = getOcpByRole(engine, request, operation.ocp);
  const requeueNow = { requeueAt: engine.clock.now() };
  // This is the last read before the call, so that any task with a higher ID is known to be new.
  const [newestTask] = record === undefined ? [] : await fetchVisibleTasks(ocp, record.id);
  const moveOutDetails =
    operation.kind === 'move-out' ? { clusterId: record?.id, status: record?.status } : {};
  const intent: IntentEvent = {
    type: 'operation-intended',
    intent: operation,
    lastTaskId: newestTask?.id ?? 0,
    ...details,
    ...moveOutDetails,
  };
  if (!(await context.record(intent))) return requeueNow;
  // The cached task belongs to the previous operation.
  context.runtime.task = undefined;
  try {
    const { id, clusterId } = await send();
    context.runtime.unsentWrite = undefined;
    return { events: [{ type: 'operation-accepted', taskId: id, clusterId }] };
  } catch (error) {
    // The intent is stored, so the next reconciliation finds out whether OCP received the call.
    if (!(error instanceof OcpError)) throw error;
    if (error.outcome === 'not-sent') {
      await context.record({ type: 'operation-deferred' });
      return deferUnsentWrite(context, ocp.name, error);
    }
    context.runtime.unsentWrite = undefined;
    // A gateway may have sent the call twice, in which case OCP rejects only the duplicate.
    if (!isRejection(error) || (await mayHaveBeenAccepted(context, intent))) return requeueNow;
    if (sent !== undefined) await deleteRejectedSecret(engine.secretStore, request.id, sent, error.failure);
    return { events: await handleRejection(context, operation, error.failure) };
  }
}

async function handleRejection(
  { engine, request, migration }: StepContext,
  operation: Operation,
  failure: Failure,
): Promise<MigrationEvent[]> {
  const clusterSpec = getClusterSpec(migration, operation.cluster);
  const ocp = getOcpByRole(engine, request, operation.ocp);
  const rejected = {
    type: 'operation-rejected',
    failure: await explainStaleRecord(ocp, clusterSpec, failure),
  } as const;
  if (failure.kind !== 'metadata-cluster') return [rejected];
  // The flag lets the form and the lists show that this cluster cannot be migrated.
  const tracked = findTrackedCluster(engine, clusterSpec);
  if (tracked !== undefined)
    await engine.trackedClusters.update(
      tracked.id,
      (record) => record && { ...record, isMetadataCluster: true },
    );
  const cause = { code: 'metadata-cluster', ocp: ocp.name, cluster: operation.cluster } as const;
  // If its standby has already moved out, an operator must decide how to continue.
  return Object.values(migration.knownLocations).some((location) => location !== 'source')
    ? [rejected]
    : [rejected, { type: 'ended', outcome: 'not-migrated', reason: { cause } }];
}

/** Whether the OCP may have accepted the operation even though it responded with a rejection. */
async function mayHaveBeenAccepted(context: StepContext, intent: IntentEvent): Promise<boolean> {
  // The context predates the intent, so the intent is folded in before observing.
  const { migration } = context;
  const history = { ...migration.history, lastTaskId: intent.lastTaskId };
  const observation = await observeMigration({
    ...context,
    migration: { ...migration, ...foldMigration(migration, intent), history },
  });
  // If the OCP is unreachable now, its rejection stands.
  if (
    observation.unreachableOcps.includes(
      getOcpByRole(context.engine, context.request, intent.intent.ocp).name,
    )
  )
    return false;
  return (
    observation.task !== undefined ||
    observation.isListed === undefined ||
    isOperationDone(intent.intent, observation)
  );
}
