/** What Moveout cannot migrate exactly is named before approval, and is never recreated in another form. */
import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, it, onTestFinished } from 'vitest';
import { createExampleInventory } from '../../src/simulators/ocp/state/example-inventory.ts';
import { CHANNEL, openForm, startAppHarness, submitMigrationForm } from '../support/app-harness.ts';
import { openInProcessOcps, serveOcp } from '../support/ocp-harness.ts';
import { getMessageText } from '../support/slack/block-text.ts';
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
  clusters: example.clusters.map((cluster) =>
    cluster.name === 'payments'
      ? { ...cluster, startupParameters: { ob_startup_mode: 'shared_storage' } }
      : cluster,
  ),
  backups: example.backups?.map((backup) => ({
    ...backup,
    ...(backup.tenantName === 'invoices' && LOG_STORAGE),
    ...(backup.clusterName === 'billing' && !backup.tenantName && { secondaryBackupEnabled: true }),
  })),
};
const directory = await mkdtemp(join(tmpdir(), 'moveout-inventory-'));
const inventoryFile = join(directory, 'inventory.json');
await writeFile(inventoryFile, JSON.stringify(inventory));

const ocps = await openInProcessOcps(inventoryFile);
const login = { username: 'admin', password: 'pass-of-the-admin' };
const hz = await serveOcp(ocps.simulators.hz, login);
const sh = await serveOcp(ocps.simulators.sh, login);
const slack = { SLACK_BOT_TOKEN: 'xoxb-1', SLACK_APP_TOKEN: 'xapp-1', MOVEOUT_CHANNEL: CHANNEL };
const app = await startAppHarness({ env: { OCP_NAMES: 'hz,sh', ...slack, ...hz.settings, ...sh.settings } });
afterAll(async () => {
  for (const stop of [app.stop, hz.stop, sh.stop, ocps.stop]) await stop();
  await rm(directory, { recursive: true });
});

it('warns about a shared-storage cluster in the form and on the card', async () => {
  expect((await openForm(app.ada, 'payments')).text()).toContain('shared storage');
  await submitMigrationForm(app.ada);
  const card = await waitForCardAction(app.ada, 'approve', 'payments');
  expect(await app.listWarnings(card)).toEqual([{ code: 'shared-storage', ocp: 'hz' }]);
  expect(getMessageText(card)).toContain('shared storage');
});

it('names the backup strategies that it cannot reproduce, and leaves them as follow-ups', async () => {
  await openForm(app.ada, 'billing');
  await submitMigrationForm(app.ada);
  const card = await waitForCardAction(app.ada, 'approve', 'billing');
  expect((await app.listWarnings(card))?.filter(({ code }) => code.startsWith('backups-'))).toMatchObject([
    { code: 'backups-unread', scopes: ['the second copy of the cluster'] },
    { code: 'backups-not-reproducible', obstacle: 'separate-log-storage', scopes: ['invoices'] },
    { code: 'backups-not-reproducible', obstacle: 'storage-key-missing', scopes: ['ledger'] },
  ]);

  await clickCardAction(app.grace, card, 'approve');
  const { followUps, clusters } = await app.waitForStatus(card, (status) =>
    status.followUps.some(({ kind }) => kind === 'backups-off'),
  );
  expect(followUps).toMatchObject([
    { kind: 'backups-off', scope: 'invoices' },
    { kind: 'backups-off', scope: 'ledger' },
    { kind: 'backups-unknown', scope: 'the second copy of the cluster' },
    { kind: 'credential-import' },
  ]);
  expect(clusters[0]?.strategies).toEqual(
    expect.arrayContaining([
      expect.objectContaining({
        scope: 'invoices',
        obstacle: 'separate-log-storage',
        summary: expect.stringMatching(/S3 invoice-logs$/),
      }),
      expect.objectContaining({ scope: 'ledger', obstacle: 'storage-key-missing' }),
    ]),
  );
  expect(ocps.simulators.sh.state().backups.map(({ tenantName }) => tenantName)).toEqual([undefined]);
});

it("warns if the target is too old to create a tenant's strategy", async () => {
  const oldApp = await startAppHarness({
    wrapOcp: (ocp) => ({
      ...ocp,
      fetchBackupSupport: async () => ({ hasTenantStrategyApi: ocp.name !== 'sh', needsFirstBackups: false }),
    }),
  });
  onTestFinished(oldApp.stop);
  await openForm(oldApp.ada, 'loyalty');
  await submitMigrationForm(oldApp.ada);
  expect(await oldApp.listWarnings(await waitForCardAction(oldApp.ada, 'approve', 'loyalty'))).toContainEqual(
    {
      code: 'backups-not-reproducible',
      ocp: 'hz',
      obstacle: 'ocp-too-old',
      scopes: ['points'],
    },
  );
});
