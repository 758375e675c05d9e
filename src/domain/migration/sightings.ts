/**
 * Sightings: the OCPs that have listed a cluster that Moveout considers unmanaged.
 *
 * An OCP that has released a cluster, or never had it, need not respond before a takeover. Once it has listed the
 * cluster it must be seen without it, or a single failed read would let a second OCP take the cluster over.
 */

import type { OcpRole, Sighting } from '../request/events.ts';
import type { MigrationState } from './migration.ts';

/** What one read of an OCP says about one cluster. */
export interface PresenceReport {
  /** The OCP's name. */
  readonly ocp: string;
  /** Absent for a third OCP, which is neither the source nor the target. */
  readonly role?: OcpRole;
  /** The cluster key, `name:obClusterId`. */
  readonly key: string;
  /** Whether this OCP manages the cluster; `undefined` if that is unknown. */
  readonly isManaged: boolean | undefined;
  /** The OCP has a takeover task for the cluster, which is running or has failed. */
  readonly isArriving?: boolean;
  /** The OCP lists no clusters at all, whether or not that is expected. */
  readonly hasNoClusters?: boolean;
  /** The OCP lists the cluster, but its details are unreadable or inconclusive. */
  readonly isUnverified?: boolean;
}

/** Returns the sightings after a read, which may begin or end one. */
export function updateSightings(
  migration: MigrationState,
  sightings: readonly Sighting[],
  report: PresenceReport,
): readonly Sighting[] {
  if (!isCompetitor(migration, report)) return sightings;
  const { ocp, key, isManaged, isArriving, isUnverified, hasNoClusters } = report;
  const known = findSighting(sightings, report);
  if (isManaged || isArriving || (isUnverified && !migration.waivedOcps?.includes(ocp)))
    return known === undefined ? [...sightings, { ocp, cluster: key }] : sightings;
  // An OCP that is restarting also returns an empty list.
  const hasEnded = known !== undefined && isManaged === false && !hasNoClusters;
  return hasEnded ? sightings.filter((sighting) => sighting !== known) : sightings;
}

/** Whether an OCP may still manage a cluster that it was seen with, although this read does not show that. */
export function isSightingUnresolved(
  migration: MigrationState,
  sightings: readonly Sighting[],
  report: PresenceReport,
): boolean {
  return (
    isCompetitor(migration, report) &&
    !report.isManaged &&
    !report.isArriving &&
    findSighting(sightings, report) !== undefined
  );
}

/** Whether a cluster awaits its takeover by an OCP other than the one that was read. */
function isCompetitor(
  { operation, destination, knownLocations }: MigrationState,
  { role, key }: PresenceReport,
): boolean {
  const location = knownLocations[key];
  return operation.kind === 'none' && role !== destination && (location === 'none' || location === 'other');
}

function findSighting(sightings: readonly Sighting[], { ocp, key }: PresenceReport): Sighting | undefined {
  return sightings.find((sighting) => sighting.ocp === ocp && sighting.cluster === key);
}
