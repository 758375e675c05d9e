/** What is posted in the thread of a request. */
import { afterEach, expect, it } from 'vitest';
import { StorageError } from '../../../src/ports/errors.ts';
import type { SlackContext } from '../../../src/slack/context.ts';
import { createPublisher } from '../../../src/slack/thread/publisher.ts';
import { ADA, createEngineHarness, type EngineHarness, GRACE } from '../../support/engine-harness.ts';
import { moveOutManually } from '../../support/scenarios.ts';

let run: EngineHarness;
afterEach(() => run.close());

/** Gives the texts of the posted messages, and how many of them go before those of other requests. */
function publisher(world: Partial<SlackContext['engine']> = {}) {
  const posted: string[] = [];
  const urgent: string[] = [];
  const queue: Parameters<typeof createPublisher>[1] = {
    post: async (_, message, _thread, isUrgent) => {
      const { text } = message();
      if (isUrgent?.()) urgent.push(text);
      return `1.${posted.push(text)}`;
    },
    edit: async () => ({ ok: true }),
    stop: () => undefined,
  };
  const bot = { engine: { ...run.engine(), ...world }, channel: 'C0ONCALL' } as unknown as SlackContext;
  return { publish: createPublisher(bot, queue), posted, urgent };
}

it('what a full disk did not take is saved later: else the request is never archived', async () => {
  run = await createEngineHarness();
  const id = await run.submitMoveOut('payments');
  let isFull = true;
  const { requestStore: store } = run.engine();
  const saveCursor: typeof store.saveCursor = async (...cursor) => {
    if (isFull) throw new StorageError('The disk is full.');
    return store.saveCursor(...cursor);
  };
  const { publish, urgent } = publisher({ requestStore: { ...store, saveCursor } });
  await publish(id);
  isFull = false;
  await publish(id);
  expect((await store.loadCursor(id)).postedSeq).toBe(1);
  expect(urgent).toEqual([]);
});

it('what a request says while it stands still goes before the news of others', async () => {
  run = await createEngineHarness();
  const id = await run.submitApprovedMigration([['logistics:1005'], ['payments:1001']]);
  await run.run(id);
  const { publish, posted, urgent } = publisher();
  await publish(id);
  expect(urgent.length).toBeGreaterThan(1);
  expect(urgent).toEqual(posted);
});

it('once the cluster that stood still is finished by hand, its request waits like others', async () => {
  run = await createEngineHarness();
  const id = await run.submitApprovedMigration([['logistics:1005'], ['payments:1001']]);
  await run.run(id);
  await run.click(id, GRACE, 'hand-off');
  await run.click(id, GRACE, 'resume');
  const { publish, posted, urgent } = publisher();
  await publish(id);
  expect(posted.length).toBeGreaterThan(0);
  expect(urgent).toEqual([]);
});

it('alerts the operators once when the card cannot be rendered', async () => {
  run = await createEngineHarness();
  const id = await run.submitApprovedMigration(['payments']);
  const all = () => {
    throw new TypeError('injected bug');
  };
  const { publish, posted } = publisher({ ocpRecords: { ...run.engine().ocpRecords, list: all } });
  await expect(publish(id)).rejects.toThrow(TypeError);
  await expect(publish(id)).rejects.toThrow(TypeError);
  expect(posted).toEqual([expect.stringMatching(new RegExp(`<@${GRACE}>.*internal error`))]);
});

it('confirms where a canceled cluster is before it posts the closing message', async () => {
  run = await createEngineHarness();
  const id = await run.submitApprovedMigration(
    ['payments'],
    {},
    { start: { kind: 'at', at: '2026-11-09T10:00:00.000Z' } },
  );
  await run.tick(id);
  const { publish, posted } = publisher();
  await publish(id);
  await moveOutManually(run.hz, 'payments:1001');
  await run.click(id, ADA, 'cancel');
  posted.length = 0;
  expect(await publish(id)).toBeInstanceOf(Date);
  expect(posted).toEqual([]);
  run.advanceClock(60_000);
  await publish(id);
  expect(posted).toEqual([expect.stringContaining('No OCP watches payments')]);
  expect(posted.join()).not.toMatch(/stays in|Backups are on/);
});
