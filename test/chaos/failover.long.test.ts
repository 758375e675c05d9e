import { expect, it, onTestFinished } from 'vitest';
import { OCEANBASE, startDatabase } from '../support/database-server.ts';
import { runChaosTest } from './kill-runner.ts';

it.skipIf(!OCEANBASE.isInstalled)(
  'with the data in OceanBase one of two bots is killed or held up, then the database dies',
  { timeout: 1_200_000 },
  async () => {
    const database = await startDatabase(OCEANBASE);
    onTestFinished(database.stop);
    expect(await runChaosTest(3, { database, report: console.log })).toEqual([]);
  },
);
