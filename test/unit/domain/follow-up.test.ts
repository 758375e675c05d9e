/** What a cluster had and lacks, whichever request moved it. */
import { expect, it } from 'vitest';
import {
  dismissBackupStrategy,
  markMovedOut,
  mergeTrackedCluster,
  type TrackedCluster,
  type TrackedStrategy,
} from '../../../src/domain/follow-up/cluster-record.ts';
import {
  deriveFollowUps,
  type ObservedBackup,
  type ObservedCluster,
  pruneTrackedCluster,
} from '../../../src/domain/follow-up/follow-up.ts';
import { TRACKED_CLUSTER } from '../../fixtures/requests.ts';

const time = (minute: number) => new Date(Date.UTC(2026, 10, 2, 10, minute));
const WEEKLY: TrackedStrategy = { tenant: 'pay', summary: 'weekly' };
const UNREAD: TrackedStrategy = { tenant: 'pay' };

const LEFT = markMovedOut({ ...TRACKED_CLUSTER, strategies: [WEEKLY] }, time(1).toISOString());
const seen = (ocps: readonly string[] | undefined): ObservedCluster => ({
  ocps,
  isCertain: true,
  backups: new Map(),
});
const byHand = { by: 'U0ADA' };
const elsewhere = { ocp: 'ocp-bj', by: 'U0ADA' };

it.each<[string, TrackedCluster, readonly string[] | undefined, readonly string[]]>([
  ['not known is not "fine"', LEFT, undefined, ['location-unknown']],
  ['two OCPs have it', LEFT, ['hz', 'sh'], ['managed-twice']],
  ['its card says how it stands', { ...LEFT, isMigrating: true }, [], []],
  ['another OCP has it, says Ada', { ...LEFT, externalOcp: elsewhere }, [], []],
  ['and one of ours takes it over', { ...LEFT, externalOcp: elsewhere }, ['sh'], ['backups-off']],
  [
    'it leaves once more',
    markMovedOut({ ...LEFT, externalOcp: elsewhere }, time(2).toISOString()),
    [],
    ['unmanaged'],
  ],
  [
    'people have moved it by hand before',
    markMovedOut({ ...LEFT, handoff: byHand }, time(2).toISOString()),
    ['hz'],
    ['backups-off'],
  ],
])('%s', (_, kept, ocps, needs) => {
  expect(deriveFollowUps(kept, seen(ocps)).map(({ kind }) => kind)).toEqual(needs);
});

it.each<[string, Partial<TrackedCluster>, boolean, readonly string[]]>([
  ['it never left', { leftAt: undefined }, false, []],
  ['people move it by hand', { handoff: byHand }, false, []],
  ['its task has failed there', { handoff: byHand }, true, ['handoff-task-failed']],
  ['it came back', {}, false, ['backups-off']],
])('OCP hz has it, and %s', (_, change, isBusy, needs) => {
  expect(
    deriveFollowUps({ ...LEFT, ...change }, { ...seen(['hz']), isBusy }).map(({ kind }) => kind),
  ).toEqual(needs);
});

it.each<[string, TrackedStrategy, ObservedBackup | undefined, readonly string[]]>([
  ['OCP sh runs it', WEEKLY, 'on', []],
  ['OCP sh has none', WEEKLY, undefined, ['backups-off']],
  ['nobody knows whether it had one', UNREAD, undefined, ['backups-unknown']],
  ['OCP sh does not tell', WEEKLY, 'unread', ['backups-unknown']],
  ['OCP sh waits for a first backup', WEEKLY, { newest: undefined }, ['first-backup']],
  ['its last backup is older than the move', WEEKLY, { newest: time(0) }, ['first-backup']],
  ['it has a new backup', UNREAD, { newest: time(2) }, []],
])('a tenant had backups, and %s', (_, strategy, backup, needs) => {
  const backups = new Map(backup && [['pay', backup]]);
  const found = deriveFollowUps({ ...LEFT, strategies: [strategy] }, { ...seen(['sh']), backups });
  expect(found.map(({ kind }) => kind)).toEqual(needs);
});

it('before anybody has looked, nobody is told that backups are off, or not needed', () => {
  const unseen = { ocps: ['sh'], isCertain: true };
  expect(deriveFollowUps(LEFT, unseen)).toEqual([{ kind: 'backups-unknown', strategy: WEEKLY }]);
  expect(deriveFollowUps(dismissBackupStrategy(LEFT, 'crm'), unseen)).toHaveLength(1);
  expect(deriveFollowUps(dismissBackupStrategy(LEFT, 'pay'), unseen)).toEqual([]);
});

const fromMemory = { ...WEEKLY, isFromEarlierMigration: true };
const [daily, crm, every] = [{ ...WEEKLY, summary: 'daily' }, { tenant: 'crm' }, { tenant: 'every tenant' }];
it.each<[string, TrackedStrategy[], object[]]>([
  ['tells another one', [daily], [daily]],
  ['is mute', [UNREAD], [fromMemory]],
  ['is mute about all', [every], [fromMemory, every]],
  ['has none', [], [WEEKLY]],
  ['has one more', [crm], [WEEKLY, crm]],
])('it was weekly, and the next OCP %s', (_, strategies, expected) => {
  expect(mergeTrackedCluster(LEFT, { ...TRACKED_CLUSTER, strategies }).strategies).toEqual(expected);
});

const WELL = { ...LEFT, strategies: [] };
const days = (count: number) => time(1 + count * 24 * 60);

it('a record stays for 30 days after all is well: a second OCP may come back with the cluster', () => {
  const kept = pruneTrackedCluster(WELL, seen(['sh']), days(1));
  expect(kept).toMatchObject({ isResolved: true });
  if (kept === undefined) return;
  expect(deriveFollowUps(kept, seen([]))).toEqual([]);
  expect(deriveFollowUps(kept, seen(['hz', 'sh']))).toEqual([{ kind: 'managed-twice', ocps: ['hz', 'sh'] }]);
  expect(pruneTrackedCluster(kept, seen(['hz', 'sh']), days(31))).toBe(kept);
  expect(pruneTrackedCluster(kept, seen(['sh']), days(31))).toBeUndefined();
});

it.each<[string, TrackedCluster, ObservedCluster]>([
  ['it is moving', { ...WELL, isMigrating: true }, seen(['hz'])],
  ['people still move it by hand', { ...WELL, handoff: byHand }, seen(['hz'])],
  ['an OCP does not answer', WELL, { ...seen(['sh']), isCertain: false }],
  ['people say that another OCP has it', { ...WELL, externalOcp: elsewhere }, seen([])],
  ['it needs backups', LEFT, seen(['sh'])],
])('a record stays as it is while %s', (_, kept, now) => {
  expect(pruneTrackedCluster(kept, now, days(1))).toBe(kept);
});
