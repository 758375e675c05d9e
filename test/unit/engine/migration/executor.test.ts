import { expect, it, vi } from 'vitest';
import type { EventBody } from '../../../../src/domain/events/events.ts';
import type { Command } from '../../../../src/domain/planner/plan.ts';
import { executeCommands } from '../../../../src/engine/migration/executor.ts';
import { startSnapshot } from '../../../../src/engine/observation/snapshot-reader.ts';
import { PreconditionError, SlackError } from '../../../../src/ports/errors.ts';
import { OcpError } from '../../../../src/ports/ocp-client.ts';
import {
  APPROVAL,
  CANCELED,
  createIdleEngine,
  DISK_FULL,
  failWith,
} from '../../../support/app/idle-engine.ts';
import { ORDERS_CLUSTER } from '../../../support/domain/clusters.ts';
import {
  buildClusterSpec,
  foldEventBodies,
  PAYMENTS,
  TWO_MIGRATIONS,
} from '../../../support/domain/requests.ts';

const skip: Command = {
  kind: 'send',
  write: { kind: 'recover-task', ocp: 'hz', action: 'skip', taskId: 1, subtaskIds: [2, 3] },
};
const blocked = { type: 'stalled', reason: 'blocked', failure: { ocp: 'sh', kind: 'idc-mismatch' } } as const;

/** Returns an engine that has stored these events since the commands were planned. */
async function arrange(...events: EventBody[]) {
  const engine = await createIdleEngine([APPROVAL, ...events], TWO_MIGRATIONS);
  const pass = { request: foldEventBodies([APPROVAL], TWO_MIGRATIONS), snapshot: startSnapshot(engine) };
  return { ...engine, execute: (...commands: Command[]) => executeCommands(engine, pass, 0, commands) };
}

it.each<[string, EventBody, string]>([
  ['continues after a change to another migration', { ...blocked, migration: 1 }, '1,2 1,3'],
  ['stops after a change to its migration', { type: 'started', clusters: [PAYMENTS], migration: 0 }, ''],
  ['stops after a pause', { type: 'paused' }, ''],
  ['stops after a cancellation', CANCELED, ''],
])('%s', async (_, event, skipped) => {
  const { hz, execute } = await arrange(event);
  const skipSubtask = vi.spyOn(hz, 'skipSubtask').mockResolvedValue();
  await execute({ kind: 'store', events: [blocked] }, skip);
  expect(skipSubtask.mock.calls.join(' ')).toBe(skipped);
});

it('logs a stall once', async () => {
  const { log, id, execute } = await arrange();
  await execute(
    { kind: 'store', events: [blocked] },
    { kind: 'store', events: [{ type: 'sightings-changed', sightings: [] }] },
  );
  expect(log.warn).toHaveBeenCalledExactlyOnceWith('migration stalled', {
    request: id,
    clusters: PAYMENTS,
    reason: 'blocked',
    ocp: 'sh',
    cause: 'idc-mismatch',
  });
});

it.each([
  [new OcpError({}, { outcome: 'not-sent', retryAfterMs: 7 }), { outcome: 'not-sent', retryAfterMs: 7 }],
  [new PreconditionError('No.'), { outcome: 'rejected' }],
  [new SlackError('Timed out.'), { outcome: 'unknown' }],
])('logs a write that fails with %s, and returns %j', async (error, result) => {
  const { hz, log, execute } = await arrange();
  hz.skipSubtask = failWith(error);
  expect(await execute(skip)).toMatchObject({ result });
  expect(log.warn).toHaveBeenCalledOnce();
});

it('exports nothing without the key, and does not take a storage error for a failed call', async () => {
  const { secretStore, id, execute } = await arrange();
  const deliver: Command = {
    kind: 'send',
    write: {
      kind: 'deliver-credentials',
      ocp: 'hz',
      clusterSpec: buildClusterSpec(),
      entry: ORDERS_CLUSTER,
    },
  };
  expect(await execute(deliver)).toHaveProperty('result.failure.cause.code', 'encryption-key-lost');
  secretStore.get = failWith(DISK_FULL);
  await expect(execute(deliver)).rejects.toBe(DISK_FULL);
  await expect(execute({ kind: 'observe', queries: [{ kind: 'saved-strategies', id }] })).rejects.toBe(
    DISK_FULL,
  );
});

it('starts nothing if the heartbeat is missing', async () => {
  const { heartbeatStore, execute } = await arrange();
  heartbeatStore.read = vi.fn();
  expect(await execute({ kind: 'store', events: [blocked] }, skip)).not.toHaveProperty('result');
});
