import { aboutRequest, type Log } from '../monitoring/log.ts';
import { advanceHeldUp, advanceNext } from '../run/advance.ts';
import { advanceRequest } from '../run/advance-request.ts';
import { pauseAfterGap, SIGN_EVERY_MS } from '../run/after-a-gap.ts';
import { checkAllClusters } from '../run/check-needs.ts';
import { createDurationHistory } from '../run/duration-history.ts';
import { createFollowUpCache } from '../run/follow-up-cache.ts';
import type { InternalErrors } from '../run/internal-errors.ts';
import type { Loop } from '../run/loop.ts';
import { createLoop, type LoopOptions } from '../run/loop.ts';
import type { Clock } from '../run/ports/runtime.ts';
import { createRuntimeStateStore } from '../run/runtime-state.ts';
import type { Pace } from '../run/waiting-times.ts';
import type { EngineServices, EngineStorage, World } from '../run/world.ts';
import type { Config } from '../settings/config.ts';
import type { Caller } from '../slack/connection/clients.ts';
import { type OpenedOcps, ocpThrough, steadyClock } from './open-ocps.ts';
import { passwordCommand } from './run-password-command.ts';

const RECONCILERS = { vote: advanceRequest, next: advanceNext, 'held up': advanceHeldUp };

/** The inputs of {@link createEngine}. */
export interface EngineOptions {
  readonly config: Config;
  readonly stores: EngineStorage;
  readonly ocpConnections: Pick<OpenedOcps, 'ocps' | 'readPassword'>;
  /** Wraps OCP calls so that only the leader makes them. */
  readonly callAsLeader: Caller;
  readonly slackPorts: Pick<EngineServices, 'people' | 'delivery'>;
  /** Updates a request's Slack messages, and returns when to update them next. */
  publish(requestId: string): Promise<Date | undefined>;
  readonly log: Log;
  readonly internalErrors: InternalErrors;
  readonly clock: Clock;
  readonly timeouts: Pace;
  /** Replaces the scheduler's timer in tests. */
  readonly ticker?: LoopOptions['beats'];
}

/** Creates the engine's context and its scheduler. Nothing is reconciled until a request is enqueued. */
export function createEngine(options: EngineOptions): { engine: World; scheduler: Loop } {
  const { config, ocpConnections, log, internalErrors, clock } = options;
  const reconcile: LoopOptions['pass'] = (lane, id) =>
    internalErrors.track(lane, id, () =>
      lane === 'publish' ? options.publish(id) : RECONCILERS[lane](engine, id),
    );
  const scheduler = createLoop({
    pass: (lane, id) => aboutRequest(id, () => reconcile(lane, id)),
    clock,
    steady: steadyClock,
    beats: options.ticker,
  });
  const engine: World = {
    ...options.stores,
    ...options.slackPorts,
    log,
    internalErrors,
    ocps: ocpConnections.ocps.map((ocp) => ocpThrough(options.callAsLeader, ocp)),
    jobs: scheduler,
    clock,
    steady: steadyClock,
    pace: options.timeouts,
    times: config,
    readPassword:
      config.passwordCommand === undefined
        ? ocpConnections.readPassword
        : passwordCommand(config.passwordCommand),
    admins: config.admins,
    explain: (fields) => log.info('next step', fields),
    seen: createRuntimeStateStore(),
    checked: createFollowUpCache(),
    pastMoves: createDurationHistory(),
  };
  return { engine, scheduler };
}

/**
 * Pauses requests if Moveout was down for too long, and then writes heartbeats periodically.
 * Call it before any request is enqueued. If the check fails, each migration repeats it before it starts.
 *
 * @returns A function that stops the heartbeats.
 */
export async function startHeartbeat(engine: World): Promise<() => void> {
  const beat = () =>
    pauseAfterGap(engine).catch((error: unknown) => engine.internalErrors.report('heartbeat', error));
  await beat();
  const timer = setInterval(() => void beat(), SIGN_EVERY_MS).unref();
  return () => clearInterval(timer);
}

/** Checks the follow-ups of all tracked clusters. Errors are reported, not thrown. */
export function refreshFollowUps(engine: World): Promise<void> {
  return checkAllClusters(engine).catch((error: unknown) =>
    engine.internalErrors.report('follow-up check', error),
  );
}

/** Fills the caches, so that the first cards show follow-ups and estimates. Errors are reported, not thrown. */
export async function warmCaches(engine: World): Promise<void> {
  const history = engine.pastMoves
    .load(engine.store)
    .catch((error: unknown) => engine.internalErrors.report('history', error));
  await Promise.all([refreshFollowUps(engine), history]);
}
