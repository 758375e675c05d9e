/** The two facts that every problem comes with: whether the database is running, and who manages it. */
import type { ClusterStatus } from '../../domain/status/status.ts';
import { escapeText, formatCode, formatMention } from '../blocks/mrkdwn.ts';
import { formatTime } from './dates.ts';
import { formatOcps } from './lists.ts';
import type { ViewContext } from './view-context.ts';

const DATABASE_STATES: Readonly<Record<string, string>> = {
  RUNNING: 'Running',
  STOPPED: 'Stopped',
  UNAVAILABLE: 'Unavailable',
};

/** Formats the value of the Database field, such as `Running as of 21:14 UTC`. */
export function formatDatabase({ database: { state, asOf } }: ClusterStatus, context: ViewContext): string {
  if (state === undefined) return 'Unknown';
  const text = DATABASE_STATES[state] ?? escapeText(state, 40);
  return asOf === undefined ? text : `${text} as of ${formatTime(asOf, context)}`;
}

/** Formats the value of the Managed by field, such as `OCP hz` or `No OCP`. */
export function formatManagement({ management }: Pick<ClusterStatus, 'management'>): string {
  switch (management.kind) {
    case 'managed':
      return formatOcps(management.ocps);
    case 'elsewhere': {
      const { ocp, reportedBy } = management;
      if (reportedBy !== undefined)
        return `${escapeText(ocp ?? 'Another OCP', 100)}, according to ${formatMention(reportedBy)}`;
      return ocp === undefined ? 'Another OCP' : `OCP ${ocp}`;
    }
    case 'unmanaged':
      return 'No OCP';
    case 'unknown':
      return 'Unknown';
  }
}

/** Formats one value for all clusters if they agree, and otherwise one line per cluster. */
export function formatPerCluster(
  clusters: readonly ClusterStatus[],
  format: (cluster: ClusterStatus) => string,
): string {
  const values = clusters.map(format);
  if (new Set(values).size === 1) return values[0] ?? '';
  return clusters.map(({ label }, index) => `${formatCode(label)}: ${values[index]}`).join('\n');
}
