/** What the requester and the approvers are told about the backups. */

import type { RequestSpec } from '../../domain/events/events.ts';
import { countFirstBackups, forecastBackups } from '../../domain/preflight/backup-forecast.ts';
import { getClusterLabel } from '../../domain/status/cluster-status.ts';
import type { RequestStatus } from '../../domain/status/status.ts';
import { formatCount, formatNames, formatTarget, selectPlural } from './lists.ts';
import { compact } from './mrkdwn.ts';

/** Says what happens to the schedules, and who starts first backups, as mrkdwn lines. */
export function formatBackupForecast(spec: RequestSpec): string[] {
  return compact([formatSchedules(spec), formatFirstBackups(spec)]);
}

/** Says how many schedules Moveout recreates, and how many clusters need manual work. */
export function formatSchedules(spec: RequestSpec): string {
  const clusters = spec.migrations.flat();
  const select = (forecast: ReturnType<typeof forecastBackups>) =>
    clusters.filter((cluster) => forecastBackups(cluster, spec) === forecast);
  const scheduleCount = clusters.flatMap(({ backups }) => backups.recreated).length;
  const pausedCount = clusters.flatMap(({ backups: { strategies, recreated } }) =>
    strategies.filter(({ scope, isPaused }) => isPaused && recreated.includes(scope)),
  ).length;
  const [manual, none] = [select('manual'), select('none')];
  const formatClause = ({ length }: typeof clusters, singular: string, plural: string) =>
    `${clusters.length === 1 ? 'The cluster' : formatCount(length, 'cluster')} ${selectPlural(length, singular, plural)}`;
  const labels = manual.map((cluster) => getClusterLabel(spec, cluster));
  const names = clusters.length === 1 ? '' : `: ${formatNames(labels)}`;
  const sentences = compact([
    scheduleCount > 0 &&
      `Moveout will try to recreate ${formatCount(scheduleCount, 'schedule')}${formatPaused(pausedCount)}.`,
    manual.length > 0 &&
      `${formatClause(manual, 'needs', 'need')} manual work in ${formatTarget(spec)}${names}.`,
    none.length > 0 && `${formatClause(none, 'has', 'have')} no backup strategy in OCP ${spec.source}.`,
  ]);
  return `*Backups:* ${sentences.join(' ')}`;
}

/** Counts the tenants that need a first backup. One that uses its cluster's strategy may turn out to need none. */
export function formatFirstBackupTenants(spec: RequestSpec): string {
  const isCertain = spec.migrations
    .flat()
    .every(({ backups }) => backups.firstBackups.every((scope) => backups.recreated.includes(scope)));
  return `${isCertain ? '' : 'up to '}${formatCount(countFirstBackups(spec), 'tenant')}`;
}

function formatFirstBackups(spec: RequestSpec): string | undefined {
  if (countFirstBackups(spec) === 0) return undefined;
  const backup = `a full backup of ${formatFirstBackupTenants(spec)}`;
  return spec.startsFirstBackups
    ? `Moveout starts ${backup} after the takeover. This adds load.`
    : `*Someone must start ${backup} in ${formatTarget(spec)}.* Schedules run only after that.`;
}

function formatPaused(count: number): string {
  return count === 0 ? '' : ` (${count} paused, as before)`;
}

/** Says what became of the schedules and first backups; `undefined` if none has been checked. */
export function formatBackupResult({ backupCounts }: RequestStatus): string | undefined {
  const { recreated, paused, off, unknown, succeeded, pending, needed } = backupCounts;
  const parts = compact([
    recreated > 0 && `${formatCount(recreated, 'schedule')} recreated${formatPaused(paused)}`,
    off > 0 && `${formatCount(off, 'schedule')} off`,
    unknown > 0 && `${formatCount(unknown, 'schedule')} unconfirmed`,
    succeeded > 0 && `${formatCount(succeeded, 'first backup')} succeeded`,
    pending > 0 && `${formatCount(pending, 'first backup')} pending`,
    needed > 0 && `${formatCount(needed, 'first backup')} still needed`,
  ]);
  return parts.length === 0 ? undefined : `*Backups:* ${parts.join(', ')}.`;
}
