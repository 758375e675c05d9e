/** `node dist/verify.js` as its users run it: on data of another user, without a key, with one, and after somebody has added a vote. */
import { execFile, execFileSync } from 'node:child_process';
import { cp, readFile, stat, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { createSecretStore } from '../../../src/secrets/secret-store.ts';
import { withSignatures } from '../../../src/storage/backends/signing.ts';
import { createHeartbeatStore } from '../../../src/storage/heartbeat-store.ts';
import { openRecordStores } from '../../../src/storage/record-store.ts';
import { openRequestStore } from '../../../src/storage/request-store.ts';
import { openStorage } from '../../../src/storage/storage.ts';
import { buildApprovedEvent, buildRequestedEvent, TRACKED_CLUSTER } from '../../fixtures/requests.ts';
import { createTempDir } from '../../support/temp-directory.ts';

function verify(cwd: string, args: readonly string[], key = ''): Promise<string> {
  // Without tokens, as on the machine of who looks at a copy.
  const env = { ...process.env, MOVEOUT_KEY_FILE: key, NODE_ENV: 'production' };
  return new Promise((resolve) =>
    execFile('node', ['dist/verify.js', ...args], { cwd, env }, (error, stdout, stderr) =>
      resolve(`${error?.code ?? 0} ${stdout}${stderr}`),
    ),
  );
}

it('signs what is older than the key, and then tells of a vote that nobody gave', async () => {
  const folder = await createTempDir();
  const [data, key] = [join(folder, 'data'), join(folder, 'key')];
  await writeFile(key, 'k'.repeat(64));
  const { backend: files, lease, close } = await openStorage(data);
  await lease.acquire({ onWaiting: () => undefined, onLost: () => undefined });
  await (await openRequestStore(files)).open('MO-AAAAAA', buildRequestedEvent());
  await (await openRecordStores(files)).trackedClusters.update(TRACKED_CLUSTER.id, () => TRACKED_CLUSTER);
  await createSecretStore(files, 'xoxb-1').put('MO-AAAAAA', 'secret');
  const lastSign = '2026-12-22T22:00:00.000Z';
  await createHeartbeatStore(files).write(lastSign);
  await close();
  const file = join(data, 'active', 'MO-AAAAAA.json');
  const isRoot = process.getuid?.() === 0;
  // As under systemd this user may enter neither the folder above its data nor that of the program.
  if (isRoot) execFileSync('chown', ['-R', '4242:4242', data]);
  await cp('dist', join(folder, 'dist'), { recursive: true });

  expect(await verify(folder, [data])).toMatch(/^0 .* undamaged: 1\./);
  expect(await verify(folder, [data], key)).toMatch(/^1 .*MOVEOUT_KEY_FILE.*verify\.js --sign/);
  expect(await verify(folder, ['--sign', data], key)).toMatch(
    /^0 Signed: 3 files.\n.* undamaged and signed: 1\./,
  );
  // Otherwise the next start takes the data for an old copy, and pauses what has not begun.
  expect(await createHeartbeatStore(withSignatures(files, 'k'.repeat(64))).read()).toBe(lastSign);
  if (isRoot) expect((await stat(file)).uid).toBe(4_242);
  const text = await readFile(file, 'utf8');
  await writeFile(file, text.replace('],"cursor"', `,${JSON.stringify(buildApprovedEvent())}],"cursor"`));
  expect(await verify(folder, [data], key)).toMatch(/^1 .*MO-AAAAAA.*MOVEOUT_KEY_FILE/);
});
