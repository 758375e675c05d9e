/** Stores files in a database table that several machines can share: OceanBase (MySQL mode), MySQL or MariaDB. */

import { randomUUID } from 'node:crypto';
import type { Connection, QueryError, ResultSetHeader, RowDataPacket } from 'mysql2/promise';
import { createConnection } from 'mysql2/promise';
import PQueue from 'p-queue';
import pTimeout from 'p-timeout';
import { getErrorCode, StorageError, WriteOutcomeUnknownError } from '../../ports/errors.ts';
import type { StorageBackend } from '../../ports/storage.ts';
import { createLease, type Lease, type LeaseOptions, type LeaseStore } from '../lease.ts';
import type { StorageHandle } from '../storage-handle.ts';
import { createLeaseNotHeldError, StorageUnavailableError, withWriteVerification } from './backend.ts';

type SqlValues = (string | number | Uint8Array)[];

/** A server's default engine may lack the row locks that keep a former leader from writing. */
const TABLE_OPTIONS = 'engine = InnoDB default charset = utf8mb4 collate = utf8mb4_bin';
const CREATE_SQL_BY_TABLE = {
  moveout_file: `create table if not exists moveout_file (path varchar(100) primary key, content longblob not null) ${TABLE_OPTIONS}`,
  moveout_lease: `create table if not exists moveout_lease
    (id int primary key, holder varchar(40) not null, renewal int not null, mark varchar(40) not null) ${TABLE_OPTIONS}`,
};
const INSERT_LEASE_SQL = "insert ignore into moveout_lease values (1, '', 0, '')";
const RENEW_LEASE_SQL = 'update moveout_lease set renewal = renewal + 1 where id = 1 and holder = ?';
/** Needs both the INSERT and the DELETE privilege. */
const WRITE_FILE_SQL = 'replace into moveout_file values (?, ?)';

/** Opens a database as a storage backend with its leader lease. It connects on first use. */
export function openMysqlStorage(url: string, options: LeaseOptions): StorageHandle {
  const { withConnection, close } = openSession(url, options.ttlSeconds);
  const holderId = randomUUID();
  const lease = createLease(createMysqlLeaseStore(withConnection, holderId, options.mark), options);
  return {
    backend: withWriteVerification(createMysqlBackend(withConnection, lease, holderId, toDisplayUrl(url))),
    lease,
    async close() {
      try {
        await lease.release();
      } finally {
        await close();
      }
    },
  };
}

/** Creates a backend that keeps each file in a row of `moveout_file`. Writes fail unless `holderId` has the lease. */
function createMysqlBackend(
  withConnection: ConnectionRunner,
  lease: Lease,
  holderId: string,
  location: string,
): StorageBackend {
  /**
   * Set while a commit has no response. That commit holds the lease's row lock until it ends, so the next
   * read waits for the lock to see its result.
   */
  let isCommitInDoubt = false;

  /** Verifies that this process holds the lease, and locks its row until the transaction ends. */
  async function lockLease(connection: Connection): Promise<void> {
    const rows = await queryRows(connection, 'select id from moveout_lease where holder = ? for update', [
      holderId,
    ]);
    if (rows.length === 0) throw createLeaseNotHeldError();
    isCommitInDoubt = false;
  }

  /** Runs a write in one transaction with the check of the lease, so that a former leader cannot write. */
  async function execute(sql: string, values: SqlValues): Promise<void> {
    await withConnection(async (connection) => {
      await connection.beginTransaction();
      await lockLease(connection);
      await connection.query(sql, values);

      isCommitInDoubt = true;
      await connection.commit();
      isCommitInDoubt = false;
    }).catch((error: unknown) => {
      throw isCommitInDoubt ? new WriteOutcomeUnknownError(error) : error;
    });
  }

  const query = (sql: string, values: SqlValues) =>
    withConnection(async (connection) => {
      if (isCommitInDoubt) await lockLease(connection);

      // Only the leader locks its reads: a standby would wait behind a dead leader, and a backup may have only SELECT.
      // `isHeld` would not do: after an outage, writes succeed before the lease has been renewed.
      if (lease.hasBeenHeld()) return queryPrimary(connection, sql, values);
      return queryRows(connection, sql, values);
    });

  return {
    location,
    async read(path) {
      const [row] = await query('select content from moveout_file where path = ?', [path]);
      return row === undefined ? undefined : requireBytes(row.content, path);
    },
    write: (path, content) => execute(WRITE_FILE_SQL, [path, Buffer.from(content)]),
    remove: (path) => execute('delete from moveout_file where path = ?', [path]),
    async list(folder) {
      const sql = 'select path from moveout_file where path like ? order by path';
      const rows = await query(sql, [`${folder}/%`]);
      return rows.map(({ path }) => String(requireBytes(path, folder)).slice(folder.length + 1));
    },
    assertPrivileges: () => withConnection(assertPrivileges),
  };
}

