/** Doctor's check of a data directory. Owners and denials are faked, so that any user can run these tests. */
import fs from 'node:fs/promises';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { createStorageChecks } from '../../../src/doctor/storage-checks.ts';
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

/** Makes `fs.access` fail for one path and these modes, and succeed for everything else. */
function failAccess(failingPath: string, failingMode: number, code = 'EACCES'): void {
  replaceBuiltin(fs, 'access', async (path: string, mode: number) => {
    if (path === failingPath && (mode & failingMode) !== 0) {
      throw Object.assign(new Error(`${code}: ${path}`), { code, errno: -1 });
    }
  });
}

/** Runs the check as `moveout doctor` does in a terminal, or with the lease as the running Moveout does. */
async function checkStorage(directory: string, { hasLease = false } = {}): Promise<CheckResult | undefined> {
  const backend = createFilesystemBackend(directory, () => hasLease);
  const [result] = await runChecks(createStorageChecks(backend, hasLease), String);
  return result;
}

describe("the check of this user's access", () => {
  it.each(['active', 'archive', 'sealed', 'unfinished'])(
    "fails and names Moveout's folder %s if that is not writable",
    async (folder) => {
      const directory = await createDataDirectory();
      failAccess(join(directory, folder), W_OK);

      expect(await checkStorage(directory)).toMatchObject({
        kind: 'failed',
        message: expect.stringContaining(join(directory, folder)),
      });
    },
  );

  it.each(['alive.json', 'lease-3', 'sealed/MO-AAAAAA'])(
    "fails and names Moveout's file %s if that is not readable",
    async (file) => {
      const directory = await createDataDirectory();
      failAccess(join(directory, file), R_OK);

      expect(await checkStorage(directory)).toMatchObject({
        kind: 'failed',
        message: expect.stringContaining(join(directory, file)),
      });
    },
  );

  it("passes although a volume's lost+found, which Moveout does not use, is closed", async () => {
    const directory = await createDataDirectory();
    failAccess(join(directory, 'lost+found'), R_OK | W_OK);

    expect(await checkStorage(directory)).toHaveProperty('kind', 'passed');
  });

  it("passes although a Mac's hidden file beside a request is not readable", async () => {
    const directory = await createDataDirectory();
    const file = join(directory, 'active/._MO-AAAAAA.json');
    await fs.writeFile(file, '');
    failAccess(file, R_OK);

    expect(await checkStorage(directory)).toHaveProperty('kind', 'passed');
  });

  it('passes although the running Moveout removes a file meanwhile', async () => {
    const directory = await createDataDirectory();
    failAccess(join(directory, 'sealed/MO-AAAAAA'), R_OK | W_OK, 'ENOENT');

    expect(await checkStorage(directory)).toHaveProperty('kind', 'passed');
  });
});

// Doctor may run with sudo, and then its own access says nothing about the service's.
describe('an accessible folder that belongs to root', () => {
  const ROOT_UID = 0;
  const SERVICE_UID = 1000;

  /** Creates a data directory in which root owns the folder `active`, and this user all the rest. */
  async function createDirectoryOwnedBy(uid: number): Promise<string> {
    const directory = await createDataDirectory();
    replaceBuiltin(fs, 'stat', async (path: string) => ({
      uid: path === join(directory, 'active') ? ROOT_UID : uid,
    }));
    return directory;
  }

  it('causes a warning if another user owns the data directory', async () => {
    const directory = await createDirectoryOwnedBy(SERVICE_UID);

    expect(await checkStorage(directory)).toHaveProperty('kind', 'warning');
  });

  it('passes if root owns the data directory too', async () => {
    const directory = await createDirectoryOwnedBy(ROOT_UID);

    expect(await checkStorage(directory)).toHaveProperty('kind', 'passed');
  });

  it('passes if the running Moveout makes the check, because its own access is what counts', async () => {
    const directory = await createDirectoryOwnedBy(SERVICE_UID);

    expect(await checkStorage(directory, { hasLease: true })).toHaveProperty('kind', 'passed');
  });
});
