/**
 * The built program leaves an earlier version's data untouched, unless it is the leader and can convert it. It can
 * convert the data of version 4.0.0, but none that is older.
 */

import { cp, mkdir, writeFile } from 'node:fs/promises';
import { join, resolve } from 'node:path';
import { describe, expect, it } from 'vitest';
import { RELEASE_DATA } from '../../support/storage/release-data.ts';
import { snapshotDirectory } from '../../support/system/directory-snapshot.ts';
import { createTempDir } from '../../support/system/temp-directory.ts';
import { OFFLINE_SLACK, startCommand } from './command.ts';

const REFUSAL = /an earlier version.*Finish any open requests with the previous version.*empty storage/;
const EARLIER_LEADERS_LEASE = JSON.stringify({ holder: 'earlier', machine: 'another', mark: '' });

/** Creates a data directory with these files. With simulated OCPs, it is a subdirectory of MOVEOUT_DATA_DIR. */
async function writeEarlierData(files: Readonly<Record<string, string>>) {
  const parent = await createTempDir();
  const directory = join(parent, 'example');
  for (const folder of ['active', 'unfinished']) await mkdir(join(directory, folder), { recursive: true });
  for (const [path, text] of Object.entries(files)) await writeFile(join(directory, path), text);
  const env = {
    ...OFFLINE_SLACK,
    MOVEOUT_DATA_DIR: parent,
    MOVEOUT_KEY_FILE: resolve('test/fixtures/data-key.txt'),
  };
  return { env, directory };
}

describe('with the data of an earlier version', () => {
  it.each([
    { command: 'start', code: 1 },
    { command: 'doctor', code: 1 },
    // For `verify`, 1 would mean damaged records, and 2 means that the check could not run.
    { command: 'verify', code: 2 },
    { command: 'verify --sign', code: 2 },
  ])(
    'moveout $command refuses the data of version 3.0.0, exits with $code, and changes no file',
    async ({ command, code }) => {
      // A normal start would take the free lease, and remove the unfinished write.
      const { env, directory } = await writeEarlierData({ 'lease-7': 'free', 'unfinished/write': '{' });
      await cp(join(RELEASE_DATA.directory, '3.0.0'), directory, { recursive: true });
      const before = await snapshotDirectory(directory);

      const bot = await startCommand(command, env);

      await bot.waitForOutput(REFUSAL);
      expect(await bot.exited).toMatchObject({ code });
      expect(await snapshotDirectory(directory)).toEqual(before);
    },
  );

  it.each([
    { command: 'start', output: /waiting for the leader lease/ },
    { command: 'doctor', output: /ok +Storage \(/ },
    // The example data of that release has three requests.
    { command: 'verify', output: /Intact requests: 3/ },
  ])(
    'moveout $command accepts the data of version 4.0.0, but changes no file while that version is the leader',
    async ({ command, output }) => {
      const { env, directory } = await writeEarlierData({ 'lease-1': EARLIER_LEADERS_LEASE });
      await cp(join(RELEASE_DATA.directory, '4.0.0'), directory, { recursive: true });
      const before = await snapshotDirectory(directory);

      const bot = await startCommand(command, env);

      await bot.waitForOutput(output);
      expect(await snapshotDirectory(directory)).toEqual(before);
    },
  );

  it('stops a standby without taking the lease once an earlier version has become the leader', async () => {
    const { env, directory } = await writeEarlierData({ 'lease-1': EARLIER_LEADERS_LEASE });
    const standby = await startCommand('start', env);
    await standby.waitForOutput(/waiting for the leader lease/);

    // The leader marks the data with its format, which is too old to convert.
    await writeFile(join(directory, 'version'), '2');
    const before = await snapshotDirectory(directory);

    await standby.waitForOutput(REFUSAL);
    expect(await standby.exited).toMatchObject({ code: 1 });
    expect(await snapshotDirectory(directory)).toEqual(before);
  });
});
