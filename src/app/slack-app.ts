/** Assembles the Slack app: its API clients, listeners and publisher. */
import pTimeout from 'p-timeout';
import type { Config } from '../config/config.ts';
import { toConsoleUrl } from '../config/ocp-config.ts';
import { createDiagnosticChecks } from '../doctor/doctor.ts';
import { logSlackProblems } from '../doctor/slack-checks.ts';
import type { EngineContext, EngineServices } from '../engine/context.ts';
import { createEngine } from '../engine/engine.ts';
import type { InternalErrors } from '../engine/internal-errors.ts';
import { cacheByKey } from '../lib/cache.ts';
import type { Engine } from '../ports/engine.ts';
import { SetupError } from '../ports/errors.ts';
import type { CallInterceptor, Logger } from '../ports/runtime.ts';
import type { StorageBackend } from '../ports/storage.ts';
import { createBoltApp } from '../slack/app.ts';
import { reportError } from '../slack/client/error-reporter.ts';
import { createMessageQueue } from '../slack/client/rate-limiter.ts';
import type { SocketMonitor } from '../slack/client/socket-monitor.ts';
import { SHARED_APP_MESSAGE } from '../slack/client/socket-monitor.ts';
import { createUserDirectory } from '../slack/client/user-directory.ts';
import type { SlackClientConfig, SlackClients } from '../slack/client/web-client.ts';
import {
  createBoltLogger,
  fetchBotIdentity,
  InterceptedWebClient,
  type SlackConnectionConfig,
} from '../slack/client/web-client.ts';
import type { ListenerContext } from '../slack/context.ts';
import { createPasswordGuessLimiter } from '../slack/form/password-guesses.ts';
import { registerListeners } from '../slack/listeners/routes.ts';
import { createModalSessionStore } from '../slack/modals/modal-sessions.ts';
import { createCredentialDelivery } from '../slack/publisher/direct-messages.ts';
import type { PublisherIntervals } from '../slack/publisher/intervals.ts';
import { createPublisher } from '../slack/publisher/publisher.ts';
import type { OcpClientPool } from './ocp-factory.ts';

const BACKGROUND_TIMEOUT_MS = 20_000;

export interface SlackApiOptions {
  readonly config: Config;
  readonly access: SlackConnectionConfig;
  readonly channel: string;
  /** Wraps calls to record their metrics. */
  readonly callTimed: CallInterceptor;
  /** Wraps calls so that only the leader makes them. */
  readonly callAsLeader: CallInterceptor;
  readonly log: Logger;
  readonly internalErrors: InternalErrors;
}

/** The Slack Web API clients, which the engine and the Slack app share. */
export interface SlackApi {
  readonly access: SlackClientConfig;
  readonly clients: SlackClients;
  readonly appClient: InterceptedWebClient;
  /** Resolves once the bot has signed in, and rejects if Slack refuses its token. */
  readonly identity: ReturnType<typeof fetchBotIdentity>;
  /** Aborted when Moveout stops, which also cancels a pending sign-in. */
  readonly shutdown: AbortController;
  /** The engine's ports that Slack implements. */
  readonly ports: Pick<EngineServices, 'users' | 'delivery'>;
}

/** Creates the Web API clients, and starts signing in without waiting for the result. */
export function createSlackApi(options: SlackApiOptions): SlackApi {
  const { config, channel, log, internalErrors } = options;
  const access = { ...options.access, logger: createBoltLogger(log) };
  const clients = {
    // This client works without the lease, so that a waiting user can be told why nothing was saved.
    interactive: new InterceptedWebClient(access, options.callTimed),
    background: new InterceptedWebClient(access, options.callAsLeader, { timeoutMs: BACKGROUND_TIMEOUT_MS }),
  };
  const appClient = new InterceptedWebClient(access, options.callTimed, { token: access.appToken });

  const shutdown = new AbortController();
  const identity = fetchBotIdentity(clients.interactive, log, shutdown.signal);
  // Errors are handled where `identity` is awaited. Until then, an unhandled rejection would end the process.
  identity.catch(() => undefined);

  const onError = (error: unknown) => internalErrors.report('user lookup', error);
  const ports = {
    users: createUserDirectory(clients.interactive, { ...config, channel, identity, onError }),
    delivery: createCredentialDelivery(clients.background),
  };
  return { access, clients, appClient, identity, shutdown, ports };
}

export interface SlackAppOptions {
  readonly config: Config;
  readonly api: SlackApi;
  readonly channel: string;
  readonly engineContext: EngineContext;
  /** Checked by `/moveout doctor`. */
  readonly backend: StorageBackend;
  /** Checked by `/moveout doctor`. */
  readonly ocpConnections: OcpClientPool;
  readonly log: Logger;
  readonly ocpPanelUrl?: string | undefined;
  readonly publisherIntervals: PublisherIntervals;
  /** Shortens the rate limit window in tests. */
  readonly rateLimitWindowMs?: number | undefined;
}

