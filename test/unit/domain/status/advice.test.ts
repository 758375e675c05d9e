/** How urgent a problem is, and which actions are risky. */
import { expect, it } from 'vitest';
import { ACTION_KINDS } from '../../../../src/domain/events/events.ts';
import {
  describeProblemClusters,
  listProblemActions,
  mayNeedHandOff,
} from '../../../../src/domain/status/advice.ts';
import type { Problem } from '../../../../src/domain/status/problem.ts';
import { isOverride } from '../../../../src/domain/status/recovery-status.ts';
import { getProblemSeverity } from '../../../../src/domain/status/request-status.ts';
import type { RequestStatus } from '../../../../src/domain/status/status.ts';
import { playScript } from '../../../support/domain/request-script.ts';
import { testRule } from '../../../support/domain/rule-table.ts';
import { listExamples } from '../../../support/views/example-requests.ts';

const forEachProblem = (judge: (problem: Problem, status: RequestStatus) => unknown) => (script: string) => {
  const { status } = playScript(script);
  return status.problems.map((problem) => judge(problem, status));
};

testRule('rates each problem', forEachProblem(getProblemSeverity), [
  'stall blocked | error',
  'stall-at other | error',
  'stall-at both, see in-source | critical',
  'send move-out source, stall outcome-unknown | critical',
  'pair: move-out, stall rejected | critical',
  'pair: moving-out, stall rejected, see missing | critical',
  'pair: moving-out, see slow missing | warning',
  'moving-out, see slow | warning',
  'moving-out, see slow in-both | critical',
  'moving-out, see idle | critical',
  'moving-out, see bj-delay missing | warning',
  'move-out, see bj-delay | critical',
  'batch: next, move-out, see idle, crash | critical',
  'see slack-delay | warning',
  'see unclear-delay | warning',
  'moving-out, crash | critical',
  'see full-disk | error',
  'moving-out, see full-disk | critical',
  'batch: moving-out, fail-task, next, stall-at none | critical, error',
  'batch: move-out, see console-task, next, stall-at other | critical, error',
  'batch: stall blocked, next, stall-at none | critical, error',
]);

testRule(
  'offers each problem its own actions',
  forEachProblem((...args) => `[${listProblemActions(...args)}]`),
  [
    'batch: stall blocked, next, move-out, reject, next, stall-at none | [retry,roll-back,hand-off], [], [retry-blocked]',
    'reversed: next, next, move-out, reject, see in-both | [hand-off]',
    'move-out, choose roll-back, send takeover source, operation-accepted, operation-succeeded, stall unreachable, see in-source | [hand-off]',
    'move-out, see console-task | []',
  ],
);

testRule(
  'doubts that a cluster is unmanaged if an OCP may have taken it over',
  forEachProblem((...args) => describeProblemClusters(...args).map(({ management }) => management.kind)),
  [
    'batch: move-out, taking-over, stall unreachable, next, move-out, reject | unknown, unmanaged',
    'moving-out, operation-succeeded, stall unreachable | unmanaged',
    'pair: stall-at none | managed, unknown',
  ],
);

testRule(
  'advises a hand-off if the source is empty after a move-out without a target',
  forEachProblem(mayNeedHandOff),
  [
    'no target: moving-out, stall unreachable empty | true',
    'no target: moving-out, stall unreachable | false',
    'no target: stall unreachable empty | false',
    'moving-out, stall unreachable empty | false',
  ],
);

testRule(
  'decides whether an action is an override',
  (kind, script) =>
    ACTION_KINDS.some((action) => action === kind && isOverride(action, playScript(script).status)),
  [
    'roll-back | moving-out, stall unreachable | false',
    'roll-back | move-out, send takeover target, operation-deferred, stall unreachable | false',
    'roll-back | move-out, send takeover target, stall outcome-unknown | true',
    'roll-back | move-out, send takeover target, stall outcome-unknown, choose resend, stall unreachable | true',
    'roll-back | move-out, taking-over, stall unreachable | true',
    'roll-back | move-out, taking-over, fail-task | false',
    'roll-back | move-out, taking-over, fail-task, see sh-silent | true',
    'roll-back | move-out, reject record-exists, see sh-silent | true',
    'roll-back | move-out, stall rejected stale, see sh-silent | false',
    'roll-back | batch: next, move-out, sight bj, reject, see bj-silent | true',
    'retry | moving-out, fail-task | false',
    'skip | moving-out, fail-task | true',
    'resend | send move-out source, stall outcome-unknown | true',
    'take-over-anyway | move-out, stall hosts-not-deleted | true',
    'roll-forward | moving-out, fail-task | true',
    'roll-forward | move-out, choose roll-back, reject | false',
    'roll-forward | move-out, choose roll-back, send takeover source, stall unreachable | true',
    'roll-forward | no target: move-out, choose roll-back, reject | true',
  ],
);

it('never recommends an override', () => {
  for (const {
    title,
    view: { status },
  } of listExamples(['single', 'pair']))
    expect(status.recommendedAction && isOverride(status.recommendedAction, status), title).toBeFalsy();
});
