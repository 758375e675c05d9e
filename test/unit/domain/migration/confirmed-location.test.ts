import { expect, it } from 'vitest';
import type { ClusterLocation } from '../../../../src/domain/events/events.ts';
import { createMigrationState, type MigrationState } from '../../../../src/domain/migration/migration.ts';
import { foldMigration } from '../../../../src/domain/migration/migration-fold.ts';

it.each<{ title: string; before: ClusterLocation; after: ClusterLocation }>([
  { title: 'leaves a cluster of the source unmanaged', before: 'source', after: 'none' },
  { title: 'does not undo a takeover by the target', before: 'target', after: 'target' },
  { title: 'does not undo a takeover by a third OCP', before: 'other', after: 'other' },
])('a confirmed move-out from the source $title', ({ before, after }) => {
  const cluster = 'payments:1001';
  const migration: MigrationState = {
    ...createMigrationState([cluster], 'target'),
    knownLocations: { [cluster]: before },
    operation: { kind: 'succeeded', intent: { kind: 'move-out', cluster, ocp: 'source' } },
  };

  const { knownLocations } = foldMigration(migration, { type: 'operation-confirmed' });

  expect(knownLocations).toEqual({ [cluster]: after });
});