/**
 * Returns the statements that create the missing tables and the lease's row. Existing tables are left out, because
 * even `create table if not exists` needs the CREATE privilege.
 */
async function fetchSetupStatements(connection: Connection): Promise<string[]> {
  const statements: string[] = [];
  for (const [table, sql] of Object.entries(CREATE_SQL_BY_TABLE)) {
    await connection.query(`select 1 from ${table} limit 0`).catch((error: unknown) => {
      if (getErrorCode(error) !== 'ER_NO_SUCH_TABLE') throw error;
      statements.push(sql);
    });
  }
  return [...statements, INSERT_LEASE_SQL];
}

/**
 * Throws if the user lacks a privilege that Moveout needs. The writes are prepared without being run, at which
 * point MySQL and MariaDB check the privileges. OceanBase does not.
 */
async function assertPrivileges(connection: Connection): Promise<void> {
  for (const sql of [...(await fetchSetupStatements(connection)), RENEW_LEASE_SQL, WRITE_FILE_SQL]) {
    await connection.prepare(sql).catch((error: unknown) => {
      // Other errors prove nothing: a table may not exist yet, or a proxy may not support prepared statements.
      if (getErrorCode(error) === 'ER_TABLEACCESS_DENIED_ERROR') throw error;
    });
  }
}

/**
 * Creates a lease store on the one row of `moveout_lease`, in which an empty holder means that the lease is free.
 *
 * Every update names the primary key, because `sql_safe_updates` rejects those that do not.
 */
function createMysqlLeaseStore(withConnection: ConnectionRunner, holderId: string, mark: string): LeaseStore {
  /** Runs a statement, and returns the number of affected rows. */
  const execute = (sql: string, values: SqlValues = []) =>
    withConnection(
      async (connection) => (await connection.query<ResultSetHeader>(sql, values))[0].affectedRows,
    );

  let hasTables = false;
  let lastRead = { holder: '', renewal: 0 };

  return {
    async readHolder() {
      if (!hasTables) {
        for (const sql of await withConnection(fetchSetupStatements)) await execute(sql);
        hasTables = true;
      }

      const [row] = await withConnection((connection) =>
        queryRows(connection, 'select * from moveout_lease'),
      );
      lastRead = { holder: String(row?.holder), renewal: Number(row?.renewal) };

      // If this process is the holder, an earlier `tryAcquire` succeeded but its response was lost.
      if (['', holderId].includes(lastRead.holder)) return undefined;
      return { renewal: `${lastRead.holder} ${lastRead.renewal}`, mark: String(row?.mark) };
    },

    async tryAcquire() {
      // The update matches only if no one has taken or renewed the lease since it was read.
      const sql =
        'update moveout_lease set holder = ?, mark = ?, renewal = renewal + 1 where id = 1 and holder = ? and renewal = ?';
      return (await execute(sql, [holderId, mark, lastRead.holder, lastRead.renewal])) === 1;
    },

    async renew() {
      return (await execute(RENEW_LEASE_SQL, [holderId])) === 1;
    },

    async release() {
      await execute("update moveout_lease set holder = '' where id = 1 and holder = ?", [holderId]);
    },
  };
}

/**
 * Returns every value but NULL as a Buffer, whatever its column's type. A proxy may label a blob as text, and decoding
 * that would damage the secrets, which are not valid UTF-8.
 */
async function queryRows(
  connection: Connection,
  sql: string,
  values: SqlValues = [],
): Promise<RowDataPacket[]> {
  const [rows] = await connection.query<RowDataPacket[]>({ sql, typeCast: false }, values);
  return rows;
}

/** Keeps an unusable row from passing for a missing file. */
function requireBytes(value: unknown, fileOrFolder: string): Buffer {
  if (Buffer.isBuffer(value)) return value;
  throw new StorageError(
    `Moveout's database returned an unexpected row for "${fileOrFolder}". Check the table moveout_file, MOVEOUT_DATABASE_URL and any database proxy.`,
  );
}

/**
 * Runs a `select` with a lock, which ends at once in autocommit. That forces a strong read on OceanBase, and a proxy that
 * splits reads sends it to the primary if `for update` comes last. A read-only server refuses locks, so it gets a plain
 * read, which may be outdated.
 */
