/** The commands and the App Home: what they find, and in which order. */
import { mkdir, readFile, rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { afterAll, expect, it } from 'vitest';
import {
  captureEphemeralReply,
  openMoveOutForm,
  startAppHarness,
  submitMoveOutForm,
} from '../support/app-harness.ts';
import { flattenBlocks, getMessageText } from '../support/slack/block-text.ts';
import { clickCardAction, waitForCardAction } from '../support/slack/card-driver.ts';

const scene = await startAppHarness();
afterAll(() => scene.stop());
const { ada, grace, controls } = scene;
const moved = await submitMoveOutForm(ada, 'loyalty');
await clickCardAction(grace, moved, 'approve');
await waitForCardAction(ada, 'mark-taken-over', moved);
const waiting = await submitMoveOutForm(ada, 'payments');
const id = /MO-\w{6}/.exec(JSON.stringify(waiting.blocks))?.[0] ?? '';

const say = (text: string) => captureEphemeralReply(grace, () => grace.runCommand(`/moveout ${text}`));

it('form, card and thread have few words', async () => {
  const lineCount = (text: string) => text.split('\n').length;
  const form = await openMoveOutForm(ada, 'billing');
  const { blocks } = form.view;
  expect(lineCount(form.text())).toBeLessThanOrEqual(24);
  const firstField = blocks.findIndex(({ type }) => type === 'input');
  expect(lineCount(flattenBlocks(blocks.slice(0, firstField)))).toBeLessThanOrEqual(8);
  await form.close();
  expect(lineCount(getMessageText(waiting))).toBeLessThanOrEqual(7);
  // OCP forgets its backup strategies, and nobody else sets them again.
  await ada.waitForReply(moved, /@U0ADA.*\/unmounted\/points/s);
  expect(await ada.fetchReplies(moved.channel, moved.ts)).toHaveLength(4);
});

it.each([
  // What no OCP watches comes first.
  ['status', /loyalty:1007[\s\S]*payments:1001/],
  ['status payments', /payments:1001/],
  ['cancel payments:1001', /payments:1001/],
  ['status paymets', /payments:1001/],
  ['status loyalty', /loyalty:1007/],
  ['history', /loyalty:1007/],
  ['history LOYALTY', /loyalty:1007/],
  ['list pay', /payments:1001/],
  ['list paymets', /payments:1001/],
  ['status search', /search:1006/],
  // Whose request is open, though it asks for what has ended.
  ['history payments', /payments:1001/],
  ['help', /\/moveout status/],
  ['doctor', /^✓/],
  [`status ${'&'.repeat(2_000)}`, /No cluster|no cluster/],
])('%s', async (text, wanted) => {
  expect(await say(text)).toMatch(wanted);
});

it('answers by whatever name the manifest has for it', async () => {
  const manifest = await readFile('manifest.yml', 'utf8');
  await controls.setManifest(manifest.replace('command: /moveout', 'command: /moveout-test'));
  expect(await captureEphemeralReply(grace, () => grace.runCommand('/moveout-test status'))).toMatch(
    /payments:1001/,
  );
  await controls.setManifest(manifest);
});

it('one damaged request does not hide the others, and doctor names it', async () => {
  const archive = join(scene.dataDir, 'archive');
  await mkdir(archive, { recursive: true });
  await writeFile(join(archive, 'MO-DAMAGE.json'), 'torn');
  expect(await say('history')).toMatch(/loyalty:1007/);
  expect(await say('doctor')).toContain(`${archive}/MO-DAMAGE.json`);
  await rm(join(archive, 'MO-DAMAGE.json'));
});

it('a request is found by its id, in any case', async () => {
  for (const typed of [`status ${id.toLowerCase()}`, id]) expect(await say(typed)).toContain(id);
  expect(await say('status MO-000000')).not.toContain('payments');
});

it('the list has trouble first: what no OCP watches, then what does not run', async () => {
  const places = ['loyalty', 'search', 'analytics'].map(
    (name, at, { length }) => [name, at, length] as const,
  );
  const list = await say('list');
  const found = places.map(([name]) => list.indexOf(`${name}:`));
  expect(found).toEqual(found.toSorted((a, b) => a - b));
  expect(found).not.toContain(-1);
});

it.each([
  ['payments', /payments:1001/],
  ['loyalty', /loyalty:1007/],
  ['nonsense', /nonsense/],
  ['x'.repeat(2_000), /xxx/],
])('"/moveout %s" is told in place of a form', async (typed, wanted) => {
  await grace.runCommand(`/moveout ${typed}`);
  const view = await grace.waitForView(wanted);
  expect(view.view.submit).toBeUndefined();
  await view.close();
});

it('"/moveout" with two names offers both', async () => {
  await grace.runCommand('/moveout search analytics');
  const view = await grace.waitForView(/\[Next\]/);
  expect(view.text()).toMatch(/search:1006/);
  expect(view.text()).toMatch(/analytics:1009/);
  await view.close();
});

it('the home has what waits for you, what runs and your requests', async () => {
  const approver = await grace.openHome();
  expect(approver.text()).toMatch(/Waits for you\n.*payments:1001/);
  expect((await ada.openHome()).text()).not.toContain('Waits for you');
  await clickCardAction(grace, waiting, 'approve');
  await waitForCardAction(ada, 'mark-taken-over', waiting);
  await grace.openApp();
  await grace.waitForHome((_, text) => !text.includes('Waits for you'));
  await ada.openApp();
  await ada.waitForHome(/Your last requests\n.*payments:1001/);
  await approver.click('Move Out a Cluster');
  await (await grace.waitForView(/\[Next\]/)).close();
  expect(await controls.listRejectedCalls()).toEqual([]);
});
