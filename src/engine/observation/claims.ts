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
  { migration, runtime }: ObservationContext,
  observation: OcpObservation,
): OcpObservation {
  const { ocp, key, role, isManaged, isUnverified, hasNoClusters } = observation;
  const location = migration.knownLocations[key];
  if (
    migration.operation.kind !== 'none' ||
    role === migration.destination ||
    (location !== 'none' && location !== 'other')
  )
    return observation;

  runtime.claims ??= new Set();
  const claim = `${ocp} ${key}`;
  if (isManaged || (isUnverified && !runtime.waivedOcps?.includes(ocp))) runtime.claims.add(claim);
  // An OCP that is restarting also returns an empty list.
  else if (isManaged === false && !hasNoClusters) runtime.claims.delete(claim);
  if (isManaged || !runtime.claims.has(claim)) return observation;

  const explanation = { cause: { code: 'claim-unconfirmed', ocp, cluster: key } } as const;
  return { ...observation, isManaged: undefined, isUnreachable: true, isClaimed: true, explanation };
}

/** Applies an operator's decision to continue without the OCPs that the confirmation named. */
export function waiveClaims(runtime: RuntimeState, ocps: readonly string[]): void {
  runtime.claims = undefined;
  runtime.waivedOcps = ocps;
}
