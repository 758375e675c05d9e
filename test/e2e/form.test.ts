/**
 * The request form for clusters in OCP hz, through Bolt. OCP sh is preselected as the target, and has no clusters yet.
 * Only a form that can be submitted has the field for the confirmation phrase.
 */

import { afterAll, describe, expect, it } from 'vitest';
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

describe('the request form', () => {
  it('warns about an empty target, and passes the warnings of a successful precheck on to the approvers', async () => {
    // OCP sh would accept the cluster, but already has a tenant with this service name.
    const conflicts = ['pay-service'];
    faults.inject(
      'sh.precheckTakeover',
      alterResponse((check: PrecheckResult) => ({ ...check, conflicts })),
      99,
    );

    // A target without clusters looks like a new installation, whose Alert Center may not be set up.
    const form = await openForm(ada, 'payments');
    expect(form.text()).toContain('Alert Center');

    await submitMigrationForm(ada);
    const card = await waitForCardAction(ada, 'approve', 'payments');
    expect(getMessageText(card)).toMatch(/⚠.*pay-service/);

    faults.clear();
    await clickCardAction(ada, card, 'cancel');
  });

  it('offers a move-out without a target only once the user chooses it, even if the target does not respond', async () => {
    faults.inject('sh.fetchHostOptions', NO_RESPONSE, 99);
    const form = await openForm(ada, 'logistics');

    await form.submit();
    // The form cannot be completed for OCP sh, and does not fall back to no target by itself.
    expect(Object.keys(form.errors)).toEqual([FIELDS.target]);
    expect(form.hasField(FIELDS.phrase)).toBe(false);

    faults.clear();
    await form.select(FIELDS.target, NO_TARGET);
    await form.waitForField(FIELDS.phrase);
    await form.close();
  });

  it('is rejected if another user has meanwhile requested one of its clusters, and Check Again excludes that cluster', async () => {
    await selectClusters(ada, 'coupons', 'archive_2024', 'billing');
    const form = await selectNoTarget(await ada.waitForView((modal) => modal.hasField(FIELDS.target)));
    await submitMoveOutForm(linus, 'coupons');

    // Linus was faster, so the submission creates no request. After Check Again, it does.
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
});
