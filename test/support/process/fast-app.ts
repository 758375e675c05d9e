/**
 * Replaces the composition root in the bot that the chaos tests start. It shortens the waits between actions and
 * before a stall. The deadlines of calls and the leader lease are unchanged, so a busy machine does not miss them.
 */
import { type AppOptions, startMoveout as startWithOptions } from '../../../src/app/app.ts';
import { DEFAULT_APP_TIMEOUTS } from '../../../src/app/timeouts.ts';

export { runShutdownHooks } from '../../../src/app/app.ts';

export function startMoveout(options: AppOptions) {
  return startWithOptions({
    ...options,
    timeouts: {
      ...DEFAULT_APP_TIMEOUTS,
      taskPollMs: 200,
      stalledPollMs: 1_000,
      retryDelayMs: 500,
      strategyRetryMs: 500,
      debounceMs: 3_000,
      stallAfterMs: 10_000,
      unmanagedStallAfterMs: 10_000,
    },
    slackRateLimitWindowMs: 6_000,
    startTicker(tick) {
      const timer = setInterval(tick, 100).unref();
      return () => clearInterval(timer);
    },
  });
}
