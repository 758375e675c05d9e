/** Every command of the built program refuses the data of an earlier version, and leaves it untouched. */
import { mkdir, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { spawnBot } from '../../support/bot-process.ts';
import { snapshotDirectory } from '../../support/directory-snapshot.ts';
import { createTempDir } from '../../support/temp-directory.ts';

const REFUSAL = /an earlier version.*Finish any open requests with the previous version.*empty storage/;

/** Only the storage is of interest, so nothing listens at this address. */
const SLACK_ENV = {
  SLACK_BOT_TOKEN: 'xoxb-1',
  SLACK_APP_TOKEN: 'xapp-1',
  SLACK_API_URL: 'http://127.0.0.1:1/api/',
  MOVEOUT_CHANNEL: 'C0ONCALL',
};

/** The simulated OCPs keep their state next to the data, in a subdirectory of MOVEOUT_DATA_DIR. */
async function createSetup(files: Readonly<Record<string, string>>) {
  const parent = await createTempDir();
  const directory = join(parent, 'example');
  for (const folder of ['active', 'unfinished']) await mkdir(join(directory, folder), { recursive: true });
  for (const [path, text] of Object.entries(files)) await writeFile(join(directory, path), text);
  const keyFile = join(parent, 'key');
  await writeFile(keyFile, 'k'.repeat(64));
  const env = { ...SLACK_ENV, OCP_NAMES: 'example', MOVEOUT_DATA_DIR: parent, MOVEOUT_KEY_FILE: keyFile };
  return { env, directory };
}

function startBot(env: Readonly<Record<string, string>>, command: string) {
  const bot = spawnBot(env, { args: command.split(' ') });
  onTestFinished(async () => {
    bot.kill('SIGKILL');
    await bot.exited;
  });
  return bot;
}

it.each([
  ['start', '1', 1],
  ['start', '2', 1],
  ['doctor', '2', 1],
  ['verify', '2', 2],
  ['verify --sign', '2', 2],
])('moveout %s refuses data in format %s, and changes no file', async (command, version, code) => {
  const { env, directory } = await createSetup({
    version,
    'lease-7': 'free',
    'active/MO-AAAAAA.json': '{}',
    'unfinished/write': '{',
  });
  const before = await snapshotDirectory(directory);

  const bot = startBot(env, command);

  await bot.waitForOutput(REFUSAL);
  expect(await bot.exited).toMatchObject({ code });
  expect(await snapshotDirectory(directory)).toEqual(before);
});

it('stops a standby without taking the lease once an earlier version has become the leader', async () => {
  const lease = JSON.stringify({ holder: 'earlier', machine: 'another', mark: '' });
  const { env, directory } = await createSetup({ 'lease-1': lease });
  const standby = startBot(env, 'start');
  await standby.waitForOutput(/waiting for the leader lease/);

  await writeFile(join(directory, 'version'), '2');
  const before = await snapshotDirectory(directory);

  await standby.waitForOutput(REFUSAL);
  expect(await standby.exited).toMatchObject({ code: 1 });
  expect(await snapshotDirectory(directory)).toEqual(before);
});
