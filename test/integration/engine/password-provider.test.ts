/** An unmanaged cluster never waits for the password command: the password that the target accepted is used. */
import { afterEach, expect, it } from 'vitest';
import { addSecrets, loadRequestSecrets } from '../../../src/engine/secrets/request-secrets.ts';
import { precheckWithStoredSecrets } from '../../../src/engine/takeover/precheck.ts';
import { PreconditionError } from '../../../src/ports/errors.ts';
import type { OcpClient } from '../../../src/ports/ocp-client.ts';
import type { SecretStore } from '../../../src/ports/storage.ts';
import { createSecretStore } from '../../../src/secrets/secret-store.ts';
import { buildClusterSpec, buildRequest } from '../../fixtures/requests.ts';
import {
  createEngineHarness,
  type EngineHarness,
  GRACE,
  summarizeState,
} from '../../support/engine-harness.ts';
import { createMemoryBackend } from '../../support/memory-backend.ts';

const PAYMENTS = 'payments:1001';
const throwProviderError = () => {
  throw new PreconditionError('The vault is sealed.');
};

let harness: EngineHarness;
afterEach(() => harness.close());

/** Submits a migration with `providePassword` as the password command. `passwords` replaces the stored ones. */
async function submitWithProvider(
  providePassword: () => string,
  passwords?: Record<string, string>,
): Promise<string> {
  harness = await createEngineHarness({ readPassword: async () => providePassword() });
  return harness.submitApprovedMigration(['payments'], passwords && { 'root@sys': passwords });
}

it.each([
  ['fails', throwProviderError],
  ['returns a wrong password', () => 'of another cluster'],
])('migrates with the stored password when the password command %s', async (_, providePassword) => {
  const id = await submitWithProvider(providePassword);
  expect(summarizeState(await harness.run(id))).toBe('migrated');
});

it('stalls when no valid password is left, and continues after an operator enters one', async () => {
  const id = await submitWithProvider(throwProviderError);
  harness.beforeNextCall('ocp.moveOut', () => harness.engine().secretStore.delete(id));
  const request = await harness.run(id);
  expect(summarizeState(request)).toBe('rejected');
  expect(request.migrations[0]?.history.stall?.failure).toEqual({
    cause: expect.objectContaining({ code: 'password-missing', account: 'root@sys' }),
    message: 'The vault is sealed.',
    kind: 'wrong-password',
  });
  expect(harness.listAcceptedOperations()).toEqual(['ocp.moveOut']);
  await harness.provideSecrets(id);
  await harness.click(id, GRACE, 'retry');
  expect(summarizeState(await harness.run(id))).toBe('migrated');
});

/** Runs a precheck against a target that accepts only the password `right`. */
async function runPrecheck(
  secretStore: SecretStore,
  providedPassword: string,
  unknownHosts: readonly string[] = [],
) {
  const precheckTakeover: OcpClient['precheckTakeover'] = async ({ rootSysPassword }) => {
    const valid = rootSysPassword === 'right';
    const objections = valid ? [] : [{ detail: 'Its password is wrong.', kind: 'wrong-password' as const }];
    return { valid, objections, unknownHosts, cluster: buildClusterSpec() };
  };
  const request = buildRequest([]);
  const engine = { ...harness.engine(), secretStore, readPassword: async () => providedPassword };
  return precheckWithStoredSecrets(
    { engine, request },
    { ...harness.sh.ocp, precheckTakeover },
    buildClusterSpec(),
  );
}

it('does not overwrite secrets that were encrypted with another bot token', async () => {
  harness = await createEngineHarness();
  const backend = createMemoryBackend();
  const otherTokenStore = createSecretStore(backend, 'xoxb-other');
  await addSecrets(otherTokenStore, 'MO-7K3F2A', { key: 'Correct-Horse-7-Battery' });
  expect(await runPrecheck(createSecretStore(backend, 'xoxb-test'), 'right')).not.toHaveProperty('failure');
  expect(await loadRequestSecrets(otherTokenStore, 'MO-7K3F2A')).toEqual({ key: 'Correct-Horse-7-Battery' });
});

it('reports a missing SSH credential as such, and not as a wrong password', async () => {
  harness = await createEngineHarness();
  const secretStore = createSecretStore(createMemoryBackend(), 'xoxb-test');
  await addSecrets(secretStore, 'MO-7K3F2A', { 'root@sys': { [PAYMENTS]: 'right' } });
  const result = await runPrecheck(secretStore, 'of today', ['10.0.1.1']);
  expect(result).toMatchObject({ failure: { kind: 'wrong-ssh-credential' } });
});
