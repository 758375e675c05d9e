/**
 * The precheck of OCP sh right before it takes over `payments`, which is proxied and has three hosts, 10.0.0.1 to
 * 10.0.0.3. The hosts are tried in order until one passes or gets a definite objection. A stored password is deleted
 * only if OCP has definitely rejected it.
 */

import { isEqual, mapValues, omit, pickBy } from 'es-toolkit';
import { describe, expect, it, vi } from 'vitest';
import type { Failure } from '../../../../src/domain/failure/failure.ts';
import type { PrecheckResult } from '../../../../src/domain/observation/precheck.ts';
import type { RequestSecrets } from '../../../../src/domain/request/secrets.ts';
import { addSecrets, loadRequestSecrets } from '../../../../src/engine/secrets/request-secrets.ts';
import { precheckWithStoredSecrets, runPrecheck } from '../../../../src/engine/takeover/precheck.ts';
import { PreconditionError } from '../../../../src/ports/errors.ts';
import { OcpError } from '../../../../src/ports/ocp-client.ts';
import type { PasswordProvider } from '../../../../src/ports/runtime.ts';
import { createIdleEngine, failWith, OCP_TIMEOUT_ERROR } from '../../../support/app/idle-engine.ts';
import { ORDERS_CLUSTER, REPLICA_SPEC } from '../../../support/domain/clusters.ts';
import { buildRequest } from '../../../support/domain/request-builder.ts';
import { buildClusterSpec, LOYALTY, PAYMENTS } from '../../../support/domain/requests.ts';

const CLUSTER_SPEC = buildClusterSpec({ hostsToDelete: [...ORDERS_CLUSTER.hosts] });
const BEFORE_TAKEOVER = { kind: 'before-takeover' } as const;

const buildObjection = (objection: Failure) => ({ valid: false, objections: [objection], unknownHosts: [] });
const VALID: PrecheckResult = { valid: true, objections: [], unknownHosts: [], cluster: CLUSTER_SPEC };
const WRONG_PASSWORD = new OcpError(
  { kind: 'wrong-password', certainty: 'definite' },
  { outcome: 'rejected' },
);
const PROBABLY_WRONG_PASSWORD = buildObjection({ kind: 'wrong-password', certainty: 'probable' });
const RECORD_EXISTS = buildObjection({ kind: 'record-exists', certainty: 'definite' });
/** It names no cause, so it is reported only as `precheck-failed`. */
const UNRECOGNIZED_OBJECTION = buildObjection({});

const STORED_ROOT = { 'root@sys': { [PAYMENTS]: 'stored root' } };
const STORED_PROXYRO = { 'proxyro@sys': { [PAYMENTS]: 'stored proxyro' } };
const STORED_PASSWORDS = { ...STORED_ROOT, ...STORED_PROXYRO };
/** The passwords of another cluster, which the precheck must neither use nor change. */
const OTHER_PASSWORDS = {
  'root@sys': { [LOYALTY]: 'other root' },
  'proxyro@sys': { [LOYALTY]: 'other proxyro' },
};

/** A password command that knows only the root password, which is the same as the stored one. */
const readOnlyRoot: PasswordProvider = async (_ocp, _cluster, account) => {
  if (account !== 'root@sys') throw new PreconditionError('No such entry.');
  return 'stored root';
};

interface PrecheckSetup {
  /** What OCP returns or throws, call by call. It must be called exactly this often. */
  readonly responses: readonly (PrecheckResult | OcpError)[];
  /** Defaults to both passwords. */
  readonly stored?: RequestSecrets;
  readonly readPassword?: PasswordProvider;
}

