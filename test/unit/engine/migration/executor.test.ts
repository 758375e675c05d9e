/** Executing the planner's commands for `payments`, the first of the two migrations of an approved request. */
import { describe, expect, it, vi } from 'vitest';
import type { Command } from '../../../../src/domain/planner/plan.ts';
import { executeCommands } from '../../../../src/engine/migration/executor.ts';
import { startSnapshot } from '../../../../src/engine/observation/snapshot-reader.ts';
import { PreconditionError, SlackError } from '../../../../src/ports/errors.ts';
import { OcpError } from '../../../../src/ports/ocp-client.ts';
import { createIdleEngine, DISK_FULL_ERROR, failWith } from '../../../support/app/idle-engine.ts';
import { PAYMENTS_CLUSTER } from '../../../support/domain/clusters.ts';
import { buildRequest, type RequestBuilder } from '../../../support/domain/request-builder.ts';
import { buildClusterSpec, PAYMENTS, TWO_MIGRATIONS } from '../../../support/domain/requests.ts';

const STORE_A_STALL: Command = {
  kind: 'store',
  events: [{ type: 'stalled', reason: 'blocked', failure: { ocp: 'sh', kind: 'idc-mismatch' } }],
};
const SKIP_SUBTASKS: Command = {
  kind: 'send',
  write: { kind: 'recover-task', ocp: 'hz', action: 'skip', taskId: 1, subtaskIds: [2, 3] },
};
const DELIVER_CREDENTIALS: Command = {
  kind: 'send',
  write: { kind: 'deliver-credentials', ocp: 'hz', clusterSpec: buildClusterSpec(), entry: PAYMENTS_CLUSTER },
};

/** Creates an engine that has stored this history. `execute` runs commands that were planned right after the approval. */
async function createExecutor(history = buildRequest(TWO_MIGRATIONS).approve()) {
  const idle = await createIdleEngine(history);
  const pass = {
    request: buildRequest(TWO_MIGRATIONS).approve().request,
    snapshot: startSnapshot(idle.engine),
  };
  return { ...idle, execute: (...commands: Command[]) => executeCommands(idle.engine, pass, 0, commands) };
}

// Storing the event is refused if the plan has become stale, and the commands after it are then dropped.
describe('a write that follows a stored event', () => {
  it('is sent if only the other migration has changed since it was planned', async () => {
    const { hz, execute } = await createExecutor(
      buildRequest(TWO_MIGRATIONS).approve().nextMigration().stall({ reason: 'blocked' }),
    );
    const skipSubtask = vi.spyOn(hz, 'skipSubtask').mockResolvedValue();

    await execute(STORE_A_STALL, SKIP_SUBTASKS);

    const calls = skipSubtask.mock.calls.map(([taskId, subtaskId]) => ({ taskId, subtaskId }));
    expect(calls).toEqual([
      { taskId: 1, subtaskId: 2 },
      { taskId: 1, subtaskId: 3 },
    ]);
  });

  it.each<{ change: string; history: RequestBuilder }>([
    { change: 'its own migration has changed', history: buildRequest(TWO_MIGRATIONS).approve().start() },
    { change: 'the request was paused', history: buildRequest(TWO_MIGRATIONS).approve().pause() },
    { change: 'the request was canceled', history: buildRequest(TWO_MIGRATIONS).approve().cancel() },
  ])('is not sent if $change since it was planned', async ({ history }) => {
    const { hz, execute } = await createExecutor(history);
    const skipSubtask = vi.spyOn(hz, 'skipSubtask').mockResolvedValue();

    await execute(STORE_A_STALL, SKIP_SUBTASKS);

    expect(skipSubtask).not.toHaveBeenCalled();
  });

  it('is not sent if the heartbeat is missing, because that downtime pauses the request first', async () => {
    const { heartbeatStore, hz, execute } = await createExecutor();
    const skipSubtask = vi.spyOn(hz, 'skipSubtask').mockResolvedValue();
    heartbeatStore.read = async () => undefined;

    const pass = await execute(STORE_A_STALL, SKIP_SUBTASKS);

    expect(skipSubtask).not.toHaveBeenCalled();
    // Only a write that was attempted has a result.
    expect(pass).not.toHaveProperty('result');
  });
});

describe('a stored stall', () => {
  it('is logged once, and not again with the next event', async () => {
    const { log, id, execute } = await createExecutor();

    await execute(STORE_A_STALL, { kind: 'store', events: [{ type: 'sightings-changed', sightings: [] }] });

    expect(log.warn).toHaveBeenCalledExactlyOnceWith('migration stalled', {
      request: id,
      clusters: PAYMENTS,
      reason: 'blocked',
      ocp: 'sh',
      cause: 'idc-mismatch',
    });
  });
});

describe('a write that fails', () => {
  it.each<{ title: string; error: Error; result: object }>([
    {
      title: 'is logged, and has the outcome and the retry time that an OCP error states',
      error: new OcpError({}, { outcome: 'not-sent', retryAfterMs: 7 }),
      result: { outcome: 'not-sent', retryAfterMs: 7 },
    },
    {
      title: 'is logged, and counts as rejected after an unmet precondition, because nothing was done',
      error: new PreconditionError('No.'),
      result: { outcome: 'rejected' },
    },
    {
      title: 'is logged, and has an unknown outcome after any other operational error',
      error: new SlackError('Timed out.'),
      result: { outcome: 'unknown' },
    },
  ])('$title', async ({ error, result }) => {
    const { hz, log, execute } = await createExecutor();
    hz.skipSubtask = failWith(error);

    const pass = await execute(SKIP_SUBTASKS);

    expect(pass.result).toMatchObject(result);
    expect(log.warn).toHaveBeenCalledOnce();
  });

  it('reports a lost encryption key if credentials are to be delivered while no key is stored', async () => {
    const { execute } = await createExecutor();

    const pass = await execute(DELIVER_CREDENTIALS);

    expect(pass.result).toMatchObject({ failure: { cause: { code: 'encryption-key-lost' } } });
  });
});

describe('a storage error', () => {
  it('is thrown during a write, instead of being taken for a failed call', async () => {
    const { secretStore, execute } = await createExecutor();
    secretStore.get = failWith(DISK_FULL_ERROR);

    await expect(execute(DELIVER_CREDENTIALS)).rejects.toBe(DISK_FULL_ERROR);
  });

  it('is thrown during a read, instead of being taken for a failed call', async () => {
    const { secretStore, id, execute } = await createExecutor();
    secretStore.get = failWith(DISK_FULL_ERROR);

    const reading = execute({ kind: 'observe', queries: [{ kind: 'saved-strategies', id }] });

    await expect(reading).rejects.toBe(DISK_FULL_ERROR);
  });
});
