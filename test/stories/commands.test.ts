/**
 * What the subcommands and App Home find, and for whom. The source also has its metadata cluster, and `orders` is a
 * primary (1002) with a standby (1003). Only the form has the field `phrase`.
 */

import { WebAPIPlatformError } from '@slack/web-api';
import { assert, describe, expect, it, vi } from 'vitest';
import { ACTION_FAILURES } from '../../src/slack/text/errors.ts';
import { formatUnknownRequest } from '../../src/slack/text/usage.ts';
import { buildInventory } from '../support/ocp/large-inventory.ts';
import { buildClick } from '../support/slack/button-finder.ts';
import { BUTTONS, CHANNEL, FIELDS, NO_TARGET } from '../support/slack/ids.ts';
import { rejectWith } from '../support/stories/ocp-variation.ts';
import { runTrial } from '../support/stories/trial.ts';
import { submitForm } from '../support/world/actors/slack-user.ts';
import { ADMIN, APPROVER, NOMINEE, REQUESTER } from '../support/world/slack.ts';

const requests = [{ migrations: ['payments', 'orders', 'billing', 'loyalty'] }] as const;
const OVERVIEW_COMMANDS = ['status', 'status hz', 'list', 'history'];
const rejectAsBusy = rejectWith(400, 'OBE19999', 'Too busy.');

