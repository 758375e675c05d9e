/**
 * How Moveout recreates the backup strategies of `payments` in the target, which starts with none.
 *
 * It waits for the backups for five minutes, from second 0 to second 300. It sends a strategy at most every 30 seconds,
 * and gives it up after three rejections.
 */

import { describe } from 'vitest';
import { CLUSTER_SCOPE } from '../../../../../src/domain/backup/backup-scope.ts';
import type { BackupReport, BackupStrategy } from '../../../../../src/domain/backup/backup-strategy.ts';
import {
  CLUSTER_STRATEGY,
  OTHER_STRATEGY,
  REJECTED,
  TENANT_STRATEGY,
} from '../../../../support/domain/backups.ts';
import {
  buildTask,
  PAYMENTS_CLUSTER,
  REPLICA_CLUSTER,
  REPLICA_SPEC,
} from '../../../../support/domain/clusters.ts';
import { buildRecoveryEvent } from '../../../../support/domain/migration-states.ts';
import { managing, type OcpState } from '../../../../support/domain/ocp-states.ts';
import { buildClusterSpec, PAYMENTS, REPLICA } from '../../../../support/domain/requests.ts';
import { LOOKS_AGAIN, STAYS_STALLED } from '../effects.ts';
import {
  AFTER_TAKEOVER,
  approving,
  NEXT_PASS,
  type StepSituation,
  WRITE_UNANSWERED,
  withEvents,
  writeAccepted,
} from '../situations.ts';
import { testSteps } from '../step-cases.ts';
import { isoAtSecond } from '../step-runner.ts';

/** The cluster is in the target, and had these strategies in the source. The next pass sends the first of them. */
function arriveWith(...saved: BackupStrategy[]): StepSituation {
  const strategies = saved.map(({ scope, summary }) => ({ scope, summary }));
  return withEvents(
    { ...AFTER_TAKEOVER, savedStrategies: { [PAYMENTS]: saved } },
    { type: 'strategies-read', cluster: PAYMENTS, strategies },
    { type: 'backups-awaited', at: isoAtSecond(0) },
  );
}

/** Returns a target that manages the cluster, and reports this about its backups. */
function reportBackups(backups: Partial<BackupReport>): OcpState {
  return { ...managing({ id: 5 }), backups };
}

const NEEDS_TENANT = arriveWith(TENANT_STRATEGY);
const NEEDS_CLUSTER_AND_TENANT = arriveWith(CLUSTER_STRATEGY, TENANT_STRATEGY);

const OCP_ACCEPTS = writeAccepted({ strategy: { kind: 'accepted' } });
const OCP_STARTS_TASK_20 = writeAccepted({ strategy: { kind: 'accepted', taskId: 20 } });
const OCP_REJECTS = writeAccepted({ strategy: REJECTED });

describe('sending backup strategies', () => {
  testSteps([
    {
      title: "sends a tenant's strategy before the cluster's, which the tenant would otherwise inherit",
      given: NEEDS_CLUSTER_AND_TENANT,
      effects: [{ kind: 'create-strategy', ocp: 'sh', clusterId: 5, strategy: TENANT_STRATEGY }],
    },
    {
      title: 'skips a strategy that the target already lists, and sends the next one',
      given: { ...NEEDS_CLUSTER_AND_TENANT, sh: reportBackups({ strategies: [TENANT_STRATEGY] }) },
      effects: [{ kind: 'create-strategy', strategy: CLUSTER_STRATEGY }],
    },
    // The events record a daily strategy for `pay`. A saved copy that differs may be old, and name another storage.
    // The cluster's strategy has no copy at all. Without settings to send, Moveout neither waits nor stalls.
    {
      title:
        'finishes without sending saved settings whose summary or scope differs from the recorded strategy',
      given: {
        ...NEEDS_CLUSTER_AND_TENANT,
        savedStrategies: {
          [PAYMENTS]: [
            { ...TENANT_STRATEGY, summary: 'weekly' },
            { ...TENANT_STRATEGY, scope: 'other' },
          ],
        },
      },
      effects: ['backups-recreated'],
    },
    {
      title: "sends nothing while the target's existing strategies cannot be read",
      given: { ...NEEDS_CLUSTER_AND_TENANT, sh: { ...managing({ id: 5 }), failing: ['backups'] } },
      effects: [LOOKS_AGAIN],
    },
    {
      title: 'sends a strategy even while the target is busy with the cluster',
      given: { ...NEEDS_CLUSTER_AND_TENANT, sh: managing({ status: 'OPERATING' }) },
      effects: ['create-strategy'],
    },
    {
      title: "sends a second tenant's strategy without waiting for the setup task of the first",
      given: arriveWith(TENANT_STRATEGY, OTHER_STRATEGY),
      later: [OCP_STARTS_TASK_20, NEXT_PASS],
      effects: [{ kind: 'create-strategy', strategy: OTHER_STRATEGY }],
    },
  ]);
});

