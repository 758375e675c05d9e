/** What only real processes can show about `backup`, `restore` and the key: kills, a running bot, and root's rights. */
import { execFileSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import { chmod, chown, mkdir, readdir, rm, stat, symlink, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import { beforeEach, describe, expect, it } from 'vitest';
import { skipWithout } from '../../support/system/system-features.ts';
import { type BackupSetup, createBackupSetup, readData } from './backup-setup.ts';
import { preload, startCommand } from './command.ts';

let setup: BackupSetup;
beforeEach(async () => {
  setup = await createBackupSetup();
});

async function runProcess(line: string, settings = {}) {
  const { exited, stdout, stderr } = await startCommand(line, { ...setup.env, ...settings });
  return { ...(await exited), output: stdout() + stderr() };
}

/** Returns the environment that runs `fault` in place of the nth write or removal of a file, and all later ones. */
function injectFault(nth: number, fault: string) {
  return preload(`
    import fs from "node:fs/promises";
    import { syncBuiltinESMExports } from "node:module";
    let count = 0;
    for (const name of ["writeFile", "rm"]) {
      const original = fs[name];
      fs[name] = async (...args) => { if (++count >= ${nth}) { ${fault} } return original(...args); };
    }
    syncBuiltinESMExports();`);
}

describe('a restore', () => {
  it.for([
    { cause: 'a kill', fault: 'process.kill(process.pid, "SIGKILL")', code: null },
    {
      cause: 'a full disk',
      fault: 'throw Object.assign(new Error(), { code: "ENOSPC", errno: -28 })',
      code: 2,
    },
  ])(
    'leaves the old data or refused data after $cause at any write, and can be repeated',
    // Each write gets a process of its own, and a busy machine slows them all.
    { timeout: 900_000 },
    async ({ fault, code }, context) => {
      skipWithout(context, 'flock');
      const outcomes = new Set<string>();

      for (let nth = 1; ; nth++) {
        setup = await createBackupSetup();
        const result = await runProcess(`restore ${setup.file}`, injectFault(nth, fault));
        if (result.code === 0) break;
        expect(result.code).toBe(code);

        const isUnchanged = isDeepStrictEqual(await readData(setup.dataDir), setup.currentData);
        outcomes.add(isUnchanged ? 'unchanged' : 'refused');
        if (!isUnchanged) {
          expect((await setup.run(['verify'])).stderr).toContain('repeat `moveout restore`');

          const copyDir = join(setup.root, 'copy');
          await setup.run(['restore', ...(await setup.listSaved())], { MOVEOUT_DATA_DIR: copyDir });
          expect(await readData(copyDir)).toEqual(setup.currentData);
        }

        expect(await setup.run(['restore', setup.file])).toHaveProperty('code', 0);
        expect(await readData(setup.dataDir)).toEqual(setup.backupData);
      }
      expect([...outcomes]).toEqual(['unchanged', 'refused']);
    },
  );

  it('keeps Moveout from starting until it has finished', async () => {
    await writeFile(join(setup.dataDir, 'version'), 'restoring');

    expect(await runProcess('start')).toMatchObject({
      code: 1,
      output: expect.stringContaining('repeat `moveout restore`'),
    });
  });

  it('is refused after a standby has taken over, and so is signing', async () => {
    const leader = await startCommand('start', setup.env);
    await leader.waitForOutput(/"ready".*"hasKey":true/);
    const standby = await startCommand('start', setup.env);
    await standby.waitForOutput(/waiting for the leader lease/);
    leader.kill('SIGTERM');
    await standby.waitForOutput(/"ready"/);

    const results = await Promise.all([runProcess(`restore ${setup.file}`), runProcess('verify --sign')]);

    const refusal = { code: 2, output: expect.stringContaining('Moveout is running') };
    expect(results).toMatchObject([refusal, refusal]);
    expect(await setup.listSaved()).toEqual([]);
    expect(existsSync(join(setup.dataDir, 'active/MO-2PG31W.json'))).toBe(true);
  });
});

describe('signed data', () => {
  it('keeps Moveout from starting without a key, and stays as it is', async () => {
    expect(await runProcess('start', { MOVEOUT_KEY: '' })).toMatchObject({
      code: 1,
      output: expect.stringMatching(/is signed.*MOVEOUT_KEY .*MOVEOUT_KEY_FILE/),
    });
    expect(await readData(setup.dataDir)).toEqual(setup.currentData);
  });

  it('makes doctor warn, unless a key is in use', async () => {
    expect((await runProcess('doctor', { MOVEOUT_KEY: '' })).output).toMatch(/warning +Key\n.*is signed/);
    expect((await runProcess('doctor')).output).toMatch(/ok +Key\n +A key is in use/);
  });
});

// As under systemd, the data's owner can access neither the parent directory nor the folder of the backups.
describe("as root, on another user's directory,", () => {
  const OWNER = { uid: 4_242, gid: 4_343 };

  beforeEach((context) => {
    context.skip(process.getuid?.() !== 0, 'It needs root.');
    execFileSync('chown', ['-R', `${OWNER.uid}:${OWNER.gid}`, setup.dataDir]);
  });

  it('a restore writes the data as that user, and the saved backup as root', async () => {
    expect(await runProcess(`restore ${setup.file}`)).toHaveProperty('code', 0);

    for (const name of await readdir(setup.dataDir, { recursive: true })) {
      expect(await stat(join(setup.dataDir, name))).toMatchObject(OWNER);
    }
    const [saved = ''] = await setup.listSaved();
    expect(await stat(saved)).toHaveProperty('uid', 0);
  });

  it('a restore also writes as that user if root owns the volume itself', async () => {
    await chown(setup.dataDir, 0, OWNER.gid);
    await chmod(setup.dataDir, 0o770);

    expect(await runProcess(`restore ${setup.file}`)).toHaveProperty('code', 0);
    expect(await stat(join(setup.dataDir, 'version'))).toMatchObject(OWNER);
  });

  it.each([
    { link: 'version', target: 'private/MO-SECRET' },
    { link: 'sealed', target: 'private' },
  ])("neither command follows $link if it is a link to root's files", async ({ link, target }) => {
    await mkdir(join(setup.root, 'private'));
    await writeFile(join(setup.root, 'private/MO-SECRET'), '6');
    await rm(join(setup.dataDir, link), { recursive: true });
    await symlink(join(setup.root, target), join(setup.dataDir, link));

    for (const line of [`backup ${setup.root}/private/new.backup`, `restore ${setup.file}`]) {
      expect(await runProcess(line)).toMatchObject({
        code: 2,
        output: expect.stringMatching(/EACCES.*belongs to Moveout's user/),
      });
    }
    expect(await readdir(join(setup.root, 'private'))).toEqual(['MO-SECRET']);
    expect(await setup.listSaved()).toEqual([]);
  });
});
