/** What happens to a recovery action that could not be sent to OCP yet. */
import { expect, it } from 'vitest';
import { createMigrationState } from '../../../../src/domain/migration/migration.ts';
import { foldMigration } from '../../../../src/domain/migration/migration-fold.ts';

it('withdraws an unsent rollback when an operator continues to the target instead', () => {
  const clusters = ['payments:1001'];
  const task = {
    kind: 'task',
    id: 7,
    intent: { kind: 'takeover', cluster: 'payments:1001', ocp: 'target' },
  } as const;
  const continued = foldMigration(
    {
      ...createMigrationState(clusters, 'target'),
      destination: 'source',
      knownLocations: { 'payments:1001': 'none' },
      operation: { ...task, pendingAction: 'roll-back' },
      stallReason: 'unreachable',
    },
    { type: 'recovery-chosen', action: 'roll-forward', locations: {}, clusters },
  );

  expect(continued.operation).toEqual(task);
});
