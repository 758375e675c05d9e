/** Creates the Bolt app, which receives Slack's payloads over Socket Mode. */
import { setTimeout as sleep } from 'node:timers/promises';
import { App, SocketModeReceiver } from '@slack/bolt';
import { formatError } from '../lib/errors.ts';
import type { Logger } from '../ports/runtime.ts';
import { createInvalidTokenError, formatSetupAdvice } from './client/setup-advice.ts';
import { createSocketMonitor, type SocketMonitor } from './client/socket-monitor.ts';
import {
  createClientOptions,
  createProxyDispatcher,
  type fetchBotIdentity,
  type SlackClientConfig,
} from './client/web-client.ts';

interface BoltAppOptions extends SlackClientConfig {
  readonly log: Logger;
  readonly identity: ReturnType<typeof fetchBotIdentity>;
}

const SOCKET_FAILED_MESSAGE =
  'The WebSocket to Slack failed. Check that the firewall and HTTPS_PROXY allow wss-primary.slack.com.';
/** Slack may be unreachable for hours, so reconnecting never gives up. */
const RECONNECT_POLICY = { forever: true, factor: 1.3, maxTimeout: 30_000 };

/**
 * Creates the Bolt app and its socket monitor, without connecting.
 *
 * `app.start()` rejects with a `SetupError` that names SLACK_APP_TOKEN if Slack refuses the connection.
 */
export function createBoltApp(options: BoltAppOptions): {
  readonly app: App;
  readonly socketMonitor: SocketMonitor;
} {
  const { logger, botToken, identity } = options;
  const receiver = createReceiver(options);
  const app = new App({
    receiver,
    logger,
    clientOptions: createClientOptions(options),
    extendedErrorHandler: true,
    convoStore: false,
    // The identity is fetched once at startup, so Bolt does not call `auth.test` while a user waits.
    authorize: async () => ({ ...(await identity), botToken }),
  });
  return { app, socketMonitor: createSocketMonitor(receiver.client) };
}

/** Creates a Socket Mode receiver that logs outages, never stops reconnecting, and explains a rejected token. */
function createReceiver(options: BoltAppOptions): SocketModeReceiver {
  const dispatcher = createProxyDispatcher(options.proxy);
  const receiver = new SocketModeReceiver({
    appToken: options.appToken,
    logger: options.logger,
    ...(dispatcher && { dispatcher }),
    installerOptions: {
      clientOptions: {
        ...createClientOptions(options),
        retryConfig: RECONNECT_POLICY,
        rejectRateLimitedCalls: false,
      },
    },
  });

  // Closing a socket that is still connecting also raises an error, which is no reason to warn during a shutdown.
  let isStopping = false;
  receiver.client.on('disconnecting', () => (isStopping = true));
  receiver.client.on('error', (error: unknown) => {
    if (!isStopping) options.log.warn(SOCKET_FAILED_MESSAGE, { error: formatError(error) });
  });

  // The client retries network errors silently, so this is the only sign of an outage in the log.
  receiver.client.on('reconnecting', () => options.log.info('reconnecting to Slack'));
  retryReconnectForever(receiver.client, options.log);

  // Bolt calls `start` for the first connection.
  const start = receiver.start.bind(receiver);
  receiver.start = () =>
    start().catch((error: unknown) => {
      throw createInvalidTokenError('SLACK_APP_TOKEN', error);
    });
  return receiver;
}

/**
 * Retries reconnects that Slack refuses, because the resulting rejection would otherwise end the process.
 * Errors of the first connection, and errors during shutdown, are still thrown.
 */
function retryReconnectForever(client: SocketModeReceiver['client'], log: Pick<Logger, 'warn'>): void {
  const connect = client.start.bind(client);

  // The client calls its own `start` for every connection. Only one after the first is a reconnect.
  let shouldReconnect = false;
  client.on('connected', () => (shouldReconnect = true));
  client.on('disconnecting', () => (shouldReconnect = false));

  client.start = async () => {
    for (;;) {
      try {
        return await connect();
      } catch (error) {
        if (!shouldReconnect) throw error;

        const reason = formatSetupAdvice(error, 'SLACK_APP_TOKEN') ?? formatError(error);
        log.warn('Slack refused a connection; retrying', { error: reason });
        await sleep(10_000, undefined, { ref: false });

        // Connecting after a shutdown would take clicks away from the next leader.
        if (!shouldReconnect) return { ok: false };
      }
    }
  };
}
