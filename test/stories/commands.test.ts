/** What the subcommands and App Home find, and for whom. */

import { WebAPIPlatformError } from '@slack/web-api';
import { assert, expect, it, vi } from 'vitest';
import { ACTION_FAILURES } from '../../src/slack/text/errors.ts';
import { buildInventory } from '../support/ocp/large-inventory.ts';
import { buildClick } from '../support/slack/button-finder.ts';
import { BUTTONS, FIELDS } from '../support/slack/ids.ts';
import { rejectCall } from '../support/stories/ocp-variation.ts';
import { runTrial } from '../support/stories/trial.ts';
import { submitForm } from '../support/world/actors/slack-user.ts';
import { ADMIN, APPROVER, CHANNEL, REQUESTER } from '../support/world/slack.ts';

const requests = [{ migrations: ['payments', 'orders', 'billing', 'loyalty'] }] as const;

it('finds requests by ID, cluster and OCP, preferring one that has yet to migrate the cluster', () =>
  runTrial({ requests, isTargetEmpty: true }, async ({ request, waitMinutes, slack, closeFollowUps }) => {
    const ended = await request({ migrations: ['loyalty'], hasNoTarget: true });
    const paused = await request({ migrations: ['payments', 'billing'], hasCanary: true });
    await waitMinutes(5);
    expect(await slack.ask('status payments')).toContain(`cancel|${paused}`);
    expect(await slack.ask('list')).toContain(paused);
    await closeFollowUps('credential-import');
    await closeFollowUps('backup-check');
    const back = await request({ migrations: ['payments'], isWayBack: true, startsInMinutes: 60 });
    const names = { [ended]: 'ended', [paused]: 'paused', [back]: 'back' };

    for (const [command, expected] of Object.entries({
      '` STATUS `': 'ended paused back',
      'status payments': 'back cancel',
      'Stop billing': 'paused cancel',
      pause: 'paused cancel back',
      rollback: 'paused cancel back',
      abort: 'paused cancel back',
      continue: 'paused cancel back',
      [`\`${paused.toLowerCase()}\``]: 'paused cancel',
      'status MO-000000': 'MO-000000 moveout help',
      'status loyalty': 'ended',
      'status orders:1003': 'orders:1003',
      'status ordrs': 'orders:1002 orders:1003',
      'status OCP *`HZ`*': 'ended paused orders:1002 orders:1003 form.open.all back',
      'status sh': 'paused back',
      history: 'ended',
      'history LOYALTY': 'ended',
      'history billing': 'paused cancel',
      [`history ${paused}`]: 'paused',
      list: 'ended paused orders:1002 orders:1003 back',
      'list ord': 'orders:1002 orders:1003',
      'list loyalty': 'ended',
    })) {
      const found = new Set(
        (await slack.ask(command)).match(/MO-\w+|orders:\d+|cancel(?=\|)|form.open.all|moveout help/g),
      );
      expect.soft([...found].map((word) => names[word] ?? word).join(' '), command).toBe(expected);
    }
  }));

it('suggests the command, not the cluster, after a mistyped command', () =>
  runTrial({}, async ({ openForm }) => {
    const notice = await openForm('stauts payments');
    expect(notice.text()).toContain('/moveout status payments');
    expect(notice.text()).not.toContain('payments:1001');
  }));

it('offers a similar cluster as a button, which shows its status only to those who may see it', () =>
  runTrial({}, async ({ request, slack, getContext }) => {
    const id = await request({ startsInMinutes: 60 });
    const [, buttons] = JSON.parse(await slack.ask('status paymnts'));
    const blocks = [{ ...buttons, block_id: 'suggestions' }];
    async function clickSuggestion() {
      const click = buildClick(blocks, ({ value }) => value === 'payments:1001');
      expect(await slack.click(APPROVER, blocks, click)).toBeUndefined();
      expect(slack.ephemerals).toMatchObject([{ response_type: 'ephemeral' }]);
      return JSON.stringify(slack.ephemerals.pop());
    }
    expect(await clickSuggestion()).toContain(`cancel|${id}`);
    vi.spyOn(getContext().users, 'checkRole').mockResolvedValue('not-in-channel');
    expect(await clickSuggestion()).not.toContain(id);
  }));

