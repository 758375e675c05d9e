/** The `decision` lines that the log gets for a request's new events. */
import { describe, expect, it, vi } from 'vitest';
import { writeAuditLog } from '../../../src/observability/audit-log.ts';
import { createLogger } from '../../../src/observability/logger.ts';
import type { LogFields } from '../../../src/ports/runtime.ts';
import { buildRequest, type RequestBuilder } from '../../support/domain/request-builder.ts';
import {
  ADA,
  buildClusterSpec,
  buildClusterWithOwnHost,
  GRACE,
  PAYMENTS,
  REQUEST_ID,
  TWO_MIGRATIONS,
} from '../../support/domain/requests.ts';

describe('several events that are stored together', () => {
  it("get one line each: first the request and Moveout's own pause, and then the users' decisions", () => {
    // Grace pauses before Moveout does, and then retries the second migration, that of `loyalty`.
    const builder = buildRequest(TWO_MIGRATIONS).approve().pause();
    builder.recordLifecycle({ type: 'paused' }, 'moveout');
    builder.nextMigration().chooseRecovery('retry');
    const lines: unknown[] = [];
    const log = createLogger('info', (line) => lines.push(JSON.parse(line)));

    writeAuditLog(log, builder.request, builder.events);

    expect(lines).toMatchObject([
      { user: ADA, action: 'request', clusters: 'payments:1001, loyalty:1002', source: 'hz', target: 'sh' },
      { user: 'moveout', action: 'pause' },
      { user: GRACE, action: 'approve' },
      { user: GRACE, action: 'pause' },
      { user: GRACE, action: 'retry', clusters: 'loyalty:1002' },
    ]);
  });
});

describe('the line for a decision about the second of three migrations', () => {
  /** Starts `payments`. Before it, `cards` has ended, and after it, `loyalty` waits. */
  function startPayments(): RequestBuilder {
    const migrations = [
      [buildClusterWithOwnHost(3, 'cards')],
      [buildClusterSpec()],
      [buildClusterWithOwnHost(2, 'loyalty')],
    ];
    return buildRequest({ migrations }).approve().end('not-migrated').nextMigration().start();
  }

  function stallOnBackupsOfApp(): RequestBuilder {
    return startPayments().stall({
      reason: 'backups-failed',
      missingBackups: [{ cluster: PAYMENTS, scope: 'app', state: { kind: 'unlisted' } }],
    });
  }

  /** Logs only the last event, and checks that its one line has no other fields than these, the request and Grace. */
  function expectLine({ request, events }: RequestBuilder, fields: LogFields): void {
    const log = { debug: vi.fn(), info: vi.fn(), warn: vi.fn(), error: vi.fn() };

    writeAuditLog(log, request, events.slice(-1));

    expect(log.info.mock.calls).toEqual([['decision', { request: REQUEST_ID, user: GRACE, ...fields }]]);
  }

  it('also names the waiting cluster if missing backups are accepted for the rest of the request', () => {
    const builder = stallOnBackupsOfApp().chooseRecovery('skip-backups', { coversRest: true });

    expectLine(builder, {
      action: 'skip-backups',
      clusters: 'payments:1001, loyalty:1002',
      missingBackups: 'payments:1001 app',
      coversRest: true,
    });
  });

  it('names only the stalled cluster if only its missing backups are accepted', () => {
    const builder = stallOnBackupsOfApp().chooseRecovery('skip-backups');

    expectLine(builder, { action: 'skip-backups', clusters: PAYMENTS, missingBackups: 'payments:1001 app' });
  });

  it("leaves out the waived OCP that a decision about backups carries along, which may be another operator's", () => {
    const builder = stallOnBackupsOfApp().chooseRecovery('skip-backups', { waivedOcps: ['hz'] });

    expectLine(builder, { action: 'skip-backups', clusters: PAYMENTS, missingBackups: 'payments:1001 app' });
  });

  it('names the OCPs that an operator continues without', () => {
    const builder = startPayments().stall({ reason: 'unreachable' });
    builder.chooseRecovery('roll-back', { waivedOcps: ['sh', 'bj'] });

    expectLine(builder, { action: 'roll-back', clusters: PAYMENTS, waivedOcps: 'sh, bj' });
  });

  it('names the hosts that Take Over Anyway may leave in the source', () => {
    const builder = startPayments().stall({ reason: 'hosts-not-deleted', hosts: ['payments-a1'] });
    builder.chooseRecovery('take-over-anyway');

    expectLine(builder, { action: 'take-over-anyway', clusters: PAYMENTS, remainingHosts: 'payments-a1' });
  });

  it('names the skipped subtasks, each with its host if it has one', () => {
    const subtasks = [
      { id: 7, name: 'Uninstall agent', host: 'payments-a1' },
      { id: 8, name: 'Clean up' },
    ];
    const builder = startPayments().stall({
      reason: 'task-failed',
      task: { prohibitRollback: false, subtasks },
    });
    builder.chooseRecovery('skip', { skip: [7, 8] });

    expectLine(builder, {
      action: 'skip',
      clusters: PAYMENTS,
      skipped: 'Uninstall agent (payments-a1), Clean up',
    });
  });

  it('names the closed follow-ups, but not the typed reason, in which a secret may have been pasted', () => {
    const followUp = { kind: 'backups-off', cluster: PAYMENTS, scope: 'app' } as const;
    const builder = startPayments();
    builder.recordLifecycle({ type: 'follow-ups-closed', followUps: [followUp], reason: 'Retired' }, GRACE);

    expectLine(builder, {
      action: 'close-follow-ups',
      clusters: PAYMENTS,
      followUps: 'backups-off payments:1001 app',
    });
  });
});
