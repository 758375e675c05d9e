/** Which responses reveal shared storage or separate log storage. */
import { expect, it } from 'vitest';
import { findSeparateLogStorage, usesSharedStorage } from '../../../../src/ocp/api/assumed-fields.ts';

it.each<[unknown, boolean]>([
  [{ ob_startup_mode: 'shared_storage' }, true],
  [
    [
      { name: 'cpu_count', value: 8 },
      { name: 'ob_startup_mode', value: 'SHARED_STORAGE' },
    ],
    true,
  ],
  [{ ob_startup_mode: 'normal' }, false],
  [[{ name: 'cluster', value: 'shared_storage' }, { name: 'ob_startup_mode' }], false],
  [undefined, false],
])('reads the startup parameters %j as shared storage: %s', (parameters, expected) => {
  expect(usesSharedStorage(parameters)).toBe(expected);
});

it.each<[object, object | undefined]>([
  [{}, undefined],
  [{ logStorageMode: 'SHARED', logBackupStorageBaseInfo: { storageUrl: '/data' } }, undefined],
  [{ logStorageMode: 'INDEPENDENT', logBackupStorageBaseInfo: {} }, {}],
  [{ logBackupStorageBaseInfo: { storageUrl: '' } }, undefined],
  [{ logBackupStorageBaseInfo: { storageUrl: '/logs' } }, { storageUrl: '/logs' }],
])('reads %j as the log storage %j, at either level of a strategy', (fields, expected) => {
  expect(findSeparateLogStorage({ ...fields, obBackupServiceStorageConfig: {} }, '/data')).toEqual(expected);
  expect(findSeparateLogStorage({ obBackupServiceStorageConfig: fields }, '/data')).toEqual(expected);
});
