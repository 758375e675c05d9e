/** The built program refuses an earlier version's data in a real database, and leaves it untouched. */

import { createConnection } from 'mysql2/promise';
import { expect, it } from 'vitest';
import { openAsLeader } from '../../support/storage/backend-contract.ts';
import { MARIADB, MYSQL, OCEANBASE } from '../../support/storage/database-server.ts';
import { describeDatabase } from '../../support/storage/database-suite.ts';
import { snapshotDirectory } from '../../support/system/directory-snapshot.ts';
import { OFFLINE_SLACK, startCommand } from './command.ts';
import { EARLIER_DATA, REFUSAL, REFUSAL_CASES } from './earlier-data.ts';

/** Only the storage is of interest, so nothing listens at these addresses. */
const ENV = {
  ...OFFLINE_SLACK,
  OCP_NAMES: 'hz',
  OCP_HZ_URL: 'http://127.0.0.1:1',
  OCP_HZ_ACCESS_KEY_ID: 'AKID',
  OCP_HZ_ACCESS_KEY_SECRET: 'very-secret-half',
};

/** Copies the fixture into a database, and leaves the lease free for a command to take. */
async function insertEarlierData(url: string): Promise<void> {
  const { backend, close } = await openAsLeader(url);
  for (const { name, bytes } of await snapshotDirectory(EARLIER_DATA)) {
    if (bytes !== undefined) await backend.write(name, bytes);
  }
  await close();
}

async function snapshotDatabase(url: string) {
  const connection = await createConnection(url);
  try {
    const [tables] = await connection.query('show tables');
    const [files] = await connection.query('select * from moveout_file order by path');
    const [leases] = await connection.query('select * from moveout_lease');
    return { tables, files, leases };
  } finally {
    connection.destroy();
  }
}

for (const engine of [MARIADB, MYSQL, OCEANBASE]) {
  describeDatabase(engine, (getServer) => {
    it.each(REFUSAL_CASES)(
      'moveout $command with $key refuses the data of 5.0.0, exits with $code, and changes no row',
      async ({ command, code, keyEnv }) => {
        const url = await getServer().createDatabase();
        await insertEarlierData(url);
        const before = await snapshotDatabase(url);

        const bot = await startCommand(command, { ...ENV, ...keyEnv, MOVEOUT_DATABASE_URL: url });

        await bot.waitForOutput(REFUSAL);
        expect(await bot.exited).toMatchObject({ code });
        expect(await snapshotDatabase(url)).toEqual(before);
      },
    );
  });
}
