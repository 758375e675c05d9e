/** The files of the store: what a crash, a disk that refuses and a hand in the folder do to them. */
import { copyFile, readdir, readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import type { MigrationRequest } from '../../../src/domain/request/request.ts';
import { StorageError, WriteOutcomeUnknownError } from '../../../src/ports/errors.ts';
import { withWriteVerification } from '../../../src/storage/backends/backend.ts';
import { createFilesystemBackend } from '../../../src/storage/backends/filesystem.ts';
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
const full: InjectedFault = { kind: 'throws', error: new StorageError('The disk is full.') };
const silent = { kind: 'throws', error: new StorageError('The disk does not answer.') } as const;
/** As when the disk fails right after a file was put in its place, or right before. */
const [made, notMade] = [
  alterResponse(() => {
    throw new WriteOutcomeUnknownError(silent.error);
  }),
  { kind: 'throws', error: new WriteOutcomeUnknownError(silent.error) },
] as const;

async function emptyFolder() {
  const folder = await createTempDir();
  const faults = createFaultInjector();
  const plain = createFilesystemBackend(folder, () => true);
  return { folder, files: withWriteVerification(faults.wrap('files', plain)), faults };
}

/** Request A is open, and B archived. */
async function example() {
  const { folder, ...others } = await emptyFolder();
  const store = await openRequestStore(others.files);
  await store.open(A, buildRequestedEvent());
  await appendToRequest(store, A, [buildApprovedEvent()]);
  await store.open(B, buildRequestedEvent({ name: 'cl2' }));
  await appendToRequest(store, B, [buildCanceledEvent()]);
  await store.archive(B);
  const [archived = ''] = await readdir(join(folder, 'archive'));
  return {
    folder,
    ...others,
    active: join(folder, 'active', `${A}.json`),
    archived: join(folder, 'archive', archived),
  };
}

describe('a request', () => {
  it('is a file of its own, and all there after a restart', async () => {
    const { files, active } = await example();
    expect(JSON.parse(await readFile(active, 'utf8'))).toMatchObject({ id: A, cursor: { postedSeq: 0 } });
    const store = await openRequestStore(files);
    expect(await store.read(A)).toMatchObject({
      request: { seq: 2, approvals: [{}] },
      events: [{ type: 'requested' }, { type: 'approved' }],
    });
    expect((await store.read(B))?.request).toMatchObject({ closed: { outcome: 'canceled' } });
    expect((await store.listEnded(1, 'CL2')).map(({ request }) => request.id)).toEqual([B]);
  });

  it('is as it was when the disk refuses, and its cluster is free when it was never opened', async () => {
    const { files, faults } = await example();
    const store = await openRequestStore(files);
    faults.inject('files.write', full, 3);
    await expect(appendToRequest(store, A, [buildCanceledEvent()])).rejects.toThrow('full');
    await expect(store.saveCursor(A, { postedSeq: 1 })).rejects.toThrow('full');
    await expect(store.open(C, buildRequestedEvent({ name: 'cl3' }))).rejects.toThrow('full');
    expect([(await store.read(A))?.request.seq, await store.loadCursor(A)]).toEqual([2, { postedSeq: 0 }]);
    expect(await appendToRequest(store, A, [buildCanceledEvent()])).toHaveProperty('appended');
    expect(await store.open(B.replace('B', 'D'), buildRequestedEvent({ name: 'cl3' }))).toHaveProperty(
      'opened',
    );
  });

  it('has what was written, though the answer never came', async () => {
    const { files, faults } = await example();
    const store = await openRequestStore(files);
    faults.inject('files.write', made, 2);
    expect(await appendToRequest(store, A, [buildCanceledEvent()])).toHaveProperty('appended');
    expect(await store.open(C, buildRequestedEvent({ name: 'cl3' }))).toHaveProperty('opened');
    faults.inject('files.write', notMade);
    await expect(appendToRequest(store, C, [buildCanceledEvent()])).rejects.toThrow('does not answer');
    expect((await store.read(C))?.request.seq).toBe(1);
  });

  it.each([
    ['was', made, 3],
    ['was not', notMade, 2],
  ])('is not known while it cannot be read, and then what %s written counts', async (_, fault, seq) => {
    const { files, faults } = await example();
    const store = await openRequestStore(files);
    const known = (await store.read(A))?.request as MigrationRequest;
    // Once before the write, then behind it.
    faults.inject('files.read', {
      kind: 'preceded',
      action: async () => faults.inject('files.read', silent, 2),
    });
    faults.inject('files.write', fault);
    await expect(store.append(known, [buildCanceledEvent()])).rejects.toBeInstanceOf(
      WriteOutcomeUnknownError,
    );
    await expect(store.read(A)).rejects.toBeInstanceOf(WriteOutcomeUnknownError);
    expect((await store.read(A))?.request.seq).toBe(seq);
  });

  it('is changed only as it is known: another one with as many events is none', async () => {
    const { files } = await example();
    const store = await openRequestStore(files);
    const known = (await store.read(A))?.request as MigrationRequest;
    const other = { ...known, spec: { ...known.spec, reason: 'Another one' } };
    expect(await store.append(other, [buildCanceledEvent()])).toHaveProperty('conflict');
    expect(await store.append(known, [buildCanceledEvent()])).toHaveProperty('appended');
  });

  it('that is archived is not worked on again, though a crash or a backup left its active file', async () => {
    const { files, active } = await example();
    const copy = await readFile(active);
    const store = await openRequestStore(files);
    await appendToRequest(store, A, [buildCanceledEvent()]);
    await store.archive(A);
    await writeFile(active, copy);
    const again = await openRequestStore(files);
    expect(await again.listActive()).toEqual([]);
    expect((await again.read(A))?.request).toMatchObject({ closed: { outcome: 'canceled' } });
  });
});

describe('a damaged request', () => {
  it.each<[string, (text: string) => string, string]>([
    ['is torn', (text) => text.slice(0, -20), 'does not parse); restore it from a backup'],
    ['is nothing', () => 'null', 'cannot be used'],
    ['is something else', () => '{"name":"foreign"}', 'cannot be used'],
    ["is another request's", (text) => text.replace(/MO-\w+/, C), `it is ${C}`],
    ['has an unknown event', (text) => text.replace(/"type":"\w+"/, '"type":"of tomorrow"'), 'events[0]'],
    [
      'makes no sense',
      (text) =>
        text.replace(
          '"events":[',
          '"events":[{"type":"reminded","at":"2026-11-02T10:00:00.000Z","actor":"U0ADA"},',
        ),
      'the first event is not',
    ],
  ])('that %s is left out and named, and the others go on', async (_case, damage, says) => {
    const { files, active, archived } = await example();
    expect(await verifyRequests(files)).toEqual({ requests: 2, faults: [] });
    const store = await openRequestStore(files);
    await store.open(C, buildRequestedEvent({ name: 'cl3' }));
    await appendToRequest(store, C, [buildCanceledEvent()]);
    for (const path of [active, archived]) await writeFile(path, damage(await readFile(path, 'utf8')));
    const leftOut: string[] = [];
    const again = await openRequestStore(files, ({ message }) => leftOut.push(message));
    expect((await again.listActive()).map(({ request }) => request.id)).toEqual([C]);
    expect(leftOut).toEqual([expect.stringContaining(says)]);
    expect(leftOut[0]).toContain(active);
    expect((await again.listEnded(9)).map(({ request }) => request.id)).toEqual([C]);
    const { requests, faults } = await verifyRequests(files);
    expect([requests, ...faults]).toEqual([1, leftOut[0], expect.stringContaining(says)]);
    expect(faults[1]).toContain(archived);
  });

  it('keeps its id, its clusters and its file', async () => {
    const { files, active } = await example();
    await writeFile(active, 'torn');
    const store = await openRequestStore(files);
    await expect(store.read(A)).rejects.toThrow('does not parse');
    await expect(store.open(A, buildRequestedEvent())).rejects.toThrow('does not parse');
    await expect(store.open(C, buildRequestedEvent())).rejects.toBeInstanceOf(StorageError);
    expect(await readFile(active, 'utf8')).toBe('torn');
  });

  it('in the archive is replaced by its active file, which a crash left', async () => {
    const { files, folder, archived } = await example();
    await copyFile(archived, join(folder, 'active', `${B}.json`));
    await writeFile(archived, 'torn');
    const store = await openRequestStore(files);
    await store.archive(B);
    expect((await verifyRequests(files)).faults).toEqual([]);
  });
});

it('the last ended come first, as many as asked for', async () => {
  const { files } = await emptyFolder();
  const store = await openRequestStore(files);
  for (const [id, minute] of Object.entries({ [A]: '03', [B]: '01', [C]: '02' })) {
    await store.open(id, buildRequestedEvent({ name: id.toLowerCase() }));
    await appendToRequest(store, id, [{ ...buildCanceledEvent(), at: `2026-11-02T11:${minute}:00.000Z` }]);
    if (id !== C) await store.archive(id);
  }
  expect((await store.listEnded(2)).map(({ request }) => request.id)).toEqual([A, C]);
  expect((await store.listEnded(9)).map(({ request }) => request.id)).toEqual([A, C, B]);
});
