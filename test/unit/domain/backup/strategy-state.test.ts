/** What has become of a cluster's backup strategies in the OCP that has taken it over. */
import { describe, expect, it } from 'vitest';
import { ALL_TENANTS_SCOPE, CLUSTER_SCOPE } from '../../../../src/domain/backup/backup-scope.ts';
import type { BackupReport } from '../../../../src/domain/backup/backup-strategy.ts';
import type { PreviousStrategy } from '../../../../src/domain/backup/previous-strategy.ts';
import {
  type BackupFacts,
  classifyStrategies,
  getVerdict,
  type StrategyState,
  strategyStateSchema,
} from '../../../../src/domain/backup/strategy-state.ts';
import {
  CLUSTER_STRATEGY,
  FAILED_AND_LISTED,
  FAILED_AND_MISSING,
  ON,
  OTHER_STRATEGY,
  REJECTED,
  SETUP_TASK_ID,
  TASK_RUNNING,
  TENANT_STRATEGY,
} from '../../../support/domain/backups.ts';

interface Circumstances {
  /** The strategy that the source had. Defaults to the active one of the tenant `pay`. */
  previous?: PreviousStrategy;
  /** The state that was last stored. By default, there is none. */
  last?: StrategyState | undefined;
  /** What the new OCP reports. By default, it lists no strategy and hides none. */
  report?: Partial<BackupReport>;
  /** The state of the setup task; `undefined` if there is none, or if it has ended. */
  task?: 'running' | 'failed' | undefined;
}

const PAUSED_STRATEGY = { ...TENANT_STRATEGY, isPaused: true } as const;
const LISTS_PAY = { strategies: [TENANT_STRATEGY] };
const HIDES_PAY = { unreadable: ['pay'] };
const MANUAL: StrategyState = { kind: 'manual', obstacle: 'storage-key-missing' };

function buildBackupFacts({ report, task }: Circumstances = {}): BackupFacts {
  return {
    report: { strategies: [], unreadable: [], ...report },
    unfinishedTasks: new Map(task === undefined ? [] : [[SETUP_TASK_ID, task]]),
  };
}

/** Returns the state of a cluster's only strategy. */
function classifyStrategy(circumstances: Circumstances): StrategyState | undefined {
  const { previous = TENANT_STRATEGY, last } = circumstances;
  const lastStates = last === undefined ? {} : { [previous.scope]: last };

  const states = classifyStrategies([previous], lastStates, buildBackupFacts(circumstances));

  expect(Object.keys(states)).toEqual([previous.scope]);
  return states[previous.scope];
}

describe("a tenant's strategy that OCP lists", () => {
  it('is on', () => {
    expect(classifyStrategy({ report: LISTS_PAY })).toEqual(ON);
  });

  it('is on even after a rejection, because someone has then created it in the console', () => {
    expect(classifyStrategy({ last: REJECTED, report: LISTS_PAY })).toEqual(ON);
  });

  it('is paused, and so not done, if its schedule was active before the move', () => {
    expect(classifyStrategy({ report: { strategies: [PAUSED_STRATEGY] } })).toEqual({ kind: 'paused' });
  });

  it('is paused as before if its schedule was already paused in the source', () => {
    const state = classifyStrategy({ previous: PAUSED_STRATEGY, report: { strategies: [PAUSED_STRATEGY] } });

    expect(state).toEqual({ kind: 'paused-as-before' });
  });

  it('is on if its schedule was paused in the source, and is active now', () => {
    expect(classifyStrategy({ previous: PAUSED_STRATEGY, report: LISTS_PAY })).toEqual(ON);
  });
});

describe("a strategy that was on, whose later changes are the user's business", () => {
  it('stays on if it disappears', () => {
    expect(classifyStrategy({ last: ON, report: { strategies: [] } })).toEqual(ON);
  });

  it('stays on if someone pauses it', () => {
    expect(classifyStrategy({ last: ON, report: { strategies: [PAUSED_STRATEGY] } })).toEqual(ON);
  });
});

