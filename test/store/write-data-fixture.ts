/**
 * Writes the data folder of a release, for released-data.test.ts: `npx tsx test/store/write-data-fixture.ts 1.0.0`.
 * Run it once for each release. The folder then stays as it is.
 */
import { rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { folderFiles } from '../../src/store/folder.ts';
import { signsOfLife } from '../../src/store/signs-of-life.ts';
import { refused } from '../support/faults.ts';
import { createRunWorld, GRACE, type RunWorld } from '../support/run-world.ts';
import { contentOf, RELEASED } from './released-data.ts';

/** One request in each state that people may leave it in when they stop Moveout. */
async function ask(world: RunWorld): Promise<void> {
  const tonight = new Date(world.now().getTime() + 12 * 3_600_000).toISOString();
  await world.ask('payments');
  await world.askInto(['billing:1010'], {}, { start: { kind: 'at', at: tonight } });
  const rejected = await world.ask('logistics');
  await world.act(rejected, GRACE, 'reject');
  await world.run(rejected);
  const own = await world.ask('ocp_meta');
  await world.approve(own);
  await world.run(own);
  const { store } = world.world();
  await store.saveCursor(own, {
    postedSeq: 4,
    card: { channel: 'C0ONCALL', ts: '1.1' },
    progressTs: '1.2',
    checklistTs: '1.3',
    reminderCheckedAt: tonight,
    areRemindersDone: true,
  });
  await store.archive(own);
  await world.run(await world.askInto(['loyalty:1007']));
  // It stands still between two OCPs, which has shown something of the new one.
  world.before('sh.takeOver', () => world.faults.next('sh.takeOver', refused));
  const between = await world.askInto(['orders:1003', 'orders:1002']);
  await world.run(between);
}

const folder = join(RELEASED, process.argv[2] ?? 'unnamed');
await rm(folder, { recursive: true, force: true });
const files = folderFiles(folder, () => true);
const world = await createRunWorld({ files });
await ask(world);
await world.world().ocpRecords.change('OCP-sh', () => ({
  id: 'OCP-sh',
  clockCheckFailedFor: 'loans:1003',
  rejectedCredentials: { 17: 'OCP sh refused it.' },
}));
await signsOfLife(files).give(world.now().toISOString());
await writeFile(`${folder}.json`, `${JSON.stringify(await contentOf(files), undefined, 2)}\n`);
await world.close();
