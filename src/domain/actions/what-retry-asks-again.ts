/** Retry, Back and On ask for passwords again if an OCP is to take a cluster over. Retry of a failed task does not. */
import { getClusterKey } from '../cluster/cluster.ts';
import { isCredentialFailure } from '../migration/failure.ts';
import type { Migration } from '../migration/history.ts';
import { isStalledOnHosts } from '../migration/migration.ts';
import { findActiveMigration, type MigrationRequest } from '../request/request.ts';
import { type ActionKind, listBlockedIndexes } from './available-actions.ts';

/** The OCP that may need new answers before it takes clusters over, and these clusters. Undefined if there is none. */
export function findTakeoverNeedingInput(kind: ActionKind, request: MigrationRequest) {
  if (kind === 'retry-blocked') {
    const held = listBlockedIndexes(request).flatMap((at) => request.migrations[at] ?? []);
    const wrong = held.filter(({ history }) => isCredentialFailure(history.stall?.failure));
    if (wrong.length === 0) return undefined;
    return { side: 'target' as const, clusterSpecs: wrong.flatMap(({ clusterSpecs }) => clusterSpecs) };
  }
  const part = findActiveMigration(request);
  if (part === undefined || !Object.values(part.knownLocations).includes('none')) return undefined;
  const goals: Partial<Record<ActionKind, Migration['destination']>> = {
    // Retry continues a failed task, which needs no passwords, and Take Over Anyway follows no rejection.
    ...(part.operation.kind === 'task' || isStalledOnHosts(part) ? {} : { retry: part.destination }),
    'roll-back': 'source',
    'roll-forward': part.approvedDestination,
  };
  const side = goals[kind] ?? 'none';
  if (side === 'none') return undefined;
  return {
    side,
    clusterSpecs: part.clusterSpecs.filter((move) => part.knownLocations[getClusterKey(move)] !== side),
  };
}
