/**
 * How the data of Moveout 4.0.0, in format 4, is converted to format 5 in any storage backend. Opening the request store
 * converts it. The `version` file says `4` before that, `4 to 5` meanwhile, and `5` afterward.
 *
 * The old data is the `version` file, the heartbeat, three requests, and the secrets of two. A signed record has its
 * signature in a second line. `conversion.test.ts` and `backends/mysql.long.test.ts` run these tests.
 */

import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { SetupError } from '../../../src/ports/errors.ts';
import type { StorageBackend } from '../../../src/ports/storage.ts';
import { createFilesystemBackend } from '../../../src/storage/backends/filesystem.ts';
import { signAllRecords, withSignatures } from '../../../src/storage/backends/signing.ts';
import { openRequestStore, verifyRequests } from '../../../src/storage/request-store.ts';
import { openAsLeader, openTestStorage } from '../../support/storage/backend-contract.ts';
import { BACKUP_DIRECTORY, BACKUP_REQUESTS } from '../../support/storage/format-4-data.ts';
import { RELEASE_DATA } from '../../support/storage/release-data.ts';

const KEY = readFileSync(RELEASE_DATA.env.MOVEOUT_KEY_FILE, 'utf8').trim();
/** The tests use only a few requests, because each one adds a write to crash at. */
const REQUEST_IDS = [BACKUP_REQUESTS.stalled, BACKUP_REQUESTS.failed, BACKUP_REQUESTS.archived];
const REQUEST_COUNT = REQUEST_IDS.length;
const INTACT = { requests: REQUEST_COUNT, problems: [] };
const STALLED_PATH = `active/${BACKUP_REQUESTS.stalled}.json`;

/** The bytes of each file as Latin-1, by path. */
type Files = Record<string, string>;

async function loadFiles(backend: StorageBackend): Promise<Files> {
  const paths = ['version', 'alive.json'];
  for (const folder of ['active', 'archive', 'sealed']) {
    for (const name of await backend.list(folder)) {
      if (REQUEST_IDS.some((id) => name.includes(id))) paths.push(`${folder}/${name}`);
    }
  }

  const files: Files = {};
  for (const path of paths) files[path] = (await backend.read(path))?.toString('latin1') ?? '';
  return files;
}

async function saveFiles(backend: StorageBackend, files: Files): Promise<void> {
  for (const [path, text] of Object.entries(files)) await backend.write(path, Buffer.from(text, 'latin1'));
}

/** Returns a backend that throws right after it has completed this many writes. */
function crashAfterWrites(backend: StorageBackend, count: number): StorageBackend {
  let remaining = count;
  return {
    ...backend,
    async write(path, content) {
      await backend.write(path, content);
      remaining--;
      if (remaining === 0) throw new Error('crashed');
    },
  };
}

