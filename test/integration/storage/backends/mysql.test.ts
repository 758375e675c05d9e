/**
 * What the backend sends to a database, and what it makes of the replies. A stub plays the server here, and
 * mysql.long.test.ts uses real ones.
 *
 * Each write is a transaction that first locks the lease's row. After any error, the backend opens a new connection,
 * which begins with `set up session`.
 */
import { describe, expect, it, onTestFinished } from 'vitest';
import { StorageError } from '../../../../src/ports/errors.ts';
import { StorageUnavailableError } from '../../../../src/storage/backends/backend.ts';
import { hasData } from '../../../../src/storage/format-version.ts';
import { openStorage } from '../../../../src/storage/storage.ts';
import { CALLBACKS, openTestStorage } from '../../../support/storage/backend-contract.ts';
import { watchTimeouts } from '../../../support/system/timeout-control.ts';
import {
  encodeError,
  encodeRow,
  NO_ROW_CHANGED,
  NO_ROWS,
  ONE_ROW_CHANGED,
  type QueryReply,
  startDatabaseStub,
} from './database-stub.ts';

/** A name for each statement that the backend sends. */
const STATEMENT_PATTERNS = {
  'set up session': /^set session/,
  begin: /^START TRANSACTION/,
  'lock lease': /^select id from moveout_lease where holder = .* for update/,
  commit: /^COMMIT/,
  'write file': /^replace into moveout_file/,
  'delete file': /^delete from moveout_file/,
  'read file': /^select content from moveout_file/,
  'list files': /^select path from moveout_file/,
  'probe file table': /^select 1 from moveout_file/,
  'probe lease table': /^select 1 from moveout_lease/,
  'create file table': /^create table if not exists moveout_file/,
  'create lease table': /^create table if not exists moveout_lease/,
  'insert lease row': /^insert ignore into moveout_lease/,
  'read lease': /^select \* from moveout_lease/,
  'take lease': /^update moveout_lease set holder = .*, mark =/,
  'renew lease': /^update moveout_lease set renewal/,
  'release lease': /^update moveout_lease set holder = '' where/,
};
type Statement = keyof typeof STATEMENT_PATTERNS;
const STATEMENTS = Object.keys(STATEMENT_PATTERNS) as Statement[];

const HANG_UP: QueryReply = [];
const NO_SUCH_TABLE = encodeError(1146, '42S02');
const LOCK_WAIT_TIMEOUT = encodeError(1205);
const DEADLOCK = encodeError(1213);
const LEASE_ROW = encodeRow({ id: '1' });

/**
 * Opens a database that gives each statement its scripted replies in turn. Any other statement succeeds: every file
 * contains "old", the only listed one is `active/a`, and the lease, at renewal 7, belongs to whoever last tried to take
 * it.
 *
 * @returns The storage, the names of the statements received so far, and the SQL that each name last stood for.
 */
async function openScripted(script: Partial<Record<Statement, QueryReply[]>>, options = {}) {
  const received: string[] = [];
  const lastSql: Partial<Record<Statement, string>> = {};
  const getHolder = () => /set holder = '(.*?)'/.exec(lastSql['take lease'] ?? '')?.[1] ?? '';

  const url = await startDatabaseStub((sql) => {
    const name = STATEMENTS.find((candidate) => STATEMENT_PATTERNS[candidate].test(sql));
    received.push(name ?? sql);
    if (name !== undefined) lastSql[name] = sql;

    const usualRow = encodeRow({ holder: getHolder(), renewal: '7', content: 'old', path: 'active/a' });
    const scriptedReply = name && script[name]?.shift();
    return scriptedReply ?? (sql.startsWith('select') ? usualRow : ONE_ROW_CHANGED);
  });
  const storage = await openStorage(url, options);
  onTestFinished(storage.close);
  return { ...storage, received, lastSql, getHolder };
}

