import { SocketModeReceiver } from '@slack/bolt';
import { expect, it, vi } from 'vitest';
import { retryReconnectForever } from '../../../src/slack/app.ts';

it('retries a refused reconnect, but not after a shutdown during the pause', async () => {
  const { client } = new SocketModeReceiver({ appToken: 'xapp-test' });
  const connect = vi.spyOn(client, 'start').mockRejectedValue(new Error('Refused.'));
  const warn = vi
    .fn()
    .mockReturnValueOnce(undefined)
    .mockImplementationOnce(() => client.disconnect());
  retryReconnectForever(client, { warn }, 1);
  client.emit('connected');
  await client.start();
  expect(connect).toHaveBeenCalledTimes(2);
});
