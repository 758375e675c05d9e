/**
 * States of the example migration, in which `payments` moves from the source to the target.
 *
 * They are written out by hand on purpose. Tests use them as the expected values of the code that folds events, so they
 * must not depend on that code, as a state from `buildRequest` would.
 */

import type {
  ClusterLocation,
  ClusterLocations,
  MigrationEvent,
  RecoveryAction,
  StallReason,
} from '../../../src/domain/events/events.ts';
import {
  type HostDeletion,
  NO_HOST_DELETION,
  type RemainingHost,
} from '../../../src/domain/hosts/deletion.ts';
import { EMPTY_HISTORY } from '../../../src/domain/migration/history.ts';
import type { ObservedTask } from '../../../src/domain/migration/location.ts';
import type { Migration } from '../../../src/domain/migration/migration.ts';
import type { EventFields } from './request-builder.ts';
import { buildClusterSpec, MOVE_OUT_OPERATION, PAYMENTS, TAKEOVER_OPERATION } from './requests.ts';

export const STANDBY = 'payments:1002';

/** The location of `payments`, and of its standby if it has one. */
export function buildLocations(primary: ClusterLocation, standby?: ClusterLocation): ClusterLocations {
  return { [PAYMENTS]: primary, ...(standby && { [STANDBY]: standby }) };
}

/** The cluster is in the source, and no operation is open. */
export const WAITING: Migration = {
  clusters: [PAYMENTS],
  clusterSpecs: [buildClusterSpec()],
  approvedDestination: 'target',
  destination: 'target',
  knownLocations: buildLocations('source'),
  operation: { kind: 'none' },
  hostDeletion: NO_HOST_DELETION,
  history: EMPTY_HISTORY,
};
/** An operator has asked to send a lost move-out again. */
export const RESENDING: Migration = { ...WAITING, operation: { kind: 'none', isResend: true } };
/** The move-out has no response. */
export const MOVE_OUT_SENT: Migration = {
  ...WAITING,
  operation: { kind: 'sent', intent: MOVE_OUT_OPERATION },
};
/** The move-out is task 8. */
export const MOVING_OUT: Migration = {
  ...WAITING,
  operation: { kind: 'task', id: 8, intent: MOVE_OUT_OPERATION },
};
/** The task has succeeded, and the source's list has not confirmed that yet. */
export const MOVE_OUT_SUCCEEDED: Migration = {
  ...WAITING,
  operation: { kind: 'succeeded', intent: MOVE_OUT_OPERATION },
};
/** The move-out is confirmed, and the source has not been seen without the hosts yet. */
export const UNMANAGED: Migration = { ...WAITING, knownLocations: buildLocations('none') };
/** The takeover has no response. */
export const TAKEOVER_SENT: Migration = {
  ...UNMANAGED,
  operation: { kind: 'sent', intent: TAKEOVER_OPERATION },
};
/** The takeover is task 9. */
export const TAKING_OVER: Migration = {
  ...UNMANAGED,
  operation: { kind: 'task', id: 9, intent: TAKEOVER_OPERATION },
};
export const TAKEOVER_SUCCEEDED: Migration = {
  ...UNMANAGED,
  operation: { kind: 'succeeded', intent: TAKEOVER_OPERATION },
};
export const MANAGED_BY_TARGET: Migration = { ...WAITING, knownLocations: buildLocations('target') };

export const withStall = (migration: Migration, stallReason: StallReason): Migration => ({
  ...migration,
  stallReason,
});
/** Makes the source the destination, as an operator does with Roll Back. */
export const rollingBack = (migration: Migration): Migration => ({ ...migration, destination: 'source' });
/** Makes it the migration of a request that only moves the cluster out. */
export const withoutTarget = (migration: Migration): Migration => ({
  ...migration,
  approvedDestination: 'none',
  destination: 'none',
});

/** A primary and its standby, between two operations and with no hosts to wait for. */
export const buildPairMigration = (primary: ClusterLocation, standby: ClusterLocation): Migration => ({
  ...withDeletion({ cleared: { [PAYMENTS]: 'overridden', [STANDBY]: 'overridden' } }),
  clusters: [STANDBY, PAYMENTS],
  knownLocations: buildLocations(primary, standby),
});

/** An unmanaged cluster whose host deletion has come this far. */
export function withDeletion(progress: Partial<HostDeletion>): Migration {
  return { ...UNMANAGED, hostDeletion: { ...NO_HOST_DELETION, ...progress } };
}

/** An unmanaged cluster whose hosts no longer delay its takeover, for this reason. */
export const withClearance = (clearance: HostDeletion['cleared'][string]) =>
  withDeletion({ cleared: { [PAYMENTS]: clearance } });

/** Adds an operator's choice for the failed task, which has not been sent to OCP yet. */
export function withPendingAction(
  migration: Migration,
  pendingAction: 'retry' | 'roll-back',
  skip?: number[],
): Migration {
  const choice = { pendingAction, ...(skip && { skip }) };
  return { ...migration, operation: { ...migration.operation, ...choice } };
}

export const PAYMENTS_HOST_REF = { cluster: PAYMENTS, name: 'payments-a1' };

/** Builds host 11, `payments-a1`, which the source still lists. By default, it is to be deleted. */
export function buildRemainingHost(
  status: RemainingHost['status'],
  disposition: RemainingHost['disposition'] = { kind: 'delete' },
): RemainingHost {
  return { ...PAYMENTS_HOST_REF, id: 11, status, disposition };
}

/** Builds task 8 of a move-out, which is the default, or task 9 of a takeover. */
export const buildObservedTask = (kind: ObservedTask['kind'], intent = MOVE_OUT_OPERATION): ObservedTask => ({
  id: intent.kind === 'move-out' ? 8 : 9,
  intent,
  kind,
});

/** Builds the event of an operator's click on a recovery button. */
export function buildRecoveryEvent(
  action: RecoveryAction,
  details?: Partial<EventFields<'recovery-chosen'>>,
): MigrationEvent {
  return { type: 'recovery-chosen', action, locations: {}, clusters: [PAYMENTS], ...details };
}
