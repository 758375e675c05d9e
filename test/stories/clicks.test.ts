/** Clicks on cards and alerts, and the confirmations that they open. */

import { assert, expect, it, vi } from 'vitest';
import { PreconditionError } from '../../src/ports/errors.ts';
import { OcpError } from '../../src/ports/ocp-client.ts';
import { INTERNAL_ERROR_MESSAGE, SESSION_EXPIRED_MESSAGE } from '../../src/slack/text/errors.ts';
import { NOTHING_SELECTED } from '../../src/slack/views/modals/follow-up-confirmation.ts';
import { BUTTONS, FIELDS } from '../support/slack/ids.ts';
import { rejectCall, replaceRows } from '../support/stories/ocp-variation.ts';
import { skipBackups } from '../support/stories/story.ts';
import { runTrial, type Trial } from '../support/stories/trial.ts';

const requests = [{ migrations: ['payments', 'orders'] }] as const;

/** Clicks a button with the current version token. `payload` overrides parts of what Slack sends. */
function click({ slack, getStatus }: Trial, action: string, payload = {}, user = 'U0GRACE') {
  const { id, actions } = getStatus();
  const value = `${action}|${id}|${actions.find(({ kind }) => kind === action)?.versionToken}`;
  return slack.sendClick(user, {
    actions: [{ type: 'button', action_id: `card.${action}`, value }],
    ...payload,
  });
}

it('ignores a click in a modal or on an older card, and accepts one on a card that is not saved yet', () =>
  runTrial({ requests }, async (trial) => {
    const id = await trial.request({ startsInMinutes: 60 });
    await trial.waitMinutes(1);
    const { requestStore } = trial.getContext();
    const cursor = await requestStore.loadCursor(id);
    assert(cursor.card);
    vi.spyOn(requestStore, 'loadCursor').mockResolvedValue({ ...cursor, card: { ...cursor.card, ts: '8' } });
    const call = vi.spyOn(trial.world.slack, 'call');
    for (const payload of [
      { view: {} },
      { message: { ts: '0', thread_ts: '0' } },
      { message: { ts: '7' }, channel: { id: 'C0OLD' } },
    ])
      expect(await click(trial, 'details', payload)).toBeUndefined();
    expect(call).toHaveBeenCalledWith('chat.update', expect.stringContaining('channel=C0OLD'));
    // Only the first of the older cards can be edited.
    expect(trial.slack.ephemerals).toMatchObject([{ text: trial.world.slack.messages[0]?.text }]);
    expect(await click(trial, 'details', { message: { ts: '9' } })).toBeDefined();
  }));

it('explains a denied click below both copies of a broadcast reply', () =>
  runTrial({ requests }, async (trial) => {
    trial.vary({ 'hz .*moveOut': rejectCall });
    await trial.request({ hasNoTarget: true });
    await trial.waitMinutes(2);
    await click(
      trial,
      'retry-blocked',
      { message: { ts: '99', thread_ts: '0', subtype: 'thread_broadcast' } },
      'U0OUTSIDE',
    );
    await click(trial, 'retry-blocked', {}, 'U0OUTSIDE');
    expect(trial.slack.ephemerals.map(({ thread_ts }) => thread_ts)).toEqual(['0', undefined, undefined]);
  }));

it('prefills a new request with the clusters that did not move, and shows details only to viewers', () =>
  runTrial({ requests }, async (trial) => {
    await trial.request({ hasCanary: true });
    await trial.waitMinutes(4);
    await trial.attempt('cancel');
    const { reason, approvers } = trial.getRequest().spec;
    expect((await click(trial, 'details', {}, 'U0OUTSIDE'))?.text()).not.toContain('orders');
    vi.spyOn(trial.getEngine(), 'fetchSelectedFacts').mockRejectedValueOnce(new TypeError());
    const form = await click(trial, 'request-again');
    assert(form);
    await form.click(BUTTONS.checkAgain);
    await trial.complete(await trial.settle(form));
    expect(trial.getRequest().spec).toMatchObject({
      requester: 'U0GRACE',
      reason,
      approvers,
      migrations: [[{ obClusterId: 1003 }, { obClusterId: 1002 }]],
      excluded: [],
    });
  }));

it('denies an action on an outdated alert, but still shows the task', () =>
  runTrial({ ocp: { 'sh .*takeOver': rejectCall } }, async (trial) => {
    await trial.migrate();
    const message = { ts: '0.5', thread_ts: '0' };
    const outdated = {
      type: 'button',
      action_id: 'card.roll-back',
      value: `roll-back|${trial.getRequest().id}|old`,
    };
    const onNewestAlert = { message: { ...message, ts: '99' }, actions: [outdated] };
    expect((await click(trial, 'roll-back', onNewestAlert))?.view).toMatchObject({ submit: undefined });
    const error = new PreconditionError({ cause: { code: 'not-listed', ocp: 'bj' } });
    vi.spyOn(trial.getEngine(), 'fetchTaskReport').mockResolvedValue({ migrationIndex: 0, error });
    expect((await click(trial, 'task', { message }))?.text()).toContain('OCP bj');
  }));

