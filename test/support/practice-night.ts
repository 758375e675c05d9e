/** A practice night with the OCPs of a bank, over HTTP: copies move, and the real ones are only read. */
import { subscribe, unsubscribe } from 'node:diagnostics_channel';
import type { IncomingMessage } from 'node:http';
import { Memory } from 'lowdb';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { EXAMPLE_BACKUPS } from '../../src/simulators/ocp/example-backups.ts';
import type { Inventory } from '../../src/simulators/ocp/inventory.ts';
import { type LocalOcp, openLocalOcp } from '../../src/simulators/ocp/local-ocp.ts';
import { cardWith, press } from './cards.ts';
import { messageText } from './flatten-blocks.ts';
import { inventoryOf } from './many-clusters.ts';
import { serveOcp } from './open-ocps.ts';
import { CHANNEL, fillIn, openScene, type Scene, toldPrivately } from './scene.ts';
import { waitUntil } from './wait-until.ts';

const NAMES = 'payments,orders,ledger,crm,loyalty,search,returns,fleet,catalog,reports,billing,coupons'.split(
  ',',
);
const LOGIN = { username: 'reader', password: 'pass-of-the-reader' };
const KEYS = { accessKeyId: 'REALKEYID', accessKeySecret: 'REALKEYSECRET' };
const TYPED = 'whatever-people-type';

/** With a backup strategy of payments that holds keys. */
function inventory(names: readonly string[]): Inventory {
  const [backup] = EXAMPLE_BACKUPS;
  const storage = { backupStorageType: 'BACKUP_STORAGE_S3', storageUrl: 'bucket', s3AccessKey: KEYS };
  const strategy = {
    ...backup,
    clusterName: 'payments',
    obClusterId: 1,
    tenantName: 'app',
    obBackupServiceStorageConfig: { configName: 'pay', obBackupStorageBaseInfo: storage },
  };
  return { ...inventoryOf(names), backups: [strategy] };
}

/** `fallsSilent`: so does the new OCP, while a cluster is on its way to it. */
export function describePracticeNight(clusters: number, { fallsSilent = false } = {}): void {
  const names = Array.from({ length: clusters }, (_, at) => NAMES[at] ?? `bank-${at}`);
  const real: { readonly local: LocalOcp; readonly server: { stop(): Promise<void> } }[] = [];
  const methods: string[] = [];
  let scene: Scene;
  function count(message: unknown): void {
    const { url, method = '' } = (message as { readonly request: IncomingMessage }).request;
    if (url?.startsWith('/api/v2/')) methods.push(method);
  }

  async function serve(name: string, own: Inventory) {
    const local = await openLocalOcp({
      name,
      file: name,
      adapter: new Memory(),
      paceMs: 0,
      clock: { now: () => new Date() },
      inventory: async () => own,
      onFault: () => undefined,
    });
    const server = await serveOcp(local, LOGIN);
    real.push({ local, server });
    return server.settings;
  }

  beforeAll(async () => {
    subscribe('http.server.request.start', count);
    const ocps = {
      ...(await serve('hz', inventory(names))),
      ...(await serve('sh', { clusters: [], hosts: [], credentials: [] })),
    };
    const env = { MOVEOUT_PRACTICE: 'yes', OCP_NAMES: 'hz,sh', MOVEOUT_OCP_PACE_MS: '1', ...ocps };
    // As with most real ones.
    scene = await openScene({ env: { ...env, OCP_HZ_CREDENTIAL_EXPORT: 'console' } });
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

  const troubles = `a host goes down${fallsSilent ? ' and an OCP falls silent' : ''} on the way`;
  it(`${clusters} clusters move, ${troubles}, and nothing real was changed`, {
    timeout: 600_000,
  }, async () => {
    const before = real.map(({ local }) => local.state());
    const { ada, grace } = scene;
    // As README has it, though the copy is called practice-hz.
    await ada.command('/moveout status hz');
    const status = await ada.waitForMessage(CHANNEL, /Not yet/);
    await ada.clickButton(status, `All ${clusters} that can go`);
    const form = await ada.waitForView(/root@sys/);
    await form.type(/^Password of root@sys/, TYPED);
    await form.select('directly');
    await form.select('old-ssh');
    await form.check(/exported/);
    await form.check(/^Wait after the first one/);
    await fillIn(form);
    await form.submit();
    expect(form.errors).toEqual({});

    const card = await cardWith(ada, 'approve', `${clusters} clusters`);
    await press(grace, card, 'approve');
    await press(grace, await cardWith(ada, 'resume', card), 'resume');
    await scene.workInConsoles(/practice-hz: Break/);
    const stopped = await cardWith(ada, 'retry', card, { timeoutMs: 30_000 });
    await scene.workInConsoles(/^Bring /);
    await press(grace, stopped, 'retry');
    if (fallsSilent) {
      const before = logged(/moveOut"/).length;
      await waitUntil(
        () => logged(/moveOut"/).length > before || undefined,
        () => 'No other cluster moves.',
      );
      await scene.workInConsoles(/practice-sh: Switch Off/);
      const silent = await cardWith(ada, 'retry', card, { timeoutMs: 30_000 });
      expect(messageText(silent)).toMatch(new RegExp(`\\d of ${clusters} are in OCP practice-sh`));
      // Moveout continues by itself.
      await scene.workInConsoles(/practice-sh: Switch On/);
    }
    const done = await cardWith(ada, 'summary', card, { timeoutMs: 300_000 });
    expect(messageText(done)).toContain(`${clusters} clusters are in OCP practice-sh`);
    // Commands may show a list that is two seconds old.
    const answer = () => toldPrivately(ada, () => ada.command('/moveout status hz'));
    await expect.poll(answer, { timeout: 10_000, interval: 500 }).toMatch(/Yes: /);

    expect(new Set(methods)).toEqual(new Set(['GET']));
    expect(real.map(({ local }) => local.state())).toEqual(before);
    expect([logged(/moveOut"/).length, logged(/takeOver"/).length]).toEqual([clusters, clusters]);
    expect(logged(/takeOver"/)[0]).toMatch(/10\.30\.\d+\.1.*rootSysPassword: '\*\*\*'/);
    for (const secret of [TYPED, LOGIN.password, ...Object.values(KEYS)])
      expect(scene.log()).not.toContain(secret);
  });
}
