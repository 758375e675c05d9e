/**
 * Checking entered passwords with the precheck of OCP sh. It accepts the root password `payments-root` for `payments`,
 * and `loyalty-root` for `loyalty`.
 */

import { describe, expect, it } from 'vitest';
import type { ClusterSpec } from '../../../../src/domain/cluster/cluster-spec.ts';
import type { ClusterWarning } from '../../../../src/domain/cluster/warning.ts';
import type { RequestSecrets } from '../../../../src/domain/request/secrets.ts';
import { addSecrets } from '../../../../src/engine/secrets/request-secrets.ts';
import { fetchRecoveryPrompts } from '../../../../src/engine/takeover/required-inputs.ts';
import { checkSecrets } from '../../../../src/engine/takeover/secret-check.ts';
import type { SecretCheck } from '../../../../src/ports/engine.ts';
import { PreconditionError } from '../../../../src/ports/errors.ts';
import type { PasswordProvider } from '../../../../src/ports/runtime.ts';
import { createIdleEngine } from '../../../support/app/idle-engine.ts';
import { buildExampleHost } from '../../../support/domain/clusters.ts';
import {
  buildClusterWithOwnHost,
  EXAMPLE_SPEC,
  LOYALTY,
  PAYMENTS,
} from '../../../support/domain/requests.ts';

const CORRECT_PASSWORDS = { [PAYMENTS]: 'payments-root', [LOYALTY]: 'loyalty-root' };

/** Builds a cluster whose name is also the address of its host, so that the precheck can tell which one is meant. */
const buildAddressedCluster = (id: number, name: string) => ({
  ...buildClusterWithOwnHost(id, name),
  hostsToDelete: [{ ...buildExampleHost(id), address: name }],
});
const PAYMENTS_SPEC = buildAddressedCluster(1, 'payments');
const LOYALTY_SPEC = buildAddressedCluster(2, 'loyalty');

/** A password command that knows the correct root passwords, and no proxyro password. */
const readPassword: PasswordProvider = async (_ocp, { name }, account) => {
  if (account === 'proxyro@sys') throw new PreconditionError('No such entry.');
  return `${name}-root`;
};

/**
 * Prepares a check of both clusters, by default with password inputs for both. The password command runs only if the
 * check gets the form's `spec`.
 */
async function prepareCheck({
  stored = {} as RequestSecrets,
  inputsFor = [PAYMENTS_SPEC, LOYALTY_SPEC],
} = {}) {
  const { engine, request, secretStore, id, sh } = await createIdleEngine();
  await addSecrets(secretStore, id, stored);
  sh.fetchHostOptions = async () => ({ known: [], types: [] });
  sh.listClusters = async () => [];
  sh.precheckTakeover = async ({ address: name, rootSysPassword }) => ({
    valid: rootSysPassword === `${name}-root`,
    objections: [{ kind: 'wrong-password' }],
    unknownHosts: [],
    cluster: name === 'payments' ? PAYMENTS_SPEC : LOYALTY_SPEC,
  });

  const prompts = await fetchRecoveryPrompts(engine, request, sh, inputsFor);
  const migrations = [[PAYMENTS_SPEC], [LOYALTY_SPEC]];
  const check = (input: Partial<SecretCheck>) =>
    checkSecrets(
      { ...engine, readPassword },
      { origin: { kind: 'action', requestId: id }, migrations, prompts, secrets: {}, ...input },
    );
  return { check, sh };
}

