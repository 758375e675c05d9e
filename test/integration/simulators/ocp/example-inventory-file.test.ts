/** Checks that the inventory in docs/examples works as docs/tutorial.md describes it. */
import { expect, it } from 'vitest';
import { loadInventory } from '../../../../src/simulators/ocp/state/inventory.ts';
import { runStory, waitAndExpect } from '../../../support/stories/story.ts';
import { fillForm } from '../../../support/world/actors/slack-user.ts';

async function migrate(cluster: string, password: string) {
  const inventory = await loadInventory('docs/examples/inventory.json');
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
