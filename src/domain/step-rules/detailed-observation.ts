import type { MigrationEvent } from '../events/events.ts';
import type { ClusterObservation } from '../migration/location.ts';
import type { PresenceReport } from '../observation/sightings.ts';
import type { MigrationMemory } from './memory.ts';

/**
 * A {@link ClusterObservation} with the details that the engine and a user's action need, but the state machine
 * does not.
 */
export interface DetailedObservation extends ClusterObservation {
  /** What each OCP that was asked says about each cluster. */
  readonly reports: readonly PresenceReport[];
  /** The names of the OCPs that did not confirm whether they manage the clusters; `undefined` if none was asked. */
  readonly inconclusiveOcps?: readonly string[];
  /** The observation is unexpected and not yet confirmed, or someone is operating on the cluster in a console. */
  readonly isUnconfirmed?: boolean;
  /** What must be stored before anything else happens. */
  readonly unstoredEvents: readonly MigrationEvent[];
}

/** An observation, and what the engine remembers of it. */
export interface ObservationResult {
  readonly observation: DetailedObservation;
  /** The changes to the migration's memory. */
  readonly memory: MigrationMemory;
}