describe('a strategy that was sent', () => {
  testSteps([
    {
      title: 'is stored with the setup task that OCP has started for it',
      given: NEEDS_CLUSTER_AND_TENANT,
      later: [OCP_STARTS_TASK_20],
      effects: [
        { type: 'strategy-states-changed', states: { pay: { kind: 'task-running', taskId: 20 } } },
        'wait',
      ],
    },
    {
      title: 'is awaited for the five minutes, and not sent again, once OCP has accepted it',
      given: NEEDS_CLUSTER_AND_TENANT,
      later: [OCP_ACCEPTS, { atSecond: 299 }],
      effects: ['wait'],
    },
    {
      title: 'is not sent again within 30 seconds of a lost response',
      given: NEEDS_CLUSTER_AND_TENANT,
      later: [WRITE_UNANSWERED, { atSecond: 29 }],
      effects: ['wait'],
    },
    {
      title: 'is sent again if OCP does not list it 30 seconds after a lost response',
      given: NEEDS_CLUSTER_AND_TENANT,
      later: [WRITE_UNANSWERED, { atSecond: 30 }],
      effects: [{ kind: 'create-strategy', strategy: TENANT_STRATEGY }],
    },
    {
      title: 'stalls the migration as not ready if its response was lost and the five minutes are over',
      given: NEEDS_TENANT,
      later: [WRITE_UNANSWERED, { atSecond: 300 }],
      effects: [{ type: 'stalled', missingBackups: [{ scope: 'pay', state: { kind: 'not-ready' } }] }],
    },
    {
      title: 'still gets its 30 seconds if it was sent just before the five minutes were over',
      given: { ...NEEDS_TENANT, atSecond: 290 },
      later: [OCP_ACCEPTS, { atSecond: 290 + 29 }],
      effects: ['wait'],
    },
    {
      title: 'stalls the migration if it is still unreadable after five minutes',
      given: { ...NEEDS_TENANT, sh: reportBackups({ unreadable: ['pay'] }) },
      later: [OCP_ACCEPTS, { atSecond: 300 }],
      effects: [{ type: 'stalled', missingBackups: [{ state: { kind: 'unreadable' } }] }],
    },
  ]);
});

describe('a strategy that the target lists', () => {
  const LISTING_TENANT = reportBackups({ strategies: [TENANT_STRATEGY] });

  testSteps([
    {
      title: "is stored as on, with the cluster's entry in the target",
      given: NEEDS_TENANT,
      later: [OCP_ACCEPTS, { sh: LISTING_TENANT }],
      effects: [
        { type: 'strategy-states-changed', entry: { ocp: 'sh', id: 5 }, states: { pay: { kind: 'on' } } },
      ],
    },
    {
      title: 'stays done, and is not sent again, if someone deletes it afterward',
      given: { ...NEEDS_TENANT, sh: LISTING_TENANT },
      later: [{ sh: reportBackups({ strategies: [] }) }],
      effects: ['backups-recreated'],
    },
    {
      title: 'is sent again if the cluster gets a new ID, because it was done only for the old entry',
      given: { ...NEEDS_TENANT, sh: LISTING_TENANT },
      later: [{ sh: managing({ id: 6 }) }],
      effects: [{ kind: 'create-strategy', clusterId: 6 }],
    },
    {
      title: 'is not overwritten if it is paused, but stalls the migration after five minutes',
      given: {
        ...NEEDS_TENANT,
        sh: reportBackups({ strategies: [{ ...TENANT_STRATEGY, isPaused: true }] }),
        atSecond: 300,
      },
      effects: [{ type: 'stalled', missingBackups: [{ state: { kind: 'paused' } }] }],
    },
  ]);
});