/** Returns the precheck's `result` or the error that it has `thrown`, and the `secrets` of `payments` afterward. */
async function runPrecheckWith({ responses, stored = STORED_PASSWORDS, readPassword }: PrecheckSetup) {
  const { engine, request, secretStore, id, sh } = await createIdleEngine(
    buildRequest({ possiblyProxiedKeys: [PAYMENTS] }),
  );
  await addSecrets(secretStore, id, OTHER_PASSWORDS);
  await addSecrets(secretStore, id, stored);
  // This stale record of `payments` matters only to the objection `record-exists`.
  sh.listClusters = async () => [{ ...ORDERS_CLUSTER, ...CLUSTER_SPEC, status: 'MOVED_OUT' }];
  const precheckTakeover = vi.spyOn(sh, 'precheckTakeover');
  for (const response of responses) {
    if (response instanceof OcpError) precheckTakeover.mockRejectedValueOnce(response);
    else precheckTakeover.mockResolvedValueOnce(response);
  }

  const context = { engine: { ...engine, readPassword }, request };
  const outcome = await precheckWithStoredSecrets(context, sh, CLUSTER_SPEC, BEFORE_TAKEOVER).then(
    (result) => ({ result, thrown: undefined }),
    (thrown: unknown) => ({ result: undefined, thrown }),
  );

  expect(precheckTakeover).toHaveBeenCalledTimes(responses.length);
  const secrets = await loadRequestSecrets(secretStore, id);
  expect(secrets).toMatchObject(OTHER_PASSWORDS);

  const ownSecrets = mapValues(secrets, (passwords) => omit(Object(passwords), [LOYALTY]));
  return { ...outcome, secrets: pickBy(ownSecrets, (passwords) => !isEqual(passwords, {})) };
}

describe('trying one host after another', () => {
  it('returns the parameters of the third host if only that one passes', async () => {
    const { result, secrets } = await runPrecheckWith({
      responses: [PROBABLY_WRONG_PASSWORD, OCP_TIMEOUT_ERROR, VALID],
    });

    expect(result).toMatchObject({
      kind: 'passed',
      params: {
        address: '10.0.0.3',
        // This is the SQL port of every example host.
        port: 2881,
        rootSysPassword: 'stored root',
        proxyroPassword: 'stored proxyro',
      },
    });
    expect(secrets).toEqual(STORED_PASSWORDS);
  });

  it('reports a probably wrong password although the last host times out, but does not delete it', async () => {
    const { result, secrets } = await runPrecheckWith({
      responses: [UNRECOGNIZED_OBJECTION, PROBABLY_WRONG_PASSWORD, OCP_TIMEOUT_ERROR],
    });

    expect(result).toMatchObject({ failure: { kind: 'wrong-password', ocp: 'sh' } });
    expect(secrets).toEqual(STORED_PASSWORDS);
  });

  it('reports the first of two probable causes', async () => {
    const probableIdcMismatch = buildObjection({ kind: 'idc-mismatch', certainty: 'probable' });

    const { result, secrets } = await runPrecheckWith({
      responses: [PROBABLY_WRONG_PASSWORD, probableIdcMismatch, UNRECOGNIZED_OBJECTION],
    });

    expect(result).toMatchObject({ failure: { kind: 'wrong-password' } });
    expect(secrets).toEqual(STORED_PASSWORDS);
  });

  it("reports the last host's objection if there is no probable cause", async () => {
    const { result, secrets } = await runPrecheckWith({
      responses: [OCP_TIMEOUT_ERROR, OCP_TIMEOUT_ERROR, UNRECOGNIZED_OBJECTION],
    });

    expect(result).toMatchObject({ failure: { cause: { code: 'precheck-failed' } } });
    expect(secrets).toEqual(STORED_PASSWORDS);
  });

  it("throws the last host's timeout if there is no probable cause", async () => {
    const { thrown, secrets } = await runPrecheckWith({
      responses: [UNRECOGNIZED_OBJECTION, UNRECOGNIZED_OBJECTION, OCP_TIMEOUT_ERROR],
    });

    expect(thrown).toBe(OCP_TIMEOUT_ERROR);
    expect(secrets).toEqual(STORED_PASSWORDS);
  });

  it('stops at a definite objection, and blames a stale record if OCP lists the cluster as moved out', async () => {
    const { result, secrets } = await runPrecheckWith({
      responses: [PROBABLY_WRONG_PASSWORD, RECORD_EXISTS],
    });

    expect(result).toMatchObject({ kind: 'failed', failure: { cause: { code: 'stale-record' } } });
    expect(secrets).toEqual(STORED_PASSWORDS);
  });

  it('fails although OCP has no objection if it must add a host, and no SSH credential is stored', async () => {
    const { result } = await runPrecheckWith({ responses: [{ ...VALID, unknownHosts: ['10.0.0.2'] }] });

    expect(result).toMatchObject({
      kind: 'failed',
      failure: { cause: { code: 'ssh-credential-missing', hosts: ['10.0.0.2'] } },
    });
  });

  it('throws at once if a call is not even sent, because another host would not help', async () => {
    const notSent = new OcpError({}, { outcome: 'not-sent', retryAfterMs: 1 });

    const { thrown, secrets } = await runPrecheckWith({ responses: [PROBABLY_WRONG_PASSWORD, notSent] });

    expect(thrown).toBe(notSent);
    expect(secrets).toEqual(STORED_PASSWORDS);
  });
});

