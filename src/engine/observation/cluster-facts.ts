/** Reads what the form and the lists show about clusters. */

import type { ClusterSummary, OcpListing } from '../../domain/cluster/cluster.ts';
import { getClusterKey, isMovedOut } from '../../domain/cluster/cluster.ts';
import { groupWithStandbys, MAX_CLUSTERS_PER_REQUEST } from '../../domain/inventory/selection.ts';
import { readClusterFacts } from '../../domain/observation/cluster-facts.ts';
import { readListing } from '../../domain/observation/presence.ts';
import { read, readEach } from '../../domain/observation/snapshot.ts';
import type { ClusterFacts } from '../../domain/preflight/preflight.ts';
import { PreconditionError } from '../../ports/errors.ts';
import type { EngineContext } from '../context.ts';
import { evaluate } from './snapshot-reader.ts';

/** The facts of the selected clusters by migration, or the clusters themselves if one request cannot hold them all. */
type SelectedFacts =
  | { readonly kind: 'facts'; readonly migrations: readonly (readonly ClusterFacts[])[] }
  | { readonly kind: 'too-many'; readonly clusters: readonly ClusterSummary[] };

/**
 * Reads what the preflight checks need to know about the clusters that a user has selected in an OCP.
 *
 * A key that the OCP no longer lists is left out of the result. The form notices that, and tells the user.
 *
 * @param withStandbys Whether the standbys of a selected primary are included even if `keys` lacks them.
 * @throws {OcpError} If that OCP cannot be read.
 * @throws {PreconditionError} If a cluster is in the list, but is gone a moment later when its details are read.
 */
export function fetchSelectedFacts(
  engine: EngineContext,
  ocpName: string,
  keys: readonly string[],
  withStandbys: boolean,
): Promise<SelectedFacts> {
  // Every OCP is read, because any of them may manage a standby or use one of a cluster's hosts.
  const allOcps = engine.ocps.map(({ name }) => ({ ocp: name }));

  return evaluate(engine, (snapshot) => {
    // Find the clusters in the OCP's list, without its records of those that have moved out.
    const listed = read(snapshot, { kind: 'clusters', ocp: ocpName }).filter(
      (cluster) => !isMovedOut(cluster),
    );
    const named = keys.flatMap((key) => listed.filter((cluster) => getClusterKey(cluster) === key));

    // Each migration consists of a named cluster, preceded by those of its standbys that are among the candidates.
    const standbyCandidates = withStandbys ? listed : [];
    const selected = groupWithStandbys(named, standbyCandidates);

    // The details take several reads for each cluster, so the limit is checked first.
    if (selected.flat().length > MAX_CLUSTERS_PER_REQUEST) {
      return { kind: 'too-many', clusters: selected.flat() };
    }

    const requireFacts = (cluster: ClusterSummary) => {
      const facts = readClusterFacts(snapshot, allOcps, cluster);
      if (facts === undefined) throw new PreconditionError({ cause: { code: 'not-listed', ocp: ocpName } });
      return facts;
    };
    return {
      kind: 'facts',
      migrations: readEach(selected, (migration) => readEach(migration, requireFacts)),
    };
  });
}

/** Lists the clusters of all configured OCPs in parallel. One that fails or times out is reported as unreadable. */
export function fetchListings(engine: EngineContext, timeoutMs: number): Promise<OcpListing[]> {
  return evaluate(engine, (snapshot) =>
    readEach(engine.ocps, ({ name }) => readListing(snapshot, { ocp: name, timeoutMs })),
  );
}
