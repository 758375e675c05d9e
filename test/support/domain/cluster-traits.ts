/** Named variations of the example cluster `orders` in `hz`, of what is known about it, and of its plan. */
import { type Cluster, UNREPORTED_SERVICES } from '../../../src/domain/cluster/cluster.ts';
import { createClusterSpec } from '../../../src/domain/preflight/cluster-plan.ts';
import type { ClusterFacts, MigrationPlan } from '../../../src/domain/preflight/preflight.ts';
import { buildClusterFacts, buildExampleHost, buildTask, ORDERS_CLUSTER } from './clusters.ts';
import { combine } from './rule-table.ts';

const STANDBY = { name: 'orders', obClusterId: 1003, type: 'STANDBY' };
const PROXY = [{ type: 'OB_PROXY', name: 'odp' }];
const HOST = buildExampleHost(1);
const OFFLINE = buildExampleHost(2, [], 'OFFLINE');
const inSh = (change: Partial<Cluster>) => ({
  listings: [{ ocp: change.ocp ?? 'sh', clusters: [{ ...ORDERS_CLUSTER, ocp: 'sh', ...change }] }],
});
const withStrategy = (traits?: object) => ({
  backupStrategies: [{ scope: 'pay', isKeyMissing: false, ...traits }],
});
const toVersion = (hasTenantStrategyApi: boolean, needsFirstBackups: boolean) => ({
  target: 'sh',
  backupSupport: { hasTenantStrategyApi, needsFirstBackups },
});

const TRAITS: Record<string, Partial<Cluster & ClusterFacts & MigrationPlan>> = {
  'to sh': { target: 'sh' },
  'to bj': { target: 'bj' },
  'to V4.2.2': toVersion(false, false),
  'to V4.3.3': toVersion(true, false),
  'to V4.3.5': toVersion(true, true),
  'old source': { hasMoveOutOptions: false },
  'no SSH credential': { hasSourceSshCredential: false },
  'same migration': { together: ['orders:1003', 'coupons:7'] },
  'same request': { others: ['orders:1003', 'coupons:7'] },

  stopped: { status: 'STOPPED' },
  unavailable: { status: 'UNAVAILABLE' },
  operating: { status: 'OPERATING' },
  'moving out': { status: 'MOVINGOUT' },
  'running task': { task: buildTask(8, 'running') },
  'failed task': { task: buildTask(8, 'failed') },
  'aborted task': { task: buildTask(8, 'aborted') },
  arbitration: { hasArbitration: true },
  'shared storage': { usesSharedStorage: true },
  'monitor tenant': { tenantNames: ['ocp_metadata', 'OCP_MONITOR'] },
  'listed meta tenant': { listedTenants: ['ocp_meta'] },
  'unread tenants': { tenantNames: undefined, listedTenants: ['sys'] },
  'standby tenant': { standbyTenants: ['crm'] },

  'is standby': { type: 'STANDBY' },
  'has standbys': { standbys: [{ name: 'replica', obClusterId: 4 }, STANDBY] },
  'standby in sh': inSh(STANDBY),
  'standby in hz': inSh({ ...STANDBY, ocp: 'hz' }),
  'standby promoted': inSh({ ...STANDBY, type: 'PRIMARY' }),
  'standby without ID': inSh({ ...STANDBY, obClusterId: 0, type: '' }),
  'standby moved out': inSh({ ...STANDBY, status: 'MOVED_OUT' }),
  'unrelated standby': inSh({ ...STANDBY, obClusterId: 9 }),
  'namesake in sh': inSh({ addresses: ['10.9.9.9'] }),
  'namesake moved out': inSh({ status: 'MOVED_OUT' }),
  'also in sh': inSh({ addresses: ['10.9.9.9', '10.0.0.2'] }),
  'no addresses in sh': inSh({ name: 'other', addresses: [''] }),
  'sh is down': {
    listings: [
      { ocp: 'hz', clusters: [] },
      { ocp: 'sh', unreadable: { message: 'timeout', kind: 'login-rejected' } },
    ],
  },

  'no hosts': { hosts: [] },
  'all offline': { hosts: [OFFLINE] },
  // Host 10 also runs another service.
  'two offline': { hosts: [buildExampleHost(10, [{ type: 'OMS', name: '' }], 'OFFLINE'), OFFLINE, HOST] },
  'two zones': { zones: ['zone2', 'zone1'], hosts: [HOST, { ...buildExampleHost(3), zone: 'zone2' }] },
  OBProxy: { hosts: [HOST, buildExampleHost(2, PROXY), buildExampleHost(3, PROXY)] },
  'offline OBProxy': { hosts: [HOST, buildExampleHost(2, PROXY, 'OFFLINE')] },
  neighbor: { hosts: [HOST, buildExampleHost(2, [{ type: 'OB_CLUSTER', name: 'coupons:7' }])] },
  'unreported services': { hosts: [HOST, buildExampleHost(2, [UNREPORTED_SERVICES])] },

  'tenant strategy': withStrategy(),
  'cluster strategy': withStrategy({ scope: 'the cluster' }),
  'one masked key': {
    backupStrategies: [
      { scope: 'crm', isKeyMissing: false },
      { scope: 'pay', isKeyMissing: true },
    ],
  },
  'paused strategy': withStrategy({ isPaused: true }),
  'masked key': withStrategy({ isKeyMissing: true }),
  'log storage': withStrategy({ isKeyMissing: true, hasSeparateLogStorage: true }),
  'unread strategies': { unreadBackups: ['the cluster', 'crm'] },
  'unread tenant strategies': { unreadBackups: ['every tenant'] },
};

/** Builds the facts and the plan of a cluster with the listed traits. */
export function buildFactsAndPlan(names: string): [ClusterFacts, MigrationPlan] {
  const traits = combine(TRAITS, names);
  return [buildClusterFacts(traits, traits), { together: [], ...traits }];
}

export function buildSpecWithTraits(names: string, checkedHostIds: number[] = []) {
  const [facts, plan] = buildFactsAndPlan(names);
  return createClusterSpec(facts, checkedHostIds, plan);
}
