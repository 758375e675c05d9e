/** What `verify --sign` does to stored records, and what `verify` says about them with a key. */
import { beforeEach, describe, expect, it } from 'vitest';
import type { StorageBackend } from '../../../src/ports/storage.ts';
import { withSignatures } from '../../../src/storage/backends/signing.ts';
import { createHeartbeatStore } from '../../../src/storage/heartbeat-store.ts';
import { signAllRecords } from '../../../src/storage/record-signer.ts';
import { verifyRequests } from '../../../src/storage/request-store.ts';
import { buildRequestedEvent } from '../../support/domain/requests.ts';
import { createMemoryBackend } from '../../support/storage/memory-backend.ts';

const PATH = 'active/MO-AAAAAA.json';
const RECORD = { format: 6, id: 'MO-AAAAAA', events: [buildRequestedEvent()], cursor: { postedSeq: 0 } };
const COMPACT = JSON.stringify(RECORD);
const INDENTED = JSON.stringify(RECORD, null, 2);
const INTACT = { requests: 1, problems: [] };

let disk: StorageBackend;
let signed: StorageBackend;
beforeEach(() => {
  disk = createMemoryBackend();
  signed = withSignatures(disk, 'key');
});

describe.each([
  { layout: 'is on one line', bytes: Buffer.from(COMPACT) },
  { layout: 'is indented', bytes: Buffer.from(`${INDENTED}\n`) },
  { layout: 'has Windows line endings', bytes: Buffer.from(`\n${INDENTED}\n`.replaceAll('\n', '\r\n')) },
  { layout: 'was saved as Latin-1', bytes: Buffer.from(JSON.stringify({ ...RECORD, note: 'é' }), 'latin1') },
])('a record that $layout', ({ bytes }) => {
  beforeEach(() => disk.write(PATH, bytes));

  it('is read without a key', async () => {
    expect(await verifyRequests(withSignatures(disk))).toEqual(INTACT);
  });

  it('keeps every byte when it is signed with a first key, and then with another', async () => {
    await signAllRecords(disk, 'previous key');
    await signAllRecords(disk, 'key');

    expect(await signed.read(PATH)).toEqual(bytes);
    expect(await verifyRequests(signed)).toEqual(INTACT);
  });
});

describe.each([
  { flaw: 'is cut off', text: INDENTED.slice(0, -20), reason: 'not valid JSON' },
  { flaw: 'is followed by a note', text: `${COMPACT}\nchecked`, reason: 'not valid JSON' },
  { flaw: 'has another format', text: JSON.stringify({ ...RECORD, format: 7 }), reason: 'another version' },
])('a record that $flaw', ({ text, reason }) => {
  beforeEach(() => disk.write(PATH, text));

  it('is left unchanged, while an intact one is signed', async () => {
    await disk.write('archive/2026-MO-AAAAAA.json', COMPACT);

    expect(await signAllRecords(disk, 'key')).toBe(1);
    expect(String(await disk.read(PATH))).toBe(text);
    expect(await verifyRequests(signed)).toHaveProperty('requests', 1);
  });

  it('is reported as damaged, without a word about signing', async () => {
    const [problem] = (await verifyRequests(signed)).problems;

    expect(String(problem)).toContain(reason);
    expect(String(problem)).not.toContain('sign');
  });
});

it('removes the heartbeat before it signs anything, so that even an interrupted run pauses the requests', async () => {
  await disk.write(PATH, COMPACT);
  await createHeartbeatStore(signed).write('2026-11-02T10:00:00.000Z');
  const write = () => Promise.reject(new Error('killed'));

  await expect(signAllRecords({ ...disk, write }, 'key')).rejects.toThrow('killed');

  expect(await disk.read('alive.json')).toBeUndefined();
});
