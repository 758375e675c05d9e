/** When approvers are reminded, and when a request or migration expires because it has not started. */

import type { LifecycleEvent, RequestSpec } from '../events/events.ts';
import type { Migration } from '../migration/migration.ts';
import { isPending } from '../migration/migration.ts';
import type { MigrationRequest } from '../request/request.ts';
import { DAY_MS, HOUR_MS } from './calendar.ts';

/** How late a migration may start. One that stays blocked for this long ends as `not-migrated`. */
export const MAX_START_DELAY_MS = 2 * HOUR_MS;
/** How long an approval lasts. Migrations that have not started by then end as `not-migrated`. */
export const APPROVAL_VALIDITY_MS = 30 * DAY_MS;
const REMIND_AFTER_MS = 15 * 60_000;

/** A time at which a request changes without anyone's action, and the event that is then due. */
interface Deadline {
  readonly at: Date;
  readonly event: LifecycleEvent;
}

/** Finds a request's next reminder or its expiry, which may be overdue. Returns `undefined` if it has neither. */
export function findNextDeadline(
  request: MigrationRequest,
  now: Date,
  approvalTtlMs: number,
): Deadline | undefined {
  if (request.termination !== undefined) return undefined;
  const expiry: LifecycleEvent = { type: 'terminated', outcome: 'expired' };

  // An approval is valid from the last approver's click on. Its expiry affects only migrations that have yet to start.
  if (request.isApproved) {
    if (!request.migrations.some(isPending)) return undefined;
    const approvedAtMs = Date.parse(request.approvals.at(-1)?.at ?? '');
    return { at: new Date(approvedAtMs + APPROVAL_VALIDITY_MS), event: expiry };
  }

  const expiresAt = getApprovalDeadline(request, approvalTtlMs);
  const remindAt = new Date(Date.parse(request.requestedAt) + REMIND_AFTER_MS);
  const needsReminder = !request.isReminded && remindAt < expiresAt && now < expiresAt;
  if (needsReminder) return { at: remindAt, event: { type: 'reminded' } };

  return { at: expiresAt, event: expiry };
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
export function getApprovalDeadline(
  request: { readonly requestedAt: string; readonly spec: Pick<RequestSpec, 'start'> },
  approvalTtlMs: number,
): Date {
  const { start } = request.spec;
  if (start.kind === 'at') return new Date(Date.parse(start.at) + MAX_START_DELAY_MS);
  return new Date(Date.parse(request.requestedAt) + approvalTtlMs);
}
