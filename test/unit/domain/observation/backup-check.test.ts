import { expect, it } from 'vitest';
import type { StrategyStates } from '../../../../src/domain/backup/strategy-state.ts';
import type { ClusterCheck } from '../../../../src/domain/cluster/cluster-check.ts';
import { checkBackups } from '../../../../src/domain/observation/backup-check.ts';
import {
  getQueryKey,
  IncompleteSnapshotError,
  type QueryKind,
  type ReadResult,
} from '../../../../src/domain/observation/snapshot.ts';
import {
  FAILED_AND_LISTED,
  ON,
  REJECTED,
  TASK_ID,
  TASK_RUNNING,
  TENANT_STRATEGY,
} from '../../../support/domain/backups.ts';
import { buildTask, PAYMENTS_CLUSTER } from '../../../support/domain/clusters.ts';
import { answerQuery, managing, type OcpState } from '../../../support/domain/ocp-states.ts';

interface CheckCase {
  sh?: OcpState;
  lastStates?: StrategyStates;
  lastCheck?: ClusterCheck;
}

const LISTING: OcpState = { backups: { strategies: [TENANT_STRATEGY] } };

/** Checks the strategy of `pay`, and lists the reads that this took in their order. */
function runCheck({ sh, lastStates = {}, lastCheck }: CheckCase): {
  result: Partial<ClusterCheck>;
  queries: QueryKind[];
} {
  const subject = { entry: { ...PAYMENTS_CLUSTER, ocp: 'sh' }, strategies: [TENANT_STRATEGY], lastStates };
  const reads = new Map<string, ReadResult<unknown>>();
  const queries: QueryKind[] = [];

  for (;;) {
    try {
      return { result: checkBackups({ scope: {}, startedAt: 0, reads }, subject, lastCheck), queries };
    } catch (error) {
      if (!(error instanceof IncompleteSnapshotError)) throw error;

      for (const query of error.queries) {
        queries.push(query.kind);
        reads.set(getQueryKey(query), answerQuery({ sh: { ...managing(), ...sh } }, query));
      }
    }
  }
}

it('reads nothing once every strategy is done', () => {
  const result = { backups: { pay: ON }, needsFirstBackup: false };

  expect(runCheck({ lastStates: { pay: ON }, lastCheck: { hasLeft: true, ...result } })).toEqual({
    result,
    queries: [],
  });
});

it('reads a setup task before the strategies', () => {
  const sh = { ...LISTING, tasks: [buildTask(TASK_ID, 'failed')] };

  expect(runCheck({ sh, lastStates: { pay: TASK_RUNNING } })).toEqual({
    result: { backups: { pay: FAILED_AND_LISTED } },
    queries: ['task', 'backups'],
  });
});

it('does not call a listed strategy done while OCP does not respond about its task', () => {
  const { result } = runCheck({ sh: { ...LISTING, failing: ['task'] }, lastStates: { pay: TASK_RUNNING } });

  expect(result).toEqual({ backups: { pay: { kind: 'no-response' } } });
});

it.each<{ problem: string; sh: OcpState }>([
  { problem: 'does not respond', sh: { failing: ['backups'] } },
  { problem: 'hides the strategy', sh: { backups: { unreadable: ['pay'] } } },
])('keeps the last result if OCP $problem', ({ sh }) => {
  const backups = { pay: REJECTED };

  expect(runCheck({ sh, lastCheck: { hasLeft: true, backups } }).result).toEqual({ backups });
});

it('notes that OCP runs an active schedule only after a first backup', () => {
  const overrides = { 'backup-support': { hasTenantStrategyApi: true, needsFirstBackups: true } };

  expect(runCheck({ sh: { ...LISTING, overrides } }).result).toEqual({
    backups: { pay: ON },
    needsFirstBackup: true,
  });
});

it("has no property for a first backup while OCP's version is unknown", () => {
  expect(runCheck({ sh: { ...LISTING, failing: ['backup-support'] } }).result).toStrictEqual({
    backups: { pay: ON },
  });
});
