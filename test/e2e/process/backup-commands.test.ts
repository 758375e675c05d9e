/** `moveout backup` and `moveout restore` on a directory, with good and bad input. */
import { existsSync } from 'node:fs';
import fs from 'node:fs/promises';
import { join } from 'node:path';
import { beforeEach, describe, expect, it } from 'vitest';
import { RELEASE_DATA } from '../../support/storage/release-data.ts';
import { replaceBuiltin } from '../../support/system/builtin-mock.ts';
import { snapshotDirectory } from '../../support/system/directory-snapshot.ts';
import { type BackupSetup, createBackupSetup, readData } from './backup-setup.ts';

const REQUEST_FILE = 'active/MO-L4IR69.json';
const NO_KEY = { MOVEOUT_KEY: '' };
const NO_INSTALLATION = { SLACK_BOT_TOKEN: '', SLACK_APP_TOKEN: '', OCP_NAMES: '' };
const MISSING_KEY = /is signed, but no key is set\. Use the service's key.*MOVEOUT_KEY .*MOVEOUT_KEY_FILE/;

let setup: BackupSetup;
let newFile: string;
beforeEach(async () => {
  setup = await createBackupSetup();
  newFile = join(setup.root, 'new.backup');
});

const store = (path: string, text: string) => fs.writeFile(join(setup.dataDir, path), text);

interface RefusalCase {
  input: string;
  prepare?(): Promise<unknown>;
  settings?: Record<string, string>;
  reason: RegExp;
}

async function expectRefusal(
  args: readonly string[],
  { prepare, settings, reason }: Omit<RefusalCase, 'input'>,
) {
  await prepare?.();
  const before = await snapshotDirectory(setup.root);

  expect(await setup.run(args, settings)).toMatchObject({ code: 2, stderr: expect.stringMatching(reason) });
  expect(await snapshotDirectory(setup.root)).toEqual(before);
}

describe('moveout backup', () => {
  it('names the storage and the file, and changes nothing in the storage', async () => {
    const before = await snapshotDirectory(setup.dataDir);

    expect(await setup.run(['backup', newFile])).toEqual({
      code: 0,
      stdout: expect.stringContaining(`${setup.dataDir} to ${newFile}\nIntact requests: 3`),
      stderr: '',
    });
    expect(await snapshotDirectory(setup.dataDir)).toEqual(before);
  });

  it("needs only the storage's settings for an installation's data", async () => {
    expect(await setup.run(['backup', newFile], NO_INSTALLATION)).toHaveProperty('code', 0);
  });

  it('keeps and names an unusable record, which only a forced restore accepts', async () => {
    await store(REQUEST_FILE, '{');
    const elsewhere = { MOVEOUT_DATA_DIR: join(setup.root, 'new') };
    const withProblem = { code: 1, stdout: expect.stringContaining(REQUEST_FILE) };

    expect(await setup.run(['backup', newFile])).toMatchObject(withProblem);
    expect(await setup.run(['verify', newFile])).toMatchObject(withProblem);
    await expectRefusal(['restore', newFile], { settings: elsewhere, reason: /--force/ });
    expect(await setup.run(['restore', '--force', newFile], elsewhere)).toMatchObject(withProblem);
    expect(await readData(elsewhere.MOVEOUT_DATA_DIR)).toEqual(await readData(setup.dataDir));
  });

  it('copies data of another format, which not even a forced restore accepts', async () => {
    await store('version', '5');

    expect(await setup.run(['backup', newFile])).toHaveProperty('code', 0);
    await expectRefusal(['restore', '--force', newFile], { reason: /format 5/ });
  });

  it.each<RefusalCase>([
    {
      input: 'a missing directory',
      prepare: () => fs.rm(setup.dataDir, { recursive: true }),
      reason: /no Moveout data/,
    },
    {
      input: 'half-restored storage',
      prepare: () => store('version', 'restoring'),
      reason: /repeat `moveout restore`/,
    },
    {
      input: "a demo's storage",
      prepare: () => store('ocp-sh.json', '{}'),
      settings: NO_INSTALLATION,
      reason: /simulated OCP/,
    },
  ])('refuses $input, and writes no file', (refusal) => expectRefusal(['backup', newFile], refusal));
});

