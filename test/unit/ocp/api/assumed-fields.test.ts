/** Which responses reveal shared storage or a separate log storage. Moveout cannot migrate these features. */
import { describe, expect, it } from 'vitest';
import {
  findSeparateLogStorage,
  type LogStorage,
  usesSharedStorage,
} from '../../../../src/ocp/api/assumed-fields.ts';

describe('shared storage', () => {
  it('is revealed by the startup mode in a map of parameters', () => {
    expect(usesSharedStorage({ ob_startup_mode: 'shared_storage' })).toBe(true);
  });

  it('is revealed by the startup mode in a list of parameters, even in uppercase', () => {
    const parameters = [
      { name: 'cpu_count', value: 8 },
      { name: 'ob_startup_mode', value: 'SHARED_STORAGE' },
    ];

    expect(usesSharedStorage(parameters)).toBe(true);
  });

  it('is not assumed for another startup mode', () => {
    expect(usesSharedStorage({ ob_startup_mode: 'normal' })).toBe(false);
  });

  it('is not assumed if only another parameter has that value', () => {
    const parameters = [{ name: 'cluster', value: 'shared_storage' }, { name: 'ob_startup_mode' }];

    expect(usesSharedStorage(parameters)).toBe(false);
  });

  it('is not assumed if OCP reports no parameters', () => {
    expect(usesSharedStorage(undefined)).toBe(false);
  });
});

describe('the separate log storage of a strategy whose data backups go to /data', () => {
  it.each<{ title: string; fields: object; expected: LogStorage | undefined }>([
    { title: 'does not exist without any field about logs', fields: {}, expected: undefined },
    {
      title: 'does not exist if the logs go to /data too',
      fields: { logStorageMode: 'SHARED', logBackupStorageBaseInfo: { storageUrl: '/data' } },
      expected: undefined,
    },
    {
      title: 'does not exist if its URL is empty',
      fields: { logBackupStorageBaseInfo: { storageUrl: '' } },
      expected: undefined,
    },
    {
      title: 'exists at an unknown location if only the mode says so',
      fields: { logStorageMode: 'INDEPENDENT', logBackupStorageBaseInfo: {} },
      expected: {},
    },
    {
      title: 'exists if the logs go to another URL, even without a mode',
      fields: { logBackupStorageBaseInfo: { storageUrl: '/logs' } },
      expected: { storageUrl: '/logs' },
    },
  ])('$title', ({ fields, expected }) => {
    // OCP does not document where these fields are, so both places must work.
    const atTopLevel = { ...fields, obBackupServiceStorageConfig: {} };
    const inStorageSettings = { obBackupServiceStorageConfig: fields };

    expect(findSeparateLogStorage(atTopLevel, '/data')).toEqual(expected);
    expect(findSeparateLogStorage(inStorageSettings, '/data')).toEqual(expected);
  });
});
