/** What an operator can do about the strategies that a migration has stalled on. */

import type { StrategyState } from './strategy-state.ts';

/** Only `retry-backups` is a click in Slack. The others happen in OCP's console, where Moveout sees their result. */
export type BackupRemedy =
  | 'retry-backups'
  | 'retry-task'
  | 'await-task'
  | 'create-strategy'
  | 'enable-schedule'
  | 'check-strategy'
  | 'check-ocp';

/** Lists what it takes to turn these strategies on, each remedy once. */
export function listBackupRemedies(missing: readonly { readonly state: StrategyState }[]): BackupRemedy[] {
  const remedies = new Set(missing.flatMap(({ state }) => findRemedy(state) ?? []));
  // If no strategy has a cause of its own, they only need to be sent.
  return remedies.size === 0 ? ['retry-backups'] : [...remedies];
}

/**
 * Returns what an operator can do about a strategy in this state; `undefined` if nothing is wrong with it, because it
 * is done or only has not been sent yet.
 */
function findRemedy(state: StrategyState): BackupRemedy | undefined {
  switch (state.kind) {
    case 'on':
    case 'paused-as-before':
    case 'unneeded':
    case 'unsent':
    case 'held-back':
      return undefined;
    case 'not-ready':
    case 'rejected':
    case 'unlisted':
      // OCP lists nothing in these states, so the strategy can be sent again.
      return 'retry-backups';
    case 'task-failed':
      // Moveout never sends a strategy that OCP lists. If the failed task has left one, only that task can finish it.
      // If it has left none, the strategy can be sent again.
      return state.isListed ? 'retry-task' : 'retry-backups';
    case 'task-running':
      return 'await-task';
    case 'manual':
      return 'create-strategy';
    case 'paused':
      return 'enable-schedule';
    case 'unreadable':
      return 'check-strategy';
    case 'no-response':
      return 'check-ocp';
  }
}
