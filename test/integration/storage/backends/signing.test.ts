/** With a key configured, records that anyone else wrote are rejected. */
import { expect, it } from 'vitest';
import { signAllRecords, withSignatures } from '../../../../src/storage/backends/signing.ts';
import { createHeartbeatStore } from '../../../../src/storage/heartbeat-store.ts';
import { createMemoryBackend } from '../../../support/storage/memory-backend.ts';

const TEXT = '{"format":3}';

it.each(['active/MO-AAAAAA.json', 'archive/2026-MO-AAAAAA.json', 'archive/9\nMO-AAAAAA.json', 'alive.json'])(
  'reads %j only if the key has signed its path and its text',
  async (path) => {
    const disk = createMemoryBackend();
    const signed = withSignatures(disk, 'key');
    await withSignatures(disk, 'previous key').write(path, TEXT);
    const withPreviousKey = String(await disk.read(path));
    expect(await signAllRecords(disk, 'key')).toBe(1);
    for (const backend of [signed, withSignatures(disk)]) expect(String(await backend.read(path))).toBe(TEXT);

    const edited = String(await disk.read(path)).replace('3', '2');
    await signed.write('archive/MO-AAAAAA.json', TEXT);
    const copied = String(await disk.read('archive/MO-AAAAAA.json'));
    for (const forgery of [TEXT, `${TEXT}\n`, withPreviousKey, edited, copied]) {
      await disk.write(path, forgery);
      await expect(signed.read(path)).rejects.toThrow('MOVEOUT_KEY_FILE');
    }
  },
);

it('ignores a heartbeat without a signature or a valid time', async () => {
  const disk = createMemoryBackend();
  await createHeartbeatStore(disk).write('2026-11-02T10:00:00.000Z');
  expect(await createHeartbeatStore(withSignatures(disk, 'key')).read()).toBeUndefined();
  await createHeartbeatStore(disk).write('soon');
  expect(await createHeartbeatStore(disk).read()).toBeUndefined();
});
