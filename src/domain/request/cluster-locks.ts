/** Keeps a cluster out of two open requests. A request locks each cluster key in its source and its target. */
import { getClusterKey } from '../cluster/cluster.ts';
import type { RequestSpec } from './events.ts';
import { hasEnded, type MigrationRequest } from './request.ts';

/** Returns the key that locks a cluster in one OCP. */
export function toLockKey(
  cluster: { readonly name: string; readonly obClusterId: number },
  ocp: string,
): string {
  return `${getClusterKey(cluster)} in ${ocp}`;
}

/** Lists the locks that a request needs: each of its clusters in the source and in the target. */
export function listLockKeys({ migrations, source, target = source }: RequestSpec): string[] {
  return migrations.flat().flatMap((cluster) => [toLockKey(cluster, source), toLockKey(cluster, target)]);
}

/** Whether a request is open and holds one of these locks. */
export function holdsAnyLock(request: MigrationRequest, lockKeys: readonly string[]): boolean {
  return !hasEnded(request) && listLockKeys(request.spec).some((key) => lockKeys.includes(key));
}
