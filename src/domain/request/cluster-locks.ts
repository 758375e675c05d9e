/** No cluster is in two open requests. A request claims its clusters in the old OCP, and their names and ids in the new one. */
import { getClusterKey } from '../cluster/cluster.ts';
import type { RequestSpec } from './events.ts';
import { hasEnded, type MigrationRequest } from './request.ts';

export function toLockKey(
  cluster: { readonly name: string; readonly obClusterId: number },
  ocp: string,
): string {
  return `${getClusterKey(cluster)} in ${ocp}`;
}

/** Each cluster in its OCP, and its place in the new one. */
export function listLockKeys({ migrations, source, target = source }: RequestSpec): string[] {
  return migrations.flat().flatMap((move) => [toLockKey(move, source), toLockKey(move, target)]);
}

/** Whether this request is open, and has one of these claims already. */
export function holdsAnyLock(request: MigrationRequest, claims: readonly string[]): boolean {
  return !hasEnded(request) && listLockKeys(request.spec).some((claim) => claims.includes(claim));
}
