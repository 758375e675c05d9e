/** What `moveout start` and `moveout doctor` say about mistakes in the setup of a real database. */

import { beforeAll, expect, it, onTestFinished } from 'vitest';
import { runDoctor } from '../../support/app/run-doctor.ts';
import { MARIADB, startDatabase } from '../../support/storage/database-server.ts';
import { describeDatabase } from '../../support/storage/database-suite.ts';
import { OFFLINE_SLACK, startCommand } from './command.ts';

/** Both passwords start with `Sesame`, which must never be printed. */
const DATABASE_PASSWORD = 'Sesame-Open-42';
const WRONG_PASSWORD = 'Sesame-Shut-7';
const DOCUMENTED_PRIVILEGES = 'create, select, insert, update, delete';

/** Only the storage is of interest, so nothing listens at these addresses. */
const ENV = {
  ...OFFLINE_SLACK,
  OCP_NAMES: 'hz',
  OCP_HZ_URL: 'http://127.0.0.1:1',
  OCP_HZ_ACCESS_KEY_ID: 'AKID',
  OCP_HZ_ACCESS_KEY_SECRET: 'very-secret-half',
};

interface DatabaseSetup {
  readonly privileges?: string;
  /** Follows `create user`. */
  readonly userOptions?: string;
  readonly editUrl?: (url: string) => string;
}

describeDatabase(MARIADB, (getServer) => {
  beforeAll(() => getServer().query('set global disconnect_on_expired_password = 1'));

  /** Creates an empty database and a user of the same name, and returns Moveout's environment. */
  async function createEnv({ privileges = DOCUMENTED_PRIVILEGES, userOptions = '', editUrl }: DatabaseSetup) {
    const { host, pathname } = new URL(await getServer().createDatabase());
    const name = pathname.slice(1);
    await getServer().query(
      `create user ${name}@localhost identified by '${DATABASE_PASSWORD}' ${userOptions}`,
    );
    await getServer().query(`grant ${privileges} on ${name}.* to ${name}@localhost`);
    const url = `mysql://${name}:${DATABASE_PASSWORD}@${host}/${name}`;
    return { ...ENV, MOVEOUT_DATABASE_URL: editUrl?.(url) ?? url };
  }

  /** Expects that `moveout start` exits with 1, and names this fix and the setting, but no password. */
  async function expectStartupError(env: Record<string, string>, fix: RegExp): Promise<void> {
    const bot = await startCommand('start', env);
    const error = await bot.waitForOutput(/Moveout did not start.*\n/);
    expect(error).toMatch(fix);
    expect(error).toContain('MOVEOUT_DATABASE_URL');
    expect((await bot.exited).code).toBe(1);
    expect(bot.stderr()).not.toContain('Sesame');
  }

  it.each<{ mistake: string; setup: DatabaseSetup; fix: RegExp }>([
    {
      mistake: 'a wrong password',
      setup: { editUrl: (url) => url.replace(DATABASE_PASSWORD, WRONG_PASSWORD) },
      fix: /name and password/,
    },
    // The server tells an ordinary user only that access is denied, and tells root that the database does not exist.
    {
      mistake: 'a mistyped database',
      setup: { editUrl: (url) => `${url}x` },
      fix: /Check the database name/,
    },
    {
      mistake: 'a missing database',
      setup: { editUrl: (url) => `${url.replace(/\/\/.*@/, '//root@')}x` },
      fix: /Create it/,
    },
    {
      mistake: 'a user without CREATE',
      setup: { privileges: 'select, insert, update, delete' },
      fix: /grant its user CREATE/,
    },
    { mistake: 'a locked account', setup: { userOptions: 'account lock' }, fix: /is locked.*Unlock/ },
    {
      mistake: 'an expired password',
      setup: { userOptions: 'password expire' },
      fix: /has expired.*new password/,
    },
  ])('does not start with $mistake, and names the same fix as doctor', async ({ setup, fix }) => {
    const env = await createEnv(setup);

    await expectStartupError(env, fix);

    const { failed, output } = await runDoctor(env);
    expect(failed).toContainEqual(expect.stringMatching(/^Storage \(/));
    expect(output).toMatch(fix);
    expect(output).not.toContain('Sesame');
  });

  it('refuses the data of an earlier version before it touches the lease', async () => {
    const env = await createEnv({});
    const table = `${new URL(env.MOVEOUT_DATABASE_URL).pathname.slice(1)}.moveout_`;
    // The server does not commit automatically, but it does commit the rows of a new table.
    // Taking the lease would create its table.
    await getServer().query(`create table ${table}file select 'version' as path, binary '2' as content`);

    await expectStartupError(env, /an earlier version.*empty storage/);

    await expect(getServer().query(`select * from ${table}lease`)).rejects.toThrow("doesn't exist");
  });

  it('does not start if the server requires TLS, and says to add ?ssl= to the URL', async () => {
    // This server has no certificate, so the setting could not be undone over TCP.
    const strictServer = await startDatabase(MARIADB);
    onTestFinished(strictServer.stop);
    const url = await strictServer.createDatabase();
    await strictServer.query('set global require_secure_transport = 1');

    await expectStartupError({ ...ENV, MOVEOUT_DATABASE_URL: url }, /\?ssl=/);
  });

  it('keeps waiting, and says why, if the URL asks for TLS and the server does not support it', async () => {
    const env = await createEnv({ editUrl: (url) => `${url}?ssl={"rejectUnauthorized":true}` });

    const bot = await startCommand('start', env);

    await bot.waitForOutput(/waiting for the database.*supports TLS.*MOVEOUT_DATABASE_URL/);
  });

  it('waits for a read-only server, and starts with the documented privileges once it is writable', async () => {
    const env = await createEnv({});
    expect((await runDoctor(env)).output).toContain('new installation');

    await getServer().query('set global read_only = 1');
    const bot = await startCommand('start', env);
    try {
      await bot.waitForOutput(/waiting for the database.*read-only.*MOVEOUT_DATABASE_URL/);
    } finally {
      await getServer().query('set global read_only = 0');
    }

    await bot.waitForOutput(/"message":"ready"/);
  });
});
