/**
 * Walks every way that a part can go: two OCPs that take, refuse, lose, delay and fail calls, people who press every
 * button, and others who work in the consoles meanwhile. Gives the shortest story for each promise that does not hold.
 */

import { listRecoveryActions } from '../../src/domain/actions/available-actions.ts';
import { retainHostsInUse } from '../../src/domain/hosts/approved-hosts.ts';
import { isBlockingHost, type RemainingHost, toDeletionRequests } from '../../src/domain/hosts/deletion.ts';
import {
  canEndUnmigrated,
  findRelevantTask,
  inferTask,
  isObservationExpected,
  type Observation,
  resolveLocation,
  shouldListCluster,
} from '../../src/domain/migration/location.ts';
import {
  createMigrationState,
  findCompetingOcp,
  foldMigration,
  isStalledOnHosts,
  listClustersForHostCheck,
  type MigrationState,
  mayHaveLeftSource,
  needsPasswords,
} from '../../src/domain/migration/migration.ts';
import { decideNextStep, TRANSITIONS } from '../../src/domain/migration/state-machine.ts';
import type {
  ClusterLocations,
  MigrationEvent,
  MigrationOutcome,
  OcpRole,
  Operation,
  RecoveryAction,
} from '../../src/domain/request/events.ts';
import {
  createHostModel,
  generateHostTransitions,
  getHostName,
  type HostFaults,
  type HostModel,
  isDeletable,
  mustBeDeleted,
  NO_HOST_FAULTS,
  observeHost,
  withHost,
  withoutHosts,
  withReported,
} from './host-model.ts';

export interface ModelFaults extends Partial<HostFaults> {
  /** How often somebody does something in a console. */
  readonly consoleActions?: number;
  /** What they begin there takes its time, and may fail. */
  readonly hasSlowConsoleTasks?: boolean;
  /** How often a cluster is busy in the new OCP, though it is listed there. */
  readonly busyPeriods?: number;
  /** There is a third OCP, and somebody may take a cluster over in it. */
  readonly hasThirdOcp?: boolean;
  /** This OCP does not show us what it has; its hosts tell. */
  readonly hidingOcp?: OcpRole | 'none';
  /** How often an OCP cannot be read for a while. */
  readonly outages?: number;
  /** This OCP is switched off for good while it has none of the clusters. */
  readonly decommissionedOcp?: OcpRole | 'none';
  /** How often an OCP answers with an old list. */
  readonly staleLists?: number;
  /** How often an OCP is set up anew, and knows no task any more. */
  readonly ocpResets?: number;
  /** How often primary and standby change roles. */
  readonly roleSwitches?: number;
}
interface ModelTask {
  readonly id: number;
  readonly intent: Operation;
  readonly kind: 'running' | 'rolling-back' | 'failed' | 'succeeded' | 'rolled-back';
  /** It has failed since people last decided, so none of them knows. */
  readonly hasUnseenFailure?: true | undefined;
}
export interface ModelState extends Required<Omit<ModelFaults, keyof HostFaults>> {
  readonly migration: MigrationState;
  /** Which OCPs have each cluster. */
  readonly managedBy: Readonly<Record<string, readonly (OcpRole | 'third')[]>>;
  readonly tasks: readonly ModelTask[];
  /** A call that may still arrive, for five minutes. */
  readonly delayedOperation?: Operation | undefined;
  /** The steps that OCPs took since people last decided. */
  readonly acceptedCalls: readonly string[];
  readonly unreachableOcp?: OcpRole | undefined;
  /** The silent OCP had a cluster when people last decided, and the question did not name it. */
  readonly isOutageUndisclosed?: true | undefined;
  readonly primary: string;
  /** What changed last in an OCP's list. */
  readonly lastListChange?: { readonly cluster: string; readonly ocp: OcpRole } | undefined;
  /** That is not in the list that it gives. */
  readonly isListStale?: true | undefined;
  /** What was seen a minute ago, and still is. */
  readonly confirmedObservation?: string | undefined;
  readonly isBusy?: true | undefined;
  /** Somebody has moved a cluster in a console. */
  readonly wasMovedManually?: boolean;
  readonly hosts: HostModel;
  /** The clusters whose backups were set where they are. */
  readonly backups: readonly string[];
  /** The clusters whose password is known, for an OCP that takes them over. */
  readonly passwords: readonly string[];
}
/** A test breaks them. */
export const transitionTable = { transitions: TRANSITIONS };

type Successors = Generator<readonly [what: string, next: ModelState]>;

const formatOperation = ({ kind, cluster, ocp }: Operation) => `${kind} ${cluster} ${ocp}`;
const isManagedBy = ({ managedBy: has }: ModelState, { cluster, ocp }: Operation) =>
  has[cluster]?.includes(ocp) ?? false;
const managesAnyCluster = ({ managedBy: has }: ModelState, ocp?: OcpRole) =>
  ocp !== undefined && Object.values(has).flat().includes(ocp);
/** As the OCP lists it; undefined when that cannot be known. */
function observeListing(state: ModelState, step: Operation): boolean | undefined {
  const {
    unreachableOcp: silent,
    hidingOcp: hides,
    isListStale: isOld,
    lastListChange: changed,
    migration: part,
  } = state;
  if (silent === step.ocp) return undefined;
  const isChanged = changed?.cluster === step.cluster && changed.ocp === step.ocp;
  const isIn = isManagedBy(state, step) !== (isOld === true && isChanged);
  return isIn && hides === step.ocp
    ? shouldListCluster(part, step.cluster, step.ocp)
      ? undefined
      : false
    : isIn;
}
const applyEvents = (state: ModelState, ...events: readonly MigrationEvent[]): ModelState => ({
  ...state,
  migration: events.reduce(foldMigration, state.migration),
});

