import type { SocketModeReceiver } from '@slack/bolt';

/** Slack does not document how long it counts a dead connection. See slackapi/python-slack-sdk#1940. */
export const SHARED_APP_MESSAGE =
  'When Moveout connected, Slack counted another connection to this app, which may take some clicks and commands. Stop the other process, or use a separate Slack app. If there is none, wait a minute and restart Moveout. After a network failure, Slack may count a dead connection for about five hours.';

/**
 * Tracks this process's Socket Mode connections, and detects other processes that use the same Slack app.
 *
 * Slack spreads events over all connections of an app, so a second process would take some of them.
 */
export function createSocketMonitor(client: SocketModeReceiver['client']) {
  const ownSockets = new Set<object>();
  let wasShared = false;
  client.on('close', (socket: object) => ownSockets.delete(socket));
  client.on('ws_message', (message: unknown, _: boolean, socket: object) => {
    if (ownSockets.has(socket)) return;
    ownSockets.add(socket);
    const connectionCount = Number(/"num_connections":\s*(\d+)/.exec(String(message))?.[1] ?? 0);
    wasShared = connectionCount > ownSockets.size;
  });
  return {
    /** Whether Slack counted another connection when the newest socket opened. It reports no later changes. */
    wasShared: () => wasShared,
    isConnected: () => ownSockets.size > 0,
    /** Calls `listener` once, when the next socket opens. */
    onNextConnection: (listener: () => void): void => void client.once('connected', listener),
  };
}
