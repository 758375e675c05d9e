/** What an OCP's rejection may decide, from its HTTP response to the secrets and operations of a migration. */
import { afterEach, describe, expect, it } from 'vitest';
import { addSecrets, loadRequestSecrets } from '../../../src/engine/secrets/request-secrets.ts';
import {
  deriveTakeoverPrompts,
  fetchTakeoverRequirements,
} from '../../../src/engine/takeover/required-inputs.ts';
import type { OcpClient } from '../../../src/ports/ocp-client.ts';
import {
  createEngineHarness,
  type EngineHarness,
  GRACE,
  summarizeState,
} from '../../support/engine-harness.ts';
import { alterResponse, type InjectedFault } from '../../support/fault-injector.ts';
import { stallOnFailedTakeover, stallOnRejectedTakeover } from '../../support/scenarios.ts';
import {
  captureOcpError,
  replyWithData,
  replyWithError,
  replyWithJson,
  type StubHandler,
  startStubOcpServer,
} from '../../support/stub-server.ts';

const PAYMENTS = 'payments:1001';
const ORDER = { address: '10.0.0.1', port: 2881, rootSysPassword: 'example-sys' };
const CREDENTIAL = { credentialId: 7, hostTypeId: 1 };
const CANNOT_CONNECT = replyWithError(
  500,
  'OBE11101',
  'Cannot connect; check the password, allowlist and network.',
);
const WRONG_PROXYRO = replyWithError(400, 'OBE11406', 'Bad proxyro account.');

let world: EngineHarness;
afterEach(() => world.close());

async function loadSecrets(id: string) {
  const { passwords, proxyro, hosts } = await loadRequestSecrets(world.engine().secretStore, id);
  return { passwords, proxyro, hosts };
}

/** Throws what the real client makes of this response. */
async function rejectWith(answer: StubHandler): Promise<InjectedFault> {
  const { ocp } = (await startStubOcpServer(answer)).createClient();
  return { kind: 'throws', error: await captureOcpError(ocp.precheckTakeover(ORDER)) };
}

/** Adds what the real client makes of a failed precheck to the simulator's result. */
async function objectWith(
  messages: readonly string[],
  servers: readonly object[] = [],
): Promise<InjectedFault> {
  const { ocp } = (
    await startStubOcpServer(replyWithData({ result: { valid: false, messages }, servers }))
  ).createClient();
  const { objections } = await ocp.precheckTakeover(ORDER);
  return alterResponse((check: object) => ({ ...check, valid: false, objections }));
}

function injectAfterMoveOut(fault: InjectedFault, times: number): void {
  world.beforeNextCall('ocp.moveOut', () => world.faults.inject('sh.precheckTakeover', fault, times));
}

describe('"cannot connect", which may or may not be a wrong password', () => {
  it('tries the next host', async () => {
    world = await createEngineHarness();
    const id = await world.submitApprovedMigration(['payments']);
    injectAfterMoveOut(await rejectWith(CANNOT_CONNECT), 1);
    expect(summarizeState(await world.run(id))).toBe('migrated');
  });

  it('keeps the password if no host works, and Retry accepts a new one or none', async () => {
    world = await createEngineHarness();
    const id = await world.submitApprovedMigration(['payments']);
    injectAfterMoveOut(await rejectWith(CANNOT_CONNECT), 99);
    const request = await world.run(id);
    expect(summarizeState(request)).toBe('rejected');
    const secrets = await loadSecrets(id);
    expect(secrets.passwords).toEqual({ [PAYMENTS]: 'example-sys' });

    const moves = request.migrations[0]?.clusterSpecs ?? [];
    const takeover = await fetchTakeoverRequirements(world.sh.ocp, moves, {
      proxied: [],
      arePasswordsProvided: false,
    });
    expect(deriveTakeoverPrompts(takeover, secrets, true)).toMatchObject({
      isComplete: true,
      passwords: expect.arrayContaining([{ account: 'passwords', clusters: [PAYMENTS] }]),
    });
    world.faults.clear();
    await world.click(id, GRACE, 'retry');
    expect(summarizeState(await world.run(id))).toBe('migrated');
  });

  it('is still reported as a probably wrong password if the last host is down', async () => {
    world = await createEngineHarness();
    const id = await world.submitApprovedMigration(['payments']);
    world.faults.inject('sh.precheckTakeover', await rejectWith(CANNOT_CONNECT), 2);
    world.faults.inject(
      'sh.precheckTakeover',
      await rejectWith(replyWithError(500, 'OBE11102', 'No server is up.')),
    );
    const { migrations } = await world.run(id);
    expect(migrations[0]?.history.stall?.failure).toMatchObject({
      kind: 'wrong-password',
      certainty: 'probable',
    });
  });
});

