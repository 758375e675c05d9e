import { expect, it } from 'vitest';
import { isPausedAfterDowntime } from '../../../../src/domain/request/request.ts';
import { deriveRequestStatus } from '../../../../src/domain/status/request-status.ts';
import { hasBackupsOff, listMisplacedClusters } from '../../../../src/domain/status/status.ts';
import { createTestCalendar } from '../../../support/domain/calendars.ts';
import { playScript } from '../../../support/domain/request-script.ts';
import { testRule } from '../../../support/domain/rule-table.ts';

testRule(
  'derives the phase, the severity, the start of alerts and the recommended action',
  (script) => {
    const { phase, severity, attentionSince, recommendedAction } = playScript(script).status;
    return [phase, severity, attentionSince, recommendedAction];
  },
  [
    'stall blocked | needs-attention, error, 10:01',
    'batch: stall blocked wrong-password | running, warning, retry-blocked',
    'batch: stall blocked wrong-password, paused | paused, warning, resume',
    'batch: stall blocked, next, stall blocked, next, stall blocked | needs-attention, error, 10:05',
    'batch: moving-out, fail-task, next, stall blocked | needs-attention, error, 10:02, retry',
    'batch: moving-out, fail-task, see in-source, next, see unconfirmed | needs-attention, error, 10:02',
    'move-out, send takeover target, reject record-exists | needs-attention, critical, 10:03, roll-back',
    'batch: moving-out, fail-task, next, stall-at none | needs-attention, critical, 10:04',
    'move-out, reject record-exists, see sh-silent | needs-attention, critical, 10:02, retry',
    'batch, canary: settle | paused, none, resume',
    'batch, canary: migrate | paused, warning, resume',
    'batch, canary: downtime, settle | paused, none, 10:01',
    'batch: move-out, paused, ended rolled-back, check hz | paused, none, 10:03, resume',
    'batch: move-out, ended handed-off, check none | paused, critical, 10:02',
    'batch: move-out, ended rolled-back, check hz, closed canceled | rolled-back, none',
    'batch: migrate, closed canceled | incomplete, warning',
    'ended not-migrated | incomplete, warning',
    'move-out, taking-over, confirm, ended handed-off, check sh | completed, none',
    'move-out, ended handed-off, check sh, close hand-off, close credential-import | completed, none',
    'migrate | completed, warning',
    'migrate, check sh backups-off | completed, warning',
    'batch: migrate, check sh backups-off | paused, warning, 10:02',
    'move-out, ended handed-off, check hz+sh | incomplete, critical',
  ],
);

testRule(
  'keeps every reason for a pause, the most serious first',
  (script) => {
    const { request, status } = playScript(`batch, canary: ${script}`);
    expect(isPausedAfterDowntime(request)).toBe(script.includes('downtime'));
    return status.pauses.map(({ since, ...pause }) => pause);
  },
  [
    'paused, migrate, next, move-out, ended rolled-back | 1 after-failure, 0 canary, U0GRACE operator',
    'move-out, ended handed-off, downtime | 10:00 downtime, 0 after-failure',
    'paused, closed canceled |',
  ],
);

testRule('lists the manual steps', (script) => playScript(script).status.manualSteps, [
  'leftovers: migrate | retain-hosts orders-1, orders-3',
  'leftovers: move-out, stall hosts-not-deleted, choose take-over-anyway, ended migrated | retain-hosts orders-1, orders-2, orders-3, payments-a1 isUncertain',
  'leftovers, no target: move-out, hosts-deleted payments-a1, ended moved-out | delete-hosts orders-3, payments-a1',
  'batch: migrate, next, move-out, stall hosts-not-deleted, choose take-over-anyway, ended migrated | retain-hosts payments-a1 isUncertain',
  'leftovers: move-out, ended rolled-back stale | stale-record payments:1001 sh',
  'batch: move-out, hosts-deleted payments-a1, ended migrated, next, move-out, stall hosts-not-deleted, choose take-over-anyway, ended rolled-back | retain-hosts payments-a1',
  'ended not-migrated stale |',
  'neighbors: migrate | migrate-neighbors a:1, b:1',
  'neighbors: move-out, ended rolled-back |',
]);

testRule(
  'says when a request starts or started, and how long it may take',
  (script) => {
    const { startsAt, startedAt, estimate, isCanaryPending } = playScript(script).status;
    return [
      startsAt && `starts ${startsAt.slice(11, 16)}`,
      startedAt,
      estimate?.endsAt,
      { isCanaryPending, isLowerBound: estimate?.isLowerBound },
    ];
  },
  [
    'pair, canary, at noon: | starts 12:00, 12:30, isLowerBound',
    'at noon: stall-at none | 10:45, isLowerBound',
    'at noon: closed canceled |',
    'batch, canary: ended not-migrated | 11:00, isCanaryPending isLowerBound',
    'batch: move-out, ended migrated, paused | 10:01, 10:32, isLowerBound',
    'batch: move-out, ended migrated, next, stall blocked | 10:01, 10:32, isLowerBound',
    'batch: move-out, ended migrated, next, move-out, choose roll-back | 10:01, 10:31, isLowerBound',
    'batch: move-out, choose roll-back, ended rolled-back, resumed, next, move-out, ended migrated | 10:01, 10:31',
    'batch: next, move-out, ended migrated, previous, started | 10:02, 10:32',
  ],
);

testRule(
  'names the start on a frozen day as if the request were approved or resumed then',
  (script, day) => {
    const context = { calendar: createTestCalendar('', day), now: new Date(day), approvalTtlMs: 0 };
    return deriveRequestStatus(playScript(script).request, {}, context).startsAt;
  },
  ['two approvals: | 2026-12-05 | 12-06T00:00', 'paused | 2026-11-05 | 11-06T00:00', 'paused | 2026-12-05 |'],
);

testRule(
  'offers a new request for the clusters that are still in the source',
  (script) => playScript(script).status.requestableClusters,
  [
    'batch, excluded: move-out, ended handed-off, next, move-out, ended rolled-back, check hz, closed canceled | loyalty:1001 loyalty, cards:1001 cards, busy:1 busy',
  ],
);

testRule(
  'lists the clusters that are not yet in their new OCP, and those without backups',
  (script) => {
    const { status } = playScript(script);
    return [
      listMisplacedClusters(status).map(({ key }) => `misplaced ${key}`),
      status.clusters.map(({ key }) => key).filter((key) => hasBackupsOff(status, key)),
    ];
  },
  [
    'batch: migrate, check none | misplaced payments:1001',
    'moving-out, ended handed-off, check hz | misplaced payments:1001',
    'moving-out, ended handed-off, check sh |',
    'move-out, ended rolled-back, check hz backups-off | payments:1001',
    'migrate, check sh backups-off, close backups-off pay | payments:1001',
  ],
);

testRule(
  'shows the progress in clusters, and the task of any migration',
  (script) => {
    const { progress, isAwaitingAcceptance, hasTask, steps } = playScript(script).status;
    return [progress, { isAwaitingAcceptance, hasTask }, steps.flat().map(({ subtask }) => subtask)];
  },
  [
    'pair: ended migrated | 2 2',
    'batch: next, send move-out source | 0 3, isAwaitingAcceptance',
    'batch: next, moving-out, see task-2 | 0 3, hasTask, FAILED 2 3',
  ],
);

it('counts only the approvals that are still missing', () => {
  expect(playScript('three approvals:').status.approval?.missing).toBe(2);
});
