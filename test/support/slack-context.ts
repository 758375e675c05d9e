import type { EngineContext } from '../../src/engine/context.ts';
import { createEngine } from '../../src/engine/engine.ts';
import type { SlackContext } from '../../src/slack/context.ts';

/** Connects Slack's code to an engine, for tests without a Bolt app. `parts` supplies whatever else it uses. */
export function createSlackContext(
  context: EngineContext,
  parts: Partial<Record<keyof SlackContext, unknown>> = {},
): SlackContext {
  const { users, admins, clock, monotonicClock, schedulePolicy } = context;
  return {
    engine: createEngine(context),
    users,
    admins,
    clock,
    monotonicClock,
    schedulePolicy,
    cursors: context.requestStore,
    errors: context.internalErrors,
    intervals: context.timeouts,
    ...parts,
  } as unknown as SlackContext;
}
