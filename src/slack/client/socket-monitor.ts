/** Finds out whether another program is connected to our Slack app. Practice does not start then, and doctor says so. */
import type { SocketModeReceiver } from '@slack/bolt';
import { CheckFailedError } from '../../ports/errors.ts';

const DUPLICATE_INSTANCE_MESSAGE =
  'Another Moveout is connected to this Slack app, and takes half of the clicks and commands. Stop the one that is a try-out, or give it an app of its own.';

export function createSocketMonitor(client: SocketModeReceiver['client']) {
  const ownSockets = new Set<object>();
  /** All connections of the app, as Slack counted them when it greeted our newest. */
  let connectionCount = 0;
  client.on('close', (socket: object) => ownSockets.delete(socket));
  client.on('ws_message', (message: unknown, _: boolean, socket: object) => {
    if (ownSockets.has(socket)) return;
    ownSockets.add(socket);
    connectionCount = Number(/"num_connections":\s*(\d+)/.exec(String(message))?.[1] ?? 0);
  });
  return {
    async assertConnected(): Promise<void> {
      if (ownSockets.size === 0) throw new CheckFailedError('No connection to Slack stands.');
    },
    /** Slack counts only when it greets a new connection, so ours is renewed. */
    async assertSoleInstance(): Promise<undefined> {
      const previousSocket = client.websocket;
      if (previousSocket?.isActive() !== true) return;
      await client.start();
      const isShared = connectionCount > ownSockets.size;
      previousSocket.disconnect();
      if (isShared) throw new CheckFailedError(DUPLICATE_INSTANCE_MESSAGE);
    },
  };
}
