/** What becomes of restored requests, with the built program and simulators that it reaches over HTTP. */
import { expect, it } from 'vitest';
import { MARIADB, OCEANBASE } from '../../support/storage/database-server.ts';
import { describeDatabase } from '../../support/storage/database-suite.ts';
import { createTempDir } from '../../support/system/temp-directory.ts';
import { startInstallation } from './installation.ts';

const KEY = { MOVEOUT_KEY: 'k'.repeat(32) };

for (const engine of [MARIADB, OCEANBASE]) {
  describeDatabase(engine, (getServer) => {
    it.each([
      { from: 'directory', to: 'database' },
      { from: 'database', to: 'directory' },
    ] as const)(
      "migrates with the passwords of a running bot's $from, once they are restored to a new $to",
      async ({ from, to }) => {
        const { file, run, start, request, click, expectMigration } = await startInstallation();
        const settings = {
          directory: KEY,
          database: { ...KEY, MOVEOUT_DATABASE_URL: await getServer().createDatabase() },
        };
        const stop = await start(settings[from]);
        const card = await request();
        expect(await run(['backup', file], settings[from])).toBe(0);
        await stop();

        expect(await run(['restore', file], settings[to])).toBe(0);
        await start(settings[to]);
        await click(card, 'approve');

        await expectMigration(card);
      },
    );
  });
}

it('finishes a migration that was backed up during its move-out, and moves the cluster out only once', async () => {
  const { file, run, start, request, click, readRecord, expectMigration } = await startInstallation({
    subtaskDurationMs: 1_000,
  });
  const stop = await start();
  const card = await request();
  await click(card, 'approve');
  await expect.poll(() => readRecord(card)).toContain('"taskId"');
  expect(await run(['backup', file])).toBe(0);
  await stop();

  const newServer = { MOVEOUT_DATA_DIR: await createTempDir() };
  expect(await run(['restore', file], newServer)).toBe(0);
  await start(newServer);

  await expectMigration(card);
});

/** Backs up an approved request that waits for off-peak hours, cancels it, and stops the bot. */
async function backUpAndCancel() {
  const installation = await startInstallation();
  const { file, run, start, request, click, waitForButton } = installation;
  const hour = String((new Date().getUTCHours() + 12) % 24).padStart(2, '0');
  const stop = await start({ MOVEOUT_OFF_PEAK: `Mon-Sun ${hour}:00-${hour}:59` });

  const card = await request();
  await click(card, 'approve');
  await waitForButton(card, 'pause');
  expect(await run(['backup', file])).toBe(0);
  await click(card, 'cancel');
  await waitForButton(card, 'request-again');
  await stop();
  return { ...installation, card };
}

it('pauses a request that was canceled after a backup that is only seconds old', async () => {
  const { hz, file, card, run, start, waitForButton } = await backUpAndCancel();

  expect(await run(['restore', file])).toBe(0);
  await start();

  await waitForButton(card, 'resume');
  expect(hz.state().tasks).toEqual([]);
});

it('pauses a request that was restored with --force, and is signed only after a start', async () => {
  const { hz, file, card, run, start, waitForButton } = await backUpAndCancel();
  expect(await run(['restore', '--force', file], KEY)).toBe(1);

  // This start cannot read the request, so it pauses nothing, and writes a fresh heartbeat.
  const stop = await start(KEY);
  await stop();
  expect(await run(['verify', '--sign'], KEY)).toBe(0);
  await start(KEY);

  await waitForButton(card, 'resume');
  expect(hz.state().tasks).toEqual([]);
});
