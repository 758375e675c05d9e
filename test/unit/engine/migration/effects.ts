/** What a migration's steps do, as the tests record and expect it. */

import type { BackupStrategy } from '../../../../src/domain/backup/backup-strategy.ts';
import type { ClusterIdentity } from '../../../../src/domain/cluster/cluster.ts';
import type { MigrationEvent } from '../../../../src/domain/events/events.ts';
import type { TakeoverParams } from '../../../../src/domain/observation/precheck.ts';
import type { MoveOutParams } from '../../../../src/domain/preflight/cluster-plan.ts';
import type { RequestSecrets } from '../../../../src/domain/request/secrets.ts';

/** A call that changes something in an OCP. */
export type RecordedWrite =
  | { kind: 'deliver-credentials'; entry: ClusterIdentity }
  | { kind: 'move-out'; clusterId: number; params: MoveOutParams }
  | { kind: 'delete-hosts'; hosts: readonly { id: number }[] }
  | { kind: 'takeover'; params: TakeoverParams }
  | { kind: 'recover-task'; action: string; taskId: number; subtaskIds: readonly number[] }
  | { kind: 'create-strategy'; clusterId: number; strategy: BackupStrategy };

/** Something that is not an event: a write to an OCP or the secret store, the start of new reads, or a wait. */
type CallOrWait =
  | (RecordedWrite & { readonly ocp: string })
  | { readonly kind: 'save-secrets'; readonly secrets: RequestSecrets }
  | { readonly kind: 'read-again' }
  | { readonly kind: 'wait'; readonly waitMs: number };

/** A stored event, which has a `type`, or a call or a wait, which has a `kind`. */
export type Effect = MigrationEvent | CallOrWait;

type EffectName = MigrationEvent['type'] | CallOrWait['kind'];

/** Any of the fields of a value, at any depth. */
export type SomeFields<Value> = {
  readonly [Key in keyof Value]?: SomeFields<Value[Key]> | Value[Key] | undefined;
};

type NamedFields<Union, Key extends keyof Union> = Union extends unknown
  ? Pick<Union, Key> & SomeFields<Union>
  : never;

/**
 * The name of an effect, or its name with the fields that a test is about.
 *
 * An object matches partially, at any depth, but an array in it must have the same length. A field that is expected to
 * be `undefined` must exist with that value.
 */
export type ExpectedEffect =
  | EffectName
  | NamedFields<MigrationEvent, 'type'>
  | NamedFields<CallOrWait, 'kind'>;

export function getEffectName(effect: Effect): EffectName {
  return 'type' in effect ? effect.type : effect.kind;
}

/** Reads the running task again on the scheduler's next tick. */
export const POLLS_TASK: ExpectedEffect = { kind: 'wait', waitMs: 0 };
/** Stores and sends nothing, and looks again in two seconds. */
export const LOOKS_AGAIN: ExpectedEffect = { kind: 'wait', waitMs: 2_000 };
/** Stores and sends nothing, and looks again in 15 seconds, as a stalled or blocked migration does. */
export const STAYS_STALLED: ExpectedEffect = { kind: 'wait', waitMs: 15_000 };
/** Repeats all reads except the prechecks. */
export const READS_AGAIN: ExpectedEffect = 'read-again';

/** Reads again, saves the backup strategies, stores an intent and sends the move-out. */
export const MOVES_OUT: readonly ExpectedEffect[] = [
  READS_AGAIN,
  'save-secrets',
  'operation-intended',
  'move-out',
];
/** Stores an intent and sends the takeover. */
export const TAKES_OVER: readonly ExpectedEffect[] = ['operation-intended', 'takeover'];
/** Ends a stall, and begins a new attempt with new reads. */
export const STARTS_NEW_ATTEMPT: readonly ExpectedEffect[] = ['stall-cleared', READS_AGAIN];
