/** What an open request reserves: its clusters in the old OCP, and their names and ids in the new one. */
import { clusterKey } from './cluster.ts';
import type { Terms } from './events.ts';

export function claimOn(
  cluster: { readonly name: string; readonly obClusterId: number },
  ocp: string,
): string {
  return `${clusterKey(cluster)} in ${ocp}`;
}

/** Each cluster in its OCP, and its place in the new one. */
export function claimsOf({ parts, ocp, to = ocp }: Terms): string[] {
  return parts.flat().flatMap((move) => [claimOn(move, ocp), claimOn(move, to)]);
}
