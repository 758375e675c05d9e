/** The calls that move a cluster: out of its OCP, and into one. Each is sent once; only a person can have it sent again. */

import { listRemainingHosts, retainHostsInUse } from '../../request/approved-hosts.ts';
import { type ClusterSummary, clusterKey, isOffline, type Task } from '../../request/cluster.ts';
import type { PartEvent, Step } from '../../request/events.ts';
import type { Failure } from '../../request/failure.ts';
import { omitUnreadableOutsiders } from '../../request/host-classification.ts';
import { toDeletionRequests } from '../../request/host-deletion.ts';
import { keepsClusterInfo } from '../../request/obproxies.ts';
import { foldPart, mayHaveLeft } from '../../request/part.ts';
import { moveIn } from '../../request/request.ts';
import type { OcpFacts } from '../../request/what-blocks-or-warns.ts';
import { ownText } from '../../request/what-blocks-or-warns.ts';
import { isDone } from '../../request/where-it-is.ts';
import { forgetWrong, type SentSecrets } from '../keep-and-delete-secrets.ts';
import { look } from '../look-at-all-ocps.ts';
import { noteUnsent } from '../nothing-waits-forever.ts';
import { findCluster, tasksOn } from '../ocp-has-cluster.ts';
import { ocpAt } from '../ocp-lookup.ts';
import { isRefusal, OcpFault, type TakeOverOrder } from '../ocp-port.ts';
import { aboutRecord, checkWithSealed } from '../precheck.ts';
import { readFacts } from '../read-facts.ts';
import { recordCluster, recordOf } from '../record-clusters.ts';
import { later } from '../time.ts';
import type { Job, StepResult } from '../world.ts';
import { prepare } from './check-again-before-start.ts';

/** Moves a cluster out. Before the first one of a part, the rules are checked again and can still stop the part. */
export async function leave(job: Job, step: Step): Promise<StepResult> {
  const { world, request, part } = job;
  const event = mayHaveLeft(part) ? undefined : await prepare(job);
  if (event !== undefined) return { events: [event] };
  const ocp = ocpAt(world, request, 'old');
  const move = moveIn(part, step.cluster);
  // Its id may be that of another cluster by now.
  const facts = await readFacts(world, ocp, (await findCluster(ocp, move)).id);
  const listings = mayHaveLeft(part)
    ? omitUnreadableOutsiders(facts.listings, request.terms.to)
    : facts.listings;
  const hosts = listRemainingHosts(part, move, facts.cluster.hosts, { ...facts, listings });
  const retention = retainHostsInUse(hosts);
  if (retention !== undefined) return { events: [retention] };
  // An OCP has become unreadable since the preflight checks, which decide what that means.
  if (!mayHaveLeft(part) && hosts.some(({ disposition }) => disposition.kind === 'unknown'))
    return { again: later(world, world.pace.secondLook) };
  const deletable = hosts.filter(({ disposition }) => disposition.kind === 'delete');
  const order = {
    deleteHostIds: deletable.map(({ id }) => id),
    skipHostIds: facts.cluster.hosts.filter(isOffline).map(({ id }) => id),
    keepClusterInfo: keepsClusterInfo(request.terms, move, facts.cluster),
  };
  // Record all clusters of the part now: people may finish it by hand before the others have left.
  for (const one of part.moves)
    if (part.knownPlaces[clusterKey(one)] === 'old') await recordCluster(world, request, ocp, one);
  const details = {
    deleteHosts: facts.hasMoveOutOptions ? toDeletionRequests(deletable) : undefined,
    hasOnlyTheseHosts: isWholeInventory(order.deleteHostIds, facts) || undefined,
  };
  return sendOnce(job, step, { record: facts.cluster, details }, () => ocp.moveOut(facts.cluster.id, order));
}

function isWholeInventory(hostIds: readonly number[], { cluster, listings }: OcpFacts): boolean {
  const listing = listings.find(({ ocp }) => ocp === cluster.ocp);
  const inventory = listing !== undefined && 'hosts' in listing ? listing.hosts : [];
  return inventory.length > 0 && inventory.every(({ id }) => hostIds.includes(id));
}

