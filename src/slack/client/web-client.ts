/** The clients for Slack's Web API, and what its errors mean. */
import { setTimeout as sleep } from 'node:timers/promises';
import { type Logger as BoltLogger, LogLevel } from '@slack/logger';
import type { ModalView } from '@slack/types';
import { WebAPIRequestError, WebClient, type WebClientOptions } from '@slack/web-api';
import { type Dispatcher, EnvHttpProxyAgent } from 'undici';
import { formatError } from '../../lib/errors.ts';
import type { Logger } from '../../ports/runtime.ts';
import { createInvalidTokenError, getPlatformErrorCode, isTokenError } from './errors.ts';

export interface SlackClients {
  /** For what a person waits for: short time limit, never queued behind progress, a rate limit is an error at once. */
  readonly interactive: WebClient;
  /** For the card, the thread and files. The client repeats no call. After a lost answer Moveout sends again, so a message may come twice. */
  readonly background: WebClient;
}

export interface SlackConnectionConfig {
  readonly botToken: string;
  readonly appToken: string;
  /** Another server that speaks Slack's Web API; unset for Slack itself. */
  readonly apiUrl?: string | undefined;
  /** An HTTP proxy, and the hosts that are reached without it, as NO_PROXY has them. */
  readonly proxy?: { readonly url: string; readonly except: string | undefined } | undefined;
}

export type SlackClientConfig = SlackConnectionConfig & { readonly logger: BoltLogger };

/** Makes a call, such as `chat.postMessage` to `slack` or `listClusters` to `hz`. It may refuse: another Moveout may be at work. */
export type CallInterceptor = <T>(to: string, what: string, args: () => Promise<T>) => Promise<T>;

/** After this time Moveout acknowledges without the result: Slack waits only three seconds. */
export const ACK_DEADLINE_MS = 2_300;

/** Sends every call through `make`: all methods of the SDK's client end in `apiCall`. */
export class InterceptedWebClient extends WebClient {
  readonly #make: CallInterceptor;

  constructor(config: SlackClientConfig, intercept: CallInterceptor, timeout?: number) {
    super(config.botToken, createClientOptions(config, timeout));
    this.#make = intercept;
  }

  override apiCall(...args: Parameters<WebClient['apiCall']>) {
    return this.#make('slack', args[0], () => super.apiCall(...args).catch(rethrowAsRequestError));
  }
}

/** The SDK does not wrap a timeout or a broken connection that occurs while it reads the response body. */
function rethrowAsRequestError(error: unknown): never {
  const isTransportError =
    error instanceof DOMException || (error instanceof TypeError && error.cause !== undefined);
  throw isTransportError ? new WebAPIRequestError(error) : error;
}

export function createProxyDispatcher(proxy: SlackConnectionConfig['proxy']): Dispatcher | undefined {
  if (proxy === undefined) return undefined;
  const { url, except = '' } = proxy;
  // A handshake that a proxy never answers is tried again soon.
  return new EnvHttpProxyAgent({ httpProxy: url, httpsProxy: url, noProxy: except, headersTimeout: 30_000 });
}

/** A new object for each client: Bolt and the SDK write into the one they get. */
export function createClientOptions(
  { apiUrl = 'https://slack.com/api/', logger, proxy }: SlackClientConfig,
  timeout = 5_000,
): WebClientOptions {
  // Typed as `object`: Node's own fetch takes the dispatcher, but its types are from another version of undici.
  const viaProxy: object = { dispatcher: createProxyDispatcher(proxy) };
  return {
    logger,
    timeout,
    fetch: (url, init) => fetch(url, { ...init, ...viaProxy }),
    retryConfig: { retries: 0 },
    rejectRateLimitedCalls: true,
    // Always given: without it Bolt reads SLACK_API_URL itself, unchecked.
    slackApiUrl: apiUrl,
  };
}

/** Shows a view in an open modal; false when the person has closed it meanwhile. */
export async function updateView({ interactive }: SlackClients, viewId: string, view: ModalView) {
  const response = await interactive.views.update({ view_id: viewId, view }).catch((error: unknown) => {
    if (getPlatformErrorCode(error) !== 'not_found') throw error;
  });
  return response !== undefined;
}

/** An ephemeral message where the person is, or a direct message where Slack refuses that. */
export async function sendPrivateMessage(
  { interactive }: SlackClients,
  { userId, channel }: { readonly userId: string; readonly channel?: string | undefined },
  text: string,
): Promise<void> {
  if (channel !== undefined) {
    const response = await interactive.chat
      .postEphemeral({ channel, user: userId, text })
      .catch((error: unknown) => {
        // If Slack rejects the ephemeral message, the direct message below replaces it.
        if (getPlatformErrorCode(error) === undefined) throw error;
      });
    if (response !== undefined) return;
  }
  const conversation = await interactive.conversations.open({ users: userId });
  await interactive.chat.postMessage({ channel: conversation.channel?.id ?? userId, text });
}

/** Drops the debug lines of Bolt and the SDK: they hold whole payloads, with the encryption key. */
export function createBoltLogger(log: Logger): BoltLogger {
  const noop = () => undefined;
  const formatLine = (args: unknown[]) => args.map(formatLogArgument).join(' ');
  return {
    debug: noop,
    info: noop,
    setLevel: noop,
    setName: noop,
    getLevel: () => LogLevel.WARN,
    warn: (...args: unknown[]) => log.warn(formatLine(args)),
    error: (...args: unknown[]) => log.error(formatLine(args)),
  };
}

/** Logs only the message of an error: its other properties may hold a payload. */
function formatLogArgument(argument: unknown): string {
  if (argument instanceof Error) return argument.message;
  return typeof argument === 'string' ? argument : typeof argument;
}

/** Asks Slack who the bot token belongs to, until it answers. Throws when Slack refuses the token. */
export async function fetchBotIdentity(client: WebClient, log: Logger, signal: AbortSignal) {
  for (let attempt = 0; ; attempt += 1) {
    try {
      const { team_id: teamId = '', bot_id: botId = '', user_id: botUserId = '' } = await client.auth.test();
      return { teamId, botId, botUserId };
    } catch (error) {
      if (isTokenError(error)) throw createInvalidTokenError('SLACK_BOT_TOKEN', error);
      const message = 'Slack does not answer yet. Check the network, HTTPS_PROXY and SLACK_API_URL';
      if (attempt === 0) log.warn(message, { error: formatError(error) });
    }
    await sleep(5_000, undefined, { signal });
  }
}
