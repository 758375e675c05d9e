/**
 * Writes the data directory of the version in package.json for compatibility.test.ts:
 * `npx tsx test/tools/write-fixture.ts`. Run it once per release, and never change the result afterward.
 */
import { existsSync } from 'node:fs';
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import moveout from '../../package.json' with { type: 'json' };
import { listCredentialImports } from '../../src/domain/follow-up/credential-import.ts';
import { checkAllClusters } from '../../src/engine/follow-up/follow-up-checker.ts';
import { handleImportAction } from '../../src/engine/follow-up/import-handler.ts';
import { createFilesystemBackend } from '../../src/storage/backends/filesystem.ts';
import { upgradeDataVersion } from '../../src/storage/format-version.ts';
import { createHeartbeatStore } from '../../src/storage/heartbeat-store.ts';
import { loadStorageSnapshot, RELEASE_FIXTURES_DIR } from '../fixtures/released-data.ts';
import { createEngineHarness, type EngineHarness, GRACE } from '../support/engine-harness.ts';
import { REJECTED } from '../support/fault-injector.ts';
import { takeOverManually } from '../support/scenarios.ts';
import { waitUntil } from '../support/wait-until.ts';

/** Creates a request whose cluster was taken over in the console, and whose credential import is resolved. */
async function seedResolvedImport(harness: EngineHarness): Promise<void> {
  const id = await harness.submitMoveOut('analytics');
  await harness.approve(id);
  await harness.run(id);
  await takeOverManually(harness.sh, '10.20.9.11');
  const item = await waitUntil(
    async () => {
      harness.advanceClock(60_000);
      await checkAllClusters(harness.engine());
      return listCredentialImports(await harness.loadRequest(id))[0];
    },
    () => 'The takeover in the console opened no credential import.',
  );
  await handleImportAction(harness.engine(), GRACE, { ...item, resolution: 'done' });
}

/** Creates one request in each state that it can be in when Moveout is stopped. */
async function seedRequests(harness: EngineHarness): Promise<void> {
  const tonight = new Date(harness.now().getTime() + 12 * 3_600_000).toISOString();
  await harness.submitMoveOut('payments');
  await harness.submitApprovedMigration(['billing:1010'], {}, { start: { kind: 'at', at: tonight } });
  const rejected = await harness.submitMoveOut('logistics');
  await harness.click(rejected, GRACE, 'reject');
  await harness.run(rejected);
  const metadataRequest = await harness.submitMoveOut('ocp_meta');
  await harness.approve(metadataRequest);
  await harness.run(metadataRequest);
  const { requestStore } = harness.engine();
  await requestStore.saveCursor(metadataRequest, {
    postedSeq: 4,
    card: { channel: 'C0ONCALL', ts: '1.1' },
    progressTs: '1.2',
    checklistTs: '1.3',
    reminderCheckedAt: tonight,
    areRemindersDone: true,
  });
  await requestStore.archive(metadataRequest);
  // This request leaves its credential import open.
  await harness.run(await harness.submitApprovedMigration(['loyalty:1007']));
  // This request stalls on a rejected takeover, which leaves its cluster unmanaged.
  harness.beforeNextCall('sh.takeOver', () => harness.faults.inject('sh.takeOver', REJECTED));
  const stalled = await harness.submitApprovedMigration(['orders:1003', 'orders:1002']);
  await harness.run(stalled);
}

const directory = join(RELEASE_FIXTURES_DIR, moveout.version);
if (existsSync(directory))
  throw new Error(`The fixture of ${moveout.version} already exists. Raise the version first.`);
const backend = createFilesystemBackend(directory, () => true);
const harness = await createEngineHarness({ backend });
await upgradeDataVersion(backend);
await seedResolvedImport(harness);
await seedRequests(harness);
await harness.engine().ocpRecords.update('OCP-sh', () => ({
  id: 'OCP-sh',
  clockCheckFailedFor: 'loans:1003',
  rejectedCredentials: { 17: { detail: 'SSH login failed.' } },
}));
await createHeartbeatStore(backend).write(harness.now().toISOString());
await writeFile(`${directory}.json`, `${JSON.stringify(await loadStorageSnapshot(backend), undefined, 2)}\n`);
await harness.close();
