/**
 * The form's main cases, once with quick responses and once with ones that outlast Slack's three seconds. Five
 * submissions with a wrong password within 15 minutes lock a user out. `orders` is a primary (1002) with a standby
 * (1003). The target needs the proxyro password, which is optional in the form, so `fill` leaves it empty.
 */

import { assert, describe, expect, it, vi } from 'vitest';
import { ENCRYPTION_KEY, EXAMPLE_PASSWORD } from '../support/ocp/example-secrets.ts';
import { FIELDS, NO_TARGET } from '../support/slack/ids.ts';
import { delayBySeconds, rejectCall, respondIf, type Variation } from '../support/stories/ocp-variation.ts';
import { type Conditions, runTrial, type Trial } from '../support/stories/trial.ts';
import { listAddresses } from '../support/world/inventory.ts';
import { REQUESTER } from '../support/world/slack.ts';

/** Opens a form, by default for `payments`, and fills it in correctly, including the optional proxyro password. */
async function openFilledForm({ openForm, fill }: Trial, clusters?: string) {
  const form = await openForm(clusters);
  await fill(form);
  await form.type(FIELDS.proxyroPassword, EXAMPLE_PASSWORD);
  return form;
}

const SLOW_OCP: Variation = { 'GET .*': delayBySeconds(2.5), takeOverPreCheck: delayBySeconds(2.5) };

describe.each([
  { pace: 'quick', slackLatencyMs: 0, paceOfOcp: {} },
  { pace: 'slow', slackLatencyMs: 2_500, paceOfOcp: SLOW_OCP },
])('with $pace responses, the form', ({ slackLatencyMs, paceOfOcp }) => {
  /** Runs a script that must end with exactly one request, no private error message, and no secret sent to Slack. */
  function runToOneRequest({ ocp, ...conditions }: Conditions, script: (trial: Trial) => Promise<void>) {
    return runTrial(
      { isExportedInConsole: false, slackLatencyMs, ocp: { ...paceOfOcp, ...ocp }, ...conditions },
      async (trial) => {
        await script(trial);

        expect(trial.world.storage.listRequests()).toHaveLength(1);
        expect(trial.slack.ephemerals).toEqual([]);
        expect(trial.slack.received.join()).not.toContain(EXAMPLE_PASSWORD);
        expect(trial.slack.received.join()).not.toContain(ENCRYPTION_KEY);
      },
    );
  }

  it('rejects an invalid encryption key at its field, and accepts the correction', () =>
    runToOneRequest({}, async (trial) => {
      const form = await openFilledForm(trial);
      await form.type(FIELDS.key, 'too short');
      await trial.submitModal(form);
      expect(Object.keys(form.errors)).toEqual([FIELDS.key]);

      await form.type(FIELDS.key, ENCRYPTION_KEY);
      expect(await trial.submitModal(form)).toBeUndefined();
    }));

  it.each([
    ['root@sys', FIELDS.rootPassword],
    ['proxyro@sys', FIELDS.proxyroPassword],
  ])('reports a wrong %s password, and keeps what was entered', (account, field) =>
    runToOneRequest({}, async (trial) => {
      const form = await openFilledForm(trial);
      await form.type(field, 'wrong');
      const { values } = form;
      expect(await trial.submitModal(form)).toContain(account);
      expect(form.values).toEqual(values);

      await form.type(field, EXAMPLE_PASSWORD);
      expect(await trial.submitModal(form)).toBeUndefined();
    }),
  );

  it('checks the role again on submission, and logs a denial', () =>
    runToOneRequest({}, async (trial) => {
      const form = await openFilledForm(trial);
      const checkRole = vi
        .spyOn(trial.getContext().users, 'checkRole')
        .mockResolvedValueOnce('not-in-channel');

      await trial.submitModal(form);
      expect(checkRole).toHaveBeenCalledExactlyOnceWith(REQUESTER, 'requester');
      expect(trial.listLogged('denied')).toEqual([
        { user: REQUESTER, action: 'submit form', reason: 'not-in-channel' },
      ]);

      // The user is back in the channel.
      expect(await trial.submitModal(form)).toBeUndefined();
    }));

  it.each(['full', 'down'] as const)('can be submitted again after the storage was %s', (mode) =>
    runToOneRequest({}, async (trial) => {
      const form = await openFilledForm(trial);
      await trial.cause({ do: 'storage', mode, seconds: 600 });
      expect(await trial.submitModal(form)).toBeDefined();

      await trial.repair();
      expect(await trial.submitModal(form)).toBeUndefined();
    }),
  );

  it('comes back without a primary and its standby if the target rejects the standby', () => {
    const rejectStandby = respondIf(
      ({ body }) => listAddresses('orders:1003').includes(body.address),
      rejectCall,
    );
    return runToOneRequest(
      { requests: [{ migrations: ['payments', 'orders'] }], ocp: { takeOverPreCheck: rejectStandby } },
      async (trial) => {
        // In a list, a primary brings its standby. It cannot move without it, so the second submission leaves both
        // out.
        const form = await openFilledForm(trial, 'payments orders:1002');
        expect(await trial.submitModal(form)).toContain('orders');

        await trial.submitModal(form);
        expect(trial.getRequest().spec).toMatchObject({
          migrations: [[{ name: 'payments' }]],
          excluded: [{ name: 'orders' }, { name: 'orders' }],
        });
      },
    );
  });

  it('describes only what is left after a rejection, and reports only the cluster that it has just lost', () => {
    const [first, second] = [listAddresses('billing:1010'), listAddresses('loyalty:1007')];
    let rejected = first;
    const takeOverPreCheck = respondIf(({ body }) => rejected.includes(body.address), rejectCall);
    const requests = [{ migrations: ['payments', 'billing', 'loyalty'] }] as const;

    return runToOneRequest({ requests, ocp: { takeOverPreCheck } }, async (trial) => {
      const form = await openFilledForm(trial, 'payments billing loyalty');
      expect(await trial.submitModal(form)).toContain('billing');

      rejected = second;
      const notice = await trial.submitModal(form);
      expect(notice).toContain('loyalty');
      expect(notice).not.toContain('billing');
      expect(form.text()).toContain(`adding ${listAddresses('payments:1001').length} hosts`);

      await trial.submitModal(form);
    });
  });

  it.each([
    ['a rejection', rejectCall],
    ['a web page', () => '<html>'],
  ])("reports %s from the target's precheck, and can be submitted again", (_, takeOverPreCheck) =>
    runToOneRequest({ ocp: { takeOverPreCheck } }, async (trial) => {
      const form = await openFilledForm(trial);
      expect(await trial.submitModal(form)).toContain('OCP sh');

      trial.variation.end();
      expect(await trial.submitModal(form)).toBeUndefined();
    }),
  );

  it('asks for the proxyro password if OCP needs it, and counts no omission as a guess', () =>
    runToOneRequest({}, async (trial) => {
      // Six wrong guesses would be more than enough for a lockout.
      for (let attempt = 1; attempt <= 6; attempt += 1) {
        const form = await trial.openForm();
        await trial.fill(form);
        expect(await trial.submitModal(form)).toContain('proxyro@sys');
      }

      expect(await trial.submitModal(await openFilledForm(trial))).toBeUndefined();
    }));

  it('keeps what was entered in the confirmation of a rollback, and checks no password that is left empty', () =>
    runToOneRequest({ ocp: { 'sh .*takeOver': rejectCall } }, async (trial) => {
      await trial.migrate();
      const modal = await trial.clickCard('roll-back');
      assert(modal);
      await trial.fill(modal);
      await modal.type(FIELDS.proxyroPassword, 'wrong');
      expect(await trial.submitModal(modal)).toContain('proxyro@sys');

      // An empty field stands for the stored password, so no cluster has a new one to check.
      await modal.type(FIELDS.proxyroPassword, '');
      const checkSecrets = vi.spyOn(trial.getEngine(), 'checkSecrets');
      expect(await trial.submitModal(modal)).toBeUndefined();
      expect(checkSecrets.mock.lastCall).toMatchObject([{ migrations: [[]] }]);
      expect(trial.getStatus().clusters).toMatchObject([{ phase: 'rolling-back' }]);
    }));
});

