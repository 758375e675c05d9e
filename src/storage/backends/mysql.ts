/** Files in a table of a database, for several machines: OceanBase in MySQL mode, MySQL or MariaDB. */
import { randomUUID } from 'node:crypto';
import type { Connection, QueryError, ResultSetHeader, RowDataPacket } from 'mysql2/promise';
import { createConnection } from 'mysql2/promise';
import PQueue from 'p-queue';
import pTimeout from 'p-timeout';
import { StorageError, WriteOutcomeUnknownError } from '../../ports/errors.ts';
import type { StorageBackend } from '../../ports/storage.ts';
import { createLease, type LeaseOptions, type LeaseStore } from '../lease.ts';
import { createLeaseNotHeldError, StorageUnavailableError, withWriteVerification } from './backend.ts';

type SqlValues = (string | number | Uint8Array)[];

const TABLE_OPTIONS = 'default charset = utf8mb4 collate = utf8mb4_bin';
const SCHEMA_STATEMENTS = [
  `create table if not exists moveout_file (path varchar(100) primary key, content longblob not null) ${TABLE_OPTIONS}`,
  `create table if not exists moveout_lease
    (id int primary key, holder varchar(40) not null, renewal int not null, mark varchar(40) not null) ${TABLE_OPTIONS}`,
  "insert ignore into moveout_lease values (1, '', 0, '')",
];

