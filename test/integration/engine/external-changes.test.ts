/** Clusters that someone moves in the consoles while no migration of theirs is running. */
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { DAY_MS } from '../../../src/domain/schedule/calendar.ts';
import { checkAllClusters, listClusterFollowUps } from '../../../src/engine/follow-up/follow-up-checker.ts';
import { reconcileRequest } from '../../../src/engine/request/request-reconciler.ts';
import { listUnmigratedClusters } from '../../../src/slack/messages/outcome.ts';
import { createRenderContext } from '../../../src/slack/messages/render-context.ts';
import { formatRequestStatus } from '../../../src/slack/messages/status.ts';
import { ADA, createEngineHarness, type EngineHarness } from '../../support/engine-harness.ts';
import { moveOutManually, takeOverManually } from '../../support/scenarios.ts';

const PAYMENTS = 'payments:1001';
const NEXT_WEEK = { start: { kind: 'at', at: '2026-11-09T10:00:00.000Z' } } as const;

let world: EngineHarness;
beforeEach(async () => {
  world = await createEngineHarness();
});
afterEach(() => world.close());

async function moveInConsoles(): Promise<void> {
  await moveOutManually(world.hz, PAYMENTS);
  await takeOverManually(world.sh);
  await expect.poll(() => world.fetchClusterStatus(world.sh, PAYMENTS)).toBe('RUNNING');
}

async function schedule(): Promise<string> {
  const id = await world.submitApprovedMigration(['payments'], {}, NEXT_WEEK);
  await world.tick(id);
  return id;
}

async function observeTwice(id: string): Promise<void> {
  await world.tick(id);
  world.advanceClock(60_000);
  await world.tick(id);
}

const listFollowUps = () =>
  listClusterFollowUps(world.engine()).flatMap(({ followUps: needs }) => needs.map(({ kind }) => kind));
const describeCard = async (id: string) =>
  formatRequestStatus(await world.loadRequest(id), createRenderContext(world.engine()));

it('reports the real location and the missing backups of a canceled cluster', async () => {
  const id = await schedule();
  await moveInConsoles();
  await world.click(id, ADA, 'cancel');
  await world.tick(id);
  expect((await describeCard(id)).headline).not.toContain('stays in');
  await observeTwice(id);
  expect(listFollowUps()).toContain('backups-off');
  expect(await describeCard(id)).toMatchObject({ icon: '⚠', headline: expect.stringContaining('OCP sh') });
  expect(listUnmigratedClusters(await world.loadRequest(id), createRenderContext(world.engine()))).toEqual(
    [],
  );

  // The request stays active for its morning reminders.
  const { requestStore: store } = world.engine();
  await store.saveCursor(id, { postedSeq: (await world.loadRequest(id)).seq });
  await world.tick(id);
  expect(await store.listActive()).toHaveLength(1);
});

it('reports a cluster that was moved out while its request expired without approval', async () => {
  const id = await world.submitMoveOut('payments');
  await moveOutManually(world.hz, PAYMENTS);
  world.advanceClock(DAY_MS);
  await observeTwice(id);
  expect((await world.loadRequest(id)).closed?.outcome).toBe('expired');
  expect(listFollowUps()).toEqual(['unmanaged']);
  expect((await describeCard(id)).headline).not.toContain('stays in');
});

it('reports on the latest request when an earlier one for the cluster was canceled too', async () => {
  const earlier = await schedule();
  await world.click(earlier, ADA, 'cancel');
  await observeTwice(earlier);
  const id = await schedule();
  await moveInConsoles();
  await world.click(id, ADA, 'cancel');
  await observeTwice(id);
  expect((await describeCard(id)).headline).toContain('OCP sh');
});

it('creates no follow-up for a canceled cluster that is still in its source', async () => {
  const id = await schedule();
  await world.click(id, ADA, 'cancel');
  await observeTwice(id);
  expect(listFollowUps()).toEqual([]);
  expect((await describeCard(id)).icon).toBe('🚫');
});

it('repeats an unconfirmed observation after a minute when the request is archived', async () => {
  const id = await world.submitApprovedMigration(['payments']);
  const { seq } = await world.run(id);
  const { requestStore: store, scheduler: jobs } = world.engine();
  await store.saveCursor(id, { postedSeq: seq, areRemindersDone: true });
  await world.tick(id);
  expect(await store.listActive()).toEqual([]);

  await moveOutManually(world.sh, PAYMENTS);
  world.stubResponse<object[]>(
    'sh.listClusters',
    () => [{ name: 'other', obClusterId: 1, addresses: [] }],
    99,
  );
  const wake = vi.spyOn(jobs, 'enqueue');
  await checkAllClusters(world.engine());
  expect(wake).toHaveBeenCalledWith(id);
  expect(await reconcileRequest(world.engine(), id)).toEqual(new Date(world.now().getTime() + 60_000));
  world.advanceClock(60_000);
  expect(await reconcileRequest(world.engine(), id)).toBeUndefined();
  expect(listFollowUps()).toEqual(['unmanaged']);
});
