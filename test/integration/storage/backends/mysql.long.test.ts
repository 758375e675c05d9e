import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest';
import { getErrorCode } from '../../../../src/ports/errors.ts';
import {
  describeStorageContract,
  openAsLeader,
  openTestStorage,
} from '../../../support/storage/backend-contract.ts';
import { startDatabaseProxy } from '../../../support/storage/database-proxy.ts';
import {
  type DatabaseServer,
  MARIADB,
  MYSQL,
  OCEANBASE,
  startDatabase,
} from '../../../support/storage/database-server.ts';
import { describeConversionContract } from '../conversion-contract.ts';

describe.each([MARIADB, MYSQL, OCEANBASE])('with $name', (database) => {
  if (!database.isInstalled) return it.skip('is skipped because the database is not installed');
  let server: DatabaseServer;
  beforeAll(async () => {
    server = await startDatabase(database);
  });
  afterAll(() => server.stop());

  describeStorageContract('the MySQL backend', () => server.createDatabase());
  describeConversionContract(() => server.createDatabase());

  it.each([
    ['late', true],
    ['response-lost', true],
    ['deadlock', true],
    ['lost', false],
  ] as const)('reports whether a commit with the fault "%s" was applied: %s', async (fault, isApplied) => {
    const proxy = await startDatabaseProxy(await server.createDatabase());
    onTestFinished(proxy.stop);
    const { backend } = await openAsLeader(proxy.url);
    proxy.failNextCommit(fault);
    const error = await backend.write('a', 'new').catch(getErrorCode);
    expect([error, await backend.read('a')]).toEqual(
      isApplied ? [undefined, Buffer.from('new')] : ['storage-failed', undefined],
    );
  });

  it('checks its privileges without creating tables or disturbing the leader', async () => {
    const url = await server.createDatabase();
    const doctor = await openTestStorage(url);
    await doctor.backend.assertPrivileges?.();
    await expect(doctor.backend.read('version')).rejects.toHaveProperty('cause.code', 'ER_NO_SUCH_TABLE');

    const leader = await openAsLeader(url);
    await doctor.backend.assertPrivileges?.();
    await expect(leader.backend.write('probe', 'text')).resolves.toBeUndefined();
  });

  describe.runIf(database === MARIADB)('for a user who lacks one privilege', () => {
    const PRIVILEGES = ['create', 'select', 'insert', 'update', 'delete'];

    async function createUrlWithout(privilege: string, hasTables: boolean) {
      const url = await server.createDatabase();
      if (hasTables) await (await openAsLeader(url)).close();
      const name = new URL(url).pathname.slice(1);
      const granted = PRIVILEGES.filter((other) => other !== privilege).join();
      await server.query(`grant ${granted} on ${name}.* to ${name}@localhost identified by 'secret'`);
      return url.replace('root', `${name}:secret`);
    }

    it('needs no CREATE once the tables exist', async () => {
      const { backend } = await openAsLeader(await createUrlWithout('create', true));
      await backend.assertPrivileges?.();
      await expect(backend.write('probe', 'text')).resolves.toBeUndefined();
    });

    it.each([
      ...PRIVILEGES.map((privilege) => [privilege, false] as const),
      ...PRIVILEGES.slice(1).map((privilege) => [privilege, true] as const),
    ])('detects that %s is missing (tables exist: %s)', async (privilege, hasTables) => {
      const { backend } = await openTestStorage(await createUrlWithout(privilege, hasTables));
      await expect(backend.assertPrivileges?.()).rejects.toThrow('grant its user');
    });
  });

  it.runIf(database === MYSQL)('fails immediately when the server requires TLS', async () => {
    await server.query("create user moveout identified by 'of-the-test'");
    const url = (await server.createDatabase()).replace('root', 'moveout:of-the-test');
    await expect(openAsLeader(url)).rejects.toThrow('TLS');
    // This makes the server reject every connection without TLS, so this test must run last.
    await server.query('set global require_secure_transport = on');
    await expect(openAsLeader(url)).rejects.toThrow('TLS');
  });
});
