import { expect, it, vi } from 'vitest';
import type { ProxySpec } from '../../../../src/domain/cluster/proxy.ts';
import type { RequestSecrets } from '../../../../src/domain/request/secrets.ts';
import { addSecrets } from '../../../../src/engine/secrets/request-secrets.ts';
import {
  fetchRecoveryPrompts,
  fetchTargetRequirements,
  hasSshCredential,
} from '../../../../src/engine/takeover/required-inputs.ts';
import { checkSecrets } from '../../../../src/engine/takeover/secret-check.ts';
import type { SecretCheck } from '../../../../src/ports/engine.ts';
import { PreconditionError } from '../../../../src/ports/errors.ts';
import type { PasswordProvider } from '../../../../src/ports/runtime.ts';
import { createIdleEngine, LOYALTY } from '../../../support/app/idle-engine.ts';
import { buildExampleHost, ORDERS_CLUSTER } from '../../../support/domain/clusters.ts';
import {
  buildClusterSpec,
  EXAMPLE_SPEC,
  inFirstMigration,
  PAYMENTS,
} from '../../../support/domain/requests.ts';

const warning = { code: 'service-name-conflict' as const, ocp: 'sh', serviceNames: ['pay'] };
const clusterSpecs = ['payments', 'loyalty'].map((name) =>
  buildClusterSpec({
    name,
    warnings: [warning],
    hostsToDelete: [],
    retainedHosts: [{ ...buildExampleHost(1), address: name }],
  }),
);
const root = (payments: string, loyalty = 'loyalty') => ({
  'root@sys': { [PAYMENTS]: payments, [LOYALTY]: loyalty },
});

/** A cluster's name is also its address and its password. The command has a proxyro password only for `orders`. */
const readPassword: PasswordProvider = async (_, { name }, account) => {
  if (account === 'proxyro@sys' && name !== 'orders') throw new PreconditionError('No such entry.');
  return name;
};

async function arrange(stored: RequestSecrets, ...args: Parameters<typeof createIdleEngine>) {
  const engine = await createIdleEngine(...args);
  const { sh } = engine;
  sh.fetchHostOptions = async () => ({ known: ['10.0.0.2'], types: [] });
  sh.listClusters = async () => [ORDERS_CLUSTER];
  sh.fetchBackupSupport = vi.fn();
  sh.precheckTakeover = async ({ address, rootSysPassword }) => ({
    valid: rootSysPassword === address,
    objections: [{ kind: 'wrong-password' }],
    unknownHosts: [],
    conflicts: ['pay'],
    cluster: { name: address, obClusterId: 1001 },
  });
  await addSecrets(engine.secretStore, engine.id, stored);
  return engine;
}

it('asks in the form for what the target and the password command lack', async () => {
  const engine = { ...(await arrange({})), readPassword: vi.fn(readPassword) };
  const others = [
    { name: 'linked', proxyClusters: ['odp'] },
    { name: 'direct' },
    { name: 'standby', type: 'STANDBY' },
  ];
  const clusters = [{}, ...others].map((changes) => ({ ...ORDERS_CLUSTER, ...changes }));
  const fetchRequirements = async () =>
    (await fetchTargetRequirements(engine, engine.sh, clusters)).takeoverRequirements;
  expect(await fetchRequirements()).toMatchObject({
    proxied: ['orders:1002', 'linked:1002'],
    unlinked: ['direct:1002'],
    newHosts: ['10.0.0.1', '10.0.0.3'],
    isOcpEmpty: true,
    passwords: [
      { clusters: [] },
      { clusters: ['linked:1002', 'direct:1002', 'standby:1002'], isRequired: false },
    ],
  });
  expect(engine.readPassword).toHaveBeenCalledWith('hz', ORDERS_CLUSTER, 'proxyro@sys', true);
  engine.sh.listClusters = async () => clusters.slice(2);
  expect(await fetchRequirements()).toHaveProperty('isOcpEmpty', false);
  expect(await hasSshCredential(engine.sh, 60_000)).toBeUndefined();
});

it.each([
  { state: 'is in no OCP', isInSource: false, proxied: ['orders:1002'] },
  { state: 'has no follow-up', isInSource: true, proxied: [] },
])("treats $proxied as proxied if another request's OBProxy $state", async ({ isInSource, proxied }) => {
  const proxy: ProxySpec = {
    name: 'odp',
    servers: [],
    serves: [PAYMENTS, 'orders:1002'],
    metadataClusters: [],
    requestedClusters: [PAYMENTS],
    sharedHostIds: [],
    order: 'proxy-first',
  };
  const engine = await arrange({}, [], { proxies: [proxy] });
  const proxyChecks = { odp: { isInSource, hasLeft: !isInSource, servers: [], clusters: [] } };
  vi.spyOn(engine.requestStore, 'listActive').mockResolvedValue([{ ...engine.request, proxyChecks }]);

  const { takeoverRequirements } = await fetchTargetRequirements(engine, engine.sh, [ORDERS_CLUSTER]);

  expect(takeoverRequirements.proxied).toEqual(proxied);
});

