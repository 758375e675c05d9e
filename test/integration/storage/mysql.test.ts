import { expect, it } from 'vitest';
import { openMysqlStorage } from '../../../src/storage/backends/mysql.ts';

it('a database is named without its password, and without the private key among its options', async () => {
  const options = encodeURIComponent('{"key":"-----BEGIN PRIVATE KEY-----hidden"}');
  const url = `mysql://moveout@tenant%23c:hidden@db.example.com:2881/moveout?ssl=${options}`;
  const { backend: files } = openMysqlStorage(url, { mark: '', ttlSeconds: 20 });
  expect(files.location).toBe('mysql://moveout%40tenant%23c@db.example.com:2881/moveout');
});
