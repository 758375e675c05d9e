/**
 * Writes a release's data directory for compatibility.test.ts: `npx tsx test/tools/write-fixture.ts 1.0.0`.
 * Run it once per release, and never change the result afterward.
 */
import { rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { createFilesystemBackend } from '../../src/storage/backends/filesystem.ts';
import { createHeartbeatStore } from '../../src/storage/heartbeat-store.ts';
import { loadStorageSnapshot, RELEASE_FIXTURES_DIR } from '../fixtures/released-data.ts';
import { createEngineHarness, type EngineHarness, GRACE } from '../support/engine-harness.ts';
import { REJECTED } from '../support/fault-injector.ts';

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
  await harness.run(await harness.submitApprovedMigration(['loyalty:1007']));
  // This request stalls on a rejected takeover, which leaves its cluster unmanaged.
  harness.beforeNextCall('sh.takeOver', () => harness.faults.inject('sh.takeOver', REJECTED));
  const stalled = await harness.submitApprovedMigration(['orders:1003', 'orders:1002']);
  await harness.run(stalled);
}

const directory = join(RELEASE_FIXTURES_DIR, process.argv[2] ?? 'unnamed');
await rm(directory, { recursive: true, force: true });
const backend = createFilesystemBackend(directory, () => true);
const harness = await createEngineHarness({ backend });
await seedRequests(harness);
await harness.engine().ocpRecords.update('OCP-sh', () => ({
  id: 'OCP-sh',
  clockCheckFailedFor: 'loans:1003',
  rejectedCredentials: { 17: { detail: 'SSH login failed.' } },
}));
await createHeartbeatStore(backend).write(harness.now().toISOString());
await writeFile(`${directory}.json`, `${JSON.stringify(await loadStorageSnapshot(backend), undefined, 2)}\n`);
await harness.close();
