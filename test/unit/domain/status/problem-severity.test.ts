/**
 * How urgent each problem is, in a request that migrates `payments` from OCP hz to OCP sh. `bj` is a third OCP. The
 * overdue subtask began at minute 0, and may take one minute.
 */

import { describe, expect, it } from 'vitest';
import { getProblemSeverity } from '../../../../src/domain/status/severity.ts';
import { buildRequest, type RequestBuilder } from '../../../support/domain/request-builder.ts';
import {
  isoAtMinute,
  LOYALTY,
  PAYMENTS,
  REPLICA,
  THREE_MIGRATIONS,
} from '../../../support/domain/requests.ts';
import { buildTaskDueAtMinute1, PAYMENTS_WITH_STANDBY } from './status-examples.ts';

/** A step that keeps failing, but has not stalled its migration yet. */
const LASTING_DELAY = { since: isoAtMinute(0), isLasting: true };

/** Lists the code and the severity of each problem, in the order of the status. */
function rateProblems({ status }: RequestBuilder) {
  return status.problems.map((problem) => ({
    code: problem.code,
    severity: getProblemSeverity(problem, status),
  }));
}

describe('the severity of a blocked or stalled migration', () => {
  it('is an error if it cannot start, because the source still manages its cluster', () => {
    const builder = buildRequest().approve().stall({ reason: 'blocked' });

    expect(rateProblems(builder)).toEqual([{ code: 'preflight-failed', severity: 'error' }]);
  });

  it('is an error if someone has moved its cluster to a third OCP, because that one manages it', () => {
    const builder = buildRequest()
      .approve()
      .stall({ reason: 'moved-externally', locations: { [PAYMENTS]: 'other' } });

    expect(rateProblems(builder)).toEqual([{ code: 'managed-by-other-ocp', severity: 'error' }]);
  });

  it('is critical as long as it is stalled on two managing OCPs, even if the last observation shows only one', () => {
    const builder = buildRequest()
      .approve()
      .stall({ reason: 'managed-twice', locations: { [PAYMENTS]: 'both' } });
    builder.observe({ locations: { [PAYMENTS]: 'source' } });

    expect(rateProblems(builder)).toEqual([{ code: 'managed-twice', severity: 'critical' }]);
  });

  it('is critical if the outcome of the move-out is unknown, because the cluster may be unmanaged', () => {
    const builder = buildRequest().approve().send('move-out').stall({ reason: 'outcome-unknown' });

    expect(rateProblems(builder)).toEqual([{ code: 'outcome-unknown', severity: 'critical' }]);
  });

  it('is critical if only the standby is unmanaged', () => {
    const builder = buildRequest(PAYMENTS_WITH_STANDBY).approve().start();
    builder.startTask('move-out', { cluster: REPLICA }).completeTask().stall({ reason: 'rejected' });

    expect(rateProblems(builder)).toEqual([{ code: 'rejected', severity: 'critical' }]);
  });

  it("is critical if only the primary is missing from the source's list, because it may be unmanaged", () => {
    const builder = buildRequest(PAYMENTS_WITH_STANDBY).approve().start();
    builder.startTask('move-out', { cluster: REPLICA }).stall({ reason: 'rejected' });
    builder.observe({ missingClusters: [PAYMENTS] });

    expect(rateProblems(builder)).toEqual([{ code: 'rejected', severity: 'critical' }]);
  });
});

describe('the severity of an overdue subtask', () => {
  const task = buildTaskDueAtMinute1(8);

  it('is a warning while the source still manages the cluster', () => {
    const builder = buildRequest().approve().start().startTask('move-out', { taskId: task.id });
    builder.atMinute(2).observe({ task });

    expect(rateProblems(builder)).toEqual([{ code: 'slow-subtask', severity: 'warning' }]);
  });

  it("stays a warning if the primary is missing from the source's list, because that counts only in a stall", () => {
    const builder = buildRequest(PAYMENTS_WITH_STANDBY).approve().start();
    builder.startTask('move-out', { cluster: REPLICA, taskId: task.id });
    builder.atMinute(2).observe({ task, missingClusters: [PAYMENTS] });

    expect(rateProblems(builder)).toEqual([{ code: 'slow-subtask', severity: 'warning' }]);
  });

  it('is critical while two OCPs manage the cluster', () => {
    const builder = buildRequest().approve().start().startTask('move-out', { taskId: task.id });
    builder.atMinute(2).observe({ task, locations: { [PAYMENTS]: 'both' } });

    expect(rateProblems(builder)).toEqual([{ code: 'slow-subtask', severity: 'critical' }]);
  });
});

