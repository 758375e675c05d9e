/**
 * Since when a running task has been at a step that takes too long. A step may take 30 minutes, unless OCP reports both
 * a start time and a time limit for it.
 *
 * In every test, the migration's last event was at minute 10, and it is now minute 40.
 */
import { describe, expect, it } from 'vitest';
import { findSlowSince, type Subtask } from '../../../../src/domain/cluster/task.ts';
import { buildTask } from '../../../support/domain/clusters.ts';
import { atMinute, isoAtMinute } from '../../../support/domain/requests.ts';

const LAST_EVENT_AT = isoAtMinute(10);
const NOW = atMinute(40);

function buildRunningTask(...steps: Partial<Subtask>[]) {
  const subtasks = steps.map((step, id) => ({ id, name: `step ${id}`, status: 'RUNNING', ...step }));
  return buildTask(1, 'running', { subtasks });
}

describe('a running task', () => {
  it('is slow since the last event, 30 minutes ago, if it has no subtasks', () => {
    expect(findSlowSince(buildRunningTask(), LAST_EVENT_AT, NOW)).toBe(LAST_EVENT_AT);
  });

  it('is slow since the start of a subtask that has used up its own time limit', () => {
    const task = buildRunningTask({ startTime: isoAtMinute(39), timeoutSeconds: 60 });

    expect(findSlowSince(task, LAST_EVENT_AT, NOW)).toBe(isoAtMinute(39));
  });

  it('is timed by its first subtask that has not succeeded, and not by an earlier one that has', () => {
    const task = buildRunningTask(
      { status: 'SUCCESSFUL', startTime: isoAtMinute(20), timeoutSeconds: 60 },
      { status: 'RUNNING', startTime: isoAtMinute(21), timeoutSeconds: 60 },
    );

    expect(findSlowSince(task, LAST_EVENT_AT, NOW)).toBe(isoAtMinute(21));
  });

  it('is not slow after 29 minutes at a subtask without a time limit', () => {
    const task = buildRunningTask({ startTime: isoAtMinute(11) });

    expect(findSlowSince(task, LAST_EVENT_AT, NOW)).toBeUndefined();
  });

  it('is not slow for the time before the last event, because a retried subtask may keep its first start time', () => {
    // The limit is a second longer than the 30 minutes since the last event.
    const task = buildRunningTask({ startTime: isoAtMinute(0), timeoutSeconds: 30 * 60 + 1 });

    expect(findSlowSince(task, LAST_EVENT_AT, NOW)).toBeUndefined();
  });

  it('is not slow 29 minutes after a subtask has finished, because the limit of the next applies only once it starts', () => {
    const task = buildRunningTask(
      { status: 'SUCCESSFUL', finishTime: isoAtMinute(11) },
      { status: 'PENDING', timeoutSeconds: 60 },
    );

    expect(findSlowSince(task, LAST_EVENT_AT, NOW)).toBeUndefined();
  });
});
