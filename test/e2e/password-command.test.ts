/**
 * With MOVEOUT_PASSWORD_COMMAND set, users do not type the passwords that it supplies into Slack.
 *
 * The command here knows only root@sys. It prints the password `example-sys` and a second line, `secret-2`.
 * For the cluster `loyalty`, it exits with code 3.
 */

import { chmod, copyFile, mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, describe, expect, it } from 'vitest';
import { fillRequestForm, selectClusters, startAppHarness, waitForForm } from '../support/app/app-harness.ts';
import { getMessageText } from '../support/slack/block-text.ts';
import { clickCardAction, openCardModal, waitForCardAction } from '../support/slack/card-driver.ts';
import { FIELDS } from '../support/slack/ids.ts';
import { skipWithout } from '../support/system/system-features.ts';

// The test runs a copy, because a checkout may have lost its executable bits.
const directory = await mkdtemp(join(tmpdir(), 'moveout-test-'));
afterAll(() => rm(directory, { recursive: true }));
const command = join(directory, 'password-command.sh');
await copyFile('test/e2e/password-command.sh', command);
await chmod(command, 0o700);

const app = await startAppHarness({ env: { MOVEOUT_PASSWORD_COMMAND: command } });
afterAll(() => app.stop());
const { ada, grace } = app;

describe('the password command', () => {
  it('excludes a cluster for which it fails, and migrates the other without logging its password', async (context) => {
    skipWithout(context, 'executable scripts');

    // The form asks only for the password that the command does not know.
    await selectClusters(ada, 'payments', 'loyalty');
    const form = await waitForForm(ada);
    await form.waitForField(FIELDS.proxyroPassword);
    expect(form.hasField(FIELDS.rootPassword)).toBe(false);

    // The first submission runs the command and reports its failure. The second one continues without loyalty.
    await form.type(FIELDS.proxyroPassword, 'example-sys');
    await fillRequestForm(form);
    await form.submit();
    await form.waitForText(/loyalty.*code 3/);
    await form.submit();
    const card = await waitForCardAction(ada, 'approve', 'payments');
    expect((await app.getStatus(card)).clusters).toMatchObject([{ key: 'payments:1001' }]);
    expect(getMessageText(card)).toMatch(/Skipped: loyalty/);
    const details = await openCardModal(ada, card, 'details');
    expect(details.text()).toMatch(/loyalty.*code 3/);
    await details.close();

    await clickCardAction(grace, card, 'approve');
    await waitForCardAction(ada, 'summary', card);

    // The debug log follows the operation from `none` through `task` to `succeeded`, but has none of the
    // command's output.
    expect(app.log()).not.toMatch(/example-sys|secret-2/);
    expect(app.log()).toMatch(/"none: .*"task: .*"succeeded: /s);
  });
});