it('treats a cluster as proxied if a request from version 4 has an unwatched OBProxy for it', async () => {
  const engine = await arrange({}, [], { hasUnwatchedProxy: true, proxied: ['orders:1002'] });

  const { takeoverRequirements } = await fetchTargetRequirements(engine, engine.sh, [ORDERS_CLUSTER]);

  expect(takeoverRequirements).toMatchObject({ proxied: ['orders:1002'], unlinked: [] });
});

it.each([
  ['that one cluster lacks', 'hz', [LOYALTY], undefined, [`root@sys ${LOYALTY}`]],
  ['that an OBProxy needs', 'hz', [PAYMENTS], undefined, [`proxyro@sys ${PAYMENTS}`, `root@sys ${LOYALTY}`]],
  ['that this OCP has demanded', 'sh', [], undefined, [`proxyro@sys ${PAYMENTS}`, `root@sys ${LOYALTY}`]],
  ['only without a password command', 'sh', [], readPassword, []],
])('requires a password for a recovery %s', async (_, ocp, proxied, readPassword, required) => {
  const hosts = { hz: { credentialId: 1 }, sh: { credentialId: 2 } };
  const events = inFirstMigration({
    type: 'stalled',
    reason: 'blocked',
    failure: { kind: 'wrong-proxyro-password', ocp },
  });
  const engine = await arrange(
    { 'root@sys': { [PAYMENTS]: 'stored' }, 'proxyro@sys': { [LOYALTY]: 'stored' }, hosts },
    events,
    {
      proxied,
      target: ocp,
    },
  );
  const prompts = await fetchRecoveryPrompts(
    { ...engine, readPassword },
    engine.request,
    engine.sh,
    clusterSpecs,
  );
  const requiredPrompts = prompts.passwords.filter(({ isRequired }) => isRequired);
  expect(requiredPrompts.map(({ account, clusters }) => `${account} ${clusters}`)).toEqual(required);
  expect(prompts).toMatchObject({ chosenHostSettings: hosts.sh, newHosts: ['payments', 'loyalty'] });
});

const spec = { ...EXAMPLE_SPEC, proxied: [LOYALTY] };
const wrongPasswords = [{ cluster: PAYMENTS, account: 'root@sys', isOmitted: false }];
const warned = [{ warnings: [warning, warning] }];

it.each<[string, Partial<SecretCheck>, object]>([
  [
    'adds the warnings of the precheck',
    { secrets: root('payments') },
    { hasGuess: false, migrations: [warned, warned] },
  ],
  [
    'counts a wrong password as a guess',
    { secrets: root('wrong') },
    { hasGuess: true, wrongPasswords, rejections: [] },
  ],
  [
    'counts a guess even if it fits another cluster',
    { secrets: root('loyalty') },
    { hasGuess: true, wrongPasswords },
  ],
  [
    'counts no guess for a stored password, and rejects a cluster without an input',
    { secrets: { 'root@sys': { [LOYALTY]: 'wrong' } } },
    { hasGuess: false, wrongPasswords, rejections: [{ cluster: LOYALTY }] },
  ],
  [
    'rejects only a proxied cluster for lack of a proxyro password',
    { spec, secrets: { 'proxyro@sys': { [PAYMENTS]: 'typed' } } },
    { secrets: root('payments'), rejections: [{ cluster: LOYALTY }] },
  ],
  [
    'prefers entered passwords to the command',
    { spec, secrets: { ...root('wrong'), 'proxyro@sys': { [LOYALTY]: 'typed' } } },
    { wrongPasswords, rejections: [] },
  ],
])('checks secrets without returning stored ones, and %s', async (_, input, expected) => {
  const engine = await arrange({ key: 'stored', ...root('stored', 'stored') });
  const prompts = await fetchRecoveryPrompts(engine, engine.request, engine.sh, clusterSpecs.slice(0, 1));
  const migrations = clusterSpecs.map((cluster) => [cluster]);
  const result = await checkSecrets(
    { ...engine, readPassword },
    { requestId: engine.id, migrations, prompts, secrets: {}, ...input },
  );
  expect(result).toMatchObject(expected);
  expect(JSON.stringify(result)).not.toContain('stored');
});

it('counts a guess next to an omission, and rejects a standby that migrates alone', async () => {
  const { engine, request, sh } = await arrange({});
  const input = {
    prompts: await fetchRecoveryPrompts(engine, request, sh, clusterSpecs),
    migrations: clusterSpecs.map((cluster) => [{ ...cluster, type: 'STANDBY' }]),
    secrets: { 'root@sys': { [LOYALTY]: 'wrong' } },
  };
  expect(await checkSecrets(engine, input)).toHaveProperty('hasGuess', true);
  sh.precheckTakeover = async () => ({
    valid: false,
    objections: [{ kind: 'primary-first' }],
    unknownHosts: [],
  });
  expect(await checkSecrets(engine, input)).toHaveProperty('rejections.0.failure.kind', 'primary-first');
});
