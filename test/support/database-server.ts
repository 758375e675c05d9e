/** Database servers of their own for a test, each in an empty folder and on a free port. `.ci/run` installs them. */
import { execFile, spawn, spawnSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import { mkdir, mkdtemp, rm } from 'node:fs/promises';
import { tmpdir, userInfo } from 'node:os';
import { join, resolve } from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import { promisify } from 'node:util';
import { createConnection } from 'mysql2/promise';
import { type WatchedProcess, watchProcess } from './bot-process.ts';
import { findFreePort } from './free-port.ts';
import { waitUntil } from './wait-until.ts';

interface DatabaseEngine {
  readonly name: string;
  readonly isInstalled: boolean;
  /** Makes an empty folder ready. */
  prepare(folder: string): Promise<void>;
  start(folder: string, port: number): WatchedProcess;
}

/** Debian's package has the server there, which is not on everybody's path. */
const env = { ...process.env, PATH: `${process.env.PATH}:/usr/sbin` };

/** As micromamba installs it. */
const MYSQLD_PATH = resolve('.mysql/bin/mysqld');

export const MYSQL: DatabaseEngine = {
  name: 'MySQL',
  isInstalled: existsSync(MYSQLD_PATH),
  async prepare(folder) {
    await promisify(execFile)(MYSQLD_PATH, [...buildServerArgs(folder), '--initialize-insecure']);
  },
  start(folder, port) {
    return watchProcess(
      spawn(MYSQLD_PATH, [...buildServerArgs(folder), ...buildNetworkArgs(folder, port), '--mysqlx=OFF']),
    );
  },
};

export const MARIADB: DatabaseEngine = {
  name: 'MariaDB',
  isInstalled: spawnSync('mariadbd', ['--version'], { env }).status === 0,
  async prepare(folder) {
    const args = [...buildServerArgs(folder), '--auth-root-authentication-method=normal'];
    await promisify(execFile)('mariadb-install-db', args, { env });
  },
  start(folder, port) {
    return watchProcess(
      spawn('mariadbd', [...buildServerArgs(folder), ...buildNetworkArgs(folder, port)], { env }),
    );
  },
};

function buildServerArgs(folder: string): string[] {
  return ['--no-defaults', `--datadir=${join(folder, 'data')}`, `--user=${userInfo().username}`];
}

function buildNetworkArgs(folder: string, port: number): string[] {
  return [`--port=${port}`, '--bind-address=127.0.0.1', `--socket=${join(folder, 'db.sock')}`];
}

/** Seekdb: OceanBase's engine on one machine, out of a Python package. */
const SEEKDB_DIR = resolve('.seekdb/pylibseekdb');

export const OCEANBASE: DatabaseEngine = {
  name: 'OceanBase',
  isInstalled: existsSync(join(SEEKDB_DIR, 'seekdb')),
  async prepare(folder) {
    for (const name of ['etc', 'log', 'run', 'store']) await mkdir(join(folder, name));
  },
  start(folder, port) {
    const places = ['--port', `${port}`, '--base-dir', folder, '--data-dir', join(folder, 'store')];
    const sizes = ['mysql_port_mode=specified', 'memory_budget=1G', 'log_disk_size=2G'];
    const args = [
      '--nodaemon',
      ...places,
      '--log-level',
      'WARN',
      ...sizes.flatMap((one) => ['--parameter', one]),
    ];
    const libraries = { LD_LIBRARY_PATH: `${SEEKDB_DIR}:${SEEKDB_DIR}.libs` };
    return watchProcess(spawn(join(SEEKDB_DIR, 'seekdb'), args, { env: { ...env, ...libraries } }));
  },
};

/** A company may have set these for everybody. */
const UNUSUAL_GLOBAL_SETTINGS = [
  "autocommit = 0, global sql_mode = 'ANSI_QUOTES,NO_BACKSLASH_ESCAPES'",
  'transaction isolation level serializable',
  'sql_safe_updates = 1',
];

export type DatabaseServer = Awaited<ReturnType<typeof startDatabase>>;

export async function startDatabase(engine: DatabaseEngine) {
  const folder = await mkdtemp(join(tmpdir(), 'moveout-database-'));
  const port = await findFreePort();
  await engine.prepare(folder);
  const root = { host: '127.0.0.1', port, user: 'root' };

  async function query(sql: string): Promise<void> {
    const connection = await createConnection(root);
    await connection.query(sql).finally(() => connection.destroy());
  }
  async function start(): Promise<WatchedProcess> {
    // A kill leaves it.
    await rm(join(folder, 'run', 'seekdb.pid'), { force: true });
    const server = engine.start(folder, port);
    const isReady = () =>
      query('select 1').then(
        () => true,
        () => undefined,
      );
    await waitUntil(isReady, () => `${engine.name} does not start:\n${server.stderr()}`, {
      timeoutMs: 60_000,
    });
    for (const one of UNUSUAL_GLOBAL_SETTINGS) await query(`set global ${one}`);
    return server;
  }
  let server = await start();
  let databases = 0;
  return {
    folder,
    query,
    /** The URL of a new, empty database. */
    async createDatabase(): Promise<string> {
      databases += 1;
      await query(`create database moveout${databases}`);
      return `mysql://root@127.0.0.1:${port}/moveout${databases}`;
    },
    /** It dies, and is back after some time. */
    async crashAndRestart(ms: number): Promise<void> {
      server.kill('SIGKILL');
      await server.exited;
      await pause(ms);
      server = await start();
    },
    async stop(): Promise<void> {
      server.kill('SIGKILL');
      await server.exited;
      await rm(folder, { recursive: true, force: true });
    },
  };
}
