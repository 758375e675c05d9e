/** What the backend sends to a database. mysql.long.test.ts runs it against real ones. */

import { expect, it, onTestFinished } from 'vitest';
import { getErrorCode } from '../../../../src/ports/errors.ts';
import { StorageUnavailableError } from '../../../../src/storage/backends/backend.ts';
import { hasData } from '../../../../src/storage/format-version.ts';
import { openStorage } from '../../../../src/storage/storage.ts';
import { CALLBACKS, openTestStorage } from '../../../support/storage/backend-contract.ts';
import { watchTimeouts } from '../../../support/system/timeout-control.ts';
import {
  encodeError,
  encodeRows,
  NO_ROW_CHANGED,
  ONE_ROW_CHANGED,
  type QueryReply,
  startDatabaseStub,
} from './database-stub.ts';

it('insists on TLS, and displays neither the password nor the TLS options', async () => {
  const url = await startDatabaseStub(() => ONE_ROW_CHANGED);
  const { backend } = await openTestStorage(`${url}?ssl={"key":"hidden"}`);
  expect(backend.location).toBe(url.replace(':hidden', ''));
  await expect(backend.read('a')).rejects.toThrow('ssl option');
});

it.each([
  [1053, '08S01', /host and port/, true],
  [1290, 'HY000', /read-only/, true],
  [1836, 'HY000', /read-only/, true],
  [1213, '40001', /DEADLOCK/, true],
  [1045, '28000', /user name and password/, false],
  [1049, '42000', /Create it/, false],
  [1044, '42000', /grant/, false],
  [3118, 'HY000', /Unlock/, false],
  [4151, 'HY000', /Unlock/, false],
  [1820, 'HY000', /expired/, false],
  [1862, 'HY000', /expired/, false],
  [1130, 'HY000', /from this host/, false],
  [3159, 'HY000', /\?ssl=/, false],
])(
  'explains error %i (%s) with %s, and waits for its end: %s',
  async (errno, sqlState, advice, isRetried) => {
    const url = await startDatabaseStub((sql) =>
      sql.startsWith('set') ? NO_ROW_CHANGED : encodeError(errno, sqlState),
    );
    const { backend } = await openTestStorage(url);
    const error = await hasData(backend).catch((thrown: unknown) => thrown);
    expect(String(error)).toContain('MOVEOUT_DATABASE_URL');
    expect(String(error)).toMatch(advice);
    expect(error instanceof StorageUnavailableError).toBe(isRetried);
  },
);

it.each([
  {
    cause: 'a wrong password on OceanBase',
    errno: 1045,
    sqlState: '42000',
    advice: 'password',
    isRetried: false,
  },
  {
    cause: "an OceanBase tenant's allowlist",
    errno: 1227,
    sqlState: '42501',
    advice: 'ob_tcp_invited_nodes',
    isRetried: false,
  },
  {
    cause: "the server's connection limit",
    errno: 1040,
    sqlState: '08004',
    advice: 'limit',
    isRetried: true,
  },
  { cause: "the user's connection limit", errno: 1203, sqlState: '42000', advice: 'limit', isRetried: true },
  { cause: "the user's resource limit", errno: 1226, sqlState: '42000', advice: 'limit', isRetried: true },
])('names $cause as the cause of error $errno', async ({ errno, sqlState, advice, isRetried }) => {
  const { backend } = await openTestStorage(await startDatabaseStub(() => encodeError(errno, sqlState)));

  const error = await hasData(backend).catch((thrown: unknown) => thrown);

  expect({ message: String(error), isRetried: error instanceof StorageUnavailableError }).toEqual({
    message: expect.stringContaining(advice),
    isRetried,
  });
});

it('closes a connection whose session cannot be set up', async () => {
  // The stub cannot stop while a connection is open, which fails this test.
  const { backend } = await openTestStorage(await startDatabaseStub(() => encodeError(1227, '42000')));
  await expect(backend.read('a')).rejects.toThrow('denied');
});

type Script = Record<string, QueryReply[]>;
const HANG_UP: QueryReply = [];
const NO_TABLE = encodeError(1146, '42S02');

