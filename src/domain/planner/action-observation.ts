import { sortBy } from '../../lib/sorting.ts';
import type { CurrentLocations } from '../actions/actions.ts';
import type { ActionKind } from '../events/events.ts';
import { findCompetingOcp } from '../migration/migration.ts';
import { getResponsibleOcp } from './delays.ts';
import type { MigrationMemory } from './memory.ts';
import { observeMigration } from './observation.ts';
import type { PlannerContext } from './plan.ts';

/** Observes a migration before a user's action: where its clusters are, and which is currently the primary. */
export function observeForAction(
  context: PlannerContext,
  kind: ActionKind,
): { readonly current: CurrentLocations; readonly memory: MigrationMemory } {
  const { request, migration } = context;
  const { operation, history } = migration;
  const { observation, memory } = observeMigration({ ...context, isForAction: true });
  const { locations, reports, inconclusiveOcps = [], isUnconfirmed = false } = observation;
  // If no OCP lists them, only a `primary-first` rejection shows that the roles have changed.
  // A wrong guess is harmless: it only changes the order, and each takeover must still pass its precheck.
  const isStandby = (key: string) =>
    reports.findLast((report) => report.key === key && report.presence.entry)?.presence.entry?.type ===
      'STANDBY' ||
    (key === migration.clusters.at(-1) && history.stall?.failure?.kind === 'primary-first');
  const clusters = sortBy(migration.clusters, (key) => Number(!isStandby(key)));
  const competingRole = findCompetingOcp(migration, kind);
  const receivingOcp = competingRole === 'source' ? request.spec.target : request.spec.source;
  const unreachableOcps =
    competingRole === undefined ? [] : inconclusiveOcps.filter((ocp) => ocp !== receivingOcp);
  const isOperationOcpUnreachable =
    operation.kind !== 'none' && unreachableOcps.includes(getResponsibleOcp(context));
  return {
    current: { locations, clusters, isUnconfirmed, unreachableOcps, isOperationOcpUnreachable },
    memory,
  };
}
