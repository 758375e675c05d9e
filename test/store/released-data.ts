/** The data folders that released versions have written, and what a Moveout finds in them. */
import { readdirSync } from 'node:fs';
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import type { StorageBackend } from '../../src/store/files.ts';
import { openRecordStores } from '../../src/store/records.ts';
import { openRequestStore } from '../../src/store/requests.ts';
import { createSecretStore } from '../../src/store/seal-secrets.ts';
import { createHeartbeatStore } from '../../src/store/signs-of-life.ts';
import { summarizeState } from '../support/run-world.ts';

export const RELEASE_FIXTURES_DIR = join(import.meta.dirname, 'released');

/** Copies the data of a release, so that the fixture stays as that release wrote it. */
export async function copyReleasedData(version: string, files: StorageBackend): Promise<StorageBackend> {
  const folder = join(RELEASE_FIXTURES_DIR, version);
  for (const entry of readdirSync(folder, { recursive: true, withFileTypes: true }))
    if (entry.isFile()) {
      const path = join(entry.parentPath, entry.name);
      await files.write(path.slice(folder.length + 1), await readFile(path));
    }
  return files;
}

/** All of it, as plain JSON. */
export async function loadStorageSnapshot(files: StorageBackend): Promise<unknown> {
  const faults: string[] = [];
  const leftOut = ({ message }: Error) => faults.push(message);
  const store = await openRequestStore(files, leftOut);
  const { trackedClusters: clusters, ocpRecords } = await openRecordStores(files, leftOut);
  const secretStore = createSecretStore(files, 'xoxb-test');
  const stored = [...(await store.listActive()), ...(await store.listEnded(99))];
  const ids = [...new Set(stored.map(({ request }) => request.id))].sort();
  const requests = ids.map(async (id) => {
    const request = (await store.read(id))?.request;
    return {
      id,
      stand: request && summarizeState(request),
      spec: request?.spec,
      cursor: await store.loadCursor(id),
    };
  });
  const secrets = (await secretStore.listIds()).map(async (id) => [id, await secretStore.get(id)] as const);
  const content = {
    faults,
    requests: await Promise.all(requests),
    clusters: clusters.list(),
    ocps: ocpRecords.list(),
    secrets: Object.fromEntries(await Promise.all(secrets)),
    alive: await createHeartbeatStore(files).read(),
  };
  return JSON.parse(JSON.stringify(content));
}