// OCP may stop at its first objection, so any that Moveout tolerates can hide others.
describe("a standby's precheck before it moves out with its primary", () => {
  it.each<{ title: string; response: PrecheckResult; isComplete: boolean }>([
    {
      title: 'is complete if OCP has no objection',
      response: { ...VALID, cluster: REPLICA_SPEC },
      isComplete: true,
    },
    {
      title: 'is incomplete if OCP objects only that the source still manages it',
      response: buildObjection({ kind: 'still-managed' }),
      isComplete: false,
    },
    {
      title: 'is incomplete if OCP objects only that the primary must come first',
      response: buildObjection({ kind: 'primary-first' }),
      isComplete: false,
    },
  ])('passes, and $title', async ({ response, isComplete }) => {
    const { sh } = await createIdleEngine();
    sh.precheckTakeover = async () => response;

    const result = await runPrecheck(sh, REPLICA_SPEC, {}, { kind: 'before-move-out', clusterCount: 2 });

    expect(result).toMatchObject({ kind: 'passed', isComplete });
  });
});

describe('the password command', () => {
  const readPassword: PasswordProvider = async (ocp, _cluster, account) => `${account} from ${ocp}`;
  /** What `readPassword` returns when it is asked about the source. */
  const PROVIDED_PASSWORDS = {
    'root@sys': { [PAYMENTS]: 'root@sys from hz' },
    'proxyro@sys': { [PAYMENTS]: 'proxyro@sys from hz' },
  };
  const readFromSealedVault = failWith(new PreconditionError({ code: 'sealed' }));

  it('replaces the stored passwords if OCP rejects those and accepts its own', async () => {
    const { result, secrets } = await runPrecheckWith({ responses: [WRONG_PASSWORD, VALID], readPassword });

    expect(result).toMatchObject({ params: { rootSysPassword: 'root@sys from hz' } });
    expect(secrets).toEqual(PROVIDED_PASSWORDS);
  });

  it.each([
    { situation: 'none is stored', stored: {} },
    { situation: 'only the root password is stored', stored: STORED_ROOT },
  ])('supplies both passwords before OCP is asked if $situation', async ({ stored }) => {
    const { result, secrets } = await runPrecheckWith({ responses: [VALID], stored, readPassword });

    expect(result).toMatchObject({
      params: {
        rootSysPassword: 'root@sys from hz',
        proxyroPassword: 'proxyro@sys from hz',
      },
    });
    expect(secrets).toEqual(PROVIDED_PASSWORDS);
  });

  it('causes no second precheck if it returns the passwords that have just failed on all three hosts', async () => {
    const { result } = await runPrecheckWith({
      responses: [PROBABLY_WRONG_PASSWORD, PROBABLY_WRONG_PASSWORD, PROBABLY_WRONG_PASSWORD],
      stored: PROVIDED_PASSWORDS,
      readPassword,
    });

    expect(result).toMatchObject({ failure: { kind: 'wrong-password' } });
  });

  it.each([
    { kind: 'wrong-password', stored: { ...PROVIDED_PASSWORDS, ...STORED_PROXYRO } },
    { kind: 'wrong-proxyro-password', stored: { ...PROVIDED_PASSWORDS, ...STORED_ROOT } },
  ] as const)(
    "causes no second precheck after a definite $kind if only the other account's password is new",
    async ({ kind, stored }) => {
      const responses = [buildObjection({ kind, certainty: 'definite' })];

      const { result } = await runPrecheckWith({ responses, stored, readPassword });

      expect(result).toMatchObject({ failure: { kind } });
    },
  );

  it('has its new proxyro password tried if Moveout only guesses that the root password is the wrong one', async () => {
    const { secrets } = await runPrecheckWith({
      responses: [PROBABLY_WRONG_PASSWORD, PROBABLY_WRONG_PASSWORD, PROBABLY_WRONG_PASSWORD, VALID],
      stored: { ...PROVIDED_PASSWORDS, ...STORED_PROXYRO },
      readPassword,
    });

    expect(secrets).toEqual(PROVIDED_PASSWORDS);
  });

  it('need not know a proxyro password that is stored', async () => {
    const { result, secrets } = await runPrecheckWith({
      responses: [VALID],
      stored: STORED_PROXYRO,
      readPassword: readOnlyRoot,
    });

    // The command has supplied the root password, which is then stored next to the other.
    expect(result).toMatchObject({ params: { proxyroPassword: 'stored proxyro' } });
    expect(secrets).toEqual(STORED_PASSWORDS);
  });

  it('replaces nothing if OCP rejects its password too, and that rejection is reported', async () => {
    // The stored password is only probably wrong after all three hosts, so it stays. The fourth call has the command's.
    const toStoredPasswords = [PROBABLY_WRONG_PASSWORD, UNRECOGNIZED_OBJECTION, UNRECOGNIZED_OBJECTION];

    const { result, secrets } = await runPrecheckWith({
      responses: [...toStoredPasswords, WRONG_PASSWORD],
      readPassword,
    });

    expect(result).toMatchObject({ failure: { kind: 'wrong-password', certainty: 'definite' } });
    expect(secrets).toEqual(STORED_PASSWORDS);
  });

  it.each(['wrong-ssh-credential', 'record-exists'] as const)(
    'causes no second precheck after the objection %s, which no password can fix',
    async (kind) => {
      const responses = [buildObjection({ kind, certainty: 'definite' })];

      const { result, secrets } = await runPrecheckWith({ responses, readPassword });

      expect(result).toMatchObject({ failure: { kind } });
      expect(secrets).toEqual(STORED_PASSWORDS);
    },
  );

  it("does not hide OCP's rejection by failing, and the rejected root password is still deleted", async () => {
    const { result, secrets } = await runPrecheckWith({
      responses: [WRONG_PASSWORD],
      readPassword: readFromSealedVault,
    });

    expect(result).toMatchObject({ failure: { kind: 'wrong-password', certainty: 'definite' } });
    expect(secrets).toEqual(STORED_PROXYRO);
  });

  it('has its failure reported if no password is stored, and OCP is not asked', async () => {
    const { result, secrets } = await runPrecheckWith({
      responses: [],
      stored: {},
      readPassword: readFromSealedVault,
    });

    // A missing root password counts as a wrong one. The code is the command's.
    expect(result).toMatchObject({ kind: 'failed', failure: { kind: 'wrong-password', code: 'sealed' } });
    expect(secrets).toEqual({});
  });
});

