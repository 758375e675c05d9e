/** The request store under crashes, disk errors and manual edits. */
import { assert, beforeEach, expect, it, vi } from 'vitest';
import { StorageError, WriteOutcomeUnknownError } from '../../../src/ports/errors.ts';
import type { RequestStore, StorageBackend } from '../../../src/ports/storage.ts';
import { StorageUnavailableError, withWriteVerification } from '../../../src/storage/backends/backend.ts';
import { createHeartbeatStore } from '../../../src/storage/heartbeat-store.ts';
import { openRequestStore, verifyRequests } from '../../../src/storage/request-store.ts';
import {
  appendToRequest,
  atMinute,
  buildApprovedEvent,
  buildCanceledEvent,
  buildRequestedEvent,
} from '../../support/domain/requests.ts';
import { createMemoryBackend } from '../../support/storage/memory-backend.ts';

const [A, B, C, D] = ['MO-AAAAAA', 'MO-BBBBBB', 'MO-CCCCCC', 'MO-DDDDDD'] as const;
const ACTIVE = 'active/MO-AAAAAA.json';
const ARCHIVED = 'archive/2026-11-02T10-02-00-000Z-MO-BBBBBB.json';
const OUTAGE = new StorageUnavailableError('The disk does not answer.');
const DENIED = new StorageError('Permission denied.');
const UNKNOWN = new WriteOutcomeUnknownError(OUTAGE);
const [onDamaged, onEvents] = [vi.fn(), vi.fn()];
let disk: StorageBackend;
let store: RequestStore;

async function restart() {
  store = await openRequestStore(withWriteVerification(disk), onDamaged, onEvents);
}
const open = (id: string, name: string, minute = 0) =>
  store.open(id, { ...buildRequestedEvent({ name }), at: atMinute(minute).toISOString() });
const cancel = (id: string, minute = 2) =>
  appendToRequest(store, id, [{ ...buildCanceledEvent(), at: atMinute(minute).toISOString() }]);
const toIds = (requests: readonly { id: string }[]) => requests.map(({ id }) => id);
const readText = async (path: string) => String(await disk.read(path));

// Request A is active, and request B is archived.
beforeEach(async () => {
  onDamaged.mockClear();
  disk = createMemoryBackend();
  await restart();
  await open(A, 'payments');
  await open(B, 'orders', 1);
  await cancel(B);
  await store.archive(B);
});

it('lists active requests oldest first, and ended ones newest first, by cluster and up to the limit', async () => {
  await open(C, 'cart', -1);
  await open(D, 'orders', 1);
  expect(toIds(await store.listActive())).toEqual([C, A, D]);
  await cancel(A, 3);
  await store.archive(A);
  await cancel(C, 1);
  expect(toIds(await store.listEnded(9))).toEqual([A, B, C]);
  expect(toIds(await store.listEnded(2))).toEqual([A, B]);
  expect(toIds(await store.listEnded(1))).toEqual([A]);
  for (const limit of [1, 9]) expect(toIds(await store.listEnded(limit, 'ORDERS'))).toEqual([B]);
});

it('gives a cluster to only one of two simultaneous requests, and never reuses an ID', async () => {
  expect(await Promise.all([open(C, 'cart'), open(D, 'cart')])).toMatchObject([
    { opened: { id: C } },
    { busy: { id: C } },
  ]);
  await expect(open(B, 'search')).rejects.toThrow(B);
  expect(await store.read('BBB')).toBeUndefined();
});

it('keeps an event and a cursor that are saved at once, and rejects a change to any other version', async () => {
  const { request } = (await store.read(A)) ?? assert.fail();
  const events = [buildApprovedEvent()];
  expect(await store.append({ ...request, requestedAt: '' }, events)).toHaveProperty('conflict');
  await Promise.all([
    store.append(request, events),
    store.saveCursor(A, { postedSeq: 1 }),
    store.append(request, [buildCanceledEvent()]),
  ]);
  await restart();
  expect(await store.read(A)).toMatchObject({ events: [{}, ...events], cursor: { postedSeq: 1 } });
});

