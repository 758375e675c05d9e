import { getClusterKey } from '../cluster/cluster.ts';
import { listPreviousStrategies } from '../migration/history.ts';
import type { FollowUpState } from './open-follow-ups.ts';

export type BackupCounts = Readonly<ReturnType<typeof countBackups>>;

/** Counts the schedules and first backups of the clusters that have arrived, as their latest checks show them. */
export function countBackups({ migrations, checks }: FollowUpState) {
  const schedules = migrations.flatMap(({ history, clusterSpecs }) =>
    clusterSpecs.flatMap((clusterSpec) => {
      const check = checks[getClusterKey(clusterSpec)];
      return listPreviousStrategies(history, clusterSpec)
        .filter(({ summary, isConverted }) => summary !== undefined && !isConverted)
        .map(({ scope, isPaused }) => ({ isPaused, state: check?.backups[scope] }));
    }),
  );
  const recreated = schedules.filter(
    ({ state }) => state && state !== 'backups-off' && state !== 'backups-unknown',
  );
  const states = Object.values(checks).flatMap(({ backups }) => Object.values(backups));
  const results = Object.values(checks).flatMap(({ firstBackups = {} }) => Object.values(firstBackups));
  return {
    recreated: recreated.length,
    paused: recreated.filter(({ isPaused }) => isPaused).length,
    off: schedules.filter(({ state }) => state === 'backups-off').length,
    unknown: schedules.filter(({ state }) => state === 'backups-unknown').length,
    succeeded: results.filter(({ kind }) => kind === 'succeeded').length,
    pending: states.filter((state) => state === 'backup-pending' || state === 'backup-overdue').length,
    needed: states.filter((state) => state === 'first-backup').length,
  };
}