describe('a request in which only another cluster is proxied', () => {
  const buildLoyaltyProxyro = (password: string) => ({ 'proxyro@sys': { [LOYALTY]: password } });

  it("neither needs a proxyro password nor sends the other cluster's", async () => {
    const { engine, request, secretStore, id, sh } = await createIdleEngine(
      buildRequest({ possiblyProxiedKeys: [LOYALTY] }),
    );
    await addSecrets(secretStore, id, { ...STORED_ROOT, ...buildLoyaltyProxyro('stored') });
    sh.precheckTakeover = async () => VALID;

    const result = await precheckWithStoredSecrets({ engine, request }, sh, CLUSTER_SPEC, BEFORE_TAKEOVER);

    expect(result).toMatchObject({ params: { rootSysPassword: 'stored root', proxyroPassword: undefined } });
  });

  it("stores the command's root password without undoing a concurrent change to the other cluster's", async () => {
    const { engine, request, secretStore, id, sh } = await createIdleEngine(
      buildRequest({ possiblyProxiedKeys: [LOYALTY] }),
    );
    await addSecrets(secretStore, id, buildLoyaltyProxyro('old'));
    sh.precheckTakeover = async () => {
      await addSecrets(secretStore, id, buildLoyaltyProxyro('new'));
      return VALID;
    };

    const context = { engine: { ...engine, readPassword: readOnlyRoot }, request };
    const result = await precheckWithStoredSecrets(context, sh, CLUSTER_SPEC, BEFORE_TAKEOVER);

    expect(result).toHaveProperty('params.proxyroPassword', undefined);
    expect(await loadRequestSecrets(secretStore, id)).toEqual({
      ...STORED_ROOT,
      ...buildLoyaltyProxyro('new'),
    });
  });
});