describe('the connection', () => {
  it('is displayed without its password and its TLS options', async () => {
    const { backend } = await openTestStorage('mysql://moveout:hidden@db:3306/moveout?ssl={"key":"hidden"}');

    expect(backend.location).toBe('mysql://moveout@db:3306/moveout');
  });

  it('fails if the URL asks for TLS and the server does not offer it', async () => {
    const url = await startDatabaseStub(() => ONE_ROW_CHANGED);
    const { backend } = await openTestStorage(`${url}?ssl={"key":"hidden"}`);

    await expect(backend.read('a')).rejects.toThrow('check the ssl option in MOVEOUT_DATABASE_URL');
  });

  it("overrides the server's defaults, and has the server close it after a lease's duration without traffic", async () => {
    const { backend, lastSql } = await openScripted({}, { ttlSeconds: 20 });

    await backend.read('a');

    expect(lastSql['set up session']).toMatch(/autocommit = 1, sql_mode = .*, wait_timeout = 20$/);
  });

  it('is closed if its session cannot be set up', async () => {
    // Error 1227 denies access. The stub cannot stop while a connection is open, which would fail this test.
    const { backend } = await openTestStorage(await startDatabaseStub(() => encodeError(1227, '42000')));

    await expect(backend.read('a')).rejects.toThrow('denied');
  });

  it('gives up on a stalled response after five seconds, and only then runs the next statement', async () => {
    const beginningOfResult = ['\x01'];
    const { backend, received } = await openScripted({
      'delete file': [beginningOfResult],
      'read file': [NO_ROWS],
    });
    const expireTimeout = watchTimeouts(5_000);

    const removal = backend.remove('a').catch((error: unknown) => error);
    const read = backend.read('b');
    await expect.poll(() => received).toEqual(['set up session', 'begin', 'lock lease', 'delete file']);
    await expireTimeout();

    // The removal never reached its commit. The read then runs on a new connection, and finds no row.
    expect(await removal).toHaveProperty('code', 'storage-failed');
    expect(await read).toBeUndefined();
  });
});

describe("a server's error", () => {
  interface DatabaseErrorCase {
    cause: string;
    /** The server's number for the error, and its SQLSTATE. */
    errno: number;
    sqlState: string;
    /** A part of the message. Without any special advice, that has the driver's name for the error. */
    advice: RegExp;
  }

  /** Returns the error with which the first read of the storage fails. Ten errors outlast its five retries. */
  async function captureError({ errno, sqlState }: DatabaseErrorCase) {
    const { backend } = await openScripted({ 'read file': Array(10).fill(encodeError(errno, sqlState)) });
    return hasData(backend).catch((error: unknown) => error);
  }

  it.each<DatabaseErrorCase>([
    // This gets the general advice to check that the server is running, and its host and port.
    { cause: 'a shutdown', errno: 1053, sqlState: '08S01', advice: /host and port/ },
    // A server is read-only for a while during a failover.
    { cause: 'the read-only option', errno: 1290, sqlState: 'HY000', advice: /read-only/ },
    { cause: 'read-only mode', errno: 1836, sqlState: 'HY000', advice: /read-only/ },
    // The driver has no names for these.
    { cause: "OceanBase's startup", errno: 8001, sqlState: '08004', advice: /\(error 8001\)/ },
    { cause: "OceanBase's error 4669", errno: 4669, sqlState: 'HY000', advice: /\(error 4669\)/ },
    { cause: 'a deadlock at every attempt', errno: 1213, sqlState: '40001', advice: /DEADLOCK/ },
    { cause: "the server's connection limit", errno: 1040, sqlState: '08004', advice: /limit/ },
    { cause: "the user's connection limit", errno: 1203, sqlState: '42000', advice: /limit/ },
    { cause: "the user's resource limit", errno: 1226, sqlState: '42000', advice: /limit/ },
  ])('about $cause is explained, and counts as an outage that may end by itself', async (testCase) => {
    const error = await captureError(testCase);

    expect(error).toBeInstanceOf(StorageUnavailableError);
    expect(String(error)).toContain('MOVEOUT_DATABASE_URL');
    expect(String(error)).toMatch(testCase.advice);
  });

  it.each<DatabaseErrorCase>([
    { cause: 'a wrong password', errno: 1045, sqlState: '28000', advice: /user name and password/ },
    {
      cause: 'a wrong password on OceanBase',
      errno: 1045,
      sqlState: '42000',
      advice: /user name and password/,
    },
    { cause: 'a missing database', errno: 1049, sqlState: '42000', advice: /Create it/ },
    { cause: 'a missing privilege', errno: 1044, sqlState: '42000', advice: /grant its user/ },
    { cause: 'a locked account on MySQL', errno: 3118, sqlState: 'HY000', advice: /Unlock/ },
    { cause: 'a locked account on MariaDB', errno: 4151, sqlState: 'HY000', advice: /Unlock/ },
    { cause: 'a password that must be changed', errno: 1820, sqlState: 'HY000', advice: /expired/ },
    { cause: 'a login with an expired password', errno: 1862, sqlState: 'HY000', advice: /expired/ },
    { cause: 'a host that may not connect', errno: 1130, sqlState: 'HY000', advice: /from this host/ },
    {
      cause: "an OceanBase tenant's allowlist",
      errno: 1227,
      sqlState: '42501',
      advice: /ob_tcp_invited_nodes/,
    },
    { cause: 'a connection without the required TLS', errno: 3159, sqlState: 'HY000', advice: /\?ssl=/ },
  ])('about $cause names the fix, and is no outage, because waiting would not help', async (testCase) => {
    const error = await captureError(testCase);

    expect(error).toBeInstanceOf(StorageError);
    expect(error).not.toBeInstanceOf(StorageUnavailableError);
    expect(String(error)).toContain('MOVEOUT_DATABASE_URL');
    expect(String(error)).toMatch(testCase.advice);
  });
});

