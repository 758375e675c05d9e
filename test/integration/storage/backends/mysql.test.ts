import { once } from 'node:events';
import { createServer } from 'node:net';
import { expect, it, onTestFinished } from 'vitest';
import { StorageUnavailableError } from '../../../../src/storage/backends/backend.ts';
import { hasData } from '../../../../src/storage/format-version.ts';
import { startDatabaseProxy } from '../../../support/database-proxy.ts';
import { MARIADB, startDatabase } from '../../../support/database-server.ts';
import { findFreePort } from '../../../support/free-port.ts';
import { openAsLeader, openTestStorage } from './backend-contract.ts';

it('omits the password and the TLS options from the displayed database URL', async () => {
  const options = encodeURIComponent('{"key":"-----BEGIN PRIVATE KEY-----hidden"}');
  const url = `mysql://moveout@tenant%23c:hidden@db.example.com:2881/moveout?ssl=${options}`;
  const { backend } = await openTestStorage(url);
  expect(backend.location).toBe('mysql://moveout%40tenant%23c@db.example.com:2881/moveout');
});

/** Starts a server that greets every client with an error packet of the MySQL protocol. */
async function startRejectingServer(errno: number, sqlState: string): Promise<number> {
  const payload = Buffer.concat([
    Buffer.from([0xff, errno % 256, errno >> 8]),
    Buffer.from(`#${sqlState}no`),
  ]);
  const packet = Buffer.concat([Buffer.from([payload.length, 0, 0, 0]), payload]);
  const port = await findFreePort();
  const server = createServer((socket) => socket.on('error', () => undefined).end(packet));
  onTestFinished(() => void server.close());
  await once(server.listen(port, '127.0.0.1'), 'listening');
  return port;
}

it.each([
  [1040, '08004', /host and port/, true],
  [1290, 'HY000', /read-only/, true],
  [1836, 'HY000', /read-only/, true],
  [1213, '40001', /DEADLOCK/, true],
  [1045, '28000', /user name and password/, false],
  [1049, '42000', /Create it/, false],
  [1044, '42000', /grant/, false],
  [3118, 'HY000', /Unlock/, false],
  [4151, 'HY000', /Unlock/, false],
  [1820, 'HY000', /expired/, false],
  [1862, 'HY000', /expired/, false],
  [1130, 'HY000', /from this host/, false],
  [3159, 'HY000', /\?ssl=/, false],
])(
  'explains error %i (%s) with %s, and waits for its end: %s',
  async (errno, sqlState, advice, isRetried) => {
    const url = `mysql://moveout:hidden@127.0.0.1:${await startRejectingServer(errno, sqlState)}/moveout`;
    const { backend } = await openTestStorage(url);
    const error = await backend.read('version').catch((thrown: unknown) => thrown);
    expect(String(error)).toContain('MOVEOUT_DATABASE_URL');
    expect(String(error)).toMatch(advice);
    expect(error instanceof StorageUnavailableError).toBe(isRetried);
  },
);

it.runIf(MARIADB.isInstalled)(
  'lets only the leader write to MariaDB, and survives failed commits',
  async () => {
    const server = await startDatabase(MARIADB);
    onTestFinished(server.stop);
    const proxy = await startDatabaseProxy(await server.createDatabase());
    onTestFinished(proxy.stop);
    const { backend: reader } = await openTestStorage(proxy.url);
    await reader.assertPrivileges?.();
    expect(await hasData(reader)).toBe(false);
    await (await openAsLeader(proxy.url)).close();

    const replaced = await openAsLeader(proxy.url);
    await server.query('truncate moveout1.moveout_lease');
    const { backend } = await openAsLeader(proxy.url);
    await expect(replaced.backend.write('active/late', '')).rejects.toThrow('leader');
    await replaced.close();
    for (const fault of ['response-lost', 'deadlock'] as const) {
      proxy.failNextCommit(fault);
      await backend.write(`active/${fault}`, "it's");
    }
    await backend.write('actively', '');
    expect(await reader.list('active')).toEqual(['deadlock', 'response-lost']);
  },
);
