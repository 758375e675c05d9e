/**
 * Requests for clusters that each have their own root@sys and proxyro@sys passwords.
 *
 * OCP hz has the 21 clusters `shop10` to `shop30`, each with the ID 1 and passwords such as `root-of-shop10`. A form
 * has inputs for each of at most 20 clusters. `fill` enters a password that is wrong for all of them. Slack accepts
 * errors at fields only within three seconds of a submission.
 */

import { describe, expect, it, vi } from 'vitest';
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

describe('a form with inputs for each cluster', () => {
  it('migrates clusters with different passwords after one submission, and echoes none of them', () =>
    runTrial({ inventory }, async (trial) => {
      const names = ['shop10', 'shop11'];
      const form = await openSplitForm(trial, names);
      await typeCorrectPasswords(form, names);
      expect(await trial.submitModal(form)).toBeUndefined();

      const { clusters } = await trial.decide('approve');

      expect(clusters).toMatchObject([{ phase: 'migrated' }, { phase: 'migrated' }]);
      // The first four credentials are the two accounts of each of these clusters.
      expect(trial.sh.state().credentials).toEqual(expect.arrayContaining(inventory.credentials.slice(0, 4)));
      expect(trial.slack.received.join()).not.toContain('-of-shop');
    }));

  it('reports 19 wrong passwords at their fields, without a lockout or a skipped cluster', () =>
    runTrial({ inventory }, async (trial) => {
      const form = await openSplitForm(trial, TWENTY);
      await typeCorrectPasswords(form, TWENTY.slice(0, 1));
      await trial.submitModal(form);
      expect(Object.keys(form.errors)).toEqual(TWENTY.slice(1).map((name) => `root@sys ${name}:1`));

      // That submission has counted as one guess, of the five that lock a user out.
      await typeCorrectPasswords(form, TWENTY);
      expect(await trial.submitModal(form)).toBeUndefined();
      expect(trial.getRequest().spec).toMatchObject({ migrations: { length: 20 }, excluded: [] });
    }));

  // With 20 clusters, prechecks of two seconds each outlast those three seconds.
  it('names every cluster with a wrong password in a notice, if the check is too slow for field errors', () =>
    runTrial({ inventory, ocp: { takeOverPreCheck: delayBySeconds(2) } }, async (trial) => {
      const notice = await trial.submitModal(await openSplitForm(trial, TWENTY));

      expect(TWENTY.filter((name) => notice?.includes(name))).toEqual(TWENTY);
    }));
});

describe('a form that is too large for an acknowledgment', () => {
  const names = TWENTY.map((name) => `${name}_settlement_production_hangzhou_zone_a_primary`);
  const setup = {
    inventory: withOwnPasswords(buildInventory(names)),
    ocp: { takeOverPreCheck: delayBySeconds(2) },
  };

  it('keeps what was typed during a slow check, so that only the wrong password must be corrected', () =>
    runTrial(setup, async (trial) => {
      const form = await openSplitForm(trial, names);
      await typeCorrectPasswords(form, names.slice(1));
      await trial.submitModal(form);
      expect(JSON.stringify(form.view.blocks.find(({ block_id }) => block_id === 'notice'))).toContain(
        names[0],
      );

      await typeCorrectPasswords(form, names.slice(0, 1));

      expect(await trial.submitModal(form)).toBeUndefined();
      expect(trial.getRequest().spec.migrations).toHaveLength(20);
    }));
});

describe('a form with one password for all clusters', () => {
  it('names the clusters for which that password fails, and keeps them in the form', () =>
    runTrial({ inventory }, async (trial) => {
      const names = NAMES.slice(0, 10);
      const form = await trial.openForm(names.join());
      await trial.fill(form);
      await form.type(FIELDS.rootPassword, 'root-of-shop10');
      await trial.submitModal(form);
      const error = form.getError(FIELDS.rootPassword);
      expect(names.filter((name) => error?.includes(name))).toEqual(names.slice(1));

      await form.check(FIELDS.ownPasswords);
      await typeCorrectPasswords(await trial.settle(form), names);
      await trial.submitModal(form);
      expect(trial.getRequest().spec.migrations).toHaveLength(10);
    }));

  // The check fails, because `fill` has entered a wrong password.
  it('shows the inputs for each cluster, and tries no further login, if the box was checked during a slow check', () =>
    runTrial({ inventory, ocp: { takeOverPreCheck: delayBySeconds(8) } }, async (trial) => {
      const form = await trial.openForm('shop10 shop11');
      const checkSecrets = vi.spyOn(trial.getEngine(), 'checkSecrets');
      await trial.fill(form);
      await form.submit();
      await form.check(FIELDS.ownPasswords);

      await trial.submitModal(await trial.settle(form));

      // Only the first submission has checked a password.
      expect(checkSecrets).toHaveBeenCalledOnce();
      expect(form.hasField('root@sys shop11:1')).toBe(true);
    }));

  it('points to the password command, instead of offering inputs for more than 20 clusters', () =>
    runTrial({ inventory }, async ({ openForm }) => {
      const form = await openForm(NAMES.join());

      expect(form.hasField(FIELDS.ownPasswords)).toBe(false);
      expect(form.text()).toContain('MOVEOUT_PASSWORD_COMMAND');
    }));
});

describe('a form with a password command', () => {
  it('asks nothing about passwords if the command supplies both', () =>
    runTrial({ inventory, hasPasswordCommand: true }, async ({ openForm }) => {
      const form = await openForm('shop10 shop11');

      const fields = [FIELDS.ownPasswords, FIELDS.rootPassword, FIELDS.proxyroPassword, FIELDS.noProxy];
      expect(fields.filter((id) => form.hasField(id))).toEqual([]);
    }));
});
