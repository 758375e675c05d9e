/** The built program refuses an earlier version's data directory, and leaves it untouched. */

import { cp, mkdir, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { snapshotDirectory } from '../../support/system/directory-snapshot.ts';
import { createTempDir } from '../../support/system/temp-directory.ts';
import { OFFLINE_SLACK, startCommand } from './command.ts';
import { EARLIER_DATA, REFUSAL, REFUSAL_CASES } from './earlier-data.ts';

const EARLIER_LEADERS_LEASE = JSON.stringify({ holder: 'earlier', machine: 'another', mark: '' });

/** Creates a data directory with these files. With simulated OCPs, it is a subdirectory of MOVEOUT_DATA_DIR. */
async function writeEarlierData(files: Readonly<Record<string, string>>) {
  const parent = await createTempDir();
  const directory = join(parent, 'example');
  for (const folder of ['active', 'unfinished']) await mkdir(join(directory, folder), { recursive: true });
  for (const [path, text] of Object.entries(files)) await writeFile(join(directory, path), text);
  const env = { ...OFFLINE_SLACK, MOVEOUT_DATA_DIR: parent };
  return { env, directory };
}

describe('with the data of an earlier version', () => {
  it.each(REFUSAL_CASES)(
    'moveout $command with $key refuses the data of 5.0.0, exits with $code, and changes no file',
    async ({ command, code, keyEnv }) => {
      // A normal start would take the free lease, and remove the unfinished write.
      const { env, directory } = await writeEarlierData({ 'lease-7': 'free', 'unfinished/write': '{' });
      await cp(EARLIER_DATA, directory, { recursive: true });
      const before = await snapshotDirectory(directory);

      const bot = await startCommand(command, { ...env, ...keyEnv });

      await bot.waitForOutput(REFUSAL);
      expect(await bot.exited).toMatchObject({ code });
      expect(await snapshotDirectory(directory)).toEqual(before);
    },
  );

  it('stops a standby without taking the lease once an earlier version has become the leader', async () => {
    const { env, directory } = await writeEarlierData({ 'lease-1': EARLIER_LEADERS_LEASE });
    const standby = await startCommand('start', env);
    await standby.waitForOutput(/waiting for the leader lease/);

    // The leader marks the data with its format.
    await writeFile(join(directory, 'version'), '5');
    const before = await snapshotDirectory(directory);

    await standby.waitForOutput(REFUSAL);
    expect(await standby.exited).toMatchObject({ code: 1 });
    expect(await snapshotDirectory(directory)).toEqual(before);
  });
});