describe('moveout restore', () => {
  it("leaves exactly the backup's data without a heartbeat, and can be undone with the file that it names", async () => {
    const result = await setup.run(['restore', setup.file]);
    const [saved = 'nothing'] = await setup.listSaved();

    expect(result).toMatchObject({ code: 0, stdout: expect.stringContaining(saved) });
    expect(await readData(setup.dataDir)).toEqual(setup.backupData);
    expect(existsSync(join(setup.dataDir, 'alive.json'))).toBe(false);

    await setup.run(['restore', saved]);
    expect(await readData(setup.dataDir)).toEqual(setup.currentData);
  });

  it('names each request that it discards, with its cluster', async () => {
    const { code, stdout } = await setup.run(['restore', setup.file]);

    expect(code).toBe(0);
    expect(stdout).toMatch(/MO-L4IR69.*shop0\d.*\n(.*\n)*Restored/);
    expect(stdout.match(/shop0\d/g)?.sort()).toEqual(['shop01', 'shop02', 'shop03']);
  });

  it.each(['earlier', 'empty'])(
    'names no request on the %s storage, but still warns of a loss',
    async (name) => {
      const { stdout } = await setup.run(['restore', setup.file], {
        MOVEOUT_DATA_DIR: join(setup.root, name),
      });

      expect(stdout).not.toContain('MO-');
      expect(stdout).toContain('after the backup are lost');
    },
  );

  it.each([
    { flaw: 'has a damaged record', path: REQUEST_FILE, text: '{', savedCode: 1 },
    { flaw: 'has a damaged version', path: 'version', text: '', savedCode: 0 },
    { flaw: 'has another format', path: 'version', text: '7', savedCode: 2 },
    { flaw: 'is half restored', path: 'version', text: 'restoring', savedCode: 2 },
  ])(
    'replaces data that $flaw, and saves a backup for which verify exits with $savedCode',
    async ({ path, text, savedCode }) => {
      await store(path, text);

      expect(await setup.run(['restore', setup.file])).toHaveProperty('code', 0);
      expect(await readData(setup.dataDir)).toEqual(setup.backupData);
      const saved = await setup.listSaved();
      expect(saved).toHaveLength(1);
      expect(await setup.run(['verify', ...saved])).toHaveProperty('code', savedCode);
    },
  );

  it.each<RefusalCase>([
    { input: 'a missing file', prepare: () => fs.rm(setup.file), reason: /ENOENT/ },
    { input: 'a truncated file', prepare: () => fs.truncate(setup.file, 500), reason: /incomplete/ },
    { input: 'a wrong key', settings: { MOVEOUT_KEY: 'k'.repeat(32) }, reason: /another key/ },
    { input: 'practice mode', settings: { MOVEOUT_PRACTICE: 'yes' }, reason: /MOVEOUT_PRACTICE/ },
    { input: 'settings without Slack tokens', settings: NO_INSTALLATION, reason: /--env/ },
    { input: 'simulated OCPs', settings: { OCP_NAMES: 'example' }, reason: /real OCPs/ },
    { input: "a demo's storage", prepare: () => store('ocp.json', '{}'), reason: /simulated OCP/ },
    {
      input: 'an unreachable database',
      settings: { MOVEOUT_DATABASE_URL: 'mysql://user@127.0.0.1:1/moveout' },
      reason: /unavailable/,
    },
  ])('refuses $input, and changes nothing', (refusal) => expectRefusal(['restore', setup.file], refusal));

  it("changes no data, and says to copy the backup, if that file's folder is not writable", async () => {
    replaceBuiltin(fs, 'writeFile', () =>
      Promise.reject(Object.assign(new Error(), { code: 'EROFS', errno: -30 })),
    );

    expect(await setup.run(['restore', setup.file])).toMatchObject({
      code: 2,
      stderr: expect.stringContaining('Copy the backup'),
    });
    expect(await readData(setup.dataDir)).toEqual(setup.currentData);
  });
});

it.each(['backup', 'restore'])('%s asks for a name instead of taking "-" for a file', (command) =>
  expectRefusal([command, '-'], { reason: /Name a file, such as/ }),
);

describe('without a key', () => {
  it('backup and verify warn about signed data', async () => {
    for (const args of [['backup', newFile], ['verify']]) {
      expect(await setup.run(args, NO_KEY)).toMatchObject({
        code: 0,
        stderr: expect.stringMatching(MISSING_KEY),
      });
    }
  });

  it('verify refuses a signed backup, so that the documented restore ends before it stops the service', () =>
    expectRefusal(['verify', setup.file], { settings: NO_KEY, reason: MISSING_KEY }));

  it('even a forced restore refuses a signed backup', async () => {
    const settings = { ...NO_KEY, MOVEOUT_DATA_DIR: join(setup.root, 'new') };

    await expectRefusal(['restore', '--force', setup.file], { settings, reason: MISSING_KEY });
  });

  it('a restore refuses to replace signed data with an unsigned backup', async () => {
    await fs.writeFile(join(setup.root, 'version'), '6');
    await setup.run(['backup', newFile], { MOVEOUT_DATA_DIR: setup.root });

    await expectRefusal(['restore', newFile], { settings: NO_KEY, reason: MISSING_KEY });
  });
});

describe('with only a saved demo and no settings', () => {
  beforeEach(async () => {
    await fs.rm(setup.dataDir, { recursive: true });
    await fs.cp(join(RELEASE_DATA.directory, '0.9.0'), join(setup.dataDir, 'demo-1a2b'), { recursive: true });
  });

  it('verify mentions --env, and gives a command that checks the demo', async () => {
    const { code, stderr } = await setup.run(['verify'], NO_INSTALLATION);
    const [, directory = 'none'] = /node .* verify "?([^"\n]+)/.exec(stderr) ?? [];

    expect({ code, stderr }).toEqual({ code: 2, stderr: expect.stringContaining('--env') });
    expect(await setup.run(['verify', directory], NO_INSTALLATION)).toHaveProperty('code', 0);
  });

  it.each(['backup', 'restore'])('%s and its help say that it is not for the demo', async (command) => {
    const reason = /real OCPs, not for the demo.*--env/s;

    await expectRefusal([command, newFile], { settings: NO_INSTALLATION, reason });
    expect((await setup.run([command, '--help'])).stdout).toMatch(reason);
  });
});