describe('a command with a name', () => {
  it('says that there is no such request if an ID lacks a character', () =>
    runTrial({}, async ({ slack, openForm }) => {
      expect(await slack.ask('status MO-R85H2')).toContain(formatUnknownRequest('MO-R85H2'));
      expect((await openForm('MO-R85H2')).text()).toContain('no request');
    }));

  it.each(['mo-prod', 'mo-stage'])('takes %s for a cluster, although it begins like an ID', (name) =>
    runTrial({}, async ({ slack }) => {
      expect(await slack.ask(`status ${name}`)).toContain('no cluster');
    }),
  );

  it('finds requests by ID, cluster and OCP, preferring one that has yet to migrate the cluster', () =>
    runTrial({ requests, isTargetEmpty: true }, async ({ request, waitMinutes, slack, closeFollowUps }) => {
      const cancelButton = 'cancel';
      const helpHint = 'moveout help';
      const orders = ['orders:1002', 'orders:1003'];

      /** Lists the request IDs, the keys of `orders`, the buttons and the help hint in a response, each once. */
      async function listFound(command: string): Promise<string[]> {
        const response = await slack.ask(command);
        return [...new Set(response.match(/MO-\w+|orders:\d+|cancel(?=\|)|form.open.all|moveout help/g))];
      }

      // One request has ended with open follow-ups. Another has migrated `payments`, and pauses before `billing`.
      const ended = await request({ migrations: ['loyalty'], hasNoTarget: true });
      const paused = await request({ migrations: ['payments', 'billing'], hasCanary: true });
      await waitMinutes(5);
      expect(await slack.ask('status payments')).toContain(`cancel|${paused}`);
      expect(await slack.ask('list')).toContain(paused);

      // A third will bring `payments` back to hz, and so is now preferred for that name. `orders` is in no request.
      await closeFollowUps('credential-import');
      await closeFollowUps('backup-check');
      const back = await request({ migrations: ['payments'], isWayBack: true, startsInMinutes: 60 });
      expect(await listFound('status payments')).toEqual([back, cancelButton]);

      // Letter case, and the markup of a copied name, do not matter.
      expect(await listFound('` STATUS `')).toEqual([paused, back, ended]);
      expect(await listFound(`\`${paused.toLowerCase()}\``)).toEqual([paused, cancelButton]);

      // A typed action shows the buttons of the cluster's request, or else of every open one.
      expect(await listFound('Stop billing')).toEqual([paused, cancelButton]);
      for (const action of ['pause', 'rollback', 'abort', 'continue']) {
        expect(await listFound(action), action).toEqual([paused, cancelButton, back]);
      }

      // Without an open request, `status` names the last one, repeats the name, or suggests similar clusters.
      expect(await listFound('status loyalty')).toEqual([ended]);
      expect(await listFound('status MO-000000')).toEqual(['MO-000000', helpHint]);
      expect(await slack.ask('status MO-000000')).toContain(formatUnknownRequest('MO-000000'));
      expect(await listFound('status orders:1003')).toEqual(['orders:1003']);
      expect(await listFound('status ordrs')).toEqual(orders);

      // An OCP's status has the requests from and to it, and offers its remaining clusters. `ended` had no target.
      expect(await listFound('status OCP *`HZ`*')).toEqual([
        paused,
        ...orders,
        BUTTONS.selectAll,
        back,
        ended,
      ]);
      expect(await listFound('status sh')).toEqual([paused, back]);

      // `history` lists ended requests, falls back to the status of a cluster in none, and summarizes any ID.
      expect(await listFound('history')).toEqual([ended]);
      expect(await listFound('history LOYALTY')).toEqual([ended]);
      expect(await listFound('history billing')).toEqual([paused, cancelButton]);
      expect(await listFound(`history ${paused}`)).toEqual([paused]);

      // `list` shows the matching clusters with their requests, and explains one that no OCP lists.
      expect(await listFound('list')).toEqual([...orders, ended, paused, back]);
      expect(await listFound('list ord')).toEqual(orders);
      expect(await listFound('list loyalty')).toEqual([ended]);
    }));

  it('shows the last request if none is open, and every open one that a name matches', () =>
    runTrial({ requests }, async ({ request, tryAction, slack, getEngine, getRequest }) => {
      // Both requests of this story are for all clusters.
      const canceled = await request({ startsInMinutes: 60 });
      const beforeCancellation = getRequest();
      await tryAction('cancel');
      expect(await slack.ask('status')).toContain(canceled);

      // The history of one cluster leaves out the others of its request.
      const history = await slack.ask('history billing');
      expect(history).toContain('billing:1010');
      expect(history).not.toContain('payments');

      // Of two matches, the one that has yet to migrate the cluster wins.
      const open = await request({ startsInMinutes: 60 });
      vi.spyOn(getEngine(), 'loadOpenRequests').mockResolvedValue([getRequest(canceled), getRequest(open)]);
      expect(await slack.ask('status orders:1002')).not.toContain(canceled);

      // A cluster that no OCP lists is explained by its newest request.
      vi.spyOn(getEngine(), 'fetchListings').mockResolvedValue([]);
      expect(await slack.ask('list orders')).toContain(open);

      // If both have yet to migrate it, both are shown.
      vi.spyOn(getEngine(), 'loadOpenRequests').mockResolvedValue([beforeCancellation, getRequest(open)]);
      expect(await slack.ask('status orders')).toMatch(new RegExp(`${canceled}.*${open}`));
    }));

  it('gives the result of each cluster that has the name', () =>
    runTrial({ requests: [{ migrations: ['orders'] }] }, async ({ request, waitMinutes, slack }) => {
      async function listKeys(command: string): Promise<string[]> {
        const [result] = JSON.parse(await slack.ask(command));
        return result.text.text.match(/orders:\d+/g);
      }
      expect(await listKeys('status orders')).toEqual(['orders:1002', 'orders:1003']);

      await request();
      await waitMinutes(15);
      expect(await listKeys('status orders')).toEqual(['orders:1003', 'orders:1002']);
      expect(await listKeys('status orders:1002')).toEqual(['orders:1002']);
      expect(await slack.ask('history orders')).toMatch(/orders:1003.*orders:1002/);
    }));

  it("gives a standby's earlier result while a second request for its primary is open", () =>
    runTrial({ requests, hasSingleOcp: true }, async ({ complete, openForm, decide, getStatus, slack }) => {
      expect(await complete(await openForm('orders:1003'))).toBeUndefined();
      const { id: first } = await decide('approve');
      expect(await complete(await openForm('orders:1002'))).toBeUndefined();
      const { id: second } = getStatus();

      const response = await slack.ask('status orders');
      expect(response).toMatch(new RegExp(`orders:1003[^<]*takeover needed.*${first}`));
      expect(response).toContain(second);
      expect(await slack.ask('status orders:1002')).not.toContain(first);
      expect(await slack.ask(`status ${second}`)).not.toContain(first);
    }));

  it("shows the card of a primary whose takeover has failed, and then its standby's earlier result", () =>
    runTrial({ requests }, async (trial) => {
      const standbyForm = await trial.openForm('orders:1003');
      await standbyForm.select(FIELDS.target, NO_TARGET);
      expect(await trial.complete(await trial.settle(standbyForm))).toBeUndefined();
      const { id: first } = await trial.decide('approve');
      expect(await trial.complete(await trial.openForm('orders:1002'))).toBeUndefined();
      await trial.cause({ do: 'fail-clock-check', ocp: 'sh' });
      const { id: second } = await trial.decide('approve');
      expect(trial.listStates()).toEqual(['task-failed']);

      for (const command of ['status orders', 'retry orders']) {
        const response = await trial.slack.ask(command);
        expect(response).toContain(`retry|${second}`);
        expect(response).toMatch(new RegExp(`Act now.*orders:1003[^<]*takeover needed.*${first}`));
      }
    }));

  it('suggests the command, not the cluster, if the command is mistyped', () =>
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

      /** Clicks the button, which opens no modal, and returns the private response. */
      async function clickSuggestion() {
        const button = buildClick(blocks, ({ value }) => value === 'payments:1001');
        expect(await slack.click(APPROVER, blocks, button)).toBeUndefined();
        expect(slack.ephemerals).toMatchObject([{ response_type: 'ephemeral' }]);
        return JSON.stringify(slack.ephemerals.pop());
      }

      expect(await clickSuggestion()).toContain(`cancel|${id}`);

      vi.spyOn(getContext().users, 'checkRole').mockResolvedValue('not-in-channel');
      expect(await clickSuggestion()).not.toContain(id);
    }));

  it("shows an OCP's status for its name, so a cluster of that name is requested by its key or in the picker", () =>
    runTrial({ inventory: buildInventory(['hz', 'shop']) }, async ({ slack, openForm, settle }) => {
      const verdict = await slack.ask('hz');
      expect(verdict).toBe(await slack.ask('status hz'));

      // The status gives the cluster's key, which opens the form.
      const [key = ''] = verdict.match(/hz:\d+/) ?? [];
      const form = await openForm(key);
      expect(form.listFieldIds()).toContain(FIELDS.phrase);
      await form.close();

      const picker = await openForm('');
      await picker.check(FIELDS.picker, /^\W*hz/);
      await picker.submit();
      expect((await settle(picker)).listFieldIds()).toContain(FIELDS.phrase);
    }));
});

