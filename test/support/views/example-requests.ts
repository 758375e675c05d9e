/** Requests in every state and size. Each is folded from real events, and gets its status as in production. */

import { CLUSTER_SCOPE } from '../../../src/domain/backup/backup-scope.ts';
import type { StrategyState, StrategyStates } from '../../../src/domain/backup/strategy-state.ts';
import type { ClusterCheck } from '../../../src/domain/cluster/cluster-check.ts';
import type { ClusterSpec } from '../../../src/domain/cluster/cluster-spec.ts';
import type { ProxySpec } from '../../../src/domain/cluster/proxy.ts';
import type { RequestEvent, RequestSpec } from '../../../src/domain/events/events.ts';
import type { Failure } from '../../../src/domain/failure/failure.ts';
import type { FollowUp } from '../../../src/domain/follow-up/follow-up.ts';
import type { MigrationRequest } from '../../../src/domain/request/request.ts';
import type { RequestObservations } from '../../../src/domain/status/observations.ts';
import type { ProblemCode } from '../../../src/domain/status/problem.ts';
import type { Pause, RequestPhase } from '../../../src/domain/status/status.ts';
import type { RequestView } from '../../../src/slack/text/view-context.ts';
import { ADA, buildClusterSpec, EXAMPLE_SPEC, GRACE, PAYMENTS } from '../domain/requests.ts';
import { ExampleBuilder } from './example-builder.ts';
import { createSnapshotView } from './memory-thread.ts';
import { askForMoveOut, buildProxy, seeProxiesGone, seeProxyTakeover } from './proxy-steps.ts';

/** One cluster, a primary with its standby, five clusters, and 50 clusters with 60-character names, half of them Chinese. */
const SIZES = ['single', 'pair', 'batch', 'large'] as const;
/** One of {@link SIZES}. */
export type Size = (typeof SIZES)[number];

function buildCluster(name: string, id: number, type = 'PRIMARY'): ClusterSpec {
  const hostsToDelete = ['a', 'b', 'c'].map((zone, index) => ({
    id: 10 * id + index,
    name: `${name}-${zone}1`,
    address: `10.0.${id}.${index + 1}`,
    zone: `zone${index + 1}`,
    sqlPort: 2881,
    sshPort: 22,
  }));
  return buildClusterSpec({
    id,
    name,
    obClusterId: 1000 + id,
    type,
    obVersion: '4.2.5.3',
    proxyClusters: [],
    hostsToDelete,
  });
}

const toMigrations = (names: readonly string[]) =>
  names.map((name, index) => [buildCluster(name, index + 1)]);
const LONG_NAMES = Array.from({ length: 50 }, (_, index) =>
  `bank-${index + 1}-`.padEnd(60, index % 2 === 0 ? 'x' : '银'),
);

const LAYOUTS: Readonly<Record<Size, { migrations: ClusterSpec[][]; leadCount: number }>> = {
  single: { migrations: toMigrations(['payments']), leadCount: 0 },
  pair: {
    migrations: [[buildCluster('payments-dr', 2, 'STANDBY'), buildCluster('payments', 1)]],
    leadCount: 0,
  },
  batch: { migrations: toMigrations(['ledger', 'loyalty', 'logistics', 'orders', 'payments']), leadCount: 2 },
  large: { migrations: toMigrations(LONG_NAMES), leadCount: 13 },
};

/** Adds the events and observations that bring a new request into an example's state. */
type ExampleSteps = (builder: ExampleBuilder) => ExampleBuilder;

interface ExampleScenario {
  readonly steps: ExampleSteps;
  readonly spec?: Partial<RequestSpec>;
  /** The state needs a queued migration, so a request with only one gets a second. */
  readonly needsQueue?: true;
  /** How each of its OBProxies differs from one that serves all of its clusters and moves first. */
  readonly proxies?: readonly Partial<ProxySpec>[];
  /** The target runs V4.3.5. */
  readonly needsFirstBackup?: true;
}

