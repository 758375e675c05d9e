/** Keeps a cluster out of two unfinished migrations. Each locks its cluster keys in the source and the target. */
import { getClusterKey } from '../cluster/cluster.ts';
import { isUnfinished } from '../migration/migration.ts';
import type { MigrationRequest } from './request.ts';

/** Returns the key that locks a cluster in one OCP. */
export function toLockKey(
  cluster: { readonly name: string; readonly obClusterId: number },
  ocp: string,
): string {
  return `${getClusterKey(cluster)} in ${ocp}`;
}

/** Lists the locks that a request holds. A cluster's locks end with its migration. */
export function listLockKeys({ migrations, spec: { source, target = source } }: MigrationRequest): string[] {
  return migrations
    .filter(isUnfinished)
    .flatMap(({ clusterSpecs }) => clusterSpecs)
    .flatMap((cluster) => [toLockKey(cluster, source), toLockKey(cluster, target)]);
}

/** Whether a request holds one of these locks. */
export function holdsAnyLock(request: MigrationRequest, lockKeys: readonly string[]): boolean {
  return listLockKeys(request).some((key) => lockKeys.includes(key));
}
