import { afterEach, assert, beforeEach, expect, it, vi } from 'vitest';
import { createPasswordAttemptLimiter } from '../../../../src/slack/form/password-attempts.ts';
import { checkCredentials } from '../../../../src/slack/form/password-check.ts';
import { createIdleSlack } from '../../../support/app/idle-slack.ts';
import { buildClusterFacts } from '../../../support/domain/clusters.ts';
import { buildForm } from '../../../support/views/forms.ts';

const MINUTE_MS = 60_000;

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

it('blocks only the user with five wrong passwords in 15 minutes, even with correct ones between them', () => {
  const limiter = createPasswordAttemptLimiter();
  const blocked = [0, MINUTE_MS, 0, 0, 14 * MINUTE_MS, MINUTE_MS - 1].map((pauseMs) => {
    vi.advanceTimersByTime(pauseMs);
    const forgetCorrect = limiter.startAttempt('U0ADA');
    limiter.startAttempt('U0ADA');
    forgetCorrect();
    return limiter.isBlocked('U0ADA');
  });
  expect(blocked.indexOf(true)).toBe(5);
  expect(limiter.isBlocked('U0GRACE')).toBe(false);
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
    const slack = await createIdleSlack();
    Object.assign(slack.engine, { checkSecrets: precheck });
    await Promise.allSettled(Array.from({ length: 20 }, () => checkCredentials(slack, 'U0ADA', check)));
    expect(precheck).toHaveBeenCalledTimes(5);
    expect(slack.passwordAttempts.isBlocked('U0ADA')).toBe(isBlocked);

    // A lockout must not prevent a recovery that needs no new password.
    await Promise.allSettled([checkCredentials(slack, 'U0ADA', { ...check, secrets: {} })]);
    expect(precheck).toHaveBeenCalledTimes(6);
  },
);
