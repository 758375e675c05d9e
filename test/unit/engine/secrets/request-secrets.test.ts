/** Each secret is deleted after its last use and no earlier: until a migration has ended, it may be rolled back. */
import { beforeEach, describe, expect, it } from 'vitest';
import type { EventBody, MigrationEvent, RequestSpec } from '../../../../src/domain/request/events.ts';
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
  hosts: { sh: { credentialId: 7, hostTypeId: 1 } },
};

let secretStore: SecretStore;
beforeEach(() => {
  secretStore = createSecretStore(createMemoryBackend(), 'xoxb-test');
});

const approved: EventBody = { type: 'approved' };
const delivered: MigrationEvent = { type: 'credentials-delivered', cluster: PAYMENTS, file: 'payments.age' };
const movedOut: readonly MigrationEvent[] = [delivered, ...MOVE_OUT_EVENTS];
const stalled: MigrationEvent = { type: 'stalled', reason: 'rejected' };
const takenOver: readonly MigrationEvent[] = [...movedOut, ...TAKEOVER_EVENTS];
const migrated: MigrationEvent = { type: 'ended', outcome: 'migrated' };

const withoutTarget: Partial<RequestSpec> = { target: undefined };

describe.each<[string, EventBody[], Partial<RequestSpec>, string]>([
  ['the request awaits approval', [], {}, 'key root@sys proxyro@sys hosts'],
  [
    'the credentials are delivered',
    [approved, ...inFirstMigration(delivered)],
    {},
    'root@sys proxyro@sys hosts',
  ],
  [
    'the cluster is unmanaged',
    [approved, ...inFirstMigration(...movedOut)],
    {},
    'root@sys proxyro@sys hosts',
  ],
  [
    'the target has rejected the takeover',
    [approved, ...inFirstMigration(...movedOut, stalled)],
    {},
    'root@sys proxyro@sys hosts',
  ],
  [
    'the target has taken the cluster over',
    [approved, ...inFirstMigration(...takenOver)],
    {},
    'root@sys proxyro@sys hosts',
  ],
  ['the cluster is migrated', [approved, ...inFirstMigration(...takenOver, migrated)], {}, ''],
  ['the request is canceled', [{ type: 'closed', outcome: 'canceled' }], {}, ''],
  [
    'the cluster has moved out without a target',
    [approved, ...inFirstMigration(...movedOut, { type: 'ended', outcome: 'moved-out' })],
    withoutTarget,
    '',
  ],
])('deleteUnneededSecrets when %s', (_, events, specOverrides, expected) => {
  it(`keeps ${expected || 'nothing'}`, async () => {
    await addSecrets(secretStore, 'MO-7K3F2A', ALL);
    const request = buildRequest(events, specOverrides);
    await deleteUnneededSecrets(secretStore, request);
    const stored = await loadRequestSecrets(secretStore, request.id);
    const remaining = Object.entries(stored).filter(([, value]) => Object.keys(value ?? {}).length > 0);
    expect(remaining.map(([name]) => name).join(' ')).toBe(expected);
    expect(JSON.stringify(stored)).not.toContain(LOYALTY);
  });
});

it('keeps the key and the passwords of the second migration after the first has ended', async () => {
  await addSecrets(secretStore, 'MO-7K3F2A', ALL);
  await deleteUnneededSecrets(
    secretStore,
    buildRequest([approved, ...inFirstMigration(...takenOver, migrated)], TWO_MIGRATIONS),
  );
  const {
    key,
    'root@sys': passwords,
    'proxyro@sys': proxyro,
  } = await loadRequestSecrets(secretStore, 'MO-7K3F2A');
  expect(key).toBe(ALL.key);
  for (const value of [passwords, proxyro]) expect(Object.keys(value ?? {})).toEqual([LOYALTY]);
});

it('keeps both of two concurrent updates', async () => {
  const { key, ...others } = ALL;
  await Promise.all([{ key }, others].map((secrets) => addSecrets(secretStore, 'MO-7K3F2A', secrets)));
  expect(await loadRequestSecrets(secretStore, 'MO-7K3F2A')).toEqual(ALL);
});

it.each([
  ['wrong-password', { 'root@sys': { [LOYALTY]: 'of root' } }],
  ['wrong-ssh-credential', { hosts: { sh: { hostTypeId: 1 } } }],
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
