/** Starts Moveout: opens the data, waits for the lease, and connects OCPs and Slack. */
import pTimeout from 'p-timeout';
import moveout from '../../package.json' with { type: 'json' };
import type { Config } from '../config/config.ts';
import { createInternalErrors } from '../engine/internal-errors.ts';
import { runEveryHour, type SchedulerOptions } from '../engine/scheduler.ts';
import { deleteStaleSecrets } from '../engine/secrets/request-secrets.ts';
import { DEFAULT_TIMEOUTS, type Timeouts } from '../engine/timeouts.ts';
import { describeError } from '../ports/errors.ts';
import type { Clock, Logger } from '../ports/runtime.ts';
import type { SlackConnectionConfig } from '../slack/client/web-client.ts';
import { createEngine, refreshFollowUps, startHeartbeat, warmCaches } from './engine.ts';
import { createHealthChecks, startMonitoring } from './health-checks.ts';
import { guardWithLease, type OcpClientPool, openOcps, systemMonotonicClock } from './ocp-factory.ts';
import { createSlackApi, createSlackApp } from './slack-app.ts';
import { connectStorage, createStorage } from './storage.ts';

export interface AppOptions {
  readonly config: Config;
  readonly slack: SlackConnectionConfig;
  readonly channel: string;
  /** A folder, or the URL of a database. */
  readonly storageLocation: string;
  readonly log: Logger;
  /** The start adds here how to stop what it has begun, so that {@link runShutdownHooks} also works after a failed start. */
  readonly shutdownHooks: ShutdownHook[];
  /** It cannot go on: another process works on the data now, or Slack refuses the token. */
  onFatalError?(error: unknown): void;
  /** Only tests set the following: other OCPs, and shorter times. */
  readonly openOcps?: typeof openOcps;
  readonly timeouts?: Timeouts | undefined;
  readonly slackRateLimitWindowMs?: number | undefined;
  readonly clock?: Clock | undefined;
  readonly startTicker?: SchedulerOptions['startTicker'];
  readonly scheduleHourly?: typeof runEveryHour;
}

/** How long startup waits for Slack, and then for the OCPs, before it continues without them. */
const STARTUP_WAIT_MS = 3_000;

export type ShutdownHook = () => unknown;

/** Throws when something cannot be used; the message says what and what to do. */
export async function startMoveout(given: AppOptions): Promise<OcpClientPool> {
  const { config, log, channel, shutdownHooks: stops, timeouts = DEFAULT_TIMEOUTS } = given;
  const clock = given.clock ?? { now: () => new Date() };
  const onFatalError = (error: unknown) => given.onFatalError?.(error);

  const backend = await connectStorage(given.storageLocation, config.key, given.slack.botToken);
  stops.push(backend.close);
  const { backend: files, lease } = backend;
  // No request is reconciled before `scheduler` exists.
  const jobs = { enqueuePublish: (id: string): void => scheduler.enqueuePublish(id) };
  const internalErrors = createInternalErrors({ log, monotonicClock: systemMonotonicClock, scheduler: jobs });
  // The monitor starts first, because a standby must answer health checks while it waits for the lease.
  const monitor = await startMonitoring(config, backend, { log, internalErrors }, timeouts.healthCacheMs);
  stops.push(monitor.close);
  const { stores, damagedFiles: damaged } = await createStorage(backend, log, onFatalError);
  const ocpConnections = await (given.openOcps ?? openOcps)(config, log, files.location, clock);
  stops.push(ocpConnections.stop);

  const callTimed = monitor.metrics.timeCall;
  const callAsLeader = guardWithLease(lease.isHeld, callTimed);
  const api = createSlackApi({
    config,
    access: given.slack,
    channel,
    callTimed,
    callAsLeader,
    log,
    internalErrors,
  });
  const { engine, scheduler } = createEngine({
    config,
    stores,
    ocpConnections,
    callAsLeader,
    slackPorts: api.ports,
    publish: (id) => slackApp.publish(id),
    log,
    internalErrors,
    clock,
    timeouts,
    ticker: given.startTicker,
  });
  const slackApp = createSlackApp({
    config,
    api,
    channel,
    engine,
    backend: files,
    ocpConnections,
    log,
    rateLimitWindowMs: given.slackRateLimitWindowMs,
  });
  stops.push(scheduler.stop, slackApp.stopQueue, slackApp.disconnect);

  await deleteStaleSecrets(engine);
  stops.push(await startHeartbeat(engine));
  await slackApp.connect(STARTUP_WAIT_MS, onFatalError);
  await pTimeout(warmCaches(engine), { milliseconds: STARTUP_WAIT_MS, message: false });
  stops.push(
    (given.scheduleHourly ?? runEveryHour)(() => refreshFollowUps(engine), config.calendar.timezone),
  );
  const active = await engine.requestStore.listActive();
  for (const { request } of active) scheduler.enqueue(request.id);
  monitor.metrics.registerRequestGauge(engine.requestStore);
  // The Slack app's OCP clients cache each response for two seconds, so health checks add few calls.
  monitor.checks.push(...createHealthChecks(slackApp.context, damaged, slackApp.socketMonitor));
  log.info('ready', { version: moveout.version, requests: active.length, data: files.location });
  return ocpConnections;
}

export async function runShutdownHooks(stops: ShutdownHook[], log: Logger): Promise<void> {
  for (const stop of stops.splice(0).reverse())
    try {
      await stop();
    } catch (error) {
      log.error('could not stop cleanly', describeError(error));
    }
}