describe('secrets after a rejection', () => {
  it.each([
    [
      'sudo needs a password',
      replyWithError(400, 'CRD08006', 'sudo: a password is required'),
      'wrong-ssh-credential',
    ],
    ['the connection fails', CANNOT_CONNECT, 'wrong-password'],
    [
      'only the text blames root',
      replyWithError(400, 0, 'The password of root@sys is wrong.'),
      'wrong-password',
    ],
    [
      'only the text blames SSH',
      replyWithError(400, 0, 'SSH login failed: wrong password.'),
      'wrong-ssh-credential',
    ],
  ])('are all kept when %s', async (_, answer, kind) => {
    world = await createEngineHarness();
    const id = await stallOnRejectedTakeover(world, { fault: await rejectWith(answer) });
    expect((await world.loadRequest(id)).migrations[0]?.history.stall?.failure?.kind).toBe(kind);
    expect(await loadSecrets(id)).toEqual({
      passwords: { [PAYMENTS]: 'example-sys' },
      hosts: { hz: CREDENTIAL, sh: CREDENTIAL },
    });
  });

  it("lose only the target's SSH credential when the target rejects it by code", async () => {
    world = await createEngineHarness();
    const fault = await rejectWith(replyWithError(400, 'CRD08003', 'No.'));
    for (const host of world.hz.state().hosts) await world.hz.setHostStatus(host.id, 'ONLINE');
    // The target does not know these hosts, so the credential is sent.
    const id = await stallOnRejectedTakeover(world, { name: 'logistics', fault });
    const { passwords = {}, hosts } = await loadSecrets(id);
    expect(Object.values(passwords)).toEqual(['example-sys']);
    expect(hosts).toEqual({ hz: CREDENTIAL, sh: { hostTypeId: 1 } });
  });

  it("keep the source's SSH credential when the target's is missing", async () => {
    world = await createEngineHarness();
    const id = await world.submitApprovedMigration(['logistics'], { hosts: { hz: CREDENTIAL } });
    const { migrations } = await world.run(id);
    expect(migrations[0]?.history.stall?.failure?.kind).toBe('wrong-ssh-credential');
    expect((await loadSecrets(id)).hosts).toEqual({ hz: CREDENTIAL });
  });

  it('lose a proxyro password that was rejected by code', async () => {
    world = await createEngineHarness();
    const id = await world.submitApprovedMigration(['payments'], { proxyro: { [PAYMENTS]: 'outdated' } });
    await world.run(id);
    const { passwords, proxyro } = await loadSecrets(id);
    expect([passwords, proxyro]).toEqual([{ [PAYMENTS]: 'example-sys' }, undefined]);
  });

  it('keep a password that was typed while the rejected one was being checked', async () => {
    world = await createEngineHarness();
    const id = await world.submitApprovedMigration(['payments'], { proxyro: { [PAYMENTS]: 'outdated' } });
    const typed = { proxyro: { [PAYMENTS]: 'example-sys' } };
    world.beforeNextCall('sh.precheckTakeover', () => addSecrets(world.engine().secretStore, id, typed));
    await world.run(id);
    expect(await loadSecrets(id)).toMatchObject(typed);
  });

  it("keep the stored password when the password command's is rejected", async () => {
    world = await createEngineHarness({ readPassword: async () => 'from the command' });
    const stored = { proxyro: { [PAYMENTS]: 'example-sys' } };
    const id = await world.submitApprovedMigration(['payments'], stored, { proxied: [PAYMENTS] });
    world.faults.inject('sh.precheckTakeover', await rejectWith(CANNOT_CONNECT), 3);
    world.faults.inject('sh.precheckTakeover', await rejectWith(WRONG_PROXYRO));
    const { migrations } = await world.run(id);
    expect(migrations[0]?.history.stall?.failure?.kind).toBe('wrong-proxyro-password');
    expect(await loadSecrets(id)).toMatchObject(stored);
  });

  it('are not reverted by a slow password command', async () => {
    const typed = { hosts: { hz: { credentialId: 17, hostTypeId: 1 } } };
    let id = '';
    const readPassword = async () => {
      await addSecrets(world.engine().secretStore, id, typed);
      return 'example-sys';
    };
    world = await createEngineHarness({ readPassword });
    id = await world.submitApprovedMigration(['payments'], { passwords: { [PAYMENTS]: 'outdated' } });
    world.faults.inject('sh.takeOver', await rejectWith(replyWithError(400, 0, 'A disk is full.')));
    expect(summarizeState(await world.run(id))).toBe('rejected');
    expect(await loadSecrets(id)).toMatchObject({ ...typed, passwords: { [PAYMENTS]: 'example-sys' } });
  });
});

