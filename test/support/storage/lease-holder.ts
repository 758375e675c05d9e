/**
 * A child process that acquires a lease and keeps writing. Its arguments are the storage location and the
 * lease duration in seconds. It prints `held` once it has the lease, and `lost` when it loses it.
 */
import { writeSync } from 'node:fs';
import { openStorage } from '../../../src/storage/storage.ts';

const [location = '', seconds] = process.argv.slice(2);
const { backend, lease } = await openStorage(location, { ttlSeconds: Number(seconds) });
const onLost = () => {
  writeSync(1, 'lost\n');
  process.exit(1);
};
await lease.acquire({ onWaiting: () => undefined, onLost });
writeSync(1, 'held\n');
for (let count = 0; ; count += 1) {
  await backend.write('count', `${process.pid} ${count}`).catch((error: unknown) => {
    writeSync(1, `refused: ${error}\n`);
    return new Promise((resolve) => setTimeout(resolve, 20));
  });
}
