/**
 * What Moveout cannot migrate exactly is never recreated in another form. The cluster `billing` has three
 * backup strategies, and each has something that Moveout cannot reproduce:
 *
 * - That of the tenant `invoices` keeps its logs in a separate storage.
 * - That of the tenant `ledger` uses S3, whose secret key OCP masks.
 * - That of the cluster itself has a second copy, whose settings OCP does not report.
 */

import { readFile } from 'node:fs/promises';
import { describe, expect, it } from 'vitest';
import { createExampleInventory } from '../../src/simulators/ocp/state/example-inventory.ts';
import { openForm, submitMigrationForm } from '../support/app/app-harness.ts';
import { startApp, writeInventory } from '../support/app/test-app.ts';
import { clickCardAction, waitForCardAction } from '../support/slack/card-driver.ts';

const LOG_STORAGE = {
  logStorageMode: 'INDEPENDENT',
  logBackupStorageBaseInfo: {
    backupStorageType: 'BACKUP_STORAGE_S3',
    storageUrl: 'invoice-logs?access_key=LOGKEY',
  },
};
const example = createExampleInventory();
const inventory = {
  ...example,
  backups: example.backups?.map((backup) => ({
    ...backup,
    ...(backup.tenantName === 'invoices' && LOG_STORAGE),
    ...(backup.clusterName === 'billing' && !backup.tenantName && { secondaryBackupEnabled: true }),
  })),
};

describe('a migration', () => {
  it('leaves the backup strategies that it cannot reproduce as follow-ups, and recreates only the rest', async () => {
    const app = await startApp({ env: { MOVEOUT_INVENTORY: await writeInventory(inventory) } });
    await openForm(app.ada, 'billing');
    await submitMigrationForm(app.ada);
    const card = await waitForCardAction(app.ada, 'approve', 'billing');

    await clickCardAction(app.grace, card, 'approve');
    const { followUps, clusters } = await app.waitForStatus(card, (status) =>
      status.followUps.some(({ kind }) => kind === 'backups-off'),
    );

    // The last two are the routine follow-ups of any cluster with backups.
    expect(followUps).toMatchObject([
      { kind: 'backups-off', scope: 'invoices' },
      { kind: 'backups-off', scope: 'ledger' },
      { kind: 'backups-unknown', scope: 'the second copy of the cluster' },
      { kind: 'credential-import' },
      { kind: 'backup-check' },
    ]);

    // The description names the separate log storage, but ends before its access key.
    expect(clusters[0]?.strategies).toContainEqual({
      scope: 'invoices',
      summary: expect.stringMatching(/S3 invoice-logs$/),
    });
    expect(clusters[0]?.strategyStates).toMatchObject({
      invoices: { kind: 'manual', obstacle: 'separate-log-storage' },
      ledger: { kind: 'manual', obstacle: 'storage-key-missing' },
    });

    // The target has only the strategy of the cluster itself, and none for a tenant.
    const { backups } = JSON.parse(await readFile(`${app.dataDir}/ocp-sh.json`, 'utf8'));
    expect(backups).toEqual([expect.not.objectContaining({ tenantName: expect.any(String) })]);
  });
});