describe('access to the commands', () => {
  it('lets a user outside the channel run doctor, which names the channel as the reason for skipped checks', () =>
    runTrial({}, async ({ slack, getContext }) => {
      const channel = `<#${CHANNEL}>`;
      expect(await slack.ask('doctor')).not.toContain(channel);

      // The user now belongs only to the workspace.
      vi.spyOn(getContext().users, 'checkRole').mockImplementation(async (_, role) =>
        role === 'member' ? undefined : 'not-in-channel',
      );
      expect(await slack.ask('doctor')).toContain(channel);
    }));

  // The typed action `pause` only shows a status, so its denial is logged as one of `status`.
  it.each([
    {
      title: 'is denied, except for help, if Slack cannot say who a user is',
      reason: 'unknown',
      denied: ['status', 'history', 'list', 'status'],
    },
    {
      title: 'is denied, except for help, if the Slack app may not look users up',
      reason: 'slack-app-misconfigured',
      denied: ['status', 'history', 'list', 'status'],
    },
    {
      title: 'is denied, even for help, to a guest',
      reason: 'not-full-member',
      denied: ['status', 'history', 'list', 'status', 'help'],
    },
  ] as const)('$title, but never to an administrator or a requester', ({ reason, denied }) =>
    runTrial({}, async ({ request, getContext, slack, listLogged }) => {
      const id = await request({ startsInMinutes: 60 });
      vi.spyOn(getContext().users, 'checkRole').mockResolvedValue(reason);

      expect(await slack.ask('status', ADMIN)).toContain(id);
      expect(await slack.ask('status', REQUESTER)).toContain(id);

      for (const command of ['status', 'history', 'list', 'pause', 'help']) {
        expect(await slack.ask(command, APPROVER), command).not.toContain(id);
      }
      expect(listLogged('denied')).toEqual(denied.map((action) => ({ user: APPROVER, action, reason })));
    }),
  );
});

