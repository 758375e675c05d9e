/** The requester does what Moveout says about the root@sys password. `changePassword` stands in for the console. */

import { describe, expect, it } from 'vitest';
import { FIELDS, NO_TARGET } from '../support/slack/ids.ts';
import type { ModalDriver } from '../support/slack/modal-driver.ts';
import { rejectWith, respondIf } from '../support/stories/ocp-variation.ts';
import { runTrial, type Trial } from '../support/stories/trial.ts';
import { PASSWORDS } from '../support/world/changes.ts';

const stillManaged = rejectWith(400, 'OBE11051', 'The cluster is managed by another OCP.');
const ocp = { PreCheck: respondIf(({ secondsSince }) => secondsSince('moveOut') < 0, stillManaged) };

const changePassword = (trial: Trial) => trial.cause({ do: 'change', change: 'password' });
const listMissingIds = (form: ModalDriver) => form.listMissingFields().map(({ blockId }) => blockId);

function listManagers({ hz, sh }: Trial): string[] {
  return Object.entries({ hz, sh })
    .filter(([, backend]) => backend.state().clusters.some(({ name }) => name === 'payments'))
    .map(([name]) => name);
}

async function submitWithPassword(trial: Trial, form: ModalDriver, password: string): Promise<void> {
  await form.type(FIELDS.rootPassword, password);
  await form.type(FIELDS.proxyroPassword, password);
  expect(await trial.complete(form)).toBeUndefined();
}

describe('the root@sys password', () => {
  it('is replaced while the form of a plain move-out is open, and the takeover works with the new one', () =>
    runTrial({}, async (trial) => {
      const form = await trial.openForm();
      await form.select(FIELDS.target, NO_TARGET);
      await trial.settle(form);
      expect(form.text()).toMatch(/Change Password, and repeat any export[\s\S]*Export the credentials now/);

      await changePassword(trial);
      expect(await trial.complete(form)).toBeUndefined();
      await trial.decide('approve');
      await trial.useConsole('sh', 'takeover');

      expect(listManagers(trial)).toEqual(['sh']);
    }));

  it('may be wrong after an incomplete precheck, and is then replaced in a new request with a new export', () =>
    runTrial({ ocp }, async (trial) => {
      await submitWithPassword(trial, await trial.openForm(), 'wrong-password');
      await trial.waitMinutes(1);
      expect(trial.readCard()).toMatch(/cancel this request.*Change Password.*repeat any export/);

      await trial.decide('cancel');
      await changePassword(trial);
      const form = await trial.openForm();
      expect(listMissingIds(form)).toContain(FIELDS.exported);
      await submitWithPassword(trial, form, PASSWORDS.changed);
      await trial.decide('approve');

      expect(trial.listStates()).toEqual(['migrated']);
      expect(listManagers(trial)).toEqual(['sh']);
    }));

  it('is not mentioned on the card after a complete precheck', () =>
    runTrial({}, async (trial) => {
      await submitWithPassword(trial, await trial.openForm(), PASSWORDS.initial);
      await trial.waitMinutes(1);

      expect(trial.readCard()).toContain('Approval needed');
      expect(trial.readCard()).not.toContain('root@sys');
    }));
});

it('keeps the inputs of a form while the list of preparations comes and goes with the target', () =>
  runTrial({}, async (trial) => {
    const form = await trial.openForm();
    await trial.fill(form);

    for (const target of [NO_TARGET, 'sh', NO_TARGET]) {
      await form.select(FIELDS.target, target);
      await trial.settle(form);
      expect(form.text().includes('Prepare the takeover'), target).toBe(target === NO_TARGET);
    }

    expect(listMissingIds(form)).toEqual([]);
  }));
