/** How Slack's payloads reach Moveout: Bolt in Socket Mode. */
import { setTimeout as sleep } from 'node:timers/promises';
import { App, type Context, SocketModeReceiver } from '@slack/bolt';
import { formatError } from '../lib/errors.ts';
import type { Logger } from '../ports/runtime.ts';
import { createInvalidTokenError, isTokenError, wrapSlackError } from './client/errors.ts';
import { createSocketMonitor } from './client/socket-monitor.ts';
import {
  createClientOptions,
  createProxyDispatcher,
  type fetchBotIdentity,
  type SlackClientConfig,
  sendPrivateMessage,
} from './client/web-client.ts';
import type { SlackContext } from './context.ts';
import { reportError } from './error-reporter.ts';
import { formatActionError } from './messages/errors.ts';

export type SocketMonitor = ReturnType<typeof createSocketMonitor>;

interface BoltAppOptions extends SlackClientConfig {
  readonly log: Logger;
  readonly identity: ReturnType<typeof fetchBotIdentity>;
}

const SOCKET_FAILED_MESSAGE =
  'the WebSocket to Slack failed: the network must let wss-primary.slack.com through';
/** Slack may be out of reach for hours: a reconnect never gives up. */
const RECONNECT_POLICY = { forever: true, factor: 1.3, maxTimeout: 30_000 };

/** The start of the app rejects with a sentence that names the setting that is wrong. */
export function createBoltApp(options: BoltAppOptions) {
  const { logger, botToken, identity } = options;
  const receiver = createReceiver(options);
  const app = new App({
    receiver,
    logger,
    clientOptions: createClientOptions(options),
    extendedErrorHandler: true,
    convoStore: false,
    // Known already, so Bolt need not ask while somebody waits.
    authorize: async () => ({ ...(await identity), botToken }),
  });
  return { app, socketMonitor: createSocketMonitor(receiver.client) };
}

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
  receiver.client.on('error', () => options.log.warn(SOCKET_FAILED_MESSAGE));
  retryReconnectForever(receiver.client, options.log);
  const start = receiver.start.bind(receiver);
  receiver.start = () =>
    start().catch((error: unknown) => {
      throw createInvalidTokenError('SLACK_APP_TOKEN', error);
    });
  return receiver;
}

/** Slack may refuse one reconnect and take the next. Without this the first refusal would end the process. */
function retryReconnectForever(client: SocketModeReceiver['client'], log: Logger): void {
  const connect = client.start.bind(client);
  let shouldReconnect = false;
  client.on('connected', () => (shouldReconnect = true));
  client.on('disconnecting', () => (shouldReconnect = false));
  client.start = async () => {
    for (;;) {
      try {
        return await connect();
      } catch (error) {
        if (!shouldReconnect) throw error;
        log.warn('Slack refused a connection, will be tried again', { error: formatError(error) });
        await sleep(10_000, undefined, { ref: false });
      }
    }
  };
}

export function registerErrorHandler(app: App, slack: SlackContext): void {
  app.error(async ({ error, context }: { error: Error; context: Context }) => {
    const thrown = 'original' in error ? error.original : error;
    const userId = context.userId;
    reportError(slack, 'listener', thrown, { person: userId });
    if (userId === undefined || isTokenError(error)) return;
    await sendPrivateMessage(slack.clients, { userId }, formatActionError(wrapSlackError(thrown))).catch(
      (sendError: unknown) => reportError(slack, 'error notification', sendError, { person: userId }),
    );
  });
}
