/** How an OCP's rejection, starting from its HTTP response, affects a migration's secrets and operations. */
import { afterEach, assert, describe, expect, it } from 'vitest';
import { prepareAction } from '../../../src/engine/request/action-handler.ts';
import { addSecrets, loadRequestSecrets } from '../../../src/engine/secrets/request-secrets.ts';
import { fetchRecoveryPrompts } from '../../../src/engine/takeover/required-inputs.ts';
import type { OcpClient } from '../../../src/ports/ocp-client.ts';
import { renderTakeoverFields } from '../../../src/slack/form/fields/takeover.ts';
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
const TAKEOVER_PARAMS = { address: '10.0.0.1', port: 2881, rootSysPassword: 'example-sys' };
const CREDENTIAL = { credentialId: 7, hostTypeId: 1 };
const CANNOT_CONNECT = replyWithError(
  500,
  'OBE11101',
  'Cannot connect; check the password, allowlist and network.',
);
const WRONG_PROXYRO = replyWithError(400, 'OBE11406', 'Bad proxyro account.');

let harness: EngineHarness;
afterEach(() => harness.close());

async function loadSecrets(id: string) {
  const secrets = await loadRequestSecrets(harness.engine().secretStore, id);
  return { 'root@sys': secrets['root@sys'], 'proxyro@sys': secrets['proxyro@sys'], hosts: secrets.hosts };
}

/** Creates a fault that throws the error which the real client produces for this response. */
async function createRejection(handler: StubHandler): Promise<InjectedFault> {
  const { ocp } = (await startStubOcpServer(handler)).createClient();
  return { kind: 'throws', error: await captureOcpError(ocp.precheckTakeover(TAKEOVER_PARAMS)) };
}

/** Creates a fault that fails a precheck with the objections which the real client parses from this response. */
async function createObjections(
  messages: readonly string[],
  servers: readonly object[] = [],
): Promise<InjectedFault> {
  const { ocp } = (
    await startStubOcpServer(replyWithData({ result: { valid: false, messages }, servers }))
  ).createClient();
  const { objections } = await ocp.precheckTakeover(TAKEOVER_PARAMS);
  return alterResponse((check: object) => ({ ...check, valid: false, objections }));
}

function injectAfterMoveOut(fault: InjectedFault, times: number): void {
  harness.beforeNextCall('ocp.moveOut', () => harness.faults.inject('sh.precheckTakeover', fault, times));
}