function queryPrimary(connection: Connection, sql: string, values: SqlValues): Promise<RowDataPacket[]> {
  return queryRows(connection, `${sql} for update`, values).catch((error: unknown) => {
    if (!READ_ONLY_ERRNOS.includes(getErrno(error))) throw error;
    return queryRows(connection, sql, values);
  });
}

/** Removes the password and the options, which may contain a private key. */
function toDisplayUrl(text: string): string {
  const { protocol, username, host, pathname } = new URL(text);
  return `${protocol}//${username}@${host}${pathname}`;
}

const QUERY_TIMEOUT_MS = 5_000;
/** Deadlock and lock wait timeout. After either one, the transaction should be retried. */
const RETRYABLE_ERRNOS = [1213, 1205];
const MAX_RETRIES = 5;

/** Overrides the server's defaults, some of which disable the backslash escapes that the driver relies on. */
const SESSION_SETUP_SQL = "set session autocommit = 1, sql_mode = 'STRICT_TRANS_TABLES', wait_timeout = ?";

/**
 * Runs `work` on the connection, retrying after lock conflicts. Throws {@link StorageUnavailableError} on a
 * timeout.
 */
type ConnectionRunner = <T>(work: (connection: Connection) => Promise<T>) => Promise<T>;

/**
 * Serializes all work on one connection. The server closes it after `idleSeconds` without traffic, which
 * releases the locks of a machine that has crashed.
 */
function openSession(
  uri: string,
  idleSeconds: number,
): { withConnection: ConnectionRunner; close(): Promise<void> } {
  const queue = new PQueue({ concurrency: 1 });
  let pendingConnection: Promise<Connection> | undefined;

  function connect(): Promise<Connection> {
    // OceanBase does not support the driver's default collation.
    const options = { uri, charset: 'utf8mb4_bin', connectTimeout: QUERY_TIMEOUT_MS };
    const opened: Promise<Connection> = createConnection(options).then((connection) =>
      // On a connection that broke while idle, the next query would fail without a reason. A new one either works, or
      // reveals the cause, such as a changed password.
      connection.on('error', () => {
        if (pendingConnection === opened) dropConnection();
      }),
    );
    return opened;
  }

  function dropConnection(): void {
    // A failed connection has nothing to destroy, and `runWithRetries` reports its error.
    void pendingConnection?.then((connection) => connection.destroy()).catch(() => undefined);
    pendingConnection = undefined;
  }

  /** Runs `work` with a time limit, and connects first if there is no connection. */
  async function runWithRetries<T>(
    work: (connection: Connection) => Promise<T>,
    retriesLeft: number,
  ): Promise<T> {
    const isNew = pendingConnection === undefined;
    pendingConnection ??= connect();

    // The setup is not part of `connect`, so that `dropConnection` also closes a connection on which it fails or hangs.
    const result = pendingConnection.then(async (connection) => {
      if (isNew) await connection.query(SESSION_SETUP_SQL, [Math.ceil(idleSeconds)]);
      return work(connection);
    });

    try {
      return await pTimeout(result, {
        milliseconds: QUERY_TIMEOUT_MS,
        message: 'The query timed out.',
      });
    } catch (error) {
      // The connection may hang or be in the middle of a transaction, so it is not used again.
      dropConnection();

      const isRetryable = RETRYABLE_ERRNOS.includes(getErrno(error));
      if (isRetryable && retriesLeft > 0) return runWithRetries(work, retriesLeft - 1);

      if (error instanceof StorageError || isProgrammingError(error)) throw error;
      throw toStorageError(error);
    }
  }

  return {
    withConnection: (work) => queue.add(() => runWithRetries(work, MAX_RETRIES)),
    close: () => queue.onIdle().then(dropConnection),
  };
}

/** Returns 0 for an error without a number, such as a timeout. */
function getErrno(error: unknown): number {
  const { errno = 0 }: Partial<QueryError> = error instanceof Error ? error : {};
  return errno;
}

/** Driver and network errors are plain `Error`s or have a `code`, which distinguishes them from bugs. */
function isProgrammingError(error: unknown): boolean {
  return (error instanceof TypeError || error instanceof ReferenceError) && !('code' in error);
}