const WITHOUT_TARGET = { target: undefined };
const buildOtherTaskFailure = (cluster = ''): Failure => ({
  cause: { code: 'other-task-running', ocp: 'hz', cluster },
});
const SEARCH = { id: 90, name: 'search', obClusterId: 1090, reason: buildOtherTaskFailure('search:1090') };
const STRATEGY = { scope: 'points', summary: 'full backup on Sunday at 04:00, with log backup' };
const STILL_IN_SOURCE = { ocps: ['hz'], hasLeft: false };
const BACKUPS_OFF = { backups: { points: { kind: 'unsent' } } } as const;
const BACKUPS_ON = { backups: { points: { kind: 'on' } } } as const;
const FIRST_BACKUP_NEEDED = { ...BACKUPS_ON, needsFirstBackup: true };
const TIMEOUT: Failure = { message: 'The request timed out after 30 seconds.', ocp: 'sh' };
const RUNNING_TASK = {
  name: '',
  status: '',
  state: 'running',
  isRollback: false,
  prohibitRollback: false,
} as const;
const SUBTASK = { id: 7, name: 'Install agent' };

const migrateAll = (builder: ExampleBuilder) => builder.begin().migrateRest();
const startMoveOut = (builder: ExampleBuilder) => builder.begin().start().startTask('move-out');
const startTakeover = (builder: ExampleBuilder) => builder.begin().moveOut().startTask('takeover');
const blockOnOtherTask = (builder: ExampleBuilder) =>
  builder.begin().stall({ reason: 'blocked', failure: { message: 'Another OCP task is running.' } });
const failTask = (
  builder: ExampleBuilder,
  failure: Failure,
  subtask: { name?: string; isOffline?: true } = {},
) =>
  builder.stall({
    reason: 'task-failed',
    failure,
    task: { prohibitRollback: false, subtasks: [{ ...SUBTASK, host: builder.hostNames[2], ...subtask }] },
  });
const failTakeover = (builder: ExampleBuilder) =>
  failTask(startTakeover(builder), { detail: 'No space left on device.' });
const failMoveOut = (builder: ExampleBuilder) =>
  failTask(
    startMoveOut(builder),
    { detail: 'Connection refused.' },
    { name: 'Uninstall agent', isOffline: true },
  );
const rejectTakeover = (builder: ExampleBuilder, failure: Failure) =>
  builder.begin().moveOut().send('takeover').rejectOperation(failure);
const beginRollback = (builder: ExampleBuilder) =>
  failTakeover(builder)
    .chooseRecovery('roll-back')
    .record({ type: 'operation-rolled-back', location: 'none' });
const rollBackTakeover = (builder: ExampleBuilder) =>
  beginRollback(builder)
    .takeOver('source')
    .check({ ocps: ['hz'] })
    .end('rolled-back');
const abortMoveOut = (builder: ExampleBuilder) =>
  failMoveOut(builder)
    .record({ type: 'operation-rolled-back', location: 'source' })
    .check(STILL_IN_SOURCE)
    .record({
      type: 'ended',
      outcome: 'rolled-back',
      reason: { cause: { code: 'move-out-aborted', ocp: 'hz', cluster: builder.clusterKeys[0] ?? '' } },
    });
const handOff = (builder: ExampleBuilder, finding: Partial<ClusterCheck> = { ocps: [] }) =>
  builder.check(finding).end('handed-off');
const cancel = (builder: ExampleBuilder) =>
  builder.request.endedAt === undefined ? builder.cancel(ADA) : builder;
const stallOnHosts = (builder: ExampleBuilder, stall: { isInventoryUnreadable?: true } = {}) =>
  builder
    .begin()
    .moveOut({ deletesHosts: false })
    .stall({ reason: 'hosts-not-deleted', hosts: builder.hostNames.slice(0, 2), ...stall });

function stallOnBackups(builder: ExampleBuilder, states: StrategyStates): ExampleBuilder {
  const [cluster = ''] = builder.begin().moveOut().takeOver().clusterKeys;
  const strategies = Object.keys(states).map((scope) => ({ ...STRATEGY, scope }));
  const missingBackups = Object.entries(states).map(([scope, state]) => ({ cluster, scope, state }));
  return builder
    .record({ type: 'strategies-read', cluster, strategies })
    .stall({ reason: 'backups-failed', missingBackups });
}