function observeLocations(state: ModelState): ClusterLocations {
  const seen = (cluster: string, ocp: OcpRole) => observeListing(state, { kind: 'move-out', cluster, ocp });
  return Object.fromEntries(
    state.migration.clusters.map((cluster) => [
      cluster,
      resolveLocation(state.migration, cluster, {
        source: seen(cluster, 'source'),
        target: seen(cluster, 'target'),
        other: state.migration.destination !== 'none' && state.managedBy[cluster]?.includes('third') === true,
      }),
    ]),
  );
}

// ---- what OCPs do

function setListed(state: ModelState, { cluster, ocp }: Operation, isIn: boolean): ModelState {
  const others = (state.managedBy[cluster] ?? []).filter((side) => side !== ocp);
  const has = { ...state.managedBy, [cluster]: isIn ? [...others, ocp].toSorted() : others };
  const hosts = isIn && ocp === 'source' ? withHost(state.hosts, cluster) : state.hosts;
  return { ...state, managedBy: has, hosts, lastListChange: { cluster, ocp }, isListStale: undefined };
}
const setTaskStatus = (state: ModelState, id: number, kind: ModelTask['kind']): ModelState => ({
  ...state,
  tasks: state.tasks.map((task) =>
    task.id === id ? { ...task, kind, hasUnseenFailure: kind === 'failed' ? true : undefined } : task,
  ),
});

const isLatestTask = ({ tasks }: ModelState, { id, intent }: ModelTask) =>
  !tasks.some((one) => one.id > id && one.intent.cluster === intent.cluster && one.intent.ocp === intent.ocp);
export const isTaskRunning = ({ kind }: ModelTask) => kind === 'running' || kind === 'rolling-back';
const isTaskBlocking = (state: ModelState, task: ModelTask) =>
  isTaskRunning(task) || (task.kind === 'failed' && isLatestTask(state, task));
const hasBlockingTask = (state: ModelState, { cluster, ocp }: Operation) =>
  state.tasks.some(
    (task) => task.intent.cluster === cluster && task.intent.ocp === ocp && isTaskBlocking(state, task),
  );

/** No call is sent twice, unless people decide again. */
function recordSentOnce(state: ModelState, call: string): ModelState {
  if (state.acceptedCalls.includes(call)) throw new Error(`${call}: sent again, and nobody asked for it`);
  return { ...state, acceptedCalls: [...state.acceptedCalls, call] };
}

/** A primary leaves after its standbys, and arrives before them. */
function isInRoleOrder(state: ModelState, { kind, cluster, ocp }: Operation): boolean {
  const others = state.migration.clusters.filter(
    (one) => one !== cluster && state.managedBy[one]?.includes(ocp),
  );
  if (kind === 'move-out') return cluster !== state.primary || others.length === 0;
  return cluster === state.primary || others.includes(state.primary);
}

/** It looks at its own list only: it takes over what the other OCP still has. */
function acceptOperation(state: ModelState, intent: Operation): ModelState | undefined {
  if (hasBlockingTask(state, intent) || isManagedBy(state, intent) !== (intent.kind === 'move-out'))
    return undefined;
  if (!isInRoleOrder(state, intent)) return undefined;
  const id = Math.max(0, ...state.tasks.map((task) => task.id)) + 1;
  return {
    ...recordSentOnce(state, formatOperation(intent)),
    tasks: [...state.tasks, { id, intent, kind: 'running' }],
  };
}

function* generateOcpTransitions(state: ModelState): Successors {
  const { migration: part } = state;
  if (state.delayedOperation !== undefined) {
    const took = acceptOperation({ ...state, delayedOperation: undefined }, state.delayedOperation);
    if (took !== undefined) yield [`the late call arrives: ${formatOperation(state.delayedOperation)}`, took];
  }
  if (state.isListStale) yield ['the list is new again', { ...state, isListStale: undefined }];
  else if (state.lastListChange !== undefined && state.staleLists > 0)
    yield ['an old list', { ...state, isListStale: true, staleLists: state.staleLists - 1 }];
  if (state.isBusy) yield ['it is at rest again', { ...state, isBusy: undefined }];
  else if (state.busyPeriods > 0 && Object.values(state.managedBy).some((ocps) => ocps.includes('target')))
    yield ['it is busy', { ...state, isBusy: true, busyPeriods: state.busyPeriods - 1 }];
  if (state.ocpResets > 0)
    for (const ocp of ['source', 'target'] as const) {
      const tasks = state.tasks.filter(({ intent }) => intent.ocp !== ocp);
      yield [`${ocp} is set up anew`, { ...state, tasks, ocpResets: state.ocpResets - 1 }];
    }
  for (const { id, intent, kind } of state.tasks) {
    if (kind === 'rolling-back') {
      const undone = setListed(state, intent, intent.kind === 'move-out');
      // The hosts that it had added go, too.
      const hosts =
        intent.kind === 'takeover' && intent.ocp === 'source'
          ? withoutHosts(undone.hosts, [intent.cluster])
          : undone.hosts;
      yield [`is undone: ${formatOperation(intent)}`, setTaskStatus({ ...undone, hosts }, id, 'rolled-back')];
      yield [`cannot be undone: ${formatOperation(intent)}`, setTaskStatus(state, id, 'failed')];
    }
    if (kind !== 'running') continue;
    // Moveout sees that somebody goes on with it before it fails again.
    if (
      part.operation.kind === 'task' &&
      part.operation.id === id &&
      part.operation.pendingAction === 'retry'
    )
      continue;
    const done = setListed(state, intent, intent.kind === 'takeover');
    yield [`succeeds: ${formatOperation(intent)}`, setTaskStatus(done, id, 'succeeded')];
    yield [`fails: ${formatOperation(intent)}`, setTaskStatus(state, id, 'failed')];
    yield [`fails at its last subtask: ${formatOperation(intent)}`, setTaskStatus(done, id, 'failed')];
  }
}

