/** Configures the clients for Slack's Web API, and wraps a few common calls. */
import { setTimeout as sleep } from 'node:timers/promises';
import { type Logger as BoltLogger, LogLevel } from '@slack/logger';
import type { ModalView } from '@slack/types';
import {
  type AuthTestResponse,
  type FetchFunction,
  WebAPIHTTPError,
  WebClient,
  type WebClientOptions,
} from '@slack/web-api';
import { type Dispatcher, EnvHttpProxyAgent } from 'undici';
import { findRootCause, formatError } from '../../lib/errors.ts';
import { createProxyClient } from '../../lib/proxy-client.ts';
import { getErrorCode } from '../../ports/errors.ts';
import type { CallInterceptor, Logger } from '../../ports/runtime.ts';
import { getPlatformErrorCode, isTokenError } from './errors.ts';
import { createInvalidTokenError, formatSetupAdvice } from './setup-advice.ts';

/** The two Web API clients, which differ in how long a call may take. */
export interface SlackClients {
  /** For calls that a user waits for. They have a short timeout, are never queued, and fail if rate-limited. */
  readonly interactive: WebClient;
  /** For cards, threads and files. Callers retry after a lost response, so a message may appear twice. */
  readonly background: WebClient;
}

export interface SlackConnectionConfig {
  readonly botToken: string;
  readonly appToken: string;
  /** The base URL of a Slack-compatible Web API, such as the simulator. Defaults to Slack's. */
  readonly apiUrl?: string | undefined;
  /** An HTTP proxy, and the hosts that bypass it, in NO_PROXY format. */
  readonly proxy?: { readonly url: string; readonly except: string | undefined } | undefined;
  /** Carries the Web API calls, in place of the network. */
  readonly fetch?: WebClientOptions['fetch'];
}

export type SlackClientConfig = SlackConnectionConfig & { readonly logger: BoltLogger };

/** How long to wait for a result before acknowledging without it. Slack allows three seconds. */
export const ACK_DEADLINE_MS = 2_300;

/** A `WebClient` that passes every API call through a {@link CallInterceptor}. */
export class InterceptedWebClient extends WebClient {
  readonly #intercept: CallInterceptor;

  constructor(
    config: SlackClientConfig,
    intercept: CallInterceptor,
    { token = config.botToken, timeoutMs }: { readonly token?: string; readonly timeoutMs?: number } = {},
  ) {
    super(token, createClientOptions(config, timeoutMs));
    this.#intercept = intercept;
  }

  override apiCall(...args: Parameters<WebClient['apiCall']>): ReturnType<WebClient['apiCall']> {
    const [method] = args;
    return this.#intercept('slack', method, () => super.apiCall(...args));
  }
}

/** Creates the undici dispatcher for an HTTP proxy, or returns `undefined` if none is configured. */
export function createProxyDispatcher(proxy: SlackConnectionConfig['proxy']): Dispatcher | undefined {
  if (proxy === undefined) return undefined;
  const { url, except = '' } = proxy;
  return new EnvHttpProxyAgent({
    httpProxy: url,
    httpsProxy: url,
    noProxy: except,
    clientFactory: createProxyClient,
    // This limits the WebSocket's handshake in an open tunnel, for which Socket Mode has no timeout.
    headersTimeout: 30_000,
  });
}

/** Creates `WebClient` options without retries. Each client needs its own, because the SDK mutates them. */
export function createClientOptions(
  { apiUrl = 'https://slack.com/api/', logger, proxy, fetch: send }: SlackClientConfig,
  timeoutMs = 5_000,
): WebClientOptions {
  // This is typed as `object` because Node's fetch types come from a different version of undici.
  const viaProxy: object = { dispatcher: createProxyDispatcher(proxy) };
  return {
    logger,
    timeout: timeoutMs,
    fetch: withWebFilterCheck(send ?? ((url, init) => fetch(url, { ...init, ...viaProxy })), apiUrl),
    retryConfig: { retries: 0 },
    rejectRateLimitedCalls: true,
    // Without an explicit URL, Bolt would read SLACK_API_URL itself, unvalidated.
    slackApiUrl: apiUrl,
  };
}

/**
 * Turns a web filter's page with status 200 into an HTTP error. The SDK would take that page for Slack's error code or,
 * after an upload or a command's response, for a success.
 */
function withWebFilterCheck(send: FetchFunction, apiUrl: string): FetchFunction {
  return async (url, init) => {
    const response = await send(url, init);
    if (response.status !== 200) return response;

    // The Web API returns a JSON object. Of Slack's other responses, Moveout assumes only that they are not HTML.
    const body = (await response.text()).trimStart();
    const isFromSlack = String(url).startsWith(apiUrl) ? body.startsWith('{') : !body.startsWith('<');
    if (!isFromSlack) throw new WebAPIHTTPError(response.status, response.statusText, {});

    // The SDK reads the body too, and a response yields it only once.
    return Object.assign(response, { text: async () => body });
  };
}

