/** When people are reminded to approve, and when a request or a part ends because nothing has begun. */

import type { Migration } from '../migration/history.ts';
import { isPending } from '../migration/migration.ts';
import { DAY_MS, HOUR_MS } from '../schedule/calendar.ts';
import type { LifecycleEvent, StartPolicy } from './events.ts';
import type { MigrationRequest } from './request.ts';

/** A part that could not begin for this long stays in its OCP. */
export const MAX_START_DELAY_MS = 2 * HOUR_MS;
/** A part ends if it has not begun this long after the approval. */
export const APPROVAL_VALIDITY_MS = 30 * DAY_MS;
const REMIND_AFTER_MS = 15 * 60_000;

/** What is due now, or when it will be. Undefined when nothing will. */
export function getDueAction(
  request: MigrationRequest,
  now: Date,
  approvalTtlMs: number,
): LifecycleEvent | Date | undefined {
  const expired = { type: 'closed', outcome: 'expired' } as const;
  if (request.isClosed) return undefined;
  if (request.isApproved) {
    const lasts = new Date(Date.parse(request.approvals.at(-1)?.at ?? '') + APPROVAL_VALIDITY_MS);
    const isAnyLeft = request.migrations.some(isPending);
    return isAnyLeft && now >= lasts ? expired : lasts;
  }
  const asked = new Date(request.requestedAt);
  const closes = getApprovalDeadline(asked, request.spec.start, approvalTtlMs);
  if (now >= closes) return expired;
  const remindAt = new Date(asked.getTime() + REMIND_AFTER_MS);
  if (request.isReminded || remindAt >= closes) return closes;
  return now >= remindAt ? { type: 'reminded' } : remindAt;
}

/** Whether a part could not begin for two hours. Then it stays in its OCP. */
export function isPastStartDeadline({ stallReason, history }: Migration, now: Date): boolean {
  if (stallReason === undefined || history.stall === undefined) return false;
  return now.getTime() - Date.parse(history.stall.at) >= MAX_START_DELAY_MS;
}

/** Voting closes two hours after a chosen start, since nothing begins later than that. */
export function getApprovalDeadline(requestedAt: Date, start: StartPolicy, approvalTtlMs: number): Date {
  return start.kind === 'at'
    ? new Date(Date.parse(start.at) + MAX_START_DELAY_MS)
    : new Date(requestedAt.getTime() + approvalTtlMs);
}