function* generateRoleSwitches(state: ModelState): Successors {
  if (state.roleSwitches === 0 || state.migration.outcome !== undefined) return;
  for (const primary of state.migration.clusters)
    if (primary !== state.primary)
      yield [`${primary} is the primary now`, { ...state, primary, roleSwitches: state.roleSwitches - 1 }];
}

function* generateOutages(state: ModelState): Successors {
  const { unreachableOcp: silent, decommissionedOcp: dies } = state;
  if (state.migration.outcome !== undefined) return;
  if (silent !== undefined && silent !== dies)
    yield [
      `${silent} answers again`,
      { ...state, unreachableOcp: undefined, isOutageUndisclosed: undefined },
    ];
  if (silent !== undefined) return;
  for (const ocp of ['source', 'target'] as const) {
    const { operation } = state.migration;
    const isUsed =
      (operation.kind !== 'none' && operation.intent.ocp === ocp) ||
      state.delayedOperation?.ocp === ocp ||
      state.tasks.some((task) => task.intent.ocp === ocp && isTaskRunning(task)) ||
      managesAnyCluster(state, ocp);
    if (ocp === dies && !isUsed) yield [`${ocp} is switched off`, { ...state, unreachableOcp: ocp }];
    if (ocp !== dies && state.outages > 0)
      yield [`${ocp} cannot be read`, { ...state, unreachableOcp: ocp, outages: state.outages - 1 }];
  }
}

const MANUAL_CHANGE = { wasMovedManually: true, lastListChange: undefined } as const;

/** In the console, hosts are deleted with their cluster, unless the scenario is about hosts that remain. */
function applyConsoleMoveOut(state: ModelState): ModelState {
  const released = state.hosts.hasSlowDeletion ? [] : listReleased(state);
  return { ...state, ...MANUAL_CHANGE, hosts: withoutHosts(state.hosts, released) };
}

const listReleased = ({ migration: part, managedBy: has }: ModelState) =>
  part.clusters.filter((cluster) => !has[cluster]?.includes('source'));

/** It takes so long that no call is late any more. */
function startConsoleTask(state: ModelState, intent: Operation): ModelState {
  const id = Math.max(0, ...state.tasks.map((task) => task.id)) + 1;
  return { ...state, tasks: [...state.tasks, { id, intent, kind: 'running' }], delayedOperation: undefined };
}

function* generateConsoleActions(state: ModelState): Successors {
  if (state.consoleActions === 0 || state.migration.outcome !== undefined) return;
  // An old list at that very moment would be two accidents.
  const next = {
    ...state,
    consoleActions: state.consoleActions - 1,
    lastListChange: undefined,
    isListStale: undefined,
  };
  for (const { id, intent, kind } of state.tasks) {
    if (kind !== 'failed' || (state.unreachableOcp === intent.ocp && state.decommissionedOcp === intent.ocp))
      continue;
    yield [`console: retries ${formatOperation(intent)}`, setTaskStatus(next, id, 'running')];
    yield [`console: aborts ${formatOperation(intent)}`, setTaskStatus(next, id, 'rolled-back')];
    const undone = setTaskStatus(setListed(next, intent, intent.kind === 'move-out'), id, 'rolled-back');
    yield [`console: undoes ${formatOperation(intent)}`, applyConsoleMoveOut(undone)];
  }
  for (const cluster of state.migration.clusters)
    for (const ocp of ['source', 'target'] as const) {
      if (state.unreachableOcp === ocp && state.decommissionedOcp === ocp) continue;
      const step = { kind: 'move-out', cluster, ocp } as const;
      if (isManagedBy(state, step))
        yield [`console: moves ${cluster} out of ${ocp}`, applyConsoleMoveOut(setListed(next, step, false))];
      else if (state.managedBy[cluster]?.length === 0 && !hasBlockingTask(state, step)) {
        const taken = state.hasSlowConsoleTasks
          ? startConsoleTask(next, { ...step, kind: 'takeover' })
          : { ...setListed(next, step, true), delayedOperation: undefined };
        yield [`console: takes ${cluster} over in ${ocp}`, { ...taken, ...MANUAL_CHANGE }];
      }
    }
  if (!state.hasThirdOcp) return;
  for (const cluster of state.migration.clusters) {
    const isThird = state.managedBy[cluster]?.includes('third');
    if (!isThird && state.managedBy[cluster]?.length !== 0) continue;
    const has = { ...state.managedBy, [cluster]: isThird ? [] : (['third'] as const) };
    yield [
      `console: the third OCP ${isThird ? 'lets' : 'takes'} ${cluster}`,
      { ...next, managedBy: has, ...MANUAL_CHANGE },
    ];
  }
}

// ---- what Moveout does: one pass. What it owes is decided by the real rules.

/** An operation is complete only when the OCP's cluster list shows its result. */
function checkConfirmation(
  { migration: { operation } }: ModelState,
  seen: Observation,
  events: readonly MigrationEvent[],
): void {
  if (operation.kind === 'none' || events.every(({ type }) => type !== 'operation-confirmed')) return;
  if (seen.isListed !== (operation.intent.kind === 'takeover'))
    throw new Error('an operation is confirmed, but the cluster list does not show it');
}

