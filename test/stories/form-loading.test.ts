/** What `/moveout <clusters>` opens, and how the open form follows the user's choices. */
import { expect, it, vi } from 'vitest';
import { INTERNAL_ERROR_MESSAGE, SESSION_EXPIRED_MESSAGE } from '../../src/slack/text/errors.ts';
import { buildInventory } from '../support/ocp/large-inventory.ts';
import { listActionIds } from '../support/slack/button-finder.ts';
import { BUTTONS, FIELDS, NO_TARGET } from '../support/slack/ids.ts';
import type { ModalDriver } from '../support/slack/modal-driver.ts';
import {
  delayBySeconds,
  patchRows,
  rejectCall,
  rejectWith,
  replaceRows,
  type Variation,
} from '../support/stories/ocp-variation.ts';
import { runTrial } from '../support/stories/trial.ts';
import { sleep } from '../support/system/virtual-time.ts';

const requests = [{ migrations: ['payments', 'orders', 'billing'] }] as const;

/** Lists a modal's last field, the clusters and commands that it names, and its buttons. */
function outline(modal: ModalDriver): string {
  const names = new Set(modal.text().match(/payments|billing|[a-z_]+:\d+|\/moveout \w+/g));
  return [modal.listFieldIds().at(-1) ?? 'notice', ...names, ...listActionIds(modal.view.blocks)].join(' ');
}

it('opens the form, the picker or a notice, depending on the names', () =>
  runTrial({ requests, hasThirdOcp: true }, async ({ openForm }) => {
    for (const [names, expected] of Object.entries({
      '': 'form.pick billing metadb:9 ocp_meta:1 orders:1002 orders:1003 payments search:1006 form.open.all',
      'payments,billing,': 'phrase payments billing',
      [`${'`payments:1001` '.repeat(49)}orders:1002`]: 'phrase payments orders:1003 orders:1002',
      orders: 'form.pick orders:1002 orders:1003',
      'orders billing': 'form.pick billing orders:1002 orders:1003',
      'payments search': 'form.pick payments search:1006',
      'biling payments': 'form.pick /moveout help billing payments',
      stauts: 'notice /moveout status /moveout help form.open.again',
      ['x'.repeat(3_500)]: 'notice /moveout help form.open.again',
      'pause:1': 'notice pause:1 /moveout help form.open.again',
      'orders:1002': 'notice orders:1002 orders:1003 form.open.both form.open.0 form.open.again',
    }))
      expect.soft(outline(await openForm(names)), names).toBe(expected);
  }));

it('opens the form for 50 clusters, and the picker for 51', () => {
  const names = Array.from({ length: 51 }, (_, index) => `c${index}`);
  return runTrial({ inventory: buildInventory(names) }, async ({ openForm }) => {
    expect(outline(await openForm(names.slice(1).join()))).toMatch(/^phrase/);
    expect(outline(await openForm(names.join()))).toMatch(/^form.pick/);
  });
});

it.each([
  [BUTTONS.firstStandby, 'phrase orders:1003'],
  [BUTTONS.withStandbys, 'phrase orders:1002 orders:1003'],
])('continues from a blocked primary with %s', (button, expected) =>
  runTrial({ requests }, async ({ openForm, settle }) => {
    const modal = await openForm('orders:1002');
    await modal.click(button);
    expect(outline(await settle(modal))).toBe(expected);
  }),
);

it('reports an unreachable OCP, hides an internal error, and remembers the name for Check Again', () =>
  runTrial(
    { requests, ocp: { 'sh .*clusters': rejectCall } },
    async ({ openForm, settle, variation, getEngine }) => {
      expect((await openForm('')).text()).toContain('Not today');
      const modal = await openForm('metadb');
      expect(modal.text()).toContain('Not today');
      variation.end();
      vi.spyOn(getEngine(), 'fetchListings').mockRejectedValueOnce(new TypeError());
      for (const expected of [INTERNAL_ERROR_MESSAGE, /metadb:9.*OCP sh.*OCP hz/s]) {
        await modal.click(BUTTONS.checkAgain);
        expect((await settle(modal)).text()).toMatch(expected);
      }
    },
  ));

