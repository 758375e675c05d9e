/**
 * The form collects everything that the target needs, and creates no request that fails the target's
 * precheck.
 */

import { afterAll, expect, it } from 'vitest';
import type { PrecheckResult } from '../../src/domain/observation/precheck.ts';
import {
  fillRequestForm,
  openForm,
  selectClusters,
  selectNoTarget,
  startAppHarness,
  submitMigrationForm,
  submitMoveOutForm,
} from '../support/app/app-harness.ts';
import { alterResponse, NO_RESPONSE } from '../support/app/fault-injector.ts';
import { getMessageText } from '../support/slack/block-text.ts';
import { clickCardAction, waitForCardAction } from '../support/slack/card-driver.ts';
import { BUTTONS, FIELDS, NO_TARGET } from '../support/slack/ids.ts';

const app = await startAppHarness();
afterAll(() => app.stop());
const { ada, linus, faults } = app;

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

it('rejects the form when another user has requested one of its clusters, and Check Again excludes that cluster', async () => {
  await selectClusters(ada, 'coupons', 'archive_2024', 'billing');
  const form = await selectNoTarget(await ada.waitForView((modal) => modal.hasField(FIELDS.target)));
  await submitMoveOutForm(linus, 'coupons');
  await fillRequestForm(form);
  await form.submit();
  await form.click(BUTTONS.checkAgain);
  await form.waitForField(FIELDS.phrase);
  await fillRequestForm(form);
  await form.submit();
  const card = await waitForCardAction(ada, 'approve', 'billing');
  expect(getMessageText(card)).toContain('coupons');
  expect((await app.getStatus(card)).clusters.map(({ key }) => key)).toEqual([
    'archive_2024:1004',
    'billing:1010',
  ]);
});
