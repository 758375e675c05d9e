/** Clusters that someone moves in the consoles while no migration of theirs is running. */

import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { listCredentialImports } from '../../../src/domain/follow-up/credential-import.ts';
import { DAY_MS, HOUR_MS } from '../../../src/domain/schedule/calendar.ts';
import { checkAllClusters, listClusterFollowUps } from '../../../src/engine/follow-up/follow-up-checker.ts';
import { assessOcp } from '../../../src/engine/follow-up/ocp-assessment.ts';
import { getOcpByName } from '../../../src/engine/ocp-lookup.ts';
import {
  enqueueUnfinishedThreads,
  reconcileRequest,
} from '../../../src/engine/request/request-reconciler.ts';
import { getRequestStatus } from '../../../src/engine/status-reader.ts';
import {
  ADA,
  createEngineHarness,
  type EngineHarness,
  summarizeState,
} from '../../support/engine-harness.ts';
import { moveOutManually, takeOverManually } from '../../support/scenarios.ts';

const PAYMENTS = 'payments:1001';
const NEXT_WEEK = { start: { kind: 'at', at: '2026-11-09T10:00:00.000Z' } } as const;

let harness: EngineHarness;
beforeEach(async () => {
  harness = await createEngineHarness();
});
afterEach(() => harness.close());

async function moveInConsoles(): Promise<void> {
  await moveOutManually(harness.hz, PAYMENTS);
  await takeOverManually(harness.sh);
  await expect.poll(() => harness.fetchClusterStatus(harness.sh, PAYMENTS)).toBe('RUNNING');
}

async function scheduleMigration(): Promise<string> {
  const id = await harness.submitApprovedMigration(['payments'], {}, NEXT_WEEK);
  await harness.tick(id);
  return id;
}

async function observeTwice(id: string): Promise<void> {
  await harness.tick(id);
  harness.advanceClock(60_000);
  await harness.tick(id);
}

const listFollowUps = () =>
  listClusterFollowUps(harness.engine()).flatMap(({ followUps }) => followUps.map(({ kind }) => kind));
const getLeftAt = () => Date.parse(harness.engine().trackedClusters.list()[0]?.leftAt ?? '');
const listImports = () => listCredentialImports(harness.engine().trackedClusters.list());
const loadStatus = async (id: string) => getRequestStatus(harness.engine(), await harness.loadRequest(id));
const MOVED_TO_TARGET = {
  management: { kind: 'managed', ocps: ['sh'] },
  externalChange: { kind: 'moved-in-console' },
};

it('reports the real location and the missing backups of a canceled cluster', async () => {
  const id = await scheduleMigration();
  await moveInConsoles();
  await harness.click(id, ADA, 'cancel');
  await harness.tick(id);
  expect((await loadStatus(id)).clusters[0]?.externalChange).toBeDefined();
  await observeTwice(id);
  expect(listFollowUps()).toContain('backups-off');
  expect(await loadStatus(id)).toMatchObject({
    severity: 'warning',
    clusters: [MOVED_TO_TARGET],
    requestableClusters: [],
  });

  // The request stays active for its morning reminders.
  const { requestStore } = harness.engine();
  await requestStore.saveCursor(id, { postedSeq: (await harness.loadRequest(id)).seq });
  await harness.tick(id);
  expect(await requestStore.listActive()).toHaveLength(1);
});

it('reports a cluster that was moved out while its request expired without approval', async () => {
  const id = await harness.submitMoveOut('payments');
  await moveOutManually(harness.hz, PAYMENTS);
  harness.advanceClock(DAY_MS);
  await harness.tick(id);
  expect((await harness.loadRequest(id)).closed?.outcome).toBe('expired');
  await observeTwice(id);
  expect(listFollowUps()).toEqual(['unmanaged']);
  expect((await loadStatus(id)).clusters).toMatchObject([
    { management: { kind: 'unmanaged' }, externalChange: { kind: 'moved-in-console' } },
  ]);
});

it('keeps the source for a canceled cluster that has left it since the last check', async () => {
  const assessSource = () => assessOcp(harness.engine(), getOcpByName(harness.engine(), 'hz'));
  const id = await scheduleMigration();
  await harness.click(id, ADA, 'cancel');
  await observeTwice(id);
  await moveInConsoles();
  // The harness reuses an OCP's responses for a moment.
  harness.advanceClock(60_000);
  expect((await assessSource()).clustersWithFollowUps).toMatchObject([
    { followUps: [{ kind: 'location-unknown' }] },
  ]);

  harness.advanceClock(60_000);
  expect(await assessSource()).toMatchObject({
    clustersWithFollowUps: [{ followUps: [{ kind: 'backups-off' }] }],
    credentialImports: [{ ocp: 'sh', clusters: [{ name: 'payments' }] }],
  });
});