it.each<[string, Variation, boolean]>([
  ['empty', { 'hz .*credentials': replaceRows(() => []) }, true],
  ['filled', {}, false],
  ['withheld', { 'hz .*credentials': rejectWith(403, 'IAM11000', 'No permission.') }, false],
  ['unreadable', { 'hz .*hostTypes': () => '<html>' }, false],
])(
  "decides whether to warn about a rollback if the source's list of SSH credentials is %s",
  (_, ocp, isWarned) =>
    runTrial({ ocp }, async ({ complete, openForm, getRequest }) => {
      await complete(await openForm());
      expect(JSON.stringify(getRequest().spec).includes('rollback-needs-credential')).toBe(isWarned);
    }),
);

it('skips clusters that have left or are requested, and names them if no other can move', () =>
  runTrial(
    { requests },
    async ({ request, openForm, vary, settle, complete, getRequest, getStatus, attempt, waitMinutes }) => {
      const requestId = await request({ migrations: ['payments'], startsInMinutes: 60 });
      async function pickAndLose(name: string) {
        const picker = await openForm('');
        for (const option of [/payments/, /orders:1002/, new RegExp(name)])
          await picker.check(FIELDS.picker, option);
        vary({ 'hz .*clusters': replaceRows((rows) => rows.filter((row) => row.name !== name)) });
        await waitMinutes(1);
        await picker.submit();
        return settle(picker);
      }
      await complete(await pickAndLose('billing'));
      const { id, spec } = getRequest();
      expect(spec.excluded).toMatchObject([
        { name: 'billing', obClusterId: 1010, reason: { cause: { code: 'not-listed', ocp: 'hz' } } },
        { name: 'payments', reason: { cause: { code: 'already-requested', requestId } } },
      ]);
      expect((await pickAndLose('ocp_meta')).text()).toMatch(
        new RegExp(`${requestId}\n.?orders:1002.*${id}.*ocp_meta`, 's'),
      );
      await attempt('cancel');
      expect(getStatus().requestableClusters.map(({ key }) => key)).not.toContain('billing:1010');
    },
  ));

it('skips a cluster only while the target is one to which another request brings its namesake', () =>
  runTrial({ requests, hasThirdOcp: true, hasNamesakes: true }, async ({ request, openForm, settle }) => {
    const id = await request({ migrations: ['payments'], startsInMinutes: 60 });
    const form = await openForm('paymens billing');
    expect(form.listOptionValues(FIELDS.picker)).toHaveLength(4);
    for (const value of form.listOptionValues(FIELDS.picker))
      if (value.includes('bj')) await form.check(FIELDS.picker, value);
    await form.submit();
    expect((await settle(form)).getSelected(FIELDS.target)).toBeUndefined();
    await form.select(FIELDS.target, 'sh');
    expect((await settle(form)).text()).toContain(id);
    expect(form.getFieldText(FIELDS.credential)).toContain('3 hosts');
    await form.select(FIELDS.target, NO_TARGET);
    expect((await settle(form)).text()).not.toContain(id);
  }));

const offerTwo = replaceRows(([row]) => [1, 2].map((id) => ({ ...row, id })));

it.each([
  ['selected', offerTwo],
  ['typed', replaceRows(() => [])],
])('clears the host type and a %s SSH credential when the target changes', (_, credentials) =>
  runTrial(
    { hasThirdOcp: true, ocp: { credentials, hostTypes: offerTwo } },
    async ({ openForm, settle, fill, complete }) => {
      const form = await openForm();
      await form.select(FIELDS.target, NO_TARGET);
      await (await settle(form)).select(FIELDS.target, 'sh');
      await fill(await settle(form));
      await form.select(FIELDS.target, 'bj');
      expect((await settle(form)).listMissingFields()).toMatchObject([
        { blockId: 'credential' },
        { blockId: 'host-type' },
      ]);
      expect(await complete(form)).toBeUndefined();
    },
  ),
);

it.each([
  [FIELDS.target, 'bj', 'credential'],
  [FIELDS.start, 'at', 'start-at'],
])('submits nothing until the form shows a %s that was changed while it loaded', (field, choice, blockId) =>
  runTrial(
    { hasThirdOcp: true, ocp: { hostTypes: delayBySeconds(2) } },
    async ({ openForm, settle, fill, submit }) => {
      const form = await openForm();
      await form.select(FIELDS.target, 'bj');
      await fill(await settle(form));
      await form.select(FIELDS.target, 'sh');
      await form.select(field, choice);
      expect(await submit(form)).toBeDefined();
      await fill(form);
      expect(await submit(form)).toBeDefined();
      expect(form.listMissingFields()).toMatchObject([{ blockId }]);
    },
  ),
);

