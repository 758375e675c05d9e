/** Limits wrong passwords per user, because the form could otherwise be used to guess root@sys passwords. */

/**
 * The number of recent submissions with wrong passwords at which a user is blocked. A submission counts once, however
 * many of its inputs are wrong, because it tries only one password for each account of a cluster.
 */
export const MAX_WRONG_GUESSES = 5;

const WINDOW_MS = 15 * 60_000;

/** Counts each user's wrong guesses in a sliding 15-minute window. The counts are lost on restart. */
export interface PasswordGuessLimiter {
  /** Whether the user must wait before trying another password. */
  isBlocked(userId: string): boolean;
  /**
   * Counts a guess as wrong from its start, so that parallel forms share the limit.
   *
   * @returns A function that takes the guess back, to be called if it turns out not to be a wrong guess.
   */
  startGuess(userId: string): () => void;
}

export function createPasswordGuessLimiter(): PasswordGuessLimiter {
  const guesses = new Set<{ readonly userId: string }>();
  return {
    isBlocked(userId) {
      const guessesOfUser = [...guesses].filter((guess) => guess.userId === userId);
      return guessesOfUser.length >= MAX_WRONG_GUESSES;
    },
    startGuess(userId) {
      const guess = { userId };
      const forget = () => guesses.delete(guess);
      guesses.add(guess);
      setTimeout(forget, WINDOW_MS).unref();
      return forget;
    },
  };
}
