/**
 * With a key configured, each record has a last line that signs its path and its text. A record that anyone else
 * wrote is rejected, with an error that names the key's setting, MOVEOUT_KEY_FILE.
 */
import { beforeEach, describe, expect, it } from 'vitest';
import type { StorageBackend } from '../../../../src/ports/storage.ts';
import { withSignatures } from '../../../../src/storage/backends/signing.ts';
import { createHeartbeatStore } from '../../../../src/storage/heartbeat-store.ts';
import { createMemoryBackend } from '../../../support/storage/memory-backend.ts';

const TEXT = '{"format":3}';

/** The files as they are stored. */
let disk: StorageBackend;
/** The same files, as Moveout reads and writes them with its key. */
let signed: StorageBackend;
beforeEach(() => {
  disk = createMemoryBackend();
  signed = withSignatures(disk, 'key');
});

describe.each([
  { record: 'an active request', path: 'active/MO-AAAAAA.json' },
  { record: 'an archived request', path: 'archive/2026-MO-AAAAAA.json' },
  { record: 'a request with a line break in its file name', path: 'archive/9\nMO-AAAAAA.json' },
  { record: 'the heartbeat', path: 'alive.json' },
])('$record', ({ path }) => {
  it('is accepted after an editor has ended the file with a line break', async () => {
    await signed.write(path, TEXT);
    await disk.write(path, `${await disk.read(path)}\n`);

    expect(String(await signed.read(path))).toBe(TEXT);
  });

  it('is read without its signature if no key is configured', async () => {
    await signed.write(path, TEXT);

    expect(String(await withSignatures(disk).read(path))).toBe(TEXT);
  });

  it('is rejected if its signature is missing or empty', async () => {
    await disk.write(path, TEXT);
    await expect(signed.read(path)).rejects.toThrow('MOVEOUT_KEY_FILE');

    await disk.write(path, `${TEXT}\n`);
    await expect(signed.read(path)).rejects.toThrow('MOVEOUT_KEY_FILE');
  });

  it('is rejected if another key has signed it', async () => {
    await withSignatures(disk, 'previous key').write(path, TEXT);

    await expect(signed.read(path)).rejects.toThrow('MOVEOUT_KEY_FILE');
  });

  it('is rejected if its text was edited', async () => {
    await signed.write(path, TEXT);
    await disk.write(path, String(await disk.read(path)).replace('"format":3', '"format":2'));

    await expect(signed.read(path)).rejects.toThrow('MOVEOUT_KEY_FILE');
  });

  it('is rejected if it was copied from another path', async () => {
    await signed.write('archive/MO-AAAAAA.json', TEXT);
    await disk.write(path, String(await disk.read('archive/MO-AAAAAA.json')));

    await expect(signed.read(path)).rejects.toThrow('MOVEOUT_KEY_FILE');
  });
});

describe('the heartbeat store', () => {
  it('treats a heartbeat without a signature as missing', async () => {
    await createHeartbeatStore(disk).write('2026-11-02T10:00:00.000Z');

    expect(await createHeartbeatStore(signed).read()).toBeUndefined();
  });

  it('treats a heartbeat without a valid time as missing', async () => {
    await createHeartbeatStore(disk).write('soon');

    expect(await createHeartbeatStore(disk).read()).toBeUndefined();
  });
});
