import { vi } from 'vitest';
import type { EventBody, RequestSpec } from '../../../src/domain/events/events.ts';
import { DEFAULT_TIMEOUTS } from '../../../src/domain/planner/timeouts.ts';
import type { EngineContext } from '../../../src/engine/context.ts';
import { createInternalErrors } from '../../../src/engine/internal-errors.ts';
import { getOcpByName } from '../../../src/engine/ocp-lookup.ts';
import { requireRequest } from '../../../src/engine/request/request-lookup.ts';
import { StorageError } from '../../../src/ports/errors.ts';
import { OcpError } from '../../../src/ports/ocp-client.ts';
import { createSecretStore } from '../../../src/secrets/secret-store.ts';
import { createHeartbeatStore } from '../../../src/storage/heartbeat-store.ts';
import { openRequestStore } from '../../../src/storage/request-store.ts';
import { appendToRequest, atMinute, buildEventLog, UNRESTRICTED_SCHEDULE } from '../domain/requests.ts';
import { createMemoryBackend } from '../storage/memory-backend.ts';

export const APPROVAL = { type: 'approved' } as const;
export const CANCELED = { type: 'closed', outcome: 'canceled' } as const;
export const LOYALTY = 'loyalty:1001';
export const DISK_FULL = new StorageError('The disk is full.');
export const NO_RESPONSE = new OcpError({ code: '504' }, { outcome: 'unknown' });
export const failWith = (error: Error) => () => Promise.reject(error);

/**
 * Creates an engine that has stored the example request with these events, and reconciles nothing by itself.
 * The time is minute 20. Each call to `hz` and `sh` fails as not sent, until a test replaces that method.
 */
export async function createIdleEngine(events: readonly EventBody[] = [], spec?: Partial<RequestSpec>) {
  const backend = createMemoryBackend();
  const hz = getOcpByName({ ocps: [] }, 'hz');
  const sh = getOcpByName({ ocps: [] }, 'sh');
  const diagnostics = {
    log: { debug: vi.fn(), info: vi.fn(), warn: vi.fn(), error: vi.fn() },
    scheduler: { enqueue: vi.fn(), enqueuePublish: vi.fn() },
    monotonicClock: { now: () => atMinute(0) },
  };
  const engine: EngineContext = {
    ...diagnostics,
    requestStore: await openRequestStore(backend),
    secretStore: createSecretStore(backend, 'xoxb-test'),
    heartbeatStore: createHeartbeatStore(backend),
    internalErrors: createInternalErrors(diagnostics),
    ocps: [hz, sh],
    users: { checkRole: vi.fn(), fetchAccountStatus: async () => 'active', expandGroups: vi.fn() },
    delivery: { deliver: vi.fn() },
    clock: { now: () => atMinute(20) },
    timeouts: DEFAULT_TIMEOUTS,
    schedulePolicy: { ...UNRESTRICTED_SCHEDULE, approvalTtlMs: 3_600_000 },
    admins: [],
    memories: new Map(),
    checkMemories: new Map(),
    proxyMemories: new Map(),
  };
  const id = 'MO-7K3F2A';
  for (const event of buildEventLog(events, spec))
    await (event.type === 'requested'
      ? engine.requestStore.open(id, event)
      : appendToRequest(engine.requestStore, id, [event]));
  await engine.heartbeatStore.write(atMinute(20).toISOString());
  return { ...engine, ...diagnostics, engine, hz, sh, id, request: await requireRequest(engine, id) };
}