describe('a list', () => {
  it("asks for a folder's paths in order, and returns their file names", async () => {
    const { backend, lastSql } = await openScripted({ 'list files': [encodeRow({ path: 'active/a' })] });

    expect(await backend.list('active')).toEqual(['a']);
    expect(lastSql['list files']).toMatch(/like 'active\/%' order by path$/);
  });
});

describe.each<{ defect: string; reply: QueryReply }>([
  { defect: 'is NULL', reply: encodeRow({ content: null, path: null }) },
  { defect: 'has another name', reply: encodeRow({ CONTENT: '6', PATH: 'active/a' }) },
])('a row whose column $defect', ({ reply }) => {
  it('is a storage error, and not a missing file', async () => {
    const { backend } = await openScripted({ 'read file': [reply] });

    await expect(backend.read('version')).rejects.toBeInstanceOf(StorageError);
  });

  it('is a storage error, and not a folder without records', async () => {
    const { backend } = await openScripted({ 'list files': [reply] });

    await expect(backend.list('active')).rejects.toBeInstanceOf(StorageError);
  });
});

describe('a read or a list', () => {
  /** Opens the database as its leader, and forgets the statements that this took. */
  async function openAsLeader(script: Parameters<typeof openScripted>[0] = {}) {
    const storage = await openScripted(script, { ttlSeconds: 600 });
    await storage.lease.acquire(CALLBACKS);
    storage.received.length = 0;
    return storage;
  }

  it("is one statement outside a transaction, which ends with a lock, if it is the leader's", async () => {
    const { backend, received, lastSql } = await openAsLeader();

    await backend.read('a');
    await backend.list('active');

    expect(received).toEqual(['read file', 'list files']);
    expect(lastSql['read file']).toMatch(/ for update$/);
    expect(lastSql['list files']).toMatch(/ for update$/);
  });

  it('still locks after an outage has outlasted the lease, because writes succeed before the next renewal', async () => {
    const { backend, lease, lastSql } = await openScripted(
      { 'renew lease': Array(10_000).fill(HANG_UP) },
      { ttlSeconds: 0.04 },
    );
    await lease.acquire(CALLBACKS);
    await expect.poll(lease.isHeld).toBe(false);

    await backend.read('a');

    expect(lastSql['read file']).toMatch(/ for update$/);
  });

  it('locks nothing in a process that has lost the race for the lease', async () => {
    const { backend, lease, lastSql } = await openScripted({ 'take lease': [NO_ROW_CHANGED] });
    const giveUp = () => {
      throw new Error('waiting');
    };
    await expect(lease.acquire({ ...CALLBACKS, onWaiting: giveUp })).rejects.toThrow('waiting');

    await backend.read('a');
    await backend.list('active');

    expect(Object.values(lastSql).join()).not.toContain('for update');
  });

  it.each([
    { cause: 'the read-only option', errno: 1290 },
    { cause: 'a default of read-only transactions', errno: 1792 },
    { cause: 'read-only mode', errno: 1836 },
    { cause: "MySQL's read-only schema", errno: 3989 },
    { cause: "OceanBase's standby tenant", errno: 4688 },
  ])('goes without the lock only as long as $cause refuses it', async ({ errno }) => {
    const { backend, lastSql } = await openAsLeader({ 'read file': [encodeError(errno)] });

    expect(String(await backend.read('a'))).toBe('old');
    expect(lastSql['read file']).not.toContain('for update');

    await backend.read('a');
    expect(lastSql['read file']).toMatch(/ for update$/);
  });

  it('fails after any other error, because a plain read could be outdated', async () => {
    const shutdown = encodeError(1053, '08S01');
    const { backend, received } = await openAsLeader({ 'read file': [shutdown] });

    await expect(backend.read('a')).rejects.toBeInstanceOf(StorageUnavailableError);

    expect(received).toEqual(['read file']);
  });
});

