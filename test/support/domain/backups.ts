/** The strategies of a cluster and of its tenants `pay` and `crm`, and states that they can have. */

import { CLUSTER_SCOPE } from '../../../src/domain/backup/backup-scope.ts';
import type { BackupStrategy } from '../../../src/domain/backup/backup-strategy.ts';
import type { StrategyState } from '../../../src/domain/backup/strategy-state.ts';

/** The active strategy of the tenant `pay`. */
export const TENANT_STRATEGY: BackupStrategy = {
  scope: 'pay',
  summary: 'daily',
  settings: { key: 'saved' },
  isKeyMissing: false,
};
/** That of the tenant `crm`. */
export const OTHER_STRATEGY: BackupStrategy = {
  ...TENANT_STRATEGY,
  scope: 'crm',
  summary: 'on Fridays',
  settings: { key: 'saved for crm' },
};
export const CLUSTER_STRATEGY: BackupStrategy = {
  ...TENANT_STRATEGY,
  scope: CLUSTER_SCOPE,
  summary: 'on Sundays',
  settings: { key: 'saved for the cluster' },
};

/** The task in which OCP sets a strategy up. */
export const SETUP_TASK_ID = 20;
export const ON: StrategyState = { kind: 'on' };
export const REJECTED = { kind: 'rejected', reason: 'No' } satisfies StrategyState;
export const TASK_RUNNING: StrategyState = { kind: 'task-running', taskId: SETUP_TASK_ID };
/** The setup task has failed, but has left the strategy in OCP's list. */
export const FAILED_AND_LISTED: StrategyState = {
  kind: 'task-failed',
  taskId: SETUP_TASK_ID,
  isListed: true,
};
/** The setup task has failed without creating the strategy. */
export const FAILED_AND_MISSING: StrategyState = {
  kind: 'task-failed',
  taskId: SETUP_TASK_ID,
  isListed: false,
};
