/** What a restore discards. In the backup, request A awaits approval, B is canceled, and C is an unused ID. */
import { beforeEach, describe, expect, it } from 'vitest';
import { StorageError } from '../../../../src/ports/errors.ts';
import type { RequestStore, StorageBackend } from '../../../../src/ports/storage.ts';
import { findDataLoss } from '../../../../src/storage/backup/data-loss.ts';
import { restoreSnapshot } from '../../../../src/storage/backup/restore.ts';
import { type Snapshot, takeSnapshot } from '../../../../src/storage/backup/snapshot.ts';
import { readVersion } from '../../../../src/storage/format-version.ts';
import { signAllRecords } from '../../../../src/storage/record-signer.ts';
import { openRequestStore } from '../../../../src/storage/request-store.ts';
import {
  appendToRequest,
  buildApprovedEvent,
  buildCanceledEvent,
  buildRequestedEvent,
} from '../../../support/domain/requests.ts';
import { createMemoryBackend } from '../../../support/storage/memory-backend.ts';

const A = 'MO-AAAAAA';
const B = 'MO-BBBBBB';
const C = 'MO-CCCCCC';

let disk: StorageBackend;
let store: RequestStore;
let backup: Snapshot;

const open = (id: string, name: string) => store.open(id, buildRequestedEvent({ name }));
const approve = (id: string) => appendToRequest(store, id, [buildApprovedEvent()]);
const cancel = (id: string) => appendToRequest(store, id, [buildCanceledEvent()]);
const restore = (backend = disk) => restoreSnapshot(backend, backup, async () => undefined);
const findLoss = async (restored = backup) => findDataLoss(await takeSnapshot(disk), restored);

beforeEach(async () => {
  disk = createMemoryBackend();
  store = await openRequestStore(disk);
  await open(A, 'payments');
  await open(B, 'orders');
  await cancel(B);
  backup = await takeSnapshot(disk);
});

describe('a restore', () => {
  it('replaces a record that has changed since the backup', async () => {
    await approve(A);

    await restore();

    expect(await takeSnapshot(disk)).toEqual(backup);
  });

  it('leaves the data marked as half restored if it is interrupted', async () => {
    const remove = () => Promise.reject(new StorageError('The disk has failed.'));

    await expect(restore({ ...disk, remove })).rejects.toThrow('unfinished');

    expect(await readVersion(disk)).toEqual({ kind: 'restoring' });
  });
});

describe('the loss from a restore', () => {
  it.each<{ change: string; apply(): Promise<unknown> }>([
    { change: 'a new Slack cursor', apply: () => store.saveCursor(A, { postedSeq: 1 }) },
    { change: 'new signatures', apply: () => signAllRecords(disk, 'key') },
    { change: 'a move to the archive', apply: () => store.archive(B) },
  ])('is empty after $change', async ({ apply }) => {
    await apply();

    expect(await findLoss()).toEqual({ requests: [], unreadableCount: 0 });
  });

  it('has a request with a later event, and a later request that is already archived', async () => {
    await approve(A);
    await open(C, 'cards');
    await cancel(C);
    await store.archive(C);

    expect((await findLoss()).requests).toMatchObject([
      { id: A, clusters: ['payments:1001'], isSettled: false },
      { id: C, clusters: ['cards:1001'], isSettled: true },
    ]);
  });

  it('omits a request of which the backup has more events, until their events differ', async () => {
    await approve(A);
    const laterBackup = await takeSnapshot(disk);
    await restore();
    expect((await findLoss(laterBackup)).requests).toEqual([]);

    await cancel(A);
    expect((await findLoss(laterBackup)).requests).toMatchObject([{ id: A }]);
  });

  it('has only the newer copy of a request that is both active and archived', async () => {
    await open(C, 'cards');
    await cancel(C);
    await store.archive(C);
    await cancel(C);

    expect((await findLoss()).requests).toMatchObject([{ id: C, seq: 3 }]);
  });

  it('has a request whose copy in the backup is damaged', async () => {
    const damagedBackup = new Map(backup).set(`active/${A}.json`, Buffer.from('{'));

    expect(await findLoss(damagedBackup)).toMatchObject({ requests: [{ id: A }], unreadableCount: 0 });
  });

  it('counts a damaged record, and still has the requests after it', async () => {
    await open(C, 'cards');
    await disk.write(`active/${A}.json`, '{');

    expect(await findLoss()).toMatchObject({ requests: [{ id: C }], unreadableCount: 1 });
  });
});
