/**
 * Scenarios for the variants and combinations of states that change what a message says. Their order is that of the
 * gallery's snapshot, where an excerpt has only the lines that no earlier sample has.
 */

import { CLUSTER_SCOPE } from '../../../src/domain/backup/backup-scope.ts';
import type { ClusterSpec } from '../../../src/domain/cluster/cluster-spec.ts';
import type { RequestSpec } from '../../../src/domain/events/events.ts';
import { createRecordBlocker } from '../../../src/domain/preflight/other-ocps.ts';
import { buildExampleHost } from '../domain/clusters.ts';
import { buildClusterSpec, GRACE, PAYMENTS } from '../domain/requests.ts';
import type { ExampleBuilder } from './example-builder.ts';
import {
  AGENT_SUBTASK,
  abortMoveOut,
  abortTakeover,
  awaitProxyMoveOut,
  BACKUPS_OFF,
  BACKUPS_ON,
  beginRollback,
  blockOnOtherTask,
  buildOtherTaskFailure,
  buildThreeHostCluster,
  cancelIfOpen,
  completeProxyMoveOut,
  EXCLUDED_SEARCH,
  type ExampleScenario,
  type ExampleSteps,
  FIRST_BACKUP_NEEDED,
  failClockCheck,
  failMoveOutTask,
  failSubtask,
  failTakeoverTask,
  handOffMigration,
  IN_CLUSTERS_FIRST_ORDER,
  IN_PROXY_FIRST_ORDER,
  migrateAll,
  NO_TARGET_SPEC,
  POINTS_STRATEGY,
  rejectStorage,
  rejectTakeover,
  rollBackTakeover,
  STILL_IN_SOURCE,
  stallOnBackups,
  startMoveOut,
  startTakeover,
  TARGET_TIMEOUT,
  THREE_PROXIES,
  withFinding,
} from './example-steps.ts';
import { askForMoveOut } from './proxy-steps.ts';
import { PAUSE_SCENARIOS, PROBLEM_SCENARIOS } from './state-scenarios.ts';

const UNREPORTED_PROXIES_SPEC: Partial<RequestSpec> = {
  keepClusterInfo: true,
  migrations: [[buildClusterSpec({ hasUnknownProxyLinks: true })]],
};

const withUnknownProxies = (cluster: ClusterSpec): ClusterSpec => ({
  ...cluster,
  hasUnknownProxyLinks: true,
});
const handOffInSource = (builder: ExampleBuilder) => cancelIfOpen(handOffMigration(builder, STILL_IN_SOURCE));

const NAME_IN_USE = { kind: 'record-exists', ocp: 'sh', detail: 'The cluster already exists.' } as const;

/** In a pair, that is the standby's, and the target already has the primary. */
function sendLastTakeover(builder: ExampleBuilder): ExampleBuilder {
  builder.begin().moveOut();
  if (builder.clusterKeys.length > 1) builder.startTask('takeover').completeTask();
  return builder.send('takeover', { cluster: builder.clusterKeys[0] ?? '' });
}

const stallOnEmptySource = (builder: ExampleBuilder) =>
  builder
    .begin()
    .start()
    .send('move-out')
    .stall({ reason: 'unreachable', failure: { cause: { code: 'empty-lists', ocp: 'hz' }, ocp: 'hz' } });

/** Keeps all of its hosts, and needs every kind of work on its backups. */
const UNUSUAL_CLUSTER = buildClusterSpec({
  status: 'UNAVAILABLE',
  hostsToDelete: [],
  retainedHosts: buildThreeHostCluster('payments', 1).hostsToDelete.map((host, index) =>
    index === 0 ? { ...host, isOffline: true, deleteIfOnline: true } : host,
  ),
  backups: {
    strategies: [
      { ...POINTS_STRATEGY, scope: 'app' },
      { ...POINTS_STRATEGY, scope: 'web' },
      { scope: 'crm' },
    ],
    recreated: ['app', 'web'],
    needsFirstBackup: true,
  },
});

/** Off-peak hours count minutes from the midnight that begins their weekday. The examples begin on a Monday. */
const MONDAY_NIGHT = { weekday: 1, from: 22 * 60, to: (24 + 6) * 60 };

const UNUSUAL_SPEC: Partial<RequestSpec> = {
  migrations: [[UNUSUAL_CLUSTER]],
  approvers: [],
  requiredApprovals: 2,
  exportedInConsole: true,
  keepClusterInfo: true,
  hours: { timezone: 'UTC', offPeak: [MONDAY_NIGHT] },
};

