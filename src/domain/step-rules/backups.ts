import { groupBy } from '../../lib/grouping.ts';
import { isClusterScope } from '../backup/backup-scope.ts';
import type { StrategyRecord } from '../backup/backup-setup.ts';
import type { BackupOutcome, BackupStrategy } from '../backup/backup-strategy.ts';
import type { PreviousStrategy } from '../backup/previous-strategy.ts';
import { getSetupTaskId, hasTaskLeftNothing, isDone, type StrategyState } from '../backup/strategy-state.ts';
import type { ClusterSummary } from '../cluster/cluster.ts';
import type { MigrationEvent, MissingBackup } from '../events/events.ts';
import { isBackupExcused } from '../request/unapproved-results.ts';
import type { StepContext } from './step-context.ts';

/**
 * How many rejections of a strategy make Moveout give up. OCP may reject one only because the takeover has just ended.
 */
const MAX_SENDS = 3;

/** One strategy of a cluster that has been taken over. */
export interface ObservedStrategy {
  /** The cluster's key, and its entry in the OCP that manages it now. */
  readonly cluster: string;
  readonly entry: ClusterSummary;
  readonly scope: string;
  readonly state: StrategyState;
  readonly record: StrategyRecord | undefined;
  /** `undefined` if none were saved before the move-out. */
  readonly settings: BackupStrategy | undefined;
}

/** What to do about a strategy. `none` means that it is done, or that Moveout has no settings to send. */
type StrategyAction = 'send' | 'wait' | 'give-up' | 'none';

/** Lists the strategies for which this is the thing to do now. */
export function selectStrategies(
  context: StepContext,
  strategies: readonly ObservedStrategy[],
  action: StrategyAction,
): ObservedStrategy[] {
  return strategies.filter((strategy) => chooseAction(context, strategy, strategies) === action);
}

/** Lists the promised strategies that Moveout has given up. One that no tenant needs is done, and so not missing. */
export function listMissingBackups(
  context: StepContext,
  strategies: readonly ObservedStrategy[],
): MissingBackup[] {
  return selectStrategies(context, strategies, 'give-up')
    .filter((strategy) => !isDone(strategy.state) && isPromised(context, strategy))
    .map(({ cluster, scope, state }) => ({ cluster, scope, state }));
}

/** Chooses what to do about a strategy, going by its state. One that OCP already lists is never sent. */
function chooseAction(
  context: StepContext,
  strategy: ObservedStrategy,
  allStrategies: readonly ObservedStrategy[],
): StrategyAction {
  // A strategy gets a record once Moveout has sent it, or has seen it done.
  const isUntried = strategy.record === undefined;

  switch (strategy.state.kind) {
    case 'on':
    case 'paused-as-before':
      return 'none';

    case 'unsent':
    case 'held-back':
      return chooseFirstSend(context, strategy, allStrategies);

    case 'unneeded':
      // Every tenant has its own strategy. The cluster's is still sent once, for the tenants that are created later.
      return isUntried ? chooseFirstSend(context, strategy, allStrategies) : 'none';

    case 'unreadable':
      // OCP does not show whether the strategy exists. Its error may be its way of saying that there is none, so the
      // strategy is sent once. That is safe, because OCP rejects a duplicate (BAK21001). After that, Moveout waits for
      // OCP to show it.
      return isUntried ? chooseFirstSend(context, strategy, allStrategies) : chooseWait(context, strategy);

    case 'not-ready':
    case 'rejected':
      // The last attempt has failed, perhaps only because the takeover had just ended.
      return chooseRetry(context, strategy);

    case 'unlisted':
    case 'task-running':
    case 'paused':
    case 'no-response':
      // OCP has the strategy or may have it, and Moveout never overwrites one. It can only wait for OCP to show it as
      // on.
      return chooseWait(context, strategy);

    case 'task-failed':
    case 'manual':
      // Someone must fix this in the console.
      return 'give-up';
  }
}

/** Chooses whether a strategy that has not been sent yet can be sent now. */
function chooseFirstSend(
  context: StepContext,
  strategy: ObservedStrategy,
  allStrategies: readonly ObservedStrategy[],
): StrategyAction {
  // The settings may never have been saved, as when someone has moved the cluster out by hand. The strategy then cannot
  // be sent, and becomes a follow-up instead of stalling the migration.
  if (strategy.settings === undefined) return 'none';

  // A tenant's strategy depends on no other.
  if (!isClusterScope(strategy.scope)) return 'send';

  // A tenant without a strategy would inherit its cluster's, and be backed up with other settings than before. So the
  // cluster's strategy waits while a tenant's waits. If a tenant's is given up, so is the cluster's, unless the
  // tenant's was not promised and may therefore be missing. A tenant's `send` needs no test, because tenants are sent
  // first.
  const tenantStrategies = allStrategies.filter(
    (other) => other.cluster === strategy.cluster && other !== strategy,
  );
  for (const tenantStrategy of tenantStrategies) {
    const action = chooseAction(context, tenantStrategy, allStrategies);
    if (action === 'wait') return 'wait';
    if (action === 'give-up' && isPromised(context, tenantStrategy)) return 'give-up';
  }
  return 'send';
}

/** Sends a strategy again after a pause, as long as attempts and time are left. */
function chooseRetry(context: StepContext, strategy: ObservedStrategy): StrategyAction {
  const hasSendsLeft = (strategy.record?.rejectionCount ?? 0) < MAX_SENDS;
  const hasSettings = strategy.settings !== undefined;
  if (!hasSendsLeft || !hasSettings || isOverdue(context)) return 'give-up';
  return wasJustSent(context, strategy) ? 'wait' : 'send';
}

