/**
 * The form collects everything that the target needs, and creates no request that fails the target's
 * precheck.
 */

import { afterAll, expect, it } from 'vitest';
import type { PrecheckResult } from '../../src/domain/observation/precheck.ts';
import {
  captureEphemeralReply,
  openForm,
  startAppHarness,
  submitMigrationForm,
} from '../support/app-harness.ts';
import { alterResponse, NO_RESPONSE, rejectWith } from '../support/fault-injector.ts';
import { getMessageText } from '../support/slack/block-text.ts';
import { clickCardAction, waitForCardAction } from '../support/slack/card-driver.ts';
import { FIELDS, NO_TARGET } from '../support/slack/ids.ts';

const app = await startAppHarness();
afterAll(() => app.stop());
const { ada, faults } = app;

it('requires all online hosts to be deleted, and retains an offline host', async () => {
  await app.setHostStatus(5002, 'OFFLINE');
  const form = await openForm(ada, 'billing');
  expect(form.listChecked(FIELDS.hosts)).toEqual([
    expect.stringMatching(/^billing-a1 /),
    expect.stringMatching(/^billing-b1 /),
  ]);
  await form.uncheck(FIELDS.hosts, /^billing-a1 /);
  await submitMigrationForm(ada);
  expect(Object.keys(form.errors)).toEqual([FIELDS.hosts]);
  await form.check(FIELDS.hosts, /^billing-a1 /);
  await form.submit();
  const cardText = getMessageText(await waitForCardAction(ada, 'approve', 'billing'));
  expect(cardText).toMatch(/billing-a1.*billing-b1(?!.*billing-c1)/);
});

it('shows the warnings of a successful precheck before approval', async () => {
  const conflicts = ['pay-service'];
  faults.inject(
    'sh.precheckTakeover',
    alterResponse((check: PrecheckResult) => ({ ...check, conflicts })),
    99,
  );
  const form = await openForm(ada, 'payments');
  // This hint appears while the target has no clusters yet.
  expect(form.text()).toContain('Alert Center');
  await submitMigrationForm(ada);
  const card = await waitForCardAction(ada, 'approve', 'payments');
  expect(getMessageText(card)).toMatch(/⚠.*pay-service/);
  faults.clear();
  await clickCardAction(ada, card, 'cancel');
});

it('never falls back to a move-out without a target while a target is selected', async () => {
  faults.inject('sh.fetchHostOptions', NO_RESPONSE, 99);
  const form = await openForm(ada, 'logistics');
  await form.submit();
  expect(Object.keys(form.errors)).toEqual([FIELDS.target]);
  expect(form.hasField(FIELDS.phrase)).toBe(false);
  faults.clear();
  await form.select(FIELDS.target, NO_TARGET);
  await form.waitForField(FIELDS.phrase);
  await form.close();
});

it('doctor reports a missing takeover permission', async () => {
  faults.inject('sh.precheckTakeover', rejectWith('No permission.', 'permission-denied'), 9);
  const report = await captureEphemeralReply(ada, () => ada.runCommand('/moveout doctor'));
  expect(report).toMatch(/❌ .*OCP sh.*No permission/s);
  faults.clear();
});
