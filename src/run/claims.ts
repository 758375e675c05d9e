/**
 * Remembers which OCPs have listed a cluster that Moveout considers unmanaged.
 *
 * An OCP that has released a cluster, or never had it, need not respond before a takeover.
 * Once it has listed the cluster it must, or a single failed read would let a second OCP take the cluster over.
 */
import type { Found } from './look-at-one-ocp.ts';
import type { PartSeen } from './runtime-state.ts';
import type { Looking } from './world.ts';

/** Updates the claims from one read, and marks the result as unknown while its OCP may still manage the cluster. */
export function applyClaims({ part, last }: Looking, found: Found): Found {
  const { ocp, key, side, isThere, isUnverified, hasNoClusters } = found;
  const place = part.knownLocations[key];
  if (part.operation.kind !== 'none' || side === part.destination || (place !== 'none' && place !== 'other'))
    return found;

  last.claims ??= new Set();
  const claim = `${ocp} ${key}`;
  if (isThere || (isUnverified && !last.waivedOcps?.includes(ocp))) last.claims.add(claim);
  // An OCP that is restarting also returns an empty list.
  else if (isThere === false && !hasNoClusters) last.claims.delete(claim);
  if (isThere || !last.claims.has(claim)) return found;

  const fault = `OCP ${ocp} has listed ${key}, and does not confirm whether it manages it.`;
  return { ...found, isThere: undefined, isSilent: true, isClaimed: true, fault };
}

/** Applies an operator's decision to continue without the OCPs that the confirmation named. */
export function waiveClaims(last: PartSeen, ocps: readonly string[]): void {
  last.claims = undefined;
  last.waivedOcps = ocps;
}