/** Moveout waits only for deletions that it has requested, and a stalled migration resumes when the hosts are gone. */
function checkHostWait({ migration }: ModelState, seen: Observation, hosts: readonly RemainingHost[]): void {
  const isWhereExpected = (cluster: string) => {
    const location = seen.locations[cluster];
    return location === migration.knownLocations[cluster] && (location === 'none' || location === 'source');
  };
  if (seen.task !== undefined || !migration.clusters.every(isWhereExpected)) return;
  const isRequested = ({ name }: RemainingHost) =>
    migration.hostDeletion.requests.some((request) => request.name === name);
  if (hosts.some((host) => host.disposition.kind === 'delete' && !isRequested(host)))
    throw new Error('the migration waits for a deletion that was never requested');
  if (migration.stallReason === 'hosts-not-deleted' && !hosts.some(isBlockingHost))
    throw new Error('the hosts are gone, but the migration stays stalled');
}

export function* generateReconcilerTransitions(before: ModelState): Successors {
  const { migration: part } = before;
  if (part.outcome !== undefined) return;
  const hosts = observeHosts(before);
  const state =
    hosts === undefined ? before : { ...before, hosts: withReported(before.hosts, hosts.remaining) };
  const seen = observeDebounced(state);
  const duty = decideNextStep(part, { ...seen, hosts }, transitionTable.transitions);
  // A host that has reappeared is recorded even while the cluster's location is unconfirmed.
  const isHostNews = duty.kind === 'record' && duty.events[0]?.type === 'hosts-reappeared';
  if (seen.isUnconfirmed && !isHostNews) return yield ['a minute goes by', advanceOneMinute(state)];
  const isStaying = part.stallReason !== undefined && canEndUnmigrated(part, seen);
  if (isStaying && duty.kind === 'wait' && !state.isListStale)
    yield ['ends after two hours', applyEvents(state, { type: 'ended', outcome: 'not-migrated' })];
  // People are told of these after five minutes.
  if (state.isListStale && duty.kind === 'record' && duty.events.some((event) => isTimeoutStall(event)))
    return yield ['five minutes go by', advanceOneMinute(state)];
  if (duty.kind === 'record') checkHostEvents(state, duty.events);
  if (duty.kind === 'record') checkConfirmation(state, seen, duty.events);
  if (duty.kind === 'wait' && hosts !== undefined) checkHostWait(state, seen, hosts.remaining);
  if (duty.kind === 'record')
    yield [
      duty.events.map(formatEvent).join(),
      dropExpiredCall(applyEvents(state, ...duty.events), duty.events),
    ];
  if (duty.kind === 'send') yield* generateSendOutcomes(state, duty.intent);
  if (duty.kind === 'recover-task') yield* generateTaskActionOutcomes(state);
  if (duty.kind === 'delete-hosts') yield* generateHostDeletions(state, duty.hosts);
  // Time may run out whenever the state machine waits for hosts.
  if (duty.kind === 'wait' && hosts !== undefined) {
    const overdue = decideNextStep(
      part,
      { ...seen, hosts: { ...hosts, isOverdue: true } },
      transitionTable.transitions,
    );
    if (overdue.kind === 'record')
      yield [
        `after ten minutes: ${overdue.events.map(formatEvent).join()}`,
        applyEvents(state, ...overdue.events),
      ];
  }
  if (duty.kind === 'recreate-backups')
    yield [
      'sets their backups',
      applyEvents({ ...state, backups: part.clusters.toSorted() }, { type: 'backups-recreated' }),
    ];
}

function observeHosts({ migration: part, hosts, unreachableOcp: silent }: ModelState): Observation['hosts'] {
  const clusters = listClustersForHostCheck(part);
  if (clusters.length === 0) return undefined;
  return {
    remaining: clusters.flatMap((cluster) => observeHost(hosts, cluster, part, silent)),
    isOverdue: false,
  };
}

function* generateHostDeletions(state: ModelState, hosts: readonly RemainingHost[]): Successors {
  const clusters = state.migration.clusters.filter((cluster) =>
    hosts.some(({ name }) => name === getHostName(cluster)),
  );
  if (clusters.length === 0) throw new Error('a deletion is requested for no host');
  for (const cluster of clusters) {
    if (!state.isListStale && state.managedBy[cluster]?.includes('source'))
      throw new Error(`the host of ${cluster} is deleted while the source manages the cluster`);
    if (!isDeletable(state.hosts, cluster))
      throw new Error(`the host of ${cluster} is deleted, but must stay`);
  }
  const requested = { type: 'host-deletion-requested', hosts: toDeletionRequests(hosts) } as const;
  yield [
    'the hosts are deleted',
    applyEvents({ ...state, hosts: withoutHosts(state.hosts, clusters) }, requested),
  ];
  if (!state.hosts.hasSlowDeletion) return;
  const asked = clusters.reduce(
    (next, cluster) => recordSentOnce(next, `delete the host of ${cluster}`),
    state,
  );
  yield ['the deletion is requested, and nothing happens', applyEvents(asked, requested)];
  yield [
    'the deletion is rejected',
    applyEvents(asked, { ...requested, rejection: { message: 'Rejected.' } }),
  ];
}

