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
  | { readonly kind: 'wait' | 'recover-task' | 'recreate-backups' }
  | { readonly kind: 'delete-hosts'; readonly hosts: readonly RemainingHost[] }
  | { readonly kind: 'record'; readonly events: readonly PartEvent[] }
  | { readonly kind: 'send'; readonly intent: Step };

/** A part, and what its OCPs show of it. */
interface Sight extends Seen {
  readonly migration: Part;
}
type Test = (sight: Sight) => boolean;
interface Then {
  /** What Moveout does, for people. */
  readonly says: string;
  readonly step: (sight: Sight) => NextStep;
}

/** How docs/how-it-moves.md says it. For any other reason Moveout stops at once, and asks a person. */
const STOPS: Readonly<Partial<Record<Why, string>>> = {
  unreachable: 'looks again, then stops until that OCP answers',
  'listing-mismatch': 'looks again, then stops until the list agrees',
  'outcome-unknown': 'looks again, then stops, and asks a person',
  'managed-twice': 'stops until people have moved it out of one',
};

/** How far the last call has come; what the OCPs show; and what follows. */
export type Row = readonly [call: Call['kind'] | 'any', sees: string, holds: Test, then: Then];

export const ROWS: readonly Row[] = [
  ['any', 'a take-over has stopped, and another OCP has the cluster by now', isElsewhere, giveUp()],
  [
    'any',
    'it had stopped for a silent OCP, or for a cluster in two OCPs, and that is over',
    isReasonGone,
    goOn(),
  ],
  ['any', 'the OCP that got the open call does not answer', isUnclear, stop('unreachable')],

  ['sent', 'the OCP has a task for the call', hasTask(), followTask()],
  ['sent', 'the cluster has left, or arrived, as the call asked', isListed, noteSuccess()],
  ['sent', 'the OCP answers, and shows no sign of the call', always, stop('outcome-unknown')],

  ['task', 'the task has succeeded', hasTask('succeeded'), noteSuccess()],
  ['task', 'the task was rolled back or aborted', hasTask('rolled-back'), giveUp()],
  ['task', 'the task has failed, and a person has pressed Retry, Skip or Back', isDecided, steer()],
  ['task', 'the task has failed', hasTask('failed'), stop('task-failed')],
  ['task', 'somebody has retried the task in the console', isRetried, goOn()],

  ['succeeded', 'the list of clusters does not show the move yet', not(isListed), stop('listing-mismatch')],
  ['succeeded', 'the list of clusters shows the move', always, confirm()],

  ['none', 'a task that somebody began in a console is running', hasTask('running', 'rolling-back'), wait()],
  ['none', 'a task that somebody began in a console has failed', isToFollow, adoptTask()],
  ['none', 'the source lists a host again that it had deleted', hasReappearedHost, awaitHostsAgain()],
  ['none', 'an OCP does not tell whether it has a cluster', isAny('unknown'), stop('unreachable')],
  ['none', 'two OCPs have a cluster', isAny('both'), stop('managed-twice')],
  [
    'none',
    'all are in the new OCP, and one is still busy there',
    both(areAll('target'), isBusy),
    stop('listing-mismatch'),
  ],
  [
    'none',
    'all are in the new OCP, or have come back to the old one, and their backups are not set yet',
    both(haveArrived, not(haveBackups)),
    restoreBackups(),
  ],
  ['none', 'all are in the new OCP', areAll('target'), endAs('migrated')],
  ['none', 'all have come back to the old OCP', haveArrived, endAs('rolled-back')],
  ['none', 'a cluster is not where Moveout saw it last', isMovedByOthers, stop('moved-externally')],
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
  ['none', 'one has not left the old OCP yet', mustLeave, sendCall('move-out')],
  ['none', 'all have left, and the request names no new OCP', not(goesOn), endAs('moved-out')],
  ['none', 'one is in no OCP', mustArrive, sendCall('takeover')],
  ['none', 'one is back in the old OCP, and one in the new', always, stop('moved-externally')],
];

/** The name of the row is for the log. */
export function nextStep(migration: Part, seen: Seen, rows = ROWS): NextStep & { readonly row?: string } {
  if (migration.outcome !== undefined) return { kind: 'wait' };
  const sight = { ...seen, migration };
  const found = rows.find(
    ([call, , holds]) => (call === 'any' || call === migration.operation.kind) && holds(sight),
  );
  if (found === undefined) return { kind: 'wait' };
  const [call, sees, , then] = found;
  return { ...then.step(sight), row: `${call}: ${sees}` };
}

// ---- what follows

const record = (...events: PartEvent[]): NextStep => ({ kind: 'record', events });

