/** One look at the OCPs: where is a cluster, and what works on it? Card, thread, buttons and every call go by it. */
import pTimeout from 'p-timeout';
import { type ClusterSummary, clusterKey, isAtRest } from '../request/cluster.ts';
import type { Move, Place, Places, Side } from '../request/events.ts';
import { type Call, mayHaveLeft } from '../request/part.ts';
import {
  guessedTask,
  isExpected,
  isNeeded,
  placeOf,
  type Seen,
  taskThatMatters,
} from '../request/where-it-is.ts';
import { applyClaims } from './claims.ts';
import { ignoreOperationalError } from './errors.ts';
import { type Found, lookAt, lookElsewhere } from './look-at-one-ocp.ts';
import { ocpAt } from './ocp-lookup.ts';
import { OcpFault, unlessRefused } from './ocp-port.ts';
import { readCallTask } from './read-task.ts';
import { needsSecondLook } from './second-look.ts';
import { sinceWhen } from './time.ts';
import type { Looking } from './world.ts';

export interface Looked extends Seen {
  readonly records: Readonly<Record<string, ClusterSummary>>;
  /** Names of the OCPs that do not answer. */
  readonly unreachableOcps: readonly string[];
  /** Names of the OCPs that do not say whether they have its clusters; undefined if none was asked. */
  readonly unclear?: readonly string[];
  readonly isEmpty?: boolean;
  /** The source lists no cluster at all, whether or not that is expected. */
  readonly isSourceEmpty?: boolean;
  /** A list has shown something unexpected for less than a minute, or somebody works on the cluster in a console. */
  readonly isUnconfirmed?: boolean;
  readonly fault?: string | undefined;
}

const SIDES = ['source', 'target'] as const;
const NOTHING = { locations: {}, records: {}, unreachableOcps: [] } as const;

/** Never throws for an OCP that cannot be read: then a place is not known. */
export async function look(job: Looking): Promise<Looked> {
  const { operation, stallReason } = job.part;
  if (operation.kind !== 'task') return believed(job, await lookAtAll(job));
  try {
    // Our user may lack the right to read tasks. Then the lists show enough.
    const task = await unlessRefused(readCallTask(job, operation.intent, operation.id));
    // If no task works on it, somebody may have taken the cluster over in another OCP: look at all of them.
    const isWorking = task !== undefined && ['running', 'rolling-back', 'succeeded'].includes(task.kind);
    if (isWorking && stallReason === undefined) return { ...NOTHING, task };
    return believed(job, withTask(operation, await lookAtAll(job), task));
  } catch (error) {
    if (!(error instanceof OcpFault)) throw error;
    const unreachableOcps = [ocpAt(job.world, job.request, operation.intent.ocp).name];
    return { ...NOTHING, unreachableOcps, unclear: unreachableOcps, fault: error.message };
  }
}

/** Before a person decides all OCPs are asked, for ten seconds at most. */
export async function lookForPerson(job: Looking): Promise<Looked> {
  const { part, world } = job;
  const { operation } = part;
  const milliseconds = world.pace.answer;
  const reading = operation.kind === 'task' ? readCallTask(job, operation.intent, operation.id) : undefined;
  // If the task cannot be read in time, the cluster lists stand in for it.
  const task =
    reading && (await pTimeout(reading.catch(ignoreOperationalError), { milliseconds, message: false }));
  const seen = await lookAtAll(job, { limitMs: milliseconds, areAllAsked: true });
  return believed(job, operation.kind === 'task' ? withTask(operation, seen, task) : seen);
}

function withTask(call: Extract<Call, { kind: 'task' }>, seen: Looked, task: Seen['task']): Looked {
  return { ...seen, task: task ?? seen.task ?? guessedTask(call.id, call.intent, seen.isListed) };
}

function believed(job: Looking, seen: Looked): Looked {
  const { world, part, last } = job;
  const what = JSON.stringify([seen.locations, seen.isListed, seen.task?.kind]);
  const surprise = isExpected(part, seen) ? undefined : sinceWhen(world, what, last.surprise);
  last.surprise = surprise;
  if (!needsSecondLook(world, surprise, seen.isEmpty)) return seen;
  const locations = Object.fromEntries(part.clusters.map((key) => [key, 'unknown' as const]));
  const fault = 'An OCP lists it where Moveout has not moved it. Moveout looks again in a minute.';
  return { ...seen, locations, isListed: undefined, task: undefined, isUnconfirmed: true, fault };
}