it('updates an archived request in the archive, and archives an open one only after its pending end', async () => {
  await store.archive(B);
  await store.saveCursor(B, { postedSeq: 2 });
  expect(await readText(ARCHIVED)).toContain('"postedSeq":2');
  await store.archive(A);
  expect(toIds(await store.listActive())).toEqual([A]);
  const { request } = (await store.read(A)) ?? assert.fail();
  await Promise.all([store.append(request, [buildCanceledEvent()]), store.archive(A)]);
  expect(await store.listActive()).toEqual([]);
});

it('shows readers neither a new request nor an event before it is written', async () => {
  const { write } = disk;
  const listVersions = async () => (await store.listActive()).map(({ id, seq }) => ({ id, seq }));
  const seenDuringWrites: unknown[] = [];
  disk.write = async (...args) => {
    seenDuringWrites.push(await listVersions());
    await write(...args);
  };
  await cancel(A);
  await open(C, 'cart', 1);
  expect(seenDuringWrites).toEqual([[{ id: A, seq: 1 }], [{ id: A, seq: 2 }]]);
  expect(await listVersions()).toEqual([
    { id: A, seq: 2 },
    { id: C, seq: 1 },
  ]);
});

it('writes no event or cursor that it could not read again', async () => {
  const before = await readText(ACTIVE);
  for (const event of [{ ...buildCanceledEvent(), at: 'soon' }, buildRequestedEvent()])
    await expect(appendToRequest(store, A, [event])).rejects.toThrow();
  await expect(store.saveCursor(A, { postedSeq: Number.NaN })).rejects.toThrow();
  expect(await readText(ACTIVE)).toBe(before);
});

it('audits an event before writing it, and neither changes, locks nor loses anything if the write fails', async () => {
  const write = vi.spyOn(disk, 'write').mockRejectedValueOnce(OUTAGE).mockRejectedValueOnce(OUTAGE);
  await expect(open(C, 'cart')).rejects.toBe(OUTAGE);
  await expect(cancel(A)).rejects.toBe(OUTAGE);
  expect(onEvents.mock.lastCall).toMatchObject([{ id: A, seq: 2 }, [{ type: 'closed' }]]);
  expect(await open(D, 'cart')).toHaveProperty('opened');
  await cancel(A);
  write.mockRejectedValueOnce(OUTAGE);
  await expect(store.archive(A)).rejects.toBe(OUTAGE);
  expect(await store.read(A)).toHaveProperty('request.seq', 2);
});

it('resolves a write with an unknown outcome by reading the file back', async () => {
  const { write } = disk;
  vi.spyOn(disk, 'write')
    .mockRejectedValueOnce(UNKNOWN)
    .mockRejectedValueOnce(UNKNOWN)
    .mockImplementation((...args) => write(...args).then(() => Promise.reject(UNKNOWN)));
  await expect(open(C, 'cart')).rejects.toBe(OUTAGE);
  await expect(cancel(A)).rejects.toBe(OUTAGE);
  expect(await cancel(A)).toHaveProperty('appended.request.seq', 2);
});

it('reports an unknown outcome until the file can be read, and takes no outage for a damaged file', async () => {
  const read = vi.spyOn(disk, 'read');
  disk.write = async () => {
    read.mockRejectedValue(OUTAGE);
    throw UNKNOWN;
  };
  await expect(cancel(A)).rejects.toBe(UNKNOWN);
  // Reading another file settles nothing.
  read.mockResolvedValueOnce(undefined);
  await store.read(C);
  await expect(store.listActive()).rejects.toBe(UNKNOWN);
  read.mockReset();
  expect(await store.read(A)).toHaveProperty('request.seq', 1);
  read.mockRejectedValue(OUTAGE);
  await expect(store.listActive()).rejects.toBe(OUTAGE);
  // Unlike an outage, a permission concerns only one file.
  read.mockRejectedValue(DENIED);
  await expect(createHeartbeatStore(disk).read()).rejects.toBe(DENIED);
  expect(await store.listActive()).toEqual([]);
});

