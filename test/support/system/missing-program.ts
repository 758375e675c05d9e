import type { TestContext } from 'vitest';

/**
 * Skips a test because a database server or the browser is missing, and gives the reason in the run's summary.
 *
 * @throws If `REQUIRE_TEST_PROGRAMS` is set. GitHub sets it, so that a failed installation cannot look like success.
 */
export function skipMissingProgram(context: Pick<TestContext, 'skip'>, reason: string): never {
  if (process.env.REQUIRE_TEST_PROGRAMS) throw new Error(`REQUIRE_TEST_PROGRAMS is set. ${reason}`);
  return context.skip(reason);
}
