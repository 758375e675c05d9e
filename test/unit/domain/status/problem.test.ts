import { playScript } from '../../../support/domain/request-script.ts';
import { testRule } from '../../../support/domain/rule-table.ts';

const listProblems = (script: string) => playScript(script).status.problems;

testRule(
  'says what went wrong in which OCP, operation and task',
  (script) =>
    listProblems(script).map(
      ({ failure, since, firstStallAt, retriedAt, retryUntil, migrationIndex, ...cause }) => cause,
    ),
  [
    'stall blocked other-task | preflight-failed blocked 3 hz',
    'stall blocked wrong-ssh-credential | credentials-rejected hz move-out blocked',
    'stall unreachable empty | ocp-inconclusive hz blocked',
    'stall unreachable error | ocp-unreachable hz blocked',
    'stall unreachable timeout | ocp-unreachable bj blocked',
    'move-out, send takeover target, reject clock-skew | clock-skew payments:1001 sh takeover stalled',
    'move-out, reject host-check-failed | host-check-failed sh takeover stalled',
    'move-out, choose roll-back, reject | rejected isReturning hz takeover stalled',
    'move-out, taking-over, stall task-failed record-exists | record-exists payments:1001 sh takeover stalled 2 sh',
    'pair: move-out, send takeover target, reject | rejected replica:1001 sh takeover stalled',
    'no target: move-out, stall unreachable | ocp-unreachable hz stalled',
    'move-out, see idle | no-progress hz delayed',
    'move-out, hosts-deleted, see idle | no-progress sh delayed',
    'pair: move-out, hosts-deleted, primary, move-out, see idle | no-progress hz delayed',
    'move-out, see idle bj-delay | no-progress bj delayed',
    'moving-out, see bj-delay slow | ocp-unreachable bj delayed 1 hz, slow-subtask hz delayed 1 install 10:00 0 1 hz',
    'move-out, see console-task | slow-subtask sh delayed 1 install 10:00 0 1 sh',
    'stall-at both, see console-task | managed-twice stalled',
    'batch: stall blocked, next, stall-at other, next, stall-at none | moved-externally stalled, managed-by-other-ocp stalled, preflight-failed blocked',
  ],
);

testRule(
  'dates a problem: since, first stall, last retry and deadline',
  (script) =>
    listProblems(script).map(({ since, firstStallAt, retriedAt, retryUntil }) =>
      [since, firstStallAt, retriedAt, retryUntil].map((time) => time ?? '-'),
    ),
  [
    'stall blocked, stall unreachable | 10:01, -, -, 12:01',
    'moving-out, fail-task, choose retry, fail-task | 10:04, 10:02, 10:03, -',
    'moving-out, fail-task, choose roll-back, fail-task | 10:04, 10:04, -, -',
  ],
);
