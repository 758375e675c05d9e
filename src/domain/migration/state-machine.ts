/**
 * What Moveout does next for a part: the first row that holds decides, and where none holds it waits.
 * docs/state-machine.md is printed from this table. test/model-check breaks each row once, and must notice.
 */
import { retainHostsInUse } from '../hosts/approved-hosts.ts';
import { isBlockingHost, needsDeletionRequest, type RemainingHost } from '../hosts/deletion.ts';
import type {
  ClusterLocation,
  MigrationEvent,
  MigrationOutcome,
  Operation,
  StallReason,
} from '../request/events.ts';
import { isOperationDone, isTakenOverByOther, type Observation, type ObservedTask } from './location.ts';
import { listClustersForHostCheck, type MigrationState, type OperationState } from './migration.ts';

export type NextStep =
  | { readonly kind: 'wait' | 'recover-task' | 'recreate-backups' }
  | { readonly kind: 'delete-hosts'; readonly hosts: readonly RemainingHost[] }
  | { readonly kind: 'record'; readonly events: readonly MigrationEvent[] }
  | { readonly kind: 'send'; readonly intent: Operation };

/** A part, and what its OCPs show of it. */
interface TransitionInput extends Observation {
  readonly migration: MigrationState;
}
type Guard = (sight: TransitionInput) => boolean;
interface TransitionEffect {
  /** What Moveout does, for people. */
  readonly says: string;
  readonly step: (sight: TransitionInput) => NextStep;
}

/** How docs/state-machine.md says it. For any other reason Moveout stops at once, and asks a person. */
const STALL_DESCRIPTIONS: Readonly<Partial<Record<StallReason, string>>> = {
  unreachable: 'looks again, then stops until that OCP answers',
  'listing-mismatch': 'looks again, then stops until the list agrees',
  'outcome-unknown': 'looks again, then stops, and asks a person',
  'managed-twice': 'stops until people have moved it out of one',
};

/** How far the last call has come; what the OCPs show; and what follows. */
export type Transition = readonly [
  call: OperationState['kind'] | 'any',
  sees: string,
  holds: Guard,
  then: TransitionEffect,
];

export const TRANSITIONS: readonly Transition[] = [
  [
    'any',
    'a take-over has stopped, and another OCP has the cluster by now',
    isTakeoverSuperseded,
    abandonOperation(),
  ],
  [
    'any',
    'it had stopped for a silent OCP, or for a cluster in two OCPs, and that is over',
    isStallResolved,
    clearStall(),
  ],
  ['any', 'the OCP that got the open call does not answer', isOperationUnobservable, stall('unreachable')],

  ['sent', 'the OCP has a task for the call', hasTask(), attachTask()],
  ['sent', 'the cluster has left, or arrived, as the call asked', isOperationReflected, recordSuccess()],
  ['sent', 'the OCP answers, and shows no sign of the call', always, stall('outcome-unknown')],

  ['task', 'the task has succeeded', hasTask('succeeded'), recordSuccess()],
  ['task', 'the task was rolled back or aborted', hasTask('rolled-back'), abandonOperation()],
  [
    'task',
    'the task has failed, and a person has pressed Retry, Skip or Back',
    hasPendingRecovery,
    applyTaskRecovery(),
  ],
  ['task', 'the task has failed', hasTask('failed'), stall('task-failed')],
  ['task', 'somebody has retried the task in the console', isRetriedExternally, clearStall()],

  [
    'succeeded',
    'the list of clusters does not show the move yet',
    not(isOperationReflected),
    stall('listing-mismatch'),
  ],
  ['succeeded', 'the list of clusters shows the move', always, confirmOperation()],

  ['none', 'a task that somebody began in a console is running', hasTask('running', 'rolling-back'), wait()],
  ['none', 'a task that somebody began in a console has failed', hasFailedExternalTask, adoptTask()],
  ['none', 'the source lists a host again that it had deleted', hasReappearedHost, awaitHostsAgain()],
  [
    'none',
    'an OCP does not tell whether it has a cluster',
    hasClusterLocated('unknown'),
    stall('unreachable'),
  ],
  ['none', 'two OCPs have a cluster', hasClusterLocated('both'), stall('managed-twice')],
  [
    'none',
    'all are in the new OCP, and one is still busy there',
    and(areAllLocated('target'), isClusterBusy),
    stall('listing-mismatch'),
  ],
  [
    'none',
    'all are in the new OCP, or have come back to the old one, and their backups are not set yet',
    and(hasReachedDestination, not(areBackupsRestored)),
    restoreBackups(),
  ],
  ['none', 'all are in the new OCP', areAllLocated('target'), endWithOutcome('migrated')],
  ['none', 'all have come back to the old OCP', hasReachedDestination, endWithOutcome('rolled-back')],
  ['none', 'a cluster is not where Moveout saw it last', isMovedExternally, stall('moved-externally')],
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
    and(not(hasDestination), hasDeletionFailed),
    clearHosts(),
  ],
  [
    'none',
    'the deletion was rejected, or is unconfirmed after ten minutes',
    hasDeletionFailed,
    stallOnHosts(),
  ],
  ['none', 'the source lists such a host, or its hosts cannot be read', mayHaveBlockingHost, wait()],
  [
    'none',
    'one must still move, but Moveout has stopped and nobody has pressed a button',
    isAwaitingOperator,
    wait(),
  ],
  ['none', 'one has not left the old OCP yet', needsMoveOut, startOperation('move-out')],
  [
    'none',
    'all have left, and the request names no new OCP',
    not(hasDestination),
    endWithOutcome('moved-out'),
  ],
  ['none', 'one is in no OCP', needsTakeover, startOperation('takeover')],
  ['none', 'one is back in the old OCP, and one in the new', always, stall('moved-externally')],
];

