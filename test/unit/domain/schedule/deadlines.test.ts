/** When approvers are reminded, and when a request or a migration expires. Each request is made at minute 0. */
import { describe, expect, it } from 'vitest';
import type { StartPolicy } from '../../../../src/domain/events/events.ts';
import { DAY_MS } from '../../../../src/domain/schedule/calendar.ts';
import {
  findNextDeadline,
  getApprovalDeadline,
  isPastStartDeadline,
} from '../../../../src/domain/schedule/deadlines.ts';
import { buildRequest, type RequestBuilder } from '../../../support/domain/request-builder.ts';
import { atMinute, isoAtMinute, TWO_MIGRATIONS } from '../../../support/domain/requests.ts';

const REMINDER_EVENT = { type: 'reminded' } as const;
const EXPIRY_EVENT = { type: 'terminated', outcome: 'expired' } as const;
const MINUTES_PER_DAY = 24 * 60;

/** Finds the next deadline at a minute. Approvers have `minutesToApprove` from the request on. */
function findDeadline({ request }: RequestBuilder, { minute = 5, minutesToApprove = 60 } = {}) {
  return findNextDeadline(request, atMinute(minute), minutesToApprove * 60_000);
}

describe('the next deadline of a request that awaits approval', () => {
  it('is the reminder after 15 minutes, even if that is overdue', () => {
    const deadline = findDeadline(buildRequest(), { minute: 59, minutesToApprove: 60 });

    expect(deadline).toEqual({ at: atMinute(15), event: REMINDER_EVENT });
  });

  it('is the expiry once that is due, even if the reminder was never sent', () => {
    const deadline = findDeadline(buildRequest(), { minute: 60, minutesToApprove: 60 });

    expect(deadline).toEqual({ at: atMinute(60), event: EXPIRY_EVENT });
  });

  it('is the expiry if the reminder after 15 minutes would come no earlier', () => {
    const deadline = findDeadline(buildRequest(), { minute: 5, minutesToApprove: 15 });

    expect(deadline).toEqual({ at: atMinute(15), event: EXPIRY_EVENT });
  });

  it('is the expiry once the approvers have been reminded', () => {
    const reminded = buildRequest().atMinute(15).recordLifecycle(REMINDER_EVENT);

    const deadline = findDeadline(reminded, { minute: 20, minutesToApprove: 60 });

    expect(deadline).toEqual({ at: atMinute(60), event: EXPIRY_EVENT });
  });

  it('is still the reminder at minute 15 after the first of two approvals', () => {
    const partlyApproved = buildRequest({ requiredApprovals: 2 }).atMinute(1).approve();

    expect(findDeadline(partlyApproved, { minute: 5 })).toEqual({ at: atMinute(15), event: REMINDER_EVENT });
  });

  it('is an expiry that the first of two approvals has not postponed', () => {
    const partlyApproved = buildRequest({ requiredApprovals: 2 }).atMinute(1).approve();
    partlyApproved.atMinute(15).recordLifecycle(REMINDER_EVENT);

    const deadline = findDeadline(partlyApproved, { minute: 20, minutesToApprove: 60 });

    expect(deadline).toEqual({ at: atMinute(60), event: EXPIRY_EVENT });
  });

  // An overdue deadline that changes nothing would make the request due on every tick.
  it('does not exist once the request is rejected', () => {
    const builder = buildRequest().recordLifecycle({ type: 'terminated', outcome: 'rejected' });

    expect(findDeadline(builder)).toBeUndefined();
  });
});

