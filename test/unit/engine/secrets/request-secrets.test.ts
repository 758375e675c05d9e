/** Each secret is deleted after its last use and no earlier: until a migration has ended, it may be rolled back. */
import { beforeEach, expect, it } from 'vitest';
import type { MigrationEvent, RequestSpec } from '../../../../src/domain/request/events.ts';
import type { RequestSecrets } from '../../../../src/domain/request/secrets.ts';
import {
  addSecrets,
  deleteRejectedSecret,
  deleteUnneededSecrets,
  loadRequestSecrets,
} from '../../../../src/engine/secrets/request-secrets.ts';
import type { SecretStore } from '../../../../src/ports/storage.ts';
import { createSecretStore } from '../../../../src/secrets/secret-store.ts';
import {
  buildRequest,
  inFirstMigration,
  MOVE_OUT_EVENTS,
  PAYMENTS,
  TAKEOVER_EVENTS,
  TWO_MIGRATIONS,
} from '../../../fixtures/requests.ts';
import { createMemoryBackend } from '../../../support/memory-backend.ts';

const LOYALTY = 'loyalty:1001';
const forBothClusters = <T>(value: T) => ({ [PAYMENTS]: value, [LOYALTY]: value });
const ALL: RequestSecrets = {
  key: 'Correct-Horse-7-Battery',
  'root@sys': forBothClusters('of root'),
  'proxyro@sys': forBothClusters('of proxyro'),
  hosts: { sh: { credentialId: 7, hostTypeId: 1 }, hz: { credentialId: 7 } },
};

let secretStore: SecretStore;
beforeEach(() => {
  secretStore = createSecretStore(createMemoryBackend(), 'xoxb-test');
});

async function loadRemaining(events: MigrationEvent[], spec?: Partial<RequestSpec>) {
  const request = buildRequest([{ type: 'approved' }, ...inFirstMigration(...events)], spec);
  await addSecrets(secretStore, request.id, ALL);
  await deleteUnneededSecrets(secretStore, request);
  return loadRequestSecrets(secretStore, request.id);
}

const delivered: MigrationEvent = { type: 'credentials-delivered', cluster: PAYMENTS, file: 'payments.age' };
const takenOver = [delivered, ...MOVE_OUT_EVENTS, ...TAKEOVER_EVENTS];
const migrated: MigrationEvent = { type: 'ended', outcome: 'migrated' };

it.each<[string, MigrationEvent[], string]>([
  ['nothing has happened', [], 'key root@sys proxyro@sys hosts'],
  ['the credentials are delivered', [delivered], 'root@sys proxyro@sys hosts'],
  ['the target has taken the cluster over', takenOver, 'root@sys proxyro@sys hosts'],
  ['the cluster is migrated', [...takenOver, migrated], ''],
])('keeps only the secrets that it may need when %s', async (_, events, expected) => {
  expect(Object.keys(await loadRemaining(events)).join(' ')).toBe(expected);
});

it('keeps the key and the passwords of the second migration after the first has ended', async () => {
  expect(await loadRemaining([...takenOver, migrated], TWO_MIGRATIONS)).toEqual({
    ...ALL,
    'root@sys': { [LOYALTY]: 'of root' },
    'proxyro@sys': { [LOYALTY]: 'of proxyro' },
  });
});

it('keeps both of two concurrent updates', async () => {
  const { key, ...others } = ALL;
  await Promise.all([{ key }, others].map((secrets) => addSecrets(secretStore, 'MO-7K3F2A', secrets)));
  expect(await loadRequestSecrets(secretStore, 'MO-7K3F2A')).toEqual(ALL);
});

it.each([
  ['wrong-password', { 'root@sys': { [LOYALTY]: 'of root' } }],
  ['wrong-ssh-credential', { hosts: { ...ALL.hosts, sh: { hostTypeId: 1 } } }],
] as const)('deletes only the value that was sent after %s', async (kind, remaining) => {
  async function reject(secrets: RequestSecrets) {
    const sent = { cluster: PAYMENTS, ocp: 'sh', secrets };
    await deleteRejectedSecret(secretStore, 'MO-7K3F2A', sent, { kind, certainty: 'definite' });
    return loadRequestSecrets(secretStore, 'MO-7K3F2A');
  }
  await addSecrets(secretStore, 'MO-7K3F2A', ALL);
  expect(await reject({ 'root@sys': forBothClusters('older'), hosts: { sh: { credentialId: 6 } } })).toEqual(
    ALL,
  );
  expect(await reject(ALL)).toEqual({ ...ALL, ...remaining });
});