describe("the cluster's own strategy", () => {
  const TENANT_SETUP_RUNS = {
    ...OCP_STARTS_TASK_20,
    sh: { ...managing({ id: 5 }), tasks: [buildTask(20, 'running')] },
  };

  testSteps([
    {
      title: "is not sent while a tenant's setup task is running",
      given: NEEDS_CLUSTER_AND_TENANT,
      later: [TENANT_SETUP_RUNS, { atSecond: 299 }],
      effects: ['wait'],
    },
    {
      title: 'is reported missing together with a tenant whose setup is still running after five minutes',
      given: NEEDS_CLUSTER_AND_TENANT,
      later: [TENANT_SETUP_RUNS, { atSecond: 300 }],
      effects: [{ type: 'stalled', missingBackups: [{ scope: 'pay' }, { scope: CLUSTER_SCOPE }] }],
    },
    // `pay` is missing although it is listed, because its failed task may have left it half finished. The pass before
    // the last stores that failure.
    {
      title:
        "is not reported missing after a tenant's failed setup if every tenant has a strategy of its own",
      given: NEEDS_CLUSTER_AND_TENANT,
      later: [
        OCP_STARTS_TASK_20,
        {
          sh: {
            ...reportBackups({ strategies: [TENANT_STRATEGY], coversAllTenants: true }),
            tasks: [buildTask(20, 'failed')],
          },
        },
        NEXT_PASS,
      ],
      effects: [{ type: 'stalled', missingBackups: [{ scope: 'pay' }] }],
    },
  ]);
});

describe('the strategies of a primary and its standby', () => {
  const LISTING_BOTH: OcpState = {
    clusters: [PAYMENTS_CLUSTER, REPLICA_CLUSTER],
    backupsById: { 1: { strategies: [TENANT_STRATEGY] }, 2: { strategies: [OTHER_STRATEGY] } },
  };

  /** Someone has moved both to the target, where `payments` has ID 1 and `replica` ID 2. That is stored after a minute. */
  function movePairWith(saved: { primary: BackupStrategy; standby: BackupStrategy }): StepSituation {
    const primary = buildClusterSpec({
      backups: { strategies: [saved.primary], recreated: [saved.primary.scope] },
    });
    const standby = {
      ...REPLICA_SPEC,
      backups: { strategies: [saved.standby], recreated: [saved.standby.scope] },
    };
    return {
      spec: { migrations: [[primary, standby]] },
      savedStrategies: { [PAYMENTS]: [saved.primary], [REPLICA]: [saved.standby] },
      sh: { clusters: [PAYMENTS_CLUSTER, REPLICA_CLUSTER] },
    };
  }

  testSteps([
    {
      title: 'begin with the one saved for the primary, which goes to the primary',
      given: movePairWith({ primary: TENANT_STRATEGY, standby: OTHER_STRATEGY }),
      later: [{ atSecond: 60 }, NEXT_PASS],
      effects: [{ kind: 'create-strategy', clusterId: 1, strategy: TENANT_STRATEGY }],
    },
    {
      title: 'continue with the one saved for the standby, which goes to the standby',
      given: movePairWith({ primary: TENANT_STRATEGY, standby: OTHER_STRATEGY }),
      later: [{ atSecond: 60 }, NEXT_PASS, OCP_STARTS_TASK_20, NEXT_PASS],
      effects: [{ kind: 'create-strategy', clusterId: 2, strategy: OTHER_STRATEGY }],
    },
    {
      title: "are stored with OCP's response under the cluster that they were sent for",
      given: movePairWith({ primary: TENANT_STRATEGY, standby: OTHER_STRATEGY }),
      later: [{ atSecond: 60 }, NEXT_PASS, OCP_STARTS_TASK_20, NEXT_PASS, OCP_REJECTS],
      effects: [
        { type: 'strategy-states-changed', cluster: REPLICA, entry: { id: 2 }, states: { crm: REJECTED } },
        'backups-awaited',
        'wait',
      ],
    },
    {
      title: 'are each stored under their own cluster once the target lists them',
      given: movePairWith({ primary: TENANT_STRATEGY, standby: OTHER_STRATEGY }),
      later: [{ atSecond: 60, sh: LISTING_BOTH }, NEXT_PASS],
      effects: [
        {
          type: 'strategy-states-changed',
          cluster: PAYMENTS,
          entry: { id: 1 },
          states: { pay: { kind: 'on' } },
        },
        {
          type: 'strategy-states-changed',
          cluster: REPLICA,
          entry: { id: 2 },
          states: { crm: { kind: 'on' } },
        },
      ],
    },
    {
      title: 'are done once both are stored as on',
      given: movePairWith({ primary: TENANT_STRATEGY, standby: OTHER_STRATEGY }),
      later: [{ atSecond: 60, sh: LISTING_BOTH }, NEXT_PASS, NEXT_PASS],
      effects: ['backups-recreated'],
    },
    {
      title:
        "are independent, so the setup of a primary's tenant does not hold back the standby's cluster strategy",
      given: movePairWith({ primary: TENANT_STRATEGY, standby: CLUSTER_STRATEGY }),
      later: [{ atSecond: 60 }, NEXT_PASS, OCP_STARTS_TASK_20, NEXT_PASS],
      effects: [{ kind: 'create-strategy', clusterId: 2, strategy: CLUSTER_STRATEGY }],
    },
  ]);
});

