/** A user with five wrong passwords in 15 minutes is blocked, so that the form cannot be used to guess passwords. */
import { afterEach, assert, beforeEach, describe, expect, it, vi } from 'vitest';
import { checkCredentials } from '../../../../src/slack/form/password-check.ts';
import { createPasswordGuessLimiter } from '../../../../src/slack/form/password-guesses.ts';
import { createIdleSlack } from '../../../support/app/idle-slack.ts';
import { buildClusterFacts } from '../../../support/domain/clusters.ts';
import { buildForm } from '../../../support/views/forms.ts';

const MINUTE_MS = 60_000;

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

describe('the limit on wrong passwords', () => {
  /**
   * Creates a limiter that has just counted this many wrong passwords of Ada's. A guess is wrong until it is undone.
   */
  function createLimiterAfter(wrongCount: number) {
    const limiter = createPasswordGuessLimiter();
    for (let count = 0; count < wrongCount; count += 1) limiter.startGuess('U0ADA');
    return limiter;
  }

  it('blocks a user at the fifth, and no other user', () => {
    const limiter = createLimiterAfter(4);
    expect(limiter.isBlocked('U0ADA')).toBe(false);

    limiter.startGuess('U0ADA');

    expect(limiter.isBlocked('U0ADA')).toBe(true);
    expect(limiter.isBlocked('U0GRACE')).toBe(false);
  });

  it('neither counts a correct password nor starts over after one', () => {
    const limiter = createLimiterAfter(4);

    const markAsCorrect = limiter.startGuess('U0ADA');
    markAsCorrect();
    expect(limiter.isBlocked('U0ADA')).toBe(false);

    limiter.startGuess('U0ADA');
    expect(limiter.isBlocked('U0ADA')).toBe(true);
  });

  it('forgets each wrong password after exactly 15 minutes, and keeps the later ones', () => {
    const limiter = createLimiterAfter(1);
    vi.advanceTimersByTime(MINUTE_MS);
    for (let count = 0; count < 4; count += 1) limiter.startGuess('U0ADA');

    vi.advanceTimersByTime(14 * MINUTE_MS - 1);
    expect(limiter.isBlocked('U0ADA')).toBe(true);

    vi.advanceTimersByTime(1);
    expect(limiter.isBlocked('U0ADA')).toBe(false);

    limiter.startGuess('U0ADA');
    expect(limiter.isBlocked('U0ADA')).toBe(true);
  });
});

describe('20 forms that a user submits in parallel', () => {
  /**
   * Submits them, each with a password for one of its two clusters. `respond` is the OCP's check of that password, and
   * `hasGuess` means that it is wrong. A check counts as wrong while it runs, so the sixth form finds the user blocked.
   */
  async function submitInParallel(respond: () => Promise<{ hasGuess: boolean }>) {
    const checkSecrets = vi.fn(respond);
    const form = buildForm([[buildClusterFacts(), buildClusterFacts({ name: 'crm' })]], 'sh');
    const prompts = form.takeoverRequirements;
    assert(prompts);
    const origin = { kind: 'action', requestId: 'any' } as const;
    const check = { origin, prompts, migrations: [], secrets: { 'root@sys': { 'orders:1002': 'a guess' } } };
    const slack = await createIdleSlack();
    Object.assign(slack.engine, { checkSecrets });

    await Promise.allSettled(Array.from({ length: 20 }, () => checkCredentials(slack, 'U0ADA', check)));
    return { slack, check, checkSecrets };
  }

  it.each([
    {
      title: 'get only five checks, and block the user if the passwords are wrong',
      respond: async () => ({ hasGuess: true }),
      isBlocked: true,
    },
    {
      title: 'get only five checks, but do not block the user if the passwords are correct',
      respond: async () => ({ hasGuess: false }),
      isBlocked: false,
    },
    {
      title: 'get only five checks, but do not block the user if the OCP is unreachable',
      respond: () => Promise.reject(new Error('No response.')),
      isBlocked: false,
    },
  ])('$title', async ({ respond, isBlocked }) => {
    const { slack, checkSecrets } = await submitInParallel(respond);

    expect(checkSecrets).toHaveBeenCalledTimes(5);
    expect(slack.passwordGuesses.isBlocked('U0ADA')).toBe(isBlocked);
  });

  it('do not keep the blocked user from a recovery that needs no new password', async () => {
    const { slack, check, checkSecrets } = await submitInParallel(async () => ({ hasGuess: true }));
    checkSecrets.mockClear();

    await checkCredentials(slack, 'U0ADA', { ...check, secrets: {} });

    expect(checkSecrets).toHaveBeenCalledOnce();
  });
});
