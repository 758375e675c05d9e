/** With a key, what somebody else writes into the data does not count. */
import { mkdir, readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { withSignatures } from '../../../src/storage/backends/signing.ts';
import { createHeartbeatStore } from '../../../src/storage/heartbeat-store.ts';
import { openRecordStores } from '../../../src/storage/record-store.ts';
import { openRequestStore, verifyRequests } from '../../../src/storage/request-store.ts';
import { openStorage } from '../../../src/storage/storage.ts';
import {
  appendToRequest,
  buildApprovedEvent,
  buildRequestedEvent,
  TRACKED_CLUSTER,
} from '../../fixtures/requests.ts';
import { createTempDir } from '../../support/temp-directory.ts';

const [A, B] = ['MO-AAAAAA', 'MO-BBBBBB'] as const;
const KEY = 'a'.repeat(32);

/** The data as Moveout opens them with its key; the one before has ended. */
async function opened(folder: string) {
  const { backend: unsigned, lease, close } = await openStorage(folder);
  const files = withSignatures(unsigned, KEY);
  onTestFinished(close);
  await lease.acquire({ onWaiting: () => undefined, onLost: () => undefined });
  const leftOut: string[] = [];
  const tell = ({ message }: Error) => leftOut.push(message);
  const [store, { trackedClusters: clusters }] = [
    await openRequestStore(files, tell),
    await openRecordStores(files, tell),
  ];
  return { files, store, clusters, leftOut, close };
}

/** Request A waits for its approval, and a cluster is kept. */
async function example() {
  const folder = await createTempDir();
  const { store, clusters, close } = await opened(folder);
  await store.open(A, buildRequestedEvent());
  await clusters.update(TRACKED_CLUSTER.id, () => TRACKED_CLUSTER);
  await close();
  return {
    folder,
    path: join(folder, 'active', `${A}.json`),
    kept: join(folder, 'clusters', `${TRACKED_CLUSTER.id}.json`),
  };
}

const VOTE = JSON.stringify(buildApprovedEvent());

it.each<[string, (text: string) => string]>([
  ['a vote is added', (text) => text.replace('],"cursor"', `,${VOTE}],"cursor"`)],
  ['it is unsigned', (text) => text.split('\n')[0] ?? ''],
  ['it is signed with another key', (text) => text.replace(/.{5}$/, 'AAAAA')],
])('a request does not count when %s, and verify names it', async (_, forge) => {
  const { folder, path } = await example();
  const text = await readFile(path, 'utf8');
  await writeFile(path, forge(text));
  expect(await readFile(path, 'utf8')).not.toBe(text);
  const { store, leftOut, files } = await opened(folder);
  expect(await store.listActive()).toEqual([]);
  expect(leftOut).toEqual([expect.stringMatching(/AAAAAA.*MOVEOUT_KEY_FILE/)]);
  await expect(appendToRequest(store, A, [buildApprovedEvent()])).rejects.toThrow('MOVEOUT_KEY_FILE');
  expect(await verifyRequests(files)).toEqual({ requests: 0, faults: leftOut });
});

it('a request in the place of another one does not count', async () => {
  const { folder, path } = await example();
  const text = await readFile(path, 'utf8');
  await writeFile(join(folder, 'active', `${B}.json`), text.replaceAll(A, B));
  const { store } = await opened(folder);
  expect((await store.listActive()).map(({ request }) => request.id)).toEqual([A]);
});

it('a request that is not signed does not count, whatever its file is called, and verify names it', async () => {
  const { folder, path } = await example();
  const [text = ''] = (await readFile(path, 'utf8')).split('\n');
  await mkdir(join(folder, 'archive'), { recursive: true });
  await writeFile(join(folder, 'archive', `9\n${B}.json`), text.replaceAll(A, B));
  const { store, files } = await opened(folder);
  await expect(store.read(B)).rejects.toThrow('MOVEOUT_KEY_FILE');
  expect((await verifyRequests(files)).faults).toHaveLength(1);
});

it('what is kept of a cluster does not count when somebody else has written it, and verify names it', async () => {
  const { folder, kept } = await example();
  const text = await readFile(kept, 'utf8');
  await writeFile(kept, text.replace('"payments"', '"cart"'));
  const { clusters, leftOut, files } = await opened(folder);
  expect(clusters.list()).toEqual([]);
  expect(leftOut).toEqual([expect.stringMatching(/CL-000000000001.*MOVEOUT_KEY_FILE/)]);
  expect((await verifyRequests(files)).faults).toEqual(leftOut);
});

it('a sign of life does not count when somebody else has written it', async () => {
  const folder = await createTempDir();
  const heartbeatStore = createHeartbeatStore((await opened(folder)).files);
  const [yesterday, now] = ['2026-11-02T10:00:00.000Z', '2026-11-03T10:00:00.000Z'];
  await heartbeatStore.write(yesterday);
  expect(await heartbeatStore.read()).toBe(yesterday);
  const path = join(folder, 'alive.json');
  await writeFile(path, (await readFile(path, 'utf8')).replace(yesterday, now));
  expect(await heartbeatStore.read()).toBeUndefined();
});
