/** The stored format is frozen. See "Changing the stored format" in docs/CONTRIBUTING.md. */

import { readFileSync } from 'node:fs';
import { cp, readdir, rm } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { stringify } from 'yaml';
import * as z from 'zod';
import moveout from '../../package.json' with { type: 'json' };
import { eventSchema } from '../../src/domain/events/events.ts';
import { cursorSchema } from '../../src/ports/storage.ts';
import { FORMAT_VERSION } from '../../src/storage/format-version.ts';
import { type AppHarness, startAppHarness } from '../support/app/app-harness.ts';
import { clickCardAction, openCardModal, waitForCardAction } from '../support/slack/card-driver.ts';
import { BACKUP_DIRECTORY, BACKUP_REQUESTS } from '../support/storage/format-4-data.ts';
import { RELEASE_DATA } from '../support/storage/release-data.ts';

const versions = await readdir(RELEASE_DATA.directory);
const readableVersions = versions.filter(
  (version) =>
    Number(readFileSync(join(RELEASE_DATA.directory, version, 'version'), 'utf8')) >= FORMAT_VERSION - 1,
);

async function startWithData(fixture: string): Promise<AppHarness> {
  const startTime = new Date(RELEASE_DATA.writtenAt.getTime() + 60_000);
  const app = await startAppHarness({ env: RELEASE_DATA.env, startTime });
  onTestFinished(app.stop);
  await app.restart(undefined, async () => {
    await rm(app.dataDir, { recursive: true });
    await cp(fixture, app.dataDir, { recursive: true });
  });
  return app;
}

it('has a fixture of this version, and one in a format that it reads', () => {
  expect(versions).toContain(moveout.version);
  expect(readableVersions).not.toEqual([]);
});

it.each(readableVersions)('finishes the requests that version %s has left open', async (version) => {
  const fixture = join(RELEASE_DATA.directory, version);
  const app = await startWithData(fixture);

  const [archivedId = ''] = /MO-\w+/.exec(String(await readdir(join(fixture, 'archive')))) ?? [];
  expect((await app.getStatus(archivedId)).clusters).toMatchObject([{ phase: 'migrated' }]);
  // Neither click provides a password, so the takeovers use the stored ones.
  for (const [cluster, action] of [
    ['shop02', 'retry'],
    ['shop03', 'approve'],
  ] as const) {
    const card = await waitForCardAction(app.ada, action, cluster);
    await (await openCardModal(app.grace, card, action)).submit();
    const { clusters } = await app.waitForStatus(card, ({ endedAt }) => endedAt !== undefined);
    expect(clusters).toMatchObject([{ phase: 'migrated' }]);
  }
  const countCalls = (name: string) => app.faults.calls.filter((call) => call.name === name).length;
  expect(['hz.moveOut', 'sh.takeOver', 'sh.createBackupStrategy'].map(countCalls)).toEqual([1, 2, 3]);
  expect(app.log()).not.toContain('"level":"error"');
});

it('continues after the backup stalls and first backups of version 4.0.0', async () => {
  const { stalled, refused, running, failed } = BACKUP_REQUESTS;
  const app = await startWithData(BACKUP_DIRECTORY);

  // The stall and the pause still wait for an operator.
  const stalledCard = await waitForCardAction(app.ada, 'retry-backups', stalled);
  const pausedCard = await waitForCardAction(app.ada, 'resume', failed);
  for (const card of [stalledCard, pausedCard]) await app.reconcile(card);
  expect(app.faults.calls.filter(({ name }) => /moveOut|createBackupStrategy/.test(name))).toEqual([]);
  expect((await app.getStatus(failed)).pauses).toMatchObject([
    { reason: 'unapproved-result' },
    { reason: 'manual-first-backups' },
  ]);

  await app.controls.runConsoleActions('mount-storage/sh/shop05:1');
  await clickCardAction(app.ada, stalledCard, 'retry-backups');
  await clickCardAction(app.ada, pausedCard, 'resume');

  for (const id of [stalled, refused, running, failed]) {
    const { backupCounts } = await app.waitForStatus(id, 'completed');
    expect(backupCounts).toMatchObject({ off: 0, unknown: 0 });
  }
  expect((await app.getStatus(running)).followUps).toMatchObject([
    { kind: 'first-backup' },
    { kind: 'credential-import' },
  ]);
  expect(app.log()).not.toContain('"level":"error"');
});

it('has the schemas of the frozen format', async () => {
  const records = z.object({ eventSchema, cursorSchema });
  const schema = z.toJSONSchema(records, { io: 'input', reused: 'ref' });
  await expect(stringify(schema)).toMatchFileSnapshot(`../fixtures/format-${FORMAT_VERSION}.yaml`);
});
