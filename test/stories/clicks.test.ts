/**
 * Clicks on cards and alerts, and the confirmations that they open. `orders` is a primary (1002) with a standby (1003).
 * A message's `ts` grows with time, and the card has the `ts` 0. OUTSIDER is not in the channel, and so is denied.
 */

import { assert, describe, expect, it, vi } from 'vitest';
import { PreconditionError } from '../../src/ports/errors.ts';
import { OcpError } from '../../src/ports/ocp-client.ts';
import { INTERNAL_ERROR_MESSAGE, SESSION_EXPIRED_MESSAGE } from '../../src/slack/text/errors.ts';
import { NOTHING_SELECTED } from '../../src/slack/views/modals/follow-up-confirmation.ts';
import { BUTTONS, FIELDS } from '../support/slack/ids.ts';
import { rejectCall, replaceRows } from '../support/stories/ocp-variation.ts';
import { skipBackups } from '../support/stories/story.ts';
import { runTrial, type Trial } from '../support/stories/trial.ts';
import { ADMIN, APPROVER, REQUESTER } from '../support/world/slack.ts';

const requests = [{ migrations: ['payments', 'orders'] }] as const;
const OUTSIDER = 'U0OUTSIDE';

/**
 * Sends a click on a button with the current version token, and returns the modal that it opens.
 *
 * @param payload Overrides parts of what Slack sends.
 */
function sendClick({ slack, getStatus }: Trial, action: string, payload = {}, user = APPROVER) {
  const { id, actions } = getStatus();
  const value = `${action}|${id}|${actions.find(({ kind }) => kind === action)?.versionToken}`;
  return slack.sendClick(user, {
    actions: [{ type: 'button', action_id: `card.${action}`, value }],
    ...payload,
  });
}