describe('"cannot connect", which may or may not be a wrong password', () => {
  it('tries the next host', async () => {
    harness = await createEngineHarness();
    const id = await harness.submitApprovedMigration(['payments']);
    injectAfterMoveOut(await createRejection(CANNOT_CONNECT), 1);
    expect(summarizeState(await harness.run(id))).toBe('migrated');
  });

  it('keeps the password if no host works, and Retry accepts a new one or none', async () => {
    harness = await createEngineHarness();
    const id = await harness.submitApprovedMigration(['payments']);
    injectAfterMoveOut(await createRejection(CANNOT_CONNECT), 99);
    const request = await harness.run(id);
    expect(summarizeState(request)).toBe('rejected');
    const secrets = await loadSecrets(id);
    expect(secrets['root@sys']).toEqual({ [PAYMENTS]: 'example-sys' });

    const clusterSpecs = request.migrations[0]?.clusterSpecs ?? [];
    const { passwords } = await fetchRecoveryPrompts(harness.engine(), request, harness.sh.ocp, clusterSpecs);
    expect(passwords).toContainEqual({ account: 'root@sys', clusters: [PAYMENTS], isRequired: false });
    harness.faults.clear();
    await harness.click(id, GRACE, 'retry');
    expect(summarizeState(await harness.run(id))).toBe('migrated');
  });

  it('is still reported as a probably wrong password if the last host is down', async () => {
    harness = await createEngineHarness();
    const id = await harness.submitApprovedMigration(['payments']);
    harness.faults.inject('sh.precheckTakeover', await createRejection(CANNOT_CONNECT), 2);
    harness.faults.inject(
      'sh.precheckTakeover',
      await createRejection(replyWithError(500, 'OBE11102', 'No server is up.')),
    );
    const { migrations } = await harness.run(id);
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
  ])('are all kept when %s', async (_, handler, kind) => {
    harness = await createEngineHarness();
    const id = await stallOnRejectedTakeover(harness, { fault: await createRejection(handler) });
    expect((await harness.loadRequest(id)).migrations[0]?.history.stall?.failure?.kind).toBe(kind);
    expect(await loadSecrets(id)).toEqual({
      'root@sys': { [PAYMENTS]: 'example-sys' },
      'proxyro@sys': { [PAYMENTS]: 'example-sys' },
      hosts: { hz: CREDENTIAL, sh: CREDENTIAL },
    });
  });

  it("lose only the target's SSH credential when the target rejects it by code", async () => {
    harness = await createEngineHarness();
    const fault = await createRejection(replyWithError(400, 'CRD08003', 'No.'));
    for (const host of harness.hz.state().hosts) await harness.hz.setHostStatus(host.id, 'ONLINE');
    // The target does not know these hosts, so the credential is sent.
    const id = await stallOnRejectedTakeover(harness, { name: 'logistics', fault });
    const { 'root@sys': passwords = {}, hosts } = await loadSecrets(id);
    expect(Object.values(passwords)).toEqual(['example-sys']);
    expect(hosts).toEqual({ hz: CREDENTIAL, sh: { hostTypeId: 1 } });
  });

  it("keep the source's SSH credential when the target's is missing", async () => {
    harness = await createEngineHarness();
    const id = await harness.submitApprovedMigration(['logistics'], { hosts: { hz: CREDENTIAL } });
    const { migrations } = await harness.run(id);
    expect(migrations[0]?.history.stall?.failure?.kind).toBe('wrong-ssh-credential');
    expect((await loadSecrets(id)).hosts).toEqual({ hz: CREDENTIAL });
  });

  it('lose a proxyro password that was rejected by code', async () => {
    harness = await createEngineHarness();
    const id = await harness.submitApprovedMigration(['payments'], {
      'proxyro@sys': { [PAYMENTS]: 'outdated' },
    });
    await harness.run(id);
    const { 'root@sys': passwords, 'proxyro@sys': proxyro } = await loadSecrets(id);
    expect([passwords, proxyro]).toEqual([{ [PAYMENTS]: 'example-sys' }, undefined]);
  });

  it('keep a password that was typed while the rejected one was being checked', async () => {
    harness = await createEngineHarness();
    const id = await harness.submitApprovedMigration(['payments'], {
      'proxyro@sys': { [PAYMENTS]: 'outdated' },
    });
    const entered = { 'proxyro@sys': { [PAYMENTS]: 'example-sys' } };
    harness.beforeNextCall('sh.precheckTakeover', () =>
      addSecrets(harness.engine().secretStore, id, entered),
    );
    await harness.run(id);
    expect(await loadSecrets(id)).toMatchObject(entered);
  });

  it("keep the stored password when the password command's is rejected", async () => {
    harness = await createEngineHarness({ readPassword: async () => 'from the command' });
    const stored = { 'proxyro@sys': { [PAYMENTS]: 'example-sys' } };
    const id = await harness.submitApprovedMigration(['payments'], stored, { proxied: [PAYMENTS] });
    harness.faults.inject('sh.precheckTakeover', await createRejection(CANNOT_CONNECT), 3);
    harness.faults.inject('sh.precheckTakeover', await createRejection(WRONG_PROXYRO));
    const { migrations } = await harness.run(id);
    expect(migrations[0]?.history.stall?.failure?.kind).toBe('wrong-proxyro-password');
    expect(await loadSecrets(id)).toMatchObject(stored);
  });

  it('are not reverted by a slow password command', async () => {
    const entered = { hosts: { hz: { credentialId: 17, hostTypeId: 1 } } };
    let id = '';
    const readPassword = async () => {
      await addSecrets(harness.engine().secretStore, id, entered);
      return 'example-sys';
    };
    harness = await createEngineHarness({ readPassword });
    id = await harness.submitApprovedMigration(['payments'], { 'root@sys': { [PAYMENTS]: 'outdated' } });
    harness.faults.inject('sh.takeOver', await createRejection(replyWithError(400, 0, 'A disk is full.')));
    expect(summarizeState(await harness.run(id))).toBe('rejected');
    expect(await loadSecrets(id)).toMatchObject({ ...entered, 'root@sys': { [PAYMENTS]: 'example-sys' } });
  });
});

