/** The strategies of a cluster and of its tenants `pay` and `crm`, and states that they can have. */

import { CLUSTER_SCOPE } from '../../../src/domain/backup/backup-scope.ts';
import type { BackupStrategy } from '../../../src/domain/backup/backup-strategy.ts';
import type { StrategyState } from '../../../src/domain/backup/strategy-state.ts';

export const TENANT_STRATEGY: BackupStrategy = {
  scope: 'pay',
  summary: 'daily',
  settings: { key: 'saved' },
  isKeyMissing: false,
};
export const OTHER_STRATEGY: BackupStrategy = { ...TENANT_STRATEGY, scope: 'crm' };
export const CLUSTER_STRATEGY: BackupStrategy = { ...TENANT_STRATEGY, scope: CLUSTER_SCOPE };

export const TASK_ID = 20;
export const ON: StrategyState = { kind: 'on' };
export const REJECTED = { kind: 'rejected', reason: 'No' } satisfies StrategyState;
export const TASK_RUNNING: StrategyState = { kind: 'task-running', taskId: TASK_ID };
export const FAILED_AND_LISTED: StrategyState = { kind: 'task-failed', taskId: TASK_ID, isListed: true };
export const FAILED_AND_MISSING: StrategyState = { kind: 'task-failed', taskId: TASK_ID, isListed: false };
