/** The MySQL backend against real servers: the contracts of every backend, and what only a database can get wrong. */
import { describe, expect, it, onTestFinished } from 'vitest';
import {
  describeStorageContract,
  openAsLeader,
  openTestStorage,
} from '../../../support/storage/backend-contract.ts';
import { startDatabaseProxy } from '../../../support/storage/database-proxy.ts';
import { type DatabaseServer, MARIADB, MYSQL, OCEANBASE } from '../../../support/storage/database-server.ts';
import { describeDatabase } from '../../../support/storage/database-suite.ts';

describeDatabase(MARIADB, (getServer) => {
  testEveryEngine(getServer);

  it('blames the login if the password has changed, and the server has closed the idle connection', async () => {
    const { createDatabase, query } = getServer();
    await query("grant all on *.* to rotated@localhost identified by 'old'");
    const { backend } = await openTestStorage((await createDatabase()).replace('root', 'rotated:old'));
    await backend.assertPrivileges?.();

    await query('kill user rotated');
    await query("alter user rotated@localhost identified by 'new'");

    await expect(backend.read('a')).rejects.toThrow('user name and password');
  });

  // One engine is enough for these, and MariaDB creates a user and grants its privileges in one statement.
  describe('a user who lacks one privilege', () => {
    const PRIVILEGES = ['create', 'select', 'insert', 'update', 'delete'];
    /** The advice is the same whichever privilege is missing. */
    const GRANT_ADVICE = 'grant its user CREATE, SELECT, INSERT, UPDATE and DELETE';

    async function createUrlWithout(privilege: string, { hasTables }: { hasTables: boolean }) {
      const url = await getServer().createDatabase();
      if (hasTables) await (await openAsLeader(url)).close();

      const name = new URL(url).pathname.slice(1);
      const granted = PRIVILEGES.filter((other) => other !== privilege).join();
      await getServer().query(`grant ${granted} on ${name}.* to ${name}@localhost identified by 'secret'`);
      return url.replace('root', `${name}:secret`);
    }

    it.each(PRIVILEGES)(
      'is told to grant all five if %s is missing in an empty database',
      async (privilege) => {
        const { backend } = await openTestStorage(await createUrlWithout(privilege, { hasTables: false }));

        await expect(backend.assertPrivileges?.()).rejects.toThrow(GRANT_ADVICE);
      },
    );

    it.each(['select', 'insert', 'update', 'delete'])(
      'is told to grant all five if %s is missing once the tables exist',
      async (privilege) => {
        const { backend } = await openTestStorage(await createUrlWithout(privilege, { hasTables: true }));

        await expect(backend.assertPrivileges?.()).rejects.toThrow(GRANT_ADVICE);
      },
    );

    it('needs no CREATE once the tables exist', async () => {
      const { backend } = await openAsLeader(await createUrlWithout('create', { hasTables: true }));

      await backend.assertPrivileges?.();
      await expect(backend.write('probe', 'text')).resolves.toBeUndefined();
    });
  });
});

describeDatabase(MYSQL, (getServer) => {
  testEveryEngine(getServer);

  it('fails immediately when the server requires TLS', async () => {
    // MySQL 8 accepts a user's first login with a password only over a secure connection.
    await getServer().query("create user moveout identified by 'of-the-test'");
    const url = (await getServer().createDatabase()).replace('root', 'moveout:of-the-test');
    await expect(openAsLeader(url)).rejects.toThrow('TLS');

    // This makes the server reject every connection without TLS, so this test must run last.
    await getServer().query('set global require_secure_transport = on');
    await expect(openAsLeader(url)).rejects.toThrow('TLS');
  });
});

describeDatabase(OCEANBASE, testEveryEngine);

function testEveryEngine(getServer: () => DatabaseServer): void {
  const createDatabase = () => getServer().createDatabase();

  describeStorageContract('the MySQL backend', createDatabase);

  // If a commit gets no response, the backend reconnects, waits for that transaction to end, and reads the file back.
  // After a deadlock, it repeats the transaction.
  describe('a write whose commit is disturbed', () => {
    async function openBehindProxy() {
      const proxy = await startDatabaseProxy(await createDatabase());
      onTestFinished(proxy.stop);
      const { backend } = await openAsLeader(proxy.url);
      return { proxy, backend };
    }

    it.each([
      { fault: 'late', situation: 'the commit arrives after the connection has broken' },
      { fault: 'response-lost', situation: 'the response to the commit is lost' },
      { fault: 'deadlock', situation: 'the first attempt ends in a deadlock' },
    ] as const)('succeeds, and is stored, if $situation', async ({ fault }) => {
      const { proxy, backend } = await openBehindProxy();
      proxy.failNextCommit(fault);

      await backend.write('a', 'new');

      expect(await backend.read('a')).toEqual(Buffer.from('new'));
    });

    it('fails, and is not stored, if the commit never arrives', async () => {
      const { proxy, backend } = await openBehindProxy();
      proxy.failNextCommit('lost');

      await expect(backend.write('a', 'new')).rejects.toMatchObject({ code: 'storage-failed' });
      expect(await backend.read('a')).toBeUndefined();
    });
  });

  it('checks its privileges without creating tables or disturbing the leader', async () => {
    const url = await createDatabase();
    const doctor = await openTestStorage(url);
    await doctor.backend.assertPrivileges?.();
    await expect(doctor.backend.read('version')).rejects.toHaveProperty('cause.code', 'ER_NO_SUCH_TABLE');

    const leader = await openAsLeader(url);
    await doctor.backend.assertPrivileges?.();
    await expect(leader.backend.write('probe', 'text')).resolves.toBeUndefined();
  });
}
