/** The stored format is frozen. See "Changing the stored format" in docs/CONTRIBUTING.md. */

import { cp, readdir, rm } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { stringify } from 'yaml';
import * as z from 'zod';
import moveout from '../../package.json' with { type: 'json' };
import { trackedClusterSchema } from '../../src/domain/follow-up/cluster-record.ts';
import { ocpRecordSchema } from '../../src/domain/follow-up/ocp-record.ts';
import { eventSchema } from '../../src/domain/request/events.ts';
import type { OcpClient } from '../../src/ports/ocp-client.ts';
import { cursorSchema } from '../../src/ports/storage.ts';
import { FORMAT_VERSION } from '../../src/storage/format-version.ts';
import { RELEASE_DATA } from '../fixtures/release-data.ts';
import { startAppHarness } from '../support/app-harness.ts';
import { openCardModal, waitForCardAction } from '../support/slack/card-driver.ts';

const versions = await readdir(RELEASE_DATA.directory);

/** Version 3.0.0 stored no proxyro password for these clusters, so theirs is the OCP's default. */
function withDefaultProxyro(ocp: OcpClient): OcpClient {
  const proxyroPassword = 'example-sys';
  return {
    ...ocp,
    precheckTakeover: (params) => ocp.precheckTakeover({ ...params, proxyroPassword }),
    takeOver: (params) => ocp.takeOver({ ...params, proxyroPassword }),
  };
}

it('has a fixture of this version', () => {
  expect(versions).toContain(moveout.version);
});

it.each(versions)('finishes the requests that version %s has left open', async (version) => {
  const fixture = join(RELEASE_DATA.directory, version);
  const startTime = new Date(RELEASE_DATA.writtenAt.getTime() + 60_000);
  const app = await startAppHarness({ env: RELEASE_DATA.env, startTime, wrapOcp: withDefaultProxyro });
  onTestFinished(app.stop);
  await app.restart(undefined, async () => {
    await rm(app.dataDir, { recursive: true });
    await cp(fixture, app.dataDir, { recursive: true });
  });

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

it('has the schemas of the frozen format', async () => {
  const records = z.object({ eventSchema, cursorSchema, trackedClusterSchema, ocpRecordSchema });
  const schema = z.toJSONSchema(records, { io: 'input', reused: 'ref' });
  await expect(stringify(schema)).toMatchFileSnapshot(`../fixtures/format-${FORMAT_VERSION}.yaml`);
});