describe('a click', () => {
  it('is ignored in a modal or on an older card, and accepted on a card that is not saved yet', () =>
    runTrial({ requests }, async (trial) => {
      // Moveout believes that the request's current card has the `ts` 8.
      const id = await trial.request({ startsInMinutes: 60 });
      await trial.waitMinutes(1);
      const { requestStore } = trial.getContext();
      const cursor = await requestStore.loadCursor(id);
      assert(cursor.card);
      vi.spyOn(requestStore, 'loadCursor').mockResolvedValue({
        ...cursor,
        card: { ...cursor.card, ts: '8' },
      });
      const callSlack = vi.spyOn(trial.world.slack, 'call');

      // No modal has a Details button, so this click is forged.
      expect(await sendClick(trial, 'details', { view: {} })).toBeUndefined();

      // An older card is replaced with a link. One that has replies names itself as their parent.
      expect(await sendClick(trial, 'details', { message: { ts: '0', thread_ts: '0' } })).toBeUndefined();

      // Slack has no message 7 and rejects its edit, so the user gets the same text in private.
      const inOldChannel = { message: { ts: '7' }, channel: { id: 'C0OLD' } };
      expect(await sendClick(trial, 'details', inOldChannel)).toBeUndefined();
      expect(callSlack).toHaveBeenCalledWith('chat.update', expect.stringContaining('channel=C0OLD'));
      expect(trial.slack.ephemerals).toMatchObject([{ text: trial.world.slack.messages[0]?.text }]);

      // A newer card has just been posted.
      expect(await sendClick(trial, 'details', { message: { ts: '9' } })).toBeDefined();
    }));

  it('that is denied is explained below both copies of a broadcast reply, but only once elsewhere', () =>
    runTrial({ requests }, async (trial) => {
      trial.vary({ 'hz .*moveOut': rejectCall });
      await trial.request({ hasNoTarget: true });
      await trial.waitMinutes(2);
      const listThreads = () => trial.slack.ephemerals.map(({ thread_ts }) => thread_ts);
      const inThread = '0';
      const inChannel = undefined;

      // Slack does not say on which copy the user has clicked.
      const message = { ts: '99', thread_ts: inThread, subtype: 'thread_broadcast' };
      await sendClick(trial, 'retry-blocked', { message }, OUTSIDER);
      expect(listThreads()).toEqual([inThread, inChannel]);

      await sendClick(trial, 'retry-blocked', {}, OUTSIDER);
      expect(listThreads()).toEqual([inThread, inChannel, inChannel]);
    }));

  it('on an outdated alert opens only a notice for an action, but still shows the task', () =>
    runTrial({ ocp: { 'sh .*takeOver': rejectCall } }, async (trial) => {
      await trial.migrate();

      // The version token `old` makes the button outdated, even on the newest alert.
      const value = `roll-back|${trial.getRequest().id}|old`;
      const notice = await sendClick(trial, 'roll-back', {
        message: { ts: '99', thread_ts: '0' },
        actions: [{ type: 'button', action_id: 'card.roll-back', value }],
      });
      expect(notice?.view).toMatchObject({ submit: undefined });

      // View Task changes nothing, so it shows the engine's report even from an early alert.
      const error = new PreconditionError({ cause: { code: 'not-listed', ocp: 'bj' } });
      vi.spyOn(trial.getEngine(), 'fetchTaskReport').mockResolvedValue({
        kind: 'stale',
        migrationIndex: 0,
        error,
      });
      const task = await sendClick(trial, 'task', { message: { ts: '0.5', thread_ts: '0' } });
      expect(task?.text()).toContain('OCP bj');
    }));

  it('with a malformed request ID loads nothing', () =>
    runTrial({}, async (trial) => {
      await trial.request({ startsInMinutes: 60 });
      const load = vi.spyOn(trial.getEngine(), 'requireRequest');

      const actions = [{ type: 'button', action_id: 'card.details', value: 'details|../alive|' }];
      await sendClick(trial, 'details', { actions });

      expect(load).not.toHaveBeenCalled();
    }));

  it('on Details shows an archived request to its requester, even after they have left the channel', () =>
    runTrial({}, async (trial) => {
      await trial.request({ startsInMinutes: 60 });
      await trial.tryAction('cancel');
      await trial.waitMinutes(2);
      expect(trial.isArchived()).toBe(true);
      vi.spyOn(trial.getContext().users, 'checkRole').mockResolvedValue('not-in-channel');

      const details = await sendClick(trial, 'details', {}, REQUESTER);

      // The details name the cluster's hosts.
      expect(details?.text()).toContain('payments-a1');
    }));

  it('on New Request prefills the clusters that did not move, and one on Details shows an outsider nothing', () =>
    runTrial({ requests }, async (trial) => {
      // `payments` migrates as the canary, and `orders` is canceled.
      await trial.request({ hasCanary: true });
      await trial.waitMinutes(4);
      await trial.tryAction('cancel');
      const { reason, approvers } = trial.getRequest().spec;

      expect((await sendClick(trial, 'details', {}, OUTSIDER))?.text()).not.toContain('orders');

      // The prefilled values survive a first load that fails. Whoever has clicked is the new requester.
      vi.spyOn(trial.getEngine(), 'fetchSelectedFacts').mockRejectedValueOnce(new TypeError());
      const form = await sendClick(trial, 'request-again');
      assert(form);
      await form.click(BUTTONS.checkAgain);
      await trial.complete(await trial.settle(form));
      expect(trial.getRequest().spec).toMatchObject({
        requester: APPROVER,
        reason,
        approvers,
        // A standby moves out before its primary.
        migrations: [[{ obClusterId: 1003 }, { obClusterId: 1002 }]],
        excluded: [],
      });
    }));

  it('on the cluster that a mistyped name may mean opens its form', () =>
    runTrial({}, async (trial) => {
      const modal = await trial.openForm('paymnets');

      // The notice suggests `payments` with its first button. Only the form has the confirmation phrase.
      await modal.click('form.open.0');

      expect((await trial.settle(modal)).hasField(FIELDS.phrase)).toBe(true);
    }));
});

