/**
 * What an alert advises about a problem, in a request that migrates `payments` from OCP hz to OCP sh. The recovery
 * buttons act on one migration, the active one. Among equally urgent stalls, that is the first that Moveout has
 * started.
 */

import { describe, expect, it } from 'vitest';
import {
  describeProblemClusters,
  listProblemActions,
  mayNeedHandOff,
} from '../../../../src/domain/status/advice.ts';
import { buildRequest, type RequestBuilder } from '../../../support/domain/request-builder.ts';
import { CARDS, LOYALTY, PAYMENTS, REPLICA, THREE_MIGRATIONS } from '../../../support/domain/requests.ts';
import { buildTaskDueAtMinute1, PAYMENTS_WITH_STANDBY } from './status-examples.ts';

describe('the actions that answer a problem', () => {
  function listActionsByProblem({ status }: RequestBuilder) {
    return status.problems.map((problem) => ({
      code: problem.code,
      actions: listProblemActions(problem, status),
    }));
  }

  // Both stalls leave a cluster unmanaged, so the active one is that of `loyalty`, which Moveout has started.
  // Problems are listed by urgency, the active one first.
  it('are the recovery actions for the active stall, none for another stall, and Retry for a blocked migration', () => {
    const builder = buildRequest(THREE_MIGRATIONS).approve().stall({ reason: 'blocked' });
    builder.nextMigration().moveOut().rejectOperation();
    builder.nextMigration().stall({ reason: 'moved-externally', locations: { [CARDS]: 'none' } });

    // The request also offers Pause and Cancel, which answer no problem.
    expect(listActionsByProblem(builder)).toEqual([
      { code: 'rejected', actions: ['retry', 'roll-back', 'hand-off'] },
      { code: 'moved-externally', actions: [] },
      { code: 'preflight-failed', actions: ['retry-blocked'] },
    ]);
  });

  it('are only a hand-off once the stalled cluster, the last of a batch, is seen in two OCPs', () => {
    const builder = buildRequest(THREE_MIGRATIONS)
      .approve()
      .nextMigration()
      .nextMigration()
      .moveOut()
      .rejectOperation();
    builder.observe({ locations: { [CARDS]: 'both' } });

    // Only a user in the consoles can settle which OCP keeps the cluster.
    expect(listActionsByProblem(builder)).toEqual([{ code: 'rejected', actions: ['hand-off'] }]);
  });

  it('are only a hand-off if the source has taken the cluster back, because nothing is left to retry or reverse', () => {
    const builder = buildRequest().approve().moveOut().chooseRecovery('roll-back');
    builder.startTask('takeover', { role: 'source' }).record({ type: 'operation-succeeded' });
    builder.stall({ reason: 'unreachable' }).observe({ locations: { [PAYMENTS]: 'source' } });

    expect(listActionsByProblem(builder)).toEqual([{ code: 'ocp-unreachable', actions: ['hand-off'] }]);
  });

  it('are none while the migration is only delayed, because Moveout is still waiting for its task', () => {
    const builder = buildRequest().approve().moveOut();
    builder.atMinute(2).observe({ consoleTask: { ...buildTaskDueAtMinute1(8), ocp: 'sh' } });

    expect(listActionsByProblem(builder)).toEqual([{ code: 'slow-subtask', actions: [] }]);
  });
});

describe('the clusters of a problem', () => {
  /** Lists the clusters of all problems, each with what the alert says about its management. */
  function listShownClusters({ status }: RequestBuilder) {
    return status.problems
      .flatMap((problem) => describeProblemClusters(problem, status))
      .map(({ key, management }) => ({ key, management: management.kind }));
  }

  it('have an unknown manager if the target fell silent during their takeover, unlike those of a rejected one', () => {
    const builder = buildRequest(THREE_MIGRATIONS).approve();
    builder.moveOut().startTask('takeover').stall({ reason: 'unreachable' });
    builder.nextMigration().moveOut().rejectOperation();

    expect(listShownClusters(builder)).toEqual([
      { key: PAYMENTS, management: 'unknown' },
      { key: LOYALTY, management: 'unmanaged' },
    ]);
  });

  it('are unmanaged if the source fell silent after a successful move-out, because no takeover was sent', () => {
    const builder = buildRequest()
      .approve()
      .start()
      .startTask('move-out')
      .record({ type: 'operation-succeeded' });
    builder.stall({ reason: 'unreachable' });

    expect(listShownClusters(builder)).toEqual([{ key: PAYMENTS, management: 'unmanaged' }]);
  });

  it('show an unknown manager for a standby that someone else moved out, but not for its untouched primary', () => {
    const builder = buildRequest(PAYMENTS_WITH_STANDBY).approve();
    builder.stall({ reason: 'moved-externally', locations: { [REPLICA]: 'none' } });

    // Whoever moved it out may have taken it over in an OCP that Moveout cannot see.
    expect(listShownClusters(builder)).toEqual([
      { key: REPLICA, management: 'unknown' },
      { key: PAYMENTS, management: 'managed' },
    ]);
  });
});

// A source that has released its last cluster lists nothing, and so does one that is restarting. Moveout cannot tell
// the two apart, so without a target to take the cluster over, it would wait forever.
describe('the advice to hand a migration off', () => {
  const emptySource = {
    reason: 'unreachable',
    failure: { cause: { code: 'empty-lists', ocp: 'hz' } },
  } as const;

  function isHandOffAdvised({ status }: RequestBuilder): boolean {
    expect(status.problems).toHaveLength(1);
    return status.problems.some((problem) => mayNeedHandOff(problem, status));
  }

  it('is given if the source lists nothing during a move-out without a target', () => {
    const builder = buildRequest({ target: undefined })
      .approve()
      .start()
      .startTask('move-out')
      .stall(emptySource);

    expect(isHandOffAdvised(builder)).toBe(true);
  });

  it('is not given if the source does not respond, because it can still confirm the move-out later', () => {
    const builder = buildRequest({ target: undefined }).approve().start().startTask('move-out');
    builder.stall({ reason: 'unreachable', failure: {} });

    expect(isHandOffAdvised(builder)).toBe(false);
  });

  it('is not given if the source lists nothing before the move-out was sent', () => {
    const builder = buildRequest({ target: undefined }).approve().stall(emptySource);

    expect(isHandOffAdvised(builder)).toBe(false);
  });

  it('is not given if the request has a target, because an operator can then go on to the takeover', () => {
    const builder = buildRequest({ target: 'sh' }).approve().start().startTask('move-out').stall(emptySource);

    expect(isHandOffAdvised(builder)).toBe(false);
  });
});
