import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest';
import { StorageError } from '../../../src/ports/errors.ts';
import { openRequestStore } from '../../../src/storage/request-store.ts';
import { openStorage } from '../../../src/storage/storage.ts';
import { appendToRequest, buildCanceledEvent, buildRequestedEvent } from '../../fixtures/requests.ts';
import { startDatabaseProxy } from '../../support/database-proxy.ts';
import {
  type DatabaseServer,
  MARIADB,
  MYSQL,
  OCEANBASE,
  startDatabase,
} from '../../support/database-server.ts';
import { defineLeaseFailoverTest, describeStorageContract } from './backend-contract.ts';

describe.each([MARIADB, MYSQL, OCEANBASE])('with $name', (engine) => {
  if (!engine.isInstalled) return it.skip(`it is not installed here`);
  let server: DatabaseServer;
  beforeAll(async () => {
    server = await startDatabase(engine);
  });
  afterAll(() => server.stop());

  describeStorageContract('a database', () => server.createDatabase());
  defineLeaseFailoverTest(() => server.createDatabase());

  /** A request is open, and the way to the database can fail. */
  async function behindProxy() {
    const proxy = await startDatabaseProxy(await server.createDatabase());
    onTestFinished(proxy.stop);
    // Not renewed meanwhile: that would wait for the commit, too.
    const { backend: files, lease, close } = await openStorage(proxy.url, { seconds: 600 });
    onTestFinished(close);
    await lease.acquire({ onWaiting: () => undefined, onLost: () => undefined });
    const store = await openRequestStore(files);
    await store.open('MO-AAAAAA', buildRequestedEvent());
    return { proxy, store };
  }

  it.each(['late', 'answer lost', 'deadlock'] as const)('a commit that is made counts: %s', async (fault) => {
    const { proxy, store } = await behindProxy();
    proxy.failNextCommit(fault);
    expect(await appendToRequest(store, 'MO-AAAAAA', [buildCanceledEvent()])).toHaveProperty('appended');
    expect((await store.read('MO-AAAAAA'))?.request.seq).toBe(2);
  });

  it('a commit that never arrives does not count', async () => {
    const { proxy, store } = await behindProxy();
    proxy.failNextCommit('lost');
    await expect(appendToRequest(store, 'MO-AAAAAA', [buildCanceledEvent()])).rejects.toBeInstanceOf(
      StorageError,
    );
    expect((await store.read('MO-AAAAAA'))?.request.seq).toBe(1);
  });

  it.runIf(engine === MYSQL)('says when it wants TLS, and does not wait for it', async () => {
    await server.query("create user moveout identified by 'of-the-test'");
    const url = (await server.createDatabase()).replace('root', 'moveout:of-the-test');
    const news = { onWaiting: () => undefined, onLost: () => undefined };
    const { lease, close } = await openStorage(url);
    onTestFinished(close);
    await expect(lease.acquire(news)).rejects.toThrow('TLS');
    // From now on this server refuses everybody without TLS, so this test is the last one.
    await server.query('set global require_secure_transport = on');
    await expect(lease.acquire(news)).rejects.toThrow('TLS');
  });
});
