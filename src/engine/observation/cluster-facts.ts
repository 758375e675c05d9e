/** Reads what the form and the lists show about clusters. */

import type { ClusterSummary, OcpListing } from '../../domain/cluster/cluster.ts';
import { getClusterKey, isMovedOut } from '../../domain/cluster/cluster.ts';
import { groupWithStandbys, MAX_CLUSTERS_PER_REQUEST } from '../../domain/inventory/selection.ts';
import { readClusterFacts } from '../../domain/observation/cluster-facts.ts';
import { readListing } from '../../domain/observation/presence.ts';
import { read, readEach } from '../../domain/observation/snapshot.ts';
import { PreconditionError } from '../../ports/errors.ts';
import type { EngineContext } from '../context.ts';
import { evaluate } from './snapshot-reader.ts';

/**
 * Reads the facts of an OCP's clusters with these keys, grouped into migrations, unless they exceed a request's limit.
 *
 * @throws {OcpError} If that OCP cannot be read.
 * @throws {PreconditionError} If a cluster has just disappeared.
 */
export function fetchSelectedFacts(
  engine: EngineContext,
  ocp: string,
  keys: readonly string[],
  withStandbys: boolean,
) {
  const sources = engine.ocps.map(({ name }) => ({ ocp: name }));
  return evaluate(engine, (snapshot) => {
    const listed = read(snapshot, { kind: 'clusters', ocp }).filter((cluster) => !isMovedOut(cluster));
    const named = keys.flatMap((key) => listed.filter((cluster) => getClusterKey(cluster) === key));
    const selected = groupWithStandbys(named, withStandbys ? listed : []);
    if (selected.flat().length > MAX_CLUSTERS_PER_REQUEST) return { tooMany: selected.flat() };
    const requireFacts = (cluster: ClusterSummary) => {
      const facts = readClusterFacts(snapshot, sources, cluster);
      if (facts === undefined) throw new PreconditionError({ cause: { code: 'not-listed', ocp } });
      return facts;
    };
    return { migrations: readEach(selected, (migration) => readEach(migration, requireFacts)) };
  });
}

/** Lists the clusters of all configured OCPs in parallel. One that fails or times out is reported as unreadable. */
export function fetchListings(engine: EngineContext, timeoutMs: number): Promise<OcpListing[]> {
  return evaluate(engine, (snapshot) =>
    readEach(engine.ocps, ({ name }) => readListing(snapshot, { ocp: name, timeoutMs })),
  );
}
