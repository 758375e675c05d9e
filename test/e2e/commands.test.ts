/** The slash commands and the App Home: what they find, and in which order. */

import { mkdir, readFile, rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { afterAll, expect, it } from 'vitest';
import { PHASE_ICONS } from '../../src/slack/messages/icons.ts';
import {
  captureEphemeralReply,
  openForm,
  startAppHarness,
  submitMoveOutForm,
} from '../support/app-harness.ts';
import {
  clickCardAction,
  getRequestId,
  listCardActions,
  waitForCardAction,
} from '../support/slack/card-driver.ts';
import { BUTTONS, FIELDS } from '../support/slack/ids.ts';

const app = await startAppHarness();
afterAll(() => app.stop());
const { ada, grace, controls } = app;
const finishedCard = await submitMoveOutForm(ada, 'loyalty');
await clickCardAction(grace, finishedCard, 'approve');
await waitForCardAction(ada, 'mark-taken-over', finishedCard);
const pendingCard = await submitMoveOutForm(ada, 'payments');
const id = getRequestId(pendingCard);

const runSubcommand = (text: string) =>
  captureEphemeralReply(grace, () => grace.runCommand(`/moveout ${text}`));

it.each([
  // Unmanaged clusters come first.
  ['status', /loyalty:1007[\s\S]*payments:1001/],
  ['status payments', /payments:1001/],
  ['cancel payments:1001', /payments:1001/],
  ['status paymets', /payments:1001/],
  ['status loyalty', /loyalty:1007/],
  ['history', /loyalty:1007/],
  ['history LOYALTY', /loyalty:1007/],
  ['list pay', /payments:1001/],
  ['list paymets', /payments:1001/],
  ['status *`hz`*', /shut/],
  ['status search', /search:1006/],
  // The history command also finds a cluster whose request is still open.
  ['history payments', /payments:1001/],
  ['help', /\/moveout status/],
  ['doctor', /^[^❌]*✓[^❌]*$/],
  [`status ${'&'.repeat(2_000)}`, /&&&/],
])('responds to "/moveout %s"', async (text, expected) => {
  expect(await runSubcommand(text)).toMatch(expected);
});

it.each(['pause', 'Cancel', 'resume', 'stop', 'rollback'])(
  'shows the open requests with their buttons for "/moveout %s"',
  async (word) => {
    expect(await runSubcommand(word)).toContain(id);
    const response = await grace.waitForMessage(pendingCard.channel, ({ ephemeral }) => ephemeral === true);
    expect(listCardActions(response)).toEqual(['cancel', 'details']);
  },
);

it('responds to the command name that the manifest defines', async () => {
  const manifest = await readFile('manifest.yml', 'utf8');
  await controls.setManifest(manifest.replace('command: /moveout', 'command: /moveout-test'));
  expect(await captureEphemeralReply(grace, () => grace.runCommand('/moveout-test status'))).toMatch(
    /payments:1001/,
  );
  await controls.setManifest(manifest);
});

it('lists the other requests when one is corrupt, and doctor names the corrupt file', async () => {
  const archive = join(app.dataDir, 'archive');
  await mkdir(archive, { recursive: true });
  await writeFile(join(archive, 'MO-DAMAGE.json'), 'torn');
  expect(await runSubcommand('history')).toMatch(/loyalty:1007/);
  expect(await runSubcommand('doctor')).toContain(`${archive}/MO-DAMAGE.json`);
  await rm(join(archive, 'MO-DAMAGE.json'));
});

it('finds a request by its ID, ignoring case', async () => {
  for (const args of [`status ${id.toLowerCase()}`, id, `\`${id}\``])
    expect(await runSubcommand(args)).toContain(id);
  expect(await runSubcommand('status MO-000000')).not.toContain('payments');
});

it('lists unmanaged clusters first, then clusters that are not running', async () => {
  const expectedOrder = ['loyalty', 'search', 'analytics'];
  const list = await runSubcommand('list');
  const positions = expectedOrder.map((name) => list.indexOf(`${name}:`));
  expect(positions).toEqual(positions.toSorted((a, b) => a - b));
  expect(positions).not.toContain(-1);
});

it.each([
  ['payments', /payments:1001/],
  ['loyalty', /loyalty:1007/],
  // With its ID, a cluster's name is never taken for an action.
  ['pause:1', /pause:1/],
  ['nonsense', /nonsense/],
  ['x'.repeat(2_000), /xxx/],
])('shows an explanation instead of a form for "/moveout %s"', async (args, expected) => {
  const modal = await openForm(grace, args);
  expect(modal.text()).toMatch(expected);
  expect(modal.view.submit).toBeUndefined();
  await modal.close();
});

it('offers both clusters when the command has two names', async () => {
  const modal = await openForm(grace, 'search analytics');
  expect(modal.view.submit).toBeDefined();
  expect(modal.text()).toMatch(/search/);
  expect(modal.text()).toMatch(/analytics/);
  await modal.close();
});

it('reads a long list of clusters to its end', async () => {
  const modal = await openForm(grace, `${'`billing:1010` '.repeat(49)}analytics:1009`);
  expect(modal.hasField(FIELDS.phrase)).toBe(true);
  expect(modal.text()).toMatch(/analytics/);
  await modal.close();
});

it("shows pending approvals and the user's recent requests in the App Home", async () => {
  const approverHome = await grace.openHome();
  const pendingLine = new RegExp(`${PHASE_ICONS['awaiting-approval']} .*payments:1001`);
  expect(approverHome.text()).toMatch(pendingLine);
  await clickCardAction(grace, pendingCard, 'approve');
  await waitForCardAction(ada, 'mark-taken-over', pendingCard);
  await grace.openApp();
  await grace.waitForHome((_, text) => !pendingLine.test(text));
  await ada.openApp();
  await ada.waitForHome((_, text) => text.includes(id) && !pendingLine.test(text));
  await approverHome.click(BUTTONS.newRequest);
  await (await grace.waitForView((modal) => modal.hasField(FIELDS.picker))).close();
  expect(await controls.listRejectedCalls()).toEqual([]);
});
