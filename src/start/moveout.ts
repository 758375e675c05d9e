/** Starts Moveout: opens the data, waits for the lease, and connects OCPs and Slack. */
import pTimeout from 'p-timeout';
import moveout from '../../package.json' with { type: 'json' };
import type { Log } from '../monitoring/log.ts';
import { describeError } from '../run/errors.ts';
import { createInternalErrors } from '../run/internal-errors.ts';
import { forgetStaleSecrets } from '../run/keep-and-delete-secrets.ts';
import { everyHour, type LoopOptions } from '../run/loop.ts';
import type { Clock } from '../run/ports/runtime.ts';
import { PACE, type Pace } from '../run/waiting-times.ts';
import type { Config } from '../settings/config.ts';
import type { SlackAccess } from '../slack/connection/clients.ts';
import { createEngine, refreshFollowUps, startHeartbeat, warmCaches } from './engine.ts';
import { healthChecks, openMonitor } from './health-checks.ts';
import { type OpenedOcps, onlyWithLease, openOcps, steadyClock } from './open-ocps.ts';
import { createSlackApi, createSlackApp } from './slack-app.ts';
import { connectStorage, createStorage } from './storage.ts';

export interface Start {
  readonly config: Config;
  readonly slack: SlackAccess;
  readonly channel: string;
  /** A folder, or the URL of a database. */
  readonly data: string;
  readonly log: Log;
  /** The start adds here how to stop what it has begun, so that {@link stopAll} also works after a failed start. */
  readonly stops: Stop[];
  /** It cannot go on: another process works on the data now, or Slack refuses the token. */
  ends?(error: unknown): void;
  /** Only tests set the following: other OCPs, and shorter times. */
  readonly openOcps?: typeof openOcps;
  readonly pace?: Pace | undefined;
  readonly slackMinuteMs?: number | undefined;
  readonly clock?: Clock | undefined;
  readonly beats?: LoopOptions['beats'];
  readonly hours?: typeof everyHour;
}

/** How long startup waits for Slack, and then for the OCPs, before it continues without them. */
const SILENT_MS = 3_000;

export type Stop = () => unknown;

/** Throws when something cannot be used; the message says what and what to do. */
export async function startMoveout(given: Start): Promise<OpenedOcps> {
  const { config, log, channel, stops, pace: timeouts = PACE } = given;
  const clock = given.clock ?? { now: () => new Date() };
  const onFatalError = (error: unknown) => given.ends?.(error);

  const backend = await connectStorage(given.data, config.key, given.slack.botToken);
  stops.push(backend.close);
  const { files, lease } = backend;
  // No request is reconciled before `scheduler` exists.
  const jobs = { publish: (id: string): void => scheduler.publish(id) };
  const internalErrors = createInternalErrors({ log, steady: steadyClock, jobs });
  // The monitor starts first, because a standby must answer health checks while it waits for the lease.
  const monitor = await openMonitor(config, backend, { log, internalErrors }, timeouts.health);
  stops.push(monitor.close);
  const { stores, damaged } = await createStorage(backend, log, onFatalError);
  const ocpConnections = await (given.openOcps ?? openOcps)(config, log, files.place, clock);
  stops.push(ocpConnections.stop);

  const callTimed = monitor.metrics.timed;
  const callAsLeader = onlyWithLease(lease.isOurs, callTimed);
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
    ticker: given.beats,
  });
  const slackApp = createSlackApp({
    config,
    api,
    channel,
    engine,
    files,
    ocpConnections,
    log,
    rateLimitWindowMs: given.slackMinuteMs,
  });
  stops.push(scheduler.stop, slackApp.stopQueue, slackApp.disconnect);

  await forgetStaleSecrets(engine);
  stops.push(await startHeartbeat(engine));
  await slackApp.connect(SILENT_MS, onFatalError);
  await pTimeout(warmCaches(engine), { milliseconds: SILENT_MS, message: false });
  stops.push((given.hours ?? everyHour)(() => refreshFollowUps(engine), config.calendar.timezone));
  const active = await engine.store.active();
  for (const { request } of active) scheduler.wake(request.id);
  monitor.metrics.countRequests(engine.store);
  // The Slack app's OCP clients cache each response for two seconds, so health checks add few calls.
  monitor.checks.push(...healthChecks(slackApp.context, damaged, slackApp.connections));
  log.info('ready', { version: moveout.version, requests: active.length, data: files.place });
  return ocpConnections;
}

export async function stopAll(stops: Stop[], log: Log): Promise<void> {
  for (const stop of stops.splice(0).reverse())
    try {
      await stop();
    } catch (error) {
      log.error('could not stop cleanly', describeError(error));
    }
}
