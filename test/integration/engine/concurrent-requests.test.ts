import { afterEach, expect, it } from 'vitest';
import { createExampleInventory } from '../../../src/simulators/ocp/state/example-inventory.ts';
import { createEngineHarness, type EngineHarness, summarizeState } from '../../support/engine-harness.ts';
import { NO_RESPONSE } from '../../support/fault-injector.ts';

let harness: EngineHarness;
afterEach(() => harness.close());

/** Starts a source that has only two clusters, and approves a separate request for each. */
async function requestBothClusters() {
  const example = createExampleInventory();
  const isIncluded = ({ name }: { name: string }) => /^(payments|billing)/.test(name);
  const inventory = {
    ...example,
    clusters: example.clusters.filter(isIncluded),
    hosts: example.hosts.filter(isIncluded),
  };
  harness = await createEngineHarness({ inventory });
  return [
    await harness.submitApprovedMigration(['payments']),
    await harness.submitApprovedMigration(['billing']),
  ] as const;
}

it('accepts an empty host list when two requests have together deleted the last hosts', async () => {
  const [first, second] = await requestBothClusters();
  // The first request does not learn that its move-out has succeeded until the second has finished.
  harness.faults.inject('ocp.fetchTask', NO_RESPONSE, 999);
  await harness.run(first, ({ migrations }) => migrations[0]?.operation.kind === 'task');
  harness.faults.clear();
  const ended = [await harness.run(second), await harness.run(first)];
  expect(ended.map(summarizeState)).toEqual(['migrated', 'migrated']);
});

it('does not count the hosts of a request that has not started', async () => {
  const [first] = await requestBothClusters();
  harness.beforeNextCall('ocp.moveOut', () => harness.stubResponse('ocp.listHosts', () => [], 999));
  expect(summarizeState(await harness.run(first))).toBe('hosts-not-deleted');
});