it("shows an OCP's status for its name, and requests a cluster of that name by its key or in the picker", () =>
  runTrial({ inventory: buildInventory(['hz', 'shop']) }, async ({ slack, openForm, settle }) => {
    const verdict = await slack.ask('hz');
    expect(verdict).toBe(await slack.ask('status hz'));
    const [key = ''] = verdict.match(/hz:\d+/) ?? [];
    const form = await openForm(key);
    expect(form.listFieldIds()).toContain('phrase');
    await form.close();
    const picker = await openForm('');
    await picker.check(FIELDS.picker, /^\W*hz/);
    await picker.submit();
    expect((await settle(picker)).listFieldIds()).toContain('phrase');
  }));

it('tells a user outside the channel why doctor has skipped checks', () =>
  runTrial({}, async ({ slack, getContext }) => {
    const channel = `<#${CHANNEL}>`;
    expect(await slack.ask('doctor')).not.toContain(channel);
    vi.spyOn(getContext().users, 'checkRole').mockImplementation(async (_, role) =>
      role === 'member' ? undefined : 'not-in-channel',
    );
    expect(await slack.ask('doctor')).toContain(channel);
  }));

it('shows the last request if none is open, and every open one that a name matches', () =>
  runTrial({ requests }, async ({ request, attempt, slack, getEngine, getRequest }) => {
    const canceled = await request({ startsInMinutes: 60 });
    const first = getRequest();
    await attempt('cancel');
    expect(await slack.ask('status')).toContain(canceled);
    expect(await slack.ask('history billing')).toMatch(/^(?!.*payments).*billing:1010/);
    const open = await request({ startsInMinutes: 60 });
    vi.spyOn(getEngine(), 'loadOpenRequests').mockResolvedValue([getRequest(canceled), getRequest()]);
    expect(await slack.ask('status orders:1002')).not.toContain(canceled);
    vi.spyOn(getEngine(), 'fetchListings').mockResolvedValue([]);
    expect(await slack.ask('list orders')).toContain(open);
    vi.spyOn(getEngine(), 'loadOpenRequests').mockResolvedValue([first, getRequest()]);
    expect(await slack.ask('status orders')).toMatch(new RegExp(`${canceled}.*${open}`));
  }));

it.each([
  ['unknown', 'status history list status'],
  ['slack-app-misconfigured', 'status history list status'],
  ['not-full-member', 'status history list status help'],
] as const)(
  'if the role check says %s, denies "%s" except to administrators and requesters',
  (reason, denied) =>
    runTrial({}, async ({ request, getContext, slack, listLogged }) => {
      const id = await request({ startsInMinutes: 60 });
      vi.spyOn(getContext().users, 'checkRole').mockResolvedValue(reason);
      for (const user of [ADMIN, REQUESTER]) expect(await slack.ask('status', user)).toContain(id);
      for (const command of ['status', 'history', 'list', 'pause', 'help'])
        expect(await slack.ask(command)).not.toContain(id);
      expect(listLogged('denied')).toEqual(
        denied.split(' ').map((action) => ({ user: APPROVER, action, reason })),
      );
    }),
);

it("lists in App Home what awaits this user's approval, and only their own ended requests", () =>
  runTrial({ requests }, async ({ request, attempt, slack, world }) => {
    await request({ migrations: ['loyalty'], startsInMinutes: 60 });
    await attempt('cancel');
    await submitForm(world, { migrations: ['orders'], startsInMinutes: 60 });
    await attempt('approve', { user: 'U0EDSGER' });
    await request({ migrations: ['payments'], needsTwoApprovals: true });
    await submitForm(world, { migrations: ['billing'] });
    // What a user can approve comes first. This administrator is not in the channel, and so cannot approve.
    for (const [user, expected] of Object.entries({
      [APPROVER]: 'billing orders payments',
      [REQUESTER]: 'orders payments billing loyalty',
      [ADMIN]: 'orders payments billing',
    })) {
      const home = await slack.openHome(user);
      expect(
        home
          ?.text()
          .match(/[a-z]+(?=:10(?!03))/g)
          ?.join(' '),
      ).toBe(expected);
    }
  }));

