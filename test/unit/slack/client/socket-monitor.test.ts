import { SocketModeReceiver } from '@slack/bolt';
import { expect, it } from 'vitest';
import { createSocketMonitor } from '../../../../src/slack/client/socket-monitor.ts';

it("tells another process's connection from its own, which overlap during a refresh", () => {
  const { client } = new SocketModeReceiver({ appToken: 'xapp-1', autoReconnectEnabled: false });
  const { wasShared, isConnected } = createSocketMonitor(client);
  const first = {};
  const second = {};
  client.emit('ws_message', '{"num_connections": 10}', true, first);
  client.emit('ws_message', '{}', true, first);
  expect(wasShared()).toBe(true);
  client.emit('ws_message', '{"num_connections":2}', true, second);
  client.emit('close', first);
  expect([wasShared(), isConnected()]).toEqual([false, true]);
  client.emit('close', second);
  expect(isConnected()).toBe(false);
});
