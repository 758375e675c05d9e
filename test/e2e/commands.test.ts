/** The slash commands over a real connection. The stories cover what they find. */

import { mkdir, readFile, rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { afterAll, expect, it } from 'vitest';
import { captureEphemeralReply, startAppHarness, submitMoveOutForm } from '../support/app/app-harness.ts';
import { clickCardAction, waitForCardAction } from '../support/slack/card-driver.ts';

const app = await startAppHarness();
afterAll(() => app.stop());
const { ada, grace, controls } = app;
const finishedCard = await submitMoveOutForm(ada, 'loyalty');
await clickCardAction(grace, finishedCard, 'approve');
await waitForCardAction(ada, 'close-follow-ups', finishedCard);
await submitMoveOutForm(ada, 'payments');

const runSubcommand = (text: string) =>
  captureEphemeralReply(grace, () => grace.runCommand(`/moveout ${text}`));

it.each([
  // Unmanaged clusters come first.
  ['status', /loyalty:1007[\s\S]*payments:1001/],
  ['list', /loyalty:.*search:.*analytics:/s],
  ['help', /\/moveout status/],
  ['doctor', /^[^❌]*✓[^❌]*$/],
  [`status ${'&'.repeat(2_000)}`, /&&&/],
])('responds to "/moveout %s"', async (text, expected) => {
  expect(await runSubcommand(text)).toMatch(expected);
});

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
  expect(await runSubcommand('doctor')).toContain(`${app.dataDir}/archive/MO-DAMAGE.json`);
  await rm(join(archive, 'MO-DAMAGE.json'));
});
