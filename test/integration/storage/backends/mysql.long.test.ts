import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest';
import { StorageError } from '../../../../src/ports/errors.ts';
import { openRequestStore } from '../../../../src/storage/request-store.ts';
import { openStorage } from '../../../../src/storage/storage.ts';
import { appendToRequest, buildCanceledEvent, buildRequestedEvent } from '../../../fixtures/requests.ts';
import { startDatabaseProxy } from '../../../support/database-proxy.ts';
import {
  type DatabaseServer,
  MARIADB,
  MYSQL,
  OCEANBASE,
  startDatabase,
} from '../../../support/database-server.ts';
import { describeStorageContract } from './backend-contract.ts';

describe.each([MARIADB, MYSQL, OCEANBASE])('with $name', (database) => {
  if (!database.isInstalled) return it.skip('is skipped because the database is not installed');
  let server: DatabaseServer;
  beforeAll(async () => {
    server = await startDatabase(database);
  });
  afterAll(() => server.stop());

  describeStorageContract('the MySQL backend', () => server.createDatabase());

  /** Opens one request through a proxy that can inject commit failures. */
  async function openThroughProxy() {
    const proxy = await startDatabaseProxy(await server.createDatabase());
    onTestFinished(proxy.stop);
    // The long TTL prevents renewals, which would also wait for the delayed commit.
    const { backend, lease, close } = await openStorage(proxy.url, { ttlSeconds: 600 });
    onTestFinished(close);
    await lease.acquire({ onWaiting: () => undefined, onLost: () => undefined });
    const store = await openRequestStore(backend);
    await store.open('MO-AAAAAA', buildRequestedEvent());
    return { proxy, store };
  }

  it.each(['late', 'response-lost', 'deadlock'] as const)(
    'reports success for a commit that was applied despite a fault: %s',
    async (fault) => {
      const { proxy, store } = await openThroughProxy();
      proxy.failNextCommit(fault);
      expect(await appendToRequest(store, 'MO-AAAAAA', [buildCanceledEvent()])).toHaveProperty('appended');
      expect((await store.read('MO-AAAAAA'))?.request.seq).toBe(2);
    },
  );

  it('reports failure for a commit that never reached the database', async () => {
    const { proxy, store } = await openThroughProxy();
    proxy.failNextCommit('lost');
    await expect(appendToRequest(store, 'MO-AAAAAA', [buildCanceledEvent()])).rejects.toBeInstanceOf(
      StorageError,
    );
    expect((await store.read('MO-AAAAAA'))?.request.seq).toBe(1);
  });

  it('checks its privileges without creating tables or disturbing the leader', async () => {
    const url = await server.createDatabase();
    const [leader, doctor] = [await openStorage(url), await openStorage(url)];
    for (const { close } of [leader, doctor]) onTestFinished(close);
    await doctor.backend.assertPrivileges?.();
    await expect(doctor.backend.read('version')).rejects.toHaveProperty('cause.code', 'ER_NO_SUCH_TABLE');

    await leader.lease.acquire({ onWaiting: () => undefined, onLost: () => undefined });
    await doctor.backend.assertPrivileges?.();
    await expect(leader.backend.write('probe', 'text')).resolves.toBeUndefined();
  });

  describe.runIf(database === MARIADB)('for a user who lacks one privilege', () => {
    const PRIVILEGES = ['create', 'select', 'insert', 'update', 'delete'];
    const callbacks = { onWaiting: () => undefined, onLost: () => undefined };

    async function openWithout(privilege: string, hasTables: boolean) {
      const url = await server.createDatabase();
      const owner = await openStorage(url);
      if (hasTables) await owner.lease.acquire(callbacks);
      await owner.close();
      const name = new URL(url).pathname.slice(1);
      const granted = PRIVILEGES.filter((other) => other !== privilege).join();
      await server.query(`grant ${granted} on ${name}.* to ${name}@localhost identified by 'secret'`);
      const storage = await openStorage(url.replace('root', `${name}:secret`));
      onTestFinished(storage.close);
      return storage;
    }

    it('needs no CREATE once the tables exist', async () => {
      const { backend, lease } = await openWithout('create', true);
      await backend.assertPrivileges?.();
      await lease.acquire(callbacks);
      await expect(backend.write('probe', 'text')).resolves.toBeUndefined();
    });

    it.each([
      ...PRIVILEGES.map((privilege) => [privilege, false] as const),
      ...PRIVILEGES.slice(1).map((privilege) => [privilege, true] as const),
    ])('detects that %s is missing (tables exist: %s)', async (privilege, hasTables) => {
      const { backend } = await openWithout(privilege, hasTables);
      await expect(backend.assertPrivileges?.()).rejects.toThrow('grant its user');
    });
  });

  it.runIf(database === MYSQL)('fails immediately when the server requires TLS', async () => {
    await server.query("create user moveout identified by 'of-the-test'");
    const url = (await server.createDatabase()).replace('root', 'moveout:of-the-test');
    const callbacks = { onWaiting: () => undefined, onLost: () => undefined };
    const { lease, close } = await openStorage(url);
    onTestFinished(close);
    await expect(lease.acquire(callbacks)).rejects.toThrow('TLS');
    // This makes the server reject every connection without TLS, so this test must run last.
    await server.query('set global require_secure_transport = on');
    await expect(lease.acquire(callbacks)).rejects.toThrow('TLS');
  });
});
