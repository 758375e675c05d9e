/** The numbers of OCP calls that `npm run bench` reports, for batches that are small enough for every day. */

import { expect, it } from 'vitest';
import { measureBatch } from '../support/stories/batch-benchmark.ts';
import { measureMigrations } from '../support/stories/migration-benchmark.ts';

it('migrates a cluster with at most 46 calls, although its strategy has a task', async () => {
  const [cost] = await measureMigrations([0]);
  expect(cost?.calls.length).toBeLessThanOrEqual(46);
});

it('needs no more calls for the last cluster than for the first, and only the cluster lists for a check', async () => {
  const cost = await measureBatch({ clusterCount: 4, tenantCount: 5 });
  expect(cost.firstCluster).toBeLessThanOrEqual(100);
  expect(cost.lastCluster).toBeLessThanOrEqual(cost.firstCluster);
  expect(cost.hourlyCheck).toBe(2);
});
