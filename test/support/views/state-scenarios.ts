import type { FollowUp } from '../../../src/domain/follow-up/follow-up.ts';
import type { Pause } from '../../../src/domain/request/request.ts';
import type { ProblemCode } from '../../../src/domain/status/problem.ts';
import type { RequestPhase } from '../../../src/domain/status/status.ts';
import { buildTask } from '../domain/clusters.ts';
import { GRACE } from '../domain/requests.ts';
import {
  AGENT_SUBTASK,
  BACKUPS_OFF,
  BACKUPS_ON,
  blockOnOtherTask,
  buildOtherTaskFailure,
  cancelIfOpen,
  type ExampleScenario,
  type ExampleSteps,
  FIRST_BACKUP_NEEDED,
  failClockCheck,
  failMoveOutTask,
  failSubtask,
  failTakeoverTask,
  handOffMigration,
  migrateAll,
  NO_TARGET_SPEC,
  observeRunningTask,
  rejectStorage,
  rejectTakeover,
  rollBackFirstMigration,
  rollBackTakeover,
  STILL_IN_SOURCE,
  stallOnBackups,
  stallOnHosts,
  startMoveOut,
  startTakeover,
  TARGET_TIMEOUT,
  THREE_PROXIES,
  withFinding,
} from './example-steps.ts';

/** One scenario per phase. */
export const PHASE_SCENARIOS = {
  'awaiting-approval': (builder) => builder,
  scheduled: {
    spec: { start: { kind: 'at', at: '2026-11-05T01:00:00.000Z' } },
    steps: (builder) => builder.approve().record({ type: 'scheduled', until: '2026-11-05T01:00:00.000Z' }),
  },
  running: startTakeover,
  'needs-attention': failMoveOutTask,
  paused: {
    needsQueue: true,
    steps: (builder) => startMoveOut(builder).pause().completeTask().takeOver().check().end('migrated'),
  },
  completed: (builder) => migrateAll(builder).closeFollowUps(),
  incomplete: {
    needsQueue: true,
    steps: (builder) =>
      blockOnOtherTask(builder)
        .waitMinutes(120)
        .end('not-migrated', buildOtherTaskFailure(builder.clusterKeys[0]))
        .nextMigration()
        .migrateRest(),
  },
  'rolled-back': (builder) => cancelIfOpen(rollBackFirstMigration(builder)),
  rejected: (builder) =>
    builder.recordLifecycle(
      { type: 'terminated', outcome: 'rejected', reason: 'Not during the sale.' },
      GRACE,
    ),
  canceled: cancelIfOpen,
  expired: (builder) =>
    builder.waitMinutes(24 * 60).recordLifecycle({ type: 'terminated', outcome: 'expired' }),
} as const satisfies Record<RequestPhase, ExampleScenario | ExampleSteps>;

/** One scenario per pause reason. */
export const PAUSE_SCENARIOS = {
  'pause-operator': PHASE_SCENARIOS.paused,
  'pause-canary': {
    needsQueue: true,
    spec: { pauseAfterFirst: true },
    steps: (builder) => builder.willFind(BACKUPS_ON).approve().migrate(),
  },
  'pause-after-failure': { needsQueue: true, steps: rollBackTakeover },
  'pause-unapproved-result': {
    needsQueue: true,
    steps: (builder) => builder.approve().migrate().recheck(BACKUPS_OFF),
  },
  'pause-downtime': (builder) => {
    const downSince = builder.begin().now;
    return builder.waitMinutes(12 * 60).pauseAfterDowntime(downSince);
  },
} as const satisfies Record<`pause-${Pause['reason']}`, ExampleScenario | ExampleSteps>;

