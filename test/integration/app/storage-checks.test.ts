/** Doctor's check of a data directory. Owners and denials are faked, so that any user can run these tests. */
import fs from 'node:fs/promises';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { createStorageChecks } from '../../../src/app/storage-checks.ts';
import { type CheckResult, runChecks } from '../../../src/lib/diagnostics.ts';
import { createFilesystemBackend } from '../../../src/storage/backends/filesystem.ts';
import { replaceBuiltin } from '../../support/system/builtin-mock.ts';
import { createTempDir } from '../../support/system/temp-directory.ts';

const { R_OK, W_OK } = fs.constants;

async function createDataDirectory(): Promise<string> {
  const directory = await createTempDir();
  for (const folder of ['active', 'archive', 'sealed', 'unfinished', 'lost+found']) {
    await fs.mkdir(join(directory, folder));
  }
  for (const file of ['alive.json', 'lease-3', 'sealed/MO-AAAAAA']) {
    await fs.writeFile(join(directory, file), '');
  }
  return directory;
}

function failAccess(failingPath: string, failingMode: number, code = 'EACCES'): void {
  replaceBuiltin(fs, 'access', async (path: string, mode: number) => {
    if (path === failingPath && (mode & failingMode) !== 0) {
      throw Object.assign(new Error(`${code}: ${path}`), { code, errno: -1 });
    }
  });
}

async function checkStorage(directory: string, hasLease = false): Promise<CheckResult | undefined> {
  const backend = createFilesystemBackend(directory, () => hasLease);
  const [result] = await runChecks(createStorageChecks(backend, hasLease), String);
  return result;
}

it.each([
  { path: 'active', deniedMode: W_OK },
  { path: 'archive', deniedMode: W_OK },
  { path: 'sealed', deniedMode: W_OK },
  { path: 'unfinished', deniedMode: W_OK },
  { path: 'alive.json', deniedMode: R_OK },
  { path: 'lease-3', deniedMode: R_OK },
  { path: 'sealed/MO-AAAAAA', deniedMode: R_OK },
])('fails and names $path if this user lacks access to it', async ({ path, deniedMode }) => {
  const directory = await createDataDirectory();
  failAccess(join(directory, path), deniedMode);

  expect(await checkStorage(directory)).toMatchObject({
    kind: 'failed',
    message: expect.stringContaining(join(directory, path)),
  });
});

it.each([
  { situation: "a volume's lost+found is closed to this user", path: 'lost+found', code: 'EACCES' },
  { situation: 'the running Moveout removes a file meanwhile', path: 'sealed/MO-AAAAAA', code: 'ENOENT' },
])('passes if $situation', async ({ path, code }) => {
  const directory = await createDataDirectory();
  failAccess(join(directory, path), R_OK | W_OK, code);

  expect(await checkStorage(directory)).toHaveProperty('kind', 'passed');
});

it.each([
  { situation: 'another user owns the rest', ownerId: 1000, hasLease: false, kind: 'warning' },
  { situation: 'root owns the rest too', ownerId: 0, hasLease: false, kind: 'passed' },
  { situation: 'the running Moveout can use it', ownerId: 1000, hasLease: true, kind: 'passed' },
])("reports an accessible folder of root's as $kind if $situation", async ({ ownerId, hasLease, kind }) => {
  const directory = await createDataDirectory();
  replaceBuiltin(fs, 'stat', async (path: string) => ({
    uid: path === join(directory, 'active') ? 0 : ownerId,
  }));

  expect(await checkStorage(directory, hasLease)).toHaveProperty('kind', kind);
});
