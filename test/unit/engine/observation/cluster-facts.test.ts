/** Reading the facts of the clusters that a user has selected in OCP hz, through the engine's port. */
import { describe, expect, it } from 'vitest';
import { MAX_CLUSTERS_PER_REQUEST } from '../../../../src/domain/inventory/selection.ts';
import { createEngine } from '../../../../src/engine/engine.ts';
import { createIdleEngine } from '../../../support/app/idle-engine.ts';
import { ORDERS_CLUSTER } from '../../../support/domain/clusters.ts';

/**
 * Selects `orders` this many times, each of which counts as a cluster. The OCP still lists it, next to a stale (Moved
 * Out) record, but its details are gone.
 */
async function selectVanishedCluster(count: number) {
  const { engine, hz, sh: failingClient } = await createIdleEngine();
  hz.listClusters = async () => [ORDERS_CLUSTER, { ...ORDERS_CLUSTER, status: 'MOVED_OUT' }];
  hz.fetchCluster = async () => undefined;

  // The facts must be fresh, so any use of the cached responses in `recent` fails.
  const port = createEngine({ ...engine, ocps: [{ ...hz, recent: failingClient }] });
  return port.fetchSelectedFacts('hz', Array(count).fill('orders:1002'), false);
}

describe('the facts of selected clusters', () => {
  it('cannot be read if a cluster has just disappeared', async () => {
    await expect(selectVanishedCluster(1)).rejects.toThrow('not-listed');
  });

  it('are still read for a selection at the limit, toward which stale records do not count', async () => {
    // Only the attempt to read the facts reveals that the cluster is gone.
    await expect(selectVanishedCluster(MAX_CLUSTERS_PER_REQUEST)).rejects.toThrow('not-listed');
  });

  it('are not read for a selection above the limit', async () => {
    const count = MAX_CLUSTERS_PER_REQUEST + 1;

    expect(await selectVanishedCluster(count)).toEqual({
      kind: 'too-many',
      clusters: Array(count).fill(ORDERS_CLUSTER),
    });
  });
});
