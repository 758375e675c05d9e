/** No cluster is in two open requests. A request claims its clusters in the old OCP, and their names and ids in the new one. */
import { clusterKey } from './cluster.ts';
import type { Terms } from './events.ts';
import { hasEnded, type MoveRequest } from './request.ts';

export function claimOn(
  cluster: { readonly name: string; readonly obClusterId: number },
  ocp: string,
): string {
  return `${clusterKey(cluster)} in ${ocp}`;
}

/** Each cluster in its OCP, and its place in the new one. */
export function claimsOf({ migrations, source, target = source }: Terms): string[] {
  return migrations.flat().flatMap((move) => [claimOn(move, source), claimOn(move, target)]);
}

/** Whether this request is open, and has one of these claims already. */
export function holdsAnyOf(request: MoveRequest, claims: readonly string[]): boolean {
  return !hasEnded(request) && claimsOf(request.spec).some((claim) => claims.includes(claim));
}
