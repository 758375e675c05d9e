/** Requests as they stand after any events, without a run. */

import type { TrackedCluster } from '../../src/request/cluster-record.ts';
import type {
  ClusterSpec,
  EventBody,
  MigrationEvent,
  Operation,
  RequestEvent,
  RequestSpec,
} from '../../src/request/events.ts';
import { foldRequest, type MigrationRequest } from '../../src/request/request.ts';
import type { RequestStore } from '../../src/run/ports/storage.ts';

export const ADA = 'U0ADA';
export const GRACE = 'U0GRACE';
export const PAYMENTS = 'payments:1001';

const START_TIME_MS = Date.parse('2026-11-02T10:00:00Z');
export const atMinute = (minutes: number): Date => new Date(START_TIME_MS + minutes * 60_000);

export function buildClusterSpec(change: Partial<ClusterSpec> = {}): ClusterSpec {
  return {
    id: 1,
    name: 'payments',
    obClusterId: 1001,
    type: 'PRIMARY',
    status: 'RUNNING',
    hostsToDelete: [
      { id: 11, name: 'payments-a1', address: '10.0.1.1', zone: 'zone1', sqlPort: 2881, sshPort: 22 },
    ],
    retainedHosts: [],
    warnings: [],
    ...change,
  };
}

export const EXAMPLE_SPEC: RequestSpec = {
  requester: ADA,
  reason: 'Change 4812',
  approvers: [GRACE],
  requiredApprovals: 1,
  start: { kind: 'on-approval' },
  source: 'hz',
  target: 'sh',
  migrations: [[buildClusterSpec()]],
  excluded: [],
};
export const TWO_MIGRATIONS: Partial<RequestSpec> = {
  migrations: [[buildClusterSpec()], [buildClusterSpec({ id: 2, name: 'loyalty' })]],
};

/** What Moveout keeps of that cluster. */
export const TRACKED_CLUSTER: TrackedCluster = {
  id: 'CL-000000000001',
  name: 'payments',
  obClusterId: 1001,
  addresses: ['10.0.1.1'],
  request: 'MO-7K3F2A',
  strategies: [],
  source: 'hz',
  locations: {},
};
/** In UTC, at any hour. */
export const UNRESTRICTED_SCHEDULE = { calendar: { timezone: 'UTC', freeze: [] } };

export const MOVE_OUT_OPERATION: Operation = { kind: 'move-out', cluster: PAYMENTS, ocp: 'source' };
export const TAKEOVER_OPERATION: Operation = { kind: 'takeover', cluster: PAYMENTS, ocp: 'target' };

export const MOVE_OUT_EVENTS: readonly MigrationEvent[] = [
  { type: 'operation-intended', intent: MOVE_OUT_OPERATION, lastTaskId: 7 },
  { type: 'operation-accepted', taskId: 8 },
  { type: 'operation-succeeded' },
  { type: 'operation-confirmed' },
];
export const TAKEOVER_EVENTS: readonly MigrationEvent[] = [
  { type: 'operation-intended', intent: TAKEOVER_OPERATION, lastTaskId: 0 },
  { type: 'operation-accepted', taskId: 9 },
  { type: 'operation-succeeded' },
  { type: 'operation-confirmed' },
];

export const inFirstMigration = (...events: readonly MigrationEvent[]): EventBody[] =>
  events.map((event) => ({ ...event, migration: 0 }));

/** Each event is a minute after the one before it; Grace does what people do. */
export function buildEventLog(
  bodies: readonly EventBody[],
  change: Partial<RequestSpec> = {},
): RequestEvent[] {
  const requested: EventBody = { type: 'requested', spec: { ...EXAMPLE_SPEC, ...change } };
  return [requested, ...bodies].map((body, minutes) => ({
    ...body,
    actor: minutes === 0 ? ADA : 'migration' in body && body.type !== 'recovery-chosen' ? 'moveout' : GRACE,
    at: atMinute(minutes).toISOString(),
  }));
}

export function buildRequest(bodies: readonly EventBody[], change?: Partial<RequestSpec>): MigrationRequest {
  return foldRequest('MO-7K3F2A', buildEventLog(bodies, change));
}

export function buildRequestedEvent(move: Partial<ClusterSpec> = {}): RequestEvent {
  const spec = { ...EXAMPLE_SPEC, migrations: [[buildClusterSpec(move)]] };
  return { type: 'requested', at: atMinute(0).toISOString(), actor: ADA, spec };
}

export function buildApprovedEvent(): RequestEvent {
  return { type: 'approved', at: atMinute(1).toISOString(), actor: GRACE };
}

export function buildCanceledEvent(): RequestEvent {
  return { type: 'closed', outcome: 'canceled', at: atMinute(2).toISOString(), actor: ADA };
}

export async function appendToRequest(store: RequestStore, id: string, events: readonly RequestEvent[]) {
  const { request } = (await store.read(id)) ?? {};
  if (request === undefined) throw new Error(`There is no request ${id}.`);
  return store.append(request, events);
}