/** The name of the row is for the log. */
export function decideNextStep(
  migration: MigrationState,
  seen: Observation,
  rows = TRANSITIONS,
): NextStep & { readonly row?: string } {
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

const recordEvents = (...events: MigrationEvent[]): NextStep => ({ kind: 'record', events });

function wait(): TransitionEffect {
  return { says: 'waits', step: () => ({ kind: 'wait' }) };
}
function clearStall(): TransitionEffect {
  return { says: 'continues', step: () => recordEvents({ type: 'stall-cleared' }) };
}
function recordSuccess(): TransitionEffect {
  return { says: 'notes the success', step: () => recordEvents({ type: 'operation-succeeded' }) };
}
function confirmOperation(): TransitionEffect {
  return { says: 'closes the call', step: () => recordEvents({ type: 'operation-confirmed' }) };
}
function applyTaskRecovery(): TransitionEffect {
  return { says: 'has the OCP do that with the task', step: () => ({ kind: 'recover-task' }) };
}
function retainHosts(): TransitionEffect {
  const step = (sight: TransitionInput): NextStep => {
    const event = retainHostsInUse(getRemainingHosts(sight));
    return event === undefined ? { kind: 'wait' } : recordEvents(event);
  };
  return { says: 'retains that host', step };
}
function awaitHostsAgain(): TransitionEffect {
  return {
    says: 'waits for its deletion again',
    step: (sight) => recordEvents({ type: 'hosts-reappeared', clusters: listReappearedClusters(sight) }),
  };
}
function requestDeletion(): TransitionEffect {
  return {
    says: 'asks the source to delete it from its inventory',
    step: (sight) => ({ kind: 'delete-hosts', hosts: listHostsToRequest(sight) }),
  };
}
function clearHosts(): TransitionEffect {
  const step = (sight: TransitionInput): NextStep => {
    const remainingHosts = getRemainingHosts(sight).map(({ name }) => name);
    const isProvisional = (hasDestination(sight) && remainingHosts.length > 0) || undefined;
    return recordEvents({
      type: 'hosts-deleted',
      clusters: listClustersForHostCheck(sight.migration),
      remainingHosts,
      isProvisional,
    });
  };
  return { says: 'records which hosts stay in the source, and continues', step };
}
function stallOnHosts(): TransitionEffect {
  const step = (sight: TransitionInput): NextStep => {
    const { stallReason, hostDeletion } = sight.migration;
    if (stallReason !== undefined) return { kind: 'wait' };
    const blocking = getRemainingHosts(sight).filter(isBlockingHost);
    return recordEvents({
      type: 'stalled',
      reason: 'hosts-not-deleted',
      hosts: blocking.map(({ name }) => name),
      isInventoryUnreadable: blocking.some(({ status }) => status === 'unknown') || undefined,
      failure: hostDeletion.rejection,
    });
  };
  return { says: 'stalls until they are gone, or an operator clicks Take Over Anyway', step };
}
function restoreBackups(): TransitionEffect {
  return { says: 'sets the backup strategies that they had', step: () => ({ kind: 'recreate-backups' }) };
}
function endWithOutcome(outcome: MigrationOutcome): TransitionEffect {
  return { says: `ends the move as "${outcome}"`, step: () => recordEvents({ type: 'ended', outcome }) };
}

/** Records a reason only once. A part that has stopped without an open call keeps its reason when an OCP falls silent. */
function stall(reason: StallReason): TransitionEffect {
  const step = ({ migration, locations }: TransitionInput): NextStep => {
    const { stallReason, operation } = migration;
    // The event stores the new places, so this is news only once.
    const isNews = reason === 'moved-externally' && isMovedExternally({ migration, locations });
    const isRecorded =
      stallReason === reason ||
      (reason === 'unreachable' && operation.kind === 'none' && stallReason !== undefined);
    if (isNews) return recordEvents({ type: 'stalled', reason, locations });
    return isRecorded ? { kind: 'wait' } : recordEvents({ type: 'stalled', reason });
  };
  return { says: STALL_DESCRIPTIONS[reason] ?? 'stops, and asks a person', step };
}

function attachTask(): TransitionEffect {
  const step = ({ task }: TransitionInput) =>
    task === undefined ? ({ kind: 'wait' } as const) : recordEvents(toAcceptedEvent(task));
  return { says: 'follows that task', step };
}
/** Treats a task that somebody began in a console like one of Moveout's own. */
function adoptTask(): TransitionEffect {
  const step = ({ task }: TransitionInput): NextStep => {
    if (task === undefined) return { kind: 'wait' };
    return recordEvents(
      { type: 'operation-intended', intent: task.intent, lastTaskId: 0 },
      toAcceptedEvent(task),
    );
  };
  return { says: 'follows that task', step };
}
function toAcceptedEvent({ id, clusterId }: ObservedTask): MigrationEvent {
  return { type: 'operation-accepted', taskId: id, clusterId };
}

function abandonOperation(): TransitionEffect {
  const step = ({ migration: { operation }, locations }: TransitionInput): NextStep => {
    const cluster = operation.kind === 'none' ? '' : operation.intent.cluster;
    return recordEvents({ type: 'operation-rolled-back', location: locations[cluster] ?? 'unknown' });
  };
  return { says: 'closes the call, and looks where the cluster is', step };
}

function startOperation(kind: Operation['kind']): TransitionEffect {
  const step = (sight: TransitionInput): NextStep => {
    const { destination } = sight.migration;
    const cluster =
      kind === 'move-out' ? filterByLocation(sight, 'source')[0] : filterByLocation(sight, 'none').at(-1);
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
function and(one: Guard, other: Guard): Guard {
  return (sight) => one(sight) && other(sight);
}
function not(test: Guard): Guard {
  return (sight) => !test(sight);
}
function filterByLocation(
  { migration, locations }: Pick<TransitionInput, 'migration' | 'locations'>,
  place: ClusterLocation,
): readonly string[] {
  return migration.clusters.filter((cluster) => locations[cluster] === place);
}
function hasClusterLocated(place: ClusterLocation): Guard {
  return (sight) => filterByLocation(sight, place).length > 0;
}
function areAllLocated(place: ClusterLocation): Guard {
  return (sight) => filterByLocation(sight, place).length === sight.migration.clusters.length;
}
function hasTask(...states: ObservedTask['kind'][]): Guard {
  return ({ task }) => task !== undefined && (states.length === 0 || states.includes(task.kind));
}
function needsMoveOut(sight: TransitionInput): boolean {
  return sight.migration.destination !== 'source' && hasClusterLocated('source')(sight);
}
function needsTakeover(sight: TransitionInput): boolean {
  return hasDestination(sight) && hasClusterLocated('none')(sight);
}
function isAwaitingOperator(sight: TransitionInput): boolean {
  return sight.migration.stallReason !== undefined && (needsMoveOut(sight) || needsTakeover(sight));
}
function hasDestination({ migration }: TransitionInput): boolean {
  return migration.destination !== 'none';
}
function isClusterBusy(sight: TransitionInput): boolean {
  return sight.isBusy === true;
}
function areBackupsRestored({ migration }: TransitionInput): boolean {
  return migration.areBackupsRecreated === true;
}
/** All in the new OCP, or back in the old one. */
function hasReachedDestination(sight: TransitionInput): boolean {
  const { destination, knownLocations } = sight.migration;
  const hasTurned =
    destination === 'source' || Object.values(knownLocations).some((place) => place !== 'source');
  return areAllLocated('target')(sight) || (areAllLocated('source')(sight) && hasTurned);
}
function isMovedExternally({
  migration,
  locations,
}: Pick<TransitionInput, 'migration' | 'locations'>): boolean {
  return migration.clusters.some((cluster) => migration.knownLocations[cluster] !== locations[cluster]);
}
function hasPendingRecovery({ migration: { operation }, task }: TransitionInput): boolean {
  return task?.kind === 'failed' && operation.kind === 'task' && operation.pendingAction !== undefined;
}
/** The task runs again, so the reason to stop and the wish to retry are out of date. */
function isRetriedExternally({ migration: { operation, stallReason }, task }: TransitionInput): boolean {
  return (
    stallReason !== undefined ||
    (task?.kind === 'running' && operation.kind === 'task' && operation.pendingAction === 'retry')
  );
}
function isOperationReflected(sight: TransitionInput): boolean {
  const { operation } = sight.migration;
  return operation.kind !== 'none' && isOperationDone(operation.intent, sight);
}
/** Once a cluster's hosts were seen gone, only a successful read can change that. */
function getRemainingHosts({ migration, hosts }: TransitionInput): readonly RemainingHost[] {
  const { cleared } = migration.hostDeletion;
  return (hosts?.remaining ?? []).filter(
    ({ cluster, status }) => status !== 'unknown' || cleared[cluster] !== 'confirmed',
  );
}
function listReappearedClusters(sight: TransitionInput): string[] {
  const { cleared } = sight.migration.hostDeletion;
  const clusters = getRemainingHosts(sight).map(({ cluster }) => cluster);
  return [...new Set(clusters)].filter((key) => cleared[key] === 'confirmed');
}
function hasReappearedHost(sight: TransitionInput): boolean {
  return listReappearedClusters(sight).length > 0;
}
function hasHostInUse(sight: TransitionInput): boolean {
  return retainHostsInUse(getRemainingHosts(sight)) !== undefined;
}
function listHostsToRequest(sight: TransitionInput): RemainingHost[] {
  return getRemainingHosts(sight).filter((host) => needsDeletionRequest(host, sight.migration.hostDeletion));
}
function hasHostToRequest(sight: TransitionInput): boolean {
  return listHostsToRequest(sight).length > 0;
}
/** A missing observation counts as blocking, like an unreadable inventory. */
function mayHaveBlockingHost(sight: TransitionInput): boolean {
  const { migration, hosts } = sight;
  return (
    listClustersForHostCheck(migration).length > 0 &&
    (hosts === undefined || getRemainingHosts(sight).some(isBlockingHost))
  );
}
function hasDeletionFailed(sight: TransitionInput): boolean {
  const { migration, hosts } = sight;
  return (
    mayHaveBlockingHost(sight) &&
    (hosts?.isOverdue === true || migration.hostDeletion.rejection !== undefined)
  );
}
/** Whether no host blocks, and the events do not say so yet. */
function canClearHosts(sight: TransitionInput): boolean {
  const { migration } = sight;
  const clusters = listClustersForHostCheck(migration);
  if (clusters.length === 0 || mayHaveBlockingHost(sight)) return false;
  const expected = getRemainingHosts(sight).length > 0 ? 'provisional' : 'confirmed';
  return (
    migration.stallReason !== undefined ||
    clusters.some((key) => migration.hostDeletion.cleared[key] !== expected)
  );
}
function isOperationUnobservable(sight: TransitionInput): boolean {
  const { migration, task, isListed } = sight;
  if (migration.operation.kind === 'none') return false;
  // After an undone task only the lists tell where its cluster is.
  if (migration.operation.kind === 'task')
    return task === undefined || (task.kind === 'rolled-back' && hasClusterLocated('unknown')(sight));
  return isListed === undefined && !(migration.operation.kind === 'sent' && task !== undefined);
}
function isStallResolved(sight: TransitionInput): boolean {
  const { stallReason, operation } = sight.migration;
  const isKnown =
    operation.kind === 'none' ? !hasClusterLocated('unknown')(sight) : !isOperationUnobservable(sight);
  return (
    isKnown &&
    (stallReason === 'unreachable' || (stallReason === 'managed-twice' && !hasClusterLocated('both')(sight)))
  );
}
/** Another OCP has taken the cluster over. The OCP of our call must not do so, too. */
function isTakeoverSuperseded({
  migration: { operation, stallReason },
  locations,
  task,
}: TransitionInput): boolean {
  const isStill = stallReason !== undefined || task?.kind === 'failed';
  return isStill && operation.kind !== 'none' && isTakenOverByOther(operation.intent, locations);
}
function hasFailedExternalTask({ migration, task }: TransitionInput): boolean {
  return task?.kind === 'failed' && migration.stallReason === undefined;
}
