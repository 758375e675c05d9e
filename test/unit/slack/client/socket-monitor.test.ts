/**
 * Detects another process that uses the same Slack app. The first message on each socket says how many connections
 * Slack counts. When Slack refreshes a connection, this process briefly has two sockets of its own. Only the first
 * message of the newest socket decides whether the app counts as shared.
 */
import { SocketModeReceiver } from '@slack/bolt';
import { describe, expect, it } from 'vitest';
import { createSocketMonitor } from '../../../../src/slack/client/socket-monitor.ts';

const OLD_SOCKET = {};
const NEW_SOCKET = {};

function startSocketMonitor() {
  const { client } = new SocketModeReceiver({ appToken: 'xapp-1', autoReconnectEnabled: false });
  return {
    ...createSocketMonitor(client),
    receive: (socket: object, message: string) => client.emit('ws_message', message, true, socket),
    close: (socket: object) => client.emit('close', socket),
  };
}

describe('the socket monitor', () => {
  it('reports a shared app if Slack counts more connections than its own, whatever later messages say', () => {
    const { receive, wasShared } = startSocketMonitor();

    receive(OLD_SOCKET, '{"num_connections": 10}');
    receive(OLD_SOCKET, '{}');

    expect(wasShared()).toBe(true);
  });

  it('no longer reports a shared app if the two connections that Slack counts in a refresh are both its own', () => {
    const { receive, close, wasShared } = startSocketMonitor();
    receive(OLD_SOCKET, '{"num_connections": 10}');
    expect(wasShared()).toBe(true);

    receive(NEW_SOCKET, '{"num_connections":2}');
    close(OLD_SOCKET);

    expect(wasShared()).toBe(false);
  });

  it('is connected until the last of its sockets has closed', () => {
    const { receive, close, isConnected } = startSocketMonitor();
    receive(OLD_SOCKET, '{"num_connections":1}');
    receive(NEW_SOCKET, '{"num_connections":2}');

    close(OLD_SOCKET);
    expect(isConnected()).toBe(true);

    close(NEW_SOCKET);
    expect(isConnected()).toBe(false);
  });
});
