/** Each secret is forgotten after its last use, and none before: until its part has ended, a cluster may have to go back. */
import { beforeEach, describe, expect, it } from 'vitest';
import type { EventBody, MigrationEvent, RequestSpec } from '../../../src/domain/request/events.ts';
import {
  addSecrets,
  deleteUnneededSecrets,
  loadRequestSecrets,
  type RequestSecrets,
} from '../../../src/engine/secrets/request-secrets.ts';
import type { SecretStore } from '../../../src/ports/storage.ts';
import { createSecretStore } from '../../../src/secrets/secret-store.ts';
import {
  buildRequest,
  inFirstMigration,
  MOVE_OUT_EVENTS,
  PAYMENTS,
  TAKEOVER_EVENTS,
  TWO_MIGRATIONS,
} from '../../fixtures/requests.ts';
import { createMemoryBackend } from '../../support/memory-backend.ts';

const LOYALTY = 'loyalty:1001';
const both = <T>(one: T) => ({ [PAYMENTS]: one, [LOYALTY]: one });
const ALL: RequestSecrets = {
  key: 'Correct-Horse-7-Battery',
  passwords: both('of root'),
  proxyro: both('of proxyro'),
  hosts: { sh: { credentialId: 7, hostTypeId: 1 } },
};

let secretStore: SecretStore;
beforeEach(() => {
  secretStore = createSecretStore(createMemoryBackend(), 'xoxb-test');
});

const approved: EventBody = { type: 'approved' };
const delivered: MigrationEvent = { type: 'credentials-delivered', cluster: PAYMENTS, file: 'payments.age' };
const left: readonly MigrationEvent[] = [delivered, ...MOVE_OUT_EVENTS];
const stopped: MigrationEvent = { type: 'stalled', reason: 'rejected' };
const taken: readonly MigrationEvent[] = [...left, ...TAKEOVER_EVENTS];
const arrived: MigrationEvent = { type: 'ended', outcome: 'migrated' };

const alone: Partial<RequestSpec> = { target: undefined };

describe.each<[string, EventBody[], Partial<RequestSpec>, string]>([
  ['people vote', [], {}, 'key passwords proxyro hosts'],
  [
    'its credentials are delivered',
    [approved, ...inFirstMigration(delivered)],
    {},
    'passwords proxyro hosts',
  ],
  ['it is between two OCPs', [approved, ...inFirstMigration(...left)], {}, 'passwords proxyro hosts'],
  [
    'the new OCP has refused it',
    [approved, ...inFirstMigration(...left, stopped)],
    {},
    'passwords proxyro hosts',
  ],
  ['the new OCP has it', [approved, ...inFirstMigration(...taken)], {}, 'passwords proxyro hosts'],
  ['it has arrived', [approved, ...inFirstMigration(...taken, arrived)], {}, ''],
  ['it was cancelled', [{ type: 'closed', outcome: 'canceled' }], {}, ''],
  [
    'it has moved out alone',
    [approved, ...inFirstMigration(...left, { type: 'ended', outcome: 'moved-out' })],
    alone,
    '',
  ],
])('%s', (_, events, change, expected) => {
  it(`needs: ${expected}`, async () => {
    await addSecrets(secretStore, 'MO-7K3F2A', ALL);
    const request = buildRequest(events, change);
    await deleteUnneededSecrets(secretStore, request);
    const known = await loadRequestSecrets(secretStore, request.id);
    const kept = Object.entries(known).filter(([, one]) => Object.keys(one ?? {}).length > 0);
    expect(kept.map(([name]) => name).join(' ')).toBe(expected);
    expect(JSON.stringify(known)).not.toContain(LOYALTY);
  });
});

it('of two parts the second one keeps its own, and the key', async () => {
  await addSecrets(secretStore, 'MO-7K3F2A', ALL);
  await deleteUnneededSecrets(
    secretStore,
    buildRequest([approved, ...inFirstMigration(...taken, arrived)], TWO_MIGRATIONS),
  );
  const { key, passwords, proxyro } = await loadRequestSecrets(secretStore, 'MO-7K3F2A');
  expect(key).toBe(ALL.key);
  for (const one of [passwords, proxyro]) expect(Object.keys(one ?? {})).toEqual([LOYALTY]);
});