describe('the next deadline of an approved request', () => {
  it('is its expiry 30 days after the last approval, while a migration has yet to start', () => {
    const builder = buildRequest({ ...TWO_MIGRATIONS, requiredApprovals: 2 });
    builder.atMinute(1).approve().atMinute(2).approve('U0LINUS').atMinute(3).migrate();

    expect(findDeadline(builder)).toEqual({ at: atMinute(2 + 30 * MINUTES_PER_DAY), event: EXPIRY_EVENT });
  });

  it('is its expiry 30 days after the approval while its migration is blocked', () => {
    const blocked = buildRequest().atMinute(1).approve().atMinute(2).stall({ reason: 'blocked' });

    expect(findDeadline(blocked)).toEqual({ at: atMinute(1 + 30 * MINUTES_PER_DAY), event: EXPIRY_EVENT });
  });

  it('does not exist once its only cluster has left the source, even if the migration has stalled', () => {
    const builder = buildRequest().approve().moveOut().stall({ reason: 'unreachable' });

    expect(findDeadline(builder)).toBeUndefined();
  });
});

describe('the deadline for the approval, if approvers have a day', () => {
  const getDeadline = (start: StartPolicy) => getApprovalDeadline(buildRequest({ start }).request, DAY_MS);

  it('is a day after the request if that has no fixed start time', () => {
    expect(getDeadline({ kind: 'off-peak' })).toEqual(atMinute(MINUTES_PER_DAY));
  });

  it('is two hours after a fixed start time, even if that is days away', () => {
    const startMinute = 4 * MINUTES_PER_DAY;

    expect(getDeadline({ kind: 'at', at: isoAtMinute(startMinute) })).toEqual(atMinute(startMinute + 120));
  });

  it('is two hours after a fixed start time, even if that leaves less than a day', () => {
    expect(getDeadline({ kind: 'at', at: isoAtMinute(90) })).toEqual(atMinute(90 + 120));
  });
});

describe('a migration that was first blocked at minute 1', () => {
  const TWO_HOURS_LATER = atMinute(1 + 120);
  const blockAtMinute1 = () => buildRequest().approve().atMinute(1).stall({ reason: 'blocked' });

  it('has not missed its start a minute before two hours have passed', () => {
    expect(isPastStartDeadline(blockAtMinute1().migration, atMinute(1 + 119))).toBe(false);
  });

  it('has missed its start after two hours, even if it recovered and then failed for another reason', () => {
    const builder = blockAtMinute1().atMinute(2).record({ type: 'stall-cleared' });
    builder.atMinute(3).stall({ reason: 'unreachable' });

    expect(isPastStartDeadline(builder.migration, TWO_HOURS_LATER)).toBe(true);
  });

  it('has not missed its start after two hours if it is no longer blocked', () => {
    const builder = blockAtMinute1().atMinute(2).record({ type: 'stall-cleared' });

    expect(isPastStartDeadline(builder.migration, TWO_HOURS_LATER)).toBe(false);
  });

  it('gets two new hours if it recovered during a pause, and is blocked again after Resume', () => {
    const builder = blockAtMinute1().atMinute(2).pause().record({ type: 'stall-cleared' }).resume();
    builder.atMinute(5).stall({ reason: 'blocked' });

    expect(isPastStartDeadline(builder.migration, TWO_HOURS_LATER)).toBe(false);
    expect(isPastStartDeadline(builder.migration, atMinute(5 + 120))).toBe(true);
  });

  it("also gets those two new hours if it is its request's second migration", () => {
    const builder = buildRequest(TWO_MIGRATIONS).approve().nextMigration();
    builder.atMinute(1).stall({ reason: 'blocked' });
    builder.atMinute(2).pause().record({ type: 'stall-cleared' }).resume();
    builder.atMinute(5).stall({ reason: 'blocked' });

    const overdue = builder.request.migrations.filter((migration) =>
      isPastStartDeadline(migration, TWO_HOURS_LATER),
    );

    expect(overdue).toEqual([]);
  });

  it('gets no more time from a pause during which it stayed blocked', () => {
    const builder = blockAtMinute1().atMinute(2).pause().resume();
    builder.atMinute(5).stall({ reason: 'blocked' });

    expect(isPastStartDeadline(builder.migration, TWO_HOURS_LATER)).toBe(true);
  });
});
