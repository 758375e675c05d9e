/**
 * The slash commands over a real connection. The stories cover what they find.
 *
 * In all tests, `loyalty` has moved out of OCP hz without a target, so no OCP manages it. A request for
 * `payments` awaits approval. Of the other clusters, `search` is OPERATING and `analytics` is RUNNING.
 */

import { mkdir, readFile, rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { afterAll, describe, expect, it, onTestFinished, vi } from 'vitest';
import {
  captureEphemeralReply,
  openForm,
  startAppHarness,
  submitMoveOutForm,
} from '../support/app/app-harness.ts';
import { clickCardAction, waitForFinishedCard } from '../support/slack/card-driver.ts';
import { FIELDS } from '../support/slack/ids.ts';

const app = await startAppHarness();
afterAll(() => app.stop());
const { ada, grace, controls } = app;

const finishedCard = await submitMoveOutForm(ada, 'loyalty');
await clickCardAction(grace, finishedCard, 'approve');
await waitForFinishedCard(ada, finishedCard);
await submitMoveOutForm(ada, 'payments');

const runSubcommand = (text: string) =>
  captureEphemeralReply(grace, () => grace.runCommand(`/moveout ${text}`));

describe('/moveout', () => {
  it('puts a successful move-out after the request that awaits approval in `status`', async () => {
    expect(await runSubcommand('status')).toMatch(/payments:1001.*☐ Take over loyalty:1007/s);
  });

  it('puts the unmanaged cluster first in `list`, and one that is not running before the running ones', async () => {
    expect(await runSubcommand('list')).toMatch(/loyalty:.*search:.*analytics:/s);
  });

  it.each(['orders', 'analytics orders'])(
    'says in the picker for `%s` which name is ambiguous',
    async (names) => {
      const picker = await (await openForm(ada, names)).waitForField(FIELDS.picker);

      expect(picker.text()).toMatch(/Several entries match \W?orders\W?\./);
      await picker.close();
    },
  );

  it('names the subcommands in `help`', async () => {
    expect(await runSubcommand('help')).toContain('/moveout status');
  });

  it('reports passed checks and no failed one in `doctor` if the setup is correct', async () => {
    const report = await runSubcommand('doctor');

    expect(report).toContain('✓');
    expect(report).not.toContain('❌');
  });

  it('still responds, and quotes the argument, if escaping makes that too long for Slack', async () => {
    // Each `&` becomes `&amp;`, which makes 10,000 characters. A section of a message holds 3,000.
    const argument = '&'.repeat(2_000);

    expect(await runSubcommand(`status ${argument}`)).toContain('&&&');
  });

  it('also responds if the manifest gives the command another name', async () => {
    const manifest = await readFile('manifest.yml', 'utf8');
    await controls.setManifest(manifest.replace('command: /moveout', 'command: /moveout-test'));
    onTestFinished(() => controls.setManifest(manifest));

    const reply = await captureEphemeralReply(grace, () => grace.runCommand('/moveout-test status'));

    expect(reply).toContain('payments:1001');
  });

  it('skips a corrupt request in `history`, and names its file in `doctor`', async () => {
    const archive = join(app.dataDir, 'archive');
    await mkdir(archive, { recursive: true });
    await writeFile(join(archive, 'MO-DAMAGE.json'), 'torn');
    onTestFinished(() => rm(join(archive, 'MO-DAMAGE.json')));

    expect(await runSubcommand('history')).toMatch(/loyalty:1007/);
    expect(await runSubcommand('doctor')).toContain(`${app.dataDir}/archive/MO-DAMAGE.json`);
  });
});

describe('a response that cannot be sent', () => {
  it("is logged with the response URL's host, but without its secret path", async () => {
    const send = fetch;
    const blockedFetch = vi.spyOn(globalThis, 'fetch').mockImplementation(async (url, init) => {
      if (String(url).includes('/response/')) throw new TypeError('fetch failed');
      return send(url, init);
    });
    onTestFinished(() => blockedFetch.mockRestore());

    await grace.runCommand('/moveout help');

    await expect.poll(app.log).toContain('could not be sent');
    expect(app.log()).toContain(`sent to ${new URL(app.slack.url).host}.`);
    expect(app.log()).not.toContain('/response/');
  });
});
