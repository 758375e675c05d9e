import { describe } from 'vitest';
import { CLUSTER_SCOPE } from '../../../../src/domain/backup/backup-scope.ts';
import type {
  BackupActivity,
  BackupReport,
  BackupStrategy,
} from '../../../../src/domain/backup/backup-strategy.ts';
import { choose } from '../../../fixtures/migration-states.ts';
import {
  accepted,
  approving,
  buildTask,
  CLUSTER,
  FAILURE,
  managing,
  NOT_SENT,
  type OcpState,
  type PlannerCase,
  REPLICA,
  REPLICA_SPEC,
  RETRIES,
  rejected,
  TAKEN_OVER,
  testPlans,
  UNANSWERED,
  withEvents,
} from '../../../fixtures/planner.ts';
import { atMinute, buildClusterSpec, PAYMENTS } from '../../../fixtures/requests.ts';

const TENANT: BackupStrategy = {
  scope: 'pay',
  summary: 'daily',
  settings: { key: 'saved' },
  isKeyMissing: false,
};
const CRM = { ...TENANT, scope: 'crm' };
const WHOLE_CLUSTER = { ...TENANT, scope: CLUSTER_SCOPE };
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
const SETTING_UP = accepted({ strategy: { set: { taskId: 20 } } });

describe('a backup strategy', () => {
  const BOTH = arrivedWith(WHOLE_CLUSTER, TENANT);
  const TENANT_RUNNING = [BOTH, { ...SETTING_UP, sh: { ...BOTH.sh, tasks: [buildTask(20, 'running')] } }];
  const backups = { ...REPLICA_SPEC.backups, strategies: [TENANT, CRM] };
  const IN_PAIR = [
    {
      savedStrategies: { [PAYMENTS]: [TENANT], 'replica:1001': [CRM] },
      spec: { migrations: [[buildClusterSpec({ backups }), { ...REPLICA_SPEC, backups }]] },
      sh: { clusters: [CLUSTER, REPLICA] },
    },
    { atSecond: 60 },
  ];
  testPlans([
    [
      'of a tenant is recreated first',
      BOTH,
      { kind: 'create-strategy', ocp: 'sh', clusterId: 5, strategy: TENANT },
    ],
    [
      'is skipped if it exists',
      { ...BOTH, sh: reporting({ strategies: [TENANT] }) },
      { strategy: WHOLE_CLUSTER },
    ],
    [
      'is skipped if its settings do not match the record',
      {
        ...BOTH,
        savedStrategies: {
          [PAYMENTS]: [
            { ...TENANT, summary: 'weekly' },
            { ...TENANT, scope: 'other' },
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
    [
      'is not repeated once it is set',
      [BOTH, accepted({ strategy: { set: {} } })],
      { strategy: WHOLE_CLUSTER },
    ],
    [
      'is not repeated after a rejection',
      [arrivedWith(TENANT), accepted({ strategy: { rejected: 'No' } })],
      { strategy: { scope: 'pay', rejection: 'No' } },
      'stalled',
    ],
    [
      'of the cluster does not replace that of a tenant which was rejected',
      [BOTH, accepted({ strategy: { rejected: 'No' } })],
      'strategy-updated',
      { missingBackups: [{ scope: CLUSTER_SCOPE }, { scope: 'pay' }] },
    ],
    ['is not repeated at once after a lost response', [BOTH, UNANSWERED], RETRIES],
    [
      'is repeated if a later read does not show it',
      [BOTH, UNANSWERED, { atSecond: 2 }],
      { strategy: TENANT },
    ],
    [
      'of a tenant does not wait for the setup of another',
      [arrivedWith(TENANT, CRM), SETTING_UP, {}],
      { strategy: { scope: 'crm' } },
    ],
    ['has its task stored', [BOTH, SETTING_UP], { strategy: { scope: 'pay', taskId: 20 } }],
    ['of the cluster waits for the setup of a tenant', [...TENANT_RUNNING, { atSecond: 299 }], RETRIES],
    [
      'of the cluster stalls with that tenant after five minutes',
      [...TENANT_RUNNING, { atSecond: 300 }],
      { missingBackups: [{ scope: CLUSTER_SCOPE }, { scope: 'pay' }] },
    ],
    [
      'stalls the migration after five minutes',
      [arrivedWith(TENANT), { ...UNANSWERED, atSecond: 300 }],
      { strategy: { scope: 'pay', obstacle: 'not-ready' } },
      'stalled',
    ],
    ['goes to its own cluster in a pair', IN_PAIR, { kind: 'create-strategy', clusterId: 1 }],
    ['goes to each cluster of a pair', [...IN_PAIR, SETTING_UP, {}], { clusterId: 2, strategy: CRM }],
    [
      'is sent while the target is busy with the cluster',
      { ...BOTH, sh: managing({ status: 'OPERATING' }) },
      'create-strategy',
    ],
    [
      'does not wait for a setup that cannot be observed',
      [BOTH, { ...SETTING_UP, sh: reporting({ unreadable: ['pay'] }) }, { atSecond: 2 }, {}],
      { strategy: WHOLE_CLUSTER },
    ],
  ]);
});

describe('a first backup', () => {
  const spec = {
    ...approving({ backups: { strategies: [], recreated: ['pay'], manual: [], firstBackups: ['pay'] } }),
    startsFirstBackups: true,
  } as const;
  const listing = (
    strategy: BackupStrategy,
    activity: BackupActivity | 'unreadable' = { isRunning: false },
  ) =>
    reporting({
      strategies: [WHOLE_CLUSTER, strategy],
      firstBackups: [
        { scope: 'crm', tenantId: 29, activity },
        { scope: 'pay', tenantId: 30, activity },
      ],
    });
  const MISSING = { ...arrivedWith(TENANT), spec };
  const DUE = { ...MISSING, sh: listing(TENANT) };
  const MASKED = listing({ ...TENANT, settings: {}, isKeyMissing: true, storageId: 40 });
  const firstBackup = { requestedAt: atMinute(30).toISOString() };
  testPlans([
    [
      'is started after its intent is stored',
      DUE,
      { type: 'strategy-updated', strategy: { scope: 'pay', firstBackup } },
      { kind: 'start-backup', ocp: 'sh', tenantId: 30, strategy: TENANT },
    ],
    ['needs the approval', { ...DUE, spec: { ...spec, startsFirstBackups: undefined } }, FINISHES],
    ['needs the approval for its tenant', { ...arrivedWith(CRM), spec, sh: listing(CRM) }, FINISHES],
    [
      'is not started after a rollback',
      { ...DUE, events: [choose('roll-back')], hz: { ...DUE.sh, ...managing() }, sh: {} },
      FINISHES,
    ],
    ['is never requested twice', [DUE, { atSecond: 900 }], 'stalled'],
    ['is not started while one runs', { ...DUE, sh: listing(TENANT, { isRunning: true }) }, FINISHES],
    ['waits while the backups are unreadable', { ...DUE, sh: listing(TENANT, 'unreadable') }, RETRIES],
    ['waits until its strategy is listed', [MISSING, accepted({ strategy: { set: {} } })], RETRIES],
    [
      'does not wait for a strategy that cannot be created',
      [MISSING, accepted({ strategy: { obstacle: 'separate-log-storage' } })],
      { strategy: { obstacle: 'separate-log-storage' } },
      'stalled',
    ],
    [
      'waits for the setup of its strategy',
      [MISSING, { ...SETTING_UP, sh: { ...DUE.sh, tasks: [buildTask(20, 'running')] } }, {}],
      RETRIES,
    ],
    [
      'uses the saved key for a recreated strategy',
      [MISSING, { ...SETTING_UP, sh: MASKED, savedStrategies: { [PAYMENTS]: [WHOLE_CLUSTER, TENANT] } }, {}],
      'strategy-updated',
      { strategy: { ...TENANT, storageId: 40 } },
    ],
    ['uses the saved key in a later attempt', { ...DUE, sh: MASKED }, 'strategy-updated', 'start-backup'],
    [
      'does not use the saved key for another strategy',
      { ...DUE, sh: listing({ ...TENANT, summary: 'weekly', isKeyMissing: true }) },
      FINISHES,
    ],
    [
      'is withdrawn if it was not sent',
      [DUE, NOT_SENT],
      { strategy: { scope: 'pay', firstBackup: undefined } },
    ],
    ['backs off if it was not sent', [DUE, NOT_SENT, { atSecond: 15 }], RETRIES],
    ['is sent after the backoff', [DUE, NOT_SENT, { atSecond: 16 }], 'strategy-updated', 'start-backup'],
    [
      'keeps its intent after a lost response',
      [DUE, { ...UNANSWERED, sh: listing(TENANT, { isRunning: true }) }],
      FINISHES,
    ],
    [
      'records a rejection',
      [DUE, rejected()],
      { strategy: { scope: 'pay', firstBackup: { rejection: FAILURE } } },
    ],
  ]);
});
