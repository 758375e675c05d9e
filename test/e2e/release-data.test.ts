/**
 * Moveout continues with the data that its releases wrote. The stored format is frozen. See "Changing the
 * stored format" in docs/CONTRIBUTING.md.
 *
 * Each release has a fixture with three requests. `shop01` was migrated and archived, `shop02` is unmanaged
 * after a rejected takeover, and `shop03` awaits approval. `shop02` has two backup strategies, and `shop03`
 * has one.
 */

import { readFileSync } from 'node:fs';
import { cp, readdir, rm } from 'node:fs/promises';
import { join } from 'node:path';
import { describe, expect, it, onTestFinished } from 'vitest';
import { stringify } from 'yaml';
import * as z from 'zod';
import moveout from '../../package.json' with { type: 'json' };
import { eventSchema } from '../../src/domain/events/events.ts';
import { cursorSchema } from '../../src/ports/storage.ts';
import { FORMAT_VERSION } from '../../src/storage/format-version.ts';
import { type AppHarness, startAppHarness } from '../support/app/app-harness.ts';
import { openCardModal, waitForCardAction } from '../support/slack/card-driver.ts';
import { RELEASE_DATA } from '../support/storage/release-data.ts';

const entries = await readdir(RELEASE_DATA.directory, { withFileTypes: true });
const versions = entries.filter((entry) => entry.isDirectory()).map(({ name }) => name);
const readableVersions = versions.filter(
  (version) =>
    Number(readFileSync(join(RELEASE_DATA.directory, version, 'version'), 'utf8')) === FORMAT_VERSION,
);

/** Starts the bot on a copy of a fixture, one minute after that was written. */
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

/** Clicks and confirms an action on a cluster's card. Returns the request's clusters once it has ended. */
async function confirmAndFinish(app: AppHarness, cluster: string, action: 'retry' | 'approve') {
  const card = await waitForCardAction(app.ada, action, cluster);
  await (await openCardModal(app.grace, card, action)).submit();
  const { clusters } = await app.waitForStatus(card, ({ endedAt }) => endedAt !== undefined);
  return clusters;
}

describe('Moveout', () => {
  it('has a fixture of this version, in the format that it reads', () => {
    expect(readableVersions).toContain(moveout.version);
  });

  it.each(readableVersions)('finishes the requests that version %s has left open', async (version) => {
    const fixture = join(RELEASE_DATA.directory, version);
    const app = await startWithData(fixture);

    const [archivedId = ''] = /MO-\w+/.exec(String(await readdir(join(fixture, 'archive')))) ?? [];
    expect((await app.getStatus(archivedId)).clusters).toMatchObject([{ phase: 'migrated' }]);

    // Neither click provides a password, so the takeovers use the stored ones.
    expect(await confirmAndFinish(app, 'shop02', 'retry')).toMatchObject([{ phase: 'migrated' }]);
    expect(await confirmAndFinish(app, 'shop03', 'approve')).toMatchObject([{ phase: 'migrated' }]);

    // The stall that the old release has stored has only a message as its cause.
    const summary = await openCardModal(
      app.ada,
      await waitForCardAction(app.ada, 'summary', 'shop02'),
      'summary',
    );
    await expect
      .poll(async () => (await summary.refresh()) && summary.text())
      .toMatch(/shop02\S* was stalled for .*The disk is full.*\n.*retried/);

    // Nothing is repeated: only shop03 still had to move out, and both needed their takeover and their
    // strategies.
    const listCalls = (name: string) => app.faults.calls.filter((call) => call.name === name);
    expect(listCalls('hz.moveOut')).toHaveLength(1);
    expect(listCalls('sh.takeOver')).toHaveLength(2);
    expect(listCalls('sh.createBackupStrategy')).toHaveLength(2 + 1);
    expect(app.log()).not.toContain('"level":"error"');
  });

  it('still has the schemas of the frozen format for the events and the cursor that it stores', async () => {
    const records = z.object({ eventSchema, cursorSchema });
    const schema = z.toJSONSchema(records, { io: 'input', reused: 'ref' });

    await expect(stringify(schema)).toMatchFileSnapshot(`../fixtures/format-${FORMAT_VERSION}.yaml`);
  });
});
