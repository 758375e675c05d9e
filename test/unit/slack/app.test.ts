import { setTimeout as sleep } from 'node:timers/promises';
import { SocketModeReceiver } from '@slack/bolt';
import { expect, it, vi } from 'vitest';
import { retryReconnectForever } from '../../../src/slack/app.ts';

vi.mock('node:timers/promises');

it('retries a refused reconnect, but not after a shutdown during the pause', async () => {
  const { client } = new SocketModeReceiver({ appToken: 'xapp-test' });
  const connect = vi.spyOn(client, 'start').mockRejectedValue(new Error('Refused.'));
  vi.mocked(sleep)
    .mockResolvedValueOnce(undefined)
    .mockImplementationOnce(() => client.disconnect());
  retryReconnectForever(client, { warn: vi.fn() });
  client.emit('connected');
  await client.start();
  expect(connect).toHaveBeenCalledTimes(2);
});