describe('precheck objections', () => {
  const STILL_MANAGED = 'The cluster is managed by another OCP.';
  const subErrors = [{ message: 'A disk is full.' }];

  it.each([STILL_MANAGED, 'Cluster payments:1001 already exists in OCP cluster hz.'])(
    'are waived before the move-out, and not after it: %s',
    async (message) => {
      world = await createEngineHarness();
      const id = await world.submitApprovedMigration(['payments']);
      world.faults.inject('sh.precheckTakeover', await objectWith([message]), 99);
      expect(summarizeState(await world.run(id))).toBe('rejected');
      expect(world.listAcceptedOperations()).toEqual(['ocp.moveOut']);
    },
  );

  it.each<[string, () => Promise<InjectedFault>]>([
    ['in a second sentence', () => objectWith([`${STILL_MANAGED} A disk is full.`])],
    ['in the same sentence', () => objectWith(['The cluster is managed by another OCP and a disk is full.'])],
    ['about a host', () => objectWith(['Host 10.0.0.1 is managed by another OCP.'])],
    ['without a message', () => objectWith([STILL_MANAGED], [{ ip: '10.0.0.1', result: { valid: false } }])],
    [
      'beneath the code',
      () =>
        rejectWith(
          replyWithJson(400, {
            successful: false,
            error: { code: 'OBE11051', message: STILL_MANAGED, subErrors },
          }),
        ),
    ],
  ])('are not waived if OCP reports another problem %s', async (_, createFault) => {
    world = await createEngineHarness();
    const id = await world.submitApprovedMigration(['payments']);
    world.faults.inject('sh.precheckTakeover', await createFault(), 99);
    expect(summarizeState(await world.run(id))).toBe('blocked');
    expect(world.listAcceptedOperations()).toEqual([]);
  });

  it.each<[string, number, () => Promise<InjectedFault>]>([
    ['text', 0, () => objectWith([STILL_MANAGED])],
    ['code', 1, () => rejectWith(replyWithError(400, 'OBE11051', STILL_MANAGED))],
  ])(
    'by %s that the target still has the cluster let a rollback abort %i tasks',
    async (_, aborts, create) => {
      world = await createEngineHarness();
      const id = await stallOnFailedTakeover(world);
      world.faults.inject('ocp.precheckTakeover', await create(), 99);
      await world.click(id, GRACE, 'roll-back');
      await world.run(id);
      expect(world.countCalls('sh.abortTask')).toBe(aborts);
    },
  );
});

describe('a failed check of new hosts', () => {
  /** Fails that subtask with this log, which the real client reads. */
  async function failHostCheck(log: string) {
    const { fetchSubtaskFailure } = (await startStubOcpServer(replyWithData({ log }))).createClient().ocp;
    world = await createEngineHarness({ wrapOcp: (ocp): OcpClient => ({ ...ocp, fetchSubtaskFailure }) });
    const { migrations } = await world.loadRequest(await stallOnFailedTakeover(world));
    const [record] = world.engine().ocpRecords.list();
    return {
      failure: migrations[0]?.history.stall?.failure,
      clockCheckFailedFor: record?.clockCheckFailedFor,
    };
  }

  it("shows OCP's reason without passwords, and does not blame the clocks", async () => {
    const { failure, clockCheckFailedFor } = await failHostCheck('No space left on /home (example-sys)');
    expect(failure?.message).toContain('No space left on /home (***)');
    expect([failure?.kind, clockCheckFailedFor]).toEqual(['host-check-failed', undefined]);
  });

  it('warns the next cluster if the log names the clock check', async () => {
    const { failure, clockCheckFailedFor } = await failHostCheck('Execute clock diff failed');
    expect(failure).toMatchObject({ kind: 'clock-skew', message: expect.stringContaining('clock diff') });
    expect(clockCheckFailedFor).toMatch(/^logistics:/);
  });
});