describe('entered passwords', () => {
  it('are accepted if they are correct, even if the stored ones are wrong', async () => {
    const { check } = await prepareCheck({ stored: { 'root@sys': { [PAYMENTS]: 'old', [LOYALTY]: 'old' } } });

    const result = await check({ secrets: { 'root@sys': CORRECT_PASSWORDS } });

    expect(result).toMatchObject({ hasGuess: false, wrongPasswords: [], rejections: [] });
  });

  it.each([
    { situation: 'one is wrong', password: 'wrong' },
    { situation: 'one fits only the other cluster', password: 'loyalty-root' },
  ])('count as a guess if $situation', async ({ password }) => {
    const { check } = await prepareCheck();

    const result = await check({ secrets: { 'root@sys': { ...CORRECT_PASSWORDS, [PAYMENTS]: password } } });

    expect(result).toMatchObject({
      hasGuess: true,
      wrongPasswords: [{ cluster: PAYMENTS, account: 'root@sys', isOmitted: false }],
      rejections: [],
    });
  });

  it('count as a guess if one is wrong and the other is omitted', async () => {
    const { check } = await prepareCheck();

    const result = await check({ secrets: { 'root@sys': { [LOYALTY]: 'wrong' } } });

    expect(result).toMatchObject({
      hasGuess: true,
      wrongPasswords: [
        { cluster: PAYMENTS, isOmitted: true },
        { cluster: LOYALTY, isOmitted: false },
      ],
    });
  });

  it('cause an ordinary rejection, and no guess, if the wrong one has no input in the dialog', async () => {
    const { check } = await prepareCheck({ inputsFor: [PAYMENTS_SPEC] });

    const result = await check({ secrets: { 'root@sys': { ...CORRECT_PASSWORDS, [LOYALTY]: 'wrong' } } });

    expect(result).toMatchObject({ hasGuess: false, wrongPasswords: [], rejections: [{ cluster: LOYALTY }] });
  });
});

describe('a stored password', () => {
  it('is no guess if it is wrong, because the user did not enter it', async () => {
    const { check } = await prepareCheck({ stored: { 'root@sys': { [PAYMENTS]: 'wrong' } } });

    const result = await check({ secrets: { 'root@sys': { [LOYALTY]: 'loyalty-root' } } });

    expect(result).toMatchObject({
      hasGuess: false,
      wrongPasswords: [{ cluster: PAYMENTS, account: 'root@sys', isOmitted: false }],
    });
  });

  it('never appears in the result, and neither does the stored key', async () => {
    const stored = { key: 'stored', 'root@sys': { [PAYMENTS]: 'stored', [LOYALTY]: 'stored' } };
    const { check } = await prepareCheck({ stored });

    const result = await check({ secrets: { 'root@sys': { [LOYALTY]: 'loyalty-root' } } });

    expect(JSON.stringify(result)).not.toContain('stored');
  });
});

describe('a password command that knows only the root passwords', () => {
  const spec = { ...EXAMPLE_SPEC, possiblyProxiedKeys: [LOYALTY] };
  const origin = { kind: 'form', spec } as const;

  it('supplies those, and gets only the proxied cluster rejected for lack of a proxyro password', async () => {
    const { check } = await prepareCheck();

    const result = await check({ origin });

    expect(result).toMatchObject({
      secrets: { 'root@sys': CORRECT_PASSWORDS },
      rejections: [{ cluster: LOYALTY }],
    });
  });

  it("gets the proxied cluster rejected if only the other cluster's proxyro password was entered", async () => {
    const { check } = await prepareCheck();

    const result = await check({ origin, secrets: { 'proxyro@sys': { [PAYMENTS]: 'entered' } } });

    expect(result.rejections).toMatchObject([{ cluster: LOYALTY }]);
  });

  it("is enough if the proxied cluster's proxyro password was entered", async () => {
    const { check } = await prepareCheck();

    const result = await check({ origin, secrets: { 'proxyro@sys': { [LOYALTY]: 'entered' } } });

    expect(result).toMatchObject({ wrongPasswords: [], rejections: [] });
  });

  it('is overridden by an entered password, even a wrong one', async () => {
    const { check } = await prepareCheck();

    const result = await check({ origin, secrets: { 'root@sys': { [PAYMENTS]: 'wrong' } } });

    expect(result.wrongPasswords).toMatchObject([
      { cluster: PAYMENTS, account: 'root@sys', isOmitted: false },
    ]);
  });
});

