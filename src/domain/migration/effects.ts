/** The effects of the transitions in `state-machine.ts`. Each returns a step, which the engine performs. */
import { retainHostsInUse } from '../hosts/approved-hosts.ts';
import { isBlockingHost, type RemainingHost } from '../hosts/deletion.ts';
import type { MigrationEvent, MigrationOutcome, Operation, StallReason } from '../request/events.ts';
import {
  filterByLocation,
  getRemainingHosts,
  hasDestination,
  isMovedExternally,
  listHostsToRequest,
  listReappearedClusters,
  type TransitionInput,
} from './guards.ts';
import type { ObservedTask } from './location.ts';
import { listClustersForHostCheck } from './migration.ts';

/** What the reconciler must do next for a migration. */
export type NextStep =
  | { readonly kind: 'wait' | 'recover-task' | 'recreate-backups' }
  | { readonly kind: 'delete-hosts'; readonly hosts: readonly RemainingHost[] }
  | { readonly kind: 'record'; readonly events: readonly MigrationEvent[] }
  | { readonly kind: 'send'; readonly intent: Operation };

/** What a transition does. */
export interface TransitionEffect {
  /** Describes the effect in docs/state-machine.md. */
  readonly description: string;
  readonly step: (input: TransitionInput) => NextStep;
}

/** How docs/state-machine.md describes the stalls that are delayed or that end automatically. */
const STALL_DESCRIPTIONS: Readonly<Partial<Record<StallReason, string>>> = {
  unreachable: 'rechecks, then stalls until that OCP responds',
  'listing-mismatch': 'rechecks, then stalls until the cluster list is consistent',
  'outcome-unknown': 'rechecks, then stalls and asks an operator',
  'managed-twice': 'stalls until someone moves it out of one OCP',
};

const recordEvents = (...events: MigrationEvent[]): NextStep => ({ kind: 'record', events });

/** Does nothing until the next observation. */
export function wait(): TransitionEffect {
  return { description: 'waits', step: () => ({ kind: 'wait' }) };
}

/** Lets a stalled migration continue. */
export function clearStall(): TransitionEffect {
  return { description: 'continues', step: () => recordEvents({ type: 'stall-cleared' }) };
}

export function recordSuccess(): TransitionEffect {
  return { description: 'records the success', step: () => recordEvents({ type: 'operation-succeeded' }) };
}

/** Closes an operation whose result the cluster list shows. */
export function confirmOperation(): TransitionEffect {
  return { description: 'confirms the operation', step: () => recordEvents({ type: 'operation-confirmed' }) };
}

/** Asks OCP to retry, skip or roll back the failed task, as an operator chose. */
export function applyTaskRecovery(): TransitionEffect {
  return { description: 'sends that action to the OCP', step: () => ({ kind: 'recover-task' }) };
}

/** Retains the hosts that now run another service. */
export function retainHosts(): TransitionEffect {
  const step = (input: TransitionInput): NextStep => {
    const event = retainHostsInUse(getRemainingHosts(input));
    return event === undefined ? { kind: 'wait' } : recordEvents(event);
  };
  return { description: 'retains that host', step };
}

/** Makes hosts that the source lists again delay the takeover. */
export function awaitHostsAgain(): TransitionEffect {
  return {
    description: 'waits for its deletion again',
    step: (input) => recordEvents({ type: 'hosts-reappeared', clusters: listReappearedClusters(input) }),
  };
}

/** Asks the source to delete the remaining hosts from its inventory. */
export function requestDeletion(): TransitionEffect {
  return {
    description: 'asks the source to delete it from its inventory',
    step: (input) => ({ kind: 'delete-hosts', hosts: listHostsToRequest(input) }),
  };
}

/** Records that hosts no longer delay the migration, and which of them remain in the source. */
export function clearHosts(): TransitionEffect {
  const step = (input: TransitionInput): NextStep => {
    const remainingHosts = getRemainingHosts(input).map(({ name }) => name);
    const isProvisional = (hasDestination(input) && remainingHosts.length > 0) || undefined;
    return recordEvents({
      type: 'hosts-deleted',
      clusters: listClustersForHostCheck(input.migration),
      remainingHosts,
      isProvisional,
    });
  };
  return { description: 'records which hosts stay in the source, and continues', step };
}