/** `limitMs`: time limit for an OCP that must answer. `areAllAsked`: also ask the OCPs that are not part of the request. */
async function lookAtAll(
  job: Looking,
  { limitMs = Number.POSITIVE_INFINITY, areAllAsked = false } = {},
): Promise<Looked> {
  const { part, request, world } = job;
  const { operation } = part;
  const found = (await Promise.all(SIDES.map((side) => lookAt(job, side, limitMs))))
    .flat()
    .map((one) => applyClaims(job, one));
  const isBetween = (move: Move) => placeIn(job, found, clusterKey(move)) === 'none';
  const wanted =
    part.destination === 'none' ? [] : part.clusterSpecs.filter((move) => areAllAsked || isBetween(move));
  const { source: old, target } = request.spec;
  const others = wanted.length === 0 ? [] : world.ocps.filter(({ name }) => name !== old && name !== target);
  const elsewhere = (await Promise.all(others.map((ocp) => lookElsewhere(job, ocp, wanted))))
    .flat()
    .map((one) => applyClaims(job, one));
  const claimed = [...found, ...elsewhere].filter(({ isClaimed }) => isClaimed);
  const taken = elsewhere.filter(({ isThere }) => isThere);
  const entries = part.clusters.map((key) => {
    const isElsewhere = taken.some((one) => one.key === key);
    const place = placeIn(job, found, key, isElsewhere);
    const isContested = place === 'none' && claimed.some((one) => one.key === key);
    return [key, isContested ? 'unknown' : place] as const;
  });
  const locations = Object.fromEntries(entries);
  // Named first: the OCP that must answer. One that has released the cluster may be switched off.
  const rank = ({ side }: Found) => Number(side === undefined || !isNeeded(part, side));
  const byNeed = found.toSorted((a, b) => rank(a) - rank(b));
  const namesOf = (isMeant: (one: Found) => boolean) => [
    ...new Set([...claimed, ...byNeed, ...elsewhere].filter(isMeant).map(({ ocp }) => ocp)),
  ];
  const records = found.flatMap(({ key, record }) => (record ? [[key, record] as const] : []));
  return {
    locations,
    task: taskIn(job, found, locations),
    isListed: isRecordListed(job, found),
    // Somebody takes it over in the other OCP, while ours has a task for it.
    isUnconfirmed:
      operation.kind === 'task' &&
      found.some(({ task, side }) => task?.kind === 'running' && side !== operation.intent.ocp),
    isBusy: found.some(
      ({ key, side, record }) => part.knownLocations[key] !== side && record && !isAtRest(record),
    ),
    records: Object.fromEntries(records),
    areAllInSource: part.clusters.every((key) =>
      found.some((one) => one.side === 'source' && one.key === key && one.isThere),
    ),
    unreachableOcps: namesOf(({ isSilent }) => isSilent === true),
    unclear: namesOf(({ isThere }) => isThere === undefined),
    isEmpty: found.some((one) => one.isEmpty),
    isSourceEmpty: found.some(({ side, hasNoClusters }) => side === 'source' && hasNoClusters),
    fault: [...taken, ...claimed, ...byNeed].find(({ fault }) => fault !== undefined)?.fault,
  };
}

function placeIn({ part }: Looking, found: readonly Found[], key: string, isElsewhere = false): Place {
  const own = found.filter((one) => one.key === key);
  // The OCP answers, but does not say whether it has the cluster. So it was not switched off, and may have it.
  if (own.some(({ isThere, isSilent }) => isThere === undefined && isSilent !== true)) return 'unknown';
  const isThere = (side: Side) => own.find((one) => one.side === side)?.isThere;
  return placeOf(part, key, { source: isThere('source'), target: isThere('target'), other: isElsewhere });
}

/** The task that works on a cluster. After a call of ours only a newer task for the same step counts. */
function taskIn({ part }: Looking, found: readonly Found[], places: Places): Seen['task'] {
  const { operation, history } = part;
  const tasks = found.flatMap(({ task }) => task ?? []);
  // Before a part has left, what-blocks-or-warns.ts deals with tasks on its clusters.
  if (operation.kind === 'none') return mayHaveLeft(part) ? taskThatMatters(part, places, tasks) : undefined;
  if (operation.kind === 'succeeded') return undefined;
  const { kind, cluster, ocp } = operation.intent;
  return tasks.find(
    ({ id, intent }) =>
      id > history.lastTaskId && intent.kind === kind && intent.cluster === cluster && intent.ocp === ocp,
  );
}

/** Whether the OCP of our call lists the record that it is about. */
function isRecordListed({ part }: Looking, found: readonly Found[]): boolean | undefined {
  if (part.operation.kind === 'none') return undefined;
  const { kind, cluster, ocp } = part.operation.intent;
  const one = found.find(({ key, side }) => key === cluster && side === ocp);
  if (one?.isThere === undefined) return undefined;
  if (kind === 'takeover') {
    const isResting = one.isThere && one.record !== undefined && isAtRest(one.record);
    // OCP still works on the cluster, so the result of its task is not known yet.
    return one.isThere && !isResting && part.operation.kind === 'task' ? undefined : isResting;
  }
  // After a successful task another id means that it was taken over again. Before that, the OCP may have been reinstalled.
  const id = part.operation.kind === 'succeeded' ? part.history.ids[cluster]?.[ocp] : undefined;
  return one.isThere && (id === undefined || one.record?.id === id);
}