/** The transitions that happen without a timeout must have a cause. */
function checkHostEvents(
  { migration: part, hosts, unreachableOcp: silent }: ModelState,
  events: readonly MigrationEvent[],
): void {
  const isRejected = part.hostDeletion.rejection !== undefined;
  for (const event of events) {
    if (event.type === 'stalled' && event.reason === 'hosts-not-deleted' && !isRejected)
      throw new Error('the migration stalls for hosts before the timeout');
    if (event.type !== 'hosts-deleted' || (isRejected && part.approvedDestination === 'none')) continue;
    if (event.clusters?.some((cluster) => mustBeDeleted(hosts, cluster, silent)))
      throw new Error('the hosts count as deleted, but the source still has one');
    if (
      event.remainingHosts.length > 0 &&
      event.clusters?.some((cluster) => hosts.listed[cluster]?.isReported)
    )
      throw new Error('a host is known to be in use, but was not recorded as retained');
  }
}

const isTimeoutStall = (event: MigrationEvent) =>
  event.type === 'stalled' && ['unreachable', 'outcome-unknown', 'listing-mismatch'].includes(event.reason);

function formatEvent(event: MigrationEvent): string {
  if (event.type === 'stalled') return `stops: ${event.reason}`;
  return event.type === 'ended' ? `ends: ${event.outcome}` : event.type;
}

/** Who is told that no answer came waits so long that no late call can arrive any more. */
function dropExpiredCall(state: ModelState, events: readonly MigrationEvent[]): ModelState {
  const isTold = events.some((event) => event.type === 'stalled' && event.reason === 'outcome-unknown');
  return isTold ? { ...state, delayedOperation: undefined } : state;
}

/** What is not expected is believed when it is seen twice. */
function observeDebounced(state: ModelState): Observation & { readonly isUnconfirmed?: true } {
  const seen = observeOnce(state);
  if (isObservationExpected(state.migration, seen) || state.confirmedObservation === toObservationKey(seen))
    return seen;
  const locations = Object.fromEntries(
    state.migration.clusters.map((cluster) => [cluster, 'unknown' as const]),
  );
  return { locations, isUnconfirmed: true };
}

const toObservationKey = ({ locations, isListed, task }: Observation) =>
  JSON.stringify([locations, isListed, task?.kind]);

function advanceOneMinute(state: ModelState): ModelState {
  const next = { ...state, lastListChange: undefined, isListStale: undefined };
  const [before, now] = [state, next].map((one) => toObservationKey(observeOnce(one)));
  return { ...next, confirmedObservation: before === now ? now : undefined };
}

function observeOnce(state: ModelState): Observation {
  const { operation } = state.migration;
  const areAllInSource = state.migration.clusters.every((cluster) =>
    observeListing(state, { kind: 'move-out', cluster, ocp: 'source' }),
  );
  const locations = observeLocations(state);
  const isSilent = (ocp: OcpRole) => state.unreachableOcp === ocp;
  if (operation.kind === 'none')
    return {
      locations,
      areAllInSource,
      isBusy: state.isBusy,
      task: findRelevantTask(
        state.migration,
        locations,
        state.tasks.filter((one) => isTaskBlocking(state, one) && !isSilent(one.intent.ocp)),
      ),
    };
  const { intent } = operation;
  if (isSilent(intent.ocp)) return { locations };
  const isListed = observeListing(state, intent);
  if (operation.kind === 'task') {
    const task = state.tasks.find(({ id }) => id === operation.id);
    return { locations, isListed, task: task ?? inferTask(operation.id, intent, isListed) };
  }
  const ours = state.tasks.find(
    (one) => isTaskBlocking(state, one) && formatOperation(one.intent) === formatOperation(intent),
  );
  return { locations, isListed, task: operation.kind === 'sent' ? ours : undefined };
}

function* generateSendOutcomes(state: ModelState, intent: Operation): Successors {
  // The preflight checks classify the hosts. The first move-out waits for every OCP.
  if (intent.kind === 'move-out') {
    const remaining = state.migration.clusters.flatMap((cluster) =>
      observeHost(state.hosts, cluster, state.migration, state.unreachableOcp),
    );
    if (
      !mayHaveLeftSource(state.migration) &&
      remaining.some(({ disposition }) => disposition.kind === 'unknown')
    )
      return yield ['waits until the hosts can be classified', state];
    const retention = retainHostsInUse(remaining);
    if (retention !== undefined)
      return yield [
        'retains a host',
        applyEvents({ ...state, hosts: withReported(state.hosts, remaining) }, retention),
      ];
  }
  const isInTheWay = (task: ModelTask) =>
    task.intent.cluster === intent.cluster &&
    task.intent.ocp !== state.unreachableOcp &&
    (isTaskRunning(task) ||
      (formatOperation(task.intent) === formatOperation(intent) && isTaskBlocking(state, task)));
  if (state.tasks.some(isInTheWay))
    throw new Error(`${formatOperation(intent)}: a task works on it, or has failed`);
  if (intent.kind === 'takeover') {
    // Nobody can know what a silent OCP has. But people must have read its name before they decided.
    const unknown = state.isOutageUndisclosed ? undefined : state.unreachableOcp;
    const others =
      state.managedBy[intent.cluster]?.filter((ocp) => ocp !== intent.ocp && ocp !== unknown) ?? [];
    if (others.length > 0) throw new Error(`${formatOperation(intent)}: the other OCP has it`);
    if (intent.ocp === 'target' && mustBeDeleted(state.hosts, intent.cluster, state.unreachableOcp))
      throw new Error(
        `${formatOperation(intent)}: the source still has an online host that should be deleted`,
      );
    if (state.migration.approvedDestination === 'target' && !state.passwords.includes(intent.cluster))
      throw new Error(`${formatOperation(intent)}: its password was thrown away`);
  }
  const isSilent = state.unreachableOcp === intent.ocp;
  const sent = applyEvents(state, { type: 'operation-intended', intent, lastTaskId: 0 });
  const took = acceptOperation(sent, intent);
  const what = `sends: ${formatOperation(intent)}`;
  yield [`${what}, and nothing arrives`, sent];
  yield [`${what}, and it comes late`, { ...sent, delayedOperation: intent }];
  yield [`${what}, and OCP puts it off`, applyEvents(sent, { type: 'operation-deferred' })];
  if (took !== undefined) yield [`${what}, and the answer is lost`, took];
  if (isSilent) return;
  if (took !== undefined)
    yield [what, applyEvents(took, { type: 'operation-accepted', taskId: took.tasks.at(-1)?.id ?? 0 })];
  // "Already exists" is no refusal, nor is "it has a task": that one is found.
  if (!hasBlockingTask(sent, intent) && isManagedBy(sent, intent) === (intent.kind === 'move-out'))
    yield [
      `${what}, and it is refused`,
      applyEvents(sent, { type: 'operation-rejected', failure: { message: '' } }),
    ];
}

