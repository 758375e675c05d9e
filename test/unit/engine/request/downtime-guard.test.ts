/**
 * Pausing requests after downtime, when the data may be a restored backup or the clock may be wrong. It is minute 20,
 * and a heartbeat that is more than 15 minutes off means downtime.
 */
import { describe, expect, it } from 'vitest';
import type { StartPolicy } from '../../../../src/domain/events/events.ts';
import { writeHeartbeatAndPauseIfLate } from '../../../../src/engine/request/downtime-guard.ts';
import { createIdleEngine, DISK_FULL_ERROR, failWith } from '../../../support/app/idle-engine.ts';
import { buildRequest, type RequestBuilder } from '../../../support/domain/request-builder.ts';
import { buildRequestedEvent, isoAtMinute, THREE_MIGRATIONS } from '../../../support/domain/requests.ts';

/** Creates an engine whose last heartbeat was at this minute. `listNewEvents` returns what it has stored since. */
async function createEngineWithHeartbeat(minute: number, history: RequestBuilder) {
  const idle = await createIdleEngine(history);
  await idle.heartbeatStore.write(isoAtMinute(minute));
  const listNewEvents = async () => (await idle.requestStore.read(idle.id))?.events.slice(idle.request.seq);
  return { ...idle, listNewEvents };
}

describe('the downtime guard', () => {
  it('pauses nothing after exactly 15 minutes without a heartbeat', async () => {
    const { engine, listNewEvents } = await createEngineWithHeartbeat(5, buildRequest().approve());

    await writeHeartbeatAndPauseIfLate(engine);

    expect(await listNewEvents()).toEqual([]);
  });

  it.each<StartPolicy>([{ kind: 'on-approval' }, { kind: 'off-peak' }, { kind: 'at', at: isoAtMinute(60) }])(
    'pauses an approved request with the start $kind after more than 15 minutes without a heartbeat',
    async (start) => {
      const { engine, listNewEvents } = await createEngineWithHeartbeat(
        4.9,
        buildRequest({ start }).approve(),
      );

      await writeHeartbeatAndPauseIfLate(engine);

      expect(await listNewEvents()).toMatchObject([{ type: 'paused', downSince: isoAtMinute(4.9) }]);
    },
  );

  it('pauses an approved request if the clock was set back by more than 15 minutes', async () => {
    const { engine, listNewEvents } = await createEngineWithHeartbeat(35.1, buildRequest().approve());

    await writeHeartbeatAndPauseIfLate(engine);

    expect(await listNewEvents()).toMatchObject([{ type: 'paused', downSince: isoAtMinute(35.1) }]);
  });

  it('does not pause a request that awaits approval, because it cannot start without a new decision', async () => {
    const { engine, listNewEvents } = await createEngineWithHeartbeat(0, buildRequest());

    await writeHeartbeatAndPauseIfLate(engine);

    expect(await listNewEvents()).toEqual([]);
  });

  it('does not pause a request whose clusters have all moved out, because nothing is left to start', async () => {
    const { engine, listNewEvents } = await createEngineWithHeartbeat(0, buildRequest().approve().moveOut());

    await writeHeartbeatAndPauseIfLate(engine);

    expect(await listNewEvents()).toEqual([]);
  });

  it('pauses a batch whose first cluster has moved out, because the others have yet to start', async () => {
    const batch = buildRequest(THREE_MIGRATIONS).approve().moveOut();
    const { engine, listNewEvents } = await createEngineWithHeartbeat(0, batch);

    await writeHeartbeatAndPauseIfLate(engine);

    expect(await listNewEvents()).toMatchObject([{ type: 'paused', downSince: isoAtMinute(0) }]);
  });

  it('pauses only the approved one of two requests', async () => {
    const { engine, requestStore, listNewEvents } = await createEngineWithHeartbeat(
      0,
      buildRequest().approve(),
    );
    await requestStore.open('MO-000000', buildRequestedEvent({ name: 'other' }));

    await writeHeartbeatAndPauseIfLate(engine);

    expect(await listNewEvents()).toMatchObject([{ type: 'paused' }]);
    expect((await requestStore.read('MO-000000'))?.events).toMatchObject([{ type: 'requested' }]);
  });

  it('does not pause a request again after a second downtime', async () => {
    const { engine, heartbeatStore, listNewEvents } = await createEngineWithHeartbeat(
      0,
      buildRequest().approve(),
    );
    await writeHeartbeatAndPauseIfLate(engine);

    await heartbeatStore.write(isoAtMinute(1));
    await writeHeartbeatAndPauseIfLate(engine);

    expect(await listNewEvents()).toMatchObject([{ type: 'paused', downSince: isoAtMinute(0) }]);
  });

  it('keeps the old heartbeat if the pause cannot be stored, so that the next attempt pauses', async () => {
    const { engine, requestStore, listNewEvents } = await createEngineWithHeartbeat(
      0,
      buildRequest().approve(),
    );
    const failingEngine = { ...engine, requestStore: { ...requestStore, append: failWith(DISK_FULL_ERROR) } };

    await expect(writeHeartbeatAndPauseIfLate(failingEngine)).rejects.toBe(DISK_FULL_ERROR);
    await writeHeartbeatAndPauseIfLate(engine);

    expect(await listNewEvents()).toMatchObject([{ type: 'paused', downSince: isoAtMinute(0) }]);
  });
});
