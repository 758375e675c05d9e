/** The log of what users have decided about a request for `payments` and `loyalty`. */
import { describe, expect, it } from 'vitest';
import type { FollowUpRef } from '../../../../src/domain/events/follow-up-ref.ts';
import { buildRequest } from '../../../support/domain/request-builder.ts';
import { GRACE, isoAtMinute, PAYMENTS, TWO_MIGRATIONS } from '../../../support/domain/requests.ts';

describe('the decision log', () => {
  // The request itself is event 1. Only Skip Failed Step has `skipped` subtasks.
  it('records a rejection with its reason, as a decision about all clusters', () => {
    const builder = buildRequest(TWO_MIGRATIONS);

    builder.atMinute(5).recordLifecycle({ type: 'terminated', outcome: 'rejected', reason: 'Later' }, GRACE);

    expect(builder.request.decisions).toEqual([
      {
        action: 'reject',
        seq: 2,
        by: GRACE,
        at: isoAtMinute(5),
        clusters: [PAYMENTS, 'loyalty:1002'],
        detail: 'Later',
        skipped: [],
      },
    ]);
  });

  // The stall's hosts are not recorded, because only Take Over Anyway leaves them behind.
  it("records Skip Failed Step with only its migration's cluster, and only the skipped subtasks", () => {
    const skipped = { id: 82, name: 'Uninstall agent' };
    const task = { prohibitRollback: false, subtasks: [{ id: 81, name: 'Check cluster' }, skipped] };
    const builder = buildRequest(TWO_MIGRATIONS).approve().nextMigration();
    builder
      .start()
      .startTask('move-out')
      .stall({ reason: 'task-failed', task, hosts: ['loyalty-a1'] });

    builder.atMinute(5).chooseRecovery('skip', { skip: [82] });

    expect(builder.request.decisions.at(-1)).toEqual({
      action: 'skip',
      seq: builder.events.length,
      by: GRACE,
      at: isoAtMinute(5),
      clusters: ['loyalty:1002'],
      skipped: [skipped],
    });
  });

  it('records closed follow-ups with the reason, and names their cluster only once', () => {
    const followUps: FollowUpRef[] = [
      { kind: 'unmanaged', cluster: PAYMENTS },
      { kind: 'hand-off', cluster: PAYMENTS },
    ];
    const builder = buildRequest(TWO_MIGRATIONS);

    builder.recordLifecycle({ type: 'follow-ups-closed', followUps, reason: 'Retired' }, GRACE);

    expect(builder.request.decisions).toMatchObject([{ clusters: [PAYMENTS], followUps, detail: 'Retired' }]);
  });
});
