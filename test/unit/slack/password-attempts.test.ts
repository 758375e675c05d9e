import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { createPasswordAttemptLimiter } from '../../../src/slack/form/password-attempts.ts';

const MINUTE_MS = 60_000;

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

/** Records one wrong password of Ada after each of the pauses. */
function failAfter(pausesMs: readonly number[]) {
  const limiter = createPasswordAttemptLimiter();
  for (const pauseMs of pausesMs) {
    vi.advanceTimersByTime(pauseMs);
    limiter.recordFailure('U0ADA');
  }
  return limiter;
}

it.each([
  ['allows another try after four wrong passwords', [0, 0, 0, 0], false],
  ['blocks a user after five wrong passwords', [0, 0, 0, 0, 0], true],
  [
    'blocks a user whose fifth wrong password comes just within 15 minutes',
    [0, 0, 0, 0, 15 * MINUTE_MS - 1],
    true,
  ],
  ['no longer counts a wrong password after 15 minutes', [0, MINUTE_MS, 0, 0, 14 * MINUTE_MS], false],
  [
    'keeps counting the later wrong passwords when one expires',
    [0, MINUTE_MS, 0, 0, 14 * MINUTE_MS, 0],
    true,
  ],
])('%s', (_, pausesMs, isBlocked) => {
  expect(failAfter(pausesMs).isBlocked('U0ADA')).toBe(isBlocked);
});

it("does not block a user for another user's wrong passwords", () => {
  expect(failAfter([0, 0, 0, 0, 0]).isBlocked('U0GRACE')).toBe(false);
});