describe('a confirmation', () => {
  it('of a rollback validates its inputs, and stores them even if OCP cannot check them', () =>
    runTrial(
      { ocp: { 'sh .*takeOver': rejectCall, 'hz .*credentials': replaceRows(() => []) } },
      async (trial) => {
        await trial.migrate();
        const modal = await trial.clickCard('roll-back');
        assert(modal);

        // The source lists no SSH credential, so the user must type an ID, which is a number.
        await modal.type(FIELDS.credential, 'seven');
        expect(await trial.submitModal(modal)).toBeDefined();

        // OCP rejects a password that is not the cluster's.
        await modal.type(FIELDS.credential, '7');
        await modal.type(FIELDS.rootPassword, 'changed');
        expect(await trial.submitModal(modal)).toContain('root@sys');

        // A bug in the check keeps the modal open.
        const checkSecrets = vi
          .spyOn(trial.getEngine(), 'checkSecrets')
          .mockRejectedValueOnce(new TypeError());
        expect(await trial.submitModal(modal)).toContain(INTERNAL_ERROR_MESSAGE);

        // An outage of OCP does not, because the password is checked again before the takeover.
        checkSecrets.mockRejectedValue(new OcpError({}, { outcome: 'unknown' }));
        await trial.submitModal(modal);
        expect(await trial.loadSecrets()).toMatchObject({
          'root@sys': { 'payments:1001': 'changed' },
          hosts: { hz: { credentialId: 7 } },
        });
      },
    ));

  it('explains that it failed to load, came too late or has expired, and passes on what it showed', () =>
    runTrial({}, async (trial) => {
      await trial.complete(await trial.openForm());

      const prepare = vi.spyOn(trial.getEngine(), 'prepareAction').mockRejectedValueOnce(new TypeError());
      expect((await sendClick(trial, 'approve'))?.text()).toContain(INTERNAL_ERROR_MESSAGE);

      // Two users have a confirmation open when the administrator cancels the request.
      prepare.mockResolvedValueOnce({ kind: 'allowed', unreachableOcps: ['sh'] });
      const late = await sendClick(trial, 'approve');
      const expired = await sendClick(trial, 'cancel', {}, REQUESTER);
      await trial.tryAction('cancel', { user: ADMIN });

      // The first learns who was faster. The engine gets the spec and the unreachable OCP that they saw, and no
      // secrets.
      const handle = vi.spyOn(trial.getEngine(), 'handleAction');
      await late?.submit();
      expect(late?.text()).toContain(`@${ADMIN}`);
      const [, , action, secrets] = handle.mock.lastCall ?? [];
      expect(action).toMatchObject({ spec: trial.getRequest().spec, unreachableOcps: ['sh'] });
      expect(secrets).toBeUndefined();

      // The second has waited longer than the hour for which a modal lasts.
      await trial.waitMinutes(61);
      await expired?.submit();
      expect(expired?.text()).toContain(SESSION_EXPIRED_MESSAGE);
    }));

  it('checks five wrong passwords, and denies the sixth guess', () =>
    runTrial(
      { requests: [{ migrations: ['orders'] }], ocp: { 'sh .*takeOver': rejectCall } },
      async (trial) => {
        await trial.request();
        await trial.waitMinutes(4);
        const modal = await trial.clickCard('roll-back');
        assert(modal);
        await trial.fill(modal);
        await modal.type('root@sys orders:1003', 'a guess');

        for (let guess = 1; guess <= 5; guess += 1) {
          expect(await trial.submitModal(modal)).toContain('root@sys');
        }
        expect(await trial.submitModal(modal)).toContain('Try again in 15 minutes');

        expect(trial.listLogged('denied')).toMatchObject([
          { user: APPROVER, reason: 'too many wrong passwords' },
        ]);
      },
    ));

  it('closes only the checked follow-ups of the selected clusters, and needs a reason only for an override', () =>
    runTrial({ requests: [{ migrations: ['billing', 'loyalty'] }] }, async (trial) => {
      async function closeImportOfLoyalty() {
        const modal = await trial.clickCard('close-follow-ups');
        assert(modal);
        await modal.check('kinds', 'credential-import');
        await modal.uncheck('clusters', 'billing:1010');
        const error = await trial.submitModal(modal);
        if (error !== undefined) await modal.close();
        return error;
      }

      // Moveout cannot recreate one strategy of `billing`, and the target rejects that of `loyalty`, which is skipped.
      // So both end with `backups-off` and `credential-import`. The other backups of `billing` need a check.
      await trial.request();
      await skipBackups(trial);

      // Confirming an import needs no reason. The second time, the selected cluster no longer has that follow-up.
      expect(await closeImportOfLoyalty()).toBeUndefined();
      expect(await closeImportOfLoyalty()).toBe(NOTHING_SELECTED);

      // The form of a locked cluster offers the same modal, for that cluster alone. Missing backups need a reason.
      const form = await trial.openForm('loyalty');
      await form.click(BUTTONS.closeFollowUps);
      await trial.settle(form);
      await form.check('kinds', 'backups-off');
      await form.type('reason', ' ');
      await trial.submitModal(form);
      expect(form.errors).toHaveProperty('reason');

      // With a reason, `loyalty` has no follow-up left, and can be requested again.
      await form.type('reason', 'Test data');
      await trial.submitModal(form);
      expect(trial.getStatus().followUps).toMatchObject([
        { kind: 'backups-off', cluster: 'billing:1010' },
        { kind: 'credential-import', cluster: 'billing:1010' },
        { kind: 'backup-check', cluster: 'billing:1010' },
      ]);
      expect((await trial.openForm('loyalty')).hasField(FIELDS.phrase)).toBe(true);

      // Opening the modal checks the clusters again, so it no longer offers what has just been fixed.
      await trial.sh.setUpBackups();
      expect((await trial.clickCard('close-follow-ups'))?.listOptionValues('kinds')).toEqual([
        'credential-import',
        'backup-check',
      ]);
    }));
});
