/**
 * Sightings: the OCPs that have listed a cluster that Moveout considers unmanaged.
 *
 * An OCP that has released a cluster, or never had it, need not respond before a takeover. Once it has listed the
 * cluster it must be seen without it, or a single failed read would let a second OCP take the cluster over.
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
  /** The cluster key, `name:obClusterId`. */
  readonly key: string;
  readonly presence: Presence;
}

/** Returns the sightings after a read, which may begin or end one. */
export function updateSightings(
  migration: Migration,
  sightings: readonly Sighting[],
  report: PresenceReport,
): readonly Sighting[] {
  const { ocp, role, key, presence } = report;
  const known = findSighting(sightings, report);
  const others = sightings.filter((sighting) => sighting !== known);
  // An OCP that is the cluster's recorded location must respond anyway, so it needs no sighting.
  if (role !== undefined && migration.knownLocations[key] === role) return others;
  // A third OCP counts even during an operation, which may be about to leave the cluster to a takeover.
  const isThirdOcp = role === undefined && migration.destination !== 'none';
  if (!isThirdOcp && !isCompetitor(migration, report)) return sightings;
  if (isSighting(migration, report)) {
    return known === undefined ? [...sightings, { ocp, cluster: key }] : sightings;
  }
  // An empty list ends no sighting, because an OCP that is restarting returns one although it has the cluster.
  const hasEnded = isManaging(presence) === false && !mayHaveCluster(presence) && !hasEmptyList(presence);
  return hasEnded ? others : sightings;
}

function isSighting(
  { history, waivedOcps }: Migration,
  { ocp, role, key, presence }: PresenceReport,
): boolean {
  // A list that shows the very entry that Moveout's move-out has removed is out of date.
  const isRemovedEntry =
    role === 'source' && presence.entry !== undefined && presence.entry.id === history.removedIds[key];
  if (!mayHaveCluster(presence) || isRemovedEntry) return false;
  // An operator's waiver covers doubts, but not an OCP that is seen at work.
  const isAtWork = isManaging(presence) || ('task' in presence && presence.task.state === 'running');
  return isAtWork || !waivedOcps?.includes(ocp);
}

/** Whether an OCP may still manage a cluster that it was seen with, although this read does not show that. */
export function isSightingUnresolved(
  migration: MigrationState,
  sightings: readonly Sighting[],
  report: PresenceReport,
): boolean {
  const { role, presence } = report;
  // A takeover in the source or the target needs no wait here, because the transition table follows its task.
  const isExplained = isManaging(presence) || (presence.kind === 'arriving' && role !== undefined);
  return isCompetitor(migration, report) && !isExplained && findSighting(sightings, report) !== undefined;
}

/** Whether a cluster awaits its takeover by an OCP other than the one that was read. */
function isCompetitor(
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
