/**
 * Runs `moveout verify` on data that another user owns: unsigned, signed, and with a forged approval.
 */

import { execFile, execFileSync } from 'node:child_process';
import { cp, readdir, readFile, stat, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { createSecretStore } from '../../../src/secrets/secret-store.ts';
import { withSignatures } from '../../../src/storage/backends/signing.ts';
import { createHeartbeatStore } from '../../../src/storage/heartbeat-store.ts';
import { openRequestStore } from '../../../src/storage/request-store.ts';
import { buildApprovedEvent, buildRequestedEvent } from '../../support/domain/requests.ts';
import { openAsLeader } from '../../support/storage/backend-contract.ts';
import { createTempDir } from '../../support/system/temp-directory.ts';
import { OFFLINE_SLACK, startCommand } from './command.ts';

function runVerify(cwd: string, args: readonly string[], keyFile = '', slack = {}): Promise<string> {
  // By default, no Slack tokens are set, as on a machine where someone inspects a copy of the data.
  const env = { ...process.env, ...slack, MOVEOUT_KEY_FILE: keyFile, NODE_ENV: 'production' };
  return new Promise((resolve) =>
    execFile(process.execPath, ['dist/main.js', 'verify', ...args], { cwd, env }, (error, stdout, stderr) =>
      resolve(`${error?.code ?? 0} ${stdout}${stderr}`),
    ),
  );
}

it('signs data that predates the key, and then detects a forged approval', async () => {
  const dir = await createTempDir();
  const [dataDir, keyFile] = [join(dir, 'data'), join(dir, 'key')];
  await writeFile(keyFile, 'k'.repeat(64));
  const { backend, close } = await openAsLeader(dataDir);
  await (await openRequestStore(backend)).open('MO-AAAAAA', buildRequestedEvent());
  await createSecretStore(backend, 'xoxb-1').put('MO-AAAAAA', 'secret');
  const lastHeartbeat = '2026-12-22T22:00:00.000Z';
  await createHeartbeatStore(backend).write(lastHeartbeat);
  await close();
  const file = join(dataDir, 'active', 'MO-AAAAAA.json');
  const isRoot = process.getuid?.() === 0;
  // As under systemd, the data's owner can access neither the parent directory nor the program's directory.
  if (isRoot) execFileSync('chown', ['-R', '4242:4343', dataDir]);
  await cp('dist', join(dir, 'dist'), { recursive: true });

  expect(await runVerify(dir, ['--sign', dataDir])).toMatch(/^2 .*MOVEOUT_KEY_FILE/);
  expect(await runVerify(dir, [dataDir])).toMatch(/^0 .*Intact requests: 1\n.*Signatures: not checked/s);
  expect(await runVerify(dir, [dataDir], keyFile)).toMatch(/^1 .*MOVEOUT_KEY_FILE.*moveout verify --sign/);
  expect(await runVerify(dir, ['--sign', dataDir], keyFile, OFFLINE_SLACK)).toMatch(
    /^0 Files signed: 2\n.*Intact requests: 1\nUnusable records: 0\nSignatures: checked/s,
  );
  expect(await createSecretStore(backend, 'k'.repeat(64)).get('MO-AAAAAA')).toBe('secret');
  // Signing must preserve the heartbeat. Otherwise the next startup would assume a restored backup and pause
  // pending requests.
  expect(await createHeartbeatStore(withSignatures(backend, 'k'.repeat(64))).read()).toBe(lastHeartbeat);
  if (isRoot) expect(await stat(file)).toMatchObject({ uid: 4_242, gid: 4_343 });
  const text = await readFile(file, 'utf8');
  await writeFile(file, text.replace('],"cursor"', `,${JSON.stringify(buildApprovedEvent())}],"cursor"`));
  expect(await runVerify(dir, [dataDir], keyFile)).toMatch(/^1 .*MO-AAAAAA.*MOVEOUT_KEY_FILE/);
});

it('takes no lease in a directory without data', async () => {
  const { exited, cwd } = await startCommand(
    'verify --sign .',
    { MOVEOUT_KEY_FILE: 'key' },
    { key: 'k'.repeat(32) },
  );
  expect([await exited, await readdir(cwd)]).toMatchObject([{ code: 2 }, ['key']]);
});