function* generateTaskActionOutcomes(state: ModelState): Successors {
  const { operation } = state.migration;
  if (operation.kind !== 'task' || operation.pendingAction === undefined) return;
  const { pendingAction, intent, id } = operation;
  if (pendingAction === 'retry' && state.tasks.some((task) => task.id === id && task.hasUnseenFailure))
    throw new Error(`${formatOperation(intent)}: retried, and nobody was asked`);
  const other = intent.ocp === 'source' ? 'target' : 'source';
  const isTaken = other !== state.unreachableOcp && state.managedBy[intent.cluster]?.includes(other);
  if (pendingAction === 'retry' && intent.kind === 'takeover' && isTaken)
    throw new Error(`${formatOperation(intent)}: retried, and another OCP has it`);
  // The intent is written first, and takes the wish away: it is sent once, whatever comes of it.
  const sent = applyEvents(state, { type: 'task-recovery-sent' });
  yield [`${pendingAction}: the call is lost`, sent];
  yield [
    `${pendingAction}: ${formatOperation(intent)}`,
    setTaskStatus(
      recordSentOnce(sent, `${pendingAction} ${formatOperation(intent)}`),
      id,
      pendingAction === 'roll-back' ? 'rolling-back' : 'running',
    ),
  ];
}

// ---- what people do in Slack

/** "OCP sh does not answer. If it takes fx over, two OCPs manage it." People look, and go on only if it does not. */
function applyOperatorCheck(state: ModelState, ocp: OcpRole): ModelState | undefined {
  const those = state.tasks.filter(({ intent }) => intent.ocp === ocp);
  if (managesAnyCluster(state, ocp) || those.some(isTaskRunning)) return undefined;
  return those.reduce(
    (next, { id, kind }) => (kind === 'failed' ? setTaskStatus(next, id, 'rolled-back') : next),
    state,
  );
}

const hasUnknownListing = (state: ModelState, ocp: OcpRole) =>
  state.migration.clusters.some(
    (cluster) => observeListing(state, { kind: 'move-out', cluster, ocp }) === undefined,
  );

/** The operator has read that hosts may remain: on the Take Over Anyway confirmation, or when giving up on the source. */
function listOverridden(
  { migration: part, managedBy: has }: ModelState,
  way: RecoveryAction,
  isCallUnread: boolean,
): readonly string[] {
  if (way === 'retry')
    return isStalledOnHosts(part) ? part.clusters.filter((key) => !has[key]?.includes('source')) : [];
  return way === 'roll-forward' && isCallUnread && part.operation.kind !== 'none'
    ? [part.operation.intent.cluster]
    : [];
}

export function* generateOperatorActions(state: ModelState): Successors {
  const { migration: part } = state;
  if (part.outcome !== undefined) return;
  const { locations, isUnconfirmed } = observeDebounced(state);
  // Moveout refuses, and looks once more.
  if (isUnconfirmed) return;
  const clusters = [...part.clusters.filter((cluster) => cluster !== state.primary), state.primary];
  for (const action of listRecoveryActions(part, locations)) {
    const other = findCompetingOcp(part, action);
    const asked =
      other !== undefined && hasUnknownListing(state, other) ? applyOperatorCheck(state, other) : state;
    if (asked === undefined) continue;
    // Where an OCP is to take something over, people are asked for what it needs.
    const isTyped =
      !(action === 'retry' && part.operation.kind === 'task') &&
      Object.values(part.knownLocations).includes('none');
    const tasks = asked.tasks.map(({ hasUnseenFailure: _, ...task }) => task);
    const passwords = isTyped ? part.clusters.toSorted() : state.passwords;
    const isUnread =
      part.operation.kind !== 'none' &&
      other === part.operation.intent.ocp &&
      hasUnknownListing(state, other);
    const isGivenUp = isUnread && action !== 'retry' ? ({ isOcpAbandoned: true } as const) : {};
    const decided = { type: 'recovery-chosen', action, locations, clusters, ...isGivenUp } as const;
    const hosts = {
      ...asked.hosts,
      overridden: [
        ...new Set([...asked.hosts.overridden, ...listOverridden(asked, action, isUnread)]),
      ].toSorted(),
    };
    const isOutageUndisclosed =
      (other !== state.unreachableOcp && managesAnyCluster(state, state.unreachableOcp)) || undefined;
    yield [
      `people: ${action}`,
      applyEvents(
        {
          ...asked,
          tasks,
          passwords,
          hosts,
          isOutageUndisclosed,
          acceptedCalls: [],
          delayedOperation: undefined,
        },
        decided,
      ),
    ];
  }
}

