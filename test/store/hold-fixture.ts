/** Takes the lease of its first argument for as many seconds as the second one says; says `held`, and `lost` when it ends. */
import { writeSync } from 'node:fs';
import { openStorage } from '../../src/store/open-data.ts';

const [place = '', seconds] = process.argv.slice(2);
const { backend: files, lease } = await openStorage(place, { seconds: Number(seconds) });
const lost = () => {
  writeSync(1, 'lost\n');
  process.exit(1);
};
await lease.acquire({ onWaiting: () => undefined, onLost: lost });
writeSync(1, 'held\n');
for (let count = 0; ; count += 1)
  await files.write('count', `${process.pid} ${count}`).catch((error: unknown) => {
    writeSync(1, `refused: ${error}\n`);
    return new Promise((resolve) => setTimeout(resolve, 20));
  });