function rejectStorage(tenant: string): StrategyState {
  return { kind: 'rejected', reason: `OCP sh reported: The hosts cannot reach /obbackup/${tenant}.` };
}

const withFinding =
  (finding: Partial<ClusterCheck>): ExampleSteps =>
  (builder) =>
    migrateAll(builder.willFind(finding));

/** One scenario per phase. */
export const PHASE_SCENARIOS = {
  'awaiting-approval': (builder) => builder,
  scheduled: {
    spec: { start: { kind: 'at', at: '2026-11-05T01:00:00.000Z' } },
    steps: (builder) => builder.approve().record({ type: 'scheduled', until: '2026-11-05T01:00:00.000Z' }),
  },
  running: startTakeover,
  'needs-attention': failMoveOut,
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
        .record({
          type: 'ended',
          outcome: 'not-migrated',
          reason: buildOtherTaskFailure(builder.clusterKeys[0]),
        })
        .nextMigration()
        .migrateRest(),
  },
  'rolled-back': (builder) => cancel(rollBackFirstMigration(builder)),
  rejected: (builder) =>
    builder.recordLifecycle({ type: 'closed', outcome: 'rejected', reason: 'Not during the sale.' }, GRACE),
  canceled: cancel,
  expired: (builder) => builder.waitMinutes(24 * 60).recordLifecycle({ type: 'closed', outcome: 'expired' }),
} as const satisfies Record<RequestPhase, ExampleScenario | ExampleSteps>;

/** Rolls back the very first migration, so that no cluster reaches the target. */
function rollBackFirstMigration(builder: ExampleBuilder): ExampleBuilder {
  return failTask(builder.approve().moveOut().startTask('takeover'), { detail: 'No space left on device.' })
    .chooseRecovery('roll-back')
    .record({ type: 'operation-rolled-back', location: 'none' })
    .takeOver('source')
    .check({ ocps: ['hz'] })
    .end('rolled-back');
}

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
    return builder.waitMinutes(12 * 60).recordLifecycle({ type: 'paused', downSince });
  },
  'pause-manual-first-backups': (builder) => {
    const pause = { by: 'moveout', at: builder.begin().now, hasManualFirstBackups: true } as const;
    return builder.recordLifecycle({ type: 'upgraded', pauses: [pause], settledFollowUps: [] });
  },
} as const satisfies Record<`pause-${Pause['reason']}`, ExampleScenario | ExampleSteps>;