export const OTHER_SCENARIOS = {
  // OBProxies.
  'obproxy-approval': {
    proxies: [...THREE_PROXIES, { name: 'obproxy_crm', serves: ['crm:1091'] }],
    steps: (builder) => builder,
  },
  'canary-with-obproxy': { ...PAUSE_SCENARIOS['pause-canary'], proxies: [IN_CLUSTERS_FIRST_ORDER] },
  'obproxy-rolled-back': { proxies: [IN_CLUSTERS_FIRST_ORDER], steps: rollBackTakeover },
  'obproxy-wait': { proxies: [IN_PROXY_FIRST_ORDER], steps: awaitProxyMoveOut },
  'obproxy-wait-off-peak': {
    proxies: [IN_PROXY_FIRST_ORDER, { name: 'obproxy_web' }],
    spec: { start: { kind: 'off-peak' } },
    steps: (builder) => askForMoveOut(builder.approve(), '2026-11-03T06:00:00.000Z'),
  },
  'obproxy-wait-overnight': {
    proxies: [IN_PROXY_FIRST_ORDER],
    steps: (builder) =>
      awaitProxyMoveOut(builder)
        .pause()
        .waitMinutes(12 * 60),
  },
  'obproxy-found-gone': {
    proxies: [IN_PROXY_FIRST_ORDER],
    steps: (builder) =>
      builder
        .approve()
        .record({ type: 'proxies-found-gone', proxies: ['obproxy_pay'] })
        .stall({ reason: 'blocked' }),
  },
  'obproxy-out': {
    proxies: [IN_PROXY_FIRST_ORDER],
    steps: (builder) => completeProxyMoveOut(builder).moveOut().startTask('takeover'),
  },
  'obproxy-turn': {
    needsQueue: true,
    proxies: [{ requestedClusters: ['payments:1001'] }, { ...IN_CLUSTERS_FIRST_ORDER, name: 'obproxy_web' }],
    steps: (builder) => builder.approve().migrate().nextMigration().moveOut(),
  },
  'obproxy-wait-paused': {
    proxies: [IN_PROXY_FIRST_ORDER],
    steps: (builder) => awaitProxyMoveOut(builder).pause(),
  },
  'obproxy-wait-canceled': {
    proxies: [IN_PROXY_FIRST_ORDER],
    steps: (builder) => cancelIfOpen(awaitProxyMoveOut(builder)),
  },
  'obproxy-out-canceled': {
    proxies: [IN_PROXY_FIRST_ORDER],
    steps: (builder) => cancelIfOpen(completeProxyMoveOut(builder)),
  },
  'obproxy-out-stalled': {
    proxies: [IN_PROXY_FIRST_ORDER],
    steps: (builder) => failSubtask(completeProxyMoveOut(builder).start().startTask('move-out'), {}),
  },
  'obproxy-out-handed-off': {
    proxies: [IN_PROXY_FIRST_ORDER],
    steps: (builder) =>
      handOffInSource(failSubtask(completeProxyMoveOut(builder).start().startTask('move-out'), {})),
  },
  'obproxy-out-managed-twice': {
    proxies: [IN_PROXY_FIRST_ORDER],
    steps: (builder) => completeProxyMoveOut(builder).stall({ reason: 'managed-twice' }),
  },
  'obproxy-back-in-source': {
    proxies: [IN_PROXY_FIRST_ORDER],
    steps(builder) {
      const cluster = completeProxyMoveOut(builder).start().clusterKeys.at(-1) ?? '';
      if (builder.clusterKeys.length > 1) builder.startTask('move-out').completeTask();
      const cause = { code: 'proxy-in-source', ocp: 'hz', cluster, proxy: 'obproxy_pay' } as const;
      return builder.stall({ reason: 'rejected', failure: { cause } });
    },
  },
  'stalled-before-obproxy': {
    proxies: [IN_CLUSTERS_FIRST_ORDER],
    spec: { keepClusterInfo: true },
    steps: failMoveOutTask,
  },
  'handed-off-before-obproxy': {
    proxies: [IN_CLUSTERS_FIRST_ORDER],
    spec: { keepClusterInfo: true },
    steps: (builder) => handOffInSource(failMoveOutTask(builder)),
  },
  'obproxies-unreported-stalled': { changeCluster: withUnknownProxies, steps: failMoveOutTask },
  'obproxies-unreported-handed-off': {
    changeCluster: withUnknownProxies,
    steps: (builder) => handOffInSource(failMoveOutTask(builder)),
  },
  'obproxies-unreported-in-other-ocp': {
    changeCluster: withUnknownProxies,
    steps: PROBLEM_SCENARIOS['problem-managed-by-other-ocp'],
  },
  'obproxy-out-overnight': {
    proxies: [{ serves: ['search:1090'] }],
    steps: (builder) =>
      completeProxyMoveOut(builder)
        .migrateRest()
        .waitMinutes(12 * 60),
  },
  'obproxy-wait-without-target': {
    proxies: [IN_PROXY_FIRST_ORDER],
    spec: NO_TARGET_SPEC,
    steps: awaitProxyMoveOut,
  },
  'obproxy-before-manual-takeover': {
    proxies: [{ requestedClusters: [PAYMENTS], sharedHostIds: [2] }],
    spec: {
      ...NO_TARGET_SPEC,
      migrations: [
        [
          buildClusterSpec({
            retainedHosts: [{ ...buildExampleHost(2), name: 'payments-b1', deleteManually: true }],
          }),
        ],
      ],
    },
    steps: (builder) => askForMoveOut(builder.approve()).record({ type: 'proxies-left' }).migrateRest(),
  },
  'obproxies-unreported': {
    spec: UNREPORTED_PROXIES_SPEC,
    steps: (builder) => builder.approve().migrateRest(),
  },
  'obproxies-unreported-without-target': {
    spec: { ...UNREPORTED_PROXIES_SPEC, ...NO_TARGET_SPEC },
    steps: (builder) => builder.approve().migrateRest(),
  },
  'obproxy-out-without-target': {
    proxies: [IN_PROXY_FIRST_ORDER],
    spec: NO_TARGET_SPEC,
    steps: (builder) => completeProxyMoveOut(builder).migrateRest().closeFollowUps({ kind: 'unmanaged' }),
  },

  // Backup strategies that are not running in the target.
  'backups-task-running': (builder) => stallOnBackups(builder, { pay: { kind: 'task-running', taskId: 77 } }),
  'backups-task-failed': (builder) =>
    stallOnBackups(builder, { pay: { kind: 'task-failed', taskId: 77, isListed: true } }),
  'backups-task-left-nothing': (builder) =>
    stallOnBackups(builder, { pay: { kind: 'task-failed', taskId: 77, isListed: false } }),
  'backups-task-failed-and-accepted': withFinding({
    backups: { points: { kind: 'task-failed', taskId: 77, isListed: true } },
  }),
  'backups-paused': (builder) => stallOnBackups(builder, { pay: { kind: 'paused' } }),
  'backups-unreadable': (builder) => stallOnBackups(builder, { pay: { kind: 'unreadable' } }),
  'backups-no-response': (builder) => stallOnBackups(builder, { pay: { kind: 'no-response' } }),
  'backups-need-console': (builder) =>
    stallOnBackups(builder, {
      pay: { kind: 'manual', obstacle: 'storage-key-missing' },
      [CLUSTER_SCOPE]: { kind: 'unsent' },
    }),
  'backups-with-many-reasons': (builder) =>
    stallOnBackups(builder, {
      pay: rejectStorage('pay'),
      web: { kind: 'not-ready' },
      app: { kind: 'unlisted' },
      crm: rejectStorage('crm'),
      [CLUSTER_SCOPE]: { kind: 'held-back' },
    }),

  // Batches after their first migration.
  'canary-without-schedules': {
    ...PAUSE_SCENARIOS['pause-canary'],
    steps: (builder) =>
      builder
        .willFind({ backups: { points: { kind: 'paused-as-before' } } })
        .approve()
        .migrate(),
  },
  'canary-without-target': {
    needsQueue: true,
    spec: { ...NO_TARGET_SPEC, pauseAfterFirst: true },
    steps: (builder) => builder.approve().migrate(),
  },
  'routine-follow-ups-in-both-ocps': {
    needsQueue: true,
    steps: (builder) => rollBackTakeover(builder.willFind(BACKUPS_ON)).resume().nextMigration().migrateRest(),
  },

  // Unusual clusters and hours.
  unusual: { spec: UNUSUAL_SPEC, steps: (builder) => builder },
  'unusual-off-peak': { spec: { ...UNUSUAL_SPEC, start: { kind: 'off-peak' } }, steps: (builder) => builder },
  'unusual-completed': {
    spec: UNUSUAL_SPEC,
    steps: (builder) => builder.approve('U0LINUS').approve().migrate(),
  },
  'two-nights': {
    needsQueue: true,
    spec: {
      start: { kind: 'off-peak' },
      // The off-peak hours last only from 22:00 to 22:40.
      hours: { timezone: 'UTC', offPeak: [{ ...MONDAY_NIGHT, to: MONDAY_NIGHT.from + 40 }] },
    },
    steps: (builder) =>
      builder
        .approve()
        .migrate()
        .nextMigration()
        .record({ type: 'scheduled', until: '2026-11-02T22:00:00.000Z' }),
  },

  // Less common turns of a migration, and its pauses.
  'two-blocked': {
    needsQueue: true,
    steps: (builder) =>
      blockOnOtherTask(builder).nextMigration().stall({ reason: 'unreachable', failure: TARGET_TIMEOUT }),
  },
  'moved-out-with-preparations': {
    spec: {
      ...NO_TARGET_SPEC,
      migrations: [
        [
          buildClusterSpec({
            status: 'STOPPED',
            backups: { strategies: [], recreated: [] },
            hostsToDelete: [{ ...buildExampleHost(1), name: 'payments-a1', isOffline: true }],
            retainedHosts: [
              { ...buildExampleHost(2), name: 'payments-b1', deleteManually: true },
              { ...buildExampleHost(3), name: 'payments-c1' },
            ],
            warnings: [
              { code: 'shared-storage', ocp: 'hz' },
              { code: 'arbitration-service' },
              { code: 'standby-tenant', tenant: 'crm' },
            ],
          }),
        ],
      ],
    },
    steps: (builder) =>
      builder
        .approve()
        .start()
        .startTask('move-out', { status: 'STOPPED' })
        .completeTask()
        .record({ type: 'hosts-deleted', clusters: [PAYMENTS], remainingHosts: [] })
        .check({ ocps: [] })
        .end('moved-out'),
  },
  'migrated-with-retained-host': {
    spec: {
      migrations: [
        [
          buildClusterSpec({
            retainedHosts: [{ ...buildExampleHost(3), name: 'payments-c1' }],
          }),
        ],
      ],
    },
    steps: (builder) => builder.approve().migrate(),
  },
  'moved-out-with-undeleted-host': {
    spec: NO_TARGET_SPEC,
    steps: (builder) =>
      builder
        .approve()
        .moveOut({ deletesHosts: false })
        .record({
          type: 'hosts-deleted',
          clusters: builder.clusterKeys,
          remainingHosts: builder.hostNames.slice(-1),
        })
        .check({ ocps: [] })
        .end('moved-out')
        .nextMigration()
        .migrateRest(),
  },
  'hosts-retained': {
    spec: NO_TARGET_SPEC,
    steps: (builder) =>
      startMoveOut(builder)
        .completeTask()
        .record({ type: 'hosts-retained', hosts: builder.hostNames.slice(1), reason: { code: 'in-use' } })
        .record({
          type: 'hosts-retained',
          hosts: builder.hostNames.slice(0, 1),
          reason: { code: 'unknown', unreadableOcps: ['bj'] },
        }),
  },
  'step-skipped': (builder) =>
    failMoveOutTask(builder).chooseRecovery('skip', { skip: [AGENT_SUBTASK.id], locations: {} }),
  'last-move-out-rejected': (builder) =>
    (builder.clusterKeys.length > 1 ? startMoveOut(builder).completeTask() : builder.begin().start())
      .send('move-out', { cluster: `${builder.clusterKeys.at(-1)}` })
      .rejectOperation(),
  'source-down-during-rollback': (builder) =>
    beginRollback(builder).stall({ reason: 'unreachable', failure: { ocp: 'hz' } }),
  'managed-twice-while-running': {
    needsQueue: true,
    steps: (builder) =>
      builder
        .begin()
        .migrate()
        .recheck({ ocps: ['hz', 'sh'] }),
  },
  'downtime-pause-before-canary': {
    needsQueue: true,
    spec: { pauseAfterFirst: true },
    steps: (builder) => builder.approve().stall({ reason: 'blocked' }).pauseAfterDowntime(),
  },
  'stalled-with-pause-requested': (builder) => failTakeoverTask(builder).pause(),

  // Requests that end between the approval and the start.
  'canceled-after-approval': (builder) => cancelIfOpen(builder.approve()),
  'expired-after-approval': (builder) =>
    builder.approve().recordLifecycle({ type: 'terminated', outcome: 'expired' }),

  // Stalls whose cause has its own wording.
  'ssh-credential-rejected': (builder) => rejectTakeover(builder, { kind: 'wrong-ssh-credential' }),
  'last-takeover-failed': (builder) =>
    failSubtask(sendLastTakeover(builder).record({ type: 'operation-accepted', taskId: 4_020 }), {}),
  'last-takeover-meets-namesake': (builder) => sendLastTakeover(builder).rejectOperation(NAME_IN_USE),
  'blocked-by-namesake': (builder) => builder.begin().stall({ reason: 'blocked', failure: NAME_IN_USE }),
  'primary-managed-twice'(builder) {
    const primary = builder.begin().clusterKeys.at(-1) ?? '';
    return builder.stall({
      reason: 'managed-twice',
      locations: { ...builder.locateAll('source'), [primary]: 'both' },
    });
  },
  'handed-off-half-moved'(builder) {
    startMoveOut(builder).completeTask();
    return handOffMigration(builder).check(STILL_IN_SOURCE, builder.clusterKeys.slice(1));
  },
  'handed-off-with-unwatched-primary'(builder) {
    startMoveOut(builder).completeTask();
    handOffMigration(builder).check(STILL_IN_SOURCE, builder.clusterKeys.slice(1));
    return builder.clusterKeys.length > 1 ? builder.closeFollowUps({ kind: 'hand-off' }) : builder;
  },
  'proxyro-password-rejected': (builder) => rejectTakeover(builder, { kind: 'wrong-proxyro-password' }),
  'source-emptied': stallOnEmptySource,
  'source-emptied-without-target': { spec: NO_TARGET_SPEC, steps: stallOnEmptySource },
  'busy-after-takeover': (builder) =>
    startTakeover(builder)
      .record({ type: 'operation-succeeded' })
      .stall({
        reason: 'listing-mismatch',
        failure: {
          cause: { code: 'cluster-busy', ocp: 'sh', cluster: PAYMENTS, status: 'OPERATING' },
          ocp: 'sh',
        },
      })
      .observe({ locations: builder.locateAll('target') }),

  // Approvals.
  'awaiting-second-approval': {
    spec: {
      requiredApprovals: 2,
      approvers: [GRACE, 'U0LINUS'],
      excluded: [EXCLUDED_SEARCH],
      pauseAfterFirst: true,
    },
    steps: (builder) => builder.approve().recordLifecycle({ type: 'reminded' }),
  },
  'awaiting-approval-without-target': { spec: NO_TARGET_SPEC, steps: (builder) => builder },

  // Running requests, and brief outages.
  'rolling-back': (builder) => beginRollback(builder).startTask('takeover', { role: 'source' }),
  'running-with-pause-requested': {
    needsQueue: true,
    steps: (builder) => startTakeover(builder).pause(),
  },
  'running-after-cancel': { needsQueue: true, steps: (builder) => cancelIfOpen(startTakeover(builder)) },
  'running-with-blocked': {
    needsQueue: true,
    steps: (builder) => blockOnOtherTask(builder).nextMigration().start().startTask('move-out'),
  },
  'brief-outage': (builder) =>
    startTakeover(builder).observe({
      delay: { failure: TARGET_TIMEOUT, since: builder.now, isStorage: false, isLasting: true },
    }),
  'brief-outage-before-start': (builder) =>
    builder.begin().observe({ delay: { failure: TARGET_TIMEOUT, since: builder.now, isLasting: true } }),

  // Failures and recoveries, alone and combined.
  'blocked-by-password': (builder) =>
    builder.begin().stall({
      reason: 'blocked',
      failure: { detail: 'Access denied.', kind: 'wrong-password', ocp: 'sh' },
    }),
  'source-down-during-move-out': (builder) =>
    startMoveOut(builder).stall({ reason: 'unreachable', failure: { ...TARGET_TIMEOUT, ocp: 'hz' } }),
  'paused-after-hand-off': {
    needsQueue: true,
    steps: (builder) => handOffMigration(failTakeoverTask(builder)),
  },
  'all-failed-with-long-errors': (builder) => {
    builder.approve();
    while (builder.clusters.length > 0) {
      builder.end('not-migrated', { detail: '集群状态异常。'.repeat(30) }).nextMigration();
    }
    return builder;
  },
  'target-down-after-failed-takeover': (builder) =>
    failTakeoverTask(builder).observe({ inconclusiveOcps: ['sh'] }),
  'target-down-with-old-record': (builder) =>
    rejectTakeover(builder, { kind: 'record-exists' }).observe({ inconclusiveOcps: ['sh'] }),
  'stalled-after-hand-off': {
    needsQueue: true,
    steps: (builder) =>
      failSubtask(
        handOffMigration(failTakeoverTask(builder)).resume().nextMigration().start().startTask('move-out'),
        {},
      ),
  },
  'failed-again': (builder) =>
    failSubtask(failTakeoverTask(builder).chooseRecovery('retry').record({ type: 'task-recovery-sent' }), {
      detail: 'No space left on device.',
    }),
  'rollback-failed-without-target': {
    spec: NO_TARGET_SPEC,
    steps: (builder) =>
      failSubtask(
        failMoveOutTask(builder).chooseRecovery('roll-back').record({ type: 'task-recovery-sent' }),
        { detail: 'Connection refused.' },
        { name: 'Uninstall agent', isOffline: true },
      ),
  },
  'takeover-outcome-unknown': (builder) =>
    builder.begin().moveOut().send('takeover').stall({ reason: 'outcome-unknown' }),
  'managed-twice-during-rollback': (builder) =>
    startTakeover(builder)
      .stall({ reason: 'unreachable' })
      .chooseRecovery('roll-back')
      .stall({ reason: 'managed-twice', locations: builder.locateAll('both') }),
  'move-out-unanswered': (builder) =>
    builder
      .begin()
      .start()
      .send('move-out')
      .stall({ reason: 'outcome-unknown' })
      .observe({ locations: builder.locateAll('source') }),
  'stalled-with-follow-ups': {
    needsQueue: true,
    steps: (builder) =>
      failSubtask(
        builder.willFind(BACKUPS_OFF).begin().migrate().nextMigration().start().startTask('move-out'),
        { detail: 'Connection refused.' },
        { isOffline: true },
      ),
  },
  // The second stall is more urgent, but the buttons act on the migration that Moveout has started.
  'two-stalled': {
    needsQueue: true,
    steps: (builder) =>
      failMoveOutTask(builder)
        .nextMigration()
        .stall({ reason: 'moved-externally', locations: builder.locateAll('none') }),
  },

  // Results and follow-ups, and the warnings and stalls that precede some of them.
  'awaiting-approval-with-first-backups': { needsFirstBackup: true, steps: (builder) => builder },
  'move-out-aborted': abortMoveOut,
  'handed-off': (builder) => cancelIfOpen(handOffMigration(failTakeoverTask(builder))),
  'handed-off-after-clock-check': (builder) => cancelIfOpen(handOffMigration(failClockCheck(builder))),
  'handed-off-and-taken-over': (builder) =>
    cancelIfOpen(handOffMigration(failTakeoverTask(builder)))
      .waitMinutes(30)
      .recheck(BACKUPS_OFF),
  'completed-with-follow-ups': {
    spec: { excluded: [EXCLUDED_SEARCH] },
    steps: (builder) =>
      builder
        .approve()
        .willFind(BACKUPS_OFF)
        .migrate()
        .nextMigration()
        .willFind(FIRST_BACKUP_NEEDED)
        .migrateRest(),
  },
  'blocked-by-other-manager': {
    spec: NO_TARGET_SPEC,
    steps(builder) {
      const [cluster = ''] = builder.begin().clusterKeys;
      const cause = { code: 'managed-elsewhere', ocp: 'hz', cluster, manager: 'sh' } as const;
      return builder.stall({ reason: 'blocked', failure: { cause } });
    },
  },
  'stalled-by-other-manager'(builder) {
    const cluster = builder.begin().clusterKeys.at(-1) ?? '';
    const cause = { code: 'managed-elsewhere', ocp: 'hz', cluster, manager: 'bj' } as const;
    return builder
      .stall({ reason: 'moved-externally', locations: { [builder.clusterKeys[0] ?? '']: 'none' } })
      .chooseRecovery('retry')
      .stall({ reason: 'blocked', failure: { cause } });
  },
  'blocked-by-unapproved-takeover'(builder) {
    const [cluster = ''] = builder.begin().clusterKeys;
    return builder.stall({ reason: 'blocked', failure: createRecordBlocker('bj', cluster).failure });
  },
  'returned-after-abort'(builder) {
    abortTakeover(builder)
      .takeOver('source')
      .check({ ocps: ['hz'] });
    return builder.end('rolled-back', createRecordBlocker('sh', builder.clusterKeys.at(-1) ?? '').failure);
  },
  'return-failed-after-abort': (builder) =>
    failSubtask(abortTakeover(builder).startTask('takeover', { role: 'source' }), { detail: 'Timed out.' }),
  'handed-off-after-abort': (builder) =>
    handOffMigration(abortTakeover(builder).send('takeover', { role: 'source' }).rejectOperation()),
  'moved-out-despite-record': {
    spec: NO_TARGET_SPEC,
    changeCluster: (cluster) => ({
      ...cluster,
      warnings: [{ code: 'taking-over', ocp: 'sh', recordId: cluster.id }],
    }),
    steps: migrateAll,
  },
  'old-record-identified': (builder) =>
    rejectTakeover(builder, {
      kind: 'record-exists',
      cause: {
        code: 'stale-record',
        ocp: 'sh',
        cluster: 'payments:1001',
        status: 'taking-over',
      },
    }),
  'preflight-failed-after-console-move': (builder) =>
    builder
      .begin()
      .stall({ reason: 'moved-externally', locations: { [builder.clusterKeys[0] ?? '']: 'none' } })
      .chooseRecovery('retry')
      .stall({ reason: 'blocked', failure: buildOtherTaskFailure(builder.clusterKeys.at(-1)) }),
  'request-outdated-after-console-move': (builder) =>
    builder
      .begin()
      .stall({ reason: 'moved-externally', locations: { [builder.clusterKeys[0] ?? '']: 'none' } })
      .chooseRecovery('retry')
      .stall({ reason: 'blocked', failure: { cause: { code: 'proxy-linked', cluster: 'payments:1001' } } }),
  'strategies-not-recreated': (builder) =>
    builder
      .begin()
      .moveOut()
      .takeOver()
      .record({
        type: 'strategies-read',
        cluster: `${builder.clusterKeys[0]}`,
        strategies: [{ scope: 'crm' }, POINTS_STRATEGY],
      })
      .check({
        backups: { crm: { kind: 'unreadable' }, points: { kind: 'manual', obstacle: 'storage-key-missing' } },
      })
      .end('migrated'),
  'unmanaged-later': (builder) => migrateAll(builder).waitMinutes(60).recheck({ ocps: [] }),
  'closed-with-backups-off': (builder) =>
    migrateAll(builder.willFind(BACKUPS_OFF)).closeFollowUps({ reason: 'Test data <only>.' }),
  'closed-without-target': {
    spec: NO_TARGET_SPEC,
    steps: (builder) => migrateAll(builder).waitMinutes(30).closeFollowUps(),
  },

  // Takeovers that a check has seen after a plain move-out.
  'taken-over': { spec: NO_TARGET_SPEC, steps: (builder) => migrateAll(builder).recheck({ ocps: ['sh'] }) },
  'taken-back': {
    spec: NO_TARGET_SPEC,
    steps(builder) {
      const firstKeys = builder.clusterKeys.slice(0, 1);
      return migrateAll(builder)
        .recheck({ ocps: ['sh'] })
        .check({ ocps: ['hz'] }, firstKeys)
        .closeFollowUps();
    },
  },
  'taken-back-before-the-end': {
    needsQueue: true,
    spec: NO_TARGET_SPEC,
    steps: (builder) =>
      builder
        .approve()
        .migrate()
        .check({ ocps: ['hz'] })
        .nextMigration()
        .migrateRest(),
  },
  'taken-back-and-paused': {
    needsQueue: true,
    spec: { ...NO_TARGET_SPEC, pauseAfterFirst: true },
    steps: (builder) =>
      builder
        .approve()
        .migrate()
        .check({ ocps: ['hz'] }),
  },
  'taken-back-with-obproxy': {
    proxies: [IN_PROXY_FIRST_ORDER],
    spec: NO_TARGET_SPEC,
    steps: (builder) =>
      completeProxyMoveOut(builder)
        .migrateRest()
        .recheck({ ocps: ['hz'] }),
  },
} as const satisfies Record<string, ExampleScenario | ExampleSteps>;
