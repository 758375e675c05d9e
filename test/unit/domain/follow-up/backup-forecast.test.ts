import { expect, it } from 'vitest';
import { createClusterSpec } from '../../../../src/domain/cluster/cluster-plan.ts';
import type { ClusterFacts, MigrationPlan } from '../../../../src/domain/cluster/preflight.ts';
import { forecastBackups } from '../../../../src/domain/follow-up/backup-forecast.ts';
import { CLUSTER_SCOPE } from '../../../../src/domain/follow-up/backup-scope.ts';
import { buildClusterFacts } from '../../../fixtures/clusters.ts';

const withStrategy = (scope: string, isKeyMissing = false) => ({
  backupStrategies: [{ scope, isKeyMissing }],
});
const toTarget = (hasTenantStrategyApi: boolean, needsFirstBackups: boolean) => ({
  target: 'sh',
  backupSupport: { hasTenantStrategyApi, needsFirstBackups },
});
const [V422, V433, V435] = [toTarget(false, false), toTarget(true, false), toTarget(true, true)];
const PAY = withStrategy('pay');
const UNREAD_CLUSTER = { ...PAY, unreadBackups: [CLUSTER_SCOPE] };

it.each<[string, Partial<ClusterFacts>, Partial<MigrationPlan>, checked: string, unchecked: string]>([
  ['no strategy', {}, V435, 'none', 'none'],
  ["only the cluster's strategy", withStrategy(CLUSTER_SCOPE), V435, 'kept', 'kept'],
  ["a tenant's strategy, to V4.3.5", PAY, V435, 'kept', 'manual'],
  ["a tenant's strategy, to V4.3.3", PAY, V433, 'kept', 'kept'],
  ["a tenant's strategy, to V4.2.2", PAY, V422, 'manual', 'manual'],
  ['no target', PAY, {}, 'manual', 'manual'],
  ['a masked key', withStrategy('pay', true), V435, 'manual', 'manual'],
  ['an unreadable strategy', UNREAD_CLUSTER, V433, 'manual', 'manual'],
  [
    'an unreadable strategy that no tenant uses',
    { ...UNREAD_CLUSTER, coversAllTenants: true },
    V433,
    'kept',
    'kept',
  ],
  ['a strategy that an earlier migration lost', { lostBackups: ['pay'] }, V435, 'manual', 'manual'],
  ['a lost strategy that was set up again', { ...PAY, lostBackups: ['pay'] }, V433, 'kept', 'kept'],
])('forecasts the backups of a cluster with %s', (_, facts, plan, ...expected) => {
  const spec = createClusterSpec(buildClusterFacts({}, facts), [], { together: [], ...plan });
  expect([forecastBackups(spec, { startsFirstBackups: true }), forecastBackups(spec, {})]).toEqual(expected);
});
