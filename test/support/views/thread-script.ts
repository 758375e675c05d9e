/**
 * Plays scripts about a request's thread. Each line has the form `step, step => what Slack gets`. A step is one
 * of {@link STEPS}, which takes 40 seconds for each event, or a wait such as `15 min`.
 */
import { assert, expect } from 'vitest';
import type { Failure } from '../../../src/domain/failure/failure.ts';
import type { Reply } from '../../../src/slack/views/thread/reply.ts';
import { ExampleBuilder } from './example-builder.ts';
import { buildExample, type Size } from './example-requests.ts';

type ThreadStep = (builder: ExampleBuilder) => unknown;

/** A title, a script, and the request's size, which is `batch` by default. */
export type ScriptRow = [string, string, Size?];

const SUBTASK = { id: 1, name: 'Stop agent', status: 'RUNNING' };

const block =
  (failure: Failure): ThreadStep =>
  (builder) =>
    builder.stall({ reason: 'blocked', failure });
const delay =
  (isStorage: boolean): ThreadStep =>
  (builder) =>
    builder.observe({ delay: { failure: {}, since: builder.now, isStorage, isLasting: true } });

function observeTask(builder: ExampleBuilder, steps: (typeof SUBTASK)[], isSlow = false) {
  const subtasks = steps.map((step) => ({
    ...step,
    startTime: builder.now,
    timeoutSeconds: isSlow ? 0 : 86_400,
  }));
  const id = builder.request.migrations.findLast(({ history }) => history.task)?.history.task?.id ?? 0;
  builder.observe({
    task: { ...SUBTASK, id, state: 'running', isRollback: false, prohibitRollback: false, subtasks },
  });
}

const STEPS: Readonly<Record<string, ThreadStep>> = {
  approve: (builder) => builder.approve(),
  'Linus approves': (builder) => builder.approve('U0LINUS'),
  schedule: (builder) => builder.record({ type: 'scheduled', until: '2026-11-04T21:00:00Z' }),
  cancel: (builder) => builder.cancel(),
  downtime: (builder) => builder.recordLifecycle({ type: 'paused' }),
  resume: (builder) => builder.resume(),
  retry: (builder) => builder.chooseRecovery('retry'),
  'hand off': (builder) => builder.check({ ocps: ['hz'], hasLeft: false }).end('handed-off'),
  'give up': (builder) => builder.end('not-migrated'),
  next: (builder) => builder.nextMigration(),
  previous: (builder) => builder.previousMigration(),

  start: (builder) => builder.start(),
  send: (builder) => builder.send('move-out'),
  run: (builder) => builder.startTask('move-out'),
  confirm: (builder) => builder.completeTask(),
  'move out': (builder) => builder.moveOut(),
  'run takeover': (builder) => builder.startTask('takeover').observe({ underControlAt: builder.now }),
  finish: (builder) => builder.takeOver().check().end('migrated'),
  migrate: (builder) => builder.migrate().nextMigration(),
  'migrate ×19': (builder) => Array.from({ length: 19 }, () => builder.migrate().nextMigration()),
  'migrate the rest': (builder) => builder.migrateRest(),

  busy: block({ message: 'Busy.' }),
  upgrading: block({ message: 'Upgrading.' }),
  'wrong password': block({ kind: 'wrong-password' }),
  'metadata cluster': block({ kind: 'metadata-cluster' }),
  'rolled back in OCP': (builder) => builder.record({ type: 'operation-rolled-back', location: 'none' }),
  'task fails': (builder) => builder.stall({ reason: 'task-failed' }),
  'no answer': (builder) => builder.stall({ reason: 'outcome-unknown' }),
  'hz down': (builder) => builder.stall({ reason: 'unreachable', failure: { ocp: 'hz' } }),
  'sh down': (builder) => builder.stall({ reason: 'unreachable', failure: { ocp: 'sh' } }),
  'moved by hand': (builder) =>
    builder.stall({ reason: 'moved-externally', locations: builder.locateAll('none') }),
  clear: (builder) => builder.record({ type: 'stall-cleared' }),

  'failed read': (builder) => builder.observe({ inconclusiveOcps: ['hz'] }),
  'seen gone': (builder) =>
    builder.observe({ locations: { ...builder.locateAll('source'), [`${builder.clusterKeys[0]}`]: 'none' } }),
  'seen twice': (builder) => builder.observe({ locations: builder.locateAll('both') }),
  watch: (builder) => builder.observe({ watchedSince: builder.now }),
  'brief outage': delay(false),
  'disk full': delay(true),
  'slow subtask': (builder) => observeTask(builder, [SUBTASK], true),
  'next subtask': (builder) => observeTask(builder, [{ ...SUBTASK, id: 0, status: 'SUCCESSFUL' }, SUBTASK]),
  restart: (builder) => (builder.observations = {}),

  'backups off': (builder) => builder.recheck({ backups: { points: { kind: 'unsent' } } }),
  'backups unknown': (builder) => builder.recheck({ backups: { points: { kind: 'unreadable' } } }),
  'managed twice': (builder) => builder.recheck({ ocps: ['hz', 'sh'] }),
  unmanaged: (builder) => builder.recheck({ ocps: [] }),
  fixed: (builder) => builder.recheck(),
  'close follow-ups': (builder) => builder.closeFollowUps(),
};

export const buildThreadRequest = (size: Size = 'batch') =>
  new ExampleBuilder(buildExample('awaiting-approval', size).request.spec);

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
    for (const name of steps.split(', ')) {
      if (name.endsWith(' min')) builder.waitMinutes(Number.parseFloat(name));
      else (STEPS[name] ?? assert.fail(name))(builder);
    }
    actual.push(`${cause} ${(await sync(condition)).join(', ') || 'nothing'}`);
  }
  expect(actual).toEqual(expected);
}

/** Reduces a reply to its icons and mentions. The `@operators` are the requester and the approver. */
export function describeReply({ text, isBroadcast }: Reply): string {
  const marks = text.match(/^\p{Extended_Pictographic}\S*|(?<=^[^\w\s]+ )(<@\w+> )+/gmu) ?? [];
  return [...marks, isBroadcast && marks.length > 0 ? '#channel' : '']
    .map((mark) => mark.replace('<@U0ADA> <@U0GRACE>', '@operators').replace('<@U0ADMIN>', '@admin').trim())
    .join(' ')
    .trim();
}
