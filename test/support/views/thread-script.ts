/**
 * Plays scripts about a request's thread. Each line has the form `step, step (condition) => what Slack gets`. A step is
 * one of {@link STEPS}, which takes 40 seconds for each event, or a wait such as `15 min`. The steps happen, the thread
 * is updated, and the result is compared. Each test file defines its conditions and results.
 *
 * Steps apply to the current migration, which is the first until `next migration`.
 * - A negative wait sets the clock back.
 * - `start` passes the checks, `move out` also leaves the cluster unmanaged, and `finish` takes it over. `migrate` does
 *   all of that, and goes on to the next migration.
 * - `hz down`, `sh down`, `task fails` and `no response` stall a migration. One that has not started is blocked
 *   instead.
 * - `blocked as …` is a failed check before the start. A `slow subtask` has run past its timeout, which is a warning.
 * - `retry`, `hand off` and `resume` are decisions. In `problem clears` and `give up`, Moveout acts by itself.
 * - `backups off`, `backups unknown`, `managed twice`, `unmanaged` and `fixed` are what a check finds after a
 *   migration.
 * - From `watchdog starts` on, two minutes without progress on an unmanaged cluster cause an alert.
 * - `restart` makes Moveout forget what it has only observed, such as a full disk.
 */
import { assert, expect, it } from 'vitest';
import type { Failure } from '../../../src/domain/failure/failure.ts';
import type { Reply } from '../../../src/slack/views/thread/reply.ts';
import { ExampleBuilder } from './example-builder.ts';
import { buildExample, type Size } from './example-requests.ts';
import { observeRunningTask } from './example-steps.ts';
import { MemoryThread } from './memory-thread.ts';

type ThreadStep = (builder: ExampleBuilder) => unknown;

/** One test of {@link testThreadScripts}. */
interface ThreadScriptCase {
  readonly title: string;
  /** Defaults to `batch`, which has five migrations of one cluster each. */
  readonly size?: Size;
  readonly script: string;
}

const MINUTES_BY_UNIT: Readonly<Record<string, number>> = { s: 1 / 60, min: 1, h: 60, days: 24 * 60 };

const SUBTASK = { id: 1, name: 'Stop agent', status: 'RUNNING' };

const blockWith =
  (failure: Failure): ThreadStep =>
  (builder) =>
    builder.stall({ reason: 'blocked', failure });
const observeDelay =
  ({ isStorage }: { isStorage: boolean }): ThreadStep =>
  (builder) =>
    builder.observe({ delay: { failure: {}, since: builder.now, isStorage, isLasting: true } });

function observeTask(builder: ExampleBuilder, steps: (typeof SUBTASK)[], { isSlow = false } = {}) {
  const subtasks = steps.map((step) => ({
    ...step,
    startTime: builder.now,
    timeoutSeconds: isSlow ? 0 : 86_400,
  }));
  observeRunningTask(builder, subtasks);
}

const STEPS: Readonly<Record<string, ThreadStep>> = {
  // Decisions, and the choice of the current migration.
  approve: (builder) => builder.approve(),
  'Linus approves': (builder) => builder.approve('U0LINUS'),
  'start is postponed': (builder) => builder.record({ type: 'scheduled', until: '2026-11-04T21:00:00Z' }),
  cancel: (builder) => builder.cancel(),
  'pause after downtime': (builder) => builder.pauseAfterDowntime(),
  resume: (builder) => builder.resume(),
  retry: (builder) => builder.chooseRecovery('retry'),
  'hand off': (builder) => builder.check({ ocps: ['hz'], hasLeft: false }).end('handed-off'),
  'give up': (builder) => builder.end('not-migrated'),
  'next migration': (builder) => builder.nextMigration(),
  'previous migration': (builder) => builder.previousMigration(),

  // The current migration advances.
  start: (builder) => builder.start(),
  'send move-out': (builder) => builder.send('move-out'),
  'move-out runs': (builder) => builder.startTask('move-out'),
  'task succeeds': (builder) => builder.completeTask(),
  'move out': (builder) => builder.moveOut(),
  'takeover runs': (builder) => builder.startTask('takeover').observe({ underControlAt: builder.now }),
  finish: (builder) => builder.takeOver().check().end('migrated'),
  migrate: (builder) => builder.migrate().nextMigration(),
  'migrate ×19': (builder) => Array.from({ length: 19 }, () => builder.migrate().nextMigration()),
  'migrate the rest': (builder) => builder.migrateRest(),

  // It is blocked or stalls.
  'blocked as busy': blockWith({ message: 'Busy.' }),
  'blocked as upgrading': blockWith({ message: 'Upgrading.' }),
  'blocked by password': blockWith({ kind: 'wrong-password' }),
  'blocked as metadata cluster': blockWith({ kind: 'metadata-cluster' }),
  'rolled back in OCP': (builder) => builder.record({ type: 'operation-rolled-back', location: 'none' }),
  'task fails': (builder) => builder.stall({ reason: 'task-failed' }),
  'no response': (builder) => builder.stall({ reason: 'outcome-unknown' }),
  'hz down': (builder) => builder.stall({ reason: 'unreachable', failure: { ocp: 'hz' } }),
  'sh down': (builder) => builder.stall({ reason: 'unreachable', failure: { ocp: 'sh' } }),
  'moved out by hand': (builder) =>
    builder.stall({ reason: 'moved-externally', locations: builder.locateAll('none') }),
  'problem clears': (builder) => builder.record({ type: 'stall-cleared' }),

  // Moveout observes something, and stores no event.
  'one read fails': (builder) => builder.observe({ inconclusiveOcps: ['hz'] }),
  'one cluster seen gone': (builder) =>
    builder.observe({ locations: { ...builder.locateAll('source'), [`${builder.clusterKeys[0]}`]: 'none' } }),
  'seen in both OCPs': (builder) => builder.observe({ locations: builder.locateAll('both') }),
  'watchdog starts': (builder) => builder.observe({ watchedSince: builder.now }),
  'brief outage': observeDelay({ isStorage: false }),
  'disk full': observeDelay({ isStorage: true }),
  'internal error': (builder) => builder.observeRequest({ hasInternalError: true }),
  'error ends': (builder) => builder.observeRequest({ hasInternalError: false }),
  'slow subtask': (builder) => observeTask(builder, [SUBTASK], { isSlow: true }),
  'next subtask': (builder) => observeTask(builder, [{ ...SUBTASK, id: 0, status: 'SUCCESSFUL' }, SUBTASK]),
  restart: (builder) => (builder.observations = {}),

  // The follow-ups of the migrations that have ended.
  'backups off': (builder) => builder.recheck({ backups: { points: { kind: 'unsent' } } }),
  'backups unknown': (builder) => builder.recheck({ backups: { points: { kind: 'unreadable' } } }),
  'managed twice': (builder) => builder.recheck({ ocps: ['hz', 'sh'] }),
  unmanaged: (builder) => builder.recheck({ ocps: [] }),
  fixed: (builder) => builder.recheck(),
  'close follow-ups': (builder) => builder.closeFollowUps(),
};