describe("a tenant's strategy that OCP does not list", () => {
  it('is unsent until Moveout has made an attempt', () => {
    expect(classifyStrategy({ last: undefined })).toEqual({ kind: 'unsent' });
  });

  it('stays unsent if OCP lists only the strategies of the cluster and of another tenant', () => {
    const report = { strategies: [CLUSTER_STRATEGY, OTHER_STRATEGY], coversAllTenants: true };

    expect(classifyStrategy({ report })).toEqual({ kind: 'unsent' });
  });

  it('keeps its last rejection, which explains why it is missing', () => {
    expect(classifyStrategy({ last: REJECTED })).toEqual(REJECTED);
  });

  it('keeps its last rejection even while OCP hides whether it exists', () => {
    expect(classifyStrategy({ last: REJECTED, report: HIDES_PAY })).toEqual(REJECTED);
  });

  it('keeps the obstacle because of which only the console can create it', () => {
    expect(classifyStrategy({ last: MANUAL })).toEqual(MANUAL);
  });

  it('is unreadable if OCP hides whether it exists', () => {
    expect(classifyStrategy({ report: HIDES_PAY })).toEqual({ kind: 'unreadable' });
  });

  it('is unreadable if OCP hides the strategies of all tenants', () => {
    expect(classifyStrategy({ report: { unreadable: [ALL_TENANTS_SCOPE] } })).toEqual({ kind: 'unreadable' });
  });

  it('is unreadable if the source never reported its summary, because it may never have existed', () => {
    expect(classifyStrategy({ previous: { scope: 'pay', summary: undefined } })).toEqual({
      kind: 'unreadable',
    });
  });
});

describe('a strategy whose setup task was last seen running', () => {
  const last = TASK_RUNNING;

  it('is not on while that task runs, even if OCP already lists it', () => {
    expect(classifyStrategy({ last, task: 'running', report: LISTS_PAY })).toEqual(TASK_RUNNING);
  });

  it('is on once the task has ended and OCP lists it', () => {
    expect(classifyStrategy({ last, task: undefined, report: LISTS_PAY })).toEqual(ON);
  });

  it('is unlisted if the task has ended and OCP does not list it', () => {
    expect(classifyStrategy({ last, task: undefined, report: { strategies: [] } })).toEqual({
      kind: 'unlisted',
    });
  });

  it('is not on if the task has failed, because the strategy that OCP lists may be half finished', () => {
    expect(classifyStrategy({ last, task: 'failed', report: LISTS_PAY })).toEqual(FAILED_AND_LISTED);
  });

  it('is known to be missing if the task has failed and OCP does not list it', () => {
    expect(classifyStrategy({ last, task: 'failed', report: { strategies: [] } })).toEqual(
      FAILED_AND_MISSING,
    );
  });

  it('is assumed to be listed if the task has failed and OCP hides it', () => {
    // Otherwise, a half-finished strategy would later be mistaken for one from the console.
    expect(classifyStrategy({ last, task: 'failed', report: HIDES_PAY })).toEqual(FAILED_AND_LISTED);
  });
});

describe('a strategy whose setup task was seen to fail without creating it', () => {
  const last = FAILED_AND_MISSING;

  it('is on once OCP lists it, because it must then come from the console', () => {
    expect(classifyStrategy({ last, task: 'failed', report: LISTS_PAY })).toEqual(ON);
  });

  it('is still known to be missing if OCP hides it later', () => {
    expect(classifyStrategy({ last, task: 'failed', report: HIDES_PAY })).toEqual(FAILED_AND_MISSING);
  });

  it('waits for the task again if someone retries it', () => {
    expect(classifyStrategy({ last, task: 'running', report: LISTS_PAY })).toEqual(TASK_RUNNING);
  });
});

