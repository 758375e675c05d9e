import { expect, it } from 'vitest';
import { foldRequest } from '../../../src/domain/request/request.ts';
import { writeAuditLog } from '../../../src/observability/audit-log.ts';
import { createLogger } from '../../../src/observability/logger.ts';
import { ADA, buildEvent, buildEventLog, GRACE, TWO_MIGRATIONS } from '../../fixtures/requests.ts';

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
