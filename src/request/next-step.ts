/**
 * What Moveout does next for a part: the first row that holds decides, and where none holds it waits.
 * docs/how-it-moves.md is printed from this table. test/walk breaks each row once, and must notice.
 */
import { retainHostsInUse } from './approved-hosts.ts';
import type { End, PartEvent, Place, Step, Why } from './events.ts';
import { isBlockingHost, needsDeletionRequest, type RemainingHost } from './host-deletion.ts';
import { type Call, listClustersForHostCheck, type Part } from './part.ts';
import { isDone, isTakenBefore, type Seen, type SeenTask } from './where-it-is.ts';

export type NextStep =
  | { readonly do: 'wait' | 'steer' | 'set backups' }
  | { readonly do: 'delete hosts'; readonly hosts: readonly RemainingHost[] }
  | { readonly do: 'record'; readonly events: readonly PartEvent[] }
  | { readonly do: 'send'; readonly step: Step };

/** A part, and what its OCPs show of it. */
interface Sight extends Seen {
  readonly part: Part;
}
type Test = (sight: Sight) => boolean;
interface Then {
  /** What Moveout does, for people. */
  readonly says: string;
  readonly step: (sight: Sight) => NextStep;
}

/** How docs/how-it-moves.md says it. For any other reason Moveout stops at once, and asks a person. */
const STOPS: Readonly<Partial<Record<Why, string>>> = {
  silent: 'looks again, then stops until that OCP answers',
  'not listed': 'looks again, then stops until the list agrees',
  'no answer': 'looks again, then stops, and asks a person',
  'in both': 'stops until people have moved it out of one',
};

/** How far the last call has come; what the OCPs show; and what follows. */
export type Row = readonly [call: Call['is'] | 'any', sees: string, holds: Test, then: Then];

export const ROWS: readonly Row[] = [
  ['any', 'a take-over has stopped, and another OCP has the cluster by now', isElsewhere, giveUp()],
  [
    'any',
    'it had stopped for a silent OCP, or for a cluster in two OCPs, and that is over',
    isReasonGone,
    goOn(),
  ],
  ['any', 'the OCP that got the open call does not answer', isUnclear, stop('silent')],

  ['sent', 'the OCP has a task for the call', hasTask(), followTask()],
  ['sent', 'the cluster has left, or arrived, as the call asked', isListed, noteSuccess()],
  ['sent', 'the OCP answers, and shows no sign of the call', always, stop('no answer')],

  ['task', 'the task has succeeded', hasTask('succeeded'), noteSuccess()],
  ['task', 'the task was rolled back or aborted', hasTask('undone'), giveUp()],
  ['task', 'the task has failed, and a person has pressed Retry, Skip or Back', isDecided, steer()],
  ['task', 'the task has failed', hasTask('failed'), stop('failed')],
  ['task', 'somebody has retried the task in the console', isRetried, goOn()],

  ['succeeded', 'the list of clusters does not show the move yet', not(isListed), stop('not listed')],
  ['succeeded', 'the list of clusters shows the move', always, confirm()],

  ['none', 'a task that somebody began in a console is running', hasTask('running', 'undoing'), wait()],
  ['none', 'a task that somebody began in a console has failed', isToFollow, adoptTask()],
  ['none', 'the source lists a host again that it had deleted', hasReappearedHost, awaitHostsAgain()],
  ['none', 'an OCP does not tell whether it has a cluster', isAny('unknown'), stop('silent')],
  ['none', 'two OCPs have a cluster', isAny('both'), stop('in both')],
  [
    'none',
    'all are in the new OCP, and one is still busy there',
    both(areAll('new'), isBusy),
    stop('not listed'),
  ],
  [
    'none',
    'all are in the new OCP, or have come back to the old one, and their backups are not set yet',
    both(haveArrived, not(haveBackups)),
    restoreBackups(),
  ],
  ['none', 'all are in the new OCP', areAll('new'), endAs('arrived')],
  ['none', 'all have come back to the old OCP', haveArrived, endAs('back')],
  ['none', 'a cluster is not where Moveout saw it last', isMovedByOthers, stop('moved by somebody')],
  [
    'none',
    'a cluster has moved out, and one of its hosts now runs another service',
    hasHostInUse,
    retainHosts(),
  ],
  [
    'none',
    'the source lists a host that should be deleted, and has not been asked to',
    hasHostToRequest,
    requestDeletion(),
  ],
  ['none', 'the source lists no online host that should be deleted', canClearHosts, clearHosts()],
  [
    'none',
    'there is no target, and the deletion was rejected or is unconfirmed after ten minutes',
    both(not(goesOn), hasDeletionFailed),
    clearHosts(),
  ],
  [
    'none',
    'the deletion was rejected, or is unconfirmed after ten minutes',
    hasDeletionFailed,
    stallOnHosts(),
  ],
  ['none', 'the source lists such a host, or its hosts cannot be read', mayHaveBlockingHost, wait()],
  ['none', 'one must still move, but Moveout has stopped and nobody has pressed a button', isHeld, wait()],
  ['none', 'one has not left the old OCP yet', mustLeave, sendCall('leave')],
  ['none', 'all have left, and the request names no new OCP', not(goesOn), endAs('out')],
  ['none', 'one is in no OCP', mustArrive, sendCall('arrive')],
  ['none', 'one is back in the old OCP, and one in the new', always, stop('moved by somebody')],
];