describe('a strategy for the whole cluster, which one strategy for each tenant can replace', () => {
  it('is on once every tenant has its own', () => {
    const report = { ...LISTS_PAY, coversAllTenants: true };

    expect(classifyStrategy({ previous: CLUSTER_STRATEGY, report })).toEqual(ON);
  });

  it('stays unsent while only some tenants have their own', () => {
    const report = { ...LISTS_PAY, coversAllTenants: false };

    expect(classifyStrategy({ previous: CLUSTER_STRATEGY, report })).toEqual({ kind: 'unsent' });
  });

  it('is paused if any of its replacements is', () => {
    const report = { strategies: [PAUSED_STRATEGY, OTHER_STRATEGY], coversAllTenants: true };

    expect(classifyStrategy({ previous: CLUSTER_STRATEGY, report })).toEqual({ kind: 'paused' });
  });
});

describe('the strategies of tenants that the source could not list', () => {
  it('are on once every tenant has its own', () => {
    const report = { ...LISTS_PAY, coversAllTenants: true };

    expect(classifyStrategy({ previous: { scope: ALL_TENANTS_SCOPE }, report })).toEqual(ON);
  });
});

describe("a cluster's strategy beside a tenant's", () => {
  const strategies = [CLUSTER_STRATEGY, TENANT_STRATEGY];

  it.each<StrategyState>([REJECTED, { kind: 'not-ready' }, { kind: 'unlisted' }])(
    "is held back while the tenant's is $kind, because that tenant would otherwise inherit it",
    (pay) => {
      expect(classifyStrategies(strategies, { pay }, buildBackupFacts())).toEqual({
        [CLUSTER_SCOPE]: { kind: 'held-back' },
        pay,
      });
    },
  );

  it("is not held back if only the console can create the tenant's, so that Moveout has nothing to wait for", () => {
    expect(classifyStrategies(strategies, { pay: MANUAL }, buildBackupFacts())).toEqual({
      [CLUSTER_SCOPE]: { kind: 'unsent' },
      pay: MANUAL,
    });
  });

  it('is unneeded if every tenant has its own again, because none would use it', () => {
    const facts = buildBackupFacts({ report: { ...LISTS_PAY, coversAllTenants: true } });

    expect(classifyStrategies(strategies, {}, facts)).toEqual({
      [CLUSTER_SCOPE]: { kind: 'unneeded' },
      pay: ON,
    });
  });

  it("is unknown if OCP does not respond, while the tenant's stays on", () => {
    const withoutResponse = undefined;

    expect(classifyStrategies(strategies, { pay: ON }, withoutResponse)).toEqual({
      [CLUSTER_SCOPE]: { kind: 'no-response' },
      pay: ON,
    });
  });
});

describe('the strategies of two tenants', () => {
  it('each follow their own setup task', () => {
    const lastStates = {
      pay: { kind: 'task-running', taskId: 20 },
      crm: { kind: 'task-running', taskId: 21 },
    } as const;
    const onlyTask21HasFailed: BackupFacts = {
      report: { strategies: [TENANT_STRATEGY, OTHER_STRATEGY], unreadable: [] },
      unfinishedTasks: new Map([[21, 'failed']]),
    };

    expect(classifyStrategies([TENANT_STRATEGY, OTHER_STRATEGY], lastStates, onlyTask21HasFailed)).toEqual({
      pay: ON,
      crm: { kind: 'task-failed', taskId: 21, isListed: true },
    });
  });
});

describe('the verdict on a strategy', () => {
  function listKindsWithVerdict(verdict: ReturnType<typeof getVerdict>): StrategyState['kind'][] {
    const allKinds = strategyStateSchema.options.map(({ shape }) => shape.kind.value);
    return allKinds.filter((kind) => getVerdict({ kind } as StrategyState) === verdict);
  }

  it('is "done" only if it is on, paused as it was before, or not needed', () => {
    expect(listKindsWithVerdict('done')).toEqual(['on', 'paused-as-before', 'unneeded']);
  });

  it('is "backups-unknown" only if OCP hides it or does not respond', () => {
    expect(listKindsWithVerdict('backups-unknown')).toEqual(['unreadable', 'no-response']);
  });
});