it('reports on the latest request when an earlier one for the cluster was canceled too', async () => {
  const earlier = await scheduleMigration();
  await harness.click(earlier, ADA, 'cancel');
  await observeTwice(earlier);
  const id = await scheduleMigration();
  await moveInConsoles();
  await harness.click(id, ADA, 'cancel');
  await observeTwice(id);
  expect((await loadStatus(id)).clusters).toMatchObject([MOVED_TO_TARGET]);
});

it('creates no follow-up for a canceled cluster that is still in its source', async () => {
  const id = await scheduleMigration();
  await harness.click(id, ADA, 'cancel');
  await observeTwice(id);
  expect(listFollowUps()).toEqual([]);
  expect(await loadStatus(id)).toMatchObject({ phase: 'canceled', severity: 'none' });
});

it('opens the follow-ups of a canceled cluster that is moved in the consoles days later', async () => {
  const id = await scheduleMigration();
  await harness.click(id, ADA, 'cancel');
  await observeTwice(id);
  await harness.engine().requestStore.archive(id);
  await checkAllClusters(harness.engine());
  harness.advanceClock(2 * DAY_MS);
  await moveInConsoles();
  await checkAllClusters(harness.engine());
  await observeTwice(id);
  expect(listFollowUps()).toContain('backups-off');
  expect(listImports()).toMatchObject([{ requestId: id, ocp: 'sh' }]);
});

it('publishes an archived request every hour once its cluster was moved in the consoles', async () => {
  const id = await scheduleMigration();
  await harness.click(id, ADA, 'cancel');
  const { requestStore, scheduler } = harness.engine();
  await requestStore.saveCursor(id, { postedSeq: (await requestStore.read(id))?.request.seq ?? 0 });
  await observeTwice(id);
  expect(await requestStore.listActive()).toEqual([]);
  const enqueuePublish = vi.spyOn(scheduler, 'enqueuePublish');
  await enqueueUnfinishedThreads(harness.engine());
  expect(enqueuePublish).not.toHaveBeenCalled();

  await moveInConsoles();
  await checkAllClusters(harness.engine());
  await observeTwice(id);
  enqueuePublish.mockClear();
  await enqueueUnfinishedThreads(harness.engine());
  expect(enqueuePublish).toHaveBeenCalledWith(id);
});

it('notices the move-out of a cluster whose request was canceled before it was tracked', async () => {
  const id = await harness.submitMoveOut('payments');
  await harness.click(id, ADA, 'cancel');
  await observeTwice(id);
  await moveInConsoles();
  await checkAllClusters(harness.engine());
  await observeTwice(id);
  expect(listImports()).toMatchObject([{ requestId: id, ocp: 'sh' }]);
});

it('repeats an unconfirmed observation after a minute when the request is archived', async () => {
  const id = await harness.submitApprovedMigration(['payments']);
  const { seq } = await harness.run(id);
  const { requestStore, scheduler } = harness.engine();
  await requestStore.saveCursor(id, { postedSeq: seq, areRemindersDone: true });
  await harness.tick(id);
  expect(await requestStore.listActive()).toEqual([]);

  await moveOutManually(harness.sh, PAYMENTS);
  harness.stubResponse<object[]>(
    'sh.listClusters',
    () => [{ name: 'other', obClusterId: 1, addresses: [] }],
    99,
  );
  const enqueue = vi.spyOn(scheduler, 'enqueue');
  await checkAllClusters(harness.engine());
  expect(enqueue).toHaveBeenCalledWith(id);
  expect(await reconcileRequest(harness.engine(), id)).toEqual(new Date(harness.now().getTime() + 60_000));
  harness.advanceClock(60_000);
  expect(await reconcileRequest(harness.engine(), id)).toBeUndefined();
  expect(listFollowUps()).toEqual(['unmanaged']);
});

it('opens a credential import when someone takes a moved-out cluster over in a console', async () => {
  const id = await harness.submitMoveOut('payments');
  await harness.approve(id);
  await harness.run(id);
  expect((await loadStatus(id)).credentialImports).toEqual([]);
  await takeOverManually(harness.sh);
  await expect.poll(() => harness.fetchClusterStatus(harness.sh, PAYMENTS)).toBe('RUNNING');
  await checkAllClusters(harness.engine());
  harness.advanceClock(60_000);
  await checkAllClusters(harness.engine());
  expect(listImports()).toMatchObject([
    { requestId: id, source: 'hz', ocp: 'sh', clusters: [{ name: 'payments' }] },
  ]);
});

