/** Checks that the inventory in docs/examples works as docs/tutorial.md describes it. */
import { expect, it, onTestFinished } from 'vitest';
import { loadInventory } from '../../../src/simulators/ocp/state/inventory.ts';
import { createEngineHarness, summarizeState } from '../../support/engine-harness.ts';

async function migrate(cluster: string, password: string) {
  const inventory = await loadInventory('docs/examples/inventory.json');
  const harness = await createEngineHarness({ inventory });
  onTestFinished(() => harness.close());
  const id = await harness.submitApprovedMigration([cluster], {
    'root@sys': { [cluster]: password },
    'proxyro@sys': { [cluster]: password },
  });
  expect(summarizeState(await harness.run(id))).toBe('migrated');
  expect(await harness.fetchClusterStatus(harness.sh, cluster)).toBe('RUNNING');
  return harness;
}

it('migrates `accounts` with its backup strategy', async () => {
  const { hz, sh } = await migrate('accounts:2001', 'example-accounts');
  expect(hz.state().hosts.map(({ name }) => name)).toEqual(['reporting-1', 'reporting-2', 'reporting-3']);
  expect(sh.state().backups).toMatchObject([{ clusterName: 'accounts', tenantName: 'profiles' }]);
});

it('migrates `reporting`, and retains the host that runs another service', async () => {
  const { hz } = await migrate('reporting:2002', 'example-reporting');
  const hostNames = hz.state().hosts.map(({ name }) => name);
  expect(hostNames).toEqual(['accounts-1', 'accounts-2', 'accounts-3', 'reporting-3']);
});