// ---- the walk

function findMigrationViolation(
  { migration: part, managedBy: has, unreachableOcp: silent, backups, isBusy }: ModelState,
  what: string,
  { consoleActions = 0, staleLists = 0 }: ModelFaults,
): string | undefined {
  const sides = part.clusters.map((cluster) => has[cluster]?.join() ?? '');
  if (consoleActions === 0 && sides.includes('source,target')) return 'two OCPs have it';
  if (consoleActions === 0 && what === 'stops: moved-externally') return 'nobody has moved it';
  if (what.endsWith('hosts-not-deleted') && part.approvedDestination === 'none')
    return 'it stalls for hosts without a target';
  if (part.outcome === undefined || !what.startsWith('ends')) return undefined;
  const isThere = part.outcome === 'migrated' || part.outcome === 'rolled-back';
  if (isBusy && part.outcome === 'migrated') return 'it is not at rest';
  if (isThere && part.clusters.some((cluster) => !backups.includes(cluster)))
    return 'it ends without its backups';
  // Moved out alone, it may have been taken over anywhere.
  const truth: Record<MigrationOutcome, readonly string[]> = {
    migrated: ['target'],
    'rolled-back': ['source'],
    'not-migrated': ['source'],
    'moved-out': ['', 'target'],
    'handed-off': [],
  };
  // After the end all OCPs are looked at, and people read that two have it.
  const isTold = consoleActions > 0 && staleLists > 0 ? ['source,target'] : [];
  const may = [...truth[part.outcome], ...isTold, 'target,third', 'source,third'];
  // What an OCP that cannot be read got from somebody's hand, nobody can know.
  const known = (side: string) => (silent === undefined ? side : side.replace(silent, '').replace(',', ''));
  return sides.every((side) => may.includes(side) || may.includes(known(side)))
    ? undefined
    : 'that is not so';
}

/** No OCP has it, no task of ours either, and the others go on. */
const isUnmanagedButNotStarted = ({ migration: part, managedBy: has, wasMovedManually }: ModelState) =>
  wasMovedManually !== true &&
  part.outcome === undefined &&
  !mayHaveLeftSource(part) &&
  part.stallReason !== undefined &&
  part.clusters.some((cluster) => has[cluster]?.length === 0);

/** It stands still for an OCP that answers again, and nobody need press a button. */
const isStalledAfterOutage = (state: ModelState) =>
  state.migration.stallReason === 'unreachable' &&
  state.migration.outcome === undefined &&
  state.unreachableOcp === undefined &&
  state.hidingOcp === 'none' &&
  !state.tasks.some(isTaskRunning) &&
  generateReconcilerTransitions(state).next().done === true;

/** Nothing goes on by itself, and people do not know. */
const isSilentlyStuck = (state: ModelState) =>
  state.migration.outcome === undefined &&
  state.migration.stallReason === undefined &&
  !state.tasks.some(isTaskRunning) &&
  generateReconcilerTransitions(state).next().done === true;

/** Only people who look into the consoles can go on from here. */
const needsConsole = ({
  migration: part,
  managedBy: has,
  hidingOcp: hides,
  unreachableOcp: silent,
  decommissionedOcp: dies,
}: ModelState) =>
  Object.values(has).some((ocps) => ocps.length > 1 || ocps.includes('third')) ||
  (hides !== 'none' && part.stallReason !== undefined) ||
  (part.stallReason === 'listing-mismatch' &&
    part.operation.kind === 'succeeded' &&
    part.operation.intent.kind === 'move-out') ||
  // Somebody has moved it out of an OCP that was switched off before anybody could look.
  (silent !== undefined && silent === dies && Object.values(part.knownLocations).includes(silent));

/** Forgets what no longer matters, so that ways meet again. */
export function normalizeState(state: ModelState): ModelState {
  const { operation, clusters, approvedDestination, outcome } = state.migration;
  const { lastListChange: changed, isListStale: isOld, ...others } = state;
  if (outcome !== undefined)
    return {
      ...others,
      tasks: [],
      acceptedCalls: [],
      hosts: createHostModel([], NO_HOST_FAULTS),
      passwords: [],
      delayedOperation: undefined,
      migration: { ...createMigrationState(clusters, approvedDestination), outcome },
    };
  const tasks = state.tasks.filter(
    (task) =>
      (operation.kind === 'task' && operation.id === task.id) ||
      (isLatestTask(state, task) && (isTaskRunning(task) || task.kind === 'failed')),
  );
  const numbered = tasks.map((task, place) => ({ ...task, id: place + 1 }));
  const id = operation.kind === 'task' ? tasks.findIndex((task) => task.id === operation.id) + 1 : 0;
  const knownLocations = Object.fromEntries(Object.entries(state.migration.knownLocations).toSorted());
  const isLive = isOld || state.staleLists > 0;
  return {
    ...others,
    ...(isLive ? { lastListChange: changed, isListStale: isOld } : {}),
    confirmedObservation:
      state.confirmedObservation === toObservationKey(observeOnce(state))
        ? state.confirmedObservation
        : undefined,
    tasks: numbered,
    acceptedCalls: state.acceptedCalls.toSorted(),
    passwords: needsPasswords(state.migration) ? state.passwords : [],
    migration: {
      ...state.migration,
      knownLocations,
      operation: operation.kind === 'task' ? { ...operation, id } : operation,
    },
  };
}
const stateKeyCache = new WeakMap<object, string>();
/** The same text for the same state, whatever the order of its fields. */
function toStateKey(value: unknown): string {
  if (typeof value !== 'object' || value === null) return JSON.stringify(value) ?? '';
  const known = stateKeyCache.get(value);
  if (known !== undefined) return known;
  const fields = Object.entries(value).filter(([, field]) => field !== undefined);
  const sorted = Array.isArray(value) ? fields : fields.toSorted(([one], [other]) => (one < other ? -1 : 1));
  const text = `{${sorted.map(([name, field]) => `${name}:${toStateKey(field)}`).join()}}`;
  stateKeyCache.set(value, text);
  return text;
}