/** MySQL 8 rejects most logins without TLS, and then gives a wrong password the same error. */
const TLS_REQUIRED_CODES = ['PUBLIC_KEY_RETRIEVAL_NOT_ALLOWED', 'ER_SECURE_TRANSPORT_REQUIRED'];
const EXPIRED_PASSWORD_CODES = ['ER_MUST_CHANGE_PASSWORD', 'ER_MUST_CHANGE_PASSWORD_LOGIN'];
/** A read-only server, transaction, storage engine or schema, and an OceanBase standby tenant. */
const READ_ONLY_ERRNOS = [1290, 1792, 1836, 3989, 4688];
/** These end when the load does, although the last two have the SQLSTATE of a rejected statement. */
const LIMIT_CODES = ['ER_CON_COUNT_ERROR', 'ER_TOO_MANY_USER_CONNECTIONS', 'ER_USER_LIMIT_REACHED'];
/** MySQL's number and MariaDB's. The driver gives the latter the name of an unrelated MySQL error. */
const LOCKED_ACCOUNT_ERRNOS = [3118, 4151];

/** Converts a driver error. One that may be transient becomes a {@link StorageUnavailableError}. */
function toStorageError(error: unknown): StorageError {
  const details: Partial<QueryError> = error instanceof Error ? error : {};
  const { errno = 0, sqlState = '' } = details;
  // The driver has no names for most of OceanBase's errors.
  const code = details.code ?? (errno === 0 ? 'no response' : `error ${errno}`);

  const rejection = formatRejection(code, errno, sqlState);
  if (rejection !== undefined) return new StorageError(rejection, { cause: error });
  return new StorageUnavailableError(formatOutage(code, errno), { cause: error });
}

/** Explains an error that may be transient. A server is also read-only for a while during a failover. */
function formatOutage(code: string, errno: number): string {
  if (LIMIT_CODES.includes(code)) {
    return `Moveout's database has reached a limit on connections or queries (${code}). Raise that limit for the server, or for the user in MOVEOUT_DATABASE_URL.`;
  }
  if (READ_ONLY_ERRNOS.includes(errno)) {
    return `Moveout's database is read-only (${code}). Make it writable, or put the primary server in MOVEOUT_DATABASE_URL.`;
  }
  const advice = /SSL|CERT/.test(code)
    ? 'Make sure that it supports TLS and that its certificate is trusted, and check the ssl option in MOVEOUT_DATABASE_URL.'
    : 'Make sure that it is running, and check the host and port in MOVEOUT_DATABASE_URL.';
  return `Moveout's database is unavailable (${code}). ${advice}`;
}

/** Explains a permanent error, such as a rejected login (SQLSTATE 28) or statement (42). Otherwise undefined. */
function formatRejection(code: string, errno: number, sqlState: string): string | undefined {
  if (LIMIT_CODES.includes(code)) return undefined;

  if (TLS_REQUIRED_CODES.includes(code)) {
    return `Moveout's database requires TLS. Add ?ssl={"rejectUnauthorized":true} to MOVEOUT_DATABASE_URL. If the login has worked before, also check its user name and password.`;
  }
  if (code === 'ER_BAD_DB_ERROR') {
    return `The database in MOVEOUT_DATABASE_URL does not exist (${code}). Create it, or correct its name.`;
  }
  if (LOCKED_ACCOUNT_ERRNOS.includes(errno)) {
    return 'The database user in MOVEOUT_DATABASE_URL is locked. Unlock it with ALTER USER ... ACCOUNT UNLOCK.';
  }
  if (EXPIRED_PASSWORD_CODES.includes(code)) {
    return `The database password has expired (${code}). Set a new password, and put it in MOVEOUT_DATABASE_URL.`;
  }
  if (code === 'ER_HOST_NOT_PRIVILEGED') {
    return `Moveout's database accepts no user from this host (${code}). Allow the user in MOVEOUT_DATABASE_URL to connect from it.`;
  }

  // OceanBase gives a wrong password SQLSTATE 42000. MariaDB also reports a login without the required TLS this way.
  if (code === 'ER_ACCESS_DENIED_ERROR' || sqlState.startsWith('28')) {
    return `Moveout cannot log in to its database (${code}). Check the user name and password in MOVEOUT_DATABASE_URL. If the server requires TLS, add ?ssl={"rejectUnauthorized":true} to it.`;
  }

  // OceanBase uses this error both for a login that the tenant does not allow and for a missing privilege.
  if (code === 'ER_SPECIFIC_ACCESS_DENIED_ERROR' && sqlState === '42501') {
    return `Moveout's database denied access (${code}). Make sure that the tenant's allowlist (ob_tcp_invited_nodes) includes this machine, and then check the grants of the user in MOVEOUT_DATABASE_URL.`;
  }

  if (sqlState.startsWith('42')) {
    return `Moveout's database denied access (${code}). Check the database name in MOVEOUT_DATABASE_URL, and grant its user CREATE, SELECT, INSERT, UPDATE and DELETE on that database.`;
  }
  return undefined;
}
