/** How Slack's payloads reach Moveout: Bolt in Socket Mode. */
import { setTimeout as pause } from 'node:timers/promises';
import { App, type Context, SocketModeReceiver } from '@slack/bolt';
import type { Log } from '../../monitoring/log.ts';
import { reasonOf } from '../../request/sentence.ts';
import type { Bot } from '../bot.ts';
import { reportError } from '../errors.ts';
import { faultText } from '../words/why-refused.ts';
import { watchConnections } from './another-program.ts';
import {
  type ClientAccess,
  clientOptions,
  dispatcherOf,
  isTokenFault,
  refusedToken,
  type signIn,
  tellPrivately,
  wrapSlackError,
} from './clients.ts';

export type Connections = ReturnType<typeof watchConnections>;

interface Access extends ClientAccess {
  readonly log: Log;
  readonly identity: ReturnType<typeof signIn>;
}

const NO_SOCKET = 'the WebSocket to Slack failed: the network must let wss-primary.slack.com through';
/** Slack may be out of reach for hours: a reconnect never gives up. */
const RECONNECT = { forever: true, factor: 1.3, maxTimeout: 30_000 };

/** The start of the app rejects with a sentence that names the setting that is wrong. */
export function createApp(access: Access) {
  const { logger, botToken, identity } = access;
  const receiver = createReceiver(access);
  const app = new App({
    receiver,
    logger,
    clientOptions: clientOptions(access),
    extendedErrorHandler: true,
    convoStore: false,
    // Known already, so Bolt need not ask while somebody waits.
    authorize: async () => ({ ...(await identity), botToken }),
  });
  return { app, connections: watchConnections(receiver.client) };
}

function createReceiver(access: Access): SocketModeReceiver {
  const dispatcher = dispatcherOf(access.proxy);
  const receiver = new SocketModeReceiver({
    appToken: access.appToken,
    logger: access.logger,
    ...(dispatcher && { dispatcher }),
    installerOptions: {
      clientOptions: { ...clientOptions(access), retryConfig: RECONNECT, rejectRateLimitedCalls: false },
    },
  });
  receiver.client.on('error', () => access.log.warn(NO_SOCKET));
  neverGiveUp(receiver.client, access.log);
  const start = receiver.start.bind(receiver);
  receiver.start = () =>
    start().catch((error: unknown) => {
      throw refusedToken('SLACK_APP_TOKEN', error);
    });
  return receiver;
}

/** Slack may refuse one reconnect and take the next. Without this the first refusal would end the process. */
function neverGiveUp(client: SocketModeReceiver['client'], log: Log): void {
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
        log.warn('Slack refused a connection, will be tried again', { error: reasonOf(error) });
        await pause(10_000, undefined, { ref: false });
      }
    }
  };
}

export function reportFaults(app: App, bot: Bot): void {
  app.error(async ({ error, context }: { error: Error; context: Context }) => {
    const thrown = 'original' in error ? error.original : error;
    const person = context.userId;
    reportError(bot, 'listener', thrown, { person });
    if (person === undefined || isTokenFault(error)) return;
    await tellPrivately(bot.clients, { person }, faultText(wrapSlackError(thrown))).catch((failed: unknown) =>
      reportError(bot, 'error notification', failed, { person }),
    );
  });
}
