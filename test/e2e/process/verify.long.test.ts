/**
 * `moveout verify` checks the stored records, and `--sign` first signs them with the key in MOVEOUT_KEY_FILE. It exits
 * with 0 if all are intact, with 1 if one is damaged or unsigned, and with 2 if the check cannot run.
 */

import { execFile, execFileSync } from 'node:child_process';
import { cp, readdir, readFile, stat, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { createSecretStore } from '../../../src/secrets/secret-store.ts';
import { createHeartbeatStore } from '../../../src/storage/heartbeat-store.ts';
import { openRequestStore } from '../../../src/storage/request-store.ts';
import { buildApprovedEvent, buildRequestedEvent } from '../../support/domain/requests.ts';
import { openAsLeader } from '../../support/storage/backend-contract.ts';
import { createTempDir } from '../../support/system/temp-directory.ts';
import { OFFLINE_SLACK, startCommand } from './command.ts';

const DATA_KEY = 'k'.repeat(64);
const OWNER = { uid: 4_242, gid: 4_343 };

/** Runs the build in `cwd`. By default, it has no key and no Slack tokens, as when someone inspects a copy. */
function runVerify(cwd: string, args: readonly string[], settings = {}) {
  const env = { ...process.env, MOVEOUT_KEY_FILE: '', NODE_ENV: 'production', ...settings };
  return new Promise<{ code: unknown; output: string }>((resolve) =>
    execFile(process.execPath, ['dist/main.js', 'verify', ...args], { cwd, env }, (error, stdout, stderr) =>
      resolve({ code: error?.code ?? 0, output: stdout + stderr }),
    ),
  );
}

describe('moveout verify', () => {
  it('signs data that predates the key, and then detects a forged approval', async () => {
    // Without a key, Moveout has stored a request, a heartbeat, and a secret that is encrypted with the bot token.
    const dir = await createTempDir();
    const dataDir = join(dir, 'data');
    const { backend, close } = await openAsLeader(dataDir);
    await (await openRequestStore(backend)).open('MO-AAAAAA', buildRequestedEvent());
    await createSecretStore(backend, OFFLINE_SLACK.SLACK_BOT_TOKEN).put('MO-AAAAAA', 'secret');
    await createHeartbeatStore(backend).write('2026-12-22T22:00:00.000Z');
    await close();

    // As under systemd, the data's owner can access neither the parent directory nor the program's directory.
    const isRoot = process.getuid?.() === 0;
    if (isRoot) execFileSync('chown', ['-R', `${OWNER.uid}:${OWNER.gid}`, dataDir]);
    await cp('dist', join(dir, 'dist'), { recursive: true });

    // Without a key, nothing can be signed, and signatures are not checked.
    expect(await runVerify(dir, ['--sign', dataDir])).toEqual({
      code: 2,
      output: expect.stringMatching(/^.*MOVEOUT_KEY_FILE/),
    });
    expect(await runVerify(dir, [dataDir])).toEqual({
      code: 0,
      output: expect.stringMatching(/Intact requests: 1\n.*Signatures: not checked/s),
    });

    const withKey = { MOVEOUT_KEY_FILE: join(dir, 'key') };
    await writeFile(withKey.MOVEOUT_KEY_FILE, DATA_KEY);
    expect(await runVerify(dir, [dataDir], withKey)).toEqual({
      code: 1,
      output: expect.stringMatching(/^.*MOVEOUT_KEY_FILE.*moveout verify --sign/),
    });

    // Signing covers the request, and encrypts the secret with the key instead of the bot token.
    expect(await runVerify(dir, ['--sign', dataDir], { ...withKey, ...OFFLINE_SLACK })).toEqual({
      code: 0,
      output: expect.stringMatching(
        /^Files signed: 1\n.*Intact requests: 1\nUnusable records: 0\nSignatures: checked/s,
      ),
    });
    expect(await createSecretStore(backend, DATA_KEY).get('MO-AAAAAA')).toBe('secret');

    // It removes the heartbeat, so that the next start pauses requests, and it keeps the owner.
    const file = join(dataDir, 'active', 'MO-AAAAAA.json');
    expect(await backend.read('alive.json')).toBeUndefined();
    if (isRoot) expect(await stat(file)).toMatchObject(OWNER);

    // An approval that someone appends to the stored events breaks the signature.
    const text = await readFile(file, 'utf8');
    await writeFile(file, text.replace('],"cursor"', `,${JSON.stringify(buildApprovedEvent())}],"cursor"`));
    expect(await runVerify(dir, [dataDir], withKey)).toEqual({
      code: 1,
      output: expect.stringMatching(/^.*MO-AAAAAA.*MOVEOUT_KEY_FILE/),
    });
  });

  it('refuses to sign a directory without data, and writes no lease file to it', async () => {
    // The last argument gives the working directory its only file, a valid key.
    const { exited, cwd } = await startCommand(
      'verify --sign .',
      { MOVEOUT_KEY_FILE: 'key' },
      { key: 'k'.repeat(32) },
    );

    expect(await exited).toMatchObject({ code: 2 });
    expect(await readdir(cwd)).toEqual(['key']);
  });
});
