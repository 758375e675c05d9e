/** Predicts what a migration does to each cluster's backups, for those who request and approve it. */

import { findPermanentObstacle } from '../backup/backup-obstacle.ts';
import { isClusterScope } from '../backup/backup-scope.ts';
import { mergeStrategies } from '../backup/previous-strategy.ts';
import type { ClusterSpec } from '../cluster/cluster-spec.ts';
import type { RequestSpec } from '../events/events.ts';
import type { ClusterFacts, MigrationPlan } from './preflight.ts';

/** Determines which of a cluster's strategies must be set up manually, and which need a first backup. */
export function createBackupSpec(
  { backupStrategies = [], unreadBackups, coversAllTenants, inheritingTenants = [] }: ClusterFacts,
  { target, backupSupport }: Pick<MigrationPlan, 'target' | 'backupSupport'>,
): ClusterSpec['backups'] {
  const { hasTenantStrategyApi = true, needsFirstBackups = false } = backupSupport ?? {};
  const recreated = backupStrategies
    .filter((strategy) => target !== undefined && !findPermanentObstacle(strategy, hasTenantStrategyApi))
    .map(({ scope }) => scope);
  const strategies = mergeStrategies([], { strategies: backupStrategies, unreadable: unreadBackups });
  const isUnused = (scope: string) => coversAllTenants && isClusterScope(scope);
  const active = strategies
    .filter(({ scope, isPaused }) => recreated.includes(scope) && !isPaused)
    .map(({ scope }) => scope);
  return {
    strategies,
    recreated,
    manual: strategies
      .map(({ scope }) => scope)
      .filter((scope) => !recreated.includes(scope) && !isUnused(scope)),
    firstBackups: needsFirstBackups
      ? active.flatMap((scope) => (isClusterScope(scope) ? inheritingTenants : scope))
      : [],
  };
}

/** Whether a cluster keeps its backups, needs `manual` work in the console, or has `none`. OCP may still reject a strategy. */
export function forecastBackups(
  { backups: { recreated, manual, firstBackups } }: ClusterSpec,
  { startsFirstBackups }: Pick<RequestSpec, 'startsFirstBackups'>,
): 'kept' | 'manual' | 'none' {
  if (manual.length > 0 || (firstBackups.length > 0 && !startsFirstBackups)) return 'manual';
  return recreated.length > 0 ? 'kept' : 'none';
}

/** Counts the first backups that the target may need, whoever starts them. */
export function countFirstBackups({ migrations }: Pick<RequestSpec, 'migrations'>): number {
  return migrations.flat().flatMap(({ backups }) => backups.firstBackups).length;
}