export function openMysqlStorage(url: string, spec: LeaseOptions) {
  const { withConnection: ask, close } = openSession(url, spec.ttlSeconds);
  const me = randomUUID();
  const lease = createLease(createMysqlLeaseStore(ask, me, spec.mark), spec);
  return {
    backend: withWriteVerification(createMysqlBackend(ask, me, toDisplayUrl(url))),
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

function createMysqlBackend(ask: ConnectionRunner, me: string, place: string): StorageBackend {
  /** The answer to a commit was lost, and it may still run. It holds the lock until it ends, so the next read waits for the lock. */
  let isInDoubt = false;

  /** Locked, so nobody can take the lease until the transaction is over. */
  async function lock(to: Connection): Promise<void> {
    const found = await queryRows(to, 'select id from moveout_lease where holder = ? for update', [me]);
    if (found.length === 0) throw createLeaseNotHeldError();
    isInDoubt = false;
  }
  async function change(sql: string, values: SqlValues): Promise<void> {
    await ask(async (to) => {
      await to.beginTransaction();
      await lock(to);
      await to.query(sql, values);
      isInDoubt = true;
      await to.commit();
      isInDoubt = false;
    }).catch((fault: unknown) => {
      throw isInDoubt ? new WriteOutcomeUnknownError(fault) : fault;
    });
  }
  const read = (sql: string, values: SqlValues) =>
    ask(async (to) => {
      if (isInDoubt) await lock(to);
      return queryRows(to, sql, values);
    });

  return {
    location: place,
    async read(path) {
      const [row] = await read('select content from moveout_file where path = ?', [path]);
      return Buffer.isBuffer(row?.content) ? row.content : undefined;
    },
    write: (path, content) => change('replace into moveout_file values (?, ?)', [path, Buffer.from(content)]),
    remove: (path) => change('delete from moveout_file where path = ?', [path]),
    async list(folder) {
      const sql = 'select path from moveout_file where path like ? order by path';
      const found = await read(sql, [`${folder}/%`]);
      return found.map(({ path }) => String(path).slice(folder.length + 1));
    },
  };
}

/** Every update names the primary key, because `sql_safe_updates` rejects those that do not. */
function createMysqlLeaseStore(ask: ConnectionRunner, me: string, mark: string): LeaseStore {
  const change = (sql: string, values: SqlValues = []) =>
    ask(async (to) => (await to.query<ResultSetHeader>(sql, values))[0].affectedRows);
  let hasTables = false;
  let seen = { holder: '', renewal: 0 };
  return {
    async readHolder() {
      if (!hasTables) for (const sql of SCHEMA_STATEMENTS) await change(sql);
      hasTables = true;
      const [row] = await ask((to) => queryRows(to, 'select * from moveout_lease'));
      seen = { holder: String(row?.holder), renewal: Number(row?.renewal) };
      // With `me`, an earlier `take` has succeeded, but its answer was lost.
      if (['', me].includes(seen.holder)) return undefined;
      return { renewal: `${seen.holder} ${seen.renewal}`, mark: String(row?.mark) };
    },
    async tryAcquire() {
      const sql =
        'update moveout_lease set holder = ?, mark = ?, renewal = renewal + 1 where id = 1 and holder = ? and renewal = ?';
      return (await change(sql, [me, mark, seen.holder, seen.renewal])) === 1;
    },
    async renew() {
      const sql = 'update moveout_lease set renewal = renewal + 1 where id = 1 and holder = ?';
      return (await change(sql, [me])) === 1;
    },
    async release() {
      await change("update moveout_lease set holder = '' where id = 1 and holder = ?", [me]);
    },
  };
}

async function queryRows(to: Connection, sql: string, values: SqlValues = []): Promise<RowDataPacket[]> {
  const [found] = await to.query<RowDataPacket[]>(sql, values);
  return found;
}

/** The URL for people: without the password, and without the options, which may hold a private key. */
function toDisplayUrl(text: string): string {
  const { protocol, username, host, pathname } = new URL(text);
  return `${protocol}//${username}@${host}${pathname}`;
}

const QUERY_TIMEOUT_MS = 5_000;
/** Deadlock, and a lock that was not free in time: the database wants the transaction again. */
const RETRYABLE_ERRNOS = [1213, 1205];
const MAX_RETRIES = 5;

/** The database may have other defaults. The driver escapes with backslashes, which some of them forbid. */
const SESSION_SETUP_SQL = "set session autocommit = 1, sql_mode = 'STRICT_TRANS_TABLES', wait_timeout = ?";

/** Runs `work`, perhaps several times. Throws {@link StorageUnavailableError} when no answer came. */
type ConnectionRunner = <T>(work: (to: Connection) => Promise<T>) => Promise<T>;

/** One connection, one query at a time. The database closes it after `idleSeconds` of silence, which frees the locks of a dead machine. */
function openSession(
  uri: string,
  idleSeconds: number,
): { withConnection: ConnectionRunner; close(): Promise<void> } {
  const questions = new PQueue({ concurrency: 1 });
  let connection: Promise<Connection> | undefined;

  async function connect(): Promise<Connection> {
    // OceanBase lacks the usual collation of the driver.
    const made = await createConnection({ uri, charset: 'utf8mb4_bin', connectTimeout: QUERY_TIMEOUT_MS });
    // Without a listener, an error of the connection would end the process. The next query fails with it anyway.
    made.on('error', () => undefined);
    await made.query(SESSION_SETUP_SQL, [Math.ceil(idleSeconds)]);
    return made;
  }
  function drop(): void {
    // A failed connection has nothing to destroy, and `tried` reports its error.
    void connection?.then((made) => made.destroy()).catch(() => undefined);
    connection = undefined;
  }
  async function tried<T>(work: (to: Connection) => Promise<T>, triesLeft: number): Promise<T> {
    connection ??= connect();
    try {
      return await pTimeout(connection.then(work), { milliseconds: QUERY_TIMEOUT_MS, message: 'No answer' });
    } catch (error) {
      drop();
      const { errno = 0 }: Partial<QueryError> = error instanceof Error ? error : {};
      if (RETRYABLE_ERRNOS.includes(errno) && triesLeft > 0) return tried(work, triesLeft - 1);
      throw error instanceof StorageError || isProgrammingError(error) ? error : toStorageError(error);
    }
  }
  return {
    withConnection: (work) => questions.add(() => tried(work, MAX_RETRIES)),
    close: () => questions.onIdle().then(drop),
  };
}

/** Errors of the driver and the network are plain `Error`s, or have a code. */
function isProgrammingError(error: unknown): boolean {
  return (error instanceof TypeError || error instanceof ReferenceError) && !('code' in error);
}

/** MySQL 8 refuses most logins without TLS. */
const TLS_REQUIRED_CODES = ['PUBLIC_KEY_RETRIEVAL_NOT_ALLOWED', 'ER_SECURE_TRANSPORT_REQUIRED'];

/** A refused login and a missing permission are final. Any other fault may pass, so it becomes a {@link StorageUnavailableError}. */
function toStorageError(error: unknown): StorageError {
  const { code = 'no answer', sqlState = '' }: Partial<QueryError> = error instanceof Error ? error : {};
  if (TLS_REQUIRED_CODES.includes(code))
    return new StorageError('The database of Moveout wants TLS. Add it to MOVEOUT_DATABASE_URL.', {
      cause: error,
    });
  const Fault = /^(28|42)/.test(sqlState) ? StorageError : StorageUnavailableError;
  return new Fault(`The database of Moveout cannot be used now (${code}).`, { cause: error });
}