describe('App Home', () => {
  it("starts with what awaits this user's approval, and lists only their own ended requests", () =>
    runTrial({ requests }, async ({ request, tryAction, slack, world }) => {
      /** Lists the clusters in a user's App Home from the top, without the standby of `orders`. */
      const listClusters = async (user: string) =>
        (await slack.openHome(user))?.text().match(/[a-z]+(?=:10(?!03))/g);

      // `loyalty` has ended, `orders` is approved, `payments` has only APPROVER's approval, and `billing` has none.
      await request({ migrations: ['loyalty'], startsInMinutes: 60 });
      await tryAction('cancel');
      await submitForm(world, { migrations: ['orders'], startsInMinutes: 60 });
      await tryAction('approve', { user: NOMINEE });
      await request({ migrations: ['payments'], needsTwoApprovals: true });
      await submitForm(world, { migrations: ['billing'] });

      // APPROVER can still approve only `billing`, so it leads. REQUESTER can approve none, and also sees `loyalty`.
      expect(await listClusters(APPROVER)).toEqual(['billing', 'orders', 'payments']);
      expect(await listClusters(REQUESTER)).toEqual(['orders', 'payments', 'billing', 'loyalty']);
      // This administrator is not in the channel, and so cannot approve.
      expect(await listClusters(ADMIN)).toEqual(['orders', 'payments', 'billing']);
    }));

  it('is updated after the submission of a form that it opened, but not of another', () =>
    runTrial({ requests }, async ({ slack, complete, openForm, settle }) => {
      const home = await slack.openHome(REQUESTER);
      await home?.click(BUTTONS.newRequest);
      const picker = await slack.findModal(REQUESTER);
      assert(home && picker);

      // Neither a second visit nor another user's command makes Moveout forget where the picker came from.
      await slack.openHome(REQUESTER);
      await slack.ask('help');

      // `payments` is requested from App Home, and `billing` afterward with the slash command.
      await picker.check(FIELDS.picker, /payments/);
      await picker.submit();
      await complete(await settle(picker));
      await complete(await openForm('billing'));

      // App Home was updated for the first request only, so it does not show the second.
      expect((await settle(home)).text().match(/payments|billing/g)).toEqual(['payments']);
    }));

  it("lists the user's last five ended requests even behind those of others, while the history lists 20", () =>
    runTrial({}, async ({ request, tryAction, slack, getEngine, getRequest }) => {
      await request({ startsInMinutes: 60 });
      await tryAction('cancel');
      const own = getRequest();
      const foreign = { ...own, spec: { ...own.spec, requester: ADMIN } };
      const ended = [...Array(30).fill(foreign), ...Array(10).fill(own)];
      vi.spyOn(getEngine(), 'loadEndedRequests').mockImplementation(async (limit) => ended.slice(0, limit));

      // Each entry has a request ID, which begins with `MO-`.
      expect((await slack.ask('history')).match(/MO-/g)).toHaveLength(20);
      expect((await slack.openHome(REQUESTER))?.text().match(/MO-/g)).toHaveLength(5);
    }));

  it('resumes a paused request with its button and a confirmation', () =>
    runTrial({}, async ({ request, tryAction, slack, getStatus }) => {
      await request({ startsInMinutes: 60 });
      await tryAction('pause');
      expect(getStatus().phase).toBe('paused');

      const home = await slack.openHome(APPROVER);
      await home?.click('card.resume');
      await slack.settle();
      await (await slack.findModal(APPROVER))?.submit();
      await slack.settle();

      // Its start is still an hour away.
      expect(getStatus().phase).toBe('scheduled');
    }));
});

