/**
 * When a request starts or started, and when it may end. It is made and approved at minute 0, on November 2, 2026. The
 * estimate allows each remaining migration as long as the successful ones took, or else a guess of 15 minutes for each
 * cluster.
 */
import { describe, expect, it } from 'vitest';
import { buildCalendar } from '../../../support/domain/calendars.ts';
import { buildRequest, type RequestBuilder } from '../../../support/domain/request-builder.ts';
import { isoAtMinute, PAYMENTS, THREE_MIGRATIONS } from '../../../support/domain/requests.ts';
import { PAYMENTS_WITH_STANDBY } from './status-examples.ts';

const GUESSED_MINUTES = 15;
const START_AT_MINUTE_120 = { start: { kind: 'at', at: isoAtMinute(120) } } as const;

/** Returns the times that the status gives at minute 30. The tests leave out those that it lacks. */
function getTimesAtMinute30(builder: RequestBuilder) {
  const { startsAt, startedAt, estimate } = builder.atMinute(30).status;
  return { startsAt, startedAt, endsAt: estimate?.endsAt, isLowerBound: estimate?.isLowerBound };
}

describe('a request with a fixed start time', () => {
  it('starts then, and is estimated to end after 15 minutes each for a primary and its standby', () => {
    const builder = buildRequest({ ...PAYMENTS_WITH_STANDBY, ...START_AT_MINUTE_120 }).approve();

    expect(getTimesAtMinute30(builder)).toEqual({
      startsAt: isoAtMinute(120),
      endsAt: isoAtMinute(120 + 2 * GUESSED_MINUTES),
      isLowerBound: false,
    });
  });

  it('no longer waits for it once someone has moved the cluster out, and needs at least 15 minutes from now', () => {
    const builder = buildRequest(START_AT_MINUTE_120).approve();
    builder.stall({ reason: 'moved-externally', locations: { [PAYMENTS]: 'none' } });

    expect(getTimesAtMinute30(builder)).toEqual({
      endsAt: isoAtMinute(30 + GUESSED_MINUTES),
      isLowerBound: true,
    });
  });

  it('has neither a start nor an estimate once it is canceled', () => {
    const builder = buildRequest(START_AT_MINUTE_120).approve().cancel();

    expect(getTimesAtMinute30(builder)).toEqual({});
  });
});

describe('the pause after the canary', () => {
  it('is not announced unless the requester asks for it with `pauseAfterFirst`', () => {
    const { status } = buildRequest(THREE_MIGRATIONS).approve();

    expect(status.isCanaryPending).toBe(false);
  });

  it('is not announced for a primary with its standby, because no other migration follows theirs', () => {
    const { status } = buildRequest({ ...PAYMENTS_WITH_STANDBY, pauseAfterFirst: true }).approve();

    expect(status.isCanaryPending).toBe(false);
  });

  // The canary is the first migration that succeeds.
  it('is still ahead if the first migration was given up, so the estimate for the other two is a lower bound', () => {
    const builder = buildRequest({ ...THREE_MIGRATIONS, pauseAfterFirst: true })
      .approve()
      .end('not-migrated');

    expect(builder.status.isCanaryPending).toBe(true);
    expect(getTimesAtMinute30(builder)).toEqual({
      endsAt: isoAtMinute(30 + 2 * GUESSED_MINUTES),
      isLowerBound: true,
    });
  });
});

describe('a batch of three in which one migration took four minutes', () => {
  /** Returns a batch whose first migration ran from minute 1 to minute 5. */
  const buildTimedBatch = () =>
    buildRequest(THREE_MIGRATIONS).approve().atMinute(1).moveOut().atMinute(5).end('migrated');

  it('needs at least four minutes for each of the other two while it is paused', () => {
    const builder = buildTimedBatch().pause();

    expect(getTimesAtMinute30(builder)).toEqual({
      startedAt: isoAtMinute(1),
      endsAt: isoAtMinute(30 + 2 * 4),
      isLowerBound: true,
    });
  });

  it('needs at least four minutes for each of the other two while one of them is blocked', () => {
    const builder = buildTimedBatch().nextMigration().stall({ reason: 'blocked' });

    expect(getTimesAtMinute30(builder)).toEqual({
      startedAt: isoAtMinute(1),
      endsAt: isoAtMinute(30 + 2 * 4),
      isLowerBound: true,
    });
  });

  it('has only a lower bound while the second migration is rolling back, which will pause the request', () => {
    const builder = buildTimedBatch().nextMigration().atMinute(6).moveOut().chooseRecovery('roll-back');

    // The second migration has used up its four minutes, so only the third one adds time.
    expect(getTimesAtMinute30(builder)).toEqual({
      startedAt: isoAtMinute(1),
      endsAt: isoAtMinute(30 + 4),
      isLowerBound: true,
    });
  });

  // The first was rolled back, so only the second one, from minute 6 to 10, is timed.
  it('has an ordinary estimate for its last migration once a rollback has ended and the request was resumed', () => {
    const builder = buildRequest(THREE_MIGRATIONS)
      .approve()
      .atMinute(1)
      .moveOut()
      .chooseRecovery('roll-back');
    builder.atMinute(3).end('rolled-back').resume();
    builder.nextMigration().atMinute(6).moveOut().atMinute(10).end('migrated');

    expect(getTimesAtMinute30(builder)).toEqual({
      startedAt: isoAtMinute(1),
      endsAt: isoAtMinute(30 + 4),
      isLowerBound: false,
    });
  });

  it('has started with its earliest migration, even if that is the second in order', () => {
    const builder = buildRequest(THREE_MIGRATIONS).approve();
    builder.nextMigration().atMinute(2).moveOut().atMinute(6).end('migrated');
    builder.previousMigration().atMinute(7).start();

    // The first migration has not sent its move-out yet, so it still needs its four minutes, like the third.
    expect(getTimesAtMinute30(builder)).toEqual({
      startedAt: isoAtMinute(2),
      endsAt: isoAtMinute(30 + 2 * 4),
      isLowerBound: false,
    });
  });
});

// An approval lasts 30 days, so that of November 2 expires on December 2.
describe('the start of a request on a day with a change freeze', () => {
  function findStartOnFrozenDay(builder: RequestBuilder, day: string): string | undefined {
    return builder.deriveStatus({ calendar: buildCalendar({ freeze: day }), now: new Date(day) }).startsAt;
  }

  it('is the next midnight if an approval is missing, as if that were given now, however old the first one is', () => {
    const builder = buildRequest({ requiredApprovals: 2 }).approve();

    expect(findStartOnFrozenDay(builder, '2026-12-05')).toBe('2026-12-06T00:00:00.000Z');
  });

  it('is the next midnight if it is paused, as if it were resumed now', () => {
    const builder = buildRequest().approve().pause();

    expect(findStartOnFrozenDay(builder, '2026-11-05')).toBe('2026-11-06T00:00:00.000Z');
  });

  it('is not given if it is paused and its approval has expired, because Resume does not renew that', () => {
    const builder = buildRequest().approve().pause();

    expect(findStartOnFrozenDay(builder, '2026-12-05')).toBeUndefined();
  });
});
