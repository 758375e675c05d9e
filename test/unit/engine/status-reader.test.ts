/**
 * What the engine reports to be doing for a request that migrates `payments` (index 0) and then `loyalty` (index 1).
 */
import { describe, expect, it } from 'vitest';
import { getActivity, getRequestStatus } from '../../../src/engine/status-reader.ts';
import { createIdleEngine } from '../../support/app/idle-engine.ts';
import { buildRequest } from '../../support/domain/request-builder.ts';
import { isoAtMinute, PAYMENTS, TWO_MIGRATIONS } from '../../support/domain/requests.ts';

const buildMovingOut = () => buildRequest(TWO_MIGRATIONS).approve().start().startTask('move-out');

describe('the pace of a request', () => {
  /** What the engine remembers about a migration whose read has failed. */
  const RETRYING_A_READ = { delay: { failure: {}, since: 0 } };

  it('is idle before a migration has started', async () => {
    const { engine, request } = await createIdleEngine(buildRequest(TWO_MIGRATIONS).approve());

    expect(getActivity(engine, request).pace).toBe('idle');
  });

  it('is running while a cluster moves out', async () => {
    const { engine, request } = await createIdleEngine(buildMovingOut());

    expect(getActivity(engine, request).pace).toBe('running');
  });

  it('is running while a migration that has not started retries a read', async () => {
    const { engine, request, memories, id } = await createIdleEngine(buildRequest(TWO_MIGRATIONS).approve());
    memories.set(id, { 1: RETRYING_A_READ });

    expect(getActivity(engine, request).pace).toBe('running');
  });

  it('is stalled if one migration has stalled, and the other has sent nothing yet', async () => {
    const history = buildMovingOut().stall({ reason: 'task-failed' }).nextMigration().start();
    const { engine, request } = await createIdleEngine(history);

    expect(getActivity(engine, request).pace).toBe('stalled');
  });

  it('is running if one migration has stalled, but the other retries a read', async () => {
    const history = buildMovingOut().stall({ reason: 'task-failed' });
    const { engine, request, memories, id } = await createIdleEngine(history);
    memories.set(id, { 1: RETRYING_A_READ });

    expect(getActivity(engine, request).pace).toBe('running');
  });

  it('is idle once all migrations have ended, even if a failed read is still remembered', async () => {
    const { engine, request, memories, id } = await createIdleEngine(
      buildRequest(TWO_MIGRATIONS).approve().migrateRest(),
    );
    memories.set(id, { 1: RETRYING_A_READ });

    expect(getActivity(engine, request).pace).toBe('idle');
  });
});

describe('the activity of a request', () => {
  const { migration: blockedMigration } = buildRequest(TWO_MIGRATIONS).approve().stall({ reason: 'blocked' });

  it('has a stall that the engine has seen since the request was loaded', async () => {
    const { engine, request, memories, id } = await createIdleEngine(buildRequest(TWO_MIGRATIONS).approve());
    memories.set(id, { 0: { migration: blockedMigration } });

    expect(getActivity(engine, request).hasStall).toBe(true);
  });

  it('has no stall if the one that the engine remembers belongs to a migration that has ended', async () => {
    const { engine, request, memories, id } = await createIdleEngine(
      buildRequest(TWO_MIGRATIONS).approve().migrate(),
    );
    memories.set(id, { 0: { migration: blockedMigration } });

    expect(getActivity(engine, request).hasStall).toBe(false);
  });

  it('counts all requests that the engine has in its memory, not only this one', async () => {
    const { engine, request, memories, id } = await createIdleEngine(buildRequest(TWO_MIGRATIONS).approve());
    memories.set(id, {}).set('MO-OTHER', {});

    expect(getActivity(engine, request).requestCount).toBe(2);
  });
});

it("shows the time of a request's own check, although another request has checked the same cluster", async () => {
  const { engine, request, checkMemories, id } = await createIdleEngine(buildRequest().approve().migrate());
  const checkAt = (minute: number) => new Map([[PAYMENTS, { checkedAt: isoAtMinute(minute), readAt: 0 }]]);
  checkMemories.set('MO-OTHER', checkAt(9)).set(id, checkAt(5));

  expect(getRequestStatus(engine, request).clusters).toMatchObject([{ checkedAt: isoAtMinute(5) }]);
});
