import { expect, it } from 'vitest';
import { findSlowSince, type Subtask } from '../../../../src/domain/cluster/task.ts';
import { buildTask } from '../../../support/domain/clusters.ts';
import { atMinute } from '../../../support/domain/requests.ts';

const at = (minute: number) => atMinute(minute).toISOString();

it.each<[string, Partial<Subtask>[], string?]>([
  ['no subtask', [], at(10)],
  ['an overdue subtask', [{ startTime: at(39), timeoutSeconds: 60 }], at(39)],
  ['a recent subtask', [{ startTime: at(11) }]],
  ['a retried subtask', [{ startTime: at(0), timeoutSeconds: 1_801 }]],
  ['a subtask that has not begun', [{ status: 'SUCCESSFUL', finishTime: at(11) }, { timeoutSeconds: 60 }]],
])('times a task with %s, 30 minutes after the last event', (_, steps, expected = undefined) => {
  const subtasks = steps.map((step, id) => ({ id, name: '', status: '', ...step }));
  expect(findSlowSince(buildTask(1, 'running', { subtasks }), at(10), atMinute(40))).toBe(expected);
});
