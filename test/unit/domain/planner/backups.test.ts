import { describe } from 'vitest';
import { CLUSTER_SCOPE } from '../../../../src/domain/backup/backup-scope.ts';
import type { BackupReport, BackupStrategy } from '../../../../src/domain/backup/backup-strategy.ts';
import {
  CLUSTER_STRATEGY,
  OTHER_STRATEGY,
  REJECTED,
  TENANT_STRATEGY,
} from '../../../support/domain/backups.ts';
import {
  buildTask,
  PAYMENTS_CLUSTER,
  REPLICA_CLUSTER,
  REPLICA_SPEC,
} from '../../../support/domain/clusters.ts';
import { buildRecoveryEvent } from '../../../support/domain/migration-states.ts';
import { managing, type OcpState } from '../../../support/domain/ocp-states.ts';
import {
  approving,
  type PlannerCase,
  RETRIES,
  STAYS_STALLED,
  TAKEN_OVER,
  testPlans,
  UNANSWERED,
  withEvents,
  writeAccepted,
} from '../../../support/domain/planner.ts';
import { atMinute, buildClusterSpec, PAYMENTS } from '../../../support/domain/requests.ts';

const FINISHES = 'backups-recreated';

/** The cluster is in the target, and had these strategies in the source. */
function arrivedWith(...saved: BackupStrategy[]): PlannerCase {
  const strategies = saved.map(({ scope, summary }) => ({ scope, summary }));
  return withEvents(
    { ...TAKEN_OVER, savedStrategies: { [PAYMENTS]: saved } },
    { type: 'strategies-read', cluster: PAYMENTS, strategies },
    { type: 'backups-awaited', at: atMinute(30).toISOString() },
  );
}

const reporting = (backups: Partial<BackupReport>): OcpState => ({ ...TAKEN_OVER.sh, backups });
const SETTING_UP = writeAccepted({ strategy: { kind: 'accepted', taskId: 20 } });

const ACCEPTANCE = writeAccepted({ strategy: { kind: 'accepted' } });
const REJECTION = writeAccepted({ strategy: REJECTED });
const THREE_REJECTIONS = [REJECTION, { atSecond: 30 }, REJECTION, { atSecond: 60 }, REJECTION];

describe('a backup strategy', () => {
  const BOTH = arrivedWith(CLUSTER_STRATEGY, TENANT_STRATEGY);
  const TENANT_RUNNING = [BOTH, { ...SETTING_UP, sh: { ...BOTH.sh, tasks: [buildTask(20, 'running')] } }];
  const backups = { ...REPLICA_SPEC.backups, strategies: [TENANT_STRATEGY, OTHER_STRATEGY] };
  const IN_PAIR = [
    {
      savedStrategies: { [PAYMENTS]: [TENANT_STRATEGY], 'replica:1001': [OTHER_STRATEGY] },
      spec: { migrations: [[buildClusterSpec({ backups }), { ...REPLICA_SPEC, backups }]] },
      sh: { clusters: [PAYMENTS_CLUSTER, REPLICA_CLUSTER] },
    },
    { atSecond: 60 },
  ];
  testPlans([
    [
      'of a tenant is recreated first',
      BOTH,
      { kind: 'create-strategy', ocp: 'sh', clusterId: 5, strategy: TENANT_STRATEGY },
    ],
    [
      'is skipped if it exists',
      { ...BOTH, sh: reporting({ strategies: [TENANT_STRATEGY] }) },
      { strategy: CLUSTER_STRATEGY },
    ],
    [
      'is skipped if its settings do not match the record',
      {
        ...BOTH,
        savedStrategies: {
          [PAYMENTS]: [
            { ...TENANT_STRATEGY, summary: 'weekly' },
            { ...TENANT_STRATEGY, scope: 'other' },
          ],
        },
      },
      FINISHES,
    ],
    [
      'is not sent while the existing ones are unknown',
      { ...BOTH, sh: { ...BOTH.sh, failing: ['backups'] } },
      RETRIES,
    ],
    ['is not repeated once OCP has accepted it', [BOTH, ACCEPTANCE, { atSecond: 299 }], 'wait'],
    ['is not repeated at once after a lost response', [BOTH, UNANSWERED, { atSecond: 29 }], 'wait'],
    [
      'is repeated if a later read does not show it',
      [BOTH, UNANSWERED, { atSecond: 30 }],
      { strategy: TENANT_STRATEGY },
    ],
    [
      'is stored as done once OCP lists it',
      [arrivedWith(TENANT_STRATEGY), ACCEPTANCE, { sh: reporting({ strategies: [TENANT_STRATEGY] }) }],
      { entry: { ocp: 'sh', id: 5 }, states: { pay: { kind: 'on' } } },
    ],
    [
      'is not sent again if it disappears after it was done',
      [
        { ...arrivedWith(TENANT_STRATEGY), sh: reporting({ strategies: [TENANT_STRATEGY] }) },
        { sh: reporting({}) },
      ],
      FINISHES,
    ],
    [
      'is sent again if its cluster has a new entry',
      [
        { ...arrivedWith(TENANT_STRATEGY), sh: reporting({ strategies: [TENANT_STRATEGY] }) },
        { sh: managing({ id: 6 }) },
      ],
      { kind: 'create-strategy', clusterId: 6 },
    ],
    [
      'is not overwritten if OCP lists it as paused',
      {
        ...arrivedWith(TENANT_STRATEGY),
        sh: reporting({ strategies: [{ ...TENANT_STRATEGY, isPaused: true }] }),
        atSecond: 300,
      },
      { missingBackups: [{ state: { kind: 'paused' } }] },
    ],
    [
      'gets a moment if it was sent at the end of the five minutes',
      [{ ...arrivedWith(TENANT_STRATEGY), atSecond: 290 }, ACCEPTANCE, { atSecond: 319 }],
      'wait',
    ],
    [
      'of the cluster is not reported missing if no tenant needs it',
      [
        BOTH,
        SETTING_UP,
        {
          sh: {
            ...reporting({ strategies: [TENANT_STRATEGY], coversAllTenants: true }),
            tasks: [buildTask(20, 'failed')],
          },
        },
        {},
      ],
      { missingBackups: [{ scope: 'pay' }] },
    ],
    [
      'of a tenant does not wait for the setup of another',
      [arrivedWith(TENANT_STRATEGY, OTHER_STRATEGY), SETTING_UP, {}],
      { strategy: { scope: 'crm' } },
    ],
    ['has its task stored', [BOTH, SETTING_UP], { states: { pay: { kind: 'task-running', taskId: 20 } } }],
    ['of the cluster waits for the setup of a tenant', [...TENANT_RUNNING, { atSecond: 299 }], 'wait'],
    [
      'of the cluster stalls with that tenant after five minutes',
      [...TENANT_RUNNING, { atSecond: 300 }],
      { missingBackups: [{ scope: 'pay' }, { scope: CLUSTER_SCOPE }] },
    ],
    [
      'stalls the migration after five minutes',
      [arrivedWith(TENANT_STRATEGY), UNANSWERED, { atSecond: 300 }],
      { missingBackups: [{ scope: 'pay', state: { kind: 'not-ready' } }] },
    ],
    ['goes to its own cluster in a pair', IN_PAIR, { kind: 'create-strategy', clusterId: 1 }],
    [
      'goes to each cluster of a pair',
      [...IN_PAIR, SETTING_UP, {}],
      { clusterId: 2, strategy: OTHER_STRATEGY },
    ],
    [
      'is sent while the target is busy with the cluster',
      { ...BOTH, sh: managing({ status: 'OPERATING' }) },
      'create-strategy',
    ],
    [
      'stalls the migration if it stays unreadable',
      [
        { ...arrivedWith(TENANT_STRATEGY), sh: reporting({ unreadable: ['pay'] }) },
        ACCEPTANCE,
        { atSecond: 300 },
      ],
      { missingBackups: [{ state: { kind: 'unreadable' } }] },
    ],
  ]);
});

