/** Which move-outs need the preflight checks, the precheck and the credential export first. */
import { expect, it } from 'vitest';
import { EMPTY_HISTORY } from '../../../src/domain/migration/history.ts';
import { createMigrationState, needsPreparation } from '../../../src/domain/migration/migration.ts';
import { foldMigration } from '../../../src/domain/migration/migration-fold.ts';

const [STANDBY, PRIMARY] = ['orders:1003', 'orders:1002'];

it.each([
  ['move-out', PRIMARY, false],
  ['takeover', STANDBY, true],
] as const)(
  'after Resend of the %s of %s, the move-out of the primary is prepared: %s',
  (kind, cluster, expected) => {
    const clusters = [STANDBY, PRIMARY];
    const resent = foldMigration(
      {
        ...createMigrationState(clusters, 'target'),
        knownLocations: { [STANDBY]: 'none', [PRIMARY]: 'source' },
        operation: { kind: 'sent', intent: { kind, cluster, ocp: 'source' } },
        stallReason: 'outcome-unknown',
      },
      { type: 'recovery-chosen', action: 'resend', locations: {}, clusters },
    );

    expect(needsPreparation({ ...resent, clusterSpecs: [], history: EMPTY_HISTORY })).toBe(expected);
  },
);
