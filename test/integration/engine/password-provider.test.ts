/** Between two OCPs a cluster waits for no program: the password that its new OCP has taken counts. */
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
const fails = () => {
  throw new PreconditionError('The vault is sealed.');
};

let world: EngineHarness;
afterEach(() => world.close());

/** The program gives what `say` does; `passwords` were taken before the approval. */
async function approvedWith(say: () => string, passwords?: Record<string, string>): Promise<string> {
  world = await createEngineHarness({ readPassword: async () => say() });
  return world.submitApprovedMigration(['payments'], passwords && { passwords });
}

it.each([
  ['fails', fails],
  ['gives another one', () => 'of another cluster'],
])('it arrives, though the program %s now', async (_, say) => {
  const id = await approvedWith(say);
  expect(summarizeState(await world.run(id))).toBe('migrated');
});

it('a password that was changed since is read again', async () => {
  const id = await approvedWith(() => 'example-sys', { [PAYMENTS]: 'of yesterday' });
  expect(summarizeState(await world.run(id))).toBe('migrated');
});

it('when no password is right any more, people type one behind Retry', async () => {
  const id = await approvedWith(fails);
  world.beforeNextCall('ocp.moveOut', () => world.engine().secretStore.delete(id));
  const request = await world.run(id);
  expect(summarizeState(request)).toBe('rejected');
  expect(request.migrations[0]?.history.stall?.failure).toEqual({
    message: 'The vault is sealed.',
    kind: 'wrong-password',
  });
  expect(world.listAcceptedOperations()).toEqual(['ocp.moveOut']);
  await world.provideSecrets(id);
  await world.click(id, GRACE, 'retry');
  expect(summarizeState(await world.run(id))).toBe('migrated');
});

/** OCP `sh` takes the password `right` alone; the program gives what `given` says. */
async function checked(secretStore: SecretStore, given: string, unknownHosts: readonly string[] = []) {
  const precheckTakeover: OcpClient['precheckTakeover'] = async ({ rootSysPassword }) => {
    const valid = rootSysPassword === 'right';
    const objections = valid ? [] : [{ message: 'Its password is wrong.', kind: 'wrong-password' as const }];
    return { valid, objections, unknownHosts, cluster: buildClusterSpec() };
  };
  const request = buildRequest([]);
  const now = { ...world.engine(), secretStore, readPassword: async () => given };
  return precheckWithStoredSecrets(
    { engine: now, request },
    { ...world.sh.ocp, precheckTakeover },
    buildClusterSpec(),
  );
}

it('what another bot token has sealed is not written over', async () => {
  world = await createEngineHarness();
  const files = createMemoryBackend();
  const other = createSecretStore(files, 'xoxb-other');
  await addSecrets(other, 'MO-7K3F2A', { key: 'Correct-Horse-7-Battery' });
  expect(await checked(createSecretStore(files, 'xoxb-test'), 'right')).not.toHaveProperty('cannot');
  expect(await loadRequestSecrets(other, 'MO-7K3F2A')).toEqual({ key: 'Correct-Horse-7-Battery' });
});

it('a missing SSH credential says nothing against the password', async () => {
  world = await createEngineHarness();
  const secretStore = createSecretStore(createMemoryBackend(), 'xoxb-test');
  await addSecrets(secretStore, 'MO-7K3F2A', { passwords: { [PAYMENTS]: 'right' } });
  const answer = await checked(secretStore, 'of today', ['10.0.1.1']);
  expect(answer).toMatchObject({ cannot: { kind: 'wrong-ssh-credential' } });
});
