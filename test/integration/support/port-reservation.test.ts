/** The ports that tests get for a server that starts later, or for an address at which nothing listens. */
import { createSocket } from 'node:dgram';
import { once } from 'node:events';
import { expect, it, onTestFinished } from 'vitest';
import { reservePort } from '../../support/system/port-reservation.ts';

it('reserves a port below those that Linux, macOS and Windows give to outgoing connections', async () => {
  expect(await reservePort()).toBeLessThan(32_768);
});

it('reserves another port each time, although nothing listens on the first', async () => {
  expect(await reservePort()).not.toBe(await reservePort());
});

it('holds a reserved port in the operating system, where other processes see it', async () => {
  const rival = createSocket('udp4');
  onTestFinished(() => void rival.close());

  rival.bind(await reservePort(), '127.0.0.1');

  await expect(once(rival, 'listening')).rejects.toThrow('EADDRINUSE');
});