/** Starts the history of a request that awaits approval. */
export function buildThreadRequest(size: Size = 'batch'): ExampleBuilder {
  return new ExampleBuilder(buildExample('awaiting-approval', size).request.spec);
}

function playStep(name: string, builder: ExampleBuilder): void {
  const [, amount, unit = ''] = /^(-?\d+) (\w+)$/.exec(name) ?? [];
  const minutesPerUnit = MINUTES_BY_UNIT[unit];
  if (minutesPerUnit !== undefined) {
    builder.waitMinutes(Number(amount) * minutesPerUnit);
    return;
  }

  const step = STEPS[name] ?? assert.fail(`There is no step "${name}".`);
  step(builder);
}

/** Checks each line against the result of `sync`, which gets the condition in the line's parentheses, if any. */
export async function playThread(
  script: string,
  builder: ExampleBuilder,
  sync: (condition: string) => Promise<string[]>,
) {
  const expected = script.split(/\n\s*/);
  const actual = [];
  for (const line of expected) {
    const [cause, steps = '', condition = ''] = /^(.*?)(?: \((.*)\))? =>/.exec(line) ?? [];
    for (const name of steps.split(', ')) playStep(name, builder);
    actual.push(`${cause} ${(await sync(condition)).join(', ') || 'nothing'}`);
  }
  expect(actual).toEqual(expected);
}

/**
 * Defines a test for each script, which is played on an approved request. After each line, `observe` reduces the thread
 * to what the line expects. Under the condition `locked` or `deleted`, no message can be edited.
 */
export function testThreadScripts(
  observe: (thread: MemoryThread, now: Date) => string[],
  cases: readonly ThreadScriptCase[],
): void {
  it.each(cases)('$title', ({ size, script }) => {
    const builder = buildThreadRequest(size).approve();
    const thread = new MemoryThread();

    return playThread(script, builder, async (condition) => {
      thread.editResult = condition === 'locked' || condition === 'deleted' ? condition : 'updated';
      await thread.sync(builder);
      return observe(thread, new Date(builder.now));
    });
  });
}

/**
 * Reduces a reply to its icons and mentions. The `@operators` are the requester and the approver. `#channel` marks a
 * reply that also appears in the channel. 🚨 is critical, ❌ an error, ⚠️ a warning, ⏸️ a pause, and ✅ an all-clear.
 * A ⚠️ after the mentions is a line below the headline, about a cluster without an OCP or backups.
 */
export function describeReply({ text, isBroadcast }: Reply): string {
  const marks = text.match(/^\p{Extended_Pictographic}\S*|(?<=^[^\w\s]+ )(<@\w+> )+/gmu) ?? [];
  return [...marks, isBroadcast && marks.length > 0 ? '#channel' : '']
    .map((mark) => mark.replace('<@U0ADA> <@U0GRACE>', '@operators').replace('<@U0ADMIN>', '@admin').trim())
    .join(' ')
    .trim();
}