export interface CheckedModel<S> {
  readonly initial: S;
  readonly getSuccessors: (state: S) => Iterable<readonly [what: string, next: S]>;
  /** What is wrong with a state, or with the way that led to it. */
  readonly findViolation: (state: S, what: string, before: S) => string | undefined;
  readonly isTerminal: (state: S) => boolean;
}
interface VisitedState<S> {
  readonly state: S;
  readonly label: string;
  readonly parentKey?: string;
  /** All states from which one comes here. */
  readonly predecessorKeys: string[];
}

/** Every state that can be reached, and the shortest story of the first fault. From everywhere there must be a way to an end. */
export function exploreStates<S>({
  initial: first,
  getSuccessors: next,
  findViolation: faultIn,
  isTerminal: isOver,
}: CheckedModel<S>) {
  const known = new Map<string, VisitedState<S>>([
    [toStateKey(first), { state: first, label: 'begins', predecessorKeys: [] }],
  ]);
  const states = () => [...known.values()].map(({ state }) => state);
  const storyOf = (key: string | undefined): string[] => {
    const at = key === undefined ? undefined : known.get(key);
    return at === undefined ? [] : [...storyOf(at.parentKey), at.label];
  };
  const fault = (what: string, ...story: string[]) => ({
    states: states(),
    faults: [[what, ...story].join('\n  ')],
  });
  for (const [key, { state }] of known) {
    try {
      for (const [what, after] of next(state)) {
        const nextKey = toStateKey(after);
        const wrong = faultIn(after, what, state);
        if (wrong !== undefined) return fault(wrong, ...storyOf(key), what);
        const met = known.get(nextKey);
        if (met === undefined)
          known.set(nextKey, { state: after, label: what, parentKey: key, predecessorKeys: [key] });
        else met.predecessorKeys.push(key);
      }
    } catch (error) {
      return fault(String(error), ...storyOf(key));
    }
  }
  const hasWayOut = new Set([...known].filter(([, { state }]) => isOver(state)).map(([key]) => key));
  for (const key of hasWayOut)
    for (const before of known.get(key)?.predecessorKeys ?? []) hasWayOut.add(before);
  const stuck = [...known.keys()].find((key) => !hasWayOut.has(key));
  return stuck === undefined ? { states: states(), faults: [] } : fault('no way out', ...storyOf(stuck));
}

export const createInitialState = (
  clusters: readonly string[],
  approved: MigrationState['approvedDestination'],
  {
    hostOutages = 0,
    hostChanges = 0,
    thirdOutages = 0,
    hostSharings = 0,
    hasSlowDeletion = false,
    ...meanwhile
  }: ModelFaults = {},
): ModelState => ({
  consoleActions: 0,
  hasSlowConsoleTasks: false,
  hasThirdOcp: false,
  busyPeriods: 0,
  hidingOcp: 'none',
  outages: 0,
  decommissionedOcp: 'none',
  roleSwitches: 0,
  staleLists: 0,
  ocpResets: 0,
  ...meanwhile,
  migration: createMigrationState(clusters, approved),
  managedBy: Object.fromEntries(clusters.map((cluster) => [cluster, ['source']])),
  tasks: [],
  acceptedCalls: [],
  hosts: createHostModel(clusters, { hostOutages, hostChanges, thirdOutages, hostSharings, hasSlowDeletion }),
  backups: [],
  passwords: approved === 'target' ? clusters.toSorted() : [],
  primary: clusters.at(-1) ?? '',
});

export function* generateEnvironmentTransitions(state: ModelState): Successors {
  yield* generateOcpTransitions(state);
  yield* generateConsoleActions(state);
  yield* generateOutages(state);
  yield* generateRoleSwitches(state);
  if (state.migration.outcome !== undefined) return;
  for (const [what, hosts] of generateHostTransitions(state.hosts, listReleased(state)))
    yield [what, { ...state, hosts }];
}

export function checkMigrationModel(
  clusters: readonly string[],
  approved: MigrationState['approvedDestination'],
  meanwhile: ModelFaults = {},
) {
  const { states, faults } = exploreStates<ModelState>({
    initial: createInitialState(clusters, approved, meanwhile),
    *getSuccessors(state) {
      for (const ways of [
        generateReconcilerTransitions,
        generateOperatorActions,
        generateEnvironmentTransitions,
      ])
        for (const [what, after] of ways(state)) yield [what, normalizeState(after)];
    },
    findViolation(state, what) {
      if (isUnmanagedButNotStarted(state)) return 'it is in no OCP, and counts as not begun';
      if (isStalledAfterOutage(state)) return 'it does not continue by itself';
      return isSilentlyStuck(state)
        ? 'it waits, and nobody is told'
        : findMigrationViolation(state, what, meanwhile);
    },
    isTerminal: (state) => state.migration.outcome !== undefined || needsConsole(state),
  });
  const ends = new Set(states.flatMap(({ migration: part }) => part.outcome ?? []));
  return { states: states.length, ends: [...ends].toSorted(), faults };
}
