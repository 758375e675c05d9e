/**
 * Plays scripts about a request's thread. Each line has the form `step, step => what Slack gets`. A step is one
 * of {@link STEPS}, which takes 40 seconds for each event, or a wait such as `15 min`.
 */
import { assert, expect } from 'vitest';
import type { Failure } from '../../../src/domain/failure/failure.ts';
import type { Reply } from '../../../src/slack/views/thread/reply.ts';
import { Story } from '../domain/request-builder.ts';
import { buildFixture, type Size } from './example-requests.ts';

type ThreadStep = (story: Story) => unknown;

/** A title, a script, and the request's size, which is `batch` by default. */
export type ScriptRow = [string, string, Size?];

const SUBTASK = { id: 1, name: 'Stop agent', status: 'RUNNING' };

const block =
  (failure: Failure): ThreadStep =>
  (story) =>
    story.stall({ reason: 'blocked', failure });
const delay =
  (isStorage: boolean): ThreadStep =>
  (story) =>
    story.observe({ delay: { failure: {}, since: story.now, isStorage, isLasting: true } });

function observeTask(story: Story, steps: (typeof SUBTASK)[], isSlow = false) {
  const subtasks = steps.map((step) => ({
    ...step,
    startTime: story.now,
    timeoutSeconds: isSlow ? 0 : 86_400,
  }));
  const id = story.request.migrations.findLast(({ history }) => history.task)?.history.task?.id ?? 0;
  story.observe({
    task: { ...SUBTASK, id, state: 'running', isRollback: false, prohibitRollback: false, subtasks },
  });
}

const STEPS: Readonly<Record<string, ThreadStep>> = {
  approve: (story) => story.approve(),
  'Linus approves': (story) => story.add({ type: 'approved' }, 'U0LINUS'),
  schedule: (story) => story.record({ type: 'scheduled', until: '2026-11-04T21:00:00Z' }),
  cancel: (story) => story.add({ type: 'closed', outcome: 'canceled' }),
  downtime: (story) => story.add({ type: 'paused' }, 'moveout'),
  resume: (story) => story.add({ type: 'resumed' }),
  retry: (story) => story.choose('retry'),
  'hand off': (story) =>
    story.check({ ocps: ['hz'], hasLeft: false }).record({ type: 'ended', outcome: 'handed-off' }, 'U0GRACE'),
  'give up': (story) => story.record({ type: 'ended', outcome: 'not-migrated' }),
  next: (story) => story.next(),
  previous: (story) => story.next(-1),

  start: (story) => story.start(),
  send: (story) => story.send('move-out'),
  run: (story) => story.run('move-out'),
  confirm: (story) => story.confirm(),
  'move out': (story) => story.moveOut(),
  'run takeover': (story) => story.run('takeover').observe({ underControlAt: story.now }),
  finish: (story) => story.takeOver().check().record({ type: 'ended', outcome: 'migrated' }),
  migrate: (story) => story.migrate().next(),
  'migrate ×19': (story) => Array.from({ length: 19 }, () => story.migrate().next()),
  'migrate the rest': (story) => story.migrateRest(),

  busy: block({ message: 'Busy.' }),
  upgrading: block({ message: 'Upgrading.' }),
  'wrong password': block({ kind: 'wrong-password' }),
  'metadata cluster': block({ kind: 'metadata-cluster' }),
  'rolled back in OCP': (story) => story.record({ type: 'operation-rolled-back', location: 'none' }),
  'task fails': (story) => story.stall({ reason: 'task-failed' }),
  'no answer': (story) => story.stall({ reason: 'outcome-unknown' }),
  'hz down': (story) => story.stall({ reason: 'unreachable', failure: { ocp: 'hz' } }),
  'sh down': (story) => story.stall({ reason: 'unreachable', failure: { ocp: 'sh' } }),
  'moved by hand': (story) => story.stall({ reason: 'moved-externally', locations: story.locate('none') }),
  clear: (story) => story.record({ type: 'stall-cleared' }),

  'failed read': (story) => story.observe({ inconclusiveOcps: ['hz'] }),
  'seen gone': (story) =>
    story.observe({ locations: { ...story.locate('source'), [`${story.keys[0]}`]: 'none' } }),
  'seen twice': (story) => story.observe({ locations: story.locate('both') }),
  watch: (story) => story.observe({ watchedSince: story.now }),
  'brief outage': delay(false),
  'disk full': delay(true),
  'slow subtask': (story) => observeTask(story, [SUBTASK], true),
  'next subtask': (story) => observeTask(story, [{ ...SUBTASK, id: 0, status: 'SUCCESSFUL' }, SUBTASK]),
  restart: (story) => (story.observations = {}),

  'backups off': (story) => story.recheck({ backups: { points: { kind: 'unsent' } } }),
  'backups unknown': (story) => story.recheck({ backups: { points: { kind: 'unreadable' } } }),
  'managed twice': (story) => story.recheck({ ocps: ['hz', 'sh'] }),
  unmanaged: (story) => story.recheck({ ocps: [] }),
  fixed: (story) => story.recheck(),
  'close follow-ups': (story) => story.closeFollowUps(),
};

export const startThreadStory = (size: Size = 'batch') =>
  new Story(buildFixture('awaiting-approval', size).request.spec, 0);

/** Checks each line against the result of `sync`, which gets the condition in the line's parentheses, if any. */
export async function playThread(
  script: string,
  story: Story,
  sync: (condition: string) => Promise<string[]>,
) {
  const expected = script.split(/\n\s*/);
  const actual = [];
  for (const line of expected) {
    const [cause, steps = '', condition = ''] = /^(.*?)(?: \((.*)\))? =>/.exec(line) ?? [];
    for (const name of steps.split(', ')) {
      if (name.endsWith(' min')) story.wait(Number.parseFloat(name));
      else (STEPS[name] ?? assert.fail(name))(story);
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