/** OCP rejects the first strategy at seconds 0, 30 and 60. The last pass draws the conclusion. */
const THREE_REJECTIONS = [
  OCP_REJECTS,
  { atSecond: 30 },
  OCP_REJECTS,
  { atSecond: 60 },
  NEXT_PASS,
  OCP_REJECTS,
  NEXT_PASS,
];

describe('a rejected strategy', () => {
  /** The approvers saw the tenant's strategy, but not among those that would be `recreated`. */
  const WARNED_ABOUT_TENANT = approving({ backups: { strategies: [TENANT_STRATEGY], recreated: [] } });

  testSteps([
    {
      title: "is stored with OCP's reason",
      given: NEEDS_TENANT,
      later: [OCP_REJECTS],
      effects: [{ type: 'strategy-states-changed', states: { pay: REJECTED } }, 'wait'],
    },
    {
      title: 'is not sent again within 30 seconds',
      given: NEEDS_TENANT,
      later: [OCP_REJECTS, { atSecond: 29 }],
      effects: ['wait'],
    },
    {
      title: 'is sent again after 30 seconds',
      given: NEEDS_TENANT,
      later: [OCP_REJECTS, { atSecond: 30 }],
      effects: ['create-strategy'],
    },
    {
      title: 'is sent again at once if the clock was set back by a minute, which must not prolong the wait',
      given: NEEDS_TENANT,
      later: [OCP_REJECTS, { atSecond: -60 }],
      effects: ['create-strategy'],
    },
    {
      title: 'stalls the migration without another attempt once the five minutes are over',
      given: NEEDS_TENANT,
      later: [OCP_REJECTS, { atSecond: 300 }],
      effects: ['stalled'],
    },
    {
      title: 'stalls the migration after the third rejection',
      given: NEEDS_TENANT,
      later: THREE_REJECTIONS,
      effects: [
        {
          type: 'stalled',
          reason: 'backups-failed',
          missingBackups: [{ cluster: PAYMENTS, scope: 'pay', state: REJECTED }],
        },
      ],
    },
    {
      title: "of a tenant holds back the cluster's strategy, which that tenant would inherit",
      given: NEEDS_CLUSTER_AND_TENANT,
      later: THREE_REJECTIONS,
      effects: [
        {
          type: 'stalled',
          missingBackups: [
            { scope: 'pay', state: REJECTED },
            { scope: CLUSTER_SCOPE, state: { kind: 'held-back' } },
          ],
        },
      ],
    },
    {
      title: 'causes no stall if the approvers were warned that it would not be recreated',
      given: { ...NEEDS_TENANT, spec: WARNED_ABOUT_TENANT },
      later: THREE_REJECTIONS,
      effects: ['backups-recreated'],
    },
    {
      title:
        "does not hold back the cluster's strategy if the approvers were warned that it would not be recreated",
      given: { ...NEEDS_CLUSTER_AND_TENANT, spec: WARNED_ABOUT_TENANT },
      later: THREE_REJECTIONS,
      effects: [{ kind: 'create-strategy', strategy: CLUSTER_STRATEGY }],
    },
  ]);
});

describe('a migration that has stalled on a rejected strategy', () => {
  testSteps([
    {
      title: 'does not send it again by itself',
      given: NEEDS_TENANT,
      later: [...THREE_REJECTIONS, { atSecond: 120 }],
      effects: [STAYS_STALLED],
    },
    {
      title: 'stays stalled if the read of the backups fails, which shows no change',
      given: NEEDS_TENANT,
      later: [...THREE_REJECTIONS, { sh: { ...managing({ id: 5 }), failing: ['backups'] } }],
      effects: [STAYS_STALLED],
    },
    {
      title: 'stays stalled if that one strategy becomes unreadable, which shows no change',
      given: NEEDS_TENANT,
      later: [...THREE_REJECTIONS, { sh: reportBackups({ unreadable: ['pay'] }) }],
      effects: [STAYS_STALLED],
    },
    {
      title: 'sends it again once an operator clicks Retry Backups',
      given: NEEDS_TENANT,
      later: [...THREE_REJECTIONS, { events: [buildRecoveryEvent('retry-backups')] }],
      effects: ['create-strategy'],
    },
  ]);
});
