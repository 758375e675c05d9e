import type { SocketModeReceiver } from '@slack/bolt';

/** Slack does not document how long it counts a dead connection. See slackapi/python-slack-sdk#1940. */
export const SHARED_APP_MESSAGE =
  'When Moveout connected, Slack counted another connection to this app, which may take some clicks and commands. Stop the other process, or use a separate Slack app. If there is none, wait a minute and restart Moveout. After a network failure, Slack may count a dead connection for about five hours.';

/** The state of this process's Socket Mode connections, for health and diagnostic checks. */
export interface SocketMonitor {
  /** Whether Slack counted another connection when the newest socket opened. It reports no later changes. */
  wasShared(): boolean;
  isConnected(): boolean;
  /** Calls `listener` once, when the next socket opens. */
  onNextConnection(listener: () => void): void;
}

/**
 * Tracks this process's Socket Mode connections, and detects other processes that use the same Slack app.
 *
 * Slack spreads events over all connections of an app, so a second process would take some of them.
 */
export function createSocketMonitor(client: SocketModeReceiver['client']): SocketMonitor {
  const ownSockets = new Set<object>();
  let wasShared = false;

  client.on('close', (socket: object) => ownSockets.delete(socket));
  client.on('ws_message', (message: unknown, _isBinary: boolean, socket: object) => {
    // Only a socket's first message matters: Slack's greeting, which counts all connections of the app.
    if (ownSockets.has(socket)) return;
    ownSockets.add(socket);

    // While Slack renews a connection, this process has two sockets itself.
    wasShared = parseConnectionCount(String(message)) > ownSockets.size;
  });

  return {
    wasShared: () => wasShared,
    isConnected: () => ownSockets.size > 0,
    onNextConnection(listener) {
      client.once('connected', listener);
    },
  };
}

/** Reads `num_connections` from the JSON text of a message; 0 if it has none. */
function parseConnectionCount(message: string): number {
  const match = /"num_connections":\s*(\d+)/.exec(message);
  return match === null ? 0 : Number(match[1]);
}