/** The name of the row is for the log. */
export function nextStep(part: Part, seen: Seen, rows = ROWS): NextStep & { readonly row?: string } {
  if (part.end !== undefined) return { do: 'wait' };
  const sight = { ...seen, part };
  const found = rows.find(([call, , holds]) => (call === 'any' || call === part.call.is) && holds(sight));
  if (found === undefined) return { do: 'wait' };
  const [call, sees, , then] = found;
  return { ...then.step(sight), row: `${call}: ${sees}` };
}

// ---- what follows

const record = (...events: PartEvent[]): NextStep => ({ do: 'record', events });

function wait(): Then {
  return { says: 'waits', step: () => ({ do: 'wait' }) };
}
function goOn(): Then {
  return { says: 'continues', step: () => record({ type: 'went on' }) };
}
function noteSuccess(): Then {
  return { says: 'notes the success', step: () => record({ type: 'succeeded' }) };
}
function confirm(): Then {
  return { says: 'closes the call', step: () => record({ type: 'confirmed' }) };
}
function steer(): Then {
  return { says: 'has the OCP do that with the task', step: () => ({ do: 'steer' }) };
}
function retainHosts(): Then {
  const step = (sight: Sight): NextStep => {
    const event = retainHostsInUse(getRemainingHosts(sight));
    return event === undefined ? { do: 'wait' } : record(event);
  };
  return { says: 'retains that host', step };
}
function awaitHostsAgain(): Then {
  return {
    says: 'waits for its deletion again',
    step: (sight) => record({ type: 'hosts reappeared', clusters: listReappearedClusters(sight) }),
  };
}
function requestDeletion(): Then {
  return {
    says: 'asks the source to delete it from its inventory',
    step: (sight) => ({ do: 'delete hosts', hosts: listHostsToRequest(sight) }),
  };
}
function clearHosts(): Then {
  const step = (sight: Sight): NextStep => {
    const keptHosts = getRemainingHosts(sight).map(({ name }) => name);
    const isProvisional = (goesOn(sight) && keptHosts.length > 0) || undefined;
    return record({
      type: 'hosts deleted',
      clusters: listClustersForHostCheck(sight.part),
      keptHosts,
      isProvisional,
    });
  };
  return { says: 'records which hosts stay in the source, and continues', step };
}
function stallOnHosts(): Then {
  const step = (sight: Sight): NextStep => {
    const { halt, hostDeletion } = sight.part;
    if (halt !== undefined) return { do: 'wait' };
    const blocking = getRemainingHosts(sight).filter(isBlockingHost);
    return record({
      type: 'stopped',
      why: 'host not deleted',
      hosts: blocking.map(({ name }) => name),
      isInventoryUnreadable: blocking.some(({ status }) => status === 'unknown') || undefined,
      failure: hostDeletion.rejection,
    });
  };
  return { says: 'stalls until they are gone, or an operator clicks Take Over Anyway', step };
}
function restoreBackups(): Then {
  return { says: 'sets the backup strategies that they had', step: () => ({ do: 'set backups' }) };
}
function endAs(how: End): Then {
  return { says: `ends the move as "${how}"`, step: () => record({ type: 'ended', how }) };
}

