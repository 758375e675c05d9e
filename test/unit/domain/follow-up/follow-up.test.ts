/** Deriving follow-ups from tracked clusters, and merging and pruning those records. */
import { expect, it } from 'vitest';
import type { BackupActivity } from '../../../../src/domain/follow-up/backup-strategy.ts';
import {
  applyMigrationProgress,
  markMovedOut,
  mergeTrackedCluster,
  type TrackedCluster,
  type TrackedStrategy,
} from '../../../../src/domain/follow-up/cluster-record.ts';
import {
  areBackupsUnsettled,
  deriveFollowUps,
  type FollowUp,
  type ObservedCluster,
  pruneTrackedCluster,
} from '../../../../src/domain/follow-up/follow-up.ts';
import { applyFollowUpAction } from '../../../../src/domain/follow-up/follow-up-action.ts';
import { type ObservedBackup, toObservedBackups } from '../../../../src/domain/follow-up/observed-backup.ts';
import {
  buildRequest,
  buildTrackedClusters,
  GRACE,
  inFirstMigration,
  MOVE_OUT_EVENTS,
  PAYMENTS,
  TRACKED_CLUSTER,
} from '../../../fixtures/requests.ts';

const atMinute = (minute: number) => new Date(Date.UTC(2026, 10, 2, 10, minute));
const WEEKLY: TrackedStrategy = { scope: 'pay', summary: 'weekly' };
const UNREAD: TrackedStrategy = { scope: 'pay' };

const MOVED_OUT = markMovedOut({ ...TRACKED_CLUSTER, strategies: [WEEKLY] }, atMinute(1).toISOString());
const observeIn = (ocps: readonly string[] | undefined): ObservedCluster => ({
  ocps,
  isCertain: true,
  backups: new Map(),
});
const handoff = { by: 'U0ADA' };
const externalOcp = { ocp: 'ocp-bj', by: 'U0ADA' };

it.each<[string, TrackedCluster, readonly string[] | undefined, readonly string[]]>([
  ['the location is unknown', MOVED_OUT, undefined, ['location-unknown']],
  ['two OCPs manage the cluster', MOVED_OUT, ['hz', 'sh'], ['managed-twice']],
  ['the cluster is still migrating', { ...MOVED_OUT, isMigrating: true }, [], []],
  ['a user named an external OCP', { ...MOVED_OUT, externalOcp }, [], []],
  [
    'a configured OCP takes over from an external one',
    { ...MOVED_OUT, externalOcp },
    ['sh'],
    ['backups-off'],
  ],
  [
    'the cluster moves out again after an external OCP was named',
    markMovedOut({ ...MOVED_OUT, externalOcp }, atMinute(2).toISOString()),
    [],
    ['unmanaged'],
  ],
  [
    'the cluster moves out again after a hand-off',
    markMovedOut({ ...MOVED_OUT, handoff }, atMinute(2).toISOString()),
    ['hz'],
    ['backups-off'],
  ],
])('derives the follow-ups when %s', (_, tracked, ocps, expected) => {
  expect(deriveFollowUps(tracked, observeIn(ocps)).map(({ kind }) => kind)).toEqual(expected);
});

it.each<[string, Partial<TrackedCluster>, boolean, readonly string[]]>([
  ['it never moved out', { leftAt: undefined }, false, []],
  ['it was handed off', { handoff }, false, []],
  ['it was handed off with a failed task', { handoff }, true, ['handoff-task-failed']],
  ['it was rolled back', {}, false, ['backups-off']],
])('derives the follow-ups of a cluster in its source when %s', (_, change, isBusy, expected) => {
  expect(
    deriveFollowUps({ ...MOVED_OUT, ...change }, { ...observeIn(['hz']), isBusy }).map(({ kind }) => kind),
  ).toEqual(expected);
});

