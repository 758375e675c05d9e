/**
 * How many OCP calls Moveout makes, as `npm run bench` reports them, for batches that are small enough for every day.
 *
 * The limits are budgets: a change that needs more calls puts more load on the OCPs, and must raise them on purpose.
 * There are two OCPs, the source and the target.
 */

import { describe, expect, it } from 'vitest';
import { measureBatch } from '../support/stories/batch-benchmark.ts';
import { MAX_MIGRATION_CALLS, measureMigrations } from '../support/stories/migration-benchmark.ts';
import { OCP_ENDPOINTS } from '../support/world/scenario.ts';

describe('the OCP calls of a request', () => {
  it('stay within their budget for one cluster, with at most 20 lists and exactly 2 prechecks', async () => {
    // One run without a delay. It counts from the approval to the result, and leaves out the polls of tasks.
    const [cost] = await measureMigrations([0]);
    const countCalls = (pattern: RegExp) => cost?.calls.filter((call) => pattern.test(call)).length;

    expect(cost?.calls.length).toBeLessThanOrEqual(MAX_MIGRATION_CALLS);
    expect(countCalls(OCP_ENDPOINTS.lists)).toBeLessThanOrEqual(20);
    // One precheck comes before the move-out, and one before the takeover.
    expect(countCalls(OCP_ENDPOINTS.precheck)).toBe(2);
  });

  it('do not grow from the first cluster of a batch to the last, and a check reads only the cluster lists', async () => {
    const cost = await measureBatch({ clusterCount: 4, tenantCount: 5 });

    // This budget includes the polls of tasks, and the strategies of five tenants.
    expect(cost.firstCluster).toBeLessThanOrEqual(100);
    expect(cost.lastCluster).toBeLessThanOrEqual(cost.firstCluster);
    // One list from each OCP covers all four clusters.
    expect(cost.hourlyCheck).toBe(2);
  });
});
