import { afterEach, assert, beforeEach, expect, it, vi } from 'vitest';
import type { SlackContext } from '../../../../src/slack/context.ts';
import { createPasswordAttemptLimiter } from '../../../../src/slack/form/password-attempts.ts';
import { checkCredentials } from '../../../../src/slack/form/password-check.ts';
import { buildClusterFacts } from '../../../fixtures/clusters.ts';
import { buildForm } from '../../../fixtures/forms.ts';

const MINUTE_MS = 60_000;

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

/** Records one wrong password of Ada after each of the pauses. */
function failAfter(pausesMs: readonly number[]) {
  const limiter = createPasswordAttemptLimiter();
  for (const pauseMs of pausesMs) {
    vi.advanceTimersByTime(pauseMs);
    limiter.startAttempt('U0ADA');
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

it.each([
  ['wrong passwords', true, async () => ({ hasGuess: true })],
  ['correct passwords', false, async () => ({ hasGuess: false })],
  ['an unreachable OCP', false, () => Promise.reject(new Error('No response.'))],
])(
  'checks only five of many parallel forms with %s (blocked afterward: %s)',
  async (_, isBlocked, respond) => {
    const precheck = vi.fn(respond);
    const prompts = buildForm(
      [[buildClusterFacts(), buildClusterFacts({ name: 'crm' })]],
      'sh',
    ).takeoverRequirements;
    assert(prompts);
    const check = { prompts, migrations: [], secrets: { 'root@sys': { 'orders:1002': 'a guess' } } };
    const passwordAttempts = createPasswordAttemptLimiter();
    const slack = {
      engine: { checkSecrets: precheck },
      log: { warn: vi.fn() },
      passwordAttempts,
    } as unknown as SlackContext;
    await Promise.allSettled(Array.from({ length: 20 }, () => checkCredentials(slack, 'U0ADA', check)));
    expect(precheck).toHaveBeenCalledTimes(5);
    expect(passwordAttempts.isBlocked('U0ADA')).toBe(isBlocked);

    // A lockout must not prevent a recovery that needs no new password.
    await Promise.allSettled([checkCredentials(slack, 'U0ADA', { ...check, secrets: {} })]);
    expect(precheck).toHaveBeenCalledTimes(6);
  },
);
