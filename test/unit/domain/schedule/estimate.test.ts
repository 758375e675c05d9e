/**
 * How long a request's remaining migrations will take. Until one has been timed, Moveout guesses 15 minutes for each
 * cluster. Minute 0 is 10:00 UTC on Monday, November 2. A migration is timed from its start, with which `moveOut()`
 * begins.
 */
import { describe, expect, it } from 'vitest';
import type { RequestSpec } from '../../../../src/domain/events/events.ts';
import { estimateSchedule } from '../../../../src/domain/schedule/estimate.ts';
import { buildCalendar, type CalendarSettings } from '../../../support/domain/calendars.ts';
import { buildRequest, type RequestBuilder } from '../../../support/domain/request-builder.ts';
import { atMinute, buildClusterSpec, isoAtMinute } from '../../../support/domain/requests.ts';

const toMs = (minutes: number) => minutes * 60_000;

/** Starts a request with this many migrations, each of one cluster. */
function requestMigrations(count: number, spec: Partial<RequestSpec> = {}): RequestBuilder {
  const migrations = Array.from({ length: count }, (_, index) => [
    buildClusterSpec({ name: `shop${index}` }),
  ]);
  return buildRequest({ ...spec, migrations });
}

/** Runs the current migration, which takes this long, and turns to the next one. */
function migrateIn(builder: RequestBuilder, minutes: number): void {
  builder.moveOut().waitMinutes(minutes).takeOver().end('migrated').nextMigration();
}

function estimateAt(minute: number, { request }: RequestBuilder, settings?: CalendarSettings) {
  return estimateSchedule(request, atMinute(minute), buildCalendar(settings));
}

describe('the estimate before the first migration', () => {
  it('guesses 15 minutes for each migration, as if the request were approved now', () => {
    expect(estimateAt(10, requestMigrations(3))).toEqual({
      durationMs: toMs(3 * 15),
      endsAt: isoAtMinute(10 + 3 * 15),
      nights: [{ startsAt: isoAtMinute(10), clusters: 3 }],
      isGuess: true,
    });
  });

  it('counts a primary and its standby as two clusters', () => {
    const pair = [buildClusterSpec({ name: 'replica', type: 'STANDBY' }), buildClusterSpec()];

    expect(estimateAt(10, buildRequest({ migrations: [pair] }).approve())).toEqual({
      durationMs: toMs(2 * 15),
      endsAt: isoAtMinute(10 + 2 * 15),
      nights: [{ startsAt: isoAtMinute(10), clusters: 2 }],
      isGuess: true,
    });
  });

  it('moves migrations to the next night if no more than half an hour of off-peak time is left', () => {
    const builder = requestMigrations(3, { start: { kind: 'off-peak' } }).approve();

    const estimate = estimateAt(10, builder, { offPeak: 'Mon 22:00-22:40; Tue 22:00-02:00' });

    // The first migration ends on Monday at 22:15, which leaves 25 minutes.
    expect(estimate).toEqual({
      durationMs: toMs(3 * 15),
      endsAt: '2026-11-03T22:30:00.000Z',
      nights: [
        { startsAt: '2026-11-02T22:00:00.000Z', clusters: 1 },
        { startsAt: '2026-11-03T22:00:00.000Z', clusters: 2 },
      ],
      isGuess: true,
    });
  });

  it('does not exist for an off-peak start without off-peak hours, which can never happen', () => {
    expect(estimateAt(10, buildRequest({ start: { kind: 'off-peak' } }).approve())).toBeUndefined();
  });
});

