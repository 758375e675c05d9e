/** `moveout doctor` against a real database. */
import { createConnection } from 'mysql2/promise';
import { expect, it, onTestFinished } from 'vitest';
import { MARIADB, startDatabase } from '../../support/database-server.ts';
import { runDoctor } from '../../support/run-doctor.ts';

/** Only the storage is of interest, so nothing listens at these addresses. */
const ENV = {
  SLACK_BOT_TOKEN: 'xoxb-1',
  SLACK_APP_TOKEN: 'xapp-1',
  SLACK_API_URL: 'http://127.0.0.1:1/api/',
  MOVEOUT_CHANNEL: 'C0ONCALL',
  OCP_NAMES: 'hz',
  OCP_HZ_URL: 'http://127.0.0.1:1',
  OCP_HZ_USERNAME: 'mover',
  OCP_HZ_PASSWORD: 'Sesame-Open-42',
};

it.skipIf(!MARIADB.isInstalled)(
  'accepts an empty database without creating tables, but not a wrong password',
  async () => {
    const server = await startDatabase(MARIADB);
    onTestFinished(server.stop);
    const url = await server.createDatabase();

    const report = await runDoctor({ ...ENV, MOVEOUT_DATABASE_URL: url });
    expect(report.passed).toContain(`Storage (${url})`);
    expect(report.output).toContain('new installation');
    const connection = await createConnection(url);
    const [tables] = await connection.query('show tables').finally(() => connection.destroy());
    expect(tables).toEqual([]);

    const denied = await runDoctor({
      ...ENV,
      MOVEOUT_DATABASE_URL: url.replace('root', 'root:Wrong-Secret-7'),
    });
    expect(denied.failed).toContain(`Storage (${url})`);
    expect(denied.output).toContain('MOVEOUT_DATABASE_URL');
    expect(denied.output).not.toContain('Wrong-Secret-7');
  },
);