/** Defines the tests for the empty directories or databases that `createLocation` returns. */
export function describeConversionContract(createLocation: () => Promise<string>): void {
  /**
   * Stores the old files, signed only if there is a key. `raw` accesses their bytes, and `backend` checks and adds
   * signatures as Moveout does.
   */
  async function createOldStorage(key: string | undefined) {
    const fixture = createFilesystemBackend(BACKUP_DIRECTORY, () => false);
    // Reading without a key removes the signatures.
    const original = await loadFiles(key === undefined ? withSignatures(fixture) : fixture);
    const location = await createLocation();
    const { backend: raw } = await openAsLeader(location);
    await saveFiles(raw, original);
    return { location, raw, original, backend: withSignatures(raw, key) };
  }

  describe.each([
    { name: 'signed', key: KEY },
    { name: 'unsigned', key: undefined },
  ])('$name data of 4.0.0', ({ key }) => {
    it('is converted by rewriting only the version file and the requests', async () => {
      const { raw, original, backend } = await createOldStorage(key);

      await openRequestStore(backend);

      const texts = Object.values(await loadFiles(raw));
      const changedTexts = texts.filter((text) => !Object.values(original).includes(text));
      const convertedRequest = expect.stringMatching(/^{"format":5,/);
      // The first changed file is `version`. The heartbeat and the secrets keep their bytes.
      expect(changedTexts).toEqual(['5', ...REQUEST_IDS.map(() => convertedRequest)]);
    });

    it('is converted to the same files after a crash at any write', async () => {
      const { raw, original, backend } = await createOldStorage(key);
      await openRequestStore(backend);
      const converted = await loadFiles(raw);

      // The `version` file is written before and after the requests.
      for (let count = 1; count <= REQUEST_COUNT + 2; count++) {
        await saveFiles(raw, original);
        await expect(openRequestStore(crashAfterWrites(backend, count))).rejects.toThrow('crashed');

        // From the first write on, 4.0.0 refuses the data, while this version can read all of it.
        expect(String(await raw.read('version'))).not.toBe('4');
        expect(await verifyRequests(backend)).toEqual(INTACT);

        await openRequestStore(backend);
        expect(await loadFiles(raw)).toEqual(converted);
      }
    });

    it('can be verified without the lease, but not converted', async () => {
      const { location, raw, original } = await createOldStorage(key);
      // This second process has no lease, so it may read but not write.
      const standby = await openTestStorage(location);
      const backend = withSignatures(standby.backend, key);

      expect(await verifyRequests(backend)).toEqual(INTACT);
      await expect(openRequestStore(backend)).rejects.toThrow();
      expect(await loadFiles(raw)).toEqual(original);
    });
  });

  describe('the conversion', () => {
    it.each([
      { step: 'begin', version: '4' },
      { step: 'continue', version: '4 to 5' },
    ])(
      'does not $step on signed data without a key, which would remove the signatures',
      async ({ version }) => {
        const { raw, original } = await createOldStorage(KEY);
        await raw.write('version', version);

        await expect(openRequestStore(withSignatures(raw))).rejects.toThrow(SetupError);

        expect(await loadFiles(raw)).toEqual({ ...original, version });
      },
    );

    it('completes on unsigned data although one file cannot be read, because that file is skipped', async () => {
      const { raw } = await createOldStorage(undefined);
      const read: StorageBackend['read'] = (path) =>
        path === STALLED_PATH ? Promise.reject(new Error('permission denied')) : raw.read(path);

      await openRequestStore(withSignatures({ ...raw, read }));

      expect(String(await raw.read('version'))).toBe('5');
    });

    it('works on data whose key is lost, once that is signed with a new one', async () => {
      const { raw } = await createOldStorage(KEY);
      const backend = withSignatures(raw, 'new key');
      await signAllRecords(raw, 'new key');

      await openRequestStore(backend);

      expect(JSON.parse(String(await backend.read(STALLED_PATH)))).toMatchObject({ format: 5 });
      expect(await verifyRequests(backend)).toEqual(INTACT);
    });

    it.each<{ flaw: string; key: string | undefined; damage(text: string): string }>([
      // U0GRACE has approved the request, and the signature no longer matches the edited text.
      { flaw: 'has a forged approver', key: KEY, damage: (text) => text.replaceAll('U0GRACE', 'U0LINUS') },
      { flaw: 'has lost its signature line', key: KEY, damage: (text) => text.replace(/\n.*/, '') },
      { flaw: 'is cut off', key: undefined, damage: (text) => text.slice(0, 100) },
      {
        // `backups-off` is the state of a strategy in the stall's event, and `other` is not a state.
        flaw: 'has an invalid value',
        key: undefined,
        damage: (text) => text.replace('backups-off', 'other'),
      },
    ])(
      'does not touch a record that $flaw, which can be read once it is restored',
      async ({ key, damage }) => {
        const { raw, backend } = await createOldStorage(key);
        const text = String(await raw.read(STALLED_PATH));
        await raw.write(STALLED_PATH, damage(text));

        const store = await openRequestStore(backend);

        expect(String(await raw.read(STALLED_PATH))).toBe(damage(text));
        expect(await verifyRequests(backend)).toEqual({
          requests: REQUEST_COUNT - 1,
          problems: [expect.stringContaining(STALLED_PATH)],
        });

        // The restored record is still in format 4.
        await raw.write(STALLED_PATH, text);
        expect(await store.read(BACKUP_REQUESTS.stalled)).toBeDefined();
      },
    );
  });
}
