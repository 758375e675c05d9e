/**
 * Searches everything that Moveout stores, logs or sends to Slack for the encryption key, passwords and
 * tokens.
 */

import { readdir, readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { afterAll, describe, expect, it } from 'vitest';
import { OcpError } from '../../src/ports/ocp-client.ts';
import type { OcpBackend } from '../../src/simulators/ocp/backend.ts';
import {
  fillRequestForm,
  openMoveOutForm,
  startAppHarness,
  submitMigrationForm,
} from '../support/app/app-harness.ts';
import { openInProcessOcps, serveOcp } from '../support/ocp/ocp-harness.ts';
import { clickCardAction, waitForCardAction } from '../support/slack/card-driver.ts';
import { CHANNEL, FIELDS } from '../support/slack/ids.ts';

const KEY = 'a&\\B9-Zebra77-Quartz';
const OCP_PASSWORD = 'pass:word of the OCP user';
/**
 * Fragments of the key, the OCP user's password, the exported tenant passwords and the two Slack tokens. With
 * only a fragment of each value, escaping of the other characters cannot hide a leak.
 */
const SECRETS = ['Zebra77', 'word of the OCP', 'example-payments', 'xoxb-', 'xapp-'];
const BASIC_AUTH = Buffer.from(`admin:${OCP_PASSWORD}`).toString('base64');

/** Rejects the first credential export with an error that echoes the secrets in the request. */
function withEchoingError(backend: OcpBackend): OcpBackend {
  let isFirst = true;
  const exportCredentials: OcpBackend['exportCredentials'] = async (cluster, key) => {
    if (!isFirst) return backend.exportCredentials(cluster, key);
    isFirst = false;
    const message = `Cannot read {"secret":${JSON.stringify(key)}} of ${OCP_PASSWORD}, Authorization: Basic ${BASIC_AUTH}`;
    throw new OcpError({ message, code: 'COM10001' }, { outcome: 'rejected' });
  };
  return { ...backend, exportCredentials };
}

const ocps = await openInProcessOcps();
const credentials = { username: 'admin', password: OCP_PASSWORD };
const servers = [
  await serveOcp(withEchoingError(ocps.simulators.hz), credentials),
  await serveOcp(ocps.simulators.sh, credentials),
];
const ocpEnv = Object.assign({}, ...servers.map(({ settings }) => settings));
const slackEnv = { SLACK_BOT_TOKEN: 'xoxb-1', SLACK_APP_TOKEN: 'xapp-1', MOVEOUT_CHANNEL: CHANNEL };
const app = await startAppHarness({ env: { OCP_NAMES: 'hz,sh', ...slackEnv, ...ocpEnv } });
afterAll(async () => {
  await app.stop();
  await Promise.all(servers.map((server) => server.stop()));
  await ocps.stop();
});
const { ada, grace, controls, dataDir } = app;

/** Returns a "location: text" entry for each place that contains one of the texts. */
async function findLeaks(texts = SECRETS): Promise<string[]> {
  const entries = await readdir(dataDir, { recursive: true, withFileTypes: true });
  const files = entries
    .filter((entry) => entry.isFile())
    .map(({ parentPath, name }) => join(parentPath, name));
  const stored = await Promise.all(
    files.map(async (file) => [file, await readFile(file, 'latin1').catch(() => '')] as const),
  );
  const sentToSlack = [...(await controls.listCalls()), ...(await controls.listAcks())].map(
    ({ method, args, ...ack }) => [`Slack ${String(method)}`, JSON.stringify(args ?? ack)],
  );
  return [...stored, ...sentToSlack, ['log', app.log()] as const].flatMap(([location, text = '']) =>
    texts.filter((secret) => text.includes(secret)).map((secret) => `${location}: ${secret}`),
  );
}

describe('Moveout', () => {
  it('never stores, logs or posts a secret, even when OCP and Slack echo it in errors', async () => {
    // A reason would be posted, so one that contains the key is rejected.
    const form = await openMoveOutForm(ada, 'payments');
    await fillRequestForm(form, { key: KEY, reason: `The key is ${KEY}` });
    await form.submit();
    expect(Object.keys(form.errors)).toEqual([FIELDS.reason]);

    // Moveout restarts while the form is filled in, and then receives its submission.
    await form.select(FIELDS.target, 'sh');
    await form.waitForField(FIELDS.rootPassword);
    await form.type(FIELDS.rootPassword, 'example-sys');
    await app.restart();
    await form.submit();
    expect(await findLeaks()).toEqual([]);

    // The restart discarded the form's session, so the form shows one error, and can only be closed.
    expect(Object.keys(form.errors)).toHaveLength(1);
    await form.close();

    // The request is stored and posted. Finding its reason, which is no secret, shows that the search works.
    await ada.runCommand('/moveout payments');
    await (await submitMigrationForm(ada, { key: KEY })).close();
    const card = await waitForCardAction(ada, 'approve', 'payments');
    expect((await findLeaks(['It moves to the new OCP'])).length).toBeGreaterThan(1);
    expect(await findLeaks()).toEqual([]);

    await clickCardAction(grace, card, 'approve');
    const blockedCard = await waitForCardAction(ada, 'retry-blocked', card);
    expect(await findLeaks()).toEqual([]);

    // Slack rejects the first upload of the credential file, and echoes the call. The next retry succeeds.
    await controls.injectFault({
      method: 'files.getUploadURLExternal',
      kind: 'fail',
      error: 'invalid_arguments',
      echo: true,
    });
    await clickCardAction(ada, blockedCard, 'retry-blocked');
    await clickCardAction(ada, await ada.waitForUpdate(card, /invalid_arguments/), 'retry-blocked');
    await waitForCardAction(ada, 'summary', card);
    await ada.openHome();
    await ada.runCommand('/moveout doctor');
    expect(await findLeaks()).toEqual([]);
  });
});