it.each<[string, TrackedStrategy, ObservedBackup | undefined, readonly string[]]>([
  ['the target runs the strategy', WEEKLY, 'on', []],
  ['the target has no strategy', WEEKLY, undefined, ['backups-off']],
  ['the original strategy is unknown', UNREAD, undefined, ['backups-unknown']],
  ['the strategy in the target is unreadable', WEEKLY, 'unreadable', ['backups-unknown']],
  ['the target waits for a first backup', WEEKLY, 'first-backup-due', ['first-backup']],
  ['the first backup has been started', WEEKLY, 'first-backup-pending', ['backup-pending']],
  ['the target runs a strategy that the source did not report', UNREAD, 'on', []],
])('derives the backup follow-ups of a tenant when %s', (_, strategy, backup, expected) => {
  const backups = new Map(backup && [['pay', backup]]);
  const followUps = deriveFollowUps(
    { ...MOVED_OUT, strategies: [strategy] },
    { ...observeIn(['sh']), backups },
  );
  expect(followUps.map(({ kind }) => kind)).toEqual(expected);
});

const requestAt = (minute: number) => ({ requestedAt: atMinute(minute).toISOString() });
const rejected = { ...requestAt(15), rejection: { message: 'No.' } };
it.each<[string, TrackedStrategy['firstBackup'], Partial<BackupActivity>, ObservedBackup]>([
  ['no one has started one', undefined, {}, 'first-backup-due'],
  ['the last one predates the move-out', undefined, { succeededAt: atMinute(0) }, 'first-backup-due'],
  ['one has succeeded since', undefined, { succeededAt: atMinute(2), isRunning: true }, 'on'],
  ['someone has started one in the console', undefined, { isRunning: true }, 'first-backup-pending'],
  ['OCP does not list the requested one yet', requestAt(15), {}, 'first-backup-pending'],
  ['OCP has not listed it for ten minutes', requestAt(10), {}, 'first-backup-due'],
  ['the clock was set back since the request', requestAt(90), {}, 'first-backup-due'],
  ['it has failed', requestAt(15), { failedAt: atMinute(16) }, 'first-backup-due'],
  ['only an earlier one has failed', requestAt(15), { failedAt: atMinute(0) }, 'first-backup-pending'],
  ['OCP has rejected it', rejected, {}, 'first-backup-due'],
  ['OCP has rejected only a duplicate of the call', rejected, { isRunning: true }, 'first-backup-pending'],
])('classifies a first backup when %s', (_, firstBackup, activity, expected) => {
  const tracked = { ...MOVED_OUT, strategies: [{ ...WEEKLY, firstBackup }] };
  const firstBackups = [{ scope: 'pay', tenantId: 9, activity: { isRunning: false, ...activity } }];
  const report = { strategies: [], unreadable: [], firstBackups };
  expect(toObservedBackups(tracked, report, atMinute(20)).get('pay')).toBe(expected);
});

it('reports backups as unknown until they are read or dismissed', () => {
  const withoutBackups = { ocps: ['sh'], isCertain: true };
  const action = {
    kind: 'dismiss-backups',
    requestId: MOVED_OUT.request,
    clusterIds: [MOVED_OUT.id],
  } as const;
  const dismiss = (detail: string) => applyFollowUpAction(MOVED_OUT, { ...action, detail }, GRACE);
  expect(deriveFollowUps(MOVED_OUT, withoutBackups)).toEqual([{ kind: 'backups-unknown', strategy: WEEKLY }]);
  expect(deriveFollowUps(dismiss('crm'), withoutBackups)).toHaveLength(1);
  expect(deriveFollowUps(dismiss('pay'), withoutBackups)).toEqual([]);
});

const fromEarlier = { ...WEEKLY, isFromEarlierMigration: true };
const [daily, crm, allTenants] = [
  { ...WEEKLY, summary: 'daily' },
  { scope: 'crm' },
  { scope: 'every tenant' },
];
it.each<[string, TrackedStrategy[], object[]]>([
  ['reports a different one', [daily], [daily]],
  ['cannot report it', [UNREAD], [fromEarlier]],
  ['cannot report any strategy', [allTenants], [fromEarlier, allTenants]],
  ['has none', [], [WEEKLY]],
  ['has one more', [crm], [WEEKLY, crm]],
])('merges a tracked backup strategy when the next source %s', (_, strategies, expected) => {
  const merged = mergeTrackedCluster(MOVED_OUT, { ...TRACKED_CLUSTER, strategies });
  expect(markMovedOut(merged, atMinute(2).toISOString()).strategies).toEqual(expected);
});

