import { describe, expect, it } from 'vitest';
import { StorageError } from '../../../src/ports/errors.ts';
import { StorageUnavailableError } from '../../../src/storage/backends/backend.ts';
import { withSignatures } from '../../../src/storage/backends/signing.ts';
import { createHeartbeatStore } from '../../../src/storage/heartbeat-store.ts';
import { isKeyMissing } from '../../../src/storage/missing-key.ts';
import { createMemoryBackend } from '../../support/storage/memory-backend.ts';

interface SignedDataCase {
  heartbeat: 'signed' | 'unsigned' | 'missing' | 'damaged';
  /** The second of two active requests. The first is unsigned. */
  request: 'signed' | 'unsigned';
  isSigned: boolean;
}

describe('whether stored data counts as signed', () => {
  it.each<SignedDataCase>([
    { heartbeat: 'signed', request: 'unsigned', isSigned: true },
    // An installation that gave up its key before 0.9.0 keeps working.
    { heartbeat: 'unsigned', request: 'signed', isSigned: false },
    { heartbeat: 'missing', request: 'signed', isSigned: true },
    { heartbeat: 'damaged', request: 'signed', isSigned: true },
    { heartbeat: 'missing', request: 'unsigned', isSigned: false },
  ])(
    'is $isSigned if the heartbeat is $heartbeat and a request is $request',
    async ({ heartbeat, request, isSigned }) => {
      const disk = createMemoryBackend();
      const writers = { unsigned: disk, signed: withSignatures(disk, 'key') };
      await disk.write('active/MO-AAAAAA.json', '{\n}\n');
      await writers[request].write('active/MO-BBBBBB.json', '{}');
      if (heartbeat === 'damaged') await disk.write('alive.json', '');
      else if (heartbeat !== 'missing') {
        await createHeartbeatStore(writers[heartbeat]).write('2026-11-02T10:00:00.000Z');
      }

      expect(await isKeyMissing(disk, undefined)).toBe(isSigned);
    },
  );

  it('does not depend on an unreadable file, but is unknown during an outage', async () => {
    const failReads = (error: Error) => ({ ...createMemoryBackend(), read: () => Promise.reject(error) });

    expect(await isKeyMissing(failReads(new StorageError('Denied.')), undefined)).toBe(false);
    await expect(isKeyMissing(failReads(new StorageUnavailableError('Down.')), undefined)).rejects.toThrow(
      'Down.',
    );
  });
});