it('opens the credential import if the source still listed the cluster when the target took it over', async () => {
  const id = await harness.submitMoveOut('payments');
  await harness.approve(id);
  await harness.run(id);
  await takeOverManually(harness.sh);
  await expect.poll(() => harness.fetchClusterStatus(harness.sh, PAYMENTS)).toBe('RUNNING');
  const { trackedClusters } = harness.engine();
  for (const tracked of trackedClusters.list())
    await trackedClusters.update(tracked.id, () => ({ ...tracked, locations: { hz: true, sh: true } }));
  for (let check = 0; check < 3; check++) {
    await checkAllClusters(harness.engine());
    harness.advanceClock(HOUR_MS);
  }
  expect(trackedClusters.list()).toMatchObject([{ locations: { hz: false, sh: true } }]);
  expect(listImports()).toMatchObject([{ requestId: id, ocp: 'sh' }]);
});

it('opens the credential import of a cluster that was moved in the consoles before it was tracked', async () => {
  const id = await harness.submitApprovedMigration(['payments']);
  await moveInConsoles();
  expect(harness.engine().trackedClusters.list()).toEqual([]);
  expect(summarizeState(await harness.run(id, () => false))).toBe('migrated');
  expect(listImports()).toMatchObject([
    { requestId: id, ocp: 'sh', clusters: [{ name: 'payments' }], files: [] },
  ]);
});

it('leaves the record of a cluster with the request that has moved it on since', async () => {
  await harness.close();
  harness = await createEngineHarness({ thirdOcpName: 'bj' });
  const outdated = await harness.submitMoveOut('payments');
  await moveInConsoles();
  harness.advanceClock(1_000);
  const hosts = { bj: { credentialId: 7, hostTypeId: 1 } };
  const id = await harness.submitApprovedMigration(['payments'], { hosts }, { source: 'sh', target: 'bj' });
  expect(summarizeState(await harness.run(id))).toBe('migrated');

  await harness.approve(outdated);
  await harness.run(outdated, () => false);
  expect(harness.engine().trackedClusters.list()).toMatchObject([{ request: id, source: 'sh' }]);
  expect(listImports()).toMatchObject([{ requestId: id, ocp: 'bj' }]);
});

it('deletes the backup settings of a cluster that is tracked past 30 days only for its import', async () => {
  const id = await harness.submitApprovedMigration(['payments']);
  await harness.run(id);
  await harness.engine().requestStore.archive(id);
  harness.advanceClock(31 * DAY_MS);
  await checkAllClusters(harness.engine());
  expect(listImports()).toHaveLength(1);
  expect((await harness.engine().secretStore.listIds()).filter((name) => name !== id)).toEqual([]);
});

it.each<[string, clockChangeMs: number, Partial<typeof NEXT_WEEK>, () => Promise<void>]>([
  ['in the console before its turn', HOUR_MS, NEXT_WEEK, () => moveOutManually(harness.sh, PAYMENTS)],
  ['after the clock was set back', -HOUR_MS, {}, async () => undefined],
])('records when a migrated cluster moves out again %s', async (_, clockChangeMs, schedule, moveOut) => {
  await harness.run(await harness.submitApprovedMigration(['payments']));
  harness.advanceClock(clockChangeMs);
  const requestedAt = harness.now().getTime();
  const wayBack = { source: 'sh', target: 'hz', ...schedule };
  const id = await harness.submitApprovedMigration(['payments'], {}, wayBack);
  await moveOut();
  await harness.run(id, ({ migrations }) => migrations.some(({ history }) => history.departed.length > 0));
  await harness.tick(id);
  expect(getLeftAt()).toBeGreaterThanOrEqual(requestedAt);
  expect(getLeftAt()).toBeLessThanOrEqual(harness.now().getTime());
});

it('does not count a recorded move-out again when a later request finds the cluster gone', async () => {
  const canceledId = await scheduleMigration();
  await harness.click(canceledId, ADA, 'cancel');
  await observeTwice(canceledId);
  const id = await harness.submitMoveOut('payments');
  await moveOutManually(harness.hz, PAYMENTS);
  await checkAllClusters(harness.engine());
  await observeTwice(canceledId);
  const leftBy = harness.now().getTime();
  harness.advanceClock(10 * HOUR_MS);
  await harness.approve(id);
  await harness.run(id);
  expect(harness.engine().trackedClusters.list()).toMatchObject([{ request: id }]);
  expect(getLeftAt()).toBeLessThanOrEqual(leftBy);
});

it('records the second move-out of a cluster that left and returned before its turn', async () => {
  const id = await scheduleMigration();
  await moveOutManually(harness.hz, PAYMENTS);
  await takeOverManually(harness.hz);
  await expect.poll(() => harness.fetchClusterStatus(harness.hz, PAYMENTS)).toBe('RUNNING');
  harness.advanceClock(HOUR_MS);
  await observeTwice(id);
  const firstLeftAt = getLeftAt();
  await moveOutManually(harness.hz, PAYMENTS);
  harness.advanceClock(HOUR_MS);
  await observeTwice(id);
  await harness.click(id, ADA, 'hand-off');
  await harness.tick(id);
  expect(getLeftAt()).toBeGreaterThan(firstLeftAt);
});
