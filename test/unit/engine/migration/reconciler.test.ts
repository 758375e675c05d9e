import { assert, expect, it, vi } from 'vitest';
import { failureSchema } from '../../../../src/domain/failure/failure.ts';
import { reconcileMigrations, saveMemory } from '../../../../src/engine/migration/reconciler.ts';
import { appendEvents } from '../../../../src/engine/request/event-writer.ts';
import {
  APPROVAL,
  createIdleEngine,
  DISK_FULL,
  failWith,
  LOYALTY,
} from '../../../support/app/idle-engine.ts';
import { inFirstMigration, PAYMENTS, TWO_MIGRATIONS } from '../../../support/domain/requests.ts';

it("logs a delay when its OCP or cause changes, but not an OCP's normal lag", async () => {
  const { engine, request, log } = await createIdleEngine([APPROVAL]);
  const lags = ['operation-unlisted', 'result-unlisted', 'cluster-busy'].map((code) =>
    failureSchema.parse({ cause: { code, ocp: 'hz', cluster: PAYMENTS, status: 'OPERATING' } }),
  );
  for (const failure of [{ ocp: 'hz' }, { ocp: 'hz', code: '504' }, { ocp: 'sh' }, ...lags])
    saveMemory(engine, request, 0, { delay: { failure, since: 0 }, transition: 'same' });
  expect(log.warn.mock.calls.map(([, { ocp, cause }]) => `${ocp} ${cause}`)).toEqual([
    'hz call-failed',
    'sh call-failed',
  ]);
  expect(log.info).toHaveBeenCalledOnce();
});

it('reconciles the other migrations before it throws a storage error, and publishes the delay', async () => {
  const { engine, id, hz, log, scheduler } = await createIdleEngine(
    [APPROVAL, { type: 'paused' }],
    TWO_MIGRATIONS,
  );
  hz.listClusters = failWith(DISK_FULL);
  await expect(reconcileMigrations(engine, id, 'waiting')).rejects.toBe(DISK_FULL);
  expect(log.warn).toHaveBeenCalledWith('migration delayed', {
    request: id,
    clusters: LOYALTY,
    cause: 'storage-failed',
  });
  expect(scheduler.enqueuePublish).toHaveBeenCalledWith(id);
});

it('logs a failed read, and reads again if the migration has changed meanwhile', async () => {
  const { engine, id, hz, request, log } = await createIdleEngine([APPROVAL, { type: 'paused' }]);
  const listClusters = vi.spyOn(hz, 'listClusters').mockImplementationOnce(async () => {
    await appendEvents(engine, request, {
      decide: () => ({ events: inFirstMigration({ type: 'started', clusters: [PAYMENTS] }) }),
    });
    return [];
  });
  await reconcileMigrations(engine, id, 'waiting');
  expect(listClusters).toHaveBeenCalledTimes(2);
  expect(log.warn).toHaveBeenCalledWith('step failed', expect.anything());
});

it.each([{ inconclusiveOcps: [] }, { missingClusters: [PAYMENTS] }, { locations: {} }])(
  'publishes without an event once %j is no longer true',
  async (outdated) => {
    const { engine, id, memories, scheduler } = await createIdleEngine([APPROVAL, { type: 'paused' }]);
    await reconcileMigrations(engine, id, 'waiting');
    memories.set(id, { 0: { ...memories.get(id)?.[0], ...outdated, dueAt: 0 } });
    await reconcileMigrations(engine, id, 'waiting');
    expect(scheduler.enqueuePublish).toHaveBeenCalledTimes(2);
  },
);

it('ends with an internal error if the planner never gets to a wait', async () => {
  const { engine, id, hz, sh, request, internalErrors } = await createIdleEngine([
    APPROVAL,
    { type: 'paused' },
  ]);
  hz.listClusters = async () => [];
  sh.listClusters = async () => [];

  // The migration differs at every read, so the planner keeps asking for a new snapshot.
  let readCount = 0;
  engine.requestStore.read = async () => {
    readCount += 1;
    assert(readCount < 20_000, 'The loop has no limit.');
    const migrations = request.migrations.map((migration) => ({
      ...migration,
      history: { ...migration.history, changeSeq: readCount },
    }));
    return { request: { ...request, migrations }, events: [] };
  };

  const reconciled = internalErrors.track('waiting', id, () => reconcileMigrations(engine, id, 'waiting'));

  await expect(reconciled).rejects.toThrow(/rounds/);
  expect(internalErrors.isBlocking(id)).toBe(true);
});