describe('the severity of a delay', () => {
  const outageOfBj = { ...LASTING_DELAY, failure: { ocp: 'bj' } };

  it('is critical once the watchdog has seen a move-out without progress for over two minutes', () => {
    const builder = buildRequest().approve().start().startTask('move-out');
    builder.observe({ watchedSince: builder.now }).waitMinutes(3);

    expect(rateProblems(builder)).toEqual([{ code: 'no-progress', severity: 'critical' }]);
  });

  it("is a warning for an outage while the cluster's location is only unknown, which is left to the watchdog", () => {
    const builder = buildRequest().approve().start().startTask('move-out');
    builder.observe({ delay: outageOfBj, missingClusters: [PAYMENTS] });

    expect(rateProblems(builder)).toEqual([{ code: 'ocp-unreachable', severity: 'warning' }]);
  });

  it('is critical for an outage after the move-out, because the cluster is unmanaged', () => {
    const builder = buildRequest().approve().moveOut().observe({ delay: outageOfBj });

    expect(rateProblems(builder)).toEqual([{ code: 'ocp-unreachable', severity: 'critical' }]);
  });

  it('is a warning if Slack fails before the start', () => {
    const builder = buildRequest()
      .approve()
      .observe({ delay: { ...LASTING_DELAY, failure: { origin: 'slack' } } });

    expect(rateProblems(builder)).toEqual([{ code: 'non-ocp-failure', severity: 'warning' }]);
  });

  it('is a warning if the source responds with empty lists before the start', () => {
    const failure = { cause: { code: 'empty-lists', ocp: 'hz' } } as const;
    const builder = buildRequest()
      .approve()
      .observe({ delay: { ...LASTING_DELAY, failure } });

    expect(rateProblems(builder)).toEqual([{ code: 'ocp-inconclusive', severity: 'warning' }]);
  });
});

describe('the severity of a fault in Moveout itself', () => {
  const fullDisk = { ...LASTING_DELAY, failure: {}, isStorage: true };

  it('is an error if the storage fails before the start, which someone must fix but endangers no cluster', () => {
    const builder = buildRequest().approve().observe({ delay: fullDisk });

    expect(rateProblems(builder)).toEqual([{ code: 'storage-failed', severity: 'error' }]);
  });

  it('is critical if the storage fails during a move-out, which OCP will finish without a takeover to follow', () => {
    const builder = buildRequest().approve().start().startTask('move-out').observe({ delay: fullDisk });

    expect(rateProblems(builder)).toEqual([{ code: 'storage-failed', severity: 'critical' }]);
  });

  it('is critical for an internal error during a move-out, which OCP will finish without a takeover to follow', () => {
    const builder = buildRequest()
      .approve()
      .start()
      .startTask('move-out')
      .observeRequest({ hasInternalError: true });

    expect(rateProblems(builder)).toEqual([{ code: 'internal-error', severity: 'critical' }]);
  });

  it("is critical for an internal error while the second migration's cluster is unmanaged", () => {
    const builder = buildRequest(THREE_MIGRATIONS).approve().nextMigration().moveOut();
    builder.observe({ watchedSince: builder.now }).waitMinutes(3).observeRequest({ hasInternalError: true });

    // The error has also stopped the watchdog's timers, so there is no `no-progress` problem.
    expect(rateProblems(builder)).toEqual([{ code: 'internal-error', severity: 'critical' }]);
  });
});

describe('the problems of two migrations are rated separately, and the critical one comes first', () => {
  it('when one cluster is unmanaged, and the move-out of another has failed in the source', () => {
    const builder = buildRequest(THREE_MIGRATIONS)
      .approve()
      .start()
      .startTask('move-out')
      .stall({ reason: 'task-failed' });
    builder.nextMigration().stall({ reason: 'moved-externally', locations: { [LOYALTY]: 'none' } });

    expect(rateProblems(builder)).toEqual([
      { code: 'moved-externally', severity: 'critical' },
      { code: 'task-failed', severity: 'error' },
    ]);
  });

  it('when an unmanaged cluster only waits for a slow task, and another has stalled in a third OCP', () => {
    const builder = buildRequest(THREE_MIGRATIONS).approve().moveOut();
    builder.atMinute(2).observe({ consoleTask: { ...buildTaskDueAtMinute1(8), ocp: 'sh' } });
    builder.nextMigration().stall({ reason: 'moved-externally', locations: { [LOYALTY]: 'other' } });

    expect(rateProblems(builder)).toEqual([
      { code: 'slow-subtask', severity: 'critical' },
      { code: 'managed-by-other-ocp', severity: 'error' },
    ]);
  });

  it('when one cluster is unmanaged, and the migration of another cannot start', () => {
    const builder = buildRequest(THREE_MIGRATIONS).approve().stall({ reason: 'blocked' });
    builder.nextMigration().stall({ reason: 'moved-externally', locations: { [LOYALTY]: 'none' } });

    expect(rateProblems(builder)).toEqual([
      { code: 'moved-externally', severity: 'critical' },
      { code: 'preflight-failed', severity: 'error' },
    ]);
  });
});
