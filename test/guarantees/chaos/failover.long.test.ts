import { expect, it, onTestFinished } from 'vitest';
import { OCEANBASE, startDatabase } from '../../support/storage/database-server.ts';
import { runChaosTest } from './kill-runner.ts';

it.skipIf(!OCEANBASE.isInstalled)(
  'completes all migrations on OceanBase when the leader is killed or suspended, or the database crashes',
  { timeout: 1_200_000 },
  async () => {
    const database = await startDatabase(OCEANBASE);
    onTestFinished(database.stop);
    expect(await runChaosTest(3, { database, hasShortWaits: true, report: console.log })).toEqual([]);
  },
);