it.each<[string, TrackedStrategy[], TrackedStrategy[], object[]]>([
  ['was deleted', [crm], [], [WEEKLY]],
  ['is unreadable', [crm], [{ scope: 'crm' }], [WEEKLY, crm]],
  ['was unreadable, and does not exist', [{ scope: 'crm' }], [], [WEEKLY]],
  ['was recreated by hand, and then deleted', [WEEKLY], [], []],
  [
    "is the cluster's and was deleted",
    [{ ...crm, scope: 'the cluster' }],
    [allTenants],
    [fromEarlier, allTenants],
  ],
])(
  'lets a second read before the move-out replace the first when a strategy %s',
  (_, first, second, expected) => {
    const merged = [first, second].reduce(
      (record, strategies) => mergeTrackedCluster(record, { ...TRACKED_CLUSTER, strategies }),
      MOVED_OUT,
    );
    expect(markMovedOut(merged, atMinute(2).toISOString()).strategies).toEqual(expected);
  },
);

const WITHOUT_STRATEGIES = { ...MOVED_OUT, strategies: [] };
const afterDays = (count: number) => atMinute(1 + count * 24 * 60);

it('keeps a record beyond 30 days for as long as its credential import is open', () => {
  const migrated = buildRequest(inFirstMigration(...MOVE_OUT_EVENTS, { type: 'ended', outcome: 'migrated' }));
  const action = { kind: 'complete-import', requestId: migrated.id, clusterIds: [], detail: 'sh' } as const;
  const open = buildTrackedClusters(migrated);
  const resolved = open.map((tracked) => applyFollowUpAction(tracked, action, GRACE));
  const prune = (tracked: TrackedCluster) => pruneTrackedCluster(tracked, observeIn(['sh']), afterDays(31));
  expect(open.map(prune)).toEqual([{ ...open[0], isResolved: true }]);
  expect(resolved.map(prune)).toEqual([undefined]);
});

it.each<[string, TrackedCluster, ObservedCluster]>([
  ['the cluster is migrating', { ...WITHOUT_STRATEGIES, isMigrating: true }, observeIn(['hz'])],
  ['a handed-off cluster is still in the source', { ...WITHOUT_STRATEGIES, handoff }, observeIn(['hz'])],
  ['an OCP is unreachable', WITHOUT_STRATEGIES, { ...observeIn(['sh']), isCertain: false }],
  ['only an external OCP manages the cluster', { ...WITHOUT_STRATEGIES, externalOcp }, observeIn([])],
  ['the cluster needs backups', MOVED_OUT, observeIn(['sh'])],
])('leaves a record unchanged while %s', (_, tracked, observed) => {
  expect(pruneTrackedCluster(tracked, observed, afterDays(1))).toBe(tracked);
});

it('reports the lost backups of a cluster that returned to its source before the hand-off', () => {
  const { migrations, spec } = buildRequest(
    inFirstMigration(
      ...MOVE_OUT_EVENTS,
      { type: 'stalled', reason: 'moved-externally', locations: { [PAYMENTS]: 'source' } },
      { type: 'ended', outcome: 'handed-off' },
    ),
  );
  const kinds = migrations
    .map((migration) => applyMigrationProgress(MOVED_OUT, migration, spec, atMinute(5).toISOString()))
    .flatMap((tracked) => deriveFollowUps(tracked, observeIn([tracked.source])))
    .map(({ kind }) => kind);
  expect(kinds).toEqual(['backups-off']);
});

it.each<[string, FollowUp, days: number, expected: boolean]>([
  ['a pending backup', { kind: 'backup-pending', strategy: WEEKLY }, 0, true],
  ['a backup that is pending for a day', { kind: 'backup-pending', strategy: WEEKLY }, 1, false],
  ['a failed read', { kind: 'backups-unknown', strategy: WEEKLY }, 0, true],
  ['a strategy that was never readable', { kind: 'backups-unknown', strategy: UNREAD }, 0, false],
  ['a missing strategy', { kind: 'backups-off', strategy: WEEKLY }, 0, false],
])('decides whether %s is checked every minute', (_, followUp, days, expected) => {
  expect(areBackupsUnsettled({ cluster: MOVED_OUT, followUps: [followUp] }, afterDays(days))).toBe(expected);
});
