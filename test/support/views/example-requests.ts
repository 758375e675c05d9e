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
import { Story } from '../domain/request-builder.ts';
import { ADA, buildClusterSpec, EXAMPLE_SPEC, GRACE, PAYMENTS } from '../domain/requests.ts';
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

type Tell = (story: Story) => Story;

interface CardScenario {
  readonly tell: Tell;
  readonly spec?: Partial<RequestSpec>;
  /** The state needs a queued migration, so a request with only one gets a second. */
  readonly needsQueue?: true;
  /** How each of its OBProxies differs from one that serves all of its clusters and moves first. */
  readonly proxies?: readonly Partial<ProxySpec>[];
  /** The target runs V4.3.5. */
  readonly needsFirstBackup?: true;
}

const NO_TARGET = { target: undefined };
const otherTask = (cluster = ''): Failure => ({ cause: { code: 'other-task-running', ocp: 'hz', cluster } });
const SEARCH = { id: 90, name: 'search', obClusterId: 1090, reason: otherTask('search:1090') };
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

const migrated = (story: Story) => story.begin().migrateRest();
const movingOut = (story: Story) => story.begin().start().run('move-out');
const takingOver = (story: Story) => story.begin().moveOut().run('takeover');
const blocked = (story: Story) =>
  story.begin().stall({ reason: 'blocked', failure: { message: 'Another OCP task is running.' } });
const failTask = (story: Story, failure: Failure, subtask: { name?: string; isOffline?: true } = {}) =>
  story.stall({
    reason: 'task-failed',
    failure,
    task: { prohibitRollback: false, subtasks: [{ ...SUBTASK, host: story.hosts[2], ...subtask }] },
  });
const failedTakeover = (story: Story) => failTask(takingOver(story), { detail: 'No space left on device.' });
const failedMoveOut = (story: Story) =>
  failTask(movingOut(story), { detail: 'Connection refused.' }, { name: 'Uninstall agent', isOffline: true });
const rejectTakeover = (story: Story, failure: Failure) =>
  story.begin().moveOut().send('takeover').record({ type: 'operation-rejected', failure });
const returning = (story: Story) =>
  failedTakeover(story).choose('roll-back').record({ type: 'operation-rolled-back', location: 'none' });
const rolledBack = (story: Story) =>
  returning(story)
    .takeOver('source')
    .check({ ocps: ['hz'] })
    .record({ type: 'ended', outcome: 'rolled-back' });
const abortMoveOut = (story: Story) =>
  failedMoveOut(story)
    .record({ type: 'operation-rolled-back', location: 'source' })
    .check(STILL_IN_SOURCE)
    .record({
      type: 'ended',
      outcome: 'rolled-back',
      reason: { cause: { code: 'move-out-aborted', ocp: 'hz', cluster: story.keys[0] ?? '' } },
    });
const handOff = (story: Story, finding: Partial<ClusterCheck> = { ocps: [] }) =>
  story.check(finding).record({ type: 'ended', outcome: 'handed-off' }, GRACE);
const cancel = (story: Story) =>
  story.request.endedAt === undefined ? story.add({ type: 'closed', outcome: 'canceled' }, ADA) : story;
const stallOnHosts = (story: Story, stall: { isInventoryUnreadable?: true } = {}) =>
  story
    .begin()
    .moveOut({ deletesHosts: false })
    .stall({ reason: 'hosts-not-deleted', hosts: story.hosts.slice(0, 2), ...stall });

function stallOnBackups(story: Story, states: StrategyStates): Story {
  const [cluster = ''] = story.begin().moveOut().takeOver().keys;
  const strategies = Object.keys(states).map((scope) => ({ ...STRATEGY, scope }));
  const missingBackups = Object.entries(states).map(([scope, state]) => ({ cluster, scope, state }));
  return story
    .record({ type: 'strategies-read', cluster, strategies })
    .stall({ reason: 'backups-failed', missingBackups });
}

function rejectStorage(tenant: string): StrategyState {
  return { kind: 'rejected', reason: `OCP sh reported: The hosts cannot reach /obbackup/${tenant}.` };
}

const withFinding =
  (finding: Partial<ClusterCheck>): Tell =>
  (story) =>
    migrated(story.willFind(finding));