function wait(): Then {
  return { says: 'waits', step: () => ({ kind: 'wait' }) };
}
function goOn(): Then {
  return { says: 'continues', step: () => record({ type: 'stall-cleared' }) };
}
function noteSuccess(): Then {
  return { says: 'notes the success', step: () => record({ type: 'operation-succeeded' }) };
}
function confirm(): Then {
  return { says: 'closes the call', step: () => record({ type: 'operation-confirmed' }) };
}
function steer(): Then {
  return { says: 'has the OCP do that with the task', step: () => ({ kind: 'recover-task' }) };
}
function retainHosts(): Then {
  const step = (sight: Sight): NextStep => {
    const event = retainHostsInUse(getRemainingHosts(sight));
    return event === undefined ? { kind: 'wait' } : record(event);
  };
  return { says: 'retains that host', step };
}
function awaitHostsAgain(): Then {
  return {
    says: 'waits for its deletion again',
    step: (sight) => record({ type: 'hosts-reappeared', clusters: listReappearedClusters(sight) }),
  };
}
function requestDeletion(): Then {
  return {
    says: 'asks the source to delete it from its inventory',
    step: (sight) => ({ kind: 'delete-hosts', hosts: listHostsToRequest(sight) }),
  };
}
function clearHosts(): Then {
  const step = (sight: Sight): NextStep => {
    const remainingHosts = getRemainingHosts(sight).map(({ name }) => name);
    const isProvisional = (goesOn(sight) && remainingHosts.length > 0) || undefined;
    return record({
      type: 'hosts-deleted',
      clusters: listClustersForHostCheck(sight.migration),
      remainingHosts,
      isProvisional,
    });
  };
  return { says: 'records which hosts stay in the source, and continues', step };
}
function stallOnHosts(): Then {
  const step = (sight: Sight): NextStep => {
    const { stallReason, hostDeletion } = sight.migration;
    if (stallReason !== undefined) return { kind: 'wait' };
    const blocking = getRemainingHosts(sight).filter(isBlockingHost);
    return record({
      type: 'stalled',
      reason: 'hosts-not-deleted',
      hosts: blocking.map(({ name }) => name),
      isInventoryUnreadable: blocking.some(({ status }) => status === 'unknown') || undefined,
      failure: hostDeletion.rejection,
    });
  };
  return { says: 'stalls until they are gone, or an operator clicks Take Over Anyway', step };
}
function restoreBackups(): Then {
  return { says: 'sets the backup strategies that they had', step: () => ({ kind: 'recreate-backups' }) };
}
function endAs(outcome: End): Then {
  return { says: `ends the move as "${outcome}"`, step: () => record({ type: 'ended', outcome }) };
}

/** Records a reason only once. A part that has stopped without an open call keeps its reason when an OCP falls silent. */
function stop(reason: Why): Then {
  const step = ({ migration, locations }: Sight): NextStep => {
    const { stallReason, operation } = migration;
    // The event stores the new places, so this is news only once.
    const isNews = reason === 'moved-externally' && isMovedByOthers({ migration, locations });
    const isRecorded =
      stallReason === reason ||
      (reason === 'unreachable' && operation.kind === 'none' && stallReason !== undefined);
    if (isNews) return record({ type: 'stalled', reason, locations });
    return isRecorded ? { kind: 'wait' } : record({ type: 'stalled', reason });
  };
  return { says: STOPS[reason] ?? 'stops, and asks a person', step };
}

function followTask(): Then {
  const step = ({ task }: Sight) =>
    task === undefined ? ({ kind: 'wait' } as const) : record(acceptedBy(task));
  return { says: 'follows that task', step };
}
/** Treats a task that somebody began in a console like one of Moveout's own. */
function adoptTask(): Then {
  const step = ({ task }: Sight): NextStep => {
    if (task === undefined) return { kind: 'wait' };
    return record({ type: 'operation-intended', intent: task.intent, lastTaskId: 0 }, acceptedBy(task));
  };
  return { says: 'follows that task', step };
}
function acceptedBy({ id, clusterId }: SeenTask): PartEvent {
  return { type: 'operation-accepted', taskId: id, clusterId };
}

function giveUp(): Then {
  const step = ({ migration: { operation }, locations }: Sight): NextStep => {
    const cluster = operation.kind === 'none' ? '' : operation.intent.cluster;
    return record({ type: 'operation-rolled-back', location: locations[cluster] ?? 'unknown' });
  };
  return { says: 'closes the call, and looks where the cluster is', step };
}