it.each([
  ['old', 'new', 0],
  ['new', 'new', 0],
  ['torn', 'new', 0],
  ['new', 'old', 1],
  ['new', 'torn', 1],
] as const)(
  'keeps the best copy if a crash or a restore leaves a %s active and a %s archived file',
  async (active, archived, activeCount) => {
    const old = await readText(ARCHIVED);
    const { at, actor } = buildCanceledEvent();
    await appendToRequest(store, B, [{ type: 'follow-ups-closed', followUps: [], reason: '', at, actor }]);
    await store.archive(B);
    const texts = { old, new: await readText(ARCHIVED), torn: '{' };
    await disk.write(`active/${B}.json`, texts[active]);
    await disk.write(ARCHIVED, texts[archived]);
    await restart();
    expect(await disk.list('active')).toHaveLength(1 + activeCount);
    expect(await store.listEnded(9)).toMatchObject([{ seq: 3 }]);
    expect(await store.read(B)).toHaveProperty('request.seq', 3);
    expect(await verifyRequests(disk)).toHaveProperty('requests', 2);
    await store.archive(B);
    expect(await readText(ARCHIVED)).toBe(texts.new);
  },
);

it('removes no active file that it cannot compare with the archived one', async () => {
  await disk.write(`active/${B}.json`, '');
  const { read } = disk;
  disk.read = (path) => (path.startsWith('active') ? Promise.reject(DENIED) : read(path));
  await expect(restart()).rejects.toBe(DENIED);
  disk.read = (path) => (path === ARCHIVED ? Promise.reject(DENIED) : read(path));
  await restart();
  expect(await disk.list('active')).toHaveLength(2);
});

it.each([
  [/.{20}$/, '', 'not valid JSON.*Restore it from a backup'],
  [/.*/, '', 'not valid JSON'],
  [/.*/, 'null', 'expected object'],
  [/MO-\w+/, C, C],
  ['"requested"', '"of tomorrow"', 'events'],
  ['"requested"', '"reminded"', 'the first event'],
  ['"format":5,', '', 'another version'],
  ['"format":5', '"format":3', 'another version'],
  ['"format":5', '"format":6', 'another version'],
])(
  'skips and reports only the requests in which %s became %j, and keeps their locks',
  async (search, replacement, reason) => {
    await open(C, 'cart');
    await cancel(C);
    for (const path of [ACTIVE, ARCHIVED])
      await disk.write(path, (await readText(path)).replace(search, replacement));
    const problems = [ACTIVE, ARCHIVED].map((path) => expect.stringMatching(`${path}[^]*${reason}`));
    await expect(open(A, 'search')).rejects.toThrow(ACTIVE);
    await expect(open(D, 'payments')).rejects.toThrow(StorageError);
    await restart();
    expect(toIds(await store.listEnded(9))).toEqual([C]);
    expect(onDamaged.mock.calls).toMatchObject([[{ message: problems[0] }]]);
    expect(await verifyRequests(disk)).toEqual({ requests: 1, problems });
  },
);

it.each([
  [ACTIVE, 'hasSkippedActive'],
  [ARCHIVED, 'hasSkippedArchived'],
] as const)('admits that it skips %s until the file is removed', async (path, method) => {
  await disk.write(path, '{');
  expect(await store.listEnded(9).then(store[method])).toBe(true);
  await disk.remove(path);
  expect(await store.listEnded(9).then(store[method])).toBe(false);
});

it.each([
  ['1', 'an earlier version'],
  ['3\n', 'an earlier version'],
  ['6', 'a newer version'],
  ['', 'version'],
])('refuses data in format %j, and writes nothing', async (version, expected) => {
  expect(await readText('version')).toBe('5');
  await disk.write('version', version);
  disk.write = () => expect.unreachable();
  await expect(restart()).rejects.toThrow(expected);
  await expect(verifyRequests(disk)).rejects.toThrow(expected);
});
