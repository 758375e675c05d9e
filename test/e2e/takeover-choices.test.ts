/** The SSH credential and host type that are stored are those that the user chose for that OCP. */
import { Memory } from 'lowdb';
import { afterAll, expect, it } from 'vitest';
import type { HostOptions } from '../../src/domain/request/takeover-prompts.ts';
import { openOcpSimulator } from '../../src/simulators/ocp/simulator.ts';
import { createExampleInventory } from '../../src/simulators/ocp/state/example-inventory.ts';
import { fillRequestForm, openForm, selectTarget, startAppHarness } from '../support/app-harness.ts';
import { alterResponse } from '../support/fault-injector.ts';
import { FIELDS } from '../support/slack/ids.ts';
import type { ModalDriver } from '../support/slack/modal-driver.ts';

const bj = await openOcpSimulator({
  file: 'other',
  adapter: new Memory(),
  name: 'bj',
  subtaskDurationMs: 0,
  onWriteError: () => undefined,
  inventory: async () => ({ ...createExampleInventory(), clusters: [], hosts: [] }),
  clock: { now: () => new Date() },
});
const app = await startAppHarness({ otherOcps: [bj.ocp] });
afterAll(() => app.stop());

const RESOURCES = [1, 2].map((id) => ({ id, name: `resource ${id}` }));

/** Opens the form with sh as the target. Both targets offer the same IDs. */
async function openFormForSh(credentials: HostOptions['credentials']) {
  app.faults.clear();
  const offer = alterResponse((options: HostOptions) => ({
    ...options,
    known: [],
    credentials,
    types: RESOURCES,
  }));
  for (const ocp of ['sh', 'bj']) app.faults.inject(`${ocp}.fetchHostOptions`, offer, 99);
  return selectTarget(await openForm(app.ada, 'payments'), 'sh');
}

async function fillPasswords(form: ModalDriver, rootPassword: string) {
  await form.type(FIELDS.rootPassword, rootPassword);
  await form.waitForChange(() => form.select(FIELDS.connectionMode, 'direct'));
}

it('clears the SSH credential and host type when the target changes, although both OCPs use the same IDs', async () => {
  const form = await openFormForSh(RESOURCES);
  await form.select(FIELDS.credential, '1');
  await form.select(FIELDS.hostType, '2');
  await fillRequestForm(form, { reason: 'Change 4812' });
  await selectTarget(form, 'bj');
  expect([form.getSelected(FIELDS.credential), form.getSelected(FIELDS.hostType)]).toEqual([
    undefined,
    undefined,
  ]);
  expect(form.values).toMatchObject({ reason: { reason: { value: 'Change 4812' } } });

  await form.select(FIELDS.credential, '2');
  await form.select(FIELDS.hostType, '1');
  await fillPasswords(form, 'mistyped');
  await form.submit();
  expect(form.getError(FIELDS.credential) ?? form.getError(FIELDS.hostType)).toBeUndefined();
  await form.close();
});

it('clears a typed credential ID when the target changes', async () => {
  const form = await openFormForSh(undefined);
  await form.type(FIELDS.credential, '7');
  await selectTarget(form, 'bj');
  expect(Object.values(form.values[FIELDS.credential] ?? {})).toMatchObject([{ value: null }]);
  await form.close();
});