/** One scenario per phase. */
export const PHASE_SCENARIOS = {
  'awaiting-approval': (story) => story,
  scheduled: {
    spec: { start: { kind: 'at', at: '2026-11-05T01:00:00.000Z' } },
    tell: (story) => story.approve().record({ type: 'scheduled', until: '2026-11-05T01:00:00.000Z' }),
  },
  running: takingOver,
  'needs-attention': failedMoveOut,
  paused: {
    needsQueue: true,
    tell: (story) =>
      movingOut(story)
        .add({ type: 'paused' })
        .confirm()
        .takeOver()
        .check()
        .record({ type: 'ended', outcome: 'migrated' }),
  },
  completed: (story) => migrated(story).closeFollowUps(),
  incomplete: {
    needsQueue: true,
    tell: (story) =>
      blocked(story)
        .wait(120)
        .record({ type: 'ended', outcome: 'not-migrated', reason: otherTask(story.keys[0]) })
        .next()
        .migrateRest(),
  },
  'rolled-back': (story) => cancel(failedTakeoverFirst(story)),
  rejected: (story) => story.add({ type: 'closed', outcome: 'rejected', reason: 'Not during the sale.' }),
  canceled: cancel,
  expired: (story) => story.wait(24 * 60).add({ type: 'closed', outcome: 'expired' }, 'moveout'),
} as const satisfies Record<RequestPhase, CardScenario | Tell>;

/** Rolls back the very first migration, so that no cluster reaches the target. */
function failedTakeoverFirst(story: Story): Story {
  return failTask(story.approve().moveOut().run('takeover'), { detail: 'No space left on device.' })
    .choose('roll-back')
    .record({ type: 'operation-rolled-back', location: 'none' })
    .takeOver('source')
    .check({ ocps: ['hz'] })
    .record({ type: 'ended', outcome: 'rolled-back' });
}

/** One scenario per pause reason. */
export const PAUSE_SCENARIOS = {
  'pause-operator': PHASE_SCENARIOS.paused,
  'pause-canary': {
    needsQueue: true,
    spec: { pauseAfterFirst: true },
    tell: (story) => story.willFind(BACKUPS_ON).approve().migrate(),
  },
  'pause-after-failure': { needsQueue: true, tell: rolledBack },
  'pause-unapproved-result': {
    needsQueue: true,
    tell: (story) => story.approve().migrate().recheck(BACKUPS_OFF),
  },
  'pause-downtime': (story) => {
    const downSince = story.begin().now;
    return story.wait(12 * 60).add({ type: 'paused', downSince }, 'moveout');
  },
  'pause-manual-first-backups': (story) => {
    const pause = { by: 'moveout', at: story.begin().now, hasManualFirstBackups: true } as const;
    return story.add({ type: 'upgraded', pauses: [pause], settledFollowUps: [] }, 'moveout');
  },
} as const satisfies Record<`pause-${Pause['reason']}`, CardScenario | Tell>;

