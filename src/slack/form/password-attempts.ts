/** Limits wrong passwords per user, because the form could otherwise be used to guess root@sys passwords. */

/** The number of recent wrong passwords at which a user is blocked. */
export const MAX_WRONG_PASSWORDS = 5;

const WINDOW_MS = 15 * 60_000;

/** Counts each user's wrong passwords in a sliding 15-minute window. The counts are lost on restart. */
export interface PasswordAttemptLimiter {
  /** Whether the user must wait before trying another password. */
  isBlocked(userId: string): boolean;
  recordFailure(userId: string): void;
}

export function createPasswordAttemptLimiter(): PasswordAttemptLimiter {
  const failuresByUser = new Map<string, number>();

  function countFailures(userId: string): number {
    return failuresByUser.get(userId) ?? 0;
  }

  return {
    isBlocked: (userId) => countFailures(userId) >= MAX_WRONG_PASSWORDS,
    recordFailure(userId) {
      failuresByUser.set(userId, countFailures(userId) + 1);
      setTimeout(() => failuresByUser.set(userId, countFailures(userId) - 1), WINDOW_MS).unref();
    },
  };
}
