import { IncomingMessage } from 'node:http';
import { Socket } from 'node:net';
import { expect, it } from 'vitest';
import { isTrustedRequest } from '../../../src/lib/loopback-guard.ts';

it.each([
  ['localhost:80', 'http://localhost:80', true],
  ['[::1]:80', undefined, true],
  ['10.0.0.5', undefined, true],
  ['127.0.0.1.evil-localhost', undefined, false],
  ['localhost.evil.test', undefined, false],
  ['127.0.0.1:80', 'http://127.0.0.1:8080', false],
  ['127.0.0.1', 'null', false],
])('trusts a request for %s from %s: %s', (host, origin, isTrusted) => {
  const request = new IncomingMessage(new Socket());
  request.headers = { host, origin };
  expect(isTrustedRequest(request)).toBe(isTrusted);
});
