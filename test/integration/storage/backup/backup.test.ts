/** A backup beside a running Moveout. Request A is canceled but still active, B is archived, and C is an unused ID. */
import { describe, expect, it } from 'vitest';
import type { RequestStore, StorageBackend } from '../../../../src/ports/storage.ts';
import { collectBackup } from '../../../../src/storage/backup/backup.ts';
import { restoreSnapshot } from '../../../../src/storage/backup/restore.ts';
import { RESTORE_MARKER } from '../../../../src/storage/format-version.ts';
import { openRequestStore } from '../../../../src/storage/request-store.ts';
import {
  appendToRequest,
  buildCanceledEvent,
  buildRequestedEvent,
} from '../../../support/domain/requests.ts';
import { createMemoryBackend } from '../../../support/storage/memory-backend.ts';

const A = 'MO-AAAAAA';
const B = 'MO-BBBBBB';
const C = 'MO-CCCCCC';

type Change = (store: RequestStore, disk: StorageBackend) => Promise<unknown>;

const reopenB: Change = (store) => appendToRequest(store, B, [buildCanceledEvent()]);

/** Makes a backup, and the change before the first read or listing that `isDue` picks. Then restores it elsewhere. */
async function backUpDuring(change: Change, isDue: (path: string, callIndex: number) => boolean) {
  const disk = createMemoryBackend();
  const store = await openRequestStore(disk);
  for (const id of [A, B]) {
    await store.open(id, buildRequestedEvent());
    await appendToRequest(store, id, [buildCanceledEvent()]);
  }
  await store.archive(B);

  let callCount = 0;
  let hasChanged = false;
  async function changeIfDue(path: string): Promise<string> {
    if (!hasChanged && isDue(path, callCount++)) {
      hasChanged = true;
      await change(store, disk);
    }
    return path;
  }
  const { snapshot } = await collectBackup(
    {
      ...disk,
      read: (path) => changeIfDue(path).then(disk.read),
      list: (path) => changeIfDue(path).then(disk.list),
    },
    undefined,
  );

  const copy = createMemoryBackend();
  await restoreSnapshot(copy, snapshot, async () => undefined);
  return { snapshot, restored: await openRequestStore(copy), hasChanged };
}

describe('a backup', () => {
  it.each<{ event: string; change: Change }>([
    { event: 'archived', change: (store) => store.archive(A) },
    { event: 'reopened', change: reopenB },
    {
      event: 'submitted',
      async change(store, disk) {
        await disk.write(`sealed/${C}`, 'secret');
        await store.open(C, buildRequestedEvent());
      },
    },
  ])('loses no request or secret, at whichever moment a request is $event', async ({ change }) => {
    for (let moment = 0; ; moment++) {
      const { snapshot, restored, hasChanged } = await backUpDuring(change, (_, index) => index === moment);
      if (!hasChanged) break;

      expect((await restored.listEnded(9)).map(({ id }) => id).sort()).toEqual([A, B]);
      if (snapshot.has(`active/${C}.json`)) expect(snapshot.has(`sealed/${C}`)).toBe(true);
    }
    expect.hasAssertions();
  });

  it('has the new event of a request that is reopened while the archive is read', async () => {
    const { restored } = await backUpDuring(reopenB, (path) => path.startsWith('archive/'));

    expect((await restored.read(B))?.events).toHaveLength(3);
  });

  it('fails if a restore begins meanwhile', async () => {
    const beginRestore: Change = (_, disk) => disk.write('version', RESTORE_MARKER);

    await expect(backUpDuring(beginRestore, (path) => path === 'archive')).rejects.toThrow(
      'has not finished',
    );
  });

  it("has only files that are named like Moveout's, although a database accepts any path", async () => {
    const disk = createMemoryBackend();
    const foreignPaths = [
      'alive.json',
      'lease-1',
      'active/notes.txt',
      `active/._${A}.json`,
      'sealed/moveout.env',
      `active/../../${A}.json`,
    ];
    for (const path of ['version', `sealed/${A}`, ...foreignPaths]) await disk.write(path, '6');

    const { snapshot } = await collectBackup(disk, undefined);

    expect([...snapshot.keys()]).toEqual([`sealed/${A}`, 'version']);
  });
});
