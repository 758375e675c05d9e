/**
 * How long the secrets of a request are kept. By default, it migrates `payments` and then `loyalty` from OCP hz to OCP
 * sh.
 *
 * Each cluster's credential file is delivered when its migration starts. The key is needed while an unfinished
 * migration lacks one, a cluster's passwords until its migration ends, and `hosts` while a takeover may still come.
 */

import { describe, expect, it } from 'vitest';
import type { RequestSecrets } from '../../../../src/domain/request/secrets.ts';
import {
  addSecrets,
  deleteRejectedSecret,
  deleteStaleSecrets,
  deleteUnneededSecrets,
  loadRequestSecrets,
  saveBackupSettings,
} from '../../../../src/engine/secrets/request-secrets.ts';
import { createIdleEngine, DISK_FULL_ERROR, failWith } from '../../../support/app/idle-engine.ts';
import { buildRequest, type RequestBuilder } from '../../../support/domain/request-builder.ts';
import { buildRequestedEvent, LOYALTY, PAYMENTS, TWO_MIGRATIONS } from '../../../support/domain/requests.ts';

const ALL_SECRETS = {
  key: 'Correct-Horse-7-Battery',
  'root@sys': { [PAYMENTS]: 'payments-root', [LOYALTY]: 'loyalty-root' },
  'proxyro@sys': { [PAYMENTS]: 'payments-proxyro', [LOYALTY]: 'loyalty-proxyro' },
  hosts: { sh: { credentialId: 7, hostTypeId: 1 }, hz: { credentialId: 7 } },
};

/** Creates an engine that has stored {@link ALL_SECRETS} for the request. */
async function createEngineWithSecrets(history = buildRequest(TWO_MIGRATIONS).approve()) {
  const idle = await createIdleEngine(history);
  await addSecrets(idle.secretStore, idle.id, ALL_SECRETS);
  return idle;
}

describe('adding secrets', () => {
  it('loses neither of two concurrent updates', async () => {
    const { secretStore, id } = await createIdleEngine();
    const { key, ...others } = ALL_SECRETS;

    await Promise.all([addSecrets(secretStore, id, { key }), addSecrets(secretStore, id, others)]);

    expect(await loadRequestSecrets(secretStore, id)).toEqual(ALL_SECRETS);
  });
});

describe('deleting unneeded secrets', () => {
  /** Returns the secrets that remain. */
  async function deleteUnneeded(history: RequestBuilder) {
    const { secretStore, request, id } = await createEngineWithSecrets(history);
    await deleteUnneededSecrets(secretStore, request);
    return loadRequestSecrets(secretStore, id);
  }

  // The key is kept for the credential file of `loyalty`, which has not started.
  it('keeps everything after a takeover until the migration has ended, because it may be rolled back', async () => {
    const history = buildRequest(TWO_MIGRATIONS).approve().moveOut().startTask('takeover').completeTask();

    expect(await deleteUnneeded(history)).toEqual(ALL_SECRETS);
  });

  it('keeps the key while one of the two credential files of a migration is undelivered', async () => {
    const bothClusters = TWO_MIGRATIONS.migrations?.flat() ?? [];
    const history = buildRequest({ migrations: [bothClusters] })
      .approve()
      .record({ type: 'credentials-delivered', cluster: PAYMENTS, file: 'payments.zip' });

    expect(await deleteUnneeded(history)).toEqual(ALL_SECRETS);
  });

  it('deletes the key once the start of both migrations has delivered all credential files', async () => {
    const history = buildRequest(TWO_MIGRATIONS).approve().start().nextMigration().start();

    expect(await deleteUnneeded(history)).toEqual({ ...ALL_SECRETS, key: undefined });
  });

  it('deletes the passwords of an ended migration, and does not keep the key for its undelivered file', async () => {
    const history = buildRequest(TWO_MIGRATIONS).approve().end('not-migrated').nextMigration().start();

    expect(await deleteUnneeded(history)).toEqual({
      'root@sys': { [LOYALTY]: 'loyalty-root' },
      'proxyro@sys': { [LOYALTY]: 'loyalty-proxyro' },
      hosts: ALL_SECRETS.hosts,
    });
  });

  it('deletes the host settings if there is no target, and so no takeover', async () => {
    const history = buildRequest({ ...TWO_MIGRATIONS, target: undefined }).approve();

    expect(await deleteUnneeded(history)).toEqual({ ...ALL_SECRETS, hosts: undefined });
  });

  it('keeps the host settings without a target while a rollback has the source take a cluster over', async () => {
    const history = buildRequest({ ...TWO_MIGRATIONS, target: undefined })
      .approve()
      .moveOut({ deletesHosts: false })
      .chooseRecovery('roll-back');

    expect(await deleteUnneeded(history)).toEqual(ALL_SECRETS);
  });
});

