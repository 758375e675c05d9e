import type { ClusterSummary, Task } from '../../request/cluster.ts';
import type { PartEvent, Step } from '../../request/events.ts';
import type { Failure } from '../../request/failure.ts';
import { foldPart, mayHaveLeft } from '../../request/part.ts';
import { moveIn } from '../../request/request.ts';
import { ownText } from '../../request/what-blocks-or-warns.ts';
import { isDone } from '../../request/where-it-is.ts';
import { forgetWrong, type SentSecrets } from '../keep-and-delete-secrets.ts';
import { look } from '../look-at-all-ocps.ts';
import { noteUnsent } from '../nothing-waits-forever.ts';
import { tasksOn } from '../ocp-has-cluster.ts';
import { ocpAt } from '../ocp-lookup.ts';
import { isRefusal, OcpFault } from '../ocp-port.ts';
import { aboutRecord } from '../precheck.ts';
import { recordOf } from '../record-clusters.ts';
import type { Job, StepResult } from '../world.ts';

type Intent = Extract<PartEvent, { type: 'operation-intended' }>;

/** Stores the intent, calls `send`, and returns the resulting events. `record` is the OCP's entry for the cluster before the call. */
export async function sendOnce(
  job: Job,
  step: Step,
  {
    record,
    details,
    sent,
  }: {
    readonly record: ClusterSummary | undefined;
    readonly details: Pick<Intent, 'credentialId' | 'hostsToDelete' | 'hasOnlyTheseHosts'>;
    readonly sent?: SentSecrets;
  },
  send: () => Promise<Pick<Task, 'id' | 'clusterId'>>,
): Promise<StepResult> {
  const { world, request } = job;
  const ocp = ocpAt(world, request, step.ocp);
  const again = { again: world.clock.now() };
  // Last, so that every task that comes after it is new.
  const [newest] = record === undefined ? [] : await tasksOn(ocp, record.id);
  const leaving = step.kind === 'move-out' ? { clusterId: record?.id, status: record?.status } : {};
  const intent: Intent = {
    type: 'operation-intended',
    intent: step,
    lastTaskId: newest?.id ?? 0,
    ...details,
    ...leaving,
  };
  if (!(await job.record(intent))) return again;
  // It belongs to the previous operation.
  job.last.task = undefined;
  try {
    const { id, clusterId } = await send();
    job.last.unsent = undefined;
    return { events: [{ type: 'operation-accepted', taskId: id, clusterId }] };
  } catch (error) {
    // The intent is stored, so the next reconciliation finds out whether OCP received the call.
    if (!(error instanceof OcpFault)) throw error;
    if (error.nextTryMs !== undefined) {
      noteUnsent(job, error);
      await job.record({ type: 'operation-deferred' });
      // Moveout tries again, and tells people if that lasts.
      throw error;
    }
    // A gateway may have sent it twice: then OCP says no to the second.
    if (!isRefusal(error) || (await isTaken(job, intent))) return again;
    if (sent !== undefined) await forgetWrong(world.vault, request.id, sent, error.failure);
    return { events: await afterRefusal(job, step, error.failure) };
  }
}

async function afterRefusal({ world, request, part }: Job, step: Step, why: Failure): Promise<PartEvent[]> {
  const move = moveIn(part, step.cluster);
  const ocp = ocpAt(world, request, step.ocp);
  const refused = { type: 'operation-rejected', failure: await aboutRecord(ocp, move, why) } as const;
  if (why.kind !== 'metadata-cluster') return [refused];
  // From now on form and lists know that it must stay.
  const kept = recordOf(world, move);
  if (kept !== undefined)
    await world.clusters.change(kept.id, (known) => known && { ...known, isMetadataCluster: true });
  // Its standby may have left already, and then people decide.
  return mayHaveLeft(part)
    ? [refused]
    : [refused, { type: 'ended', outcome: 'not-migrated', reason: ownText(ocp.name) }];
}

/** Whether the OCP has accepted the call although it has answered with a refusal, or may have. */
async function isTaken(job: Job, intent: Intent): Promise<boolean> {
  // `job.part` is still as it was before the call.
  const { part } = job;
  const history = { ...part.history, lastTaskId: intent.lastTaskId };
  const seen = await look({ ...job, part: { ...part, ...foldPart(part, intent), history } });
  // If the OCP cannot be read now, its refusal counts.
  if (seen.unreachableOcps.includes(ocpAt(job.world, job.request, intent.intent.ocp).name)) return false;
  return seen.task !== undefined || seen.isListed === undefined || isDone(intent.intent, seen);
}
