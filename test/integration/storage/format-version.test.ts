/** Moveout has one data format, and never interprets data in another one. */
import { describe, expect, it } from 'vitest';
import type { StorageBackend } from '../../../src/ports/storage.ts';
import { signAllRecords, withSignatures } from '../../../src/storage/backends/signing.ts';
import { openRecordStores } from '../../../src/storage/record-store.ts';
import { openRequestStore, verifyRequests } from '../../../src/storage/request-store.ts';
import { buildRequestedEvent, TRACKED_CLUSTER } from '../../fixtures/requests.ts';
import { createMemoryBackend } from '../../support/memory-backend.ts';

const KEY = 'a'.repeat(32);
const ID = 'MO-AAAAAA';
const REQUEST_PATH = `active/${ID}.json`;

async function createData(): Promise<StorageBackend> {
  const backend = createMemoryBackend();
  await (await openRequestStore(backend)).open(ID, buildRequestedEvent());
  const { trackedClusters, ocpRecords } = await openRecordStores(backend);
  await trackedClusters.update(TRACKED_CLUSTER.id, () => TRACKED_CLUSTER);
  await ocpRecords.update('OCP-sh', () => ({ id: 'OCP-sh', rejectedCredentials: {} }));
  return backend;
}

async function editFile(backend: StorageBackend, path: string, search: string, replacement: string) {
  const text = String(await backend.read(path));
  expect(text).toContain(search);
  await backend.write(path, text.replace(search, replacement));
}

function recordWrites(backend: StorageBackend) {
  const writtenPaths: string[] = [];
  const write: StorageBackend['write'] = (path, content) => {
    writtenPaths.push(path);
    return backend.write(path, content);
  };
  return { backend: { ...backend, write }, writtenPaths };
}

describe('the version file', () => {
  it('is written once, before the first record', async () => {
    const { backend, writtenPaths } = recordWrites(createMemoryBackend());

    await (await openRequestStore(backend)).open(ID, buildRequestedEvent());
    await openRequestStore(backend);

    expect(writtenPaths).toEqual(['version', REQUEST_PATH]);
    expect(String(await backend.read('version'))).toBe('3');
  });

  it.each([
    ['1', 'an earlier version'],
    ['2', 'an earlier version'],
    ['2\n', 'an earlier version'],
    ['4', 'a newer version'],
  ])('stops both the leader and verifyRequests if it names format %j', async (version, expected) => {
    const data = await createData();
    await data.write('version', version);
    const { backend, writtenPaths } = recordWrites(data);

    await expect(openRequestStore(backend)).rejects.toThrow(expected);
    await expect(verifyRequests(backend)).rejects.toThrow(expected);
    expect(writtenPaths).toEqual([]);
  });
});

describe.each([REQUEST_PATH, `clusters/${TRACKED_CLUSTER.id}.json`, 'ocps/OCP-sh.json'])('%s', (path) => {
  it.each([
    ['1', ''],
    ['2', '"format":2,'],
    ['4', '"format":4,'],
  ])('is reported as damaged if it was restored in format %s', async (_, field) => {
    const backend = await createData();

    await editFile(backend, path, '"format":3,', field);

    expect((await verifyRequests(backend)).problems).toEqual([
      expect.stringMatching(`${path} cannot be used .*another version of Moveout`),
    ]);
  });

  it('has a signature that covers its format', async () => {
    const backend = await createData();
    await editFile(backend, path, '"format":3,', '"format":2,');
    await signAllRecords(backend, KEY);

    await editFile(backend, path, '"format":2,', '"format":3,');

    expect((await verifyRequests(withSignatures(backend, KEY))).problems).toEqual([
      expect.stringMatching(`${path}.*MOVEOUT_KEY_FILE`),
    ]);
  });
});