/** Records a reason only once. A part that has stopped without an open call keeps its reason when an OCP falls silent. */
function stop(why: Why): Then {
  const step = ({ part, places }: Sight): NextStep => {
    const { halt, call } = part;
    // The event stores the new places, so this is news only once.
    const isNews = why === 'moved by somebody' && isMovedByOthers({ part, places });
    const isRecorded = halt === why || (why === 'silent' && call.is === 'none' && halt !== undefined);
    if (isNews) return record({ type: 'stopped', why, places });
    return isRecorded ? { do: 'wait' } : record({ type: 'stopped', why });
  };
  return { says: STOPS[why] ?? 'stops, and asks a person', step };
}

function followTask(): Then {
  const step = ({ task }: Sight) =>
    task === undefined ? ({ do: 'wait' } as const) : record(acceptedBy(task));
  return { says: 'follows that task', step };
}
/** Treats a task that somebody began in a console like one of Moveout's own. */
function adoptTask(): Then {
  const step = ({ task }: Sight): NextStep => {
    if (task === undefined) return { do: 'wait' };
    return record({ type: 'intended', step: task.step, lastTaskId: 0 }, acceptedBy(task));
  };
  return { says: 'follows that task', step };
}
function acceptedBy({ id, clusterId }: SeenTask): PartEvent {
  return { type: 'accepted', taskId: id, clusterId };
}

function giveUp(): Then {
  const step = ({ part: { call }, places }: Sight): NextStep => {
    const cluster = call.is === 'none' ? '' : call.step.cluster;
    return record({ type: 'undone', place: places[cluster] ?? 'unknown' });
  };
  return { says: 'closes the call, and looks where the cluster is', step };
}

function sendCall(name: Step['name']): Then {
  const step = (sight: Sight): NextStep => {
    const { goal } = sight.part;
    const cluster = name === 'leave' ? those(sight, 'old')[0] : those(sight, 'neither').at(-1);
    if (cluster === undefined) return { do: 'wait' };
    return { do: 'send', step: { name, cluster, ocp: name === 'arrive' && goal === 'new' ? 'new' : 'old' } };
  };
  const says = {
    leave: 'has the old OCP move it out, standbys first',
    arrive: 'has the new OCP take it over (after Back: the old one), the primary first',
  };
  return { says: says[name], step };
}

// ---- what holds

