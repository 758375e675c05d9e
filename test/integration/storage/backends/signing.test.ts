/** With a key configured, records that anyone else wrote are rejected. */
import { mkdir, readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { withSignatures } from '../../../../src/storage/backends/signing.ts';
import { createHeartbeatStore } from '../../../../src/storage/heartbeat-store.ts';
import { openRecordStores } from '../../../../src/storage/record-store.ts';
import { openRequestStore, verifyRequests } from '../../../../src/storage/request-store.ts';
import { openStorage } from '../../../../src/storage/storage.ts';
import {
  appendToRequest,
  buildApprovedEvent,
  buildRequestedEvent,
  TRACKED_CLUSTER,
} from '../../../fixtures/requests.ts';
import { createTempDir } from '../../../support/temp-directory.ts';

const [A, B] = ['MO-AAAAAA', 'MO-BBBBBB'] as const;
const KEY = 'a'.repeat(32);

/** Opens the storage as the leader, with the key. The previous leader must have closed it. */
async function openSignedStorage(folder: string) {
  const { backend: unsigned, lease, close } = await openStorage(folder);
  const backend = withSignatures(unsigned, KEY);
  onTestFinished(close);
  await lease.acquire({ onWaiting: () => undefined, onLost: () => undefined });
  const damageMessages: string[] = [];
  const onDamaged = ({ message }: Error) => damageMessages.push(message);
  const [store, { trackedClusters: clusters }] = [
    await openRequestStore(backend, onDamaged),
    await openRecordStores(backend, onDamaged),
  ];
  return { backend, store, clusters, damageMessages, close };
}

/** Creates storage with one pending request, A, and one tracked cluster. */
async function createExampleStorage() {
  const folder = await createTempDir();
  const { store, clusters, close } = await openSignedStorage(folder);
  await store.open(A, buildRequestedEvent());
  await clusters.update(TRACKED_CLUSTER.id, () => TRACKED_CLUSTER);
  await close();
  return {
    folder,
    path: join(folder, 'active', `${A}.json`),
    clusterPath: join(folder, 'clusters', `${TRACKED_CLUSTER.id}.json`),
  };
}

const APPROVAL_JSON = JSON.stringify(buildApprovedEvent());

it.each<[string, (text: string) => string]>([
  ['an approval is added', (text) => text.replace('],"cursor"', `,${APPROVAL_JSON}],"cursor"`)],
  ['it is unsigned', (text) => text.split('\n')[0] ?? ''],
  ['it is signed with another key', (text) => text.replace(/.{5}$/, 'AAAAA')],
])('rejects and reports a request when %s', async (_, forge) => {
  const { folder, path } = await createExampleStorage();
  const text = await readFile(path, 'utf8');
  await writeFile(path, forge(text));
  expect(await readFile(path, 'utf8')).not.toBe(text);
  const { store, damageMessages, backend } = await openSignedStorage(folder);
  expect(await store.listActive()).toEqual([]);
  expect(damageMessages).toEqual([expect.stringMatching(/AAAAAA.*MOVEOUT_KEY_FILE/)]);
  await expect(appendToRequest(store, A, [buildApprovedEvent()])).rejects.toThrow('MOVEOUT_KEY_FILE');
  expect(await verifyRequests(backend)).toEqual({ requests: 0, problems: damageMessages });
});

it('rejects a signed request that was copied to another ID', async () => {
  const { folder, path } = await createExampleStorage();
  const text = await readFile(path, 'utf8');
  await writeFile(join(folder, 'active', `${B}.json`), text.replaceAll(A, B));
  const { store } = await openSignedStorage(folder);
  expect((await store.listActive()).map(({ id }) => id)).toEqual([A]);
});

it('rejects and reports an unsigned request with a line break in its file name', async () => {
  const { folder, path } = await createExampleStorage();
  const [text = ''] = (await readFile(path, 'utf8')).split('\n');
  await mkdir(join(folder, 'archive'), { recursive: true });
  await writeFile(join(folder, 'archive', `9\n${B}.json`), text.replaceAll(A, B));
  const { store, backend } = await openSignedStorage(folder);
  await expect(store.read(B)).rejects.toThrow('MOVEOUT_KEY_FILE');
  expect((await verifyRequests(backend)).problems).toHaveLength(1);
});

it('rejects and reports a tracked cluster that was tampered with', async () => {
  const { folder, clusterPath } = await createExampleStorage();
  const text = await readFile(clusterPath, 'utf8');
  await writeFile(clusterPath, text.replace('"payments"', '"cart"'));
  const { clusters, damageMessages, backend } = await openSignedStorage(folder);
  expect(clusters.list()).toEqual([]);
  expect(damageMessages).toEqual([expect.stringMatching(/CL-000000000001.*MOVEOUT_KEY_FILE/)]);
  expect((await verifyRequests(backend)).problems).toEqual(damageMessages);
});

it('ignores a heartbeat that was tampered with', async () => {
  const folder = await createTempDir();
  const heartbeatStore = createHeartbeatStore((await openSignedStorage(folder)).backend);
  const [yesterday, now] = ['2026-11-02T10:00:00.000Z', '2026-11-03T10:00:00.000Z'];
  await heartbeatStore.write(yesterday);
  expect(await heartbeatStore.read()).toBe(yesterday);
  const path = join(folder, 'alive.json');
  await writeFile(path, (await readFile(path, 'utf8')).replace(yesterday, now));
  expect(await heartbeatStore.read()).toBeUndefined();
});
