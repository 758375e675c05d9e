/**
 * Two real bots share a database, and one of them holds the lease. `kill-runner.ts` has the guarantees that are
 * checked.
 */
import { expect, it } from 'vitest';
import { OCEANBASE } from '../../support/storage/database-server.ts';
import { describeDatabase } from '../../support/storage/database-suite.ts';
import { runChaosTest } from './kill-runner.ts';

describeDatabase(OCEANBASE, (getServer) => {
  it('completes all migrations when the leader is killed or suspended, or the database crashes', {
    timeout: 1_200_000,
  }, async () => {
    // The runner rotates between these three disruptions, so each happens once.
    const violations = await runChaosTest(3, {
      database: getServer(),
      hasShortWaits: true,
      report: console.log,
    });

    expect(violations).toEqual([]);
  });
});