/** One scenario per problem code. */
export const PROBLEM_SCENARIOS = {
  'problem-preflight-failed': blockOnOtherTask,
  'problem-rejected': (builder) =>
    rejectTakeover(builder, { detail: 'The OceanBase version is not supported.' }),
  'problem-credentials-rejected': (builder) =>
    rejectTakeover(builder, { detail: 'Access denied for user root@sys.', kind: 'wrong-password' }),
  'problem-record-exists': (builder) =>
    rejectTakeover(builder, { detail: 'The cluster already exists.', kind: 'record-exists' }),
  'problem-task-failed': failTakeover,
  'problem-clock-skew': (builder) =>
    failTask(
      startTakeover(builder),
      { detail: 'clockdiff failed.', kind: 'clock-skew' },
      { name: 'Pre check for create host' },
    ),
  'problem-host-check-failed': (builder) =>
    failTask(
      startTakeover(builder),
      { detail: 'Check failed.', kind: 'host-check-failed' },
      { name: 'Pre check for create host' },
    ),
  'problem-host-offline': failMoveOut,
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
    builder.begin().moveOut().waitMinutes(5).stall({ reason: 'unreachable', failure: TIMEOUT }),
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
      .start()
      .moveOut()
      .stall({ reason: 'rejected' })
      .observe({ consoleTask: { ...RUNNING_TASK, id: 4_100, subtasks: [], ocp: 'sh' } }),
  'problem-slow-subtask': (builder) => {
    const id =
      startTakeover(builder).request.migrations.findLast(({ history }) => history.task)?.history.task?.id ??
      0;
    const subtasks = [{ ...SUBTASK, status: 'RUNNING', host: builder.hostNames[0] }];
    return builder.waitMinutes(35).observe({ task: { ...RUNNING_TASK, id, subtasks } });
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

const PROXY_FIRST = { order: 'proxy-first' } as const;
const CLUSTERS_FIRST = { order: 'clusters-first' } as const;
const THREE_PROXIES: Partial<ProxySpec>[] = [
  CLUSTERS_FIRST,
  { ...CLUSTERS_FIRST, name: 'obproxy_web', serves: ['search:1090'] },
  { ...CLUSTERS_FIRST, name: 'obproxy_ocp', serves: ['ocp_meta:1'], metadataClusters: ['ocp_meta:1'] },
];
const awaitProxyMoveOut = (builder: ExampleBuilder) => askForMoveOut(builder.approve());
const moveProxyOut = (builder: ExampleBuilder) => seeProxiesGone(awaitProxyMoveOut(builder));

/** One scenario per follow-up kind. */
export const FOLLOW_UP_SCENARIOS = {
  'follow-up-unmanaged': { steps: migrateAll, spec: WITHOUT_TARGET },
  'follow-up-managed-twice': (builder) => migrateAll(builder).recheck({ ocps: ['hz', 'sh'] }),
  'follow-up-obproxy-takeover': { steps: migrateAll, spec: { hasUnwatchedProxy: true } },
  'follow-up-backups-off': withFinding(BACKUPS_OFF),
  'follow-up-backup-setup': {
    spec: WITHOUT_TARGET,
    steps: (builder) => migrateAll(builder).closeFollowUps({ kind: 'unmanaged' }),
  },
  'follow-up-first-backup': withFinding(FIRST_BACKUP_NEEDED),
  'follow-up-obproxy-requested': { proxies: [PROXY_FIRST], steps: awaitProxyMoveOut },
  'follow-up-obproxy-out': {
    proxies: [PROXY_FIRST],
    steps: (builder) => moveProxyOut(builder).moveOut().startTask('takeover'),
  },
  'follow-up-obproxy-unmanaged': {
    proxies: [PROXY_FIRST],
    steps: (builder) => moveProxyOut(builder).migrateRest(),
  },
  'follow-up-obproxy-mismatch': {
    proxies: [PROXY_FIRST],
    steps: (builder) => seeProxyTakeover(moveProxyOut(builder).migrateRest(), { serverCount: 1 }),
  },
  'follow-up-obproxy-left-behind': { proxies: THREE_PROXIES, steps: migrateAll },
  'follow-up-backup-check': withFinding(BACKUPS_ON),
  'follow-up-backups-unknown': withFinding({ backups: { points: { kind: 'unreadable' } } }),
  'follow-up-location-unknown': { steps: withFinding({ ocps: undefined }), spec: WITHOUT_TARGET },
  'follow-up-hand-off': (builder) => cancel(handOff(failMoveOut(builder), STILL_IN_SOURCE)),
  'follow-up-credential-import': migrateAll,
} as const satisfies Record<`follow-up-${FollowUp['kind']}`, ExampleScenario | ExampleSteps>;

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
  retainedHosts: buildCluster('payments', 1).hostsToDelete.map((host, index) =>
    index === 0 ? { ...host, isOffline: true, deleteIfOnline: true } : host,
  ),
  backups: {
    strategies: [{ ...STRATEGY, scope: 'app' }, { ...STRATEGY, scope: 'web' }, { scope: 'crm' }],
    recreated: ['app', 'web'],
    needsFirstBackup: true,
  },
});
const UNUSUAL_SPEC: Partial<RequestSpec> = {
  migrations: [[UNUSUAL_CLUSTER]],
  approvers: [],
  requiredApprovals: 2,
  exportedInConsole: true,
  keepClusterInfo: true,
  hours: { timezone: 'UTC', offPeak: [{ weekday: 1, from: 1_320, to: 1_800 }] },
};

