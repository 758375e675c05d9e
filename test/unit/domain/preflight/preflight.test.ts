import { runPreflight } from '../../../../src/domain/preflight/preflight.ts';
import { buildFactsAndPlan } from '../../../fixtures/cluster-traits.ts';
import { testRule } from '../../../fixtures/rule-table.ts';

/** A blocker is written with the word `blocker`, and with `isUnread` if it may end by itself. */
const listFindings = (traits: string) =>
  runPreflight(...buildFactsAndPlan(traits)).map((finding) =>
    finding.level === 'warning' ? finding.warning : { ...finding, standby: finding.standby?.ocp },
  );

testRule('requires a stable status', listFindings, [
  'stopped |',
  'operating | unsupported-status orders:1002 hz OPERATING blocker',
  'operating, running task | other-task-running orders:1002 hz blocker',
  'operating, failed task | other-task-failed orders:1002 hz 8 blocker',
  'operating, aborted task | unsupported-status orders:1002 hz OPERATING blocker',
  'moving out, running task | unsupported-status orders:1002 hz MOVINGOUT blocker',
  'moving out, failed task | other-task-failed orders:1002 hz 8 blocker',
  'moving out, aborted task | move-out-aborted orders:1002 hz blocker',
]);

testRule('blocks a primary while an OCP may manage its standby', listFindings, [
  'has standbys, standby in sh | standby-first orders:1002 sh orders:1003 blocker sh',
  'has standbys, standby in sh, same request | standby-first orders:1002 sh orders:1003 blocker sh',
  'has standbys, standby in sh, same migration |',
  'has standbys, standby in sh, is standby |',
  'has standbys, standby without ID | standby-first orders:1002 sh orders:0 blocker sh',
  'has standbys, standby in hz | standby-first orders:1002 hz orders:1003 blocker hz',
  'has standbys, standby promoted |',
  'has standbys, standby moved out |',
  'has standbys, unrelated standby |',
  'has standbys, sh is down | standbys-unknown sh orders:1003, replica:4 timeout sh isUnread blocker, unknown-hosts-retained orders-1, orders-2, orders-3 hz sh',
]);

testRule('blocks a cluster whose key another one has in the target', listFindings, [
  'to sh, namesake in sh | name-conflict orders:1002 sh blocker',
  'to bj, namesake in sh |',
  'namesake in sh |',
  'to sh, namesake moved out |',
  'to sh, unrelated standby |',
  'to sh, also in sh |',
]);

testRule('checks the hosts', listFindings, [
  'OBProxy, to sh | proxy-on-hosts orders:1002 hz odp blocker',
  'offline OBProxy, to sh | proxy-on-hosts orders:1002 hz odp blocker, hosts-offline canSkip orders-2 hz',
  'OBProxy |',
  'neighbor | shared-host coupons:7',
  'neighbor, to sh | shared-host coupons:7',
  'neighbor, same migration |',
  'neighbor, same request |',
  'no hosts | hosts-unreported orders:1002 hz isUnread blocker',
  'unreported services | unknown-hosts-retained orders-2 hz hz',
  'unreported services, to sh | services-unreported orders:1002 hz isUnread blocker',
  'no addresses in sh, to bj | services-unreported orders:1002 sh isUnread blocker',
  'unreported services, sh is down, to sh | timeout sh isUnread blocker, services-unreported orders:1002 hz isUnread blocker',
  'sh is down | unknown-hosts-retained orders-1, orders-2, orders-3 hz sh',
  'sh is down, to sh | timeout sh isUnread blocker',
  'sh is down, to bj | host-use-unknown orders:1002 sh timeout sh isUnread blocker',
  'all offline | all-hosts-offline orders:1002 hz isUnread blocker',
  'all offline, unavailable | hosts-offline canSkip orders-2 hz',
  'all offline, stopped, old source | hosts-offline orders-2 hz',
  'two offline, to sh | hosts-offline canSkip orders-2, orders-10 hz, deleted-if-online orders-2 hz',
]);

testRule('warns of what may not survive the migration', listFindings, [
  'monitor tenant | suspected-metadata hz OCP_MONITOR',
  'listed meta tenant | suspected-metadata hz ocp_meta',
  'unread tenants | tenants-unread hz',
  'shared storage, arbitration, standby tenant | shared-storage hz, arbitration-service, standby-tenant crm',
  'standby tenant, is standby |',
  'one masked key, to sh | backups-not-reproducible storage-key-missing hz pay',
  'masked key |',
  'log storage | backups-not-reproducible separate-log-storage hz pay',
  'tenant strategy, to sh |',
  'tenant strategy, to V4.2.2 | backups-not-reproducible ocp-too-old hz pay',
  'cluster strategy, to V4.2.2 |',
  'unread strategies | backups-unread hz the cluster, crm',
]);