/** Waits until `stallAfterMs` has passed. A strategy that was sent just before then still gets `strategyRetryMs`. */
function chooseWait(context: StepContext, strategy: ObservedStrategy): StrategyAction {
  return isOverdue(context) && !wasJustSent(context, strategy) ? 'give-up' : 'wait';
}

/** Whether the reads began too soon after a strategy's last attempt to show its result, or even before it. */
function wasJustSent(context: StepContext, { record }: ObservedStrategy): boolean {
  if (record === undefined) return false;

  const readAgeMs = context.monotonicMs - context.readAt;
  const sendToReadMs = getAgeMs(context, record.at) - readAgeMs;
  return sendToReadMs < context.timeouts.strategyRetryMs;
}

/** Whether the migration has waited for its backups for as long as it may. */
function isOverdue(context: StepContext): boolean {
  const { backupsAwaitedAt } = context.migration.history;
  return (
    backupsAwaitedAt !== undefined && getAgeMs(context, backupsAwaitedAt) >= context.timeouts.stallAfterMs
  );
}

/**
 * Returns how long ago a stored time was. After the clock was set back, that time may be in the future. The distance
 * then counts as its age, so that no wait is prolonged.
 */
function getAgeMs({ wallClock }: StepContext, time: string): number {
  return Math.abs(wallClock.getTime() - Date.parse(time));
}

/**
 * Whether the migration must stall if this strategy is missing. The approval promises strategies only in the target,
 * so a rollback never stalls on its backups.
 */
function isPromised({ request, migration }: StepContext, strategy: ObservedStrategy): boolean {
  return strategy.entry.ocp === request.spec.target && !isBackupExcused(request, migration, strategy);
}

/**
 * Finds the settings that were saved before the move-out. Their summary must match that in the signed events,
 * because the encrypted copy may be old and name another storage.
 */
export function findSavedSettings(
  scope: string,
  previous: readonly PreviousStrategy[],
  saved: readonly BackupStrategy[] | undefined,
): BackupStrategy | undefined {
  const summary = previous.find((strategy) => strategy.scope === scope)?.summary;
  return saved?.find((strategy) => strategy.scope === scope && strategy.summary === summary);
}

/** Returns the state that a strategy has right after it was sent. */
export function toStrategyState(outcome: BackupOutcome | undefined): StrategyState {
  // A call without a response counts as `not-ready`, so it is repeated unless OCP then lists the strategy.
  if (outcome === undefined) return { kind: 'not-ready' };

  if (outcome.kind !== 'accepted') return outcome;

  if (outcome.taskId === undefined) return { kind: 'unlisted' };
  return { kind: 'task-running', taskId: outcome.taskId };
}

/** Returns the events for the states that later decisions depend on, and that are not stored yet. */
export function listStateChanges(strategies: readonly ObservedStrategy[]): MigrationEvent[] {
  const byCluster = groupBy(strategies.filter(needsRecording), ({ cluster }) => cluster);
  return byCluster.map((group): MigrationEvent => {
    const [{ cluster, entry }] = group;
    const states = Object.fromEntries(group.map(({ scope, state }) => [scope, state]));
    return { type: 'strategy-states-changed', cluster, entry: { ocp: entry.ocp, id: entry.id }, states };
  });
}

/** Whether a strategy has just been seen done, or its task has just changed its state. */
function needsRecording({ state, record }: ObservedStrategy): boolean {
  if (isSameState(state, record?.state) || state.kind === 'no-response') return false;
  // Recording an unneeded strategy as done before its attempt would keep it from being sent.
  if (state.kind === 'unneeded' && record === undefined) return false;
  return isDone(state) || getSetupTaskId(record?.state) !== undefined;
}

/** Returns how long to wait for OCP before the next look at the strategies, which is at first only briefly. */
export function getBackupPollMs(context: StepContext): number {
  const { retryDelayMs, stalledPollMs } = context.timeouts;
  const { backupsAwaitedAt } = context.migration.history;
  const waitedMs = backupsAwaitedAt === undefined ? 0 : getAgeMs(context, backupsAwaitedAt);
  return Math.min(retryDelayMs + waitedMs, stalledPollMs);
}

/** Whether one of the strategies that the migration has stalled on has changed, as in the console. */
export function hasMissingBackupChanged(
  context: StepContext,
  strategies: readonly ObservedStrategy[],
): boolean {
  const missingBackups = context.migration.history.stall?.missingBackups ?? [];
  return missingBackups.some((missing) => {
    const current = strategies.find(
      ({ cluster, scope }) => cluster === missing.cluster && scope === missing.scope,
    );
    return current === undefined || !isPromised(context, current) || hasChanged(missing.state, current.state);
  });
}

/** Whether a strategy's state has changed. A failed read is no change, except for an error after no response at all. */
function hasChanged(before: StrategyState, current: StrategyState): boolean {
  if (current.kind === 'no-response') return false;
  if (current.kind === 'unreadable') return before.kind === 'no-response';
  return !isSameState(current, before);
}

/** Compares what decisions depend on. That includes whether someone has deleted the strategy of a failed task. */
function isSameState(current: StrategyState, before: StrategyState | undefined): boolean {
  return current.kind === before?.kind && hasTaskLeftNothing(current) === hasTaskLeftNothing(before);
}
