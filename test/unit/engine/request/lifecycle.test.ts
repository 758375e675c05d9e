import { expect, it } from 'vitest';
import { createVersionToken } from '../../../../src/domain/actions/decision.ts';
import { handleAction } from '../../../../src/engine/request/action-handler.ts';
import { writeHeartbeatAndPauseIfLate } from '../../../../src/engine/request/downtime-guard.ts';
import { appendEvents } from '../../../../src/engine/request/event-writer.ts';
import { loadOpenRequests } from '../../../../src/engine/request/request-lookup.ts';
import { reconcileRequest } from '../../../../src/engine/request/request-reconciler.ts';
import type { Cursor } from '../../../../src/ports/storage.ts';
import { APPROVAL, createIdleEngine, DISK_FULL } from '../../../fixtures/engine.ts';
import { ADA, atMinute, GRACE } from '../../../fixtures/requests.ts';

it.each([
  [5, false],
  [4.9, true],
  [35.1, true],
])('at minute 20, takes a heartbeat of minute %d for downtime: %s', async (minute, wasDown) => {
  const { engine, heartbeatStore, requestStore, id } = await createIdleEngine([APPROVAL]);
  const downSince = atMinute(minute).toISOString();
  await heartbeatStore.write(downSince);
  await writeHeartbeatAndPauseIfLate(engine);
  expect((await requestStore.read(id))?.events.at(-1)).toMatchObject(
    wasDown ? { type: 'paused', downSince } : APPROVAL,
  );
});

it.each<[Partial<Cursor>, number]>([
  [{}, 0],
  [{ postedSeq: 1 }, 1],
  [{ isRedirected: true }, 1],
  [{ alerts: [] }, 1],
])(
  'forgets an ended request, and archives it only once its thread is complete: %j',
  async (cursor, activeCount) => {
    const { engine, requestStore, memories, id } = await createIdleEngine([
      { type: 'closed', outcome: 'canceled' },
    ]);
    memories.set(id, {});
    await requestStore.saveCursor(id, { postedSeq: 2, ...cursor });
    expect(await reconcileRequest(engine, id)).toEqual(activeCount ? atMinute(20.25) : undefined);
    expect(await requestStore.listActive()).toHaveLength(activeCount);
    expect([memories.size, await loadOpenRequests(engine)]).toEqual([0, []]);
  },
);

it('enqueues a request only after the work that follows its events, even if that fails', async () => {
  const { engine, request, scheduler } = await createIdleEngine();
  const onStored = async () => {
    expect(scheduler.enqueue).not.toHaveBeenCalled();
    throw DISK_FULL;
  };
  await expect(
    appendEvents(engine, request, { decide: () => ({ events: [{ type: 'reminded' }] }), onStored }),
  ).rejects.toBe(DISK_FULL);
  expect(scheduler.enqueue).toHaveBeenCalledOnce();
});

it.each([
  ['by the requester', ADA, 'active', 20, 'own-request'],
  ['at the deadline', GRACE, 'active', 60, 'action-unavailable'],
  ['after the requester has left', GRACE, 'deactivated', 59, 'requester-deactivated'],
] as const)(
  'denies an approval %s, and stores none of its secrets',
  async (_, user, status, minute, denial) => {
    const { engine, request, id, users, clock, secretStore, scheduler } = await createIdleEngine();
    users.fetchAccountStatus = async (account) => (account === ADA ? status : 'active');
    clock.now = () => atMinute(minute);
    const action = { kind: 'approve', versionToken: createVersionToken(request, 'approve') } as const;
    expect(await handleAction(engine, id, user, action, { key: 'new' })).toEqual({ request, denial });
    expect(await secretStore.listIds()).toEqual([]);
    expect(scheduler.enqueue).toHaveBeenCalledOnce();
  },
);
