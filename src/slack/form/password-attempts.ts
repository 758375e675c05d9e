/** Limits wrong passwords per user, because the form could otherwise be used to guess root@sys passwords. */

/**
 * The number of recent submissions with wrong passwords at which a user is blocked. A submission counts once, however
 * many of its inputs are wrong, because it tries only one password for each account of a cluster.
 */
export const MAX_FAILED_ATTEMPTS = 5;

const WINDOW_MS = 15 * 60_000;

/** Counts each user's failed attempts in a sliding 15-minute window. The counts are lost on restart. */
export interface PasswordAttemptLimiter {
  /** Whether the user must wait before trying another password. */
  isBlocked(userId: string): boolean;
  /**
   * Counts an attempt as wrong from its start, so that parallel forms share the limit.
   *
   * @returns A function that takes the attempt back, to be called if it turns out not to be a wrong guess.
   */
  startAttempt(userId: string): () => void;
}

export function createPasswordAttemptLimiter(): PasswordAttemptLimiter {
  const attempts = new Set<{ readonly userId: string }>();
  return {
    isBlocked(userId) {
      const attemptsOfUser = [...attempts].filter((attempt) => attempt.userId === userId);
      return attemptsOfUser.length >= MAX_FAILED_ATTEMPTS;
    },
    startAttempt(userId) {
      const attempt = { userId };
      const forget = () => attempts.delete(attempt);
      attempts.add(attempt);
      setTimeout(forget, WINDOW_MS).unref();
      return forget;
    },
  };
}
