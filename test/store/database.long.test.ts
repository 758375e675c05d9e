import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest';
import { StoreFault } from '../../src/run/errors.ts';
import { openData } from '../../src/store/open-data.ts';
import { openRequests } from '../../src/store/requests.ts';
import { openDatabaseProxy } from '../support/database-proxy.ts';
import { type DatabaseServer, MARIADB, MYSQL, OCEANBASE, startDatabase } from '../support/database-server.ts';
import { appendTo, cancelled, requested } from '../support/example-request.ts';
import { testData, testKilledProcesses } from './data-contract.ts';

describe.each([MARIADB, MYSQL, OCEANBASE])('with $name', (engine) => {
  if (!engine.isInstalled) return it.skip(`it is not installed here`);
  let server: DatabaseServer;
  beforeAll(async () => {
    server = await startDatabase(engine);
  });
  afterAll(() => server.stop());

  testData('a database', () => server.newDatabase());
  testKilledProcesses(() => server.newDatabase());

  /** A request is open, and the way to the database can fail. */
  async function behindProxy() {
    const proxy = await openDatabaseProxy(await server.newDatabase());
    onTestFinished(proxy.stop);
    // Not renewed meanwhile: that would wait for the commit, too.
    const { files, lease, close } = await openData(proxy.url, { seconds: 600 });
    onTestFinished(close);
    await lease.acquire({ waits: () => undefined, lost: () => undefined });
    const store = await openRequests(files);
    await store.open('MO-AAAAAA', requested());
    return { proxy, store };
  }

  it.each(['late', 'answer lost', 'deadlock'] as const)('a commit that is made counts: %s', async (fault) => {
    const { proxy, store } = await behindProxy();
    proxy.next(fault);
    expect(await appendTo(store, 'MO-AAAAAA', [cancelled()])).toHaveProperty('appended');
    expect((await store.read('MO-AAAAAA'))?.request.seq).toBe(2);
  });

  it('a commit that never arrives does not count', async () => {
    const { proxy, store } = await behindProxy();
    proxy.next('lost');
    await expect(appendTo(store, 'MO-AAAAAA', [cancelled()])).rejects.toBeInstanceOf(StoreFault);
    expect((await store.read('MO-AAAAAA'))?.request.seq).toBe(1);
  });

  it.runIf(engine === MYSQL)('says when it wants TLS, and does not wait for it', async () => {
    await server.query("create user moveout identified by 'of-the-test'");
    const url = (await server.newDatabase()).replace('root', 'moveout:of-the-test');
    const news = { waits: () => undefined, lost: () => undefined };
    const { lease, close } = await openData(url);
    onTestFinished(close);
    await expect(lease.acquire(news)).rejects.toThrow('TLS');
    // From now on this server refuses everybody without TLS, so this test is the last one.
    await server.query('set global require_secure_transport = on');
    await expect(lease.acquire(news)).rejects.toThrow('TLS');
  });
});
