/**
 * Each row has the form `traits | findings`, and describes the cluster `orders:1002` in OCP hz.
 *
 * - The traits are keys of `TRAITS` in test/support/domain/cluster-traits.ts. Without any, the cluster is healthy and has
 *   no target.
 * - A finding is written as `level code (field=value)`. An empty cell means that all checks pass.
 *
 * For a new check, add a trait that triggers it and a row such as `arbitration | warning arbitration-service ()`.
 */
import { type Finding, runPreflight } from '../../../../src/domain/preflight/preflight.ts';
import { buildFactsAndPlan } from '../../../support/domain/cluster-traits.ts';
import { labelFields, testRule } from '../../../support/domain/rule-table.ts';

function formatFinding(finding: Finding): string {
  if (finding.level === 'warning') {
    const { code, ...fields } = finding.warning;
    return `warning ${code} (${labelFields(fields)})`;
  }
  const { cause, ocp: failedOcp, ...failure } = finding.failure;
  const { code = 'without a cause', ...fields } = cause ?? {};
  const { standby, isUnread } = finding;
  return `blocker ${code} (${labelFields({ ...fields, ...failure, failedOcp, standbyOcp: standby?.ocp, isUnread })})`;
}

const listFindings = (traits: string) => runPreflight(...buildFactsAndPlan(traits)).map(formatFinding);

testRule('requires a stable status', listFindings, [
  'stopped |',
  'operating | blocker unsupported-status (cluster=orders:1002 ocp=hz status=OPERATING)',
  'operating, running task | blocker other-task-running (cluster=orders:1002 ocp=hz)',
  'operating, failed task | blocker other-task-failed (cluster=orders:1002 ocp=hz taskId=8)',
  'operating, aborted task | blocker unsupported-status (cluster=orders:1002 ocp=hz status=OPERATING)',
  'moving out, running task | blocker unsupported-status (cluster=orders:1002 ocp=hz status=MOVINGOUT)',
  'moving out, failed task | blocker other-task-failed (cluster=orders:1002 ocp=hz taskId=8)',
  'moving out, aborted task | blocker move-out-aborted (cluster=orders:1002 ocp=hz)',
]);

testRule('blocks a primary while an OCP may manage its standby', listFindings, [
  'has standbys, standby in sh | blocker standby-first (cluster=orders:1002 ocp=sh standby=orders:1003 standbyOcp=sh)',
  'has standbys, standby in sh, same request | blocker standby-first (cluster=orders:1002 ocp=sh standby=orders:1003 standbyOcp=sh)',
  'has standbys, standby in sh, same migration |',
  'has standbys, standby in sh, is standby |',
  'has standbys, standby without ID | blocker standby-first (cluster=orders:1002 ocp=sh standby=orders:0 standbyOcp=sh)',
  'has standbys, standby in hz | blocker standby-first (cluster=orders:1002 ocp=hz standby=orders:1003 standbyOcp=hz)',
  'has standbys, standby promoted |',
  'has standbys, standby moved out |',
  'has standbys, unrelated standby |',
  'has standbys, sh is down | blocker standbys-unknown (failedOcp=sh isUnread=true message=timeout ocp=sh standbys=orders:1003, replica:4), warning unknown-hosts-retained (hosts=orders-1, orders-2, orders-3 ocp=hz unreadableOcps=sh)',
]);

testRule('blocks a cluster whose key another one has in the target', listFindings, [
  'to sh, namesake in sh | blocker name-conflict (cluster=orders:1002 ocp=sh)',
  'to bj, namesake in sh |',
  'namesake in sh |',
  'to sh, namesake moved out |',
  'to sh, unrelated standby |',
  'to sh, also in sh |',
]);

testRule('checks the hosts', listFindings, [
  'OBProxy, to sh | blocker proxy-on-hosts (cluster=orders:1002 ocp=hz proxy=odp)',
  'offline OBProxy, to sh | blocker proxy-on-hosts (cluster=orders:1002 ocp=hz proxy=odp), warning hosts-offline (canSkip=true hosts=orders-2 ocp=hz)',
  'OBProxy |',
  'neighbor | warning shared-host (neighbor=coupons:7)',
  'neighbor, to sh | warning shared-host (neighbor=coupons:7)',
  'neighbor, same migration |',
  'neighbor, same request |',
  'no hosts | blocker hosts-unreported (cluster=orders:1002 isUnread=true ocp=hz)',
  'unreported services | warning unknown-hosts-retained (hosts=orders-2 ocp=hz unreadableOcps=hz)',
  'unreported services, to sh | blocker services-unreported (cluster=orders:1002 isUnread=true ocp=hz)',
  'no addresses in sh, to bj | blocker services-unreported (cluster=orders:1002 isUnread=true ocp=sh)',
  'unreported services, sh is down, to sh | blocker without a cause (failedOcp=sh isUnread=true message=timeout), blocker services-unreported (cluster=orders:1002 isUnread=true ocp=hz)',
  'sh is down | warning unknown-hosts-retained (hosts=orders-1, orders-2, orders-3 ocp=hz unreadableOcps=sh)',
  'sh is down, to sh | blocker without a cause (failedOcp=sh isUnread=true message=timeout)',
  'sh is down, to bj | blocker host-use-unknown (cluster=orders:1002 failedOcp=sh isUnread=true message=timeout ocp=sh)',
  'all offline | blocker all-hosts-offline (cluster=orders:1002 isUnread=true ocp=hz)',
  'all offline, unavailable | warning hosts-offline (canSkip=true hosts=orders-2 ocp=hz)',
  'all offline, stopped, old source | warning hosts-offline (canSkip=false hosts=orders-2 ocp=hz)',
  'two offline, to sh | warning hosts-offline (canSkip=true hosts=orders-2, orders-10 ocp=hz), warning deleted-if-online (hosts=orders-2 ocp=hz)',
]);

testRule('warns of what may not survive the migration', listFindings, [
  'monitor tenant | warning suspected-metadata (ocp=hz tenant=OCP_MONITOR)',
  'listed meta tenant | warning suspected-metadata (ocp=hz tenant=ocp_meta)',
  'unread tenants | warning tenants-unread (ocp=hz)',
  'shared storage, arbitration, standby tenant | warning shared-storage (ocp=hz), warning arbitration-service (), warning standby-tenant (tenant=crm)',
  'standby tenant, is standby |',
  'one masked key, to sh | warning backups-not-reproducible (obstacle=storage-key-missing ocp=hz scopes=pay)',
  'masked key |',
  'log storage | warning backups-not-reproducible (obstacle=separate-log-storage ocp=hz scopes=pay)',
  'tenant strategy, to sh |',
  'tenant strategy, to V4.2.2 | warning backups-not-reproducible (obstacle=ocp-too-old ocp=hz scopes=pay)',
  'cluster strategy, to V4.2.2 |',
  'unread strategies | warning backups-unread (ocp=hz scopes=the cluster, crm)',
]);