it('requests the target that the form shows, even if that was chosen while another one loaded', () =>
  runTrial(
    { hasThirdOcp: true, ocp: { hostTypes: delayBySeconds(2) } },
    async ({ openForm, settle, complete, getStatus }) => {
      const form = await openForm();
      await form.select(FIELDS.target, 'sh');
      await form.select(FIELDS.target, 'bj');
      await (await settle(form)).select(FIELDS.start, 'on-approval');
      await complete(await settle(form));
      expect(getStatus().target).toBe('bj');
    },
  ));

it('discards a load that finishes after the form was closed', () =>
  runTrial({ hasThirdOcp: true }, async ({ openForm, slack }) => {
    const form = await openForm();
    await form.select(FIELDS.target, 'sh');
    await form.close();
    await slack.settle();
    expect(slack.received.join()).not.toContain('root@sys shared');
  }));

it('checks the start time on submission, and expires an hour after the last update', () =>
  runTrial({}, async ({ openForm, settle, complete, submit, waitMinutes }) => {
    const form = await openForm();
    await waitMinutes(30);
    await form.select(FIELDS.start, 'at');
    await (await settle(form)).selectTime(FIELDS.startAt, new Date('2026-11-03T01:00Z'));
    await waitMinutes(59);
    await complete(form);
    expect(Object.keys(form.errors)).toEqual([FIELDS.startAt]);
    await waitMinutes(61);
    await submit(form);
    expect(form.errors).toEqual({ phrase: SESSION_EXPIRED_MESSAGE });
    await form.select(FIELDS.start, 'on-approval');
    expect((await settle(form)).text()).toContain(SESSION_EXPIRED_MESSAGE);
  }));

it('discards a load that a later click has overtaken', () =>
  runTrial({ requests }, async ({ openForm, settle, getEngine }) => {
    const modal = await openForm('orders:1002');
    vi.spyOn(getEngine(), 'loadOpenRequests').mockReturnValueOnce(sleep(9_000).then(() => []));
    await modal.click(BUTTONS.withStandbys);
    await modal.click(BUTTONS.firstStandby);
    expect(outline(await settle(modal))).toBe('phrase orders:1003');
  }));

it('offers ineligible clusters after Select All even if no other is left, until the picker expires', () =>
  runTrial({ requests }, async ({ openForm, settle, request, complete, waitMinutes }) => {
    const picker = await openForm('');
    await request({ startsInMinutes: 600 });
    await picker.click(BUTTONS.selectAll);
    await (await settle(picker)).check(FIELDS.selection, 'ocp_meta:1');
    await waitMinutes(61);
    expect(await complete(picker)).toBe(SESSION_EXPIRED_MESSAGE);
  }));

it('gives the reason of the target if it can take no cluster, and shows the fields once it can', () =>
  runTrial({ requests }, async ({ openForm, submit, request, vary, repair, waitMinutes }) => {
    await request({ migrations: ['payments'], startsInMinutes: 60 });
    vary({
      'hz .*hosts': patchRows(({ services }) => ({
        services: [...services, { type: 'OB_PROXY', name: 'odp' }],
      })),
      'hz .*obproxy/clusters': replaceRows(() => [
        { id: 1, name: 'odp', obLinks: [{ clusterName: 'ocp_meta', obClusterId: 1 }] },
      ]),
    });
    await waitMinutes(1);
    const form = await openForm('payments billing');
    await repair();
    await waitMinutes(1);
    expect(await submit(form)).toContain('odp');
    expect(form.hasField(FIELDS.rootPassword)).toBe(true);
  }));

it('skips a primary whose standby is already requested', () =>
  runTrial({ requests }, async ({ openForm, settle, complete, getRequest }) => {
    const form = await openForm('orders:1003');
    await form.select(FIELDS.target, NO_TARGET);
    await complete(await settle(form));
    expect((await openForm('orders:1002 billing')).text()).toContain(getRequest().id);
  }));
