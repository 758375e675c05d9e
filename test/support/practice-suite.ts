/** A practice night with the OCPs of a bank, over HTTP: copies move, and the real ones are only read. */
import { subscribe, unsubscribe } from 'node:diagnostics_channel';
import type { IncomingMessage } from 'node:http';
import { Memory } from 'lowdb';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { type OcpSimulator, openOcpSimulator } from '../../src/simulators/ocp/simulator.ts';
import { EXAMPLE_BACKUPS } from '../../src/simulators/ocp/state/example-backups.ts';
import type { Inventory } from '../../src/simulators/ocp/state/inventory.ts';
import { buildInventory } from '../fixtures/large-inventory.ts';
import {
  type AppHarness,
  CHANNEL,
  captureEphemeralReply,
  fillRequestForm,
  startAppHarness,
} from './app-harness.ts';
import { serveOcp } from './ocp-harness.ts';
import { getMessageText } from './slack/block-text.ts';
import { clickCardAction, waitForCardAction } from './slack/card-driver.ts';
import { waitUntil } from './wait-until.ts';

const CLUSTER_NAMES =
  'payments,orders,ledger,crm,loyalty,search,returns,fleet,catalog,reports,billing,coupons'.split(',');
const LOGIN = { username: 'reader', password: 'pass-of-the-reader' };
const S3_KEYS = { accessKeyId: 'REALKEYID', accessKeySecret: 'REALKEYSECRET' };
const TYPED_PASSWORD = 'whatever-people-type';

/** With a backup strategy of payments that holds keys. */
function buildInventoryWithS3Backup(names: readonly string[]): Inventory {
  const [backup] = EXAMPLE_BACKUPS;
  const storage = { backupStorageType: 'BACKUP_STORAGE_S3', storageUrl: 'bucket', s3AccessKey: S3_KEYS };
  const strategy = {
    ...backup,
    clusterName: 'payments',
    obClusterId: 1,
    tenantName: 'app',
    obBackupServiceStorageConfig: { configName: 'pay', obBackupStorageBaseInfo: storage },
  };
  return { ...buildInventory(names), backups: [strategy] };
}

/** `fallsSilent`: so does the new OCP, while a cluster is on its way to it. */
export function definePracticeRunTest(clusters: number, { hasTargetOutage = false } = {}): void {
  const names = Array.from({ length: clusters }, (_, at) => CLUSTER_NAMES[at] ?? `bank-${at}`);
  const real: { readonly local: OcpSimulator; readonly server: { stop(): Promise<void> } }[] = [];
  const methods: string[] = [];
  let scene: AppHarness;
  function count(message: unknown): void {
    const { url, method = '' } = (message as { readonly request: IncomingMessage }).request;
    if (url?.startsWith('/api/v2/')) methods.push(method);
  }

  async function serve(name: string, own: Inventory) {
    const local = await openOcpSimulator({
      name,
      file: name,
      adapter: new Memory(),
      subtaskDurationMs: 0,
      clock: { now: () => new Date() },
      inventory: async () => own,
      onWriteError: () => undefined,
    });
    const server = await serveOcp(local, LOGIN);
    real.push({ local, server });
    return server.settings;
  }

  beforeAll(async () => {
    subscribe('http.server.request.start', count);
    const ocps = {
      ...(await serve('hz', buildInventoryWithS3Backup(names))),
      ...(await serve('sh', { clusters: [], hosts: [], credentials: [] })),
    };
    const env = { MOVEOUT_PRACTICE: 'yes', OCP_NAMES: 'hz,sh', MOVEOUT_OCP_PACE_MS: '1', ...ocps };
    // As with most real ones.
    scene = await startAppHarness({ env: { ...env, OCP_HZ_CREDENTIAL_EXPORT: 'console' } });
  });
  afterAll(async () => {
    await scene.stop();
    unsubscribe('http.server.request.start', count);
    for (const { local, server } of real) {
      await server.stop();
      await local.stop();
    }
  });

  /** The calls of that kind that a real night would have sent. */
  function logged(call: RegExp): string[] {
    return scene
      .log()
      .split('\n')
      .filter((line) => line.includes('practice: ') && call.test(line));
  }

  const troubles = `a host goes down${hasTargetOutage ? ' and an OCP falls silent' : ''} on the way`;
  it(`${clusters} clusters move, ${troubles}, and nothing real was changed`, {
    timeout: 600_000,
  }, async () => {
    const before = real.map(({ local }) => local.state());
    const { ada, grace } = scene;
    // As README has it, though the copy is called practice-hz.
    await ada.runCommand('/moveout status hz');
    const status = await ada.waitForMessage(CHANNEL, /Not yet/);
    await ada.clickButton(status, `All ${clusters} that can go`);
    const form = await ada.waitForView(/root@sys/);
    await form.type(/^Password of root@sys/, TYPED_PASSWORD);
    await form.select('directly');
    await form.select('old-ssh');
    await form.check(/exported/);
    await form.check(/^Wait after the first one/);
    await fillRequestForm(form);
    await form.submit();
    expect(form.errors).toEqual({});

    const card = await waitForCardAction(ada, 'approve', `${clusters} clusters`);
    await clickCardAction(grace, card, 'approve');
    await clickCardAction(grace, await waitForCardAction(ada, 'resume', card), 'resume');
    await scene.runConsoleActions(/practice-hz: Break/);
    const stopped = await waitForCardAction(ada, 'retry', card, { timeoutMs: 30_000 });
    await scene.runConsoleActions(/^Bring /);
    await clickCardAction(grace, stopped, 'retry');
    if (hasTargetOutage) {
      const before = logged(/moveOut"/).length;
      await waitUntil(
        () => logged(/moveOut"/).length > before || undefined,
        () => 'No other cluster moves.',
      );
      await scene.runConsoleActions(/practice-sh: Switch Off/);
      const silent = await waitForCardAction(ada, 'retry', card, { timeoutMs: 30_000 });
      expect(getMessageText(silent)).toMatch(new RegExp(`\\d of ${clusters} are in OCP practice-sh`));
      // Moveout continues by itself.
      await scene.runConsoleActions(/practice-sh: Switch On/);
    }
    const done = await waitForCardAction(ada, 'summary', card, { timeoutMs: 300_000 });
    expect(getMessageText(done)).toContain(`${clusters} clusters are in OCP practice-sh`);
    // Commands may show a list that is two seconds old.
    const answer = () => captureEphemeralReply(ada, () => ada.runCommand('/moveout status hz'));
    await expect.poll(answer, { timeout: 10_000, interval: 500 }).toMatch(/Yes: /);

    expect(new Set(methods)).toEqual(new Set(['GET']));
    expect(real.map(({ local }) => local.state())).toEqual(before);
    expect([logged(/moveOut"/).length, logged(/takeOver"/).length]).toEqual([clusters, clusters]);
    expect(logged(/takeOver"/)[0]).toMatch(/10\.30\.\d+\.1.*rootSysPassword: '\*\*\*'/);
    for (const secret of [TYPED_PASSWORD, LOGIN.password, ...Object.values(S3_KEYS)])
      expect(scene.log()).not.toContain(secret);
  });
}