describe('precheck objections', () => {
  const STILL_MANAGED = 'The cluster is managed by another OCP.';
  const subErrors = [{ message: 'A disk is full.' }];

  it.each([STILL_MANAGED, 'Cluster payments:1001 already exists in OCP cluster hz.'])(
    'are waived before the move-out, and not after it: %s',
    async (message) => {
      harness = await createEngineHarness();
      const id = await harness.submitApprovedMigration(['payments']);
      harness.faults.inject('sh.precheckTakeover', await createObjections([message]), 99);
      expect(summarizeState(await harness.run(id))).toBe('rejected');
      expect(harness.listAcceptedOperations()).toEqual(['ocp.moveOut']);
    },
  );

  it.each<[string, () => Promise<InjectedFault>]>([
    ['in a second sentence', () => createObjections([`${STILL_MANAGED} A disk is full.`])],
    [
      'in the same sentence',
      () => createObjections(['The cluster is managed by another OCP and a disk is full.']),
    ],
    ['about a host', () => createObjections(['Host 10.0.0.1 is managed by another OCP.'])],
    [
      'without a message',
      () => createObjections([STILL_MANAGED], [{ ip: '10.0.0.1', result: { valid: false } }]),
    ],
    [
      'in a nested error',
      () =>
        createRejection(
          replyWithJson(400, {
            successful: false,
            error: { code: 'OBE11051', message: STILL_MANAGED, subErrors },
          }),
        ),
    ],
  ])('are not waived if OCP reports another problem %s', async (_, createFault) => {
    harness = await createEngineHarness();
    const id = await harness.submitApprovedMigration(['payments']);
    harness.faults.inject('sh.precheckTakeover', await createFault(), 99);
    expect(summarizeState(await harness.run(id))).toBe('blocked');
    expect(harness.listAcceptedOperations()).toEqual([]);
  });

  it.each<[string, number, () => Promise<InjectedFault>]>([
    ['text', 0, () => createObjections([STILL_MANAGED])],
    ['code', 1, () => createRejection(replyWithError(400, 'OBE11051', STILL_MANAGED))],
  ])(
    'that report by %s that the target still has the cluster make a rollback abort %i tasks',
    async (_, aborts, createFault) => {
      harness = await createEngineHarness();
      const id = await stallOnFailedTakeover(harness);
      harness.faults.inject('ocp.precheckTakeover', await createFault(), 99);
      await harness.click(id, GRACE, 'roll-back');
      await harness.run(id);
      expect(harness.countCalls('sh.abortTask')).toBe(aborts);
    },
  );
});

describe('a failed check of new hosts', () => {
  /** Fails the host check subtask with this log, which the real client parses. */
  async function failHostCheck(log: string) {
    const { fetchSubtaskFailure } = (await startStubOcpServer(replyWithData({ log }))).createClient().ocp;
    harness = await createEngineHarness({ wrapOcp: (ocp): OcpClient => ({ ...ocp, fetchSubtaskFailure }) });
    const { migrations } = await harness.loadRequest(await stallOnFailedTakeover(harness));
    const [record] = harness.engine().ocpRecords.list();
    return {
      failure: migrations[0]?.history.stall?.failure,
      clockCheckFailedFor: record?.clockCheckFailedFor,
    };
  }

  it("shows OCP's reason without passwords, and does not blame the clocks", async () => {
    const { failure, clockCheckFailedFor } = await failHostCheck('No space left on /home (example-sys)');
    expect(failure?.detail).toContain('No space left on /home (***)');
    expect([failure?.kind, clockCheckFailedFor]).toEqual(['host-check-failed', undefined]);
  });

  it('warns the next cluster if the log names the clock check', async () => {
    const { failure, clockCheckFailedFor } = await failHostCheck('Execute clock diff failed');
    expect(failure).toMatchObject({ kind: 'clock-skew', detail: expect.stringContaining('clock diff') });
    expect(clockCheckFailedFor).toMatch(/^logistics:/);
  });
});

it.each(['CRD08003', 'CRD08006'])(
  "marks a rollback's SSH credential in the next dialog after %s, and does not preselect it",
  async (code) => {
    harness = await createEngineHarness();
    const id = await stallOnRejectedTakeover(harness);
    await harness.hz.updateState((state) => ({
      ...state,
      hosts: state.hosts.filter(({ name }) => !name.startsWith('payments')),
    }));
    harness.faults.inject('ocp.takeOver', await createRejection(replyWithError(400, code, 'No.')), 900);
    await harness.click(id, GRACE, 'roll-back');
    const preparation = await prepareAction(harness.engine(), await harness.run(id), GRACE, 'retry');
    assert('prompts' in preparation, JSON.stringify(preparation));
    const field = renderTakeoverFields(preparation.prompts, true).find(
      ({ block_id }) => block_id === 'credential',
    );
    expect(JSON.stringify(field)).toMatch(
      new RegExp(`"Rejected: [^}]*},"value":"${CREDENTIAL.credentialId}"`),
    );
    expect(field).not.toHaveProperty('element.initial_option');
  },
);
