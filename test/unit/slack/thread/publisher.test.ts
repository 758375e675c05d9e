/** The messages that the publisher posts in a request's thread. */
import { WebAPIPlatformError } from '@slack/web-api';
import { afterEach, expect, it, vi } from 'vitest';
import type { EngineContext } from '../../../../src/engine/context.ts';
import { reconcileRequest } from '../../../../src/engine/request/request-reconciler.ts';
import { StorageError } from '../../../../src/ports/errors.ts';
import { createPublisher } from '../../../../src/slack/thread/publisher.ts';
import { ADA, createEngineHarness, type EngineHarness, GRACE } from '../../../support/engine-harness.ts';
import { moveOutManually } from '../../../support/scenarios.ts';
import { createSlackContext } from '../../../support/slack-context.ts';

let harness: EngineHarness;
afterEach(() => harness.close());

/**
 * Creates a publisher that records the text of every posted message, and separately that of the urgent
 * ones.
 */
function createTestPublisher(engineOverrides: Partial<EngineContext> = {}) {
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
  const interactive = { conversations: { open: async () => ({}) }, chat: { postMessage: async () => ({}) } };
  const slack = createSlackContext(
    { ...harness.engine(), ...engineOverrides },
    { channel: 'C0ONCALL', clients: { interactive } },
  );
  return { publish: createPublisher(slack, queue), posted, urgent, queue };
}

it('saves the cursor after a storage failure has ended, so that the request can be archived', async () => {
  harness = await createEngineHarness();
  const id = await harness.submitMoveOut('payments');
  let isFull = true;
  const { requestStore } = harness.engine();
  const saveCursor: typeof requestStore.saveCursor = async (...args) => {
    if (isFull) throw new StorageError('The disk is full.');
    return requestStore.saveCursor(...args);
  };
  const { publish, urgent } = createTestPublisher({ requestStore: { ...requestStore, saveCursor } });
  await publish(id);
  isFull = false;
  await publish(id);
  expect((await requestStore.loadCursor(id)).postedSeq).toBe(1);
  expect(urgent).toEqual([]);
});

it('posts the messages of a stalled request as urgent', async () => {
  harness = await createEngineHarness();
  const id = await harness.submitApprovedMigration([['logistics:1005'], ['payments:1001']]);
  await harness.run(id);
  const { publish, posted, urgent } = createTestPublisher();
  await publish(id);
  expect(urgent.length).toBeGreaterThan(1);
  expect(urgent).toEqual(posted);
});

it('stops posting as urgent once the stalled migration is handed off', async () => {
  harness = await createEngineHarness();
  const id = await harness.submitApprovedMigration([['logistics:1005'], ['payments:1001']]);
  await harness.run(id);
  await harness.click(id, GRACE, 'hand-off');
  await harness.click(id, GRACE, 'resume');
  const { publish, posted, urgent } = createTestPublisher();
  await publish(id);
  expect(posted.length).toBeGreaterThan(0);
  expect(urgent).toEqual([]);
});

it('alerts the operators once when the card cannot be rendered, and clears the alert', async () => {
  harness = await createEngineHarness();
  const id = await harness.submitApprovedMigration(['payments']);
  let isBroken = true;
  const throwBug = () => {
    if (isBroken) throw new TypeError('injected bug');
    return [];
  };
  const { publish, posted } = createTestPublisher({
    ocpRecords: { ...harness.engine().ocpRecords, list: throwBug },
  });
  await expect(publish(id)).rejects.toThrow(TypeError);
  await expect(publish(id)).rejects.toThrow(TypeError);
  expect(posted).toEqual([expect.stringMatching(new RegExp(`<@${GRACE}>.*internal error`))]);
  isBroken = false;
  await publish(id);
  harness.advanceClock(60_000);
  await publish(id);
  expect(posted.filter((text) => text.startsWith('✅'))).toEqual([expect.stringContaining(GRACE)]);
});

it('confirms where a canceled cluster is before it posts the closing message', async () => {
  harness = await createEngineHarness();
  const id = await harness.submitApprovedMigration(
    ['payments'],
    {},
    { start: { kind: 'at', at: '2026-11-09T10:00:00.000Z' } },
  );
  await harness.tick(id);
  const { publish, posted } = createTestPublisher();
  await publish(id);
  await moveOutManually(harness.hz, 'payments:1001');
  await harness.click(id, ADA, 'cancel');
  posted.length = 0;
  expect(await publish(id)).toBeInstanceOf(Date);
  expect(posted).toEqual([]);
  harness.advanceClock(60_000);
  await publish(id);
  // An unmanaged cluster turns the final message into a warning, and gets a checklist.
  expect(posted).toEqual([expect.stringMatching(/^⚠️.*payments/), expect.stringContaining(id)]);
});

it('keeps an ended request active until the channel has accepted its card', async () => {
  harness = await createEngineHarness();
  const id = await harness.submitMoveOut('payments');
  const { publish, queue } = createTestPublisher();
  await publish(id);
  await harness.click(id, ADA, 'cancel');
  const rejection = new WebAPIPlatformError({ ok: false, error: 'is_archived' });
  vi.spyOn(queue, 'edit').mockRejectedValue(rejection);
  await expect(publish(id)).rejects.toThrow();
  const { requestStore } = harness.engine();
  expect(await requestStore.loadCursor(id)).toMatchObject({ postedSeq: 2 });
  await reconcileRequest(harness.engine(), id);
  expect(await requestStore.listActive()).toHaveLength(1);

  await createTestPublisher().publish(id);
  await reconcileRequest(harness.engine(), id);
  expect(await requestStore.listActive()).toEqual([]);
});

it.each([
  ['edit', 'msg_too_long'],
  ['post', 'invalid_blocks'],
] as const)(
  'finishes the thread in the channel although each full %s fails with %s',
  async (method, error) => {
    harness = await createEngineHarness();
    const id = await harness.submitApprovedMigration(['payments']);
    const { publish, posted, queue } = createTestPublisher();
    await publish(id);
    const reject = (render: () => { blocks: unknown[] }): undefined => {
      if (render().blocks.length > 0) throw new WebAPIPlatformError({ ok: false, error });
    };
    const { post, edit } = queue;
    if (method === 'post') queue.post = async (...args) => reject(args[1]) ?? post(...args);
    else queue.edit = async (...args) => reject(args[1]) ?? edit(...args);
    await harness.run(id);
    await publish(id);
    expect(posted).toContainEqual(expect.stringContaining(`<@${ADA}> <@${GRACE}> payments`));
    expect(await harness.engine().requestStore.loadCursor(id)).not.toHaveProperty('isRedirected');
  },
);