/** One scenario per problem code. */
export const PROBLEM_SCENARIOS = {
  'problem-preflight-failed': blockOnOtherTask,
  'problem-request-outdated': (builder) =>
    builder.begin().stall({
      reason: 'blocked',
      failure: { cause: { code: 'hosts-added', cluster: 'payments:1001', hosts: ['payments-d1'] } },
    }),
  'problem-rejected': (builder) =>
    rejectTakeover(builder, { detail: 'The OceanBase version is not supported.' }),
  'problem-credentials-rejected': (builder) =>
    rejectTakeover(builder, { detail: 'Access denied for user root@sys.', kind: 'wrong-password' }),
  'problem-record-exists': (builder) =>
    rejectTakeover(builder, { detail: 'The cluster already exists.', kind: 'record-exists' }),
  'problem-task-failed': failTakeoverTask,
  'problem-clock-skew': failClockCheck,
  'problem-host-check-failed': (builder) =>
    failSubtask(
      startTakeover(builder),
      { detail: 'Check failed.', kind: 'host-check-failed' },
      { name: 'Pre check for create host' },
    ),
  'problem-host-offline': failMoveOutTask,
  'problem-task-rolled-back': (builder) =>
    startTakeover(builder).record({ type: 'operation-rolled-back', location: 'none' }),
  'problem-outcome-unknown': (builder) =>
    builder.begin().start().send('move-out').stall({ reason: 'outcome-unknown' }),
  'problem-listing-mismatch': (builder) =>
    startTakeover(builder)
      .record({ type: 'operation-succeeded' })
      .stall({ reason: 'listing-mismatch' })
      .observe({ locations: builder.locateAll('none') }),
  'problem-ocp-unreachable': (builder) =>
    builder.begin().moveOut().waitMinutes(5).stall({ reason: 'unreachable', failure: TARGET_TIMEOUT }),
  'problem-non-ocp-failure': (builder) =>
    builder.begin().stall({
      reason: 'unreachable',
      failure: { message: 'Slack did not accept the credential file.', origin: 'slack' },
    }),
  'problem-hosts-not-deleted': (builder) => stallOnHosts(builder),
  'problem-hosts-unreadable': (builder) => stallOnHosts(builder, { isInventoryUnreadable: true }),
  'problem-backups-failed': (builder) => stallOnBackups(builder, { pay: rejectStorage('pay') }),
  'problem-managed-twice': (builder) =>
    startTakeover(builder).stall({ reason: 'managed-twice', locations: builder.locateAll('both') }),
  // Of a pair, only the primary is in the third OCP, and the standby is unmanaged.
  'problem-managed-by-other-ocp': (builder) => {
    const primary = builder.begin().moveOut().clusterKeys.at(-1) ?? '';
    const locations = { ...builder.locateAll('none'), [primary]: 'other' } as const;
    return builder
      .stall({ reason: 'moved-externally', locations })
      .observe({ locations, thirdOcps: { [primary]: 'bj' } });
  },
  'problem-moved-externally': (builder) =>
    builder
      .begin()
      .start()
      .stall({ reason: 'moved-externally', locations: builder.locateAll('none') }),
  'problem-ocp-inconclusive': (builder) =>
    startTakeover(builder).stall({
      reason: 'unreachable',
      failure: { cause: { code: 'empty-lists', ocp: 'sh' }, ocp: 'sh' },
    }),
  'problem-console-task': (builder) =>
    builder
      .begin()
      .moveOut()
      .stall({ reason: 'rejected' })
      .observe({ consoleTask: { ...buildTask(4_100, 'running'), ocp: 'sh' } }),
  'problem-slow-subtask': (builder) => {
    startTakeover(builder).waitMinutes(35);
    const subtasks = [{ ...AGENT_SUBTASK, status: 'RUNNING', host: builder.hostNames[0] }];
    return observeRunningTask(builder, subtasks);
  },
  'problem-no-progress': (builder) => {
    const watchedSince = startMoveOut(builder).now;
    return builder.waitMinutes(3).observe({
      watchedSince,
      delay: {
        failure: { message: 'OCP hz did not respond in time.', ocp: 'hz' },
        since: watchedSince,
        isLasting: true,
      },
      inconclusiveOcps: ['hz'],
    });
  },
  'problem-storage-failed': (builder) => {
    const failure = { message: 'The disk is full.', origin: 'moveout' } as const;
    return startMoveOut(builder).observe({
      delay: { failure, since: builder.now, isStorage: true, isLasting: true },
    });
  },
  'problem-internal-error': (builder) => startMoveOut(builder).observeRequest({ hasInternalError: true }),
} as const satisfies Record<`problem-${ProblemCode}`, ExampleScenario | ExampleSteps>;

/** One scenario per follow-up kind. */
export const FOLLOW_UP_SCENARIOS = {
  'follow-up-unmanaged': { steps: migrateAll, spec: NO_TARGET_SPEC },
  'follow-up-managed-twice': (builder) => migrateAll(builder).recheck({ ocps: ['hz', 'sh'] }),
  'follow-up-backups-off': withFinding(BACKUPS_OFF),
  'follow-up-backup-setup': {
    spec: NO_TARGET_SPEC,
    steps: (builder) => migrateAll(builder).closeFollowUps({ kind: 'unmanaged' }),
  },
  'follow-up-first-backup': withFinding(FIRST_BACKUP_NEEDED),
  'follow-up-obproxy-move': { proxies: THREE_PROXIES, steps: migrateAll },
  'follow-up-backup-check': withFinding(BACKUPS_ON),
  'follow-up-backups-unknown': withFinding({ backups: { points: { kind: 'unreadable' } } }),
  'follow-up-location-unknown': { steps: withFinding({ ocps: undefined }), spec: NO_TARGET_SPEC },
  'follow-up-hand-off': (builder) =>
    cancelIfOpen(handOffMigration(failMoveOutTask(builder), STILL_IN_SOURCE)),
  'follow-up-credential-import': migrateAll,
} as const satisfies Record<`follow-up-${FollowUp['kind']}`, ExampleScenario | ExampleSteps>;
