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
  TASK_ID,
  TASK_RUNNING,
  TENANT_STRATEGY,
} from '../../../support/domain/backups.ts';

interface StateCase {
  title: string;
  previous?: PreviousStrategy;
  last?: StrategyState;
  report?: Partial<BackupReport>;
  task?: 'running' | 'failed';
  expected: StrategyState;
}

const PAUSED_STRATEGY = { ...TENANT_STRATEGY, isPaused: true } as const;
const LISTED = { strategies: [TENANT_STRATEGY] };
const HIDDEN = { unreadable: ['pay'] };
const MANUAL: StrategyState = { kind: 'manual', obstacle: 'storage-key-missing' };

function buildFacts(report?: StateCase['report'], task?: StateCase['task']): BackupFacts {
  return {
    report: { strategies: [], unreadable: [], ...report },
    unfinishedTasks: new Map(task === undefined ? [] : [[TASK_ID, task]]),
  };
}

describe('a strategy', () => {
  const cases: StateCase[] = [
    { title: 'is unsent at first', expected: { kind: 'unsent' } },
    { title: 'is on once OCP lists it', report: LISTED, expected: ON },
    { title: 'is on if someone created it after a rejection', last: REJECTED, report: LISTED, expected: ON },
    {
      title: 'is not replaced by that of the cluster or another tenant',
      report: { strategies: [CLUSTER_STRATEGY, OTHER_STRATEGY], coversAllTenants: true },
      expected: { kind: 'unsent' },
    },
    {
      title: 'is not done if it has become paused',
      report: { strategies: [PAUSED_STRATEGY] },
      expected: { kind: 'paused' },
    },
    {
      title: 'may be paused as before',
      previous: PAUSED_STRATEGY,
      report: { strategies: [PAUSED_STRATEGY] },
      expected: { kind: 'paused-as-before' },
    },
    {
      title: 'is on if its paused schedule was switched on',
      previous: PAUSED_STRATEGY,
      report: LISTED,
      expected: ON,
    },
    { title: 'stays done if it disappears', last: ON, expected: ON },
    {
      title: 'stays done if someone pauses it',
      last: ON,
      report: { strategies: [PAUSED_STRATEGY] },
      expected: ON,
    },

    { title: 'keeps the reason of its rejection', last: REJECTED, expected: REJECTED },
    { title: 'keeps its rejection while it is hidden', last: REJECTED, report: HIDDEN, expected: REJECTED },
    { title: 'keeps its obstacle', last: MANUAL, expected: MANUAL },
    { title: 'is unreadable if OCP hides it', report: HIDDEN, expected: { kind: 'unreadable' } },
    {
      title: 'is unreadable if OCP hides the tenants',
      report: { unreadable: [ALL_TENANTS_SCOPE] },
      expected: { kind: 'unreadable' },
    },
    {
      title: 'is unreadable if it may never have existed',
      previous: { scope: 'pay' },
      expected: { kind: 'unreadable' },
    },

    {
      title: 'is not done while its task runs',
      last: TASK_RUNNING,
      report: LISTED,
      task: 'running',
      expected: TASK_RUNNING,
    },
    { title: 'is on once its task has ended', last: TASK_RUNNING, report: LISTED, expected: ON },
    { title: 'is unlisted if its task ended without it', last: TASK_RUNNING, expected: { kind: 'unlisted' } },
    {
      title: 'is not done if its task has failed',
      last: TASK_RUNNING,
      report: LISTED,
      task: 'failed',
      expected: FAILED_AND_LISTED,
    },
    {
      title: 'notes that its failed task has left nothing',
      last: TASK_RUNNING,
      task: 'failed',
      expected: FAILED_AND_MISSING,
    },
    {
      title: 'is on if it appears after its task has left nothing',
      last: FAILED_AND_MISSING,
      report: LISTED,
      task: 'failed',
      expected: ON,
    },
    {
      title: 'may have been left by its failed task if it is hidden',
      last: TASK_RUNNING,
      report: HIDDEN,
      task: 'failed',
      expected: FAILED_AND_LISTED,
    },
    {
      title: 'is still known to be missing after its task if it is hidden later',
      last: FAILED_AND_MISSING,
      report: HIDDEN,
      task: 'failed',
      expected: FAILED_AND_MISSING,
    },
    {
      title: 'follows a task that someone retries',
      last: FAILED_AND_MISSING,
      report: LISTED,
      task: 'running',
      expected: TASK_RUNNING,
    },

    {
      title: 'of the cluster may be replaced by one for each tenant',
      previous: CLUSTER_STRATEGY,
      report: { ...LISTED, coversAllTenants: true },
      expected: ON,
    },
    {
      title: 'of the cluster is not replaced by those of some tenants',
      previous: CLUSTER_STRATEGY,
      report: LISTED,
      expected: { kind: 'unsent' },
    },
    {
      title: 'of the cluster is paused if any replacement is',
      previous: CLUSTER_STRATEGY,
      report: { strategies: [PAUSED_STRATEGY, OTHER_STRATEGY], coversAllTenants: true },
      expected: { kind: 'paused' },
    },
    {
      title: 'of unknown tenants is on once each has one',
      previous: { scope: ALL_TENANTS_SCOPE },
      report: { ...LISTED, coversAllTenants: true },
      expected: ON,
    },
  ];

  it.each(cases)('$title', ({ previous = TENANT_STRATEGY, last, report, task, expected }) => {
    const lastStates = last === undefined ? {} : { [previous.scope]: last };

    expect(classifyStrategies([previous], lastStates, buildFacts(report, task))).toEqual({
      [previous.scope]: expected,
    });
  });
});

describe("a cluster's strategy beside a tenant's", () => {
  const strategies = [CLUSTER_STRATEGY, TENANT_STRATEGY];

  it.each<StrategyState>([REJECTED, { kind: 'not-ready' }, { kind: 'unlisted' }])(
    "is held back while the tenant's is $kind",
    (pay) => {
      expect(classifyStrategies(strategies, { pay }, buildFacts())).toEqual({
        [CLUSTER_SCOPE]: { kind: 'held-back' },
        pay,
      });
    },
  );

  it('is not held back by one that only the console can create', () => {
    expect(classifyStrategies(strategies, { pay: MANUAL }, buildFacts())[CLUSTER_SCOPE]).toEqual({
      kind: 'unsent',
    });
  });

  it('is unneeded if every tenant has its own again', () => {
    const facts = buildFacts({ ...LISTED, coversAllTenants: true });

    expect(classifyStrategies(strategies, {}, facts)).toEqual({
      [CLUSTER_SCOPE]: { kind: 'unneeded' },
      pay: ON,
    });
  });

  it('is unknown without a response, unlike the one that is done', () => {
    expect(classifyStrategies(strategies, { pay: ON }, undefined)).toEqual({
      [CLUSTER_SCOPE]: { kind: 'no-response' },
      pay: ON,
    });
  });
});

it.each([
  { verdict: 'done', kinds: ['on', 'paused-as-before', 'unneeded'] },
  { verdict: 'backups-unknown', kinds: ['unreadable', 'no-response'] },
])('gives the verdict $verdict only to $kinds', ({ verdict, kinds }) => {
  const allKinds = strategyStateSchema.options.map(({ shape }) => shape.kind.value);

  expect(allKinds.filter((kind) => getVerdict({ kind } as StrategyState) === verdict)).toEqual(kinds);
});
