/** The tests that Stryker runs against each mutant of `src/domain` and `src/engine`. */
import { defineConfig } from 'vitest/config';

export default defineConfig({
  test: {
    include: ['test/unit/{domain,engine}/**/*.test.ts'],
    isolate: false,
    // Stryker selects tests by their titles, so they must not be shortened.
    chaiConfig: { truncateThreshold: 0 },
  },
});
