import { expect, it, vi } from 'vitest';
import { createVersionToken } from '../../../../src/domain/actions/decision.ts';
import type { EventBody } from '../../../../src/domain/events/events.ts';
import { reconcileMigrations } from '../../../../src/engine/migration/reconciler.ts';
import { handleAction, prepareAction } from '../../../../src/engine/request/action-handler.ts';
import { writeHeartbeatAndPauseIfLate } from '../../../../src/engine/request/downtime-guard.ts';
import { appendEvents } from '../../../../src/engine/request/event-writer.ts';
import { loadOpenRequests } from '../../../../src/engine/request/request-lookup.ts';
import { reconcileRequest } from '../../../../src/engine/request/request-reconciler.ts';
import { submitRequest } from '../../../../src/engine/request/submission.ts';
import { ignoreOperationalError, WriteOutcomeUnknownError } from '../../../../src/ports/errors.ts';
import type { Cursor } from '../../../../src/ports/storage.ts';
import {
  APPROVAL,
  CANCELED,
  createIdleEngine,
  DISK_FULL,
  failWith,
} from '../../../support/app/idle-engine.ts';
import {
  ADA,
  atMinute,
  buildRequestedEvent,
  EXAMPLE_SPEC,
  foldEventBodies,
  GRACE,
  inFirstMigration,
  MOVE_OUT_EVENTS,
} from '../../../support/domain/requests.ts';

const UNACKNOWLEDGED = new WriteOutcomeUnknownError(undefined);

it.each<[string, number, EventBody[], number]>([
  ['nothing after 15 minutes', 5, [APPROVAL], 0],
  ['each request after more than 15 minutes', 4.9, [APPROVAL], 1],
  ['each request if the clock was set back', 35.1, [APPROVAL], 1],
  ['nothing before the approval', 0, [], 0],
  ['nothing once all clusters are on their way', 0, [APPROVAL, ...inFirstMigration(...MOVE_OUT_EVENTS)], 0],
])('pauses %s, at most once and despite a storage error', async (_, minute, events, pauseCount) => {
  const { engine, heartbeatStore, requestStore, id, request } = await createIdleEngine(events);
  await requestStore.open('MO-000000', buildRequestedEvent({ name: 'other' }));
  const downSince = atMinute(minute).toISOString();
  for (let downtime = 0; downtime < 2; downtime += 1) {
    await heartbeatStore.write(downSince);
    await writeHeartbeatAndPauseIfLate({
      ...engine,
      requestStore: { ...requestStore, append: failWith(DISK_FULL) },
    }).catch(ignoreOperationalError);
    await writeHeartbeatAndPauseIfLate(engine);
  }
  expect((await requestStore.read(id))?.events.slice(request.seq)).toMatchObject(
    Array(pauseCount).fill({ type: 'paused', downSince }),
  );
});

it.each<[Partial<Cursor>, number]>([
  [{}, 0],
  [{ postedSeq: 2 }, 1],
  [{ isRedirected: true }, 1],
  [
    {
      alerts: {
        pause: {
          postedAt: new Date(0).toISOString(),
          isReminder: false,
          causes: [],
          migrations: [],
          summary: '',
          seenSeq: 1,
        },
      },
    },
    1,
  ],
])(
  'forgets an ended request, and archives it only once its thread is complete: %j',
  async (cursor, activeCount) => {
    const { engine, requestStore, memories, id } = await createIdleEngine([APPROVAL, CANCELED]);
    memories.set(id, {});
    await requestStore.saveCursor(id, { postedSeq: 3, ...cursor });
    expect(await reconcileRequest(engine, id)).toEqual(activeCount ? atMinute(20.25) : undefined);
    await reconcileMigrations(engine, id, 'active');
    expect(await requestStore.listActive()).toHaveLength(activeCount);
    expect([memories.size, await loadOpenRequests(engine)]).toEqual([0, []]);
  },
);

it('enqueues a request once its events are stored, or may be', async () => {
  const { engine, request, scheduler, requestStore } = await createIdleEngine();
  const append = () => appendEvents(engine, request, { decide: () => ({ events: [{ type: 'reminded' }] }) });
  await append();
  for (const error of [DISK_FULL, UNACKNOWLEDGED]) {
    requestStore.append = failWith(error);
    await expect(append()).rejects.toBe(error);
  }
  expect(scheduler.enqueue).toHaveBeenCalledTimes(2);
});

it('stores the secrets of a submission first, and keeps them only if its request was stored', async () => {
  const { engine, requestStore, secretStore, scheduler } = await createIdleEngine([CANCELED]);
  const submit = () => submitRequest(engine, { viewId: 'V1', spec: EXAMPLE_SPEC, secrets: { key: 'new' } });
  const { open } = requestStore;
  requestStore.open = failWith(DISK_FULL);
  await expect(submit()).rejects.toBe(DISK_FULL);
  expect(await secretStore.listIds()).toEqual([]);

  requestStore.open = async (id, event) => {
    if (await secretStore.get(id)) await open(id, event);
    throw UNACKNOWLEDGED;
  };
  expect(await submit()).toHaveProperty('opened');
  expect(scheduler.enqueue).toHaveBeenLastCalledWith(...(await secretStore.listIds()));
});

it.each([
  ['at the deadline', 'active', 60, 'action-unavailable'],
  ['after the requester has left', 'deactivated', 59, 'requester-deactivated'],
] as const)(
  'denies an approval %s but not a rejection, and stores no secrets',
  async (_, status, minute, denial) => {
    const { engine, request, id, users, clock, secretStore, scheduler } = await createIdleEngine();
    users.fetchAccountStatus = async (account) => (account === ADA ? status : 'active');
    clock.now = () => atMinute(minute);
    const action = { kind: 'approve', versionToken: createVersionToken(request, 'approve') } as const;
    expect(await handleAction(engine, id, GRACE, action, { key: 'new' })).toEqual({ request, denial });
    expect(await secretStore.listIds()).toEqual([]);
    expect(scheduler.enqueue).toHaveBeenCalledOnce();
    if (minute < 60) expect(await prepareAction(engine, request, GRACE, 'approve')).toEqual({ denial });
    expect(await prepareAction(engine, request, GRACE, 'reject')).not.toHaveProperty('denial');
  },
);

it('does not expire a request that was approved since it was read', async () => {
  const { engine, id, requestStore, clock } = await createIdleEngine([APPROVAL]);
  clock.now = () => atMinute(60);
  vi.spyOn(requestStore, 'read').mockResolvedValueOnce({ request: foldEventBodies([]), events: [] });
  await reconcileRequest(engine, id);
  expect(await loadOpenRequests(engine)).toHaveLength(1);
});

it('remembers what it has observed for an action, and keeps the timers', async () => {
  const { engine, id, memories } = await createIdleEngine([
    APPROVAL,
    ...inFirstMigration(...MOVE_OUT_EVENTS, { type: 'stalled', reason: 'unreachable' }),
  ]);
  memories.set(id, { 0: { recoverySentAt: 1 } });
  await handleAction(engine, id, GRACE, { kind: 'roll-back', versionToken: '' });
  expect(memories.get(id)?.[0]).toMatchObject({ recoverySentAt: 1, inconclusiveOcps: ['sh', 'hz'] });
});
