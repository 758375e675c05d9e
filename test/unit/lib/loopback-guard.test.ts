/** Protects Moveout's local HTTP servers from web pages in the user's browser, by the headers Host and Origin. */
import { IncomingMessage } from 'node:http';
import { Socket } from 'node:net';
import { describe, expect, it } from 'vitest';
import { isTrustedRequest } from '../../../src/lib/loopback-guard.ts';

function isTrusted(headers: { host: string; origin?: string }): boolean {
  const request = new IncomingMessage(new Socket());
  request.headers = headers;
  return isTrustedRequest(request);
}

describe('a request to a local server', () => {
  it("is trusted if it is for localhost, and comes from that server's own page", () => {
    expect(isTrusted({ host: 'localhost:80', origin: 'http://localhost:80' })).toBe(true);
  });

  it.each(['[::1]:80', '10.0.0.5'])(
    'is trusted if it comes from no page, and is for the IP address %s, which an attacker cannot repoint like a name',
    (host) => {
      expect(isTrusted({ host })).toBe(true);
    },
  );

  it.each(['127.0.0.1.evil-localhost', 'localhost.evil.test'])(
    'is refused if it is for the name %s, which an attacker could point at this machine',
    (host) => {
      expect(isTrusted({ host })).toBe(false);
    },
  );

  it('is refused if it comes from a page on another port', () => {
    expect(isTrusted({ host: '127.0.0.1:80', origin: 'http://127.0.0.1:8080' })).toBe(false);
  });

  it('is refused if it comes from a sandboxed page, whose origin is "null"', () => {
    expect(isTrusted({ host: '127.0.0.1', origin: 'null' })).toBe(false);
  });
});
