/**
 * Writes the data folder of a release, for released-data.test.ts: `npx tsx test/tools/write-fixture.ts 1.0.0`.
 * Run it once for each release. The folder then stays as it is.
 */
import { rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { createFilesystemBackend } from '../../src/storage/backends/filesystem.ts';
import { createHeartbeatStore } from '../../src/storage/heartbeat-store.ts';
import { loadStorageSnapshot, RELEASE_FIXTURES_DIR } from '../fixtures/released-data.ts';
import { createEngineHarness, type EngineHarness, GRACE } from '../support/engine-harness.ts';
import { REJECTED } from '../support/fault-injector.ts';

/** One request in each state that people may leave it in when they stop Moveout. */
async function seedRequests(world: EngineHarness): Promise<void> {
  const tonight = new Date(world.now().getTime() + 12 * 3_600_000).toISOString();
  await world.submitMoveOut('payments');
  await world.submitApprovedMigration(['billing:1010'], {}, { start: { kind: 'at', at: tonight } });
  const rejected = await world.submitMoveOut('logistics');
  await world.click(rejected, GRACE, 'reject');
  await world.run(rejected);
  const own = await world.submitMoveOut('ocp_meta');
  await world.approve(own);
  await world.run(own);
  const { requestStore: store } = world.engine();
  await store.saveCursor(own, {
    postedSeq: 4,
    card: { channel: 'C0ONCALL', ts: '1.1' },
    progressTs: '1.2',
    checklistTs: '1.3',
    reminderCheckedAt: tonight,
    areRemindersDone: true,
  });
  await store.archive(own);
  await world.run(await world.submitApprovedMigration(['loyalty:1007']));
  // It stands still between two OCPs, which has shown something of the new one.
  world.beforeNextCall('sh.takeOver', () => world.faults.inject('sh.takeOver', REJECTED));
  const between = await world.submitApprovedMigration(['orders:1003', 'orders:1002']);
  await world.run(between);
}

const folder = join(RELEASE_FIXTURES_DIR, process.argv[2] ?? 'unnamed');
await rm(folder, { recursive: true, force: true });
const files = createFilesystemBackend(folder, () => true);
const world = await createEngineHarness({ files });
await seedRequests(world);
await world.engine().ocpRecords.update('OCP-sh', () => ({
  id: 'OCP-sh',
  clockCheckFailedFor: 'loans:1003',
  rejectedCredentials: { 17: 'OCP sh refused it.' },
}));
await createHeartbeatStore(files).write(world.now().toISOString());
await writeFile(`${folder}.json`, `${JSON.stringify(await loadStorageSnapshot(files), undefined, 2)}\n`);
await world.close();
