/** Rows of the transition table whose effect on users the model checker cannot see. */
import { expect, it } from 'vitest';
import { createMigrationState } from '../../../../src/domain/migration/migration.ts';
import { foldMigration } from '../../../../src/domain/migration/migration-fold.ts';
import { decideNextStep } from '../../../../src/domain/migration/state-machine.ts';
import { MOVE_OUT_OPERATION, PAYMENTS } from '../../../fixtures/requests.ts';

const WAITING = createMigrationState([PAYMENTS], 'target');
const MOVING_OUT = { ...WAITING, operation: { kind: 'task', id: 7, intent: MOVE_OUT_OPERATION } } as const;
const FAILED_TASK = { id: 7, intent: MOVE_OUT_OPERATION, kind: 'failed' } as const;

it('reports two managers before a failed task', () => {
  const step = decideNextStep(MOVING_OUT, { locations: { [PAYMENTS]: 'both' }, task: FAILED_TASK });
  expect(step).toMatchObject({ events: [{ type: 'stalled', reason: 'managed-twice' }] });
});

it.each([FAILED_TASK, undefined])('keeps reporting two managers while an OCP does not respond', (task) => {
  const observation = { locations: { [PAYMENTS]: 'unknown' }, task, hasDelayLasted: true } as const;
  expect(decideNextStep({ ...MOVING_OUT, stallReason: 'managed-twice' }, observation).kind).toBe('wait');
});

it('says why it waits for a cluster that is still busy in the target', () => {
  const busyState = {
    cause: { code: 'cluster-busy', ocp: 'sh', cluster: PAYMENTS, status: 'OPERATING' },
  } as const;
  const step = decideNextStep(WAITING, {
    locations: { [PAYMENTS]: 'target' },
    busyState,
    hasDelayLasted: true,
  });
  expect(step).toMatchObject({ events: [{ reason: 'listing-mismatch', failure: busyState }] });
});

it('treats a resend that has stalled like any migration that has not started', () => {
  const resending = { ...WAITING, operation: { kind: 'none', isResend: true } } as const;
  expect(foldMigration(resending, { type: 'stalled', reason: 'unreachable' }).operation).toEqual({
    kind: 'none',
  });
});
