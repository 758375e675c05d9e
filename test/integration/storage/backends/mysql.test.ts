import { once } from 'node:events';
import { createServer } from 'node:net';
import { expect, it, onTestFinished } from 'vitest';
import { StorageUnavailableError } from '../../../../src/storage/backends/backend.ts';
import { openMysqlStorage } from '../../../../src/storage/backends/mysql.ts';
import { findFreePort } from '../../../support/free-port.ts';

it('omits the password and the TLS options from the displayed database URL', async () => {
  const options = encodeURIComponent('{"key":"-----BEGIN PRIVATE KEY-----hidden"}');
  const url = `mysql://moveout@tenant%23c:hidden@db.example.com:2881/moveout?ssl=${options}`;
  const { backend } = openMysqlStorage(url, { mark: '', ttlSeconds: 20 });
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
  ['refuses the connection', findFreePort, /ECONNREFUSED.*host and port/, true],
  ['rejects the password', () => startRejectingServer(1045, '28000'), /user name and password/, false],
  ['does not know the database', () => startRejectingServer(1049, '42000'), /Create it/, false],
  ['denies access to the database', () => startRejectingServer(1044, '42000'), /grant/, false],
  ['has locked the account', () => startRejectingServer(3118, 'HY000'), /Unlock/, false],
  ['rejects this host', () => startRejectingServer(1130, 'HY000'), /from this host/, false],
  ['requires TLS', () => startRejectingServer(3159, 'HY000'), /\?ssl=/, false],
])('says how to fix MOVEOUT_DATABASE_URL when the server %s', async (_case, getPort, advice, isRetried) => {
  const url = `mysql://moveout:hidden@127.0.0.1:${await getPort()}/moveout`;
  const { backend, close } = openMysqlStorage(url, { mark: '', ttlSeconds: 20 });
  onTestFinished(close);
  const error = await backend.read('version').catch((thrown: unknown) => thrown);
  expect(String(error)).toContain('MOVEOUT_DATABASE_URL');
  expect(String(error)).toMatch(advice);
  expect(error instanceof StorageUnavailableError).toBe(isRetried);
});