describe('while a slow precheck checks a submission, the form', () => {
  const ocp = { takeOverPreCheck: delayBySeconds(8) };

  /** Submits the form with this root@sys password, closes it at once, and returns the private messages that follow. */
  async function submitAndClose(trial: Trial, password: string) {
    const form = await openFilledForm(trial);
    await form.type(FIELDS.rootPassword, password);
    await form.submit();
    await form.close();
    await trial.slack.settle();
    return trial.slack.ephemerals;
  }

  it('ignores a change and a second submission', () =>
    runTrial({ ocp }, async (trial) => {
      const form = await openFilledForm(trial);
      const load = vi.spyOn(trial.getEngine(), 'fetchSelectedFacts');
      await form.submit();

      await form.select(FIELDS.target, NO_TARGET);
      expect(await trial.submitModal(form)).toBeUndefined();

      // Nothing was loaded for the change. The one precheck is the first submission's, whose target the request has.
      expect(load).not.toHaveBeenCalled();
      expect(trial.world.journal.list('write')).toMatchObject([{ call: 'takeOverPreCheck' }]);
      expect(trial.world.storage.listRequests()).toMatchObject([{ spec: { target: 'sh' } }]);
    }));

  it('reports a wrong password in a private message if the user has closed it', () =>
    runTrial({ ocp }, async (trial) => {
      expect(await submitAndClose(trial, 'wrong')).toMatchObject([
        { user: REQUESTER, text: expect.stringContaining('root@sys') },
      ]);
    }));

  it('sends no private message about a success if the user has closed it', () =>
    runTrial({ ocp }, async (trial) => {
      expect(await submitAndClose(trial, EXAMPLE_PASSWORD)).toEqual([]);
    }));
});

describe('the passwords of a form', () => {
  it('are accepted again 15 minutes after a lockout, even if the user kept trying', () =>
    runTrial({}, async (trial) => {
      const form = await openFilledForm(trial);
      await form.type(FIELDS.proxyroPassword, 'wrong');
      for (let guess = 1; guess <= 5; guess += 1) {
        await trial.submitModal(form);
      }

      // During the lockout, even the right password is denied.
      await form.type(FIELDS.proxyroPassword, EXAMPLE_PASSWORD);
      await trial.waitMinutes(10);
      for (let attempt = 1; attempt <= 5; attempt += 1) {
        expect(await trial.submitModal(form)).toContain('Try again in 15 minutes');
      }

      await trial.waitMinutes(5);
      expect(await trial.submitModal(form)).toBeUndefined();
    }));

  it('are stored with the request, even if the password command has supplied them', () =>
    runTrial({ hasPasswordCommand: true }, async ({ complete, openForm, loadSecrets }) => {
      await complete(await openForm());

      expect(await loadSecrets()).toHaveProperty('root@sys');
    }));
});
