/**
 * Starts throwaway database servers, each in an empty directory and on a free port. `.ci/install-databases` installs
 * them.
 */
import { execFile, spawn, spawnSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import { mkdir, mkdtemp, rm } from 'node:fs/promises';
import { tmpdir, userInfo } from 'node:os';
import { join, resolve } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { promisify } from 'node:util';
import { createConnection, type RowDataPacket } from 'mysql2/promise';
import { type WatchedProcess, watchProcess } from '../process/bot-process.ts';
import { reservePort } from '../system/port-reservation.ts';
import { waitUntil } from '../system/wait-until.ts';

export interface DatabaseEngine {
  readonly name: string;
  readonly isInstalled: boolean;
  /** Initializes an empty data directory. */
  prepare(directory: string): Promise<void>;
  start(directory: string, port: number): WatchedProcess;
}

/** Debian installs the server in /usr/sbin, which is not on every user's PATH. */
const env = { ...process.env, PATH: `${process.env.PATH}:/usr/sbin` };

/** The path where `.ci/install-databases` installs MySQL with micromamba. */
const MYSQLD_PATH = resolve('.mysql/bin/mysqld');

export const MYSQL: DatabaseEngine = {
  name: 'MySQL',
  isInstalled: existsSync(MYSQLD_PATH),
  async prepare(directory) {
    await promisify(execFile)(MYSQLD_PATH, [...buildServerArgs(directory), '--initialize-insecure']);
  },
  start(directory, port) {
    return watchProcess(
      spawn(MYSQLD_PATH, [
        ...buildServerArgs(directory),
        ...buildNetworkArgs(directory, port),
        '--mysqlx=OFF',
      ]),
    );
  },
};

export const MARIADB: DatabaseEngine = {
  name: 'MariaDB',
  isInstalled: spawnSync('mariadbd', ['--version'], { env }).status === 0,
  async prepare(directory) {
    const args = [...buildServerArgs(directory), '--auth-root-authentication-method=normal'];
    await promisify(execFile)('mariadb-install-db', args, { env });
  },
  start: (directory, port) => spawnMariaDb(directory, port, []),
};

/** Returns a MariaDB whose server starts with these additional arguments. */
export function configureMariaDb(args: readonly string[]): DatabaseEngine {
  return { ...MARIADB, start: (directory, port) => spawnMariaDb(directory, port, args) };
}

function spawnMariaDb(directory: string, port: number, args: readonly string[]): WatchedProcess {
  return watchProcess(
    spawn('mariadbd', [...buildServerArgs(directory), ...buildNetworkArgs(directory, port), ...args], {
      env,
    }),
  );
}

function buildServerArgs(directory: string): string[] {
  return [
    '--no-defaults',
    `--datadir=${join(directory, 'data')}`,
    // A server that starts deletes every temporary table in this folder, so it must not share one.
    `--tmpdir=${directory}`,
    `--user=${userInfo().username}`,
  ];
}

function buildNetworkArgs(directory: string, port: number): string[] {
  return [`--port=${port}`, '--bind-address=127.0.0.1', `--socket=${join(directory, 'db.sock')}`];
}

/** The location of seekdb, the single-node OceanBase engine, which ships in a Python package. */
const SEEKDB_DIR = resolve('.seekdb/pylibseekdb');

export const OCEANBASE: DatabaseEngine = {
  name: 'OceanBase',
  isInstalled: existsSync(join(SEEKDB_DIR, 'seekdb')),
  async prepare(directory) {
    for (const name of ['etc', 'log', 'run', 'store']) await mkdir(join(directory, name));
  },
  start(directory, port) {
    const locationArgs = [
      '--port',
      `${port}`,
      '--base-dir',
      directory,
      '--data-dir',
      join(directory, 'store'),
    ];
    const parameters = ['mysql_port_mode=specified', 'memory_budget=1G', 'log_disk_size=2G'];
    const args = [
      '--nodaemon',
      ...locationArgs,
      '--log-level',
      'WARN',
      ...parameters.flatMap((parameter) => ['--parameter', parameter]),
    ];
    const libraries = { LD_LIBRARY_PATH: `${SEEKDB_DIR}:${SEEKDB_DIR}.libs` };
    return watchProcess(spawn(join(SEEKDB_DIR, 'seekdb'), args, { env: { ...env, ...libraries } }));
  },
};

/** Non-default global settings that a company might use. Moveout must work despite them. */
const UNUSUAL_GLOBAL_SETTINGS = [
  "autocommit = 0, global sql_mode = 'ANSI_QUOTES,NO_BACKSLASH_ESCAPES'",
  'transaction isolation level serializable',
  'sql_safe_updates = 1',
];

export type DatabaseServer = Awaited<ReturnType<typeof startDatabase>>;

/** Starts a database server and waits until it accepts queries. */
export async function startDatabase(engine: DatabaseEngine) {
  const directory = await mkdtemp(join(tmpdir(), 'moveout-database-'));
  const port = await reservePort();
  await engine.prepare(directory);
  const root = { host: '127.0.0.1', port, user: 'root' };

  async function query(sql: string): Promise<RowDataPacket[]> {
    const connection = await createConnection(root);
    const [rows] = await connection.query<RowDataPacket[]>(sql).finally(() => connection.destroy());
    return rows;
  }
  async function start(): Promise<WatchedProcess> {
    // A killed server leaves a stale PID file behind.
    await rm(join(directory, 'run', 'seekdb.pid'), { force: true });
    const server = engine.start(directory, port);
    const probe = () => {
      if (server.hasExited()) throw new Error(`${engine.name} exited during its start:\n${server.stderr()}`);
      return query('select 1').catch(() => undefined);
    };
    await waitUntil(probe, () => `${engine.name} did not start:\n${server.stderr()}`, {
      timeoutMs: 60_000,
    });
    for (const setting of UNUSUAL_GLOBAL_SETTINGS) await query(`set global ${setting}`);
    return server;
  }
  let server = await start();
  let databaseCount = 0;
  return {
    folder: directory,
    port,
    query,
    /** Creates an empty database and returns its URL. */
    async createDatabase(): Promise<string> {
      databaseCount += 1;
      await query(`create database moveout${databaseCount}`);
      return `mysql://root@127.0.0.1:${port}/moveout${databaseCount}`;
    },
    /** Kills the server and restarts it after `downtimeMs`. */
    async crashAndRestart(downtimeMs: number): Promise<void> {
      server.kill('SIGKILL');
      await server.exited;
      await sleep(downtimeMs);
      server = await start();
    },
    async stop(): Promise<void> {
      server.kill('SIGKILL');
      await server.exited;
      await rm(directory, { recursive: true, force: true });
    },
  };
}
