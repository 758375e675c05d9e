/** When approvers are reminded, and when a request or migration expires because it has not started. */

import type { Migration } from '../migration/history.ts';
import { isPending } from '../migration/migration.ts';
import { DAY_MS, HOUR_MS } from '../schedule/calendar.ts';
import type { LifecycleEvent, StartPolicy } from './events.ts';
import type { MigrationRequest } from './request.ts';

/** How late a migration may start. One that stays blocked for this long ends as `not-migrated`. */
export const MAX_START_DELAY_MS = 2 * HOUR_MS;
/** How long an approval lasts. Migrations that have not started by then end as `not-migrated`. */
export const APPROVAL_VALIDITY_MS = 30 * DAY_MS;
const REMIND_AFTER_MS = 15 * 60_000;

/**
 * Checks whether a request is due for a reminder or has expired.
 *
 * @returns The event that is due now, or else the time of the next deadline; `undefined` if the request is
 * closed.
 */
export function getDueAction(
  request: MigrationRequest,
  now: Date,
  approvalTtlMs: number,
): LifecycleEvent | Date | undefined {
  const expired = { type: 'closed', outcome: 'expired' } as const;
  if (request.isClosed) return undefined;
  if (request.isApproved) {
    const validUntil = new Date(Date.parse(request.approvals.at(-1)?.at ?? '') + APPROVAL_VALIDITY_MS);
    const hasPendingMigration = request.migrations.some(isPending);
    return hasPendingMigration && now >= validUntil ? expired : validUntil;
  }
  const requestedAt = new Date(request.requestedAt);
  const deadline = getApprovalDeadline(requestedAt, request.spec.start, approvalTtlMs);
  if (now >= deadline) return expired;
  const remindAt = new Date(requestedAt.getTime() + REMIND_AFTER_MS);
  if (request.isReminded || remindAt >= deadline) return deadline;
  return now >= remindAt ? { type: 'reminded' } : remindAt;
}

/** Whether a migration has been blocked for {@link MAX_START_DELAY_MS}. */
export function isPastStartDeadline({ stallReason, history }: Migration, now: Date): boolean {
  if (stallReason === undefined || history.stall === undefined) return false;
  return now.getTime() - Date.parse(history.stall.at) >= MAX_START_DELAY_MS;
}

/**
 * Returns when an unapproved request expires. With a fixed start time, that is the latest possible start;
 * otherwise it is `approvalTtlMs` after the request.
 */
export function getApprovalDeadline(requestedAt: Date, start: StartPolicy, approvalTtlMs: number): Date {
  return start.kind === 'at'
    ? new Date(Date.parse(start.at) + MAX_START_DELAY_MS)
    : new Date(requestedAt.getTime() + approvalTtlMs);
}
