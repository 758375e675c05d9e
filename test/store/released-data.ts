/** The data folders that released versions have written, and what a Moveout finds in them. */
import { readdirSync } from 'node:fs';
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import type { Files } from '../../src/store/files.ts';
import { openRecords } from '../../src/store/records.ts';
import { openRequests } from '../../src/store/requests.ts';
import { openVault } from '../../src/store/seal-secrets.ts';
import { signsOfLife } from '../../src/store/signs-of-life.ts';
import { stand } from '../support/run-world.ts';

export const RELEASED = join(import.meta.dirname, 'released');

/** Copies the data of a release, so that the fixture stays as that release wrote it. */
export async function copyReleasedData(version: string, files: Files): Promise<Files> {
  const folder = join(RELEASED, version);
  for (const entry of readdirSync(folder, { recursive: true, withFileTypes: true }))
    if (entry.isFile()) {
      const path = join(entry.parentPath, entry.name);
      await files.write(path.slice(folder.length + 1), await readFile(path));
    }
  return files;
}

/** All of it, as plain JSON. */
export async function contentOf(files: Files): Promise<unknown> {
  const faults: string[] = [];
  const leftOut = ({ message }: Error) => faults.push(message);
  const store = await openRequests(files, leftOut);
  const { clusters, ocpRecords } = await openRecords(files, leftOut);
  const vault = openVault(files, 'xoxb-test');
  const stored = [...(await store.active()), ...(await store.ended(99))];
  const ids = [...new Set(stored.map(({ request }) => request.id))].sort();
  const requests = ids.map(async (id) => {
    const request = (await store.read(id))?.request;
    return { id, stand: request && stand(request), spec: request?.spec, cursor: await store.cursor(id) };
  });
  const secrets = (await vault.sealed()).map(async (id) => [id, await vault.unseal(id)] as const);
  const content = {
    faults,
    requests: await Promise.all(requests),
    clusters: clusters.all(),
    ocps: ocpRecords.all(),
    secrets: Object.fromEntries(await Promise.all(secrets)),
    alive: await signsOfLife(files).last(),
  };
  return JSON.parse(JSON.stringify(content));
}
