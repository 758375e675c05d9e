/** Assembles the Slack app: its API clients, listeners and publisher. */
import pTimeout from 'p-timeout';
import type { Log } from '../monitoring/log.ts';
import { cachedBy } from '../run/cache.ts';
import type { InternalErrors } from '../run/internal-errors.ts';
import type { EngineServices, World } from '../run/world.ts';
import type { Config } from '../settings/config.ts';
import type { Bot } from '../slack/bot.ts';
import { registerCard } from '../slack/card/listeners.ts';
import { registerCommands } from '../slack/commands/commands.ts';
import type { Connections } from '../slack/connection/app.ts';
import { createApp, reportFaults } from '../slack/connection/app.ts';
import type { Caller, ClientAccess, SlackClients } from '../slack/connection/clients.ts';
import { createBoltLogger, type SlackAccess, SlackClient, signIn } from '../slack/connection/clients.ts';
import { createQueue } from '../slack/connection/queue.ts';
import { reportError } from '../slack/errors.ts';
import { registerForm } from '../slack/form/listeners.ts';
import { registerHome } from '../slack/home/app-home.ts';
import { createModalSessionStore } from '../slack/modal-sessions.ts';
import { createPasswordAttemptLimiter } from '../slack/password-attempts.ts';
import { createPeople } from '../slack/people/read-people.ts';
import { createDelivery } from '../slack/thread/direct-messages.ts';
import { createPublish } from '../slack/thread/publish.ts';
import type { Files } from '../store/files.ts';
import { checkupsOf } from './doctor.ts';
import type { OpenedOcps } from './open-ocps.ts';

const BACKGROUND_TIMEOUT_MS = 20_000;

/** The inputs of {@link createSlackApi}. */
export interface SlackApiOptions {
  readonly config: Config;
  readonly access: SlackAccess;
  readonly channel: string;
  /** Wraps calls to record their metrics. */
  readonly callTimed: Caller;
  /** Wraps calls so that only the leader makes them. */
  readonly callAsLeader: Caller;
  readonly log: Log;
  readonly internalErrors: InternalErrors;
}

/** The Slack Web API clients, which the engine and the Slack app share. */
export interface SlackApi {
  readonly access: ClientAccess;
  readonly clients: SlackClients;
  /** Resolves once the bot has signed in, and rejects if Slack refuses its token. */
  readonly identity: ReturnType<typeof signIn>;
  /** Aborted when Moveout stops, which also cancels a pending sign-in. */
  readonly shutdown: AbortController;
  /** The engine's ports that Slack implements. */
  readonly ports: Pick<EngineServices, 'people' | 'delivery'>;
}

/** Creates the Web API clients, and starts signing in without waiting for the result. */
export function createSlackApi(options: SlackApiOptions): SlackApi {
  const { config, channel, log, internalErrors } = options;
  const access = { ...options.access, logger: createBoltLogger(log) };
  const clients = {
    // This client works without the lease, so that a waiting user can be told why nothing was saved.
    interactive: new SlackClient(access, options.callTimed),
    background: new SlackClient(access, options.callAsLeader, BACKGROUND_TIMEOUT_MS),
  };
  const shutdown = new AbortController();
  const identity = signIn(clients.interactive, log, shutdown.signal);
  // Errors are handled where `identity` is awaited. Until then, an unhandled rejection would end the process.
  identity.catch(() => undefined);
  const onError = (error: unknown) => internalErrors.report('user lookup', error);
  const ports = {
    people: createPeople(clients.interactive, { ...config, channel, identity, onError }),
    delivery: createDelivery(clients.background),
  };
  return { access, clients, identity, shutdown, ports };
}

/** The inputs of {@link createSlackApp}. */
export interface SlackAppOptions {
  readonly config: Config;
  readonly api: SlackApi;
  readonly channel: string;
  readonly engine: World;
  /** Checked by `/moveout doctor`. */
  readonly files: Files;
  /** Checked by `/moveout doctor`. */
  readonly ocpConnections: OpenedOcps;
  readonly log: Log;
  /** Shortens the rate limit window in tests. */
  readonly rateLimitWindowMs?: number | undefined;
}

/** The Slack app with all listeners registered. */
export interface SlackApp {
  readonly context: Bot;
  readonly connections: Connections;
  /** Updates a request's Slack messages, and returns when to update them next. */
  publish(requestId: string): Promise<Date | undefined>;
  /**
   * Connects to Slack. After `waitMs` without a response it resolves anyway and keeps trying.
   * A refused token rejects the promise, or is passed to `onFatalError` if it has already resolved.
   */
  connect(waitMs: number, onFatalError: (error: unknown) => void): Promise<void>;
  disconnect(): Promise<void>;
  /** Stops the queue of outgoing messages. */
  stopQueue(): unknown;
}

/** Creates the Slack app. It receives no events until it is connected. */
export function createSlackApp(options: SlackAppOptions): SlackApp {
  const { config, channel, engine, files, log } = options;
  const { access, clients, identity, shutdown } = options.api;
  const queue = createQueue(clients.background, options.rateLimitWindowMs);
  const { app, connections } = createApp({ ...access, log, identity });
  const context: Bot = {
    // Views may show OCP responses that are up to two seconds old.
    world: { ...engine, ocps: engine.ocps.map((ocp) => ({ ...ocp, ...ocp.recent })) },
    clients,
    log,
    channel,
    approvals: config.approvals,
    approvers: config.approvers,
    checkups: checkupsOf({ clients, channel, files, opened: options.ocpConnections, connections, config }),
    openViews: createModalSessionStore(),
    wrongPasswords: createPasswordAttemptLimiter(),
    cardLink: createCardLinkFetcher(engine, clients),
  };
  const publish = createPublish(context, queue);
  registerCommands(app, context);
  registerForm(app, context);
  registerCard(app, context);
  registerHome(app, context);
  reportFaults(app, context);

  return {
    context,
    connections,
    publish,
    async connect(waitMs, onFatalError) {
      // Practice mode must not intercept the clicks meant for a production instance.
      const connection = identity
        .then(() => app.start())
        .then(() => (config.isPractice ? connections.requireNoOther() : undefined));
      let isStarted = false;
      connection.catch((error: unknown) => {
        if (isStarted && !shutdown.signal.aborted) onFatalError(error);
      });
      await pTimeout(connection, { milliseconds: waitMs, message: false });
      isStarted = true;
    },
    async disconnect() {
      // From here on, a connection error is no longer fatal.
      shutdown.abort();
      await app.stop();
    },
    stopQueue: queue.stop,
  };
}

function createCardLinkFetcher(engine: World, { interactive }: SlackClients): Bot['cardLink'] {
  // The cache key includes the card's own channel, because MOVEOUT_CHANNEL may have changed.
  const fetchPermalink = cachedBy(Number.POSITIVE_INFINITY, async (key) => {
    const [channel = '', message_ts = ''] = key.split(' ');
    return (await interactive.chat.getPermalink({ channel, message_ts })).permalink;
  });
  return async (requestId) => {
    const { card } = await engine.store.cursor(requestId);
    const skipLink = (error: unknown) =>
      void reportError({ world: engine }, 'card link', error, { request: requestId });
    return card && fetchPermalink(`${card.channel} ${card.ts}`).catch(skipLink);
  };
}