describe('the estimate of a request in progress', () => {
  it('begins with the running migration, even if an earlier one still waits, and leaves out one that has ended', () => {
    const builder = requestMigrations(3).approve().end('not-migrated');
    builder.nextMigration().nextMigration().atMinute(4).moveOut();

    expect(estimateAt(10, builder)).toEqual({
      durationMs: toMs(2 * 15),
      endsAt: isoAtMinute(4 + 2 * 15),
      nights: [{ startsAt: isoAtMinute(4), clusters: 2 }],
      isGuess: true,
    });
  });

  // The first took one minute, so the second, which began at minute 4, should have ended at minute 5.
  it('ends now, not in the past, if the last migration takes longer than expected', () => {
    const builder = requestMigrations(2).approve();
    migrateIn(builder, 1);
    builder.atMinute(4).moveOut();

    expect(estimateAt(10, builder)).toEqual({
      durationMs: toMs(1),
      endsAt: isoAtMinute(10),
      nights: [{ startsAt: isoAtMinute(4), clusters: 1 }],
      isGuess: false,
    });
  });

  it('leaves out the migrations that were canceled while one is running', () => {
    const builder = requestMigrations(3).approve().atMinute(4).moveOut().cancel();

    expect(estimateAt(10, builder)).toMatchObject({ durationMs: toMs(15), nights: [{ clusters: 1 }] });
  });

  it('counts a stalled migration as starting now, because it may need its full time again', () => {
    const builder = buildRequest()
      .approve()
      .atMinute(1)
      .moveOut()
      .atMinute(2)
      .stall({ reason: 'unreachable' });

    expect(estimateAt(10, builder)).toEqual({
      durationMs: toMs(15),
      endsAt: isoAtMinute(10 + 15),
      nights: [{ startsAt: isoAtMinute(10), clusters: 1 }],
      isGuess: true,
    });
  });

  it('shifts a migration by the three minutes for which it was stalled', () => {
    const builder = buildRequest().approve().atMinute(1).moveOut();
    builder.atMinute(5).stall({ reason: 'unreachable' }).waitMinutes(3).record({ type: 'stall-cleared' });

    expect(estimateAt(10, builder)).toEqual({
      durationMs: toMs(15),
      endsAt: isoAtMinute(1 + 3 + 15),
      nights: [{ startsAt: isoAtMinute(1 + 3), clusters: 1 }],
      isGuess: true,
    });
  });

  it('does not exist once every migration has ended', () => {
    expect(estimateAt(10, buildRequest().approve().migrate())).toBeUndefined();
  });
});

describe('the time that is expected for each remaining migration', () => {
  it('is what the first one took without its stall', () => {
    const builder = requestMigrations(3).approve().atMinute(1).moveOut();
    builder.atMinute(2).stall({ reason: 'unreachable' }).atMinute(3).stall({ reason: 'unreachable' });
    builder.atMinute(6).takeOver().atMinute(8).end('migrated');

    // It ran from minute 1 to 8, and was stalled from minute 2 to 6. That leaves 3 minutes.
    expect(estimateAt(30, builder)).toMatchObject({ durationMs: toMs(2 * 3), isGuess: false });
  });

  it('is still the guess after a migration that was rolled back', () => {
    const builder = requestMigrations(3).approve().moveOut().waitMinutes(1).end('rolled-back');

    expect(estimateAt(30, builder)).toMatchObject({ durationMs: toMs(2 * 15), isGuess: true });
  });

  it('is still the guess after a migration that succeeded without Moveout having started it', () => {
    const builder = requestMigrations(3).approve().waitMinutes(1).end('migrated');

    expect(estimateAt(30, builder)).toMatchObject({ durationMs: toMs(2 * 15), isGuess: true });
  });

  it('is the median of the finished ones, so that one slow migration does not distort it', () => {
    const builder = requestMigrations(4).approve();
    migrateIn(builder, 10);
    migrateIn(builder, 50);
    migrateIn(builder, 9);

    expect(estimateAt(90, builder)?.endsAt).toBe(isoAtMinute(90 + 10));
  });

  it('is the longer time if two have finished', () => {
    const builder = requestMigrations(3).approve();
    migrateIn(builder, 10);
    migrateIn(builder, 20);

    expect(estimateAt(60, builder)?.endsAt).toBe(isoAtMinute(60 + 20));
  });
});