// Each test lists a folder afterward, which must lock the lease first only while a commit may still be pending.
describe('a write', () => {
  const UNTIL_WRITE: Statement[] = ['set up session', 'begin', 'lock lease', 'write file'];
  const UNTIL_COMMIT: Statement[] = [...UNTIL_WRITE, 'commit'];
  /** A pending commit holds the lease's row, so the lock waits for its result. */
  const READ_BACK: Statement[] = ['set up session', 'lock lease', 'read file'];

  it('locks the lease, writes and commits', async () => {
    const { backend, received } = await openScripted({});

    await backend.write('a', 'new');
    await backend.list('active');

    expect(received).toEqual([...UNTIL_COMMIT, 'list files']);
  });

  it('fails without writing if this process does not hold the lease', async () => {
    const { backend, received } = await openScripted({ 'lock lease': [NO_ROWS] });

    await expect(backend.write('a', 'new')).rejects.toHaveProperty('code', 'storage-failed');
    await backend.list('active');

    expect(received).toEqual(['set up session', 'begin', 'lock lease', 'set up session', 'list files']);
  });

  it('fails without being read back if the connection breaks before its commit', async () => {
    const { backend, received } = await openScripted({ 'write file': [HANG_UP] });

    await expect(backend.write('a', 'new')).rejects.toHaveProperty('code', 'storage-failed');
    await backend.list('active');

    expect(received).toEqual([...UNTIL_WRITE, 'set up session', 'list files']);
  });

  it('starts over after each lock conflict, and succeeds', async () => {
    const { backend, received } = await openScripted({
      'write file': [LOCK_WAIT_TIMEOUT],
      commit: [DEADLOCK],
    });

    await backend.write('a', 'new');
    await backend.list('active');

    expect(received).toEqual([...UNTIL_WRITE, ...UNTIL_COMMIT, ...UNTIL_COMMIT, 'list files']);
  });

  it('fails if its commit gets no response, and the file still has its old content', async () => {
    const { backend, received } = await openScripted({
      commit: [HANG_UP],
      'read file': [encodeRow({ content: 'old' })],
    });

    await expect(backend.write('a', 'new')).rejects.toHaveProperty('code', 'storage-failed');
    await backend.list('active');

    expect(received).toEqual([...UNTIL_COMMIT, ...READ_BACK, 'list files']);
  });

  it('succeeds if its commit gets no response, but the file has the new content', async () => {
    const { backend, received } = await openScripted({
      commit: [HANG_UP],
      'read file': [encodeRow({ content: 'new' })],
    });

    await backend.write('a', 'new');
    await backend.list('active');

    expect(received).toEqual([...UNTIL_COMMIT, ...READ_BACK, 'list files']);
  });

  it('has an unknown outcome if the wait for its unanswered commit fails too, and the next read waits again', async () => {
    const { backend, received } = await openScripted({
      commit: [HANG_UP],
      // The write's own lock succeeds, and the one that waits for the commit breaks.
      'lock lease': [LEASE_ROW, HANG_UP],
    });

    await expect(backend.write('a', 'new')).rejects.toHaveProperty('code', 'write-outcome-unknown');
    await backend.list('active');

    const waitForCommit: Statement[] = ['set up session', 'lock lease'];
    expect(received).toEqual([...UNTIL_COMMIT, ...waitForCommit, ...waitForCommit, 'list files']);
  });
});