function always(): boolean {
  return true;
}
function both(one: Test, other: Test): Test {
  return (sight) => one(sight) && other(sight);
}
function not(test: Test): Test {
  return (sight) => !test(sight);
}
function those({ part, places }: Pick<Sight, 'part' | 'places'>, place: Place): readonly string[] {
  return part.clusters.filter((cluster) => places[cluster] === place);
}
function isAny(place: Place): Test {
  return (sight) => those(sight, place).length > 0;
}
function areAll(place: Place): Test {
  return (sight) => those(sight, place).length === sight.part.clusters.length;
}
function hasTask(...states: SeenTask['is'][]): Test {
  return ({ task }) => task !== undefined && (states.length === 0 || states.includes(task.is));
}
function mustLeave(sight: Sight): boolean {
  return sight.part.goal !== 'old' && isAny('old')(sight);
}
function mustArrive(sight: Sight): boolean {
  return goesOn(sight) && isAny('neither')(sight);
}
function isHeld(sight: Sight): boolean {
  return sight.part.halt !== undefined && (mustLeave(sight) || mustArrive(sight));
}
function goesOn({ part }: Sight): boolean {
  return part.goal !== 'neither';
}
function isBusy(sight: Sight): boolean {
  return sight.isBusy === true;
}
function haveBackups({ part }: Sight): boolean {
  return part.haveBackups === true;
}
/** All in the new OCP, or back in the old one. */
function haveArrived(sight: Sight): boolean {
  const { goal, knownPlaces } = sight.part;
  const hasTurned = goal === 'old' || Object.values(knownPlaces).some((place) => place !== 'old');
  return areAll('new')(sight) || (areAll('old')(sight) && hasTurned);
}
function isMovedByOthers({ part, places }: Pick<Sight, 'part' | 'places'>): boolean {
  return part.clusters.some((cluster) => part.knownPlaces[cluster] !== places[cluster]);
}
function isDecided({ part: { call }, task }: Sight): boolean {
  return task?.is === 'failed' && call.is === 'task' && call.wish !== undefined;
}
/** The task runs again, so the reason to stop and the wish to retry are out of date. */
function isRetried({ part: { call, halt }, task }: Sight): boolean {
  return halt !== undefined || (task?.is === 'running' && call.is === 'task' && call.wish === 'retry');
}
function isListed(sight: Sight): boolean {
  const { call } = sight.part;
  return call.is !== 'none' && isDone(call.step, sight);
}
/** Once a cluster's hosts were seen gone, only a successful read can change that. */
function getRemainingHosts({ part, hosts }: Sight): readonly RemainingHost[] {
  const { cleared } = part.hostDeletion;
  return (hosts?.remaining ?? []).filter(
    ({ cluster, status }) => status !== 'unknown' || cleared[cluster] !== 'confirmed',
  );
}
function listReappearedClusters(sight: Sight): string[] {
  const { cleared } = sight.part.hostDeletion;
  const clusters = getRemainingHosts(sight).map(({ cluster }) => cluster);
  return [...new Set(clusters)].filter((key) => cleared[key] === 'confirmed');
}
function hasReappearedHost(sight: Sight): boolean {
  return listReappearedClusters(sight).length > 0;
}
function hasHostInUse(sight: Sight): boolean {
  return retainHostsInUse(getRemainingHosts(sight)) !== undefined;
}
function listHostsToRequest(sight: Sight): RemainingHost[] {
  return getRemainingHosts(sight).filter((host) => needsDeletionRequest(host, sight.part.hostDeletion));
}
function hasHostToRequest(sight: Sight): boolean {
  return listHostsToRequest(sight).length > 0;
}
/** A missing observation counts as blocking, like an unreadable inventory. */
function mayHaveBlockingHost(sight: Sight): boolean {
  const { part, hosts } = sight;
  return (
    listClustersForHostCheck(part).length > 0 &&
    (hosts === undefined || getRemainingHosts(sight).some(isBlockingHost))
  );
}
function hasDeletionFailed(sight: Sight): boolean {
  const { part, hosts } = sight;
  return (
    mayHaveBlockingHost(sight) && (hosts?.isOverdue === true || part.hostDeletion.rejection !== undefined)
  );
}
/** Whether no host blocks, and the events do not say so yet. */
function canClearHosts(sight: Sight): boolean {
  const { part } = sight;
  const clusters = listClustersForHostCheck(part);
  if (clusters.length === 0 || mayHaveBlockingHost(sight)) return false;
  const expected = getRemainingHosts(sight).length > 0 ? 'provisional' : 'confirmed';
  return part.halt !== undefined || clusters.some((key) => part.hostDeletion.cleared[key] !== expected);
}
function isUnclear(sight: Sight): boolean {
  const { part, task, isListed } = sight;
  if (part.call.is === 'none') return false;
  // After an undone task only the lists tell where its cluster is.
  if (part.call.is === 'task') return task === undefined || (task.is === 'undone' && isAny('unknown')(sight));
  return isListed === undefined && !(part.call.is === 'sent' && task !== undefined);
}
function isReasonGone(sight: Sight): boolean {
  const { halt, call } = sight.part;
  const isKnown = call.is === 'none' ? !isAny('unknown')(sight) : !isUnclear(sight);
  return isKnown && (halt === 'silent' || (halt === 'in both' && !isAny('both')(sight)));
}
/** Another OCP has taken the cluster over. The OCP of our call must not do so, too. */
function isElsewhere({ part: { call, halt }, places, task }: Sight): boolean {
  const isStill = halt !== undefined || task?.is === 'failed';
  return isStill && call.is !== 'none' && isTakenBefore(call.step, places);
}
function isToFollow({ part, task }: Sight): boolean {
  return task?.is === 'failed' && part.halt === undefined;
}