function sendCall(kind: Step['kind']): Then {
  const step = (sight: Sight): NextStep => {
    const { destination } = sight.migration;
    const cluster = kind === 'move-out' ? those(sight, 'source')[0] : those(sight, 'none').at(-1);
    if (cluster === undefined) return { kind: 'wait' };
    return {
      kind: 'send',
      intent: { kind, cluster, ocp: kind === 'takeover' && destination === 'target' ? 'target' : 'source' },
    };
  };
  const says = {
    'move-out': 'has the old OCP move it out, standbys first',
    takeover: 'has the new OCP take it over (after Back: the old one), the primary first',
  };
  return { says: says[kind], step };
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
function those(
  { migration, locations }: Pick<Sight, 'migration' | 'locations'>,
  place: Place,
): readonly string[] {
  return migration.clusters.filter((cluster) => locations[cluster] === place);
}
function isAny(place: Place): Test {
  return (sight) => those(sight, place).length > 0;
}
function areAll(place: Place): Test {
  return (sight) => those(sight, place).length === sight.migration.clusters.length;
}
function hasTask(...states: SeenTask['kind'][]): Test {
  return ({ task }) => task !== undefined && (states.length === 0 || states.includes(task.kind));
}
function mustLeave(sight: Sight): boolean {
  return sight.migration.destination !== 'source' && isAny('source')(sight);
}
function mustArrive(sight: Sight): boolean {
  return goesOn(sight) && isAny('none')(sight);
}
function isHeld(sight: Sight): boolean {
  return sight.migration.stallReason !== undefined && (mustLeave(sight) || mustArrive(sight));
}
function goesOn({ migration }: Sight): boolean {
  return migration.destination !== 'none';
}
function isBusy(sight: Sight): boolean {
  return sight.isBusy === true;
}
function haveBackups({ migration }: Sight): boolean {
  return migration.areBackupsRecreated === true;
}
/** All in the new OCP, or back in the old one. */
function haveArrived(sight: Sight): boolean {
  const { destination, knownLocations } = sight.migration;
  const hasTurned =
    destination === 'source' || Object.values(knownLocations).some((place) => place !== 'source');
  return areAll('target')(sight) || (areAll('source')(sight) && hasTurned);
}
function isMovedByOthers({ migration, locations }: Pick<Sight, 'migration' | 'locations'>): boolean {
  return migration.clusters.some((cluster) => migration.knownLocations[cluster] !== locations[cluster]);
}
function isDecided({ migration: { operation }, task }: Sight): boolean {
  return task?.kind === 'failed' && operation.kind === 'task' && operation.pendingAction !== undefined;
}
/** The task runs again, so the reason to stop and the wish to retry are out of date. */
function isRetried({ migration: { operation, stallReason }, task }: Sight): boolean {
  return (
    stallReason !== undefined ||
    (task?.kind === 'running' && operation.kind === 'task' && operation.pendingAction === 'retry')
  );
}
function isListed(sight: Sight): boolean {
  const { operation } = sight.migration;
  return operation.kind !== 'none' && isDone(operation.intent, sight);
}
/** Once a cluster's hosts were seen gone, only a successful read can change that. */
function getRemainingHosts({ migration, hosts }: Sight): readonly RemainingHost[] {
  const { cleared } = migration.hostDeletion;
  return (hosts?.remaining ?? []).filter(
    ({ cluster, status }) => status !== 'unknown' || cleared[cluster] !== 'confirmed',
  );
}
function listReappearedClusters(sight: Sight): string[] {
  const { cleared } = sight.migration.hostDeletion;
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
  return getRemainingHosts(sight).filter((host) => needsDeletionRequest(host, sight.migration.hostDeletion));
}
function hasHostToRequest(sight: Sight): boolean {
  return listHostsToRequest(sight).length > 0;
}
/** A missing observation counts as blocking, like an unreadable inventory. */
function mayHaveBlockingHost(sight: Sight): boolean {
  const { migration, hosts } = sight;
  return (
    listClustersForHostCheck(migration).length > 0 &&
    (hosts === undefined || getRemainingHosts(sight).some(isBlockingHost))
  );
}
function hasDeletionFailed(sight: Sight): boolean {
  const { migration, hosts } = sight;
  return (
    mayHaveBlockingHost(sight) &&
    (hosts?.isOverdue === true || migration.hostDeletion.rejection !== undefined)
  );
}
/** Whether no host blocks, and the events do not say so yet. */
function canClearHosts(sight: Sight): boolean {
  const { migration } = sight;
  const clusters = listClustersForHostCheck(migration);
  if (clusters.length === 0 || mayHaveBlockingHost(sight)) return false;
  const expected = getRemainingHosts(sight).length > 0 ? 'provisional' : 'confirmed';
  return (
    migration.stallReason !== undefined ||
    clusters.some((key) => migration.hostDeletion.cleared[key] !== expected)
  );
}
function isUnclear(sight: Sight): boolean {
  const { migration, task, isListed } = sight;
  if (migration.operation.kind === 'none') return false;
  // After an undone task only the lists tell where its cluster is.
  if (migration.operation.kind === 'task')
    return task === undefined || (task.kind === 'rolled-back' && isAny('unknown')(sight));
  return isListed === undefined && !(migration.operation.kind === 'sent' && task !== undefined);
}
function isReasonGone(sight: Sight): boolean {
  const { stallReason, operation } = sight.migration;
  const isKnown = operation.kind === 'none' ? !isAny('unknown')(sight) : !isUnclear(sight);
  return (
    isKnown && (stallReason === 'unreachable' || (stallReason === 'managed-twice' && !isAny('both')(sight)))
  );
}
/** Another OCP has taken the cluster over. The OCP of our call must not do so, too. */
function isElsewhere({ migration: { operation, stallReason }, locations, task }: Sight): boolean {
  const isStill = stallReason !== undefined || task?.kind === 'failed';
  return isStill && operation.kind !== 'none' && isTakenBefore(operation.intent, locations);
}
function isToFollow({ migration, task }: Sight): boolean {
  return task?.kind === 'failed' && migration.stallReason === undefined;
}