it('updates App Home after the submission of a form that it opened, but not of another', () =>
  runTrial({ requests }, async ({ slack, complete, openForm, settle }) => {
    const home = await slack.openHome(REQUESTER);
    await home?.click(BUTTONS.newRequest);
    const picker = await slack.findModal(REQUESTER);
    assert(home && picker);
    await slack.openHome(REQUESTER);
    await slack.ask('help');
    await picker.check(FIELDS.picker, /payments/);
    await picker.submit();
    await complete(await settle(picker));
    await complete(await openForm('billing'));
    expect((await settle(home)).text().match(/payments|billing/g)).toEqual(['payments']);
  }));

it("lists 20 requests in the history, and in App Home the user's last five, even behind those of others", () =>
  runTrial({}, async ({ request, attempt, slack, getEngine, getRequest }) => {
    await request({ startsInMinutes: 60 });
    await attempt('cancel');
    const own = getRequest();
    const ended = Array(40)
      .fill({ ...own, spec: { ...own.spec, requester: ADMIN } })
      .fill(own, 30);
    vi.spyOn(getEngine(), 'loadEndedRequests').mockImplementation(async (limit) => ended.slice(0, limit));
    expect((await slack.ask('history')).match(/MO-/g)).toHaveLength(20);
    expect((await slack.openHome(REQUESTER))?.text().match(/MO-/g)).toHaveLength(5);
  }));

it('counts an archived request in every overview', () =>
  runTrial({ requests }, async ({ request, waitMinutes, slack, closeFollowUps, getEngine }) => {
    await request({ migrations: ['payments'] });
    await waitMinutes(5);
    await closeFollowUps('credential-import');
    await closeFollowUps('backup-check');
    await waitMinutes(5);
    expect(await getEngine().loadActiveRequests()).toEqual([]);

    for (const command of ['status', 'status hz', 'list', 'history']) {
      expect(await slack.ask(command), command).toContain('1 of 5');
    }
    expect((await slack.openHome(APPROVER))?.text()).toContain('1 of 5');
  }));

it.each(['hz', 'sh'])('says in every overview that OCP %s cannot be read', (ocp) =>
  runTrial({ ocp: { [`${ocp} .*clusters`]: rejectCall } }, async ({ slack }) => {
    for (const command of ['status', 'status hz', 'list', 'history']) {
      expect(await slack.ask(command), command).toContain('Not today');
    }
    expect((await slack.openHome(APPROVER))?.text()).toContain('Not today');
  }),
);

it('resumes a request from App Home', () =>
  runTrial({}, async ({ request, attempt, slack, getStatus }) => {
    await request({ startsInMinutes: 60 });
    await attempt('pause');
    expect(getStatus().phase).toBe('paused');

    const home = await slack.openHome(APPROVER);
    await home?.click('card.resume');
    await slack.settle();
    await (await slack.findModal(APPROVER))?.submit();
    await slack.settle();
    expect(getStatus().phase).toBe('scheduled');
  }));

it('responds to status although the check of the follow-ups fails or hangs, or the OCP fails', () =>
  runTrial({ ocp: { 'hz .*clusters': rejectCall } }, async ({ slack, getEngine }) => {
    const check = vi
      .spyOn(getEngine(), 'checkFollowUps')
      .mockRejectedValueOnce(new TypeError())
      .mockReturnValue(new Promise(() => undefined));
    await slack.ask('status');
    expect(await slack.ask('hz')).toContain('Not today');
    expect(check).toHaveBeenCalledTimes(2);
  }));

it.each([
  [new TypeError(), [ACTION_FAILURES.internal]],
  [new WebAPIPlatformError({ ok: false, error: 'fatal_error' }), [ACTION_FAILURES.operational]],
  [new WebAPIPlatformError({ ok: false, error: 'token_revoked' }), []],
])('after %s in a command, sends %j, but nothing if only the update of App Home fails', (error, texts) =>
  runTrial({}, async ({ slack, getEngine, world }) => {
    const home = await slack.openHome(APPROVER);
    vi.spyOn(getEngine(), 'loadEndedRequests').mockRejectedValue(error);
    await home?.click(BUTTONS.newRequest);
    await slack.runCommand(APPROVER, '/moveout history');
    expect(world.journal.list('post')).toMatchObject(texts.map((text) => ({ text, notified: [APPROVER] })));
  }),
);
