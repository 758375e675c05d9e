/** The users, the spec and single events of the example request. `request-builder.ts` builds its whole history. */

import type { ClusterSpec } from '../../../src/domain/cluster/cluster-spec.ts';
import type {
  ActionKind,
  EventBody,
  MigrationEvent,
  Operation,
  RequestEvent,
  RequestSpec,
} from '../../../src/domain/events/events.ts';
import type { RequestStore } from '../../../src/ports/storage.ts';

export const REQUEST_ID = 'MO-7K3F2A';
export const ADA = 'U0ADA';
export const GRACE = 'U0GRACE';

/** The keys of the example clusters. `replica` is the standby of `payments`. */
export const PAYMENTS = 'payments:1001';
export const LOYALTY = 'loyalty:1002';
export const CARDS = 'cards:1003';
export const REPLICA = 'replica:1001';

const START_TIME_MS = Date.parse('2026-11-02T10:00:00Z');
/** Returns the time this many minutes after the example request was made, on Monday at 10:00 UTC. */
export const atMinute = (minutes: number): Date => new Date(START_TIME_MS + minutes * 60_000);
/** Like {@link atMinute}, as the text that events and statuses hold. */
export const isoAtMinute = (minutes: number): string => atMinute(minutes).toISOString();

/** Builds the spec of the example cluster `payments`. */
export function buildClusterSpec(overrides: Partial<ClusterSpec> = {}): ClusterSpec {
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
    backups: {
      strategies: [{ scope: 'the cluster', summary: 'full on Tuesday, NFS /obbackup/pay' }],
      recreated: ['the cluster'],
    },
    ...overrides,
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

/**
 * Builds the spec of a cluster with one host to delete, such as `loyalty-a1`, whose ID is `10 * id + 1`. Its version,
 * ports and backup strategy are its own too, so that a test notices if they are taken from another cluster.
 */
export function buildClusterWithOwnHost(id: number, name: string, type = 'PRIMARY'): ClusterSpec {
  const host = { id: 10 * id + 1, name: `${name}-a1`, address: `10.0.${id}.1` };
  return buildClusterSpec({
    id,
    name,
    type,
    obClusterId: type === 'STANDBY' ? 1001 : 1000 + id,
    obVersion: `4.2.${id}.0`,
    hostsToDelete: [{ ...host, zone: `zone${id}`, sqlPort: 2881 + 10 * id, sshPort: 2200 + id }],
    backups: {
      strategies: [{ scope: 'the cluster', summary: `full on Friday, NFS /obbackup/${name}` }],
      recreated: ['the cluster'],
    },
  });
}

/** The migrations of `payments` (ID 1, host 11) and `loyalty` (ID 2, host 21), in this order. */
export const TWO_MIGRATIONS: Partial<RequestSpec> = {
  migrations: [[buildClusterSpec()], [buildClusterWithOwnHost(2, 'loyalty')]],
};
/** Like {@link TWO_MIGRATIONS}, followed by the migration of `cards` (ID 3, host 31). */
export const THREE_MIGRATIONS: Partial<RequestSpec> = {
  migrations: [
    [buildClusterSpec()],
    [buildClusterWithOwnHost(2, 'loyalty')],
    [buildClusterWithOwnHost(3, 'cards')],
  ],
};

/** A schedule policy in UTC with no off-peak hours and no change freeze. */
export const UNRESTRICTED_SCHEDULE = { calendar: { timezone: 'UTC', freeze: [] } };

export const MOVE_OUT_OPERATION: Operation = { kind: 'move-out', cluster: PAYMENTS, role: 'source' };
export const TAKEOVER_OPERATION: Operation = { kind: 'takeover', cluster: PAYMENTS, role: 'target' };

export const MOVE_OUT_EVENTS: readonly MigrationEvent[] = [
  { type: 'operation-intended', operation: MOVE_OUT_OPERATION, lastTaskId: 7, status: 'RUNNING' },
  { type: 'operation-accepted', taskId: 8 },
  { type: 'operation-succeeded' },
  { type: 'operation-confirmed' },
];

/** Completes an event as the engine does. A user's event names the action that caused it. */
export function buildEvent(body: EventBody, actor: string, at: string): RequestEvent {
  const action = actor === 'moveout' ? undefined : findCausingAction(body);
  return { ...(action && { action }), at, ...body, actor };
}

function findCausingAction(body: EventBody): ActionKind | undefined {
  if (body.type === 'approved') return 'approve';
  if (body.type === 'paused') return 'pause';
  if (body.type === 'resumed') return 'resume';
  if (body.type === 'follow-ups-closed') return 'close-follow-ups';
  if (body.type === 'terminated') {
    return ({ rejected: 'reject', canceled: 'cancel', expired: undefined } as const)[body.outcome];
  }
  return body.type === 'ended' && body.outcome === 'handed-off' ? 'hand-off' : undefined;
}

/** Builds the event with which Ada requests the migration of one cluster. */
export function buildRequestedEvent(overrides: Partial<ClusterSpec> = {}): RequestEvent {
  const spec = { ...EXAMPLE_SPEC, migrations: [[buildClusterSpec(overrides)]] };
  return { type: 'requested', at: atMinute(0).toISOString(), actor: ADA, spec };
}

/** Builds the event with which Grace approves the example request. */
export function buildApprovedEvent(): RequestEvent {
  return buildEvent({ type: 'approved' }, GRACE, atMinute(1).toISOString());
}

/** Builds the event with which Ada cancels the example request. */
export function buildCanceledEvent(): RequestEvent {
  return buildEvent({ type: 'terminated', outcome: 'canceled' }, ADA, atMinute(2).toISOString());
}

/** Appends events to the current version of a stored request. */
export async function appendToRequest(
  requestStore: RequestStore,
  id: string,
  events: readonly RequestEvent[],
) {
  const { request } = (await requestStore.read(id)) ?? {};
  if (request === undefined) throw new Error(`There is no request ${id}.`);
  return requestStore.append(request, events);
}

/** The addresses of the consoles that views link to. */
export const CONSOLES = { hz: 'https://hz.example', sh: 'https://sh.example' };
