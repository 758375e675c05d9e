import { expect, it } from 'vitest';
import type { Failure } from '../../../../src/domain/failure/failure.ts';
import type { PrecheckResult } from '../../../../src/domain/observation/precheck.ts';
import type { RequestSecrets } from '../../../../src/domain/request/secrets.ts';
import { addSecrets, loadRequestSecrets } from '../../../../src/engine/secrets/request-secrets.ts';
import { precheckWithStoredSecrets } from '../../../../src/engine/takeover/precheck.ts';
import { PreconditionError } from '../../../../src/ports/errors.ts';
import { OcpError } from '../../../../src/ports/ocp-client.ts';
import type { PasswordProvider } from '../../../../src/ports/runtime.ts';
import { createIdleEngine, failWith, LOYALTY, NO_RESPONSE } from '../../../support/app/idle-engine.ts';
import { ORDERS_CLUSTER } from '../../../support/domain/clusters.ts';
import { buildClusterSpec, PAYMENTS } from '../../../support/domain/requests.ts';

const cluster = buildClusterSpec({ hostsToDelete: [...ORDERS_CLUSTER.hosts] });
const object = (objection: Failure) => ({ valid: false, objections: [objection], unknownHosts: [] });
const VALID = { ...object({}), valid: true, cluster };
const RESPONSES: Record<string, PrecheckResult | Error> = {
  valid: VALID,
  wrong: new OcpError({ kind: 'wrong-password', certainty: 'definite' }, { outcome: 'rejected' }),
  guess: object({ kind: 'wrong-password', certainty: 'probable' }),
  idc: object({ kind: 'idc-mismatch', certainty: 'probable' }),
  ssh: object({ kind: 'wrong-ssh-credential', certainty: 'definite' }),
  exists: object({ kind: 'record-exists', certainty: 'definite' }),
  odd: object({}),
  silent: NO_RESPONSE,
  unsent: new OcpError({}, { outcome: 'not-sent', retryAfterMs: 1 }),
};
const provide: PasswordProvider = async (ocp, _, account) => `${account} of ${ocp}`;
const sealed = failWith(new PreconditionError({ code: 'sealed' }));
const provideRoot: PasswordProvider = async (_ocp, _cluster, account) =>
  account === 'root@sys' ? 'typed' : sealed();
const TYPED = { 'root@sys': { [PAYMENTS]: 'typed' } };
const BOTH = { ...TYPED, 'proxyro@sys': { [PAYMENTS]: 'typed too' } };
const PROVIDED = {
  'root@sys': { [PAYMENTS]: 'root@sys of hz' },
  'proxyro@sys': { [PAYMENTS]: 'proxyro@sys of hz' },
};
const WITHOUT_ROOT = { 'proxyro@sys': BOTH['proxyro@sys'] };

/** Prechecks a proxied cluster with three hosts. OCP must be asked once for each of the named responses. */
async function precheck(responses: string, stored: RequestSecrets, readPassword?: PasswordProvider) {
  const { engine, request, secretStore, id, sh } = await createIdleEngine([], { proxied: [PAYMENTS] });
  const unused = responses.split(' ');
  sh.listClusters = async () => [{ ...ORDERS_CLUSTER, ...cluster, status: 'MOVED_OUT' }];
  sh.precheckTakeover = async () => {
    const response = RESPONSES[unused.shift() ?? ''] ?? new Error('One call too many.');
    if (response instanceof Error) throw response;
    return response;
  };
  await addSecrets(secretStore, id, stored);
  const result = await precheckWithStoredSecrets(
    { engine: { ...engine, readPassword }, request },
    sh,
    cluster,
    { kind: 'before-takeover' },
  ).catch(({ outcome }) => ({ failure: { outcome } }));
  expect(unused.join()).toBe('');
  return {
    result: 'failure' in result ? result.failure : result,
    secrets: await loadRequestSecrets(secretStore, id),
  };
}

it.each([
  [
    'guess silent valid',
    { address: '10.0.0.3', port: 2881, rootSysPassword: 'typed', proxyroPassword: 'typed too' },
  ],
  ['odd guess silent', { kind: 'wrong-password', ocp: 'sh' }],
  ['guess idc odd', { kind: 'wrong-password' }],
  ['silent silent odd', { cause: { code: 'precheck-failed' } }],
  ['guess exists', { cause: { code: 'stale-record' } }],
  ['odd odd silent', { outcome: 'unknown' }],
  ['guess unsent', { outcome: 'not-sent' }],
])('tries the hosts in turn, and keeps the passwords after the responses "%s"', async (responses, result) => {
  expect(await precheck(responses, BOTH)).toMatchObject({ result, secrets: BOTH });
});

it.each([
  [
    'replaces a wrong password',
    'wrong valid',
    BOTH,
    provide,
    { rootSysPassword: 'root@sys of hz' },
    PROVIDED,
  ],
  [
    'need not know a stored password',
    'valid',
    WITHOUT_ROOT,
    provideRoot,
    { proxyroPassword: 'typed too' },
    BOTH,
  ],
  ['supplies all passwords', 'valid', {}, provide, {}, PROVIDED],
  ['supplies the proxyro password', 'valid', TYPED, provide, {}, PROVIDED],
  [
    'replaces nothing if it is wrong too',
    'guess odd odd wrong',
    BOTH,
    provide,
    { certainty: 'definite' },
    BOTH,
  ],
  ['does not run for an SSH credential', 'ssh', BOTH, provide, { kind: 'wrong-ssh-credential' }, BOTH],
  ['does not run for another objection', 'exists', BOTH, provide, { kind: 'record-exists' }, BOTH],
  ['hides no rejection by failing', 'wrong', BOTH, sealed, { certainty: 'definite' }, WITHOUT_ROOT],
  ['explains a missing password', '', {}, sealed, { kind: 'wrong-password', code: 'sealed' }, {}],
])('the password command %s', async (_, responses, stored, readPassword, expected, remaining) => {
  const { result, secrets } = await precheck(responses, stored, readPassword);
  expect(result).toMatchObject(expected);
  expect(secrets).toEqual(remaining);
});

it("neither needs nor sends another cluster's proxyro password, and keeps a concurrent change to it", async () => {
  const { engine, request, secretStore, id, sh } = await createIdleEngine([], { proxied: [LOYALTY] });
  const store = (password: string) => addSecrets(secretStore, id, { 'proxyro@sys': { [LOYALTY]: password } });
  await store('old');
  sh.precheckTakeover = () => store('new').then(() => VALID);
  for (const readPassword of [provideRoot, undefined]) {
    expect(
      await precheckWithStoredSecrets({ engine: { ...engine, readPassword }, request }, sh, cluster, {
        kind: 'before-takeover',
      }),
    ).toHaveProperty('proxyroPassword', undefined);
    expect(await secretStore.get(id)).toContain('new');
  }
});