export async function arrive(job: Job, step: Step): Promise<StepResult> {
  const ocp = ocpAt(job.world, job.request, step.ocp);
  const order = await checkWithSealed(job, ocp, moveIn(job.part, step.cluster));
  if ('cannot' in order) return { events: [{ type: 'stopped', why: 'refused', failure: order.cannot }] };
  // An earlier take-over may have left one behind.
  const record = (await ocp.listClusters()).find((one) => clusterKey(one) === step.cluster);
  const credentialId = order.newHosts?.credentialId;
  const sent = toSentSecrets(step.cluster, ocp.name, order);
  return sendOnce(job, step, { record, details: { credentialId }, sent }, () => ocp.takeOver(order));
}

function toSentSecrets(cluster: string, ocp: string, order: TakeOverOrder): SentSecrets {
  const { rootSysPassword, proxyroPassword, newHosts } = order;
  const secrets = {
    passwords: { [cluster]: rootSysPassword },
    proxyro: proxyroPassword === undefined ? {} : { [cluster]: proxyroPassword },
    hosts: { [ocp]: { credentialId: newHosts?.credentialId } },
  };
  return { cluster, ocp, secrets };
}

type Intent = Extract<PartEvent, { type: 'intended' }>;

/** `record`: what its OCP has of the cluster before the call. */
async function sendOnce(
  job: Job,
  step: Step,
  {
    record,
    details,
    sent,
  }: {
    readonly record: ClusterSummary | undefined;
    readonly details: Pick<Intent, 'credentialId' | 'deleteHosts' | 'hasOnlyTheseHosts'>;
    readonly sent?: SentSecrets;
  },
  send: () => Promise<Pick<Task, 'id' | 'clusterId'>>,
): Promise<StepResult> {
  const { world, request } = job;
  const ocp = ocpAt(world, request, step.ocp);
  const again = { again: world.clock.now() };
  // Last, so that every task that comes after it is new.
  const [newest] = record === undefined ? [] : await tasksOn(ocp, record.id);
  const leaving = step.name === 'leave' ? { clusterId: record?.id, status: record?.status } : {};
  const intent: Intent = { type: 'intended', step, lastTaskId: newest?.id ?? 0, ...details, ...leaving };
  if (!(await job.record(intent))) return again;
  // It belongs to the previous operation.
  job.last.task = undefined;
  try {
    const { id, clusterId } = await send();
    job.last.unsent = undefined;
    return { events: [{ type: 'accepted', taskId: id, clusterId }] };
  } catch (error) {
    // The intent is stored, so the next reconciliation finds out whether OCP received the call.
    if (!(error instanceof OcpFault)) throw error;
    if (error.nextTryMs !== undefined) {
      noteUnsent(job, error);
      await job.record({ type: 'put off' });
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
  const refused = { type: 'refused', failure: await aboutRecord(ocp, move, why) } as const;
  if (why.kind !== 'metadata cluster') return [refused];
  // From now on form and lists know that it must stay.
  const kept = recordOf(world, move);
  if (kept !== undefined)
    await world.clusters.change(kept.id, (known) => known && { ...known, isOcpsOwn: true });
  // Its standby may have left already, and then people decide.
  return mayHaveLeft(part)
    ? [refused]
    : [refused, { type: 'ended', how: 'stays', reason: ownText(ocp.name) }];
}

/** Whether the OCP has accepted the call although it has answered with a refusal, or may have. */
async function isTaken(job: Job, intent: Intent): Promise<boolean> {
  // `job.part` is still as it was before the call.
  const { part } = job;
  const notes = { ...part.notes, lastTaskId: intent.lastTaskId };
  const seen = await look({ ...job, part: { ...part, ...foldPart(part, intent), notes } });
  // If the OCP cannot be read now, its refusal counts.
  if (seen.silent.includes(ocpAt(job.world, job.request, intent.step.ocp).name)) return false;
  return seen.task !== undefined || seen.isListed === undefined || isDone(intent.step, seen);
}
