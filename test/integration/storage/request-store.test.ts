/** The request store under crashes, disk errors and manual edits. */
import { copyFile, readdir, readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import type { MigrationRequest } from '../../../src/domain/request/request.ts';
import { StorageError, WriteOutcomeUnknownError } from '../../../src/ports/errors.ts';
import { withWriteVerification } from '../../../src/storage/backends/backend.ts';
import { createFilesystemBackend } from '../../../src/storage/backends/filesystem.ts';
import { openRecordStores } from '../../../src/storage/record-store.ts';
import { openRequestStore, verifyRequests } from '../../../src/storage/request-store.ts';
import {
  appendToRequest,
  buildApprovedEvent,
  buildCanceledEvent,
  buildRequestedEvent,
} from '../../fixtures/requests.ts';
import { alterResponse, createFaultInjector, type InjectedFault } from '../../support/fault-injector.ts';
import { createTempDir } from '../../support/temp-directory.ts';

const [A, B, C] = ['MO-AAAAAA', 'MO-BBBBBB', 'MO-CCCCCC'] as const;
const DISK_FULL: InjectedFault = { kind: 'throws', error: new StorageError('The disk is full.') };
const DISK_UNAVAILABLE = { kind: 'throws', error: new StorageError('The disk does not answer.') } as const;
/** These simulate a disk that fails just after, or just before, the file is renamed into place. */
const [UNKNOWN_BUT_WRITTEN, UNKNOWN_AND_NOT_WRITTEN] = [
  alterResponse(() => {
    throw new WriteOutcomeUnknownError(DISK_UNAVAILABLE.error);
  }),
  { kind: 'throws', error: new WriteOutcomeUnknownError(DISK_UNAVAILABLE.error) },
] as const;

async function createEmptyStorage() {
  const folder = await createTempDir();
  const faults = createFaultInjector();
  const diskBackend = createFilesystemBackend(folder, () => true);
  return { folder, backend: withWriteVerification(faults.wrap('backend', diskBackend)), faults };
}

/** Creates storage in which request A is active and request B is archived. */
async function createExampleStorage() {
  const { folder, ...storage } = await createEmptyStorage();
  const store = await openRequestStore(storage.backend);
  await store.open(A, buildRequestedEvent());
  await appendToRequest(store, A, [buildApprovedEvent()]);
  await store.open(B, buildRequestedEvent({ name: 'cl2' }));
  await appendToRequest(store, B, [buildCanceledEvent()]);
  await store.archive(B);
  const [archived = ''] = await readdir(join(folder, 'archive'));
  return {
    folder,
    ...storage,
    active: join(folder, 'active', `${A}.json`),
    archived: join(folder, 'archive', archived),
  };
}

describe('the request store', () => {
  it('notices when the file of a request that it has read is changed, damaged or removed', async () => {
    const { backend, active } = await createExampleStorage();
    const store = await openRequestStore(backend);
    expect((await store.loadCursor(A)).postedSeq).toBe(0);
    await writeFile(active, (await readFile(active, 'utf8')).replace('"postedSeq":0', '"postedSeq":1'));
    expect((await store.loadCursor(A)).postedSeq).toBe(1);
    await writeFile(active, 'torn');
    await expect(store.read(A)).rejects.toThrow('not valid JSON');
    await backend.remove(`active/${A}.json`);
    expect(await store.read(A)).toBeUndefined();
  });

  it('writes no event or cursor that it could not read again', async () => {
    const { backend, active } = await createExampleStorage();
    const store = await openRequestStore(backend);
    const before = await readFile(active, 'utf8');
    await expect(appendToRequest(store, A, [{ ...buildCanceledEvent(), at: 'soon' }])).rejects.toThrow();
    await expect(appendToRequest(store, A, [buildRequestedEvent()])).rejects.toThrow();
    await expect(store.saveCursor(A, { postedSeq: Number.NaN })).rejects.toThrow();
    expect(await readFile(active, 'utf8')).toBe(before);
  });

  it('stores each request in its own file, and reads it after a restart', async () => {
    const { backend, active } = await createExampleStorage();
    expect(JSON.parse(await readFile(active, 'utf8'))).toMatchObject({ id: A, cursor: { postedSeq: 0 } });
    const store = await openRequestStore(backend);
    expect(await store.read(A)).toMatchObject({
      request: { seq: 2, approvals: [{}] },
      events: [{ type: 'requested' }, { type: 'approved' }],
    });
    expect((await store.read(B))?.request).toMatchObject({ closed: { outcome: 'canceled' } });
    expect((await store.listEnded(1, 'CL2')).map(({ id }) => id)).toEqual([B]);
  });

  it('leaves a request unchanged and locks no cluster when a write fails', async () => {
    const { backend, faults } = await createExampleStorage();
    const store = await openRequestStore(backend);
    faults.inject('backend.write', DISK_FULL, 3);
    await expect(appendToRequest(store, A, [buildCanceledEvent()])).rejects.toThrow('full');
    await expect(store.saveCursor(A, { postedSeq: 1 })).rejects.toThrow('full');
    await expect(store.open(C, buildRequestedEvent({ name: 'cl3' }))).rejects.toThrow('full');
    expect([(await store.read(A))?.request.seq, await store.loadCursor(A)]).toEqual([2, { postedSeq: 0 }]);
    expect(await appendToRequest(store, A, [buildCanceledEvent()])).toHaveProperty('appended');
    expect(await store.open(B.replace('B', 'D'), buildRequestedEvent({ name: 'cl3' }))).toHaveProperty(
      'opened',
    );
  });

  it('resolves a write with an unknown outcome by reading the file back', async () => {
    const { backend, faults } = await createExampleStorage();
    const store = await openRequestStore(backend);
    faults.inject('backend.write', UNKNOWN_BUT_WRITTEN, 2);
    expect(await appendToRequest(store, A, [buildCanceledEvent()])).toHaveProperty('appended');
    expect(await store.open(C, buildRequestedEvent({ name: 'cl3' }))).toHaveProperty('opened');
    faults.inject('backend.write', UNKNOWN_AND_NOT_WRITTEN);
    await expect(appendToRequest(store, C, [buildCanceledEvent()])).rejects.toThrow('does not answer');
    expect((await store.read(C))?.request.seq).toBe(1);
  });

  it.each([
    ['was', UNKNOWN_BUT_WRITTEN, 3],
    ['was not', UNKNOWN_AND_NOT_WRITTEN, 2],
  ])('reports an unknown outcome until a read shows that the event %s written', async (_, fault, seq) => {
    const { backend, faults } = await createExampleStorage();
    const store = await openRequestStore(backend);
    const request = (await store.read(A))?.request as MigrationRequest;
    // The read before the write succeeds, and the next two fail.
    faults.inject('backend.read', {
      kind: 'preceded',
      action: async () => faults.inject('backend.read', DISK_UNAVAILABLE, 2),
    });
    faults.inject('backend.write', fault);
    await expect(store.append(request, [buildCanceledEvent()])).rejects.toBeInstanceOf(
      WriteOutcomeUnknownError,
    );
    await expect(store.read(A)).rejects.toBeInstanceOf(WriteOutcomeUnknownError);
    expect((await store.read(A))?.request.seq).toBe(seq);
  });

  it('reports a conflict for a different request with the same number of events', async () => {
    const { backend } = await createExampleStorage();
    const store = await openRequestStore(backend);
    const request = (await store.read(A))?.request as MigrationRequest;
    const other = { ...request, spec: { ...request.spec, reason: 'Another one' } };
    expect(await store.append(other, [buildCanceledEvent()])).toHaveProperty('conflict');
    expect(await store.append(request, [buildCanceledEvent()])).toHaveProperty('appended');
  });

  it('ignores the active file of an archived request, left by a crash or a restore', async () => {
    const { backend, active } = await createExampleStorage();
    const copy = await readFile(active);
    const store = await openRequestStore(backend);
    await appendToRequest(store, A, [buildCanceledEvent()]);
    await store.archive(A);
    await writeFile(active, copy);
    const reopened = await openRequestStore(backend);
    expect(await reopened.listActive()).toEqual([]);
    expect((await reopened.read(A))?.request).toMatchObject({ closed: { outcome: 'canceled' } });
  });
});

describe('a damaged request', () => {
  it.each<[string, (text: string) => string, string]>([
    ['is truncated', (text) => text.slice(0, -20), 'not valid JSON). Restore it from a backup'],
    ['is null', () => 'null', 'cannot be used'],
    ['is unrelated JSON', () => '{"name":"foreign"}', 'cannot be used'],
    ['has the ID of another request', (text) => text.replace(/MO-\w+/, C), `it contains the record ${C}`],
    ['has an unknown event', (text) => text.replace(/"type":"\w+"/, '"type":"of tomorrow"'), 'events[0]'],
    [
      'has events in an invalid order',
      (text) =>
        text.replace(
          '"events":[',
          '"events":[{"type":"reminded","at":"2026-11-02T10:00:00.000Z","actor":"U0ADA"},',
        ),
      'the first event is not',
    ],
  ])(
    'is skipped and reported, without affecting other requests, if it %s',
    async (_case, damage, expectedMessage) => {
      const { backend, active, archived } = await createExampleStorage();
      expect(await verifyRequests(backend)).toEqual({ requests: 2, problems: [] });
      const store = await openRequestStore(backend);
      await store.open(C, buildRequestedEvent({ name: 'cl3' }));
      await appendToRequest(store, C, [buildCanceledEvent()]);
      for (const path of [active, archived]) await writeFile(path, damage(await readFile(path, 'utf8')));
      const damageMessages: string[] = [];
      const reopened = await openRequestStore(backend, ({ message }) => damageMessages.push(message));
      expect((await reopened.listActive()).map(({ id }) => id)).toEqual([C]);
      expect(damageMessages).toEqual([expect.stringContaining(expectedMessage)]);
      expect(damageMessages[0]).toContain(active);
      expect((await reopened.listEnded(9)).map(({ id }) => id)).toEqual([C]);
      const { requests, problems } = await verifyRequests(backend);
      expect([requests, ...problems]).toEqual([
        1,
        damageMessages[0],
        expect.stringContaining(expectedMessage),
      ]);
      expect(problems[1]).toContain(archived);
    },
  );

  it('keeps its ID reserved, its clusters locked and its file unchanged', async () => {
    const { backend, active } = await createExampleStorage();
    await writeFile(active, 'torn');
    const store = await openRequestStore(backend);
    await expect(store.read(A)).rejects.toThrow('not valid JSON');
    await expect(store.open(A, buildRequestedEvent())).rejects.toThrow('not valid JSON');
    await expect(store.open(C, buildRequestedEvent())).rejects.toBeInstanceOf(StorageError);
    expect(await readFile(active, 'utf8')).toBe('torn');
  });

  it('in the archive is replaced by an active file that a crash left behind', async () => {
    const { backend, folder, archived } = await createExampleStorage();
    await copyFile(archived, join(folder, 'active', `${B}.json`));
    await writeFile(archived, 'torn');
    const store = await openRequestStore(backend);
    await store.archive(B);
    expect((await verifyRequests(backend)).problems).toEqual([]);
  });
});

it('lists ended requests newest first, up to the limit', async () => {
  const { backend } = await createEmptyStorage();
  const store = await openRequestStore(backend);
  for (const [id, minute] of Object.entries({ [A]: '03', [B]: '02', [C]: '01' })) {
    await store.open(id, buildRequestedEvent({ name: id.toLowerCase() }));
    await appendToRequest(store, id, [{ ...buildCanceledEvent(), at: `2026-11-02T11:${minute}:00.000Z` }]);
    if (id !== C) await store.archive(id);
  }
  expect((await store.listEnded(2)).map(({ id }) => id)).toEqual([A, B]);
  expect((await store.listEnded(9)).map(({ id }) => id)).toEqual([A, B, C]);
});

it('keeps an active file with more events than the archived copy that a crash left behind', async () => {
  const { backend, folder, archived } = await createExampleStorage();
  const stale = await readFile(archived);
  const { at, actor } = buildCanceledEvent();
  await appendToRequest(await openRequestStore(backend), B, [
    { type: 'follow-up-decided', action: 'complete-import', clusters: ['cl2:1001'], detail: 'sh', at, actor },
  ]);
  await copyFile(archived, join(folder, 'active', `${B}.json`));
  await writeFile(archived, stale);
  const store = await openRequestStore(backend);
  const listLastActions = async () =>
    (await store.listEnded(9)).map((request) => request.decisions.at(-1)?.action);
  expect(await listLastActions()).toEqual(['complete-import']);
  await store.archive(B);
  expect(await listLastActions()).toEqual(['complete-import']);
});

it('admits that it skipped a damaged active file', async () => {
  const { backend, active } = await createExampleStorage();
  const hasSkipped = async () => {
    const store = await openRequestStore(backend);
    await store.listActive();
    return store.hasSkippedActive();
  };
  expect(await hasSkipped()).toBe(false);
  await writeFile(active, '{');
  expect(await hasSkipped()).toBe(true);
});

it('admits that it skipped the damaged record of a cluster', async () => {
  const { backend } = await createExampleStorage();
  await backend.write('clusters/CL-000000000001.json', '{');
  const { trackedClusters, ocpRecords } = await openRecordStores(backend);
  expect([trackedClusters.hasSkippedRecords(), ocpRecords.hasSkippedRecords()]).toEqual([true, false]);
});
