/** A request that follows a failed takeover. The hosts of `logistics` are new to OCP sh, which checks their clocks. */

import { describe, expect, it } from 'vitest';
import { MANUAL_TAKEOVER } from '../../src/slack/form/model.ts';
import { FIELDS } from '../support/slack/ids.ts';
import { waitAndExpect } from '../support/stories/story.ts';
import { type Conditions, runTrial, type Trial } from '../support/stories/trial.ts';

const CLUSTERS: Conditions = { requests: [{ migrations: ['logistics', 'payments', 'coupons'] }] };

const listWarnings = (text = '') => text.match(/A takeover in OCP .*/g) ?? [];

/** Strands `logistics`, and returns a matcher for the warning about that. */
async function failClockCheck(trial: Trial): Promise<unknown> {
  await trial.cause({ do: 'fail-clock-check', ocp: 'sh' });
  const id = await trial.request({ migrations: ['logistics'] });
  await waitAndExpect(trial, ['task-failed']);
  return expect.stringMatching(`OCP sh failed on 2026-11-0.*logistics:1005.*${id}.*clock check`);
}

describe('the warning about a failed takeover', () => {
  it('is in the form, the approval card and its dialog once, blocks nothing, and is on no later card', () =>
    runTrial(CLUSTERS, async (trial) => {
      const warning = await failClockCheck(trial);

      const form = await trial.openForm('payments coupons');
      expect(listWarnings(form.text())).toEqual([warning]);
      expect(form.text()).toContain('Read the warning');
      expect(await trial.complete(form)).toBeUndefined();

      await trial.repair();
      const dialog = await trial.clickCard('approve');
      expect(listWarnings(dialog?.text())).toEqual([warning]);
      expect(listWarnings(trial.readCard())).toEqual([warning]);

      await trial.click('approve');
      await waitAndExpect(trial, ['migrated', 'migrated']);
      expect(listWarnings(trial.readCard())).toEqual([]);
    }));

  it('is gone once the cause is fixed and the retry has succeeded', () =>
    runTrial(CLUSTERS, async (trial) => {
      await failClockCheck(trial);
      await trial.repair();
      await trial.decide('retry');

      expect(listWarnings((await trial.openForm()).text())).toEqual([]);
    }));

  it('outlasts a return and the archiving of its request', () =>
    runTrial(CLUSTERS, async (trial) => {
      const warning = await failClockCheck(trial);
      await trial.decide('roll-back');
      for (const kind of trial.listFollowUps()) await trial.closeFollowUps(kind);
      await trial.waitHours(1.1);
      expect(trial.isArchived()).toBe(true);

      expect(listWarnings((await trial.openForm()).text())).toEqual([warning]);
    }));

  it("stays for the returned cluster alone after another cluster's takeover", () =>
    runTrial(CLUSTERS, async (trial) => {
      const warning = await failClockCheck(trial);
      await trial.decide('roll-back');
      for (const kind of trial.listFollowUps()) await trial.closeFollowUps(kind);
      await trial.repair();

      // Support clears the aborted takeover's entry, which would block the cluster.
      await trial.sh.updateState((state) => ({
        ...state,
        clusters: state.clusters.filter(({ status }) => status !== 'TAKINGOVER'),
      }));
      await trial.request({ migrations: ['payments'] });
      await waitAndExpect(trial, ['migrated']);

      expect(listWarnings((await trial.openForm('coupons')).text())).toEqual([]);
      const form = await trial.openForm('coupons logistics');
      expect(listWarnings(form.text())).toEqual([warning]);
      expect(await trial.complete(form)).toBeUndefined();

      expect(listWarnings((await trial.clickCard('approve'))?.text())).toEqual([warning]);
      expect(listWarnings(trial.readCard())).toEqual([warning]);
    }));

  it("is not hidden by another cluster's wrong password", () =>
    runTrial(CLUSTERS, async (trial) => {
      const warning = await failClockCheck(trial);
      trial.on('move-out-accepted', { do: 'change', change: 'password', cluster: 'payments:1001' });
      await trial.request({ migrations: ['payments'] });
      await waitAndExpect(trial, ['rejected']);
      expect(trial.getStatus().problems).toMatchObject([{ code: 'credentials-rejected' }]);

      expect(listWarnings((await trial.openForm('coupons')).text())).toEqual([warning]);
    }));

  it.each([
    { choice: 'another OCP', target: 'bj' },
    { choice: 'None', target: MANUAL_TAKEOVER },
  ])('leaves the form when its target changes to $choice', ({ target }) =>
    runTrial({ ...CLUSTERS, hasThirdOcp: true }, async (trial) => {
      const warning = await failClockCheck(trial);
      const form = await trial.openForm();
      await form.select(FIELDS.target, 'sh');
      expect(listWarnings((await trial.settle(form)).text())).toEqual([warning]);

      await form.select(FIELDS.target, target);
      expect(listWarnings((await trial.settle(form)).text())).toEqual([]);
      expect(form.text()).toContain('This request moves');
    }),
  );
});