describe('the lease', () => {
  // The first attempt probes both tables, creates any that is missing, and inserts the lease's row unless that exists.
  // An empty holder means that the lease is free.
  const PROBES: Statement[] = ['set up session', 'probe file table', 'probe lease table'];
  const ACQUISITION: Statement[] = ['read lease', 'take lease'];

  it('is acquired after creating only the table that is missing', async () => {
    const { lease, received } = await openScripted(
      { 'probe file table': [NO_SUCH_TABLE] },
      { ttlSeconds: 600 },
    );

    await lease.acquire(CALLBACKS);

    expect(received).toEqual([...PROBES, 'create file table', 'insert lease row', ...ACQUISITION]);
  });

  it('is recognized as its own, and taken again without waiting for it to expire, after a lost response', async () => {
    const { lease, received } = await openScripted({ 'take lease': [HANG_UP] }, { ttlSeconds: 600 });

    await lease.acquire(CALLBACKS);

    expect(received).toEqual([
      ...PROBES,
      'insert lease row',
      ...ACQUISITION,
      'set up session',
      ...ACQUISITION,
    ]);
  });

  it("is taken only if it has not changed since it was read, and gets the fingerprint of this process's key", async () => {
    const { lease, lastSql } = await openScripted({
      'read lease': [encodeRow({ holder: '', renewal: '3' })],
    });

    await lease.acquire(CALLBACKS);

    // The mark is the fingerprint. The condition repeats the holder and the renewal that were read.
    expect(lastSql['take lease']).toMatch(
      /mark = '\w{32}', renewal = renewal \+ 1 where id = 1 and holder = '' and renewal = 3$/,
    );
  });

  it('is renewed and released only where it is still its own, and is lost if a renewal changes no row', async () => {
    const { lease, close, received, lastSql, getHolder } = await openScripted(
      { 'renew lease': [NO_ROW_CHANGED] },
      { ttlSeconds: 0.04 },
    );

    await new Promise<void>((onLost) => void lease.acquire({ ...CALLBACKS, onLost }));
    await close();

    const ifOwn = `where id = 1 and holder = '${getHolder()}'`;
    expect(received.slice(-3)).toEqual(['take lease', 'renew lease', 'release lease']);
    expect(lastSql['renew lease']).toBe(`update moveout_lease set renewal = renewal + 1 ${ifOwn}`);
    expect(lastSql['release lease']).toBe(`update moveout_lease set holder = '' ${ifOwn}`);
  });

  it('fails with a setup error if another process wins it, and renews it with a different key', async () => {
    const { lease } = await openScripted({
      // The lease is free at first. A renewal then shows that its winner is alive, and its mark that the key differs.
      'read lease': [
        encodeRow({ holder: '', renewal: '0', mark: '' }),
        encodeRow({ holder: 'other', renewal: '1', mark: 'their key' }),
        encodeRow({ holder: 'other', renewal: '2', mark: 'their key' }),
      ],
      'take lease': [NO_ROW_CHANGED],
    });

    await expect(lease.acquire(CALLBACKS)).rejects.toThrow('MOVEOUT_KEY_FILE');
  });

  it('goes to a standby with the same key once the leader releases it', async () => {
    const leader = await openScripted({}, { secret: 'shared key' });
    await leader.lease.acquire(CALLBACKS);
    const [, mark = ''] = /mark = '(\w+)'/.exec(leader.lastSql['take lease'] ?? '') ?? [];
    // The standby sees one renewal, and then a free lease. The driver returns the mark's column as a Buffer.
    const leaseRows = [
      encodeRow({ holder: 'leader', renewal: '1', mark }),
      encodeRow({ holder: 'leader', renewal: '2', mark }),
      encodeRow({ holder: '', renewal: '2', mark }),
    ];
    const standby = await openScripted({ 'read lease': leaseRows }, { secret: 'shared key' });

    await standby.lease.acquire(CALLBACKS);

    expect(standby.received.slice(-4)).toEqual(['read lease', 'read lease', 'read lease', 'take lease']);
  });
});

describe('a database without tables', () => {
  it('counts as a new installation', async () => {
    const { backend } = await openScripted({ 'read file': [NO_SUCH_TABLE] });

    expect(await hasData(backend)).toBe(false);
  });

  it('still reveals a missing privilege, because the check goes on after each missing table', async () => {
    const accessDenied = encodeError(1142, '42000');
    const { backend, received } = await openScripted({
      'probe file table': [NO_SUCH_TABLE],
      'probe lease table': [NO_SUCH_TABLE],
      'create file table': [NO_SUCH_TABLE],
      'create lease table': [NO_SUCH_TABLE],
      'insert lease row': [NO_SUCH_TABLE],
      'renew lease': [NO_SUCH_TABLE],
      'write file': [accessDenied],
    });

    await expect(backend.assertPrivileges?.()).rejects.toThrow('grant');

    // The check prepares, without running them, the statements that set up the tables, renew the lease and write a
    // file.
    expect(received.slice(-5)).toEqual([
      'create file table',
      'create lease table',
      'insert lease row',
      'renew lease',
      'write file',
    ]);
  });
});
