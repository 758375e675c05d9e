/** Clusters that someone moves in the consoles while no migration of theirs is running. */
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { DAY_MS } from '../../src/request/calendar.ts';
import { advanceRequest } from '../../src/run/advance-request.ts';
import { checkAllClusters, needsNow } from '../../src/run/check-needs.ts';
import { describe } from '../../src/slack/words/card-text.ts';
import { stayingOf } from '../../src/slack/words/how-it-ended.ts';
import { aboutNow } from '../../src/slack/words/time.ts';
import { moveOutByHand, takeOverByHand } from '../support/between-ocps.ts';
import { ADA, createRunWorld, type RunWorld } from '../support/run-world.ts';

const PAYMENTS = 'payments:1001';
const NEXT_WEEK = { start: { kind: 'at', at: '2026-11-09T10:00:00.000Z' } } as const;

let world: RunWorld;
beforeEach(async () => {
  world = await createRunWorld();
});
afterEach(() => world.close());

async function moveInConsoles(): Promise<void> {
  await moveOutByHand(world.local, PAYMENTS);
  await takeOverByHand(world.sh);
  await expect.poll(() => world.listed(world.sh, PAYMENTS)).toBe('RUNNING');
}

async function schedule(): Promise<string> {
  const id = await world.askInto(['payments'], {}, NEXT_WEEK);
  await world.pass(id);
  return id;
}

async function observeTwice(id: string): Promise<void> {
  await world.pass(id);
  world.wait(60_000);
  await world.pass(id);
}

const listFollowUps = () => needsNow(world.world()).flatMap(({ needs }) => needs.map(({ kind }) => kind));
const describeCard = async (id: string) => describe(await world.read(id), aboutNow(world.world()));

it('reports the real location and the missing backups of a canceled cluster', async () => {
  const id = await schedule();
  await moveInConsoles();
  await world.act(id, ADA, 'cancel');
  await world.pass(id);
  expect((await describeCard(id)).headline).not.toContain('stays in');
  await observeTwice(id);
  expect(listFollowUps()).toContain('backups-off');
  expect(await describeCard(id)).toMatchObject({ mark: '⚠', headline: expect.stringContaining('OCP sh') });
  expect(stayingOf(await world.read(id), aboutNow(world.world()))).toEqual([]);

  // The request stays active for its morning reminders.
  const { store } = world.world();
  await store.saveCursor(id, { postedSeq: (await world.read(id)).seq });
  await world.pass(id);
  expect(await store.active()).toHaveLength(1);
});

it('reports a cluster that was moved out while its request expired without approval', async () => {
  const id = await world.ask('payments');
  await moveOutByHand(world.local, PAYMENTS);
  world.wait(DAY_MS);
  await observeTwice(id);
  expect((await world.read(id)).closed?.outcome).toBe('expired');
  expect(listFollowUps()).toEqual(['unmanaged']);
  expect((await describeCard(id)).headline).not.toContain('stays in');
});

it('reports on the latest request when an earlier one for the cluster was canceled too', async () => {
  const earlier = await schedule();
  await world.act(earlier, ADA, 'cancel');
  await observeTwice(earlier);
  const id = await schedule();
  await moveInConsoles();
  await world.act(id, ADA, 'cancel');
  await observeTwice(id);
  expect((await describeCard(id)).headline).toContain('OCP sh');
});

it('creates no follow-up for a canceled cluster that is still in its source', async () => {
  const id = await schedule();
  await world.act(id, ADA, 'cancel');
  await observeTwice(id);
  expect(listFollowUps()).toEqual([]);
  expect((await describeCard(id)).mark).toBe('🚫');
});

it('repeats an unconfirmed observation after a minute when the request is archived', async () => {
  const id = await world.askInto(['payments']);
  const { seq } = await world.run(id);
  const { store, jobs } = world.world();
  await store.saveCursor(id, { postedSeq: seq, areRemindersDone: true });
  await world.pass(id);
  expect(await store.active()).toEqual([]);

  await moveOutByHand(world.sh, PAYMENTS);
  world.says<object[]>('sh.listClusters', () => [{ name: 'other', obClusterId: 1, addresses: [] }], 99);
  const wake = vi.spyOn(jobs, 'wake');
  await checkAllClusters(world.world());
  expect(wake).toHaveBeenCalledWith(id);
  expect(await advanceRequest(world.world(), id)).toEqual(new Date(world.now().getTime() + 60_000));
  world.wait(60_000);
  expect(await advanceRequest(world.world(), id)).toBeUndefined();
  expect(listFollowUps()).toEqual(['unmanaged']);
});