describe('a rejected strategy', () => {
  const MISSING = arrivedWith(TENANT_STRATEGY);
  const STALLED = [MISSING, ...THREE_REJECTIONS, {}];
  const waived = approving({ backups: { strategies: [TENANT_STRATEGY], recreated: [] } });

  testPlans([
    ['has its reason stored', [MISSING, REJECTION], { states: { pay: REJECTED } }],
    ['waits before its next attempt', [MISSING, REJECTION, { atSecond: 29 }], 'wait'],
    ['is sent again after half a minute', [MISSING, REJECTION, { atSecond: 30 }], 'create-strategy'],
    [
      'is not delayed by a clock that was set back',
      [MISSING, REJECTION, { atSecond: -60 }],
      'create-strategy',
    ],
    ['gets no attempt after five minutes', [MISSING, REJECTION, { atSecond: 300 }], 'stalled'],
    [
      'stalls the migration after three attempts',
      STALLED,
      { reason: 'backups-failed', missingBackups: [{ cluster: PAYMENTS, scope: 'pay', state: REJECTED }] },
    ],
    [
      'of a tenant holds back that of the cluster',
      [arrivedWith(CLUSTER_STRATEGY, TENANT_STRATEGY), ...THREE_REJECTIONS, {}],
      { missingBackups: [{ state: REJECTED }, { state: { kind: 'held-back' } }] },
    ],
    [
      'causes no stall if the approvers were warned',
      [{ ...MISSING, spec: waived }, ...THREE_REJECTIONS, {}],
      FINISHES,
    ],
    [
      'holds nothing back if the approvers were warned',
      [{ ...arrivedWith(CLUSTER_STRATEGY, TENANT_STRATEGY), spec: waived }, ...THREE_REJECTIONS, {}],
      { strategy: CLUSTER_STRATEGY },
    ],
    ['is not sent during the stall', [...STALLED, { atSecond: 120 }], STAYS_STALLED],
    [
      'stays stalled while OCP does not respond',
      [...STALLED, { sh: { ...MISSING.sh, failing: ['backups'] } }],
      STAYS_STALLED,
    ],
    [
      'stays stalled while it is unreadable',
      [...STALLED, { sh: reporting({ unreadable: ['pay'] }) }],
      STAYS_STALLED,
    ],
    [
      'is sent again after Retry Backups',
      [...STALLED, { events: [buildRecoveryEvent('retry-backups')] }],
      'create-strategy',
    ],
  ]);
});