describe('a precheck that is incomplete, because the source still manages the cluster', () => {
  const origin = { kind: 'form', spec: EXAMPLE_SPEC } as const;
  const secrets = { 'proxyro@sys': { [PAYMENTS]: 'entered' } };

  async function checkPayments(cluster: Partial<ClusterSpec>, input: Partial<SecretCheck>) {
    const { check, sh } = await prepareCheck();
    sh.precheckTakeover = async () => ({
      valid: false,
      objections: [{ kind: 'still-managed' }],
      unknownHosts: [],
    });
    return check({ migrations: [[{ ...PAYMENTS_SPEC, ...cluster }]], ...input });
  }

  it('passes a running cluster with a warning', async () => {
    const result = await checkPayments({ status: 'RUNNING' }, { origin, secrets });

    expect(result).toMatchObject({
      migrations: [[{ warnings: [{ code: 'precheck-incomplete', ocp: 'sh' }] }]],
      wrongPasswords: [],
      rejections: [],
    });
  });

  it('rejects an unavailable cluster in the form', async () => {
    const { rejections } = await checkPayments({ status: 'UNAVAILABLE' }, { origin, secrets });

    expect(rejections).toMatchObject([
      { cluster: PAYMENTS, failure: { cause: { code: 'not-running', ocp: 'hz', status: 'UNAVAILABLE' } } },
    ]);
  });

  it('requires the proxyro password in the form', async () => {
    const { wrongPasswords } = await checkPayments({ obVersion: '4.0.0.0' }, { origin });

    expect(wrongPasswords).toMatchObject([{ cluster: PAYMENTS, account: 'proxyro@sys', isOmitted: true }]);
  });

  it('requires no proxyro password before OceanBase 4.0', async () => {
    const result = await checkPayments({ obVersion: '3.2.4.0' }, { origin });

    expect(result).toMatchObject({ wrongPasswords: [], rejections: [] });
  });

  it('requires neither a running cluster nor the proxyro password in a recovery action', async () => {
    const result = await checkPayments(
      { status: 'UNAVAILABLE' },
      { secrets: { 'root@sys': CORRECT_PASSWORDS } },
    );

    expect(result).toMatchObject({ wrongPasswords: [], rejections: [] });
  });
});

describe("the precheck's other findings", () => {
  it('add a conflict of service names to the warnings of only the cluster that has it', async () => {
    const { check, sh } = await prepareCheck();
    sh.precheckTakeover = async ({ address: name }) => ({
      valid: true,
      objections: [],
      unknownHosts: [],
      cluster: name === 'payments' ? PAYMENTS_SPEC : LOYALTY_SPEC,
      conflicts: name === 'payments' ? ['pay'] : [],
    });
    const earlier: ClusterWarning = { code: 'service-name-conflict', ocp: 'bj', serviceNames: ['cart'] };

    const { migrations } = await check({
      migrations: [[{ ...PAYMENTS_SPEC, warnings: [earlier] }], [LOYALTY_SPEC]],
    });

    const added = { code: 'service-name-conflict', ocp: 'sh', serviceNames: ['pay'] };
    expect(migrations).toEqual([[{ ...PAYMENTS_SPEC, warnings: [earlier, added] }], [LOYALTY_SPEC]]);
  });

  it('reject each standby that migrates alone if the target wants its primary first', async () => {
    const { check, sh } = await prepareCheck();
    sh.precheckTakeover = async () => ({
      valid: false,
      objections: [{ kind: 'primary-first' }],
      unknownHosts: [],
    });

    const { rejections } = await check({
      migrations: [[{ ...PAYMENTS_SPEC, type: 'STANDBY' }], [{ ...LOYALTY_SPEC, type: 'STANDBY' }]],
    });

    expect(rejections).toMatchObject([
      { cluster: PAYMENTS, failure: { kind: 'primary-first' } },
      { cluster: LOYALTY, failure: { kind: 'primary-first' } },
    ]);
  });
});
