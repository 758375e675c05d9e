/** The clients for Slack's Web API, and what its errors mean. */
import { setTimeout as pause } from 'node:timers/promises';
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
export type CallInterceptor = <T>(to: string, what: string, call: () => Promise<T>) => Promise<T>;

/** After this time Moveout acknowledges without the result: Slack waits only three seconds. */
export const ACK_DEADLINE_MS = 2_300;

/** Sends every call through `make`: all methods of the SDK's client end in `apiCall`. */
export class InterceptedWebClient extends WebClient {
  readonly #make: CallInterceptor;

  constructor(access: SlackClientConfig, make: CallInterceptor, timeout?: number) {
    super(access.botToken, createClientOptions(access, timeout));
    this.#make = make;
  }

  override apiCall(...call: Parameters<WebClient['apiCall']>) {
    return this.#make('slack', call[0], () => super.apiCall(...call).catch(rethrowAsRequestError));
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
  const { url: httpProxy, except: noProxy = '' } = proxy;
  // A handshake that a proxy never answers is tried again soon.
  return new EnvHttpProxyAgent({ httpProxy, httpsProxy: httpProxy, noProxy, headersTimeout: 30_000 });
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
  const shown = await interactive.views.update({ view_id: viewId, view }).catch((error: unknown) => {
    if (getPlatformErrorCode(error) !== 'not_found') throw error;
  });
  return shown !== undefined;
}

/** An ephemeral message where the person is, or a direct message where Slack refuses that. */
export async function sendPrivateMessage(
  { interactive }: SlackClients,
  { userId: user, channel }: { readonly userId: string; readonly channel?: string | undefined },
  text: string,
): Promise<void> {
  if (channel !== undefined) {
    const shown = await interactive.chat.postEphemeral({ channel, user, text }).catch((error: unknown) => {
      // If Slack rejects the ephemeral message, the direct message below replaces it.
      if (getPlatformErrorCode(error) === undefined) throw error;
    });
    if (shown !== undefined) return;
  }
  const direct = await interactive.conversations.open({ users: user });
  await interactive.chat.postMessage({ channel: direct.channel?.id ?? user, text });
}

/** Drops the debug lines of Bolt and the SDK: they hold whole payloads, with the encryption key. */
export function createBoltLogger(log: Logger): BoltLogger {
  const nothing = () => undefined;
  const line = (parts: unknown[]) => parts.map(formatLogArgument).join(' ');
  return {
    debug: nothing,
    info: nothing,
    setLevel: nothing,
    setName: nothing,
    getLevel: () => LogLevel.WARN,
    warn: (...parts: unknown[]) => log.warn(line(parts)),
    error: (...parts: unknown[]) => log.error(line(parts)),
  };
}

/** Logs only the message of an error: its other properties may hold a payload. */
function formatLogArgument(part: unknown): string {
  if (part instanceof Error) return part.message;
  return typeof part === 'string' ? part : typeof part;
}

/** Asks Slack who the bot token belongs to, until it answers. Throws when Slack refuses the token. */
export async function fetchBotIdentity(client: WebClient, log: Logger, signal: AbortSignal) {
  for (let count = 0; ; count += 1) {
    try {
      const { team_id: teamId = '', bot_id: botId = '', user_id: botUserId = '' } = await client.auth.test();
      return { teamId, botId, botUserId };
    } catch (error) {
      if (isTokenError(error)) throw createInvalidTokenError('SLACK_BOT_TOKEN', error);
      const message = 'Slack does not answer yet. Check the network, HTTPS_PROXY and SLACK_API_URL';
      if (count === 0) log.warn(message, { error: formatError(error) });
    }
    await pause(5_000, undefined, { signal });
  }
}
