import type { SocketModeReceiver } from '@slack/bolt';
import { CheckFailedError } from '../../ports/errors.ts';

const DUPLICATE_INSTANCE_MESSAGE =
  'Another Moveout process is connected to this Slack app, and receives half of the clicks and commands. Stop the other process, or give this one its own Slack app.';

/**
 * Tracks this process's Socket Mode connections, and detects other processes that use the same Slack app.
 *
 * Slack spreads events over all connections of an app, so a second process would take some of them.
 */
export function createSocketMonitor(client: SocketModeReceiver['client']) {
  const ownSockets = new Set<object>();
  /** The app's total number of connections, as reported in the `hello` message of our newest socket. */
  let connectionCount = 0;
  client.on('close', (socket: object) => ownSockets.delete(socket));
  client.on('ws_message', (message: unknown, _: boolean, socket: object) => {
    if (ownSockets.has(socket)) return;
    ownSockets.add(socket);
    connectionCount = Number(/"num_connections":\s*(\d+)/.exec(String(message))?.[1] ?? 0);
  });
  /** Whether Slack counted another process's connection. This is current only right after connecting. */
  const isShared = () => connectionCount > ownSockets.size;
  return {
    isShared,
    isConnected: () => ownSockets.size > 0,
    /** Calls `listener` once, when the next socket opens. */
    onNextConnection: (listener: () => void): void => void client.once('connected', listener),

    /**
     * Reconnects to get a current count, because Slack reports it only to a new connection.
     *
     * @throws {CheckFailedError} If another process is connected.
     */
    async assertSoleInstance(): Promise<undefined> {
      const previousSocket = client.websocket;
      if (previousSocket?.isActive() !== true) return;
      await client.start();
      const wasShared = isShared();
      previousSocket.disconnect();
      if (wasShared) throw new CheckFailedError(DUPLICATE_INSTANCE_MESSAGE);
    },
  };
}