/** One scenario per problem code. */
export const PROBLEM_SCENARIOS = {
  'problem-preflight-failed': blocked,
  'problem-rejected': (story) => rejectTakeover(story, { detail: 'The OceanBase version is not supported.' }),
  'problem-credentials-rejected': (story) =>
    rejectTakeover(story, { detail: 'Access denied for user root@sys.', kind: 'wrong-password' }),
  'problem-record-exists': (story) =>
    rejectTakeover(story, { detail: 'The cluster already exists.', kind: 'record-exists' }),
  'problem-task-failed': failedTakeover,
  'problem-clock-skew': (story) =>
    failTask(
      takingOver(story),
      { detail: 'clockdiff failed.', kind: 'clock-skew' },
      { name: 'Pre check for create host' },
    ),
  'problem-host-check-failed': (story) =>
    failTask(
      takingOver(story),
      { detail: 'Check failed.', kind: 'host-check-failed' },
      { name: 'Pre check for create host' },
    ),
  'problem-host-offline': failedMoveOut,
  'problem-task-rolled-back': (story) =>
    takingOver(story).record({ type: 'operation-rolled-back', location: 'none' }),
  'problem-outcome-unknown': (story) =>
    story.begin().start().send('move-out').stall({ reason: 'outcome-unknown' }),
  'problem-listing-mismatch': (story) =>
    takingOver(story)
      .record({ type: 'operation-succeeded' })
      .stall({ reason: 'listing-mismatch' })
      .observe({ locations: story.locate('none') }),
  'problem-ocp-unreachable': (story) =>
    story.begin().moveOut().wait(5).stall({ reason: 'unreachable', failure: TIMEOUT }),
  'problem-non-ocp-failure': (story) =>
    story.begin().stall({
      reason: 'unreachable',
      failure: { message: 'Slack did not accept the credential file.', origin: 'slack' },
    }),
  'problem-hosts-not-deleted': (story) => stallOnHosts(story),
  'problem-hosts-unreadable': (story) => stallOnHosts(story, { isInventoryUnreadable: true }),
  'problem-backups-failed': (story) => stallOnBackups(story, { pay: rejectStorage('pay') }),
  'problem-managed-twice': (story) =>
    takingOver(story).stall({ reason: 'managed-twice', locations: story.locate('both') }),
  // Of a pair, only the primary is in the third OCP, and the standby is unmanaged.
  'problem-managed-by-other-ocp': (story) => {
    const primary = story.begin().moveOut().keys.at(-1) ?? '';
    const locations = { ...story.locate('none'), [primary]: 'other' } as const;
    return story
      .stall({ reason: 'moved-externally', locations })
      .observe({ locations, thirdOcps: { [primary]: 'bj' } });
  },
  'problem-moved-externally': (story) =>
    story
      .begin()
      .start()
      .stall({ reason: 'moved-externally', locations: story.locate('none') }),
  'problem-ocp-inconclusive': (story) =>
    takingOver(story).stall({
      reason: 'unreachable',
      failure: { cause: { code: 'empty-lists', ocp: 'sh' }, ocp: 'sh' },
    }),
  'problem-console-task': (story) =>
    story
      .begin()
      .start()
      .moveOut()
      .stall({ reason: 'rejected' })
      .observe({ consoleTask: { ...RUNNING_TASK, id: 4_100, subtasks: [], ocp: 'sh' } }),
  'problem-slow-subtask': (story) => {
    const id =
      takingOver(story).request.migrations.findLast(({ history }) => history.task)?.history.task?.id ?? 0;
    const subtasks = [{ ...SUBTASK, status: 'RUNNING', host: story.hosts[0] }];
    return story.wait(35).observe({ task: { ...RUNNING_TASK, id, subtasks } });
  },
  'problem-no-progress': (story) => {
    const watchedSince = movingOut(story).now;
    return story.wait(3).observe({
      watchedSince,
      delay: {
        failure: { message: 'OCP hz did not respond in time.', ocp: 'hz' },
        since: watchedSince,
        isLasting: true,
      },
      inconclusiveOcps: ['hz'],
    });
  },
  'problem-storage-failed': (story) => {
    const failure = { message: 'The disk is full.', origin: 'moveout' } as const;
    return movingOut(story).observe({
      delay: { failure, since: story.now, isStorage: true, isLasting: true },
    });
  },
  'problem-internal-error': (story) => movingOut(story).observeRequest({ hasInternalError: true }),
} as const satisfies Record<`problem-${ProblemCode}`, CardScenario | Tell>;

const PROXY_FIRST = { order: 'proxy-first' } as const;
const CLUSTERS_FIRST = { order: 'clusters-first' } as const;
const THREE_PROXIES: Partial<ProxySpec>[] = [
  CLUSTERS_FIRST,
  { ...CLUSTERS_FIRST, name: 'obproxy_web', serves: ['search:1090'] },
  { ...CLUSTERS_FIRST, name: 'obproxy_ocp', serves: ['ocp_meta:1'], metadataClusters: ['ocp_meta:1'] },
];
const proxyAwaited = (story: Story) => askForMoveOut(story.approve());
const proxyOut = (story: Story) => seeProxiesGone(proxyAwaited(story));

