/** Alarms in the thread of a request. Moveout repeats them every hour while the trouble lasts. */

import { findActiveMigration, hasEnded, type MigrationRequest } from '../../domain/request/request.ts';
import { selectNextMigration } from '../../domain/request/sequencing.ts';
import type { RenderContext } from '../messages/render-context.ts';
import { formatWarning, listPersistentWarnings } from '../messages/status.ts';
import { formatOperatorMentions, formatStallAlert } from './event-messages.ts';

/** Since when the request has been stopped and needs a person's decision; undefined if it does not. */
export function getStallTime(request: MigrationRequest): string | undefined {
  const { migrations, paused } = request;
  if (hasEnded(request)) return undefined;
  const next = selectNextMigration(request);
  // No alarm if a person pressed Pause: that was intended.
  if (next === 'Continue') return paused?.by === 'moveout' ? paused.at : undefined;
  const migration =
    findActiveMigration(request) ?? migrations.findLast(({ stallReason }) => stallReason !== undefined);
  return next === 'people' ? migration?.history.stall?.at : undefined;
}

/** The alarms that are due now: warnings at once, a stop after 15 minutes, then both every hour. `postedAt`: the last time, by key. */
export function listDueAlerts(
  request: MigrationRequest,
  context: RenderContext,
  postedAt: ReadonlyMap<string, Date>,
  admins: readonly string[],
): readonly { readonly key: string; readonly text: string }[] {
  // If the clock was set back, `at` is in the future. The alarm is due then, too: too early is better than never.
  const hasElapsed = (time: Date, durationMs: number) =>
    time > context.now || context.now.getTime() - time.getTime() >= durationMs;
  const stalledAt = getStallTime(request);
  const isStallOverdue = stalledAt !== undefined && hasElapsed(new Date(stalledAt), 15 * 60_000);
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
  return alerts.filter(({ key }) => hasElapsed(postedAt.get(key) ?? new Date(0), 3_600_000));
}
