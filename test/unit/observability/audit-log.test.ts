import { expect, it, vi } from 'vitest';
import type { ActionKind, EventBody } from '../../../src/domain/events/events.ts';
import { foldRequest } from '../../../src/domain/request/request.ts';
import { writeAuditLog } from '../../../src/observability/audit-log.ts';
import { createLogger } from '../../../src/observability/logger.ts';
import type { LogFields } from '../../../src/ports/runtime.ts';
import {
  ADA,
  buildClusterSpec,
  buildEvent,
  buildEventLog,
  GRACE,
  PAYMENTS,
  TWO_MIGRATIONS,
} from '../../support/domain/requests.ts';

it('logs each decision among several new events once', () => {
  const events = buildEventLog([{ type: 'approved' }, { type: 'paused' }], TWO_MIGRATIONS);
  const at = '2026-11-02T11:00:00.000Z';
  events.push(
    buildEvent({ type: 'paused' }, 'moveout', at),
    buildEvent(
      { type: 'recovery-chosen', migration: 1, action: 'retry', locations: {}, clusters: ['loyalty:1001'] },
      ADA,
      at,
    ),
  );
  const lines: unknown[] = [];
  writeAuditLog(
    createLogger('info', (line) => lines.push(JSON.parse(line))),
    foldRequest('MO-AAAAAA', events),
    events,
  );
  expect(lines).toMatchObject([
    { user: ADA, action: 'request', clusters: 'payments:1001, loyalty:1001', source: 'hz', target: 'sh' },
    { user: 'moveout', action: 'pause' },
    { user: GRACE, action: 'approve' },
    { user: GRACE, action: 'pause' },
    { action: 'retry', clusters: 'loyalty:1001' },
  ]);
});

interface DecisionCase {
  readonly title: string;
  /** What happens between the start of `payments` and the decision. */
  readonly before: readonly EventBody[];
  readonly decision: EventBody & { readonly action: ActionKind };
  readonly expected: LogFields;
}

const STALL = { type: 'stalled', migration: 1 } as const;
const RECOVERY = { type: 'recovery-chosen' as const, migration: 1, locations: {}, clusters: [PAYMENTS] };
const MISSING_BACKUP = { kind: 'backups-off', cluster: PAYMENTS, scope: 'app' } as const;
const BACKUP_STALL: EventBody = {
  ...STALL,
  reason: 'backups-failed',
  missingBackups: [{ cluster: PAYMENTS, scope: 'app', state: { kind: 'unlisted' } }],
};

it.each<DecisionCase>([
  {
    title: 'the remaining clusters whose missing backups are accepted in advance',
    before: [BACKUP_STALL],
    decision: { ...RECOVERY, action: 'skip-backups', coversRest: true },
    expected: {
      clusters: 'payments:1001, loyalty:1001',
      missingBackups: 'payments:1001 app',
      coversRest: true,
    },
  },
  {
    title: "neither other clusters nor an earlier waiver for a decision about one cluster's backups",
    before: [BACKUP_STALL],
    decision: { ...RECOVERY, action: 'skip-backups', waivedOcps: ['hz'] },
    expected: { clusters: PAYMENTS, missingBackups: 'payments:1001 app' },
  },
  {
    title: 'the OCPs that an operator continues without',
    before: [{ ...STALL, reason: 'unreachable' }],
    decision: { ...RECOVERY, action: 'roll-back', waivedOcps: ['sh', 'bj'] },
    expected: { clusters: PAYMENTS, waivedOcps: 'sh, bj' },
  },
  {
    title: 'the hosts that may remain in the source',
    before: [{ ...STALL, reason: 'hosts-not-deleted', hosts: ['payments-a1'] }],
    decision: { ...RECOVERY, action: 'take-over-anyway' },
    expected: { clusters: PAYMENTS, remainingHosts: 'payments-a1' },
  },
  {
    title: 'the skipped subtasks',
    before: [
      {
        ...STALL,
        reason: 'task-failed',
        task: {
          prohibitRollback: false,
          subtasks: [
            { id: 7, name: 'Uninstall agent', host: 'payments-a1' },
            { id: 8, name: 'Clean up' },
          ],
        },
      },
    ],
    decision: { ...RECOVERY, action: 'skip', skip: [7, 8] },
    expected: { clusters: PAYMENTS, skipped: 'Uninstall agent (payments-a1), Clean up' },
  },
  {
    title: 'closed follow-ups without their reason',
    before: [],
    decision: {
      type: 'follow-ups-closed',
      action: 'close-follow-ups',
      followUps: [MISSING_BACKUP],
      reason: 'Retired',
    },
    expected: { clusters: PAYMENTS, followUps: 'backups-off payments:1001 app' },
  },
])('logs $title', ({ before, decision, expected }) => {
  const migrations = ['cards', 'payments', 'loyalty'].map((name) => [buildClusterSpec({ name })]);
  const events = buildEventLog(
    [
      { type: 'approved' },
      { type: 'ended', migration: 0, outcome: 'not-migrated' },
      { type: 'started', migration: 1, clusters: [PAYMENTS] },
      ...before,
    ],
    { migrations },
  );
  const event = buildEvent(decision, ADA, '2026-11-02T11:00:00.000Z');
  const log = { debug: vi.fn(), info: vi.fn(), warn: vi.fn(), error: vi.fn() };

  writeAuditLog(log, foldRequest('MO-AAAAAA', [...events, event]), [event]);

  expect(log.info.mock.calls).toEqual([
    ['decision', { request: 'MO-AAAAAA', user: ADA, action: decision.action, ...expected }],
  ]);
});
