/** `npm run fixture`: saves data that this version has written, so that later versions are tested against it. */
import { cp, mkdir, readdir, rm, writeFile } from 'node:fs/promises';
import { basename, join } from 'node:path';
import moveout from '../../package.json' with { type: 'json' };
import { DAY_MS } from '../../src/domain/schedule/calendar.ts';
import { startAppHarness, submitMigrationForm } from '../support/app/app-harness.ts';
import { buildRejectionFault } from '../support/app/fault-injector.ts';
import { buildShopInventory } from '../support/ocp/large-inventory.ts';
import {
  clickCardAction,
  confirmCredentialImport,
  confirmFollowUps,
  waitForCardAction,
} from '../support/slack/card-driver.ts';
import { RELEASE_DATA } from '../support/storage/release-data.ts';
import { waitUntil } from '../support/system/wait-until.ts';

const directory = join(RELEASE_DATA.directory, moveout.version);
if (moveout.version.endsWith('-dev')) await rm(directory, { recursive: true, force: true });
// This fails if a release already has a fixture, which must never change.
await mkdir(directory);
const inventory = join(directory, 'inventory.json');
await writeFile(inventory, JSON.stringify(buildShopInventory(3)));
const env = { ...RELEASE_DATA.env, MOVEOUT_INVENTORY: inventory };
const app = await startAppHarness({ env, startTime: new Date(RELEASE_DATA.writtenAt.getTime() - DAY_MS) });

async function requestMigration(cluster: string) {
  await app.ada.runCommand(`/moveout ${cluster}`);
  await submitMigrationForm(app.ada);
  return waitForCardAction(app.ada, 'approve', cluster);
}

const finished = await requestMigration('shop01');
await clickCardAction(app.grace, finished, 'approve');
await waitForCardAction(app.ada, 'summary', finished);
await app.reconcile(finished);
await confirmCredentialImport(app.ada, finished);
await confirmFollowUps(app.ada, finished, 'backup-check');
await app.advanceToNextMorning();
await app.restart();
await waitUntil(
  async () => {
    await app.reconcile(finished);
    return (await readdir(join(app.dataDir, 'active'))).length === 0 || undefined;
  },
  async () => `The request was not archived: ${JSON.stringify((await app.getStatus(finished)).followUps)}`,
  { intervalMs: 500 },
);

app.faults.inject('sh.takeOver', buildRejectionFault('The disk is full.'));
const unmanaged = await requestMigration('shop02');
await clickCardAction(app.grace, unmanaged, 'approve');
await waitForCardAction(app.ada, 'retry', unmanaged);

const unapproved = await requestMigration('shop03');
for (const card of [unmanaged, unapproved]) await app.reconcile(card);

const filter = (path: string) => !basename(path).startsWith('lease');
await app.restart(undefined, () => cp(app.dataDir, directory, { recursive: true, filter }));
await app.stop();
// Every start reads the inventory, so it must outlast the restarts.
await rm(inventory);
