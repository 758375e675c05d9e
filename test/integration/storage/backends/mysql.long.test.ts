/** The MySQL backend against real servers: the contracts of every backend, and what only a database can get wrong. */
import { createConnection } from 'mysql2/promise';
import { describe, expect, it, onTestFinished } from 'vitest';
import { takeSnapshot } from '../../../../src/storage/backup/snapshot.ts';
import { openRequestStore, verifyRequests } from '../../../../src/storage/request-store.ts';
import { buildRequestedEvent } from '../../../support/domain/requests.ts';
import {
  describeStorageContract,
  openAsLeader,
  openTestStorage,
} from '../../../support/storage/backend-contract.ts';
import { startDatabaseProxy } from '../../../support/storage/database-proxy.ts';
import { type DatabaseServer, MARIADB, MYSQL, OCEANBASE } from '../../../support/storage/database-server.ts';
import { describeDatabase } from '../../../support/storage/database-suite.ts';
import { startTextLabelProxy } from '../../../support/storage/text-label-proxy.ts';

describeDatabase(MARIADB, (getServer) => {
  testEveryEngine(getServer);

  it('reads every byte, and tells an empty file from a missing one, behind a proxy that labels blobs as text', async () => {
    const url = await startTextLabelProxy(await getServer().createDatabase());
    const leader = await openAsLeader(url);
    const standby = await openTestStorage(url);
    const allBytes = Buffer.from(Array.from({ length: 256 }, (_, index) => index));
    await leader.backend.write('sealed/binary', allBytes);
    await leader.backend.write('sealed/empty', '');

    for (const { backend } of [leader, standby]) {
      expect(await backend.read('sealed/binary')).toEqual(allBytes);
      expect(await backend.read('sealed/empty')).toEqual(Buffer.alloc(0));
      expect(await backend.read('sealed/missing')).toBeUndefined();
      expect(await backend.list('sealed')).toEqual(['binary', 'empty']);
    }

    // With its defaults, the driver believes the label. That shows that the proxy has an effect.
    const plainClient = await createConnection(url);
    onTestFinished(() => plainClient.destroy());
    const [rows] = await plainClient.query('select content from moveout_file limit 1');
    expect(rows).toEqual([{ content: expect.any(String) }]);
  });

  it('blames the login if the password has changed, and the server has closed the idle connection', async () => {
    const { createDatabase, query } = getServer();
    await query("grant all on *.* to rotated@localhost identified by 'old'");
    const { backend } = await openTestStorage((await createDatabase()).replace('root', 'rotated:old'));
    await backend.assertPrivileges?.();

    await query('kill user rotated');
    await query("alter user rotated@localhost identified by 'new'");

    await expect(backend.read('a')).rejects.toThrow('user name and password');
  });

  it("creates InnoDB tables even if the server's default engine has no transactions", async () => {
    const { createDatabase, query } = getServer();
    await query('set global default_storage_engine = MyISAM');
    onTestFinished(async () => void (await query('set global default_storage_engine = InnoDB')));
    const url = await createDatabase();

    await openAsLeader(url);

    const tables = await query(`show table status from ${new URL(url).pathname.slice(1)}`);
    expect(tables).toMatchObject([{ Engine: 'InnoDB' }, { Engine: 'InnoDB' }]);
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

  describe('a request that a leader with the documented grants has stored', () => {
    const ID = 'MO-AAAAAA';
    let userCount = 0;

    /** Returns the URL for a new user. It has no password, for which MySQL would demand TLS. */
    async function createUser(rootUrl: string, privileges: string): Promise<string> {
      userCount += 1;
      const name = `user${userCount}`;
      const database = new URL(rootUrl).pathname.slice(1);
      await getServer().query(`create user ${name}@'127.0.0.1'`);
      await getServer().query(`grant ${privileges} on ${database}.* to ${name}@'127.0.0.1'`);
      return rootUrl.replace('root', name);
    }

    async function storeRequest() {
      const url = await createDatabase();
      const { backend } = await openAsLeader(await createUser(url, 'create, select, insert, update, delete'));
      const store = await openRequestStore(backend);
      await store.open(ID, buildRequestedEvent());
      return { url, store };
    }

    it('can be backed up and verified with SELECT alone', async () => {
      const { url } = await storeRequest();

      const { backend } = await openTestStorage(await createUser(url, 'select'));

      expect([...(await takeSnapshot(backend)).keys()]).toEqual([`active/${ID}.json`, 'version']);
      expect(await verifyRequests(backend)).toEqual({ requests: 1, problems: [] });
    });

    it("can be read by a standby while a dead leader's transaction locks it", async () => {
      const { url } = await storeRequest();
      const deadLeader = await createConnection(url);
      onTestFinished(() => deadLeader.destroy());
      await deadLeader.beginTransaction();
      await deadLeader.query('select * from moveout_file for update');

      const { backend } = await openTestStorage(url);

      expect(await verifyRequests(backend)).toEqual({ requests: 1, problems: [] });
    });

    it('is still listed by that leader while the server is read-only', async () => {
      const { store } = await storeRequest();

      await getServer().query('set global read_only = 1');
      onTestFinished(async () => void (await getServer().query('set global read_only = 0')));

      await expect(store.saveCursor(ID, { postedSeq: 1 })).rejects.toThrow('read-only');
      expect(await store.listActive()).toMatchObject([{ id: ID }]);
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