/** The Slack app with all listeners registered. */
export interface SlackApp {
  readonly engine: Engine;
  readonly socketMonitor: SocketMonitor;
  /** Updates a request's Slack messages, and returns when to update them next. */
  publish(requestId: string): Promise<Date | undefined>;
  /**
   * Connects to Slack. After `waitMs` without a response it resolves anyway and keeps trying.
   * A refused token rejects the promise, or is passed to `onFatalError` if it has already resolved.
   */
  connect(waitMs: number, onFatalError: (error: unknown) => void): Promise<void>;
  /** Logs any problem of the Slack setup. This needs no connection, so it can also explain why there is none. */
  logSetupProblems(): Promise<void>;
  disconnect(): Promise<void>;
  /** Stops the queue of outgoing messages. */
  stopQueue(): unknown;
}

/** Creates the Slack app. It receives no events until it is connected. */
export function createSlackApp(options: SlackAppOptions): SlackApp {
  const { config, channel, engineContext, backend, log } = options;
  const { access, clients, appClient, identity, shutdown } = options.api;
  const queue = createMessageQueue(clients.background, options.rateLimitWindowMs);
  const { app, socketMonitor } = createBoltApp({ ...access, log, identity });

  const slackSetup = { client: clients.interactive, appClient, channel };
  const context: ListenerContext = {
    engine: createEngine(engineContext),
    users: engineContext.users,
    cursors: engineContext.requestStore,
    clock: engineContext.clock,
    errors: engineContext.internalErrors,
    admins: engineContext.admins,
    schedulePolicy: engineContext.schedulePolicy,
    consoles: getConsoles(options),
    clients,
    log,
    channel,
    requiredApprovals: config.approvals,
    approvers: config.approvers,
    isSlackSimulated: options.ocpPanelUrl !== undefined,
    diagnosticChecks: createDiagnosticChecks({
      config,
      slack: slackSetup,
      backend,
      ocps: options.ocpConnections.ocps,
      leader: socketMonitor,
    }),
    modalSessions: createModalSessionStore(),
    passwordGuesses: createPasswordGuessLimiter(),
    fetchCardLink: createCardLinkFetcher(engineContext, clients),
  };

  const publish = createPublisher(context, queue, {
    monotonicClock: engineContext.monotonicClock,
    timeouts: { ...engineContext.timeouts, ...options.publisherIntervals },
  });
  registerListeners(app, context);

  /** Warns if another process is connected to the same Slack app, because it would receive some of the clicks. */
  function reportSharedApp(): void {
    if (!socketMonitor.wasShared()) return;

    // Practice mode must not intercept the clicks meant for a production instance.
    if (config.isPractice) throw new SetupError(SHARED_APP_MESSAGE);
    log.warn('another process may be connected to this Slack app', { problem: SHARED_APP_MESSAGE });
  }

  return {
    engine: context.engine,
    socketMonitor,
    publish,
    async connect(waitMs, onFatalError) {
      const connection = identity.then(() => app.start()).then(reportSharedApp);

      // An error during the wait rejects this call. A later one has no caller left, so it goes to `onFatalError`.
      let isStarted = false;
      connection.catch((error: unknown) => {
        if (isStarted && !shutdown.signal.aborted) onFatalError(error);
      });

      await pTimeout(connection, { milliseconds: waitMs, message: false });
      isStarted = true;
    },
    // A failed sign-in is reported by `connect`.
    logSetupProblems: () =>
      identity.then(
        () => logSlackProblems({ ...slackSetup, config }, log),
        () => undefined,
      ),
    async disconnect() {
      // From here on, a connection error is no longer fatal.
      shutdown.abort();
      await app.stop();
    },
    stopQueue: queue.stop,
  };
}

/** Returns the consoles' URLs by OCP name. In the demo, they all lead to the Slack simulator's OCP panel. */
function getConsoles({ config, engineContext, ocpPanelUrl }: SlackAppOptions): ListenerContext['consoles'] {
  if (config.ocps.length > 0 || ocpPanelUrl === undefined) return config.consoles;
  return Object.fromEntries(engineContext.ocps.map(({ name }) => [name, toConsoleUrl(ocpPanelUrl)]));
}

/** Creates the function that fetches the link to a request's card. It yields undefined without a card or a link. */
function createCardLinkFetcher(
  engineContext: EngineContext,
  { interactive }: SlackClients,
): ListenerContext['fetchCardLink'] {
  // The cache key includes the card's own channel, because MOVEOUT_CHANNEL may have changed.
  const fetchPermalink = cacheByKey(Number.POSITIVE_INFINITY, async (key) => {
    const [channel = '', message_ts = ''] = key.split(' ');
    return (await interactive.chat.getPermalink({ channel, message_ts })).permalink;
  });

  return async (requestId) => {
    const { card } = await engineContext.requestStore.loadCursor(requestId);
    if (card === undefined) return undefined;

    return fetchPermalink(`${card.channel} ${card.ts}`).catch((error: unknown) => {
      reportError({ errors: engineContext.internalErrors }, 'card link', error, { request: requestId });
      return undefined;
    });
  };
}
