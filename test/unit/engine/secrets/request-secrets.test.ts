import { expect, it, vi } from 'vitest';
import type { EventBody, RequestSpec } from '../../../../src/domain/events/events.ts';
import type { RequestSecrets } from '../../../../src/domain/request/secrets.ts';
import {
  addSecrets,
  deleteRejectedSecret,
  deleteStaleSecrets,
  deleteUnneededSecrets,
  loadRequestSecrets,
  saveBackupSettings,
} from '../../../../src/engine/secrets/request-secrets.ts';
import {
  APPROVAL,
  CANCELED,
  createIdleEngine,
  DISK_FULL,
  failWith,
  LOYALTY,
} from '../../../support/app/idle-engine.ts';
import {
  inFirstMigration,
  MOVE_OUT_EVENTS,
  PAYMENTS,
  TAKEOVER_EVENTS,
  TWO_MIGRATIONS,
} from '../../../support/domain/requests.ts';

const ALL = {
  key: 'Correct-Horse-7-Battery',
  'root@sys': { [PAYMENTS]: 'first', [LOYALTY]: 'second' },
  'proxyro@sys': { [PAYMENTS]: 'third', [LOYALTY]: 'fourth' },
  hosts: { sh: { credentialId: 7, hostTypeId: 1 }, hz: { credentialId: 7 } },
};
const ONLY_LOYALTY = { 'root@sys': { [LOYALTY]: 'second' }, 'proxyro@sys': { [LOYALTY]: 'fourth' } };
const delivered = {
  type: 'credentials-delivered',
  cluster: PAYMENTS,
  file: 'payments.age',
  migration: 0,
} as const;
const secondDelivered = { ...delivered, cluster: LOYALTY, migration: 1 };
const ended = { type: 'ended', outcome: 'not-migrated', migration: 0 } as const;
const returning = inFirstMigration(...MOVE_OUT_EVENTS, {
  type: 'recovery-chosen',
  action: 'roll-back',
  locations: {},
  clusters: [PAYMENTS],
});

/** Stores all secrets, in two concurrent updates. */
async function arrange(events: EventBody[] = [], spec?: Partial<RequestSpec>) {
  const engine = await createIdleEngine([APPROVAL, ...events], { ...TWO_MIGRATIONS, ...spec });
  const { key, ...others } = ALL;
  await Promise.all([{ key }, others].map((secrets) => addSecrets(engine.secretStore, engine.id, secrets)));
  return engine;
}

it.each<[string, EventBody[], Partial<RequestSpec>, RequestSecrets]>([
  [
    'nothing while a takeover may be rolled back',
    [delivered, ...inFirstMigration(...MOVE_OUT_EVENTS, ...TAKEOVER_EVENTS)],
    {},
    {},
  ],
  [
    'nothing while one file of a migration is undelivered',
    [delivered],
    { migrations: [TWO_MIGRATIONS.migrations?.flat() ?? []] },
    {},
  ],
  ['the key once all files are delivered', [delivered, secondDelivered], {}, { key: undefined }],
  ['what only an ended migration needed', [ended, secondDelivered], {}, { ...ONLY_LOYALTY, key: undefined }],
  ['the host settings without a target', [], { target: undefined }, { hosts: undefined }],
  ['no host settings that a rollback needs', returning, { target: undefined }, {}],
])('deletes %s', async (_, events, spec, changes) => {
  const { secretStore, request, id } = await arrange(events, spec);
  await deleteUnneededSecrets(secretStore, request);
  expect(await loadRequestSecrets(secretStore, id)).toEqual({ ...ALL, ...changes });
});

it.each([
  ['wrong-password', { 'root@sys': ONLY_LOYALTY['root@sys'] }],
  ['wrong-ssh-credential', { hosts: { ...ALL.hosts, sh: { hostTypeId: 1 } } }],
] as const)('deletes only the value that was sent after %s', async (kind, changes) => {
  const { secretStore, id } = await arrange();
  async function reject(secrets: RequestSecrets) {
    await deleteRejectedSecret(
      secretStore,
      id,
      { cluster: PAYMENTS, ocp: 'sh', secrets },
      { kind, certainty: 'definite' },
    );
    return loadRequestSecrets(secretStore, id);
  }
  expect(await reject({ 'root@sys': { [PAYMENTS]: 'older' }, hosts: { sh: { credentialId: 6 } } })).toEqual(
    ALL,
  );
  expect(await reject(ALL)).toEqual({ ...ALL, ...changes });
});

it('replaces only the backup settings that were read again', async () => {
  const { secretStore, id } = await arrange();
  const pay = { scope: 'pay', summary: 'weekly', settings: {}, isKeyMissing: false };
  const cart = { ...pay, scope: 'cart' };
  const edited = { ...pay, summary: 'daily' };
  await saveBackupSettings(secretStore, id, LOYALTY, [pay]);
  await saveBackupSettings(secretStore, id, PAYMENTS, [pay, cart]);
  await saveBackupSettings(secretStore, id, PAYMENTS, [edited]);
  expect(await loadRequestSecrets(secretStore, id)).toEqual({
    ...ALL,
    strategies: { [LOYALTY]: [pay], [PAYMENTS]: [edited, cart] },
  });
});

it('deletes the secrets of an ended request at startup, unless it is unreadable or they cannot be decrypted', async () => {
  const { engine, requestStore, secretStore, id } = await arrange([CANCELED]);
  await deleteStaleSecrets({ secretStore, requestStore: { ...requestStore, read: failWith(DISK_FULL) } });
  await deleteStaleSecrets({ requestStore, secretStore: { ...secretStore, get: vi.fn() } });
  expect(await secretStore.listIds()).toEqual([id]);
  await deleteStaleSecrets(engine);
  expect(await secretStore.listIds()).toEqual([]);
});