it('validates the inputs of a rollback, and stores them even if OCP cannot check them', () =>
  runTrial(
    { ocp: { 'sh .*takeOver': rejectCall, 'hz .*credentials': replaceRows(() => []) } },
    async (trial) => {
      await trial.migrate();
      const modal = await trial.click('roll-back');
      assert(modal);
      await modal.type(FIELDS.credential, 'seven');
      expect(await trial.submit(modal)).toBeDefined();
      await modal.type(FIELDS.credential, '7');
      await modal.type(FIELDS.rootPassword, 'changed');
      expect(await trial.submit(modal)).toContain('root@sys');
      vi.spyOn(trial.getEngine(), 'checkSecrets')
        .mockRejectedValueOnce(new TypeError())
        .mockRejectedValue(new OcpError({}, { outcome: 'unknown' }));
      expect(await trial.submit(modal)).toContain(INTERNAL_ERROR_MESSAGE);
      await trial.submit(modal);
      expect(await trial.loadSecrets()).toMatchObject({
        'root@sys': { 'payments:1001': 'changed' },
        hosts: { hz: { credentialId: 7 } },
      });
    },
  ));

it('ignores a malformed ID, and always shows an archived request to its requester', () =>
  runTrial({}, async (trial) => {
    await trial.request({ startsInMinutes: 60 });
    const actions = [{ type: 'button', action_id: 'card.details', value: 'details|../alive|' }];
    const load = vi.spyOn(trial.getEngine(), 'requireRequest');
    await click(trial, 'details', { actions });
    expect(load).not.toHaveBeenCalled();
    await trial.attempt('cancel');
    await trial.waitMinutes(2);
    expect(trial.isArchived()).toBe(true);
    vi.spyOn(trial.getContext().users, 'checkRole').mockResolvedValue('not-in-channel');
    expect((await click(trial, 'details', {}, 'U0ADA'))?.text()).toContain('payments-a1');
  }));

it('explains a confirmation that fails to load, has expired or comes too late, and passes on what it showed', () =>
  runTrial({}, async (trial) => {
    await trial.complete(await trial.openForm());
    const prepare = vi.spyOn(trial.getEngine(), 'prepareAction').mockRejectedValueOnce(new TypeError());
    expect((await click(trial, 'approve'))?.text()).toContain(INTERNAL_ERROR_MESSAGE);

    prepare.mockResolvedValueOnce({ unreachableOcps: ['sh'] });
    const late = await click(trial, 'approve');
    const expired = await click(trial, 'cancel', {}, 'U0ADA');
    await trial.attempt('cancel', { user: 'U0LINUS' });
    const handle = vi.spyOn(trial.getEngine(), 'handleAction');
    await late?.submit();
    expect(late?.text()).toContain('@U0LINUS');
    expect(handle.mock.lastCall?.slice(2)).toMatchObject([
      { spec: trial.getRequest().spec, unreachableOcps: ['sh'] },
      undefined,
    ]);

    await trial.waitMinutes(61);
    await expired?.submit();
    expect(expired?.text()).toContain(SESSION_EXPIRED_MESSAGE);
  }));

it('limits the password guesses in a confirmation', () =>
  runTrial(
    { requests: [{ migrations: ['orders'] }], ocp: { 'sh .*takeOver': rejectCall } },
    async (trial) => {
      await trial.request();
      await trial.waitMinutes(4);
      const modal = await trial.click('roll-back');
      assert(modal);
      await trial.fill(modal);
      await modal.type('root@sys orders:1003', 'a guess');
      for (let guess = 0; guess < 6; guess += 1) expect(await trial.submit(modal)).toBeDefined();
      expect(trial.listLogged('denied')).toMatchObject([{ user: 'U0GRACE' }]);
    },
  ));

it('closes only the checked follow-ups of the selected clusters, and asks for a reason only for an override', () =>
  runTrial({ requests: [{ migrations: ['billing', 'loyalty'] }] }, async (trial) => {
    await trial.request();
    await skipBackups(trial);
    // The second time, the selected cluster no longer has that follow-up.
    for (const error of [undefined, NOTHING_SELECTED]) {
      const forAll = await trial.click('close-follow-ups');
      assert(forAll);
      await forAll.check('kinds', 'credential-import');
      await forAll.uncheck('clusters', 'billing:1010');
      expect(await trial.submit(forAll)).toBe(error);
      await forAll.close();
    }

    // The form of a locked cluster offers the same modal, for that cluster alone.
    const form = await trial.openForm('loyalty');
    await form.click('card.close-follow-ups');
    await trial.settle(form);
    await form.check('kinds', 'backups-off');
    await form.type('reason', ' ');
    await trial.submit(form);
    expect(form.errors).toHaveProperty('reason');
    await form.type('reason', 'Test data');
    await trial.submit(form);
    expect(trial.getStatus().followUps).toMatchObject([
      { kind: 'backups-off', cluster: 'billing:1010' },
      { kind: 'credential-import', cluster: 'billing:1010' },
      { kind: 'backup-check', cluster: 'billing:1010' },
    ]);
    expect((await trial.openForm('loyalty')).hasField('phrase')).toBe(true);

    // Opening the modal checks the clusters again.
    await trial.sh.setUpBackups();
    expect((await trial.click('close-follow-ups'))?.listOptionValues('kinds')).toEqual([
      'credential-import',
      'backup-check',
    ]);
  }));

it('offers a button for the cluster that a mistyped name may mean', () =>
  runTrial({}, async (trial) => {
    const form = await trial.openForm('paymnets');
    await form.click('form.open.0');
    await trial.settle(form);
    expect(form.hasField('phrase')).toBe(true);
  }));