/** Stalls on the hosts that were not deleted, unless the migration is already stalled. */
export function stallOnHosts(): TransitionEffect {
  const step = (input: TransitionInput): NextStep => {
    const { stallReason, hostDeletion } = input.migration;
    if (stallReason !== undefined) return { kind: 'wait' };
    const blocking = getRemainingHosts(input).filter(isBlockingHost);
    return recordEvents({
      type: 'stalled',
      reason: 'hosts-not-deleted',
      hosts: blocking.map(({ name }) => name),
      isInventoryUnreadable: blocking.some(({ status }) => status === 'unknown') || undefined,
      failure: hostDeletion.rejection,
    });
  };
  return { description: 'stalls until they are gone, or an operator clicks Take Over Anyway', step };
}

/** Recreates the backup strategies in the OCP that now manages the clusters. */
export function recreateBackups(): TransitionEffect {
  return { description: 'recreates the backup strategies', step: () => ({ kind: 'recreate-backups' }) };
}

export function endWithOutcome(outcome: MigrationOutcome): TransitionEffect {
  return {
    description: `ends the migration as "${outcome}"`,
    step: () => recordEvents({ type: 'ended', outcome }),
  };
}

/**
 * Stalls the migration, recording each reason only once. A migration that is already stalled and has no open
 * operation keeps its reason when an OCP becomes unreachable.
 */
export function stall(reason: StallReason): TransitionEffect {
  const step = ({ migration, locations }: TransitionInput): NextStep => {
    const { stallReason, operation } = migration;
    // The event stores the new locations, so each external move is recorded only once.
    const isNewMove = reason === 'moved-externally' && isMovedExternally({ migration, locations });
    const isRecorded =
      stallReason === reason ||
      (reason === 'unreachable' && operation.kind === 'none' && stallReason !== undefined);
    if (isNewMove) return recordEvents({ type: 'stalled', reason, locations });
    return isRecorded ? { kind: 'wait' } : recordEvents({ type: 'stalled', reason });
  };
  return { description: STALL_DESCRIPTIONS[reason] ?? 'stalls and asks an operator', step };
}

/** Links the open operation to the task that OCP started for it. */
export function attachTask(): TransitionEffect {
  const step = ({ task }: TransitionInput) =>
    task === undefined ? ({ kind: 'wait' } as const) : recordEvents(toAcceptedEvent(task));
  return { description: 'tracks that task', step };
}

/** Treats a task that someone started in a console as one of Moveout's own. */
export function adoptTask(): TransitionEffect {
  const step = ({ task }: TransitionInput): NextStep => {
    if (task === undefined) return { kind: 'wait' };
    return recordEvents(
      { type: 'operation-intended', intent: task.intent, lastTaskId: 0 },
      toAcceptedEvent(task),
    );
  };
  return { description: 'tracks that task', step };
}

function toAcceptedEvent({ id, clusterId }: ObservedTask): MigrationEvent {
  return { type: 'operation-accepted', taskId: id, clusterId };
}

/** Closes an operation that did not take effect, and records where its cluster is. */
export function abandonOperation(): TransitionEffect {
  const step = ({ migration: { operation }, locations }: TransitionInput): NextStep => {
    const cluster = operation.kind === 'none' ? '' : operation.intent.cluster;
    return recordEvents({ type: 'operation-rolled-back', location: locations[cluster] ?? 'unknown' });
  };
  return { description: 'closes the operation and records where the cluster is', step };
}

/** Sends the next move-out (standbys first) or takeover (primary first). */
export function startOperation(kind: Operation['kind']): TransitionEffect {
  const step = (input: TransitionInput): NextStep => {
    const { destination } = input.migration;
    const cluster =
      kind === 'move-out' ? filterByLocation(input, 'source')[0] : filterByLocation(input, 'none').at(-1);
    if (cluster === undefined) return { kind: 'wait' };
    return {
      kind: 'send',
      intent: { kind, cluster, ocp: kind === 'takeover' && destination === 'target' ? 'target' : 'source' },
    };
  };
  const descriptions = {
    'move-out': 'asks the source to move it out, standbys first',
    takeover: 'asks the target (in a rollback, the source) to take it over, primary first',
  };
  return { description: descriptions[kind], step };
}