/** Replaces the view of an open modal. Resolves to `false` if the user has closed it. */
export async function updateView(
  { interactive }: SlackClients,
  viewId: string,
  view: ModalView,
): Promise<boolean> {
  const response = await interactive.views.update({ view_id: viewId, view }).catch((error: unknown) => {
    if (getPlatformErrorCode(error) !== 'not_found') throw error;
  });
  return response !== undefined;
}

/** A user, and the place where they should see a message that no one else sees. */
interface PrivateRecipient {
  readonly userId: string;
  readonly channel?: string | undefined;
  readonly threadTs?: string | undefined;
}

/** Sends an ephemeral message in `channel`, or a direct message if there is no channel or Slack rejects it. */
export async function sendPrivateMessage(
  { interactive }: SlackClients,
  { userId, channel, threadTs }: PrivateRecipient,
  text: string,
): Promise<void> {
  if (channel !== undefined) {
    const message = { channel, user: userId, text };
    try {
      await interactive.chat.postEphemeral(threadTs ? { ...message, thread_ts: threadTs } : message);
      return;
    } catch (error) {
      // Only a rejection leads to the direct message below. After a lost response, this one may have arrived.
      const isRejected = getPlatformErrorCode(error) !== undefined;
      if (!isRejected) throw error;
    }
  }

  const conversation = await interactive.conversations.open({ users: userId });
  await interactive.chat.postMessage({ channel: conversation.channel?.id ?? userId, text });
}

/** Matches the Slack libraries' lines about connection failures, which Moveout reports itself, with advice. */
const REDUNDANT_LINE_PATTERN = /^(http request failed|Failed to retrieve a new WSS URL|WebSocket error)/;

/** Adapts our logger for Bolt. Debug and info lines are dropped, because payloads contain secrets. */
export function createBoltLogger(log: Logger): BoltLogger {
  const noop = () => undefined;

  function write(level: 'warn' | 'error', args: readonly unknown[]): void {
    const line = args.map(formatLogArgument).join(' ');
    if (REDUNDANT_LINE_PATTERN.test(line)) {
      log.debug(line);
    } else {
      log[level](line);
    }
  }

  return {
    debug: noop,
    info: noop,
    setLevel: noop,
    setName: noop,
    getLevel: () => LogLevel.WARN,
    warn: (...args: unknown[]) => write('warn', args),
    error: (...args: unknown[]) => write('error', args),
  };
}

/** Logs only the message of an error: its other properties may hold a payload. */
function formatLogArgument(argument: unknown): string {
  if (argument instanceof Error) return argument.message;
  return typeof argument === 'string' ? argument : typeof argument;
}

/** Who the bot is, and where its app is installed. */
export interface BotIdentity {
  readonly teamId: string;
  /** The ID of the Enterprise Grid organization; `undefined` unless the app is installed org-wide. */
  readonly orgId?: string | undefined;
  readonly botId: string;
  readonly botUserId: string;
}

/** Reads the bot's identity from `auth.test`. For an org-wide install, `team_id` is the organization's ID. */
export function toBotIdentity(response: AuthTestResponse): BotIdentity {
  const { team_id: teamId = '', bot_id: botId = '', user_id: botUserId = '' } = response;
  const isOrgWide = response.is_enterprise_install === true || teamId.startsWith('E');
  return { teamId, orgId: isOrgWide ? (response.enterprise_id ?? teamId) : undefined, botId, botUserId };
}

/**
 * Fetches the bot's identity, retrying every five seconds until Slack responds. Each new kind of error is logged.
 *
 * @throws {SetupError} If Slack rejects the token.
 */
export async function fetchBotIdentity(
  client: WebClient,
  log: Logger,
  signal: AbortSignal,
): Promise<BotIdentity> {
  const loggedCodes = new Set<string>();

  for (;;) {
    try {
      return toBotIdentity(await client.auth.test());
    } catch (error) {
      if (isTokenError(error)) throw createInvalidTokenError('SLACK_BOT_TOKEN', error);

      const code = getErrorCode(error instanceof Error ? findRootCause(error) : error);
      const reason = formatSetupAdvice(error, 'SLACK_BOT_TOKEN') ?? formatError(error);
      if (!loggedCodes.has(code)) log.warn('cannot sign in to Slack; retrying', { error: reason });
      loggedCodes.add(code);
    }

    await sleep(5_000, undefined, { signal });
  }
}