describe('every overview', () => {
  it('leaves the count of all clusters to the status of an OCP, which includes archived requests', () =>
    runTrial({ requests }, async ({ request, waitMinutes, slack, closeFollowUps, getEngine }) => {
      await request({ migrations: ['payments'] });
      await waitMinutes(5);
      await closeFollowUps('credential-import');
      await closeFollowUps('backup-check');
      await waitMinutes(5);
      expect(await getEngine().loadActiveRequests()).toEqual([]);

      // The five are `payments`, `billing`, `loyalty` and both `orders`. The metadata cluster does not count.
      for (const command of OVERVIEW_COMMANDS) {
        expect((await slack.ask(command)).includes('1 of 5'), command).toBe(command === 'status hz');
      }
      expect((await slack.openHome(APPROVER))?.text()).not.toContain('1 of 5');
    }));

  it.each(['hz', 'sh'])("quotes the error if OCP %s's clusters cannot be read", (ocp) =>
    runTrial({ ocp: { [`${ocp} .*clusters`]: rejectAsBusy } }, async ({ slack }) => {
      for (const command of OVERVIEW_COMMANDS) {
        expect(await slack.ask(command), command).toContain('Too busy');
      }
      expect((await slack.openHome(APPROVER))?.text()).toContain('Too busy');
    }),
  );
});

describe('a failure in a command', () => {
  it('does not keep status from responding, whether the follow-up check throws or hangs, or the OCP fails', () =>
    runTrial({ ocp: { 'hz .*clusters': rejectAsBusy } }, async ({ slack, getEngine }) => {
      // `ask` fails if there is no response.
      const check = vi.spyOn(getEngine(), 'checkFollowUps').mockRejectedValueOnce(new TypeError());
      await slack.ask('status');

      check.mockReturnValue(new Promise(() => undefined));
      expect(await slack.ask('hz')).toContain('Too busy');
      expect(check).toHaveBeenCalledTimes(2);
    }));

  it.each<{ title: string; error: Error; texts: string[] }>([
    {
      title: 'is reported as internal if it is a bug',
      error: new TypeError(),
      texts: [ACTION_FAILURES.internal],
    },
    {
      title: "is reported as operational if it is Slack's",
      error: new WebAPIPlatformError({ ok: false, error: 'fatal_error' }),
      texts: [ACTION_FAILURES.operational],
    },
    {
      title: 'is not reported if the token is revoked, because no message could be sent',
      error: new WebAPIPlatformError({ ok: false, error: 'token_revoked' }),
      texts: [],
    },
  ])('$title, and one in an update of App Home never is', ({ error, texts }) =>
    runTrial({}, async ({ slack, getEngine, world }) => {
      const home = await slack.openHome(APPROVER);
      vi.spyOn(getEngine(), 'loadEndedRequests').mockRejectedValue(error);

      // The update after the click and the command both load the ended requests, and so both fail.
      await home?.click(BUTTONS.newRequest);
      await slack.runCommand(APPROVER, '/moveout history');

      expect(world.journal.list('post')).toMatchObject(texts.map((text) => ({ text, notified: [APPROVER] })));
    }),
  );
});

describe('an OCP without clusters', () => {
  it('is listed as empty, unless the query is about something else or it cannot be read', () =>
    runTrial({ isTargetEmpty: true }, async ({ slack, vary, waitMinutes }) => {
      const listEmptyOcps = async (command: string) =>
        (await slack.ask(command)).match(/\w+(?= · No clusters)/g) ?? [];

      expect(await listEmptyOcps('list')).toEqual(['sh']);
      expect(await listEmptyOcps('list SH')).toEqual(['sh']);
      expect(await listEmptyOcps('list payments')).toEqual([]);

      vary({ 'sh GET .*ob/clusters': rejectAsBusy });
      await waitMinutes(1);
      expect(await listEmptyOcps('list')).toEqual([]);
    }));
});
