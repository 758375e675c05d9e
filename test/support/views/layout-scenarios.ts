/** Scenarios in which a card has many facts, tasks and warnings to lay out. */

import type { ClusterSpec } from '../../../src/domain/cluster/cluster-spec.ts';
import type { ClusterWarning, FailedTakeover } from '../../../src/domain/cluster/warning.ts';
import type { RequestSpec } from '../../../src/domain/events/events.ts';
import {
  BACKUPS_OFF,
  BACKUPS_ON,
  buildThreeHostCluster,
  cancelIfOpen,
  type ExampleScenario,
  handOffMigration,
  IN_CLUSTERS_FIRST_ORDER,
  IN_PROXY_FIRST_ORDER,
  migrateAll,
  NO_TARGET_SPEC,
  POINTS_STRATEGY,
  STILL_IN_SOURCE,
  THREE_PROXIES,
} from './example-steps.ts';

/** The warning about a clock check that failed some days before the examples. */
export const FAILED_TAKEOVER: FailedTakeover = {
  code: 'takeover-failed',
  ocp: 'sh',
  cluster: 'search:1007',
  requestId: 'MO-8D2W5C',
  at: '2026-10-30T22:41:00.000Z',
  stage: 'task',
  kind: 'clock-skew',
};

function retainFirstHost(cluster: ClusterSpec): ClusterSpec {
  const { hostsToDelete } = cluster;
  return { ...cluster, retainedHosts: hostsToDelete.slice(0, 1), hostsToDelete: hostsToDelete.slice(1) };
}

/** Keeps a host, and has every warning that a request with a target can have. Most of them name something of its own. */
function addAllWarnings(cluster: ClusterSpec): ClusterSpec {
  const { id, name, hostsToDelete } = cluster;
  const ocp = 'hz';
  const hosts = hostsToDelete.slice(0, 1).map((host) => host.name);
  const scopes = [`tenant_${id}`];
  const warnings: ClusterWarning[] = [
    FAILED_TAKEOVER,
    { code: 'suspected-metadata', ocp, tenant: `ocp_monitor_${id}` },
    { code: 'tenants-unread', ocp },
    { code: 'shared-host', neighbor: `${name}-old:${id}` },
    { code: 'hosts-offline', ocp, hosts, canSkip: false },
    { code: 'deleted-if-online', ocp, hosts },
    { code: 'servers-stopped', ocp, addresses: [`10.0.${id}.2`] },
    { code: 'standby-unlisted', standby: `${name}:${id}` },
    { code: 'archive-unread' },
    { code: 'arbitration-service' },
    { code: 'standby-tenant', tenant: `crm_${id}` },
    { code: 'backups-unread', ocp, scopes },
    { code: 'backups-not-reproducible', ocp, obstacle: 'storage-key-missing', scopes },
    { code: 'service-name-conflict', ocp: 'sh', serviceNames: [`service_${id}`] },
    { code: 'precheck-incomplete', ocp: 'sh' },
    { code: 'rollback-needs-credential', ocp },
  ];
  return { ...retainFirstHost(cluster), warnings, addsHosts: true };
}

function buildNewCluster(name: string, id: number, overrides: Partial<ClusterSpec> = {}): ClusterSpec {
  const backups = { strategies: [], recreated: [] };
  return { ...buildThreeHostCluster(name, id), backups, addsHosts: true, ...overrides };
}

const WITH_STRATEGY = { backups: { strategies: [POINTS_STRATEGY], recreated: [POINTS_STRATEGY.scope] } };

/** What retiring an OCP looks like: a shared host, a standby, an OBProxy and two skipped clusters. */
const RETIREMENT_SPEC: Partial<RequestSpec> = {
  pauseAfterFirst: true,
  keepClusterInfo: true,
  migrations: [
    [
      retainFirstHost(
        buildNewCluster('loyalty', 7, {
          ...WITH_STRATEGY,
          warnings: [{ code: 'shared-host', neighbor: 'coupons:1008' }],
        }),
      ),
    ],
    [buildNewCluster('logistics', 9)],
    [
      buildNewCluster('orders', 3, {
        type: 'STANDBY',
        warnings: [{ code: 'precheck-incomplete', ocp: 'sh' }],
      }),
      buildNewCluster('orders', 2, WITH_STRATEGY),
    ],
    [buildNewCluster('analytics', 5)],
  ],
  excluded: [
    {
      name: 'archive_2024',
      obClusterId: 1004,
      reason: { cause: { code: 'cluster-stopped', ocp: 'sh', cluster: 'archive_2024:1004' } },
    },
    {
      name: 'coupons',
      obClusterId: 1008,
      reason: {
        cause: { code: 'precheck-failed', ocp: 'sh', isStopped: false, hasIdcMismatch: true },
        detail: 'The IDC of host 10.0.8.2 does not match.',
      },
    },
  ],
};

const RETIREMENT = {
  spec: RETIREMENT_SPEC,
  proxies: [
    { ...IN_CLUSTERS_FIRST_ORDER, name: 'obproxy_orders', requestedClusters: ['orders:1003', 'orders:1002'] },
  ],
};

const MANY_WARNINGS = {
  changeCluster: addAllWarnings,
  needsFirstBackup: true,
  proxies: THREE_PROXIES,
  spec: { isTargetEmpty: true },
} as const;

export const LAYOUT_SCENARIOS = {
  'retirement-approval': { ...RETIREMENT, steps: (builder) => builder },
  'retirement-completed': {
    ...RETIREMENT,
    steps: (builder) =>
      builder
        .approve()
        .migrate()
        .resume()
        .nextMigration()
        .migrateRest()
        .check(BACKUPS_ON, ['loyalty:1007', 'orders:1002']),
  },
  'many-warnings-approval': { ...MANY_WARNINGS, steps: (builder) => builder },
  'many-warnings-completed': { ...MANY_WARNINGS, steps: migrateAll },
  'failed-takeover-approval': {
    changeCluster: (cluster) => ({ ...cluster, warnings: [FAILED_TAKEOVER] }),
    steps: (builder) => builder,
  },
  'new-hosts-approval': {
    changeCluster: (cluster) => ({ ...cluster, addsHosts: true }),
    steps: (builder) => builder,
  },
  'obproxy-first-approval': { proxies: [IN_PROXY_FIRST_ORDER], steps: (builder) => builder },
  'obproxy-gone-approval': { proxies: [{ hasLeft: true }], steps: (builder) => builder },
  'taken-over-without-backups': {
    spec: NO_TARGET_SPEC,
    steps: (builder) =>
      migrateAll(builder).recheck({
        backups: { ...BACKUPS_OFF.backups, 'the cluster': { kind: 'unsent' } },
      }),
  },
  'taken-over-with-unread-backups': {
    spec: NO_TARGET_SPEC,
    changeCluster: (cluster) => ({
      ...cluster,
      backups: { strategies: [POINTS_STRATEGY, { scope: 'crm' }, { scope: 'pay' }], recreated: [] },
    }),
    steps: (builder) =>
      migrateAll(builder).recheck({
        backups: { ...BACKUPS_OFF.backups, crm: { kind: 'unsent' }, pay: { kind: 'unreadable' } },
      }),
  },
  'handed-off-with-retained-hosts': {
    changeCluster: retainFirstHost,
    needsQueue: true,
    steps: (builder) =>
      cancelIfOpen(
        handOffMigration(
          builder
            .approve()
            .migrate()
            .nextMigration()
            .start()
            .startTask('move-out')
            .stall({ reason: 'unreachable' }),
          STILL_IN_SOURCE,
        ),
      ),
  },
} as const satisfies Record<string, ExampleScenario>;