/** One scenario per follow-up kind. */
export const FOLLOW_UP_SCENARIOS = {
  'follow-up-unmanaged': { tell: migrated, spec: NO_TARGET },
  'follow-up-managed-twice': (story) => migrated(story).recheck({ ocps: ['hz', 'sh'] }),
  'follow-up-obproxy-takeover': { tell: migrated, spec: { hasUnwatchedProxy: true } },
  'follow-up-backups-off': withFinding(BACKUPS_OFF),
  'follow-up-backup-setup': {
    spec: NO_TARGET,
    tell: (story) => migrated(story).closeFollowUps('', 'unmanaged'),
  },
  'follow-up-first-backup': withFinding(FIRST_BACKUP_NEEDED),
  'follow-up-obproxy-requested': { proxies: [PROXY_FIRST], tell: proxyAwaited },
  'follow-up-obproxy-out': {
    proxies: [PROXY_FIRST],
    tell: (story) => proxyOut(story).moveOut().run('takeover'),
  },
  'follow-up-obproxy-unmanaged': { proxies: [PROXY_FIRST], tell: (story) => proxyOut(story).migrateRest() },
  'follow-up-obproxy-mismatch': {
    proxies: [PROXY_FIRST],
    tell: (story) => seeProxyTakeover(proxyOut(story).migrateRest(), 1),
  },
  'follow-up-obproxy-left-behind': { proxies: THREE_PROXIES, tell: migrated },
  'follow-up-backup-check': withFinding(BACKUPS_ON),
  'follow-up-backups-unknown': withFinding({ backups: { points: { kind: 'unreadable' } } }),
  'follow-up-location-unknown': { tell: withFinding({ ocps: undefined }), spec: NO_TARGET },
  'follow-up-hand-off': (story) => cancel(handOff(failedMoveOut(story), STILL_IN_SOURCE)),
  'follow-up-credential-import': migrated,
} as const satisfies Record<`follow-up-${FollowUp['kind']}`, CardScenario | Tell>;

