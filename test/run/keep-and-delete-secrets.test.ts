/** Each secret is forgotten after its last use, and none before: until its part has ended, a cluster may have to go back. */
import { beforeEach, describe, expect, it } from 'vitest';
import type { EventBody, PartEvent, Terms } from '../../src/request/events.ts';
import {
  addSecrets,
  forgetSecrets,
  knownSecrets,
  type Secrets,
} from '../../src/run/keep-and-delete-secrets.ts';
import type { Vault } from '../../src/run/ports/storage.ts';
import { openVault } from '../../src/store/seal-secrets.ts';
import { ARRIVES, first, LEAVES, PAYMENTS, requestAfter, TWO } from '../support/example-request.ts';
import { memoryFiles } from '../support/memory-files.ts';

const LOYALTY = 'loyalty:1001';
const both = <T>(one: T) => ({ [PAYMENTS]: one, [LOYALTY]: one });
const ALL: Secrets = {
  key: 'Correct-Horse-7-Battery',
  passwords: both('of root'),
  proxyro: both('of proxyro'),
  hosts: { sh: { credentialId: 7, hostTypeId: 1 } },
};

let vault: Vault;
beforeEach(() => {
  vault = openVault(memoryFiles(), 'xoxb-test');
});

const approved: EventBody = { type: 'approved' };
const delivered: PartEvent = { type: 'credentials-delivered', cluster: PAYMENTS, file: 'payments.age' };
const left: readonly PartEvent[] = [delivered, ...LEAVES];
const stopped: PartEvent = { type: 'stalled', reason: 'rejected' };
const taken: readonly PartEvent[] = [...left, ...ARRIVES];
const arrived: PartEvent = { type: 'ended', outcome: 'migrated' };

const alone: Partial<Terms> = { target: undefined };

describe.each<[string, EventBody[], Partial<Terms>, string]>([
  ['people vote', [], {}, 'key passwords proxyro hosts'],
  ['its credentials are delivered', [approved, ...first(delivered)], {}, 'passwords proxyro hosts'],
  ['it is between two OCPs', [approved, ...first(...left)], {}, 'passwords proxyro hosts'],
  ['the new OCP has refused it', [approved, ...first(...left, stopped)], {}, 'passwords proxyro hosts'],
  ['the new OCP has it', [approved, ...first(...taken)], {}, 'passwords proxyro hosts'],
  ['it has arrived', [approved, ...first(...taken, arrived)], {}, ''],
  ['it was cancelled', [{ type: 'closed', outcome: 'canceled' }], {}, ''],
  [
    'it has moved out alone',
    [approved, ...first(...left, { type: 'ended', outcome: 'moved-out' })],
    alone,
    '',
  ],
])('%s', (_, events, change, expected) => {
  it(`needs: ${expected}`, async () => {
    await addSecrets(vault, 'MO-7K3F2A', ALL);
    const request = requestAfter(events, change);
    await forgetSecrets(vault, request);
    const known = await knownSecrets(vault, request.id);
    const kept = Object.entries(known).filter(([, one]) => Object.keys(one ?? {}).length > 0);
    expect(kept.map(([name]) => name).join(' ')).toBe(expected);
    expect(JSON.stringify(known)).not.toContain(LOYALTY);
  });
});

it('of two parts the second one keeps its own, and the key', async () => {
  await addSecrets(vault, 'MO-7K3F2A', ALL);
  await forgetSecrets(vault, requestAfter([approved, ...first(...taken, arrived)], TWO));
  const { key, passwords, proxyro } = await knownSecrets(vault, 'MO-7K3F2A');
  expect(key).toBe(ALL.key);
  for (const one of [passwords, proxyro]) expect(Object.keys(one ?? {})).toEqual([LOYALTY]);
});
