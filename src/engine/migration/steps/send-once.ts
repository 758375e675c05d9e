import type { ClusterSummary } from '../../../domain/cluster/cluster.ts';
import { formatMetadataClusterMessage } from '../../../domain/cluster/preflight.ts';
import type { Task } from '../../../domain/cluster/task.ts';
import type { Failure } from '../../../domain/migration/failure.ts';
import { isOperationDone } from '../../../domain/migration/location.ts';
import { foldMigration, mayHaveLeftSource } from '../../../domain/migration/migration.ts';
import type { MigrationEvent, Operation } from '../../../domain/request/events.ts';
import { getClusterSpec } from '../../../domain/request/request.ts';
import { isRejection, OcpError } from '../../../ports/ocp-client.ts';
import type { StepContext, StepResult } from '../../context.ts';
import { findTrackedCluster } from '../../follow-up/cluster-recorder.ts';
import { fetchVisibleTasks } from '../../observation/cluster-lookup.ts';
import { observeMigration } from '../../observation/observer.ts';
import { getOcpByRole } from '../../ocp-lookup.ts';
import { deleteRejectedSecret, type SentSecrets } from '../../secrets/request-secrets.ts';
import { explainStaleRecord } from '../../takeover/precheck.ts';
import { recordUnsentWrite } from '../retry-policy.ts';

type IntentEvent = Extract<MigrationEvent, { type: 'operation-intended' }>;

/** Stores the intent, calls `send`, and returns the resulting events. `record` is the OCP's entry for the cluster before the call. */
export async function sendOnce(
  context: StepContext,
  step: Operation,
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
  const { engine: world, request } = context;
  const ocp = getOcpByRole(world, request, step.ocp);
  const again = { requeueAt: world.clock.now() };
  // Last, so that every task that comes after it is new.
  const [newest] = record === undefined ? [] : await fetchVisibleTasks(ocp, record.id);
  const leaving = step.kind === 'move-out' ? { clusterId: record?.id, status: record?.status } : {};
  const intent: IntentEvent = {
    type: 'operation-intended',
    intent: step,
    lastTaskId: newest?.id ?? 0,
    ...details,
    ...leaving,
  };
  if (!(await context.record(intent))) return again;
  // It belongs to the previous operation.
  context.runtime.task = undefined;
  try {
    const { id, clusterId } = await send();
    context.runtime.unsentWrite = undefined;
    return { events: [{ type: 'operation-accepted', taskId: id, clusterId }] };
  } catch (error) {
    // The intent is stored, so the next reconciliation finds out whether OCP received the call.
    if (!(error instanceof OcpError)) throw error;
    if (error.nextTryMs !== undefined) {
      recordUnsentWrite(context, error);
      await context.record({ type: 'operation-deferred' });
      // Moveout tries again, and tells people if that lasts.
      throw error;
    }
    // A gateway may have sent it twice: then OCP says no to the second.
    if (!isRejection(error) || (await mayHaveBeenAccepted(context, intent))) return again;
    if (sent !== undefined) await deleteRejectedSecret(world.secretStore, request.id, sent, error.failure);
    return { events: await handleRejection(context, step, error.failure) };
  }
}

async function handleRejection(
  { engine: world, request, migration: part }: StepContext,
  step: Operation,
  why: Failure,
): Promise<MigrationEvent[]> {
  const move = getClusterSpec(part, step.cluster);
  const ocp = getOcpByRole(world, request, step.ocp);
  const refused = { type: 'operation-rejected', failure: await explainStaleRecord(ocp, move, why) } as const;
  if (why.kind !== 'metadata-cluster') return [refused];
  // From now on form and lists know that it must stay.
  const kept = findTrackedCluster(world, move);
  if (kept !== undefined)
    await world.trackedClusters.update(kept.id, (known) => known && { ...known, isMetadataCluster: true });
  // Its standby may have left already, and then people decide.
  return mayHaveLeftSource(part)
    ? [refused]
    : [refused, { type: 'ended', outcome: 'not-migrated', reason: formatMetadataClusterMessage(ocp.name) }];
}

/** Whether the OCP has accepted the call although it has answered with a refusal, or may have. */
async function mayHaveBeenAccepted(context: StepContext, intent: IntentEvent): Promise<boolean> {
  // `job.part` is still as it was before the call.
  const { migration: part } = context;
  const history = { ...part.history, lastTaskId: intent.lastTaskId };
  const seen = await observeMigration({
    ...context,
    migration: { ...part, ...foldMigration(part, intent), history },
  });
  // If the OCP cannot be read now, its refusal counts.
  if (seen.unreachableOcps.includes(getOcpByRole(context.engine, context.request, intent.intent.ocp).name))
    return false;
  return seen.task !== undefined || seen.isListed === undefined || isOperationDone(intent.intent, seen);
}