/** Opens a database that gives the scripted replies, in turn, to the statements that contain their key. */
async function openScripted(script: Script, options = {}) {
  const statements: string[] = [];
  const url = await startDatabaseStub((sql) => {
    statements.push(sql);
    const [, replies] = Object.entries(script).find(([key]) => sql.includes(key)) ?? [];
    // The lease belongs to whoever last tried to take it.
    const [, holder = ''] = /.*set holder = '(.*?)'/s.exec(statements.join()) ?? [];
    const usual = sql.startsWith('select')
      ? encodeRows('holder,renewal,content,path', `${holder},7,old,active/a`)
      : ONE_ROW_CHANGED;
    return replies?.shift() ?? usual;
  });
  // The trace has the first word of each statement, or `lock` for the check of the lease.
  const getTrace = () =>
    statements.map((sql) => (/holder = .* for update/.test(sql) ? 'lock' : sql.split(' ')[0])).join(' ');
  const storage = await openStorage(url, options);
  onTestFinished(storage.close);
  return { ...storage, statements, getTrace };
}

it.each<[string, Script, string | undefined, string]>([
  ['succeeds', {}, undefined, 'replace COMMIT'],
  ['has no lease', { 'for update': [encodeRows('id')] }, 'storage-failed', 'set'],
  ['fails before its commit', { replace: [HANG_UP] }, 'storage-failed', 'replace set'],
  [
    'meets lock conflicts',
    { replace: [encodeError(1205)], COMMIT: [encodeError(1213)] },
    undefined,
    'replace set START lock replace COMMIT set START lock replace COMMIT',
  ],
  ['loses its commit', { COMMIT: [HANG_UP] }, 'storage-failed', 'replace COMMIT set lock select'],
  [
    'loses only the response',
    { COMMIT: [HANG_UP], content: [encodeRows('content', 'new')] },
    undefined,
    'replace COMMIT set lock select',
  ],
  [
    'cannot wait for its commit',
    { COMMIT: [HANG_UP], 'for update': [encodeRows('id', '1'), HANG_UP] },
    'write-outcome-unknown',
    'replace COMMIT set lock set lock',
  ],
])(
  'reports the outcome of a write that %s, and reads nothing that a pending commit may change',
  async (_, script, code, trace) => {
    const { backend, getTrace, statements } = await openScripted(script);
    expect(await backend.write('a', 'new').catch(getErrorCode)).toBe(code);
    expect(await backend.list('active')).toEqual(['a']);
    expect(getTrace()).toBe(`set START lock ${trace} select`);
    expect(statements.join()).toMatch(
      /autocommit = 1, sql_mode.*wait_timeout = 20,.*'active\/%' order by path$/,
    );
  },
);

it('creates only the missing table, recognizes its own lease after a lost response, and changes no other', async () => {
  const script = { 'file limit': [NO_TABLE], 'set holder': [HANG_UP], 'set renewal': [NO_ROW_CHANGED] };
  const { lease, close, statements, getTrace } = await openScripted(script, { ttlSeconds: 0.04 });
  await new Promise<void>((onLost) => void lease.acquire({ ...CALLBACKS, onLost }));
  await close();
  expect(getTrace()).toBe('set select select create insert select update set select update update update');
  // The last statements take, renew and release the lease.
  expect(statements.slice(-3).join('\n')).toMatch(
    /mark = '\w{32}'.*\+ 1 (where id = 1 and holder = '.+') and renewal = 7\n.*\+ 1 \1\n.*'' \1$/,
  );
});

it('loses the race for a free lease, and notices that the winner renews it with another key', async () => {
  const leases = [',0,', 'other,1,theirs', 'other,2,theirs'].map((row) =>
    encodeRows('holder,renewal,mark', row),
  );
  const { lease } = await openScripted({ 'select *': leases, 'set holder': [NO_ROW_CHANGED] });
  await expect(lease.acquire(CALLBACKS)).rejects.toThrow('MOVEOUT_KEY_FILE');
});

it('takes missing tables for a new installation, and still finds a missing privilege', async () => {
  const { backend, getTrace } = await openScripted({
    replace: [encodeError(1142, '42000')],
    moveout_: Array(7).fill(NO_TABLE),
  });
  expect(await hasData(backend)).toBe(false);
  await expect(backend.assertPrivileges?.()).rejects.toThrow('grant');
  expect(getTrace()).toContain('create create insert update replace');
});

it('gives up on a stalled response after five seconds, and only then runs the next statement', async () => {
  const { backend, getTrace } = await openScripted({ delete: [['\x01']], content: [encodeRows('content')] });
  const expireTimeout = watchTimeouts(5_000);
  const results = Promise.all([backend.remove('a').catch(getErrorCode), backend.read('b')]);
  await expect.poll(getTrace).toBe('set START lock delete');
  await expireTimeout();
  expect(await results).toEqual(['storage-failed', undefined]);
});
