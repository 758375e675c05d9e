/** Whether appending an event enqueues the request, so that the reconcilers and the publisher react to it. */
import { describe, expect, it } from 'vitest';
import { appendEvents } from '../../../../src/engine/request/event-writer.ts';
import { WriteOutcomeUnknownError } from '../../../../src/ports/errors.ts';
import { createIdleEngine, DISK_FULL_ERROR, failWith } from '../../../support/app/idle-engine.ts';

const REMINDER = { decide: () => ({ kind: 'allowed', events: [{ type: 'reminded' }] }) as const };

describe('appending events', () => {
  it('enqueues the request once they are stored', async () => {
    const { engine, request, scheduler, id } = await createIdleEngine();

    await appendEvents(engine, request, REMINDER);

    expect(scheduler.enqueue).toHaveBeenCalledExactlyOnceWith(id);
  });

  it('throws, and enqueues nothing, if they were certainly not stored', async () => {
    const { engine, request, scheduler, requestStore } = await createIdleEngine();
    requestStore.append = failWith(DISK_FULL_ERROR);

    await expect(appendEvents(engine, request, REMINDER)).rejects.toBe(DISK_FULL_ERROR);

    expect(scheduler.enqueue).not.toHaveBeenCalled();
  });

  it('throws, but enqueues the request, if they may have been stored', async () => {
    const { engine, request, scheduler, requestStore, id } = await createIdleEngine();
    const unacknowledged = new WriteOutcomeUnknownError(undefined);
    requestStore.append = failWith(unacknowledged);

    await expect(appendEvents(engine, request, REMINDER)).rejects.toBe(unacknowledged);

    expect(scheduler.enqueue).toHaveBeenCalledExactlyOnceWith(id);
  });
});
