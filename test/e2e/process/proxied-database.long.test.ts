/** The built program and its commands, behind a proxy that labels the stored files as text. */
import { expect, it } from 'vitest';
import { runInProcess } from '../../support/app/run-program.ts';
import { MARIADB } from '../../support/storage/database-server.ts';
import { describeDatabase } from '../../support/storage/database-suite.ts';
import { startTextLabelProxy } from '../../support/storage/text-label-proxy.ts';
import { startInstallation } from './installation.ts';

describeDatabase(MARIADB, (getServer) => {
  it('finishes a migration behind a proxy that labels blobs as text, and doctor, backup and verify see it', async () => {
    const settings = { MOVEOUT_DATABASE_URL: await startTextLabelProxy(await getServer().createDatabase()) };
    const { env, file, start, request, click, expectMigration } = await startInstallation();
    const runCommand = (...args: string[]) => runInProcess(args, { ...env, ...settings });
    await start(settings);

    const card = await request();
    await click(card, 'approve');
    await expectMigration(card);

    const doctor = await runCommand('doctor');
    expect(doctor).toMatchObject({ code: 0, stdout: expect.stringContaining('Storage (mysql:') });
    expect(doctor.stdout).not.toContain('no data yet');

    const oneRequest = { code: 0, stdout: expect.stringContaining('Intact requests: 1\n') };
    expect(await runCommand('verify')).toMatchObject(oneRequest);
    expect(await runCommand('backup', file)).toHaveProperty('code', 0);
    expect(await runCommand('verify', file)).toMatchObject(oneRequest);
  });
});
