/** The selected clusters that were left out of a request. */

import { isEqual } from 'es-toolkit';
import { getClusterKey } from '../../domain/cluster/cluster.ts';
import type { ExcludedCluster } from '../../domain/events/events.ts';
import type { FailureCause } from '../../domain/failure/failure-cause.ts';
import { groupBy } from '../../lib/grouping.ts';
import { getAdviceKey } from './entry-advice.ts';
import { formatFailure, formatFailureSummary } from './failures.ts';
import { joinItems } from './lists.ts';
import { formatCode } from './mrkdwn.ts';

interface SkippedClusters {
  readonly excluded: readonly ExcludedCluster[];
}

const SHORT_REASONS: Partial<Record<FailureCause['code'], string>> = {
  'cluster-stopped': 'stopped',
  'not-running': 'not running',
  'precheck-failed': 'failed the precheck',
  'other-task-running': 'another task is running',
  'other-task-failed': 'another task has failed',
  'already-requested': 'held by another request',
  'not-listed': 'no longer listed',
  'managed-elsewhere': 'another OCP manages it',
  'metadata-cluster': 'metadata cluster',
  'standby-first': 'its standby must move first',
  'primary-missing': 'needs its primary',
};

/** Names the skipped clusters on one line, each with a short reason; `undefined` if there are none. */
export function formatSkippedLine({ excluded }: SkippedClusters): string | undefined {
  if (excluded.length === 0) return undefined;

  const items = excluded.map((cluster) => `${formatName(cluster, excluded)} (${formatShortReason(cluster)})`);
  return `*Skipped:* ${joinItems(items)}. See Details.`;
}

function formatShortReason(cluster: ExcludedCluster): string {
  const { cause } = cluster.reason;

  // A primary and its standbys are skipped together, for a reason that may be true of only one of them.
  const subject = cause !== undefined && 'cluster' in cause ? cause.cluster : undefined;
  const isOwnReason = subject === undefined || subject === getClusterKey(cluster);
  return (isOwnReason && cause && SHORT_REASONS[cause.code]) || 'cannot move now';
}

/** Formats the skipped clusters as one line of mrkdwn per reason, with its remedy if it needs one. */
export function formatSkippedClusters({ excluded }: SkippedClusters, maxNames?: number): string[] {
  // Reasons with the same short summary or advice share a line, even if their details differ.
  return groupBy(excluded, ({ reason }) => formatFailureSummary(reason) ?? getAdviceKey(reason)).map(
    (group) => {
      const [{ reason }] = group;
      const names = joinItems(
        group.map((cluster) => formatName(cluster, excluded)),
        maxNames,
      );
      const summary = formatFailureSummary(reason);
      if (summary !== undefined) return `Skipped: ${names} (${summary})`;

      const line = `Skipped: ${names}. ${formatFailure(reason)}`;
      return group.every((cluster) => isEqual(cluster.reason, reason))
        ? line
        : `${line} The same applies to the others.`;
    },
  );
}

/** A name that several skipped clusters share gets its cluster ID. */
function formatName(cluster: ExcludedCluster, excluded: readonly ExcludedCluster[]): string {
  const isAmbiguous = excluded.filter(({ name }) => name === cluster.name).length > 1;
  return formatCode(isAmbiguous ? getClusterKey(cluster) : cluster.name);
}
