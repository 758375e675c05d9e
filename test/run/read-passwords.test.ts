/** Between two OCPs a cluster waits for no program: the password that its new OCP has taken counts. */
import { afterEach, expect, it } from 'vitest';
import { Blocked } from '../../src/run/errors.ts';
import { addSecrets, knownSecrets } from '../../src/run/keep-and-delete-secrets.ts';
import type { Ocp } from '../../src/run/ocp-port.ts';
import type { Vault } from '../../src/run/ports/storage.ts';
import { checkWithSealed } from '../../src/run/precheck.ts';
import { openVault } from '../../src/store/seal-secrets.ts';
import { moveOf, requestAfter } from '../support/example-request.ts';
import { memoryFiles } from '../support/memory-files.ts';
import { createRunWorld, GRACE, type RunWorld, stand } from '../support/run-world.ts';

const PAYMENTS = 'payments:1001';
const fails = () => {
  throw new Blocked('The vault is sealed.');
};

let world: RunWorld;
afterEach(() => world.close());

/** The program gives what `say` does; `passwords` were taken before the approval. */
async function approvedWith(say: () => string, passwords?: Record<string, string>): Promise<string> {
  world = await createRunWorld({ readPassword: async () => say() });
  return world.askInto(['payments'], passwords && { passwords });
}

it.each([
  ['fails', fails],
  ['gives another one', () => 'of another cluster'],
])('it arrives, though the program %s now', async (_, say) => {
  const id = await approvedWith(say);
  expect(stand(await world.run(id))).toBe('migrated');
});

it('a password that was changed since is read again', async () => {
  const id = await approvedWith(() => 'example-sys', { [PAYMENTS]: 'of yesterday' });
  expect(stand(await world.run(id))).toBe('migrated');
});

it('when no password is right any more, people type one behind Retry', async () => {
  const id = await approvedWith(fails);
  world.before('ocp.moveOut', () => world.world().vault.forget(id));
  const request = await world.run(id);
  expect(stand(request)).toBe('rejected');
  expect(request.migrations[0]?.history.stall?.failure).toEqual({
    message: 'The vault is sealed.',
    kind: 'wrong-password',
  });
  expect(world.taken()).toEqual(['ocp.moveOut']);
  await world.answer(id);
  await world.act(id, GRACE, 'retry');
  expect(stand(await world.run(id))).toBe('migrated');
});

/** OCP `sh` takes the password `right` alone; the program gives what `given` says. */
async function checked(vault: Vault, given: string, unknownHosts: readonly string[] = []) {
  const checkTakeOver: Ocp['checkTakeOver'] = async ({ rootSysPassword }) => {
    const valid = rootSysPassword === 'right';
    const objections = valid ? [] : [{ message: 'Its password is wrong.', kind: 'wrong-password' as const }];
    return { valid, objections, unknownHosts, cluster: moveOf() };
  };
  const request = requestAfter([]);
  const now = { ...world.world(), vault, readPassword: async () => given };
  return checkWithSealed({ world: now, request }, { ...world.sh.ocp, checkTakeOver }, moveOf());
}

it('what another bot token has sealed is not written over', async () => {
  world = await createRunWorld();
  const files = memoryFiles();
  const other = openVault(files, 'xoxb-other');
  await addSecrets(other, 'MO-7K3F2A', { key: 'Correct-Horse-7-Battery' });
  expect(await checked(openVault(files, 'xoxb-test'), 'right')).not.toHaveProperty('cannot');
  expect(await knownSecrets(other, 'MO-7K3F2A')).toEqual({ key: 'Correct-Horse-7-Battery' });
});

it('a missing SSH credential says nothing against the password', async () => {
  world = await createRunWorld();
  const vault = openVault(memoryFiles(), 'xoxb-test');
  await addSecrets(vault, 'MO-7K3F2A', { passwords: { [PAYMENTS]: 'right' } });
  const answer = await checked(vault, 'of today', ['10.0.1.1']);
  expect(answer).toMatchObject({ cannot: { kind: 'wrong-ssh-credential' } });
});
