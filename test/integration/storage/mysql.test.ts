import { expect, it } from 'vitest';
import { openMysqlStorage } from '../../../src/storage/backends/mysql.ts';

it('omits the password and the TLS options from the displayed database URL', async () => {
  const options = encodeURIComponent('{"key":"-----BEGIN PRIVATE KEY-----hidden"}');
  const url = `mysql://moveout@tenant%23c:hidden@db.example.com:2881/moveout?ssl=${options}`;
  const { backend } = openMysqlStorage(url, { mark: '', ttlSeconds: 20 });
  expect(backend.location).toBe('mysql://moveout%40tenant%23c@db.example.com:2881/moveout');
});
