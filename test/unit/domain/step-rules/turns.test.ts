/** Which lane works on a migration, and when a lane is due. */
import { describe, expect, it } from 'vitest';
import { findLane, getTimeUntilWatch } from '../../../../src/domain/step-rules/turns.ts';
import { buildRequest } from '../../../support/domain/request-builder.ts';
import { atMinute, TWO_MIGRATIONS, UNRESTRICTED_SCHEDULE } from '../../../support/domain/requests.ts';

const TIMING = { ...UNRESTRICTED_SCHEDULE, wallClock: atMinute(30), monotonicMs: 5_000 };

describe('a migration that is blocked', () => {
  it('is in the blocked lane, so that its repeated checks do not hold up the active one', () => {
    const { request } = buildRequest().approve().stall({ reason: 'blocked' });

    expect(findLane({ ...TIMING, request, index: 0 })).toBe('blocked');
  });
});

describe('a paused request with two waiting migrations', () => {
  const buildContext = () => ({ ...TIMING, request: buildRequest(TWO_MIGRATIONS).approve().pause().request });
  const dueIn = (waitMs: number) => ({ dueAt: TIMING.monotonicMs + waitMs });

  it('makes the waiting lane due at once while one of its migrations has not been observed', () => {
    expect(getTimeUntilWatch(buildContext(), 'waiting', { 0: dueIn(60_000) })).toBe(0);
  });

  it('makes the waiting lane due with its earliest migration once both have been observed', () => {
    expect(getTimeUntilWatch(buildContext(), 'waiting', { 0: dueIn(60_000), 1: dueIn(15_000) })).toBe(15_000);
  });

  it('never makes the blocked lane due, because it has no migration', () => {
    expect(getTimeUntilWatch(buildContext(), 'blocked', {})).toBe(Number.POSITIVE_INFINITY);
  });
});