const sourceEmptied = (story: Story) =>
  story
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
    tell: (story) => story,
  },
  'canary-with-obproxy': { ...PAUSE_SCENARIOS['pause-canary'], proxies: [CLUSTERS_FIRST] },
  'obproxy-rolled-back': { proxies: [CLUSTERS_FIRST], tell: rolledBack },
  'obproxy-wait-paused': {
    proxies: [PROXY_FIRST],
    tell: (story) => proxyAwaited(story).add({ type: 'paused' }),
  },
  'obproxy-wait-canceled': { proxies: [PROXY_FIRST], tell: (story) => cancel(proxyAwaited(story)) },
  'obproxy-out-canceled': { proxies: [PROXY_FIRST], tell: (story) => cancel(proxyOut(story)) },
  'obproxy-out-stalled': {
    proxies: [PROXY_FIRST],
    tell: (story) => failTask(proxyOut(story).start().run('move-out'), {}),
  },
  'obproxy-out-overnight': {
    proxies: [{ serves: ['search:1090'] }],
    tell: (story) =>
      proxyOut(story)
        .migrateRest()
        .wait(12 * 60),
  },
  'obproxy-out-unwatched': {
    proxies: [PROXY_FIRST],
    spec: NO_TARGET,
    tell: (story) => proxyOut(story).migrateRest().closeFollowUps('', 'unmanaged'),
  },
  'backups-task-running': (story) => stallOnBackups(story, { pay: { kind: 'task-running', taskId: 77 } }),
  'backups-task-failed': (story) =>
    stallOnBackups(story, { pay: { kind: 'task-failed', taskId: 77, isListed: true } }),
  'backups-task-left-nothing': (story) =>
    stallOnBackups(story, { pay: { kind: 'task-failed', taskId: 77, isListed: false } }),
  'backups-task-failed-and-accepted': withFinding({
    backups: { points: { kind: 'task-failed', taskId: 77, isListed: true } },
  }),
  'backups-paused': (story) => stallOnBackups(story, { pay: { kind: 'paused' } }),
  'backups-unreadable': (story) => stallOnBackups(story, { pay: { kind: 'unreadable' } }),
  'backups-no-response': (story) => stallOnBackups(story, { pay: { kind: 'no-response' } }),
  'backups-need-console': (story) =>
    stallOnBackups(story, {
      pay: { kind: 'manual', obstacle: 'storage-key-missing' },
      [CLUSTER_SCOPE]: { kind: 'unsent' },
    }),
  'backups-with-many-reasons': (story) =>
    stallOnBackups(story, {
      pay: rejectStorage('pay'),
      web: { kind: 'not-ready' },
      app: { kind: 'unlisted' },
      crm: rejectStorage('crm'),
      [CLUSTER_SCOPE]: { kind: 'held-back' },
    }),
  'canary-without-schedules': {
    ...PAUSE_SCENARIOS['pause-canary'],
    tell: (story) =>
      story
        .willFind({ backups: { points: { kind: 'paused-as-before' } } })
        .approve()
        .migrate(),
  },
  'canary-without-target': {
    needsQueue: true,
    spec: { ...NO_TARGET, pauseAfterFirst: true },
    tell: (story) => story.approve().migrate(),
  },
  'routine-follow-ups-in-both-ocps': {
    needsQueue: true,
    tell: (story) => rolledBack(story.willFind(BACKUPS_ON)).add({ type: 'resumed' }).next().migrateRest(),
  },
  unusual: { spec: UNUSUAL_SPEC, tell: (story) => story },
  'unusual-off-peak': { spec: { ...UNUSUAL_SPEC, start: { kind: 'off-peak' } }, tell: (story) => story },
  'unusual-completed': {
    spec: UNUSUAL_SPEC,
    tell: (story) => story.add({ type: 'approved' }, 'U0LINUS').approve().migrate(),
  },
  'two-nights': {
    needsQueue: true,
    spec: {
      start: { kind: 'off-peak' },
      hours: { timezone: 'UTC', offPeak: [{ weekday: 1, from: 1_320, to: 1_360 }] },
    },
    tell: (story) =>
      story.approve().migrate().next().record({ type: 'scheduled', until: '2026-11-02T22:00:00.000Z' }),
  },
  'two-blocked': {
    needsQueue: true,
    tell: (story) => blocked(story).next().stall({ reason: 'unreachable', failure: TIMEOUT }),
  },
  'hosts-retained': {
    spec: NO_TARGET,
    tell: (story) =>
      movingOut(story)
        .confirm()
        .record({ type: 'hosts-retained', hosts: story.hosts.slice(1), reason: { code: 'in-use' } })
        .record({
          type: 'hosts-retained',
          hosts: story.hosts.slice(0, 1),
          reason: { code: 'unknown', unreadableOcps: ['bj'] },
        }),
  },
  'step-skipped': (story) =>
    failedMoveOut(story).record(
      { type: 'recovery-chosen', action: 'skip', skip: [7], locations: {}, clusters: story.keys },
      GRACE,
    ),
  'last-move-out-rejected': (story) =>
    (story.keys.length > 1 ? movingOut(story).confirm() : story.begin().start())
      .send('move-out', { cluster: `${story.keys.at(-1)}` })
      .record({ type: 'operation-rejected', failure: {} }),
  'source-down-during-rollback': (story) =>
    returning(story).stall({ reason: 'unreachable', failure: { ocp: 'hz' } }),
  'managed-twice-while-running': {
    needsQueue: true,
    tell: (story) =>
      story
        .begin()
        .migrate()
        .recheck({ ocps: ['hz', 'sh'] }),
  },
  'obproxy-still-listed': {
    tell: (story) => story.approve().migrate(),
    spec: { hasUnwatchedProxy: true, migrations: [[buildClusterSpec({ proxyClusters: ['obproxy_pay'] })]] },
  },
  'paused-before-canary': {
    needsQueue: true,
    spec: { pauseAfterFirst: true },
    tell: (story) => story.approve().stall({ reason: 'blocked' }).add({ type: 'paused' }, 'moveout'),
  },
  'stalled-with-pause-requested': (story) => failedTakeover(story).add({ type: 'paused' }),
  'canceled-after-approval': (story) => cancel(story.approve()),
  'expired-after-approval': (story) => story.approve().add({ type: 'closed', outcome: 'expired' }, 'moveout'),
  'ssh-credential-rejected': (story) => rejectTakeover(story, { kind: 'wrong-ssh-credential' }),
  'proxyro-password-rejected': (story) => rejectTakeover(story, { kind: 'wrong-proxyro-password' }),
  'source-emptied': sourceEmptied,
  'source-emptied-without-target': { spec: NO_TARGET, tell: sourceEmptied },
  'busy-after-takeover': (story) =>
    takingOver(story)
      .record({ type: 'operation-succeeded' })
      .stall({
        reason: 'listing-mismatch',
        failure: {
          cause: { code: 'cluster-busy', ocp: 'sh', cluster: PAYMENTS, status: 'OPERATING' },
          ocp: 'sh',
        },
      })
      .observe({ locations: story.locate('target') }),
  'awaiting-second-approval': {
    spec: { requiredApprovals: 2, approvers: [GRACE, 'U0LINUS'], excluded: [SEARCH], pauseAfterFirst: true },
    tell: (story) => story.approve().add({ type: 'reminded' }, 'moveout'),
  },
  'awaiting-approval-without-target': { spec: NO_TARGET, tell: (story) => story },
  'rolling-back': (story) => returning(story).run('takeover', { ocp: 'source' }),
  'running-with-pause-requested': {
    needsQueue: true,
    tell: (story) => takingOver(story).add({ type: 'paused' }),
  },
  'running-after-cancel': { needsQueue: true, tell: (story) => cancel(takingOver(story)) },
  'running-with-blocked': {
    needsQueue: true,
    tell: (story) => blocked(story).next().start().run('move-out'),
  },
  'brief-outage': (story) =>
    takingOver(story).observe({
      delay: { failure: TIMEOUT, since: story.now, isStorage: false, isLasting: true },
    }),
  'brief-outage-before-start': (story) =>
    story.begin().observe({ delay: { failure: TIMEOUT, since: story.now, isLasting: true } }),
  'blocked-by-password': (story) =>
    story.begin().stall({
      reason: 'blocked',
      failure: { detail: 'Access denied.', kind: 'wrong-password', ocp: 'sh' },
    }),
  'source-down-during-move-out': (story) =>
    movingOut(story).stall({ reason: 'unreachable', failure: { ...TIMEOUT, ocp: 'hz' } }),
  'paused-after-hand-off': {
    needsQueue: true,
    tell: (story) => handOff(failedTakeover(story)),
  },
  'all-failed-with-long-errors': (story) => {
    story.approve();
    while (story.clusters.length > 0)
      story
        .record({ type: 'ended', outcome: 'not-migrated', reason: { detail: '集群状态异常。'.repeat(30) } })
        .next();
    return story;
  },
  'target-down-after-failed-takeover': (story) => failedTakeover(story).observe({ inconclusiveOcps: ['sh'] }),
  'target-down-with-old-record': (story) =>
    rejectTakeover(story, { kind: 'record-exists' }).observe({ inconclusiveOcps: ['sh'] }),
  'stalled-after-hand-off': {
    needsQueue: true,
    tell: (story) =>
      failTask(handOff(failedTakeover(story)).add({ type: 'resumed' }).next().start().run('move-out'), {}),
  },
  'failed-again': (story) =>
    failTask(failedTakeover(story).choose('retry').record({ type: 'task-recovery-sent' }), {
      detail: 'No space left on device.',
    }),
  'rollback-failed-without-target': {
    spec: NO_TARGET,
    tell: (story) =>
      failTask(
        failedMoveOut(story).choose('roll-back').record({ type: 'task-recovery-sent' }),
        { detail: 'Connection refused.' },
        { name: 'Uninstall agent', isOffline: true },
      ),
  },
  'takeover-outcome-unknown': (story) =>
    story.begin().moveOut().send('takeover').stall({ reason: 'outcome-unknown' }),
  'managed-twice-during-rollback': (story) =>
    takingOver(story)
      .stall({ reason: 'unreachable' })
      .choose('roll-back')
      .stall({ reason: 'managed-twice', locations: story.locate('both') }),
  'move-out-unanswered': (story) =>
    story
      .begin()
      .start()
      .send('move-out')
      .stall({ reason: 'outcome-unknown' })
      .observe({ locations: story.locate('source') }),
  'stalled-with-follow-ups': {
    needsQueue: true,
    tell: (story) =>
      failTask(
        story.willFind(BACKUPS_OFF).begin().migrate().next().start().run('move-out'),
        { detail: 'Connection refused.' },
        { isOffline: true },
      ),
  },
  // The second stall is more urgent, but the buttons act on the migration that Moveout has started.
  'two-stalled': {
    needsQueue: true,
    tell: (story) =>
      failedMoveOut(story)
        .next()
        .stall({ reason: 'moved-externally', locations: story.locate('none') }),
  },
  'awaiting-approval-with-first-backups': { needsFirstBackup: true, tell: (story) => story },
  'move-out-aborted': abortMoveOut,
  'handed-off': (story) => cancel(handOff(failedTakeover(story))),
  'handed-off-and-taken-over': (story) =>
    cancel(handOff(failedTakeover(story)))
      .wait(30)
      .recheck(BACKUPS_OFF),
  'completed-with-follow-ups': {
    spec: { excluded: [SEARCH] },
    tell: (story) =>
      story.approve().willFind(BACKUPS_OFF).migrate().next().willFind(FIRST_BACKUP_NEEDED).migrateRest(),
  },
  'old-record-identified': (story) =>
    rejectTakeover(story, {
      kind: 'record-exists',
      cause: {
        code: 'stale-record',
        ocp: 'sh',
        cluster: 'payments:1001',
        status: 'taking-over',
        proxies: [],
      },
    }),
  'preflight-failed-after-console-move': (story) =>
    story
      .begin()
      .stall({ reason: 'moved-externally', locations: { [story.keys[0] ?? '']: 'none' } })
      .choose('retry')
      .stall({ reason: 'blocked', failure: otherTask(story.keys.at(-1)) }),
  'strategies-not-recreated': (story) =>
    story
      .begin()
      .moveOut()
      .takeOver()
      .record({
        type: 'strategies-read',
        cluster: `${story.keys[0]}`,
        strategies: [{ scope: 'crm' }, STRATEGY],
      })
      .check({
        backups: { crm: { kind: 'unreadable' }, points: { kind: 'manual', obstacle: 'storage-key-missing' } },
      })
      .record({ type: 'ended', outcome: 'migrated' }),
  'unmanaged-later': (story) => migrated(story).wait(60).recheck({ ocps: [] }),
  'closed-with-backups-off': (story) =>
    migrated(story.willFind(BACKUPS_OFF)).closeFollowUps('Test data <only>.'),
  'closed-without-target': { spec: NO_TARGET, tell: (story) => migrated(story).wait(30).closeFollowUps() },
} as const satisfies Record<string, CardScenario | Tell>;

