/** Decides which alerts to post in a request's thread. */

import { findActiveMigration, hasEnded, type MigrationRequest } from '../../domain/request/request.ts';
import { selectNextMigration } from '../../domain/request/sequencing.ts';
import type { RenderContext } from '../messages/render-context.ts';
import { formatWarning, listPersistentWarnings } from '../messages/status.ts';
import { formatOperatorMentions, formatStallAlert } from './event-messages.ts';

const STALL_ALERT_DELAY_MS = 15 * 60_000;
const ALERT_INTERVAL_MS = 60 * 60_000;

/** Returns since when a request has needed an operator's decision (ISO 8601), or `undefined` if it does not. */
export function getStallTime(request: MigrationRequest): string | undefined {
  const { migrations, paused } = request;
  if (hasEnded(request)) return undefined;
  const next = selectNextMigration(request);
  // A pause that a user requested is intentional, so it raises no alert.
  if (next === 'resume') return paused?.by === 'moveout' ? paused.at : undefined;
  const migration =
    findActiveMigration(request) ?? migrations.findLast(({ stallReason }) => stallReason !== undefined);
  return next === 'operator' ? migration?.history.stall?.at : undefined;
}

/**
 * Lists the alerts to post now. A warning is due at once and a stall after 15 minutes; both repeat hourly.
 *
 * @param postedAt When each alert was last posted, by key.
 */
export function listDueAlerts(
  request: MigrationRequest,
  context: RenderContext,
  postedAt: ReadonlyMap<string, Date>,
  admins: readonly string[],
): readonly { readonly key: string; readonly text: string }[] {
  // If the clock was set back, `time` is in the future. The alert is then due, because early is better than
  // never.
  const hasElapsed = (time: Date, durationMs: number) =>
    time > context.now || context.now.getTime() - time.getTime() >= durationMs;
  const stalledAt = getStallTime(request);
  const isStallOverdue = stalledAt !== undefined && hasElapsed(new Date(stalledAt), STALL_ALERT_DELAY_MS);
  const alerts = [
    ...(isStallOverdue
      ? [{ key: `${request.id} ${stalledAt}`, text: formatStallAlert(request, context, admins) }]
      : []),
    ...listPersistentWarnings(request, context).map((warning) => {
      const key = `${request.id} ${warning.migrationIndex} ${warning.kind}`;
      const mentions = formatOperatorMentions(request, postedAt.has(key) ? admins : []);
      return { key, text: `⚠ ${mentions} ${formatWarning(request, warning, context)}` };
    }),
  ];
  return alerts.filter(({ key }) => hasElapsed(postedAt.get(key) ?? new Date(0), ALERT_INTERVAL_MS));
}
