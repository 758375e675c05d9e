/** The form's main cases, once with quick responses and once with ones that outlast Slack's three seconds. */
import { assert, describe, expect, it, vi } from 'vitest';
import { FIELDS, NO_TARGET } from '../support/slack/ids.ts';
import { delayBySeconds, rejectCall, respondIf, type Variation } from '../support/stories/ocp-variation.ts';
import { type Conditions, PASSWORD, runTrial, type Trial } from '../support/stories/trial.ts';
import { ENCRYPTION_KEY } from '../support/world/actors/slack-user.ts';
import { listAddresses } from '../support/world/inventory.ts';

async function openFilledForm({ openForm, fill }: Trial, clusters?: string) {
  const form = await openForm(clusters);
  await fill(form);
  await form.type(FIELDS.proxyroPassword, PASSWORD);
  return form;
}

describe.each([
  { pace: 'quick', slackLatencyMs: 0, ocpSeconds: 0 },
  { pace: 'slow', slackLatencyMs: 2_500, ocpSeconds: 2.5 },
])('with $pace responses, the form', ({ slackLatencyMs, ocpSeconds }) => {
  function run({ ocp = {}, ...conditions }: Conditions, script: (trial: Trial) => Promise<void>) {
    const slowOcp: Variation = { ...ocp, 'GET .*|PreCheck': delayBySeconds(ocpSeconds) };
    return runTrial(
      { isExportedInConsole: false, slackLatencyMs, ocp: slowOcp, ...conditions },
      async (trial) => {
        await script(trial);
        expect(trial.world.storage.listRequests()).toHaveLength(1);
        expect(trial.slack.ephemerals).toEqual([]);
        for (const secret of [PASSWORD, ENCRYPTION_KEY])
          expect(trial.slack.received.join()).not.toContain(secret);
      },
    );
  }

  it('rejects a typo at its field', () =>
    run({}, async (trial) => {
      const form = await openFilledForm(trial);
      await form.type(FIELDS.key, 'typo');
      await trial.submit(form);
      expect(Object.keys(form.errors)).toEqual([FIELDS.key]);
      await form.type(FIELDS.key, ENCRYPTION_KEY);
      await trial.submit(form);
    }));

  it.each([
    ['root@sys', FIELDS.rootPassword],
    ['proxyro@sys', FIELDS.proxyroPassword],
  ])('reports a wrong %s password, and keeps what was entered', (account, field) =>
    run({}, async (trial) => {
      const form = await openFilledForm(trial);
      await form.type(field, 'wrong');
      const { values } = form;
      expect(await trial.submit(form)).toContain(account);
      expect(form.values).toEqual(values);
      await form.type(field, PASSWORD);
      expect(await trial.submit(form)).toBeUndefined();
    }),
  );

  it('checks the role again on submission, and logs a denial', () =>
    run({}, async (trial) => {
      const form = await openFilledForm(trial);
      const checkRole = vi
        .spyOn(trial.getContext().users, 'checkRole')
        .mockResolvedValueOnce('not-in-channel');
      await trial.submit(form);
      expect(checkRole.mock.calls).toEqual([['U0ADA', 'requester']]);
      expect(trial.listLogged('denied')).toEqual([
        { user: 'U0ADA', action: 'submit form', reason: 'not-in-channel' },
      ]);
      await trial.submit(form);
    }));

  it.each(['full', 'down'] as const)('can be submitted again after the storage was %s', (mode) =>
    run({}, async (trial) => {
      const form = await openFilledForm(trial);
      await trial.cause({ do: 'storage', mode, seconds: 600 });
      expect(await trial.submit(form)).toBeDefined();
      await trial.repair();
      await trial.submit(form);
    }),
  );

  it('comes back without a migration whose standby the target rejects', () =>
    run(
      {
        requests: [{ migrations: ['payments', 'orders'] }],
        ocp: {
          takeOverPreCheck: respondIf(
            ({ body }) => listAddresses('orders:1003').includes(body.address),
            rejectCall,
          ),
        },
      },
      async (trial) => {
        const form = await openFilledForm(trial, 'payments orders:1002');
        expect(await trial.submit(form)).toContain('orders');
        await trial.submit(form);
        expect(trial.getRequest().spec).toMatchObject({
          migrations: [[{ name: 'payments' }]],
          excluded: { length: 2 },
        });
      },
    ));

  it.each([
    ['a rejection', rejectCall],
    ['a web page', () => '<html>'],
  ])('reports %s from the precheck, and can be submitted again', (_, takeOverPreCheck) =>
    run({ ocp: { takeOverPreCheck } }, async (trial) => {
      const form = await openFilledForm(trial);
      expect(await trial.submit(form)).toContain('OCP sh');
      trial.variation.end();
      expect(await trial.submit(form)).toBeUndefined();
    }),
  );

  it('asks for the proxyro password if OCP needs it, and counts no omission as a guess', () =>
    run({}, async (trial) => {
      for (let attempt = 0; attempt < 6; attempt += 1) {
        const form = await trial.openForm();
        await trial.fill(form);
        expect(await trial.submit(form)).toContain('proxyro@sys');
      }
      expect(await trial.submit(await openFilledForm(trial))).toBeUndefined();
    }));

  it('keeps what was entered in the confirmation of a rollback', () =>
    run({ ocp: { 'sh .*takeOver': rejectCall } }, async (trial) => {
      await trial.migrate();
      const modal = await trial.click('roll-back');
      assert(modal);
      await trial.fill(modal);
      await modal.type(FIELDS.proxyroPassword, 'wrong');
      expect(await trial.submit(modal)).toContain('proxyro@sys');
      await modal.type(FIELDS.proxyroPassword, '');
      const check = vi.spyOn(trial.getEngine(), 'checkSecrets');
      expect(await trial.submit(modal)).toBeUndefined();
      expect(check.mock.lastCall).toMatchObject([{ migrations: [[]] }]);
      expect(trial.getStatus().clusters).toMatchObject([{ phase: 'rolling-back' }]);
    }));
});

