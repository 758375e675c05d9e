/** Requests as they stand after any events, without a run. */

import type { KeptCluster } from '../../src/request/cluster-record.ts';
import type { EventBody, Move, PartEvent, RequestEvent, Step, Terms } from '../../src/request/events.ts';
import { fold, type MoveRequest } from '../../src/request/request.ts';
import type { Store } from '../../src/run/ports/storage.ts';

export const ADA = 'U0ADA';
export const GRACE = 'U0GRACE';
export const PAYMENTS = 'payments:1001';

const BEGIN = Date.parse('2026-11-02T10:00:00Z');
export const at = (minutes: number): Date => new Date(BEGIN + minutes * 60_000);

export function moveOf(change: Partial<Move> = {}): Move {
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

export const TERMS: Terms = {
  requester: ADA,
  reason: 'Change 4812',
  approvers: [GRACE],
  requiredApprovals: 1,
  start: { kind: 'on-approval' },
  source: 'hz',
  target: 'sh',
  migrations: [[moveOf()]],
  excluded: [],
};
export const TWO: Partial<Terms> = { migrations: [[moveOf()], [moveOf({ id: 2, name: 'loyalty' })]] };

/** What Moveout keeps of that cluster. */
export const KEPT: KeptCluster = {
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
export const TIMES = { calendar: { timezone: 'UTC', freeze: [] } };

export const LEAVE: Step = { kind: 'move-out', cluster: PAYMENTS, ocp: 'source' };
export const ARRIVE: Step = { kind: 'takeover', cluster: PAYMENTS, ocp: 'target' };

export const LEAVES: readonly PartEvent[] = [
  { type: 'operation-intended', intent: LEAVE, lastTaskId: 7 },
  { type: 'operation-accepted', taskId: 8 },
  { type: 'operation-succeeded' },
  { type: 'operation-confirmed' },
];
export const ARRIVES: readonly PartEvent[] = [
  { type: 'operation-intended', intent: ARRIVE, lastTaskId: 0 },
  { type: 'operation-accepted', taskId: 9 },
  { type: 'operation-succeeded' },
  { type: 'operation-confirmed' },
];

export const first = (...events: readonly PartEvent[]): EventBody[] =>
  events.map((event) => ({ ...event, migration: 0 }));

/** Each event is a minute after the one before it; Grace does what people do. */
export function eventsAfter(bodies: readonly EventBody[], change: Partial<Terms> = {}): RequestEvent[] {
  const requested: EventBody = { type: 'requested', spec: { ...TERMS, ...change } };
  return [requested, ...bodies].map((body, minutes) => ({
    ...body,
    actor: minutes === 0 ? ADA : 'migration' in body && body.type !== 'recovery-chosen' ? 'moveout' : GRACE,
    at: at(minutes).toISOString(),
  }));
}

export function requestAfter(bodies: readonly EventBody[], change?: Partial<Terms>): MoveRequest {
  return fold('MO-7K3F2A', eventsAfter(bodies, change));
}

export function requested(move: Partial<Move> = {}): RequestEvent {
  const spec = { ...TERMS, migrations: [[moveOf(move)]] };
  return { type: 'requested', at: at(0).toISOString(), actor: ADA, spec };
}

export function approved(): RequestEvent {
  return { type: 'approved', at: at(1).toISOString(), actor: GRACE };
}

export function cancelled(): RequestEvent {
  return { type: 'closed', outcome: 'canceled', at: at(2).toISOString(), actor: ADA };
}

export async function appendTo(store: Store, id: string, events: readonly RequestEvent[]) {
  const { request } = (await store.read(id)) ?? {};
  if (request === undefined) throw new Error(`There is no request ${id}.`);
  return store.append(request, events);
}
