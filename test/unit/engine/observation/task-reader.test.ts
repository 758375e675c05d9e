/** Which OCP task is reported for a request that migrates `payments` (index 0) and then `loyalty` (index 1) from hz. */
import { describe, expect, it, vi } from 'vitest';
import { fetchTaskReport } from '../../../../src/engine/observation/task-reader.ts';
import { createIdleEngine } from '../../../support/app/idle-engine.ts';
import { buildTask, PAYMENTS_HOST } from '../../../support/domain/clusters.ts';
import { buildRequest } from '../../../support/domain/request-builder.ts';
import { TWO_MIGRATIONS } from '../../../support/domain/requests.ts';

describe('the task report', () => {
  it('is about the first migration, and has no task, if none has started', async () => {
    const { engine, request } = await createIdleEngine(buildRequest(TWO_MIGRATIONS).approve());

    expect(await fetchTaskReport(engine, request)).toEqual({ kind: 'current', migrationIndex: 0 });
  });

  it("has the source's task during a move-out, with host names instead of addresses", async () => {
    const history = buildRequest(TWO_MIGRATIONS).approve().start().startTask('move-out', { taskId: 8 });
    const { engine, request, hz } = await createIdleEngine(history);
    const subtask = { id: 1, name: '', status: '', host: PAYMENTS_HOST.address };
    hz.fetchTask = vi.fn(async () => buildTask(8, 'running', { subtasks: [subtask] }));

    const report = await fetchTaskReport(engine, request);

    expect(hz.fetchTask).toHaveBeenCalledWith(8);
    expect(report).toMatchObject({ ocp: 'hz', task: { subtasks: [{ host: PAYMENTS_HOST.name }] } });
  });

  it('is about a stalled move-out, even if the next migration has begun its preparation', async () => {
    const history = buildRequest(TWO_MIGRATIONS)
      .approve()
      .start()
      .startTask('move-out')
      .stall({ reason: 'task-failed' });
    const { engine, request } = await createIdleEngine(history.nextMigration().start());

    expect(await fetchTaskReport(engine, request)).toMatchObject({ migrationIndex: 0 });
  });

  it('is about the last migration once all have ended', async () => {
    const { engine, request } = await createIdleEngine(buildRequest(TWO_MIGRATIONS).approve().migrateRest());

    expect(await fetchTaskReport(engine, request)).toMatchObject({ migrationIndex: 1 });
  });
});