it('ignores a change and a second submission while the first is being checked', () =>
  runTrial({ ocp: { takeOverPreCheck: delayBySeconds(8) } }, async (trial) => {
    const form = await openFilledForm(trial);
    const load = vi.spyOn(trial.getEngine(), 'fetchSelectedFacts');
    await form.submit();
    await form.select(FIELDS.target, NO_TARGET);
    expect(await trial.submit(form)).toBeUndefined();
    expect(load).not.toHaveBeenCalled();
    expect(trial.world.journal.list('write')).toHaveLength(1);
    expect(trial.world.storage.listRequests()).toMatchObject([{ spec: { target: 'sh' } }]);
  }));

it.each([
  ['wrong', [{ user: 'U0ADA', text: expect.stringContaining('root@sys') }]],
  [PASSWORD, []],
])(
  'reports only a failure to a user who closed the form during the check (password: %s)',
  (password, expected) =>
    runTrial({ ocp: { takeOverPreCheck: delayBySeconds(8) } }, async (trial) => {
      const form = await openFilledForm(trial);
      await form.type(FIELDS.rootPassword, password);
      await form.submit();
      await form.close();
      await trial.slack.settle();
      expect(trial.slack.ephemerals).toMatchObject(expected);
    }),
);

it('ends a lockout after 15 minutes, even if the user kept trying', () =>
  runTrial({}, async (trial) => {
    const form = await openFilledForm(trial);
    await form.type(FIELDS.proxyroPassword, 'wrong');
    for (let guess = 0; guess < 5; guess += 1) await trial.submit(form);
    await form.type(FIELDS.proxyroPassword, PASSWORD);
    await trial.waitMinutes(10);
    for (let attempt = 0; attempt < 5; attempt += 1) expect(await trial.submit(form)).toBeDefined();
    await trial.waitMinutes(5);
    expect(await trial.submit(form)).toBeUndefined();
  }));

it("stores the password command's passwords with the request", () =>
  runTrial({ hasPasswordCommand: true }, async ({ complete, openForm, loadSecrets }) => {
    await complete(await openForm());
    expect(await loadSecrets()).toHaveProperty('root@sys');
  }));