describe('deleting a secret that OCP sh has definitely rejected for payments', () => {
  /** Returns the secrets that remain. */
  async function deleteRejected(
    kind: 'wrong-password' | 'wrong-ssh-credential',
    sentSecrets: RequestSecrets,
  ) {
    const { secretStore, id } = await createEngineWithSecrets();
    const sent = { cluster: PAYMENTS, ocp: 'sh', secrets: sentSecrets };
    await deleteRejectedSecret(secretStore, id, sent, { kind, certainty: 'definite' });
    return loadRequestSecrets(secretStore, id);
  }

  it("deletes only that cluster's root password", async () => {
    const remaining = await deleteRejected('wrong-password', ALL_SECRETS);

    expect(remaining).toEqual({ ...ALL_SECRETS, 'root@sys': { [LOYALTY]: 'loyalty-root' } });
  });

  it('keeps a stored password that differs from the one that was sent', async () => {
    const remaining = await deleteRejected('wrong-password', { 'root@sys': { [PAYMENTS]: 'older' } });

    expect(remaining).toEqual(ALL_SECRETS);
  });

  it("deletes only that OCP's SSH credential, and keeps its host type", async () => {
    const remaining = await deleteRejected('wrong-ssh-credential', ALL_SECRETS);

    expect(remaining).toEqual({ ...ALL_SECRETS, hosts: { sh: { hostTypeId: 1 }, hz: { credentialId: 7 } } });
  });

  it('keeps a stored SSH credential that differs from the one that was sent', async () => {
    const remaining = await deleteRejected('wrong-ssh-credential', { hosts: { sh: { credentialId: 6 } } });

    expect(remaining).toEqual(ALL_SECRETS);
  });
});

describe('saving backup settings', () => {
  it('replaces only the strategy that was read again, and keeps those of other scopes and clusters', async () => {
    const { engine, secretStore, id } = await createEngineWithSecrets();
    const weeklyPay = { scope: 'pay', summary: 'weekly', settings: {}, isKeyMissing: false };
    const weeklyCart = { ...weeklyPay, scope: 'cart' };
    const dailyPay = { ...weeklyPay, summary: 'daily' };
    await saveBackupSettings(engine, id, LOYALTY, [weeklyPay]);
    await saveBackupSettings(engine, id, PAYMENTS, [weeklyPay, weeklyCart]);

    await saveBackupSettings(engine, id, PAYMENTS, [dailyPay]);

    expect(await loadRequestSecrets(secretStore, id)).toEqual({
      ...ALL_SECRETS,
      strategies: { [LOYALTY]: [weeklyPay], [PAYMENTS]: [dailyPay, weeklyCart] },
    });
  });
});

describe('deleting stale secrets at startup', () => {
  const canceled = buildRequest().approve().cancel();

  it('deletes those of a request that has ended, and keeps those of an open one', async () => {
    const { engine, requestStore, secretStore } = await createEngineWithSecrets(canceled);
    // The engine's own request is canceled, and this second one is open.
    await requestStore.open('MO-000000', buildRequestedEvent());
    await addSecrets(secretStore, 'MO-000000', ALL_SECRETS);

    await deleteStaleSecrets(engine);

    expect(await secretStore.listIds()).toEqual(['MO-000000']);
  });

  it('keeps those of an unreadable request, because it may be restored from a backup', async () => {
    const { requestStore, secretStore, id } = await createEngineWithSecrets(canceled);

    await deleteStaleSecrets({
      secretStore,
      requestStore: { ...requestStore, read: failWith(DISK_FULL_ERROR) },
    });

    expect(await secretStore.listIds()).toEqual([id]);
  });

  it('keeps those that it cannot decrypt, because an instance with another bot token may need them', async () => {
    const { requestStore, secretStore, id } = await createEngineWithSecrets(canceled);

    await deleteStaleSecrets({ requestStore, secretStore: { ...secretStore, get: async () => undefined } });

    expect(await secretStore.listIds()).toEqual([id]);
  });
});
