/** Doctor's checks of the connections, the password command and the storage, and who may see their results. */
import fs from 'node:fs/promises';
import { describe, expect, it, vi } from 'vitest';
import { loadConfig } from '../../../src/config/config.ts';
import type { Environment } from '../../../src/config/env.ts';
import { type CheckResult, runChecks } from '../../../src/lib/diagnostics.ts';
import { StorageError } from '../../../src/ports/errors.ts';
import { createMemoryBackend } from '../../support/storage/memory-backend.ts';
import { replaceBuiltin } from '../../support/system/builtin-mock.ts';
import { createTempDir } from '../../support/system/temp-directory.ts';
import {
  createDoctorChecks,
  createHealthyOcp,
  createSlackStandIn,
  RUNNING_MOVEOUT,
  runDoctorCheck,
} from './doctor-checks.ts';

describe('the warning about an unencrypted connection', () => {
  /** Returns these warnings for a workspace with the OCP hz, which uses TLS unless the settings change its URL. */
  function listTlsWarnings(settings: Environment): Promise<CheckResult[]> {
    const slack = { SLACK_BOT_TOKEN: 'xoxb-1', SLACK_APP_TOKEN: 'xapp-1', MOVEOUT_CHANNEL: 'C1' };
    const hz = {
      OCP_NAMES: 'hz',
      OCP_HZ_URL: 'https://hz',
      OCP_HZ_USERNAME: 'mover',
      OCP_HZ_PASSWORD: 'hidden',
    };
    const checks = createDoctorChecks({ config: loadConfig({ ...slack, ...hz, ...settings }) });
    return runChecks(
      checks.filter(({ name }) => name.startsWith('Connection')),
      String,
    );
  }

  it('names an OCP on another machine that is reached by plain HTTP', async () => {
    const warnings = await listTlsWarnings({ OCP_HZ_URL: 'http://10.0.0.7:8080' });

    expect(warnings).toMatchObject([{ name: 'Connection to OCP hz', kind: 'warning' }]);
  });

  it('names a database on another machine that lacks the ssl option', async () => {
    const warnings = await listTlsWarnings({ MOVEOUT_DATABASE_URL: 'mysql://u:p@10.0.0.7:2881/moveout' });

    expect(warnings).toMatchObject([{ name: 'Connection to the database', kind: 'warning' }]);
  });

  it.each<{ situation: string; settings: Environment }>([
    { situation: 'an OCP with HTTPS', settings: { OCP_HZ_URL: 'https://10.0.0.7:8080' } },
    { situation: 'an OCP on this machine', settings: { OCP_HZ_URL: 'http://127.0.0.1:8080' } },
    {
      situation: 'a database with the ssl option',
      settings: { MOVEOUT_DATABASE_URL: 'mysql://u:p@10.0.0.7:2881/moveout?ssl={"rejectUnauthorized":true}' },
    },
    {
      situation: 'a database on this machine',
      settings: { MOVEOUT_DATABASE_URL: 'mysql://u:p@127.0.0.1:2881/moveout' },
    },
    {
      situation: 'a Windows directory, although that parses as a URL',
      settings: { MOVEOUT_DATA_DIR: 'C:\\moveout\\data' },
    },
  ])('is not given for $situation', async ({ settings }) => {
    expect(await listTlsWarnings(settings)).toEqual([]);
  });
});

describe('the password command', () => {
  it('is listed as skipped, because running it would fetch a real password', async () => {
    const config = { ...loadConfig({}), passwordCommand: '/bin/false' };

    expect(await runDoctorCheck('Password command', { config })).toMatchObject({ kind: 'skipped' });
  });

  it('is not listed if none is configured', async () => {
    expect(await runDoctorCheck('Password command', { config: loadConfig({}) })).toBeUndefined();
  });
});

describe('the checks of the storage', () => {
  it.each<{ check: string; denied: string; method: string }>([
    { check: 'Storage (mysql://db)', denied: 'a privilege', method: 'assertPrivileges' },
    { check: 'Storage write test', denied: 'a write', method: 'write' },
    { check: 'Storage write test', denied: 'a deletion', method: 'remove' },
  ])('fail $check and name the setting if the database denies $denied', async ({ check, method }) => {
    const deny = () => Promise.reject(new StorageError('No.'));
    const backend = { ...createMemoryBackend(), location: 'mysql://db', [method]: deny };

    // Only the running Moveout, which holds the lease, tests writes. Doctor in a terminal does not.
    expect(await runDoctorCheck(check, { backend, leader: RUNNING_MOVEOUT })).toMatchObject({
      kind: 'failed',
      message: expect.stringContaining('MOVEOUT_DATABASE_URL'),
    });
  });

  describe('for a data directory', () => {
    const WRITE_AND_ENTER = fs.constants.W_OK | fs.constants.X_OK;

    /** Runs the checks, and returns a spy with the questions that they asked about file permissions. */
    async function spyOnAccessChecks(location: string) {
      const access = vi.fn(fs.access);
      replaceBuiltin(fs, 'access', access);
      await runChecks(createDoctorChecks({ backend: { ...createMemoryBackend(), location } }), String);
      return access;
    }

    it('need write access to it', async () => {
      const directory = await createTempDir();

      const access = await spyOnAccessChecks(directory);

      expect(access).toHaveBeenCalledExactlyOnceWith(directory, WRITE_AND_ENTER);
    });

    it('need write access to its nearest parent if it does not exist yet', async () => {
      const parent = await createTempDir();

      const access = await spyOnAccessChecks(`${parent}/new/data`);

      expect(access).toHaveBeenCalledExactlyOnceWith(parent, WRITE_AND_ENTER);
    });
  });
});

describe('a user outside the channel', () => {
  it('sees only the Slack checks, because the others name OCPs and storage locations', () => {
    const checks = createDoctorChecks({
      config: { ...loadConfig({}), storageLocation: 'mysql://db/moveout' },
      slack: createSlackStandIn(),
      backend: createMemoryBackend(),
      ocps: [createHealthyOcp('hz')],
    });

    const visibleChecks = checks.filter(({ isMembersOnly }) => !isMembersOnly);

    expect(visibleChecks).toContainEqual(expect.objectContaining({ name: 'Slack channel' }));
    expect(visibleChecks).toEqual(checks.filter(({ name }) => name.startsWith('Slack')));
  });
});

it('says that a check of the storage was too slow, and blames no setting', async () => {
  const backend = { location: 'mysql://db/moveout', read: () => new Promise(() => {}) };

  const result = await runDoctorCheck('Storage (mysql://db/moveout)', { backend });

  expect(result).toMatchObject({ kind: 'failed', message: expect.stringContaining('too slow') });
  expect(result?.message).not.toContain('MOVEOUT_');
});
