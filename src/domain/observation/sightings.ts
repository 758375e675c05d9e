/**
 * Sightings: the OCPs that have listed a cluster that Moveout considers unmanaged.
 *
 * An OCP that has released a cluster, or never had it, need not respond before a takeover. Once it has listed the
 * cluster it must be seen without it, or a single failed read would let a second OCP take the cluster over.
 *
 * For example, `payments` has moved out of hz, and someone takes it over in hz's console again. Moveout sees that once,
 * and then hz stops responding. The sighting keeps sh from taking `payments` over as well.
 */

import type { OcpRole, Sighting } from '../events/events.ts';
import type { Migration, MigrationState } from '../migration/migration.ts';
import type { Presence } from './presence.ts';
import { hasEmptyList, isManaging, mayHaveCluster } from './presence.ts';

/** What one read of an OCP says about one cluster. */
export interface PresenceReport {
  /** The OCP's name. */
  readonly ocp: string;
  /** Absent for a third OCP, which is neither the source nor the target. */
  readonly role?: OcpRole;
  /** The cluster's key. */
  readonly key: string;
  readonly presence: Presence;
}

/** Returns the sightings after one read of one OCP, which may begin or end that OCP's sighting of the cluster. */
export function updateSightings(
  migration: Migration,
  sightings: readonly Sighting[],
  report: PresenceReport,
): readonly Sighting[] {
  const { ocp, role, key, presence } = report;
  const existingSighting = findSighting(sightings, report);
  const otherSightings = sightings.filter((sighting) => sighting !== existingSighting);

  // An OCP that is the cluster's recorded location must respond anyway, so any sighting of it is dropped.
  if (role !== undefined && migration.knownLocations[key] === role) return otherSightings;

  // The read matters only if this OCP could get in the way of another OCP's takeover. A third OCP counts whenever a
  // takeover is planned, because even a move-out that is still running is soon followed by the takeover.
  const isThirdOcp = role === undefined;
  const isTakeoverPlanned = migration.destination !== 'none';
  const canInterfere = (isThirdOcp && isTakeoverPlanned) || isAwaitingTakeoverElsewhere(migration, report);
  if (!canInterfere) return sightings;

  if (isSighting(migration, report)) {
    return existingSighting === undefined ? [...sightings, { ocp, cluster: key }] : sightings;
  }

  // Only a clear no ends a sighting. An empty list is no clear no, because an OCP that is restarting returns one
  // although it has the cluster.
  const isClearlyGone =
    isManaging(presence) === false && !mayHaveCluster(presence) && !hasEmptyList(presence);
  return isClearlyGone ? otherSightings : sightings;
}

/** Whether a read counts as seeing the cluster in that OCP. */
function isSighting(
  { history, waivedOcps }: Migration,
  { ocp, role, key, presence }: PresenceReport,
): boolean {
  // A list with the very entry that Moveout's move-out has removed is merely out of date.
  const isRemovedEntry =
    role === 'source' && presence.entry !== undefined && presence.entry.id === history.removedIds[key];
  if (!mayHaveCluster(presence) || isRemovedEntry) return false;

  const isTakingOver = presence.kind === 'arriving' && presence.task.state === 'running';
  if (isManaging(presence) || isTakingOver) return true;

  // Anything less, such as a failed takeover, is only a doubt. It counts unless an operator has waived this OCP.
  return !waivedOcps?.includes(ocp);
}

/**
 * Whether an OCP that was seen with a cluster may still have it, although this read does not show that. The takeover
 * must then wait.
 */
export function isSightingUnresolved(
  migration: MigrationState,
  sightings: readonly Sighting[],
  report: PresenceReport,
): boolean {
  // A sighting can only hold up another OCP's takeover, and only until that is sent.
  if (!isAwaitingTakeoverElsewhere(migration, report)) return false;

  // An OCP that is seen to manage the cluster shows as its location, so nothing is in doubt.
  const { role, presence } = report;
  if (isManaging(presence)) return false;

  // A takeover in the source or the target needs no wait here, because the transition table follows its task. It does
  // not follow a task in a third OCP, so there the sighting must hold up the takeover.
  if (presence.kind === 'arriving' && role !== undefined) return false;

  return findSighting(sightings, report) !== undefined;
}

/** Whether the cluster awaits a takeover that has not been sent yet, by an OCP other than the one that was read. */
function isAwaitingTakeoverElsewhere(
  { operation, destination, knownLocations }: MigrationState,
  { role, key }: PresenceReport,
): boolean {
  const location = knownLocations[key];
  const awaitsTakeover = destination !== 'none' && (location === 'none' || location === 'other');
  return awaitsTakeover && operation.kind === 'none' && role !== destination;
}

function findSighting(sightings: readonly Sighting[], { ocp, key }: PresenceReport): Sighting | undefined {
  return sightings.find((sighting) => sighting.ocp === ocp && sighting.cluster === key);
}
