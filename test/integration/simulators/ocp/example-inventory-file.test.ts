/**
 * Checks that the example inventories work. In that of 0.6.0, OCP hz has the clusters `accounts`
 * and `reporting`, with three hosts each. The tenant `profiles` of `accounts` has a backup strategy, and the host
 * `reporting-3` also runs OMS.
 */
import { describe, expect, it } from 'vitest';
import { loadInventory } from '../../../../src/simulators/ocp/inventory-file/loader.ts';
import { runStory, waitAndExpect } from '../../../support/stories/story.ts';
import { fillForm } from '../../../support/world/actors/slack-user.ts';

/** Migrates one cluster from hz to sh with this password, and returns the story after its end. */
async function migrateWithPassword(cluster: string, password: string) {
  const inventory = await loadInventory('test/fixtures/inventory-0.6.0.json');
  return runStory({ inventory }, async (story) => {
    const form = await fillForm(story.world, { migrations: [] }, [[cluster]]);
    const passwords = { [cluster]: password };
    const secrets = { ...form.secrets, 'root@sys': passwords, 'proxyro@sys': passwords };
    await story.getEngine().submitRequest({ ...form, secrets });
    await story.click('approve');
    await waitAndExpect(story, ['migrated']);
    return story;
  });
}

describe('the short example inventory', () => {
  it.each([
    { keys: ['accounts:2001'], hasNoTarget: false, outcome: 'migrated', hostsLeft: 15 },
    { keys: ['accounts:2001'], hasNoTarget: true, outcome: 'moved-out', hostsLeft: 15 },
    { keys: ['orders_dr:2003', 'orders:2002'], hasNoTarget: false, outcome: 'migrated', hostsLeft: 12 },
    { keys: ['reporting:2004'], hasNoTarget: false, outcome: 'migrated', hostsLeft: 17 },
  ] as const)('ends with $keys $outcome', async ({ keys, hasNoTarget, outcome, hostsLeft }) => {
    const inventory = await loadInventory('docs/examples/inventory.yaml');

    await runStory({ inventory, hasSingleOcp: hasNoTarget }, async (story) => {
      const form = await fillForm(story.world, { migrations: [], hasNoTarget }, [keys]);
      await story.getEngine().submitRequest(form);
      await story.click('approve');

      await waitAndExpect(story, [outcome]);
      expect(story.hz.state().hosts).toHaveLength(hostsLeft);
    });
  });

  it('includes in the request an OBProxy that has its own host', async () => {
    const inventory = await loadInventory('docs/examples/inventory.yaml');

    await runStory({ inventory }, async (story) => {
      const form = await fillForm(story.world, { migrations: [] }, [['checkout:2006']]);

      expect(form.spec.proxies).toMatchObject([{ name: 'gateway' }]);
    });
  });
});

describe('the example inventory of 0.6.0', () => {
  it('migrates `accounts` with its backup strategy, and deletes its hosts from the source', async () => {
    const { hz, sh } = await migrateWithPassword('accounts:2001', 'example-accounts');

    expect(hz.state().hosts.map(({ name }) => name)).toEqual(['reporting-1', 'reporting-2', 'reporting-3']);
    expect(sh.state().backups).toMatchObject([{ clusterName: 'accounts', tenantName: 'profiles' }]);
  });

  it('migrates `reporting`, and retains the host that runs another service', async () => {
    const { hz } = await migrateWithPassword('reporting:2002', 'example-reporting');

    const hostNames = hz.state().hosts.map(({ name }) => name);
    expect(hostNames).toEqual(['accounts-1', 'accounts-2', 'accounts-3', 'reporting-3']);
  });
});