const OTHER_SCENARIOS = {
  'obproxy-approval': {
    proxies: [...THREE_PROXIES, { name: 'obproxy_crm', serves: ['crm:1091'] }],
    steps: (builder) => builder,
  },
  'canary-with-obproxy': { ...PAUSE_SCENARIOS['pause-canary'], proxies: [CLUSTERS_FIRST] },
  'obproxy-rolled-back': { proxies: [CLUSTERS_FIRST], steps: rollBackTakeover },
  'obproxy-wait-paused': {
    proxies: [PROXY_FIRST],
    steps: (builder) => awaitProxyMoveOut(builder).pause(),
  },
  'obproxy-wait-canceled': { proxies: [PROXY_FIRST], steps: (builder) => cancel(awaitProxyMoveOut(builder)) },
  'obproxy-out-canceled': { proxies: [PROXY_FIRST], steps: (builder) => cancel(moveProxyOut(builder)) },
  'obproxy-out-stalled': {
    proxies: [PROXY_FIRST],
    steps: (builder) => failTask(moveProxyOut(builder).start().startTask('move-out'), {}),
  },
  'obproxy-out-overnight': {
    proxies: [{ serves: ['search:1090'] }],
    steps: (builder) =>
      moveProxyOut(builder)
        .migrateRest()
        .waitMinutes(12 * 60),
  },
  'obproxy-out-unwatched': {
    proxies: [PROXY_FIRST],
    spec: WITHOUT_TARGET,
    steps: (builder) => moveProxyOut(builder).migrateRest().closeFollowUps({ kind: 'unmanaged' }),
  },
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
    spec: { ...WITHOUT_TARGET, pauseAfterFirst: true },
    steps: (builder) => builder.approve().migrate(),
  },
  'routine-follow-ups-in-both-ocps': {
    needsQueue: true,
    steps: (builder) => rollBackTakeover(builder.willFind(BACKUPS_ON)).resume().nextMigration().migrateRest(),
  },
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
      hours: { timezone: 'UTC', offPeak: [{ weekday: 1, from: 1_320, to: 1_360 }] },
    },
    steps: (builder) =>
      builder
        .approve()
        .migrate()
        .nextMigration()
        .record({ type: 'scheduled', until: '2026-11-02T22:00:00.000Z' }),
  },
  'two-blocked': {
    needsQueue: true,
    steps: (builder) =>
      blockOnOtherTask(builder).nextMigration().stall({ reason: 'unreachable', failure: TIMEOUT }),
  },
  'hosts-retained': {
    spec: WITHOUT_TARGET,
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
    failMoveOut(builder).record({
      type: 'recovery-chosen',
      action: 'skip',
      skip: [7],
      locations: {},
      clusters: builder.clusterKeys,
    }),
  'last-move-out-rejected': (builder) =>
    (builder.clusterKeys.length > 1 ? startMoveOut(builder).completeTask() : builder.begin().start())
      .send('move-out', { cluster: `${builder.clusterKeys.at(-1)}` })
      .record({ type: 'operation-rejected', failure: {} }),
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
  'obproxy-still-listed': {
    steps: (builder) => builder.approve().migrate(),
    spec: { hasUnwatchedProxy: true, migrations: [[buildClusterSpec({ proxyClusters: ['obproxy_pay'] })]] },
  },
  'paused-before-canary': {
    needsQueue: true,
    spec: { pauseAfterFirst: true },
    steps: (builder) => builder.approve().stall({ reason: 'blocked' }).recordLifecycle({ type: 'paused' }),
  },
  'stalled-with-pause-requested': (builder) => failTakeover(builder).pause(),
  'canceled-after-approval': (builder) => cancel(builder.approve()),
  'expired-after-approval': (builder) =>
    builder.approve().recordLifecycle({ type: 'closed', outcome: 'expired' }),
  'ssh-credential-rejected': (builder) => rejectTakeover(builder, { kind: 'wrong-ssh-credential' }),
  'proxyro-password-rejected': (builder) => rejectTakeover(builder, { kind: 'wrong-proxyro-password' }),
  'source-emptied': stallOnEmptySource,
  'source-emptied-without-target': { spec: WITHOUT_TARGET, steps: stallOnEmptySource },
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
  'awaiting-second-approval': {
    spec: { requiredApprovals: 2, approvers: [GRACE, 'U0LINUS'], excluded: [SEARCH], pauseAfterFirst: true },
    steps: (builder) => builder.approve().recordLifecycle({ type: 'reminded' }),
  },
  'awaiting-approval-without-target': { spec: WITHOUT_TARGET, steps: (builder) => builder },
  'rolling-back': (builder) => beginRollback(builder).startTask('takeover', { ocp: 'source' }),
  'running-with-pause-requested': {
    needsQueue: true,
    steps: (builder) => startTakeover(builder).pause(),
  },
  'running-after-cancel': { needsQueue: true, steps: (builder) => cancel(startTakeover(builder)) },
  'running-with-blocked': {
    needsQueue: true,
    steps: (builder) => blockOnOtherTask(builder).nextMigration().start().startTask('move-out'),
  },
  'brief-outage': (builder) =>
    startTakeover(builder).observe({
      delay: { failure: TIMEOUT, since: builder.now, isStorage: false, isLasting: true },
    }),
  'brief-outage-before-start': (builder) =>
    builder.begin().observe({ delay: { failure: TIMEOUT, since: builder.now, isLasting: true } }),
  'blocked-by-password': (builder) =>
    builder.begin().stall({
      reason: 'blocked',
      failure: { detail: 'Access denied.', kind: 'wrong-password', ocp: 'sh' },
    }),
  'source-down-during-move-out': (builder) =>
    startMoveOut(builder).stall({ reason: 'unreachable', failure: { ...TIMEOUT, ocp: 'hz' } }),
  'paused-after-hand-off': {
    needsQueue: true,
    steps: (builder) => handOff(failTakeover(builder)),
  },
  'all-failed-with-long-errors': (builder) => {
    builder.approve();
    while (builder.clusters.length > 0)
      builder
        .record({ type: 'ended', outcome: 'not-migrated', reason: { detail: '集群状态异常。'.repeat(30) } })
        .nextMigration();
    return builder;
  },
  'target-down-after-failed-takeover': (builder) =>
    failTakeover(builder).observe({ inconclusiveOcps: ['sh'] }),
  'target-down-with-old-record': (builder) =>
    rejectTakeover(builder, { kind: 'record-exists' }).observe({ inconclusiveOcps: ['sh'] }),
  'stalled-after-hand-off': {
    needsQueue: true,
    steps: (builder) =>
      failTask(handOff(failTakeover(builder)).resume().nextMigration().start().startTask('move-out'), {}),
  },
  'failed-again': (builder) =>
    failTask(failTakeover(builder).chooseRecovery('retry').record({ type: 'task-recovery-sent' }), {
      detail: 'No space left on device.',
    }),
  'rollback-failed-without-target': {
    spec: WITHOUT_TARGET,
    steps: (builder) =>
      failTask(
        failMoveOut(builder).chooseRecovery('roll-back').record({ type: 'task-recovery-sent' }),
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
      failTask(
        builder.willFind(BACKUPS_OFF).begin().migrate().nextMigration().start().startTask('move-out'),
        { detail: 'Connection refused.' },
        { isOffline: true },
      ),
  },
  // The second stall is more urgent, but the buttons act on the migration that Moveout has started.
  'two-stalled': {
    needsQueue: true,
    steps: (builder) =>
      failMoveOut(builder)
        .nextMigration()
        .stall({ reason: 'moved-externally', locations: builder.locateAll('none') }),
  },
  'awaiting-approval-with-first-backups': { needsFirstBackup: true, steps: (builder) => builder },
  'move-out-aborted': abortMoveOut,
  'handed-off': (builder) => cancel(handOff(failTakeover(builder))),
  'handed-off-and-taken-over': (builder) =>
    cancel(handOff(failTakeover(builder)))
      .waitMinutes(30)
      .recheck(BACKUPS_OFF),
  'completed-with-follow-ups': {
    spec: { excluded: [SEARCH] },
    steps: (builder) =>
      builder
        .approve()
        .willFind(BACKUPS_OFF)
        .migrate()
        .nextMigration()
        .willFind(FIRST_BACKUP_NEEDED)
        .migrateRest(),
  },
  'old-record-identified': (builder) =>
    rejectTakeover(builder, {
      kind: 'record-exists',
      cause: {
        code: 'stale-record',
        ocp: 'sh',
        cluster: 'payments:1001',
        status: 'taking-over',
        proxies: [],
      },
    }),
  'preflight-failed-after-console-move': (builder) =>
    builder
      .begin()
      .stall({ reason: 'moved-externally', locations: { [builder.clusterKeys[0] ?? '']: 'none' } })
      .chooseRecovery('retry')
      .stall({ reason: 'blocked', failure: buildOtherTaskFailure(builder.clusterKeys.at(-1)) }),
  'strategies-not-recreated': (builder) =>
    builder
      .begin()
      .moveOut()
      .takeOver()
      .record({
        type: 'strategies-read',
        cluster: `${builder.clusterKeys[0]}`,
        strategies: [{ scope: 'crm' }, STRATEGY],
      })
      .check({
        backups: { crm: { kind: 'unreadable' }, points: { kind: 'manual', obstacle: 'storage-key-missing' } },
      })
      .end('migrated'),
  'unmanaged-later': (builder) => migrateAll(builder).waitMinutes(60).recheck({ ocps: [] }),
  'closed-with-backups-off': (builder) =>
    migrateAll(builder.willFind(BACKUPS_OFF)).closeFollowUps({ reason: 'Test data <only>.' }),
  'closed-without-target': {
    spec: WITHOUT_TARGET,
    steps: (builder) => migrateAll(builder).waitMinutes(30).closeFollowUps(),
  },
} as const satisfies Record<string, ExampleScenario | ExampleSteps>;

const SCENARIOS = {
  ...PHASE_SCENARIOS,
  ...PAUSE_SCENARIOS,
  ...PROBLEM_SCENARIOS,
  ...FOLLOW_UP_SCENARIOS,
  ...OTHER_SCENARIOS,
};

/** The name of a state that the gallery shows. */
export type ExampleName = keyof typeof SCENARIOS;

/** A request in one state and size. */
export interface ExampleRequest {
  readonly name: ExampleName;
  readonly size: Size;
  /** The name and the size, for use as a sample's name. */
  readonly title: string;
  readonly events: readonly RequestEvent[];
  readonly request: MigrationRequest;
  readonly observations: RequestObservations;
  readonly view: RequestView;
}

/** Builds a request in the named state. `overrides` changes what was requested. */
export function buildExample(
  name: ExampleName,
  size: Size = 'single',
  overrides: Partial<RequestSpec> = {},
): ExampleRequest {
  const entry = SCENARIOS[name];
  const scenario: ExampleScenario = 'steps' in entry ? entry : { steps: entry };
  const layout = LAYOUTS[size];
  const queue = scenario.needsQueue && layout.migrations.length === 1 ? [[buildCluster('orders', 3)]] : [];
  const { target } = { ...EXAMPLE_SPEC, ...scenario.spec, ...overrides };
  const backups = {
    strategies: [STRATEGY],
    recreated: target === undefined ? [] : [STRATEGY.scope],
    needsFirstBackup: scenario.needsFirstBackup,
  };
  const migrations = [...layout.migrations, ...queue].map((clusters) =>
    clusters.map((cluster) => ({ ...cluster, backups })),
  );
  const spec = {
    ...EXAMPLE_SPEC,
    reason: 'Change 4812: retire OCP hz',
    migrations,
    proxies: scenario.proxies?.map((proxy) => buildProxy(migrations, proxy)),
    ...scenario.spec,
    ...overrides,
  };
  const builder = scenario.steps(new ExampleBuilder(spec, layout.leadCount));
  const { events, request, observations } = builder;
  const view = createSnapshotView(request, builder);
  return { name, size, title: `${name} (${size})`, events, request, observations, view };
}

const examples: Record<string, ExampleRequest> = {};

/** Lists every state in the given sizes, by default in all of them. */
export function listExamples(sizes: readonly Size[] = SIZES): ExampleRequest[] {
  return (Object.keys(SCENARIOS) as ExampleName[]).flatMap((name) =>
    sizes.map((size) => (examples[`${name} ${size}`] ??= buildExample(name, size))),
  );
}
