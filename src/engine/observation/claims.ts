/**
 * Remembers which OCPs have listed a cluster that Moveout considers unmanaged.
 *
 * An OCP that has released a cluster, or never had it, need not respond before a takeover.
 * Once it has listed the cluster it must, or a single failed read would let a second OCP take the cluster over.
 */

import type { ObservationContext } from '../context.ts';
import type { RuntimeState } from '../runtime-state.ts';
import type { OcpObservation } from './ocp-probe.ts';

/** Updates the claims from one read, and marks the result as unknown while its OCP may still manage the cluster. */
export function applyClaims(
  { migration: part, runtime: last }: ObservationContext,
  found: OcpObservation,
): OcpObservation {
  const { ocp, key, role: side, isManaged: isThere, isUnverified, hasNoClusters } = found;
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
  return { ...found, isManaged: undefined, isUnreachable: true, isClaimed: true, explanation: fault };
}

/** Applies an operator's decision to continue without the OCPs that the confirmation named. */
export function waiveClaims(last: RuntimeState, ocps: readonly string[]): void {
  last.claims = undefined;
  last.waivedOcps = ocps;
}
