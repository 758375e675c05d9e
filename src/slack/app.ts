/** How Slack's payloads reach Moveout: Bolt in Socket Mode. */
import { setTimeout as pause } from 'node:timers/promises';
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
export function createBoltApp(access: BoltAppOptions) {
  const { logger, botToken, identity } = access;
  const receiver = createReceiver(access);
  const app = new App({
    receiver,
    logger,
    clientOptions: createClientOptions(access),
    extendedErrorHandler: true,
    convoStore: false,
    // Known already, so Bolt need not ask while somebody waits.
    authorize: async () => ({ ...(await identity), botToken }),
  });
  return { app, socketMonitor: createSocketMonitor(receiver.client) };
}

function createReceiver(access: BoltAppOptions): SocketModeReceiver {
  const dispatcher = createProxyDispatcher(access.proxy);
  const receiver = new SocketModeReceiver({
    appToken: access.appToken,
    logger: access.logger,
    ...(dispatcher && { dispatcher }),
    installerOptions: {
      clientOptions: {
        ...createClientOptions(access),
        retryConfig: RECONNECT_POLICY,
        rejectRateLimitedCalls: false,
      },
    },
  });
  receiver.client.on('error', () => access.log.warn(SOCKET_FAILED_MESSAGE));
  retryReconnectForever(receiver.client, access.log);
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
  let isWanted = false;
  client.on('connected', () => (isWanted = true));
  client.on('disconnecting', () => (isWanted = false));
  client.start = async () => {
    for (;;) {
      try {
        return await connect();
      } catch (error) {
        if (!isWanted) throw error;
        log.warn('Slack refused a connection, will be tried again', { error: formatError(error) });
        await pause(10_000, undefined, { ref: false });
      }
    }
  };
}

export function registerErrorHandler(app: App, bot: SlackContext): void {
  app.error(async ({ error, context }: { error: Error; context: Context }) => {
    const thrown = 'original' in error ? error.original : error;
    const person = context.userId;
    reportError(bot, 'listener', thrown, { person });
    if (person === undefined || isTokenError(error)) return;
    await sendPrivateMessage(
      bot.clients,
      { userId: person },
      formatActionError(wrapSlackError(thrown)),
    ).catch((failed: unknown) => reportError(bot, 'error notification', failed, { person }));
  });
}
