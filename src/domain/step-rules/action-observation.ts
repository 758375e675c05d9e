import { sortBy } from '../../lib/sorting.ts';
import type { CurrentLocations } from '../actions/actions.ts';
import type { ActionKind } from '../events/events.ts';
import { findCompetingOcp, type Migration } from '../migration/migration.ts';
import type { PresenceReport } from '../observation/sightings.ts';
import { getResponsibleOcp } from './delay-limits.ts';
import type { MigrationMemory } from './memory.ts';
import { observeMigration, type Readings } from './observation.ts';
import type { StepContext } from './step-context.ts';

/**
 * Observes a migration before a user's action, such as Roll Back: where its clusters are, in which order they now
 * move, and which OCPs the user would have to continue without.
 */
export function observeForAction(
  context: StepContext,
  readings: Readings,
  kind: ActionKind,
): { readonly current: CurrentLocations; readonly memory: MigrationMemory } {
  const { request, migration } = context;

  const { observation, memory } = observeMigration(context, readings);
  const { locations, reports, inconclusiveOcps = [], isUnconfirmed = false } = observation;

  // Standbys move out first, and the clusters may have switched roles since the approval.
  const clusters = sortBy(migration.clusters, (key) => (isStandby(migration, reports, key) ? 0 : 1));

  // An action that leads to a takeover could leave a cluster with two managers. The receiving OCP is not listed,
  // because no one can continue without it.
  const competingRole = findCompetingOcp(migration, kind);
  let unreachableOcps: string[] = [];
  if (competingRole !== undefined) {
    const receivingOcpName = competingRole === 'source' ? request.spec.target : request.spec.source;
    unreachableOcps = inconclusiveOcps.filter((ocpName) => ocpName !== receivingOcpName);
  }

  // If the user continues without the OCP of the open operation, the decision must record that it abandons that OCP.
  const isOperationOcpUnreachable =
    migration.operation.kind !== 'none' && unreachableOcps.includes(getResponsibleOcp(context));

  return {
    current: { locations, clusters, isUnconfirmed, unreachableOcps, isOperationOcpUnreachable },
    memory,
  };
}

/**
 * Whether a cluster is a standby now. A wrong guess only changes the order, as each takeover must pass its precheck.
 */
function isStandby(migration: Migration, reports: readonly PresenceReport[], key: string): boolean {
  const listing = reports.findLast((report) => report.key === key && report.presence.entry !== undefined);
  if (listing?.presence.entry?.type === 'STANDBY') return true;

  // While no OCP lists the clusters, a switch of roles shows only in a rejection: Moveout tried to take over what it
  // believed to be the primary, and OCP replied that the primary must come first.
  const isPresumedPrimary = key === migration.clusters.at(-1);
  return isPresumedPrimary && migration.history.stall?.failure?.kind === 'primary-first';
}