const SCENARIOS = {
  ...PHASE_SCENARIOS,
  ...PAUSE_SCENARIOS,
  ...PROBLEM_SCENARIOS,
  ...FOLLOW_UP_SCENARIOS,
  ...OTHER_SCENARIOS,
};

/** The name of a state that the gallery shows. */
export type FixtureName = keyof typeof SCENARIOS;

/** A request in one state and size. */
export interface RequestFixture {
  readonly name: FixtureName;
  readonly size: Size;
  /** The name and the size, for use as a sample's name. */
  readonly title: string;
  readonly events: readonly RequestEvent[];
  readonly request: MigrationRequest;
  readonly observations: RequestObservations;
  readonly view: RequestView;
}

/** Builds a request in the named state. `overrides` changes what was requested. */
export function buildFixture(
  name: FixtureName,
  size: Size = 'single',
  overrides: Partial<RequestSpec> = {},
): RequestFixture {
  const entry = SCENARIOS[name];
  const scenario: CardScenario = 'tell' in entry ? entry : { tell: entry };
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
  const story = scenario.tell(new Story(spec, layout.leadCount));
  const { events, request, observations } = story;
  const view = createSnapshotView(request, story);
  return { name, size, title: `${name} (${size})`, events, request, observations, view };
}

const fixtures: Record<string, RequestFixture> = {};

/** Lists every state in the given sizes, by default in all of them. */
export function listFixtures(sizes: readonly Size[] = SIZES): RequestFixture[] {
  return (Object.keys(SCENARIOS) as FixtureName[]).flatMap((name) =>
    sizes.map((size) => (fixtures[`${name} ${size}`] ??= buildFixture(name, size))),
  );
}
