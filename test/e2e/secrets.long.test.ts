/** The encryption key, the passwords and the tokens are looked for in everything that Moveout writes or says. */
import { readdir, readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { afterAll, expect, it } from 'vitest';
import { OcpError } from '../../src/ports/ocp-client.ts';
import type { OcpBackend } from '../../src/simulators/ocp/backend.ts';
import {
  CHANNEL,
  fillRequestForm,
  openMoveOutForm,
  startAppHarness,
  submitMigrationForm,
} from '../support/app-harness.ts';
import { openInProcessOcps, serveOcp } from '../support/ocp-harness.ts';
import { clickCardAction, waitForCardAction } from '../support/slack/card-driver.ts';

/** The middle of each is searched for, so no other spelling of the rest hides it. */
const KEY = 'a&\\B9-Zebra77-Quartz';
const PASSWORD = 'pass:word of the OCP user';
const SECRETS = ['Zebra77', 'word of the OCP', 'example-payments', 'xoxb-', 'xapp-'];
const LOGIN = Buffer.from(`admin:${PASSWORD}`).toString('base64');

/** Refuses its first export with everything that it was sent. */
function echoing(local: OcpBackend): OcpBackend {
  let isFirst = true;
  const exportCredentials: OcpBackend['exportCredentials'] = async (cluster, key) => {
    if (!isFirst) return local.exportCredentials(cluster, key);
    isFirst = false;
    const message = `Cannot read {"secret":${JSON.stringify(key)}} of ${PASSWORD}, Authorization: Basic ${LOGIN}`;
    throw new OcpError({ message, code: 'COM10001' }, { unanswered: false });
  };
  return { ...local, exportCredentials };
}

const ocps = await openInProcessOcps();
const user = { username: 'admin', password: PASSWORD };
const servers = [await serveOcp(echoing(ocps.both.hz), user), await serveOcp(ocps.both.sh, user)];
const env = Object.assign({}, ...servers.map(({ settings }) => settings));
const slack = { SLACK_BOT_TOKEN: 'xoxb-1', SLACK_APP_TOKEN: 'xapp-1', MOVEOUT_CHANNEL: CHANNEL };
const scene = await startAppHarness({ env: { OCP_NAMES: 'hz,sh', ...slack, ...env } });
afterAll(async () => {
  await scene.stop();
  await Promise.all(servers.map((server) => server.stop()));
  await ocps.stop();
});
const { ada, grace, controls, dataDir } = scene;

/** Where any of the texts stands. */
async function leaks(texts = SECRETS): Promise<string[]> {
  const entries = await readdir(dataDir, { recursive: true, withFileTypes: true });
  const files = entries
    .filter((entry) => entry.isFile())
    .map(({ parentPath, name }) => join(parentPath, name));
  const stored = await Promise.all(
    files.map(async (file) => [file, await readFile(file, 'latin1').catch(() => '')] as const),
  );
  const said = [...(await controls.listCalls()), ...(await controls.listAcks())].map(
    ({ method, args, ...ack }) => [`Slack ${String(method)}`, JSON.stringify(args ?? ack)],
  );
  return [...stored, ...said, ['log', scene.log()] as const].flatMap(([where, text = '']) =>
    texts.filter((secret) => text.includes(secret)).map((secret) => `${where}: ${secret}`),
  );
}

it('no secret is written or said, also when OCP and Slack repeat what they were sent', async () => {
  const form = await openMoveOutForm(ada, 'payments');
  await fillRequestForm(form, { key: KEY, reason: `The key is ${KEY}` });
  await form.submit();
  expect(Object.keys(form.errors)).toEqual(['Reason']);
  await form.select('OCP sh', { label: 'To' });
  await form.waitForText(/root@sys/);
  await form.type('Password of root@sys', 'example-sys');
  await scene.restart();
  await form.submit();
  expect(await leaks()).toEqual([]);

  // Moveout has forgotten it, so it can only be closed.
  expect(Object.keys(form.errors)).toHaveLength(1);
  await form.close();
  await ada.runCommand('/moveout payments');
  await (await submitMigrationForm(ada, { key: KEY })).close();
  const card = await waitForCardAction(ada, 'approve', 'payments');
  expect((await leaks(['It moves to the new OCP'])).length).toBeGreaterThan(1);
  expect(await leaks()).toEqual([]);
  await clickCardAction(grace, card, 'approve');
  const refused = await waitForCardAction(ada, 'retry-blocked', card);
  expect(await leaks()).toEqual([]);

  await controls.injectFault({
    method: 'files.getUploadURLExternal',
    kind: 'fail',
    error: 'invalid_arguments',
    echo: true,
  });
  await clickCardAction(ada, refused, 'retry-blocked');
  await clickCardAction(ada, await ada.waitForUpdate(card, /invalid_arguments/), 'retry-blocked');
  await waitForCardAction(ada, 'summary', card);
  await ada.openHome();
  await ada.runCommand('/moveout doctor');
  expect(await leaks()).toEqual([]);
});
