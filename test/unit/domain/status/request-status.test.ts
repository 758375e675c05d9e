import { expect } from 'vitest';
import { isPausedAfterDowntime } from '../../../../src/domain/request/request.ts';
import { playScript } from '../../../fixtures/request-script.ts';
import { testRule } from '../../../fixtures/rule-table.ts';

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
    'batch, canary: migrate | paused, none, resume',
    'batch, canary: downtime, migrate | paused, none, 10:01',
    'batch: move-out, paused, ended rolled-back | paused, none, 10:03, resume',
    'batch: move-out, ended handed-off | paused, warning, 10:02',
    'batch: move-out, ended rolled-back, closed canceled | rolled-back, none',
    'batch: migrate, closed canceled | incomplete, warning',
    'ended not-migrated | incomplete, warning',
    'move-out, taking-over, confirm, ended handed-off | completed, none',
    'move-out, ended handed-off, see in-both | incomplete, warning',
  ],
);

testRule(
  'keeps every reason for a pause, the most serious first',
  (script) => {
    const { request, status } = playScript(`batch, canary: ${script}`);
    expect(isPausedAfterDowntime(request)).toBe(script.includes('downtime'));
    return status.pauses.map(({ reason }) => reason);
  },
  [
    'paused, migrate, next, move-out, ended rolled-back | after-failure, canary, operator',
    'move-out, ended handed-off, downtime | downtime, after-failure',
    'paused, closed canceled |',
  ],
);

testRule('lists the manual steps', (script) => playScript(script).status.manualSteps, [
  'leftovers: migrate | move-obproxies odp9, odp10, retain-hosts orders-1, orders-3',
  'leftovers: move-out, stall hosts-not-deleted, choose take-over-anyway, ended migrated | move-obproxies odp9, odp10, retain-hosts orders-1, orders-2, orders-3, payments-a1 isUncertain',
  'leftovers, no target: move-out, hosts-deleted payments-a1, ended moved-out | move-obproxies odp9, odp10, delete-hosts orders-3, payments-a1',
  'batch: migrate, next, move-out, stall hosts-not-deleted, choose take-over-anyway, ended migrated | retain-hosts payments-a1 isUncertain',
  'leftovers: move-out, ended rolled-back stale | stale-record payments:1001 sh',
  'ended not-migrated stale |',
]);
