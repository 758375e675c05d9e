/** Requests for clusters that each have their own root@sys and proxyro@sys passwords. */
import { expect, it, vi } from 'vitest';
import { buildInventory, withOwnPasswords } from '../support/ocp/large-inventory.ts';
import { FIELDS } from '../support/slack/ids.ts';
import type { ModalDriver } from '../support/slack/modal-driver.ts';
import { delayBySeconds } from '../support/stories/ocp-variation.ts';
import { runTrial, type Trial } from '../support/stories/trial.ts';

const NAMES = Array.from({ length: 21 }, (_, index) => `shop${index + 10}`);
const TWENTY = NAMES.slice(0, 20);
const inventory = withOwnPasswords(buildInventory(NAMES));

/** Opens a form with inputs for each cluster, and fills it in with wrong passwords. */
async function openSplitForm(trial: Trial, names: readonly string[]): Promise<ModalDriver> {
  const form = await trial.openForm(names.join());
  await form.check(FIELDS.ownPasswords);
  await trial.fill(await trial.settle(form));
  return form;
}

async function typeCorrectPasswords(form: ModalDriver, names: readonly string[]): Promise<void> {
  for (const name of names) {
    await form.type(`root@sys ${name}:1`, `root-of-${name}`);
    await form.type(`proxyro@sys ${name}:1`, `proxyro-of-${name}`);
  }
}

it('migrates clusters with different passwords after one submission', () =>
  runTrial({ inventory }, async (trial) => {
    const names = NAMES.slice(0, 2);
    const form = await openSplitForm(trial, names);
    await typeCorrectPasswords(form, names);
    expect(await trial.submit(form)).toBeUndefined();

    const { clusters } = await trial.decide('approve');

    expect(clusters).toMatchObject([{ phase: 'migrated' }, { phase: 'migrated' }]);
    expect(trial.sh.state().credentials).toEqual(expect.arrayContaining(inventory.credentials.slice(0, 4)));
    expect(trial.slack.received.join()).not.toContain('-of-shop');
  }));

it('reports 19 wrong passwords at their fields, without a lockout or a skipped cluster', () =>
  runTrial({ inventory }, async (trial) => {
    const form = await openSplitForm(trial, TWENTY);
    await typeCorrectPasswords(form, TWENTY.slice(0, 1));
    await trial.submit(form);
    expect(Object.keys(form.errors)).toEqual(TWENTY.slice(1).map((name) => `root@sys ${name}:1`));

    await typeCorrectPasswords(form, TWENTY);
    expect(await trial.submit(form)).toBeUndefined();
    expect(trial.getRequest().spec).toMatchObject({ migrations: { length: 20 }, excluded: [] });
  }));

it('names every cluster with a wrong password if the check is too slow for field errors', () =>
  runTrial({ inventory, ocp: { takeOverPreCheck: delayBySeconds(2) } }, async (trial) => {
    const notice = await trial.submit(await openSplitForm(trial, TWENTY));

    expect(TWENTY.filter((name) => notice?.includes(name))).toEqual(TWENTY);
  }));

it('names the clusters for which a shared password fails, and keeps them in the form', () =>
  runTrial({ inventory }, async (trial) => {
    const names = NAMES.slice(0, 10);
    const form = await trial.openForm(names.join());
    await trial.fill(form);
    await form.type(FIELDS.rootPassword, 'root-of-shop10');
    await trial.submit(form);
    expect(names.filter((name) => form.getError(FIELDS.rootPassword)?.includes(name))).toEqual(
      names.slice(1),
    );

    await form.check(FIELDS.ownPasswords);
    await typeCorrectPasswords(await trial.settle(form), names);
    await trial.submit(form);
    expect(trial.getRequest().spec.migrations).toHaveLength(10);
  }));

it('shows the inputs for each cluster, and tries no login, if the box was checked during a slow check', () =>
  runTrial({ inventory, ocp: { takeOverPreCheck: delayBySeconds(8) } }, async (trial) => {
    const form = await trial.openForm('shop10 shop11');
    const checkSecrets = vi.spyOn(trial.getEngine(), 'checkSecrets');
    await trial.fill(form);
    await form.submit();
    await form.check(FIELDS.ownPasswords);

    await trial.submit(await trial.settle(form));

    expect(checkSecrets).toHaveBeenCalledOnce();
    expect(form.hasField('root@sys shop11:1')).toBe(true);
  }));

it('points to the password command for more than 20 clusters', () =>
  runTrial({ inventory }, async ({ openForm }) => {
    const form = await openForm(NAMES.join());

    expect(form.hasField(FIELDS.ownPasswords)).toBe(false);
    expect(form.text()).toContain('MOVEOUT_PASSWORD_COMMAND');
  }));

it('asks nothing about passwords if the password command supplies both', () =>
  runTrial({ inventory, hasPasswordCommand: true }, async ({ openForm }) => {
    const form = await openForm('shop10 shop11');

    const fields = [FIELDS.ownPasswords, FIELDS.rootPassword, FIELDS.proxyroPassword, FIELDS.noProxy];
    expect(fields.filter((id) => form.hasField(id))).toEqual([]);
  }));
