import { availableParallelism } from 'node:os';
import { defineConfig } from 'vitest/config';

const LONG = 'test/**/*.long.test.ts';
// Test files in a worker share their imports, because reloading them takes as long as the tests themselves.
const SHARED = {
  isolate: false,
  pool: 'threads',
  testTimeout: 180_000,
  hookTimeout: 180_000,
  // Vitest would otherwise shorten a title that it takes from a field of a case.
  chaiConfig: { truncateThreshold: 0 },
  // The default of one second is too short for a busy machine.
  expect: { poll: { timeout: 60_000, interval: 20 } },
} as const;

// The acceptance mutations run with these settings too.
export { SHARED };

export default defineConfig({
  test: {
    reporters: ['default', './test/tools/reporter.ts'],
    // Each worker loads all modules again, so more workers than cores pay off only in the long tests, which often wait.
    maxWorkers: Math.min(availableParallelism(), 3),
    // Code that runs only in a child process or a browser is not measured, and is reported as uncovered.
    coverage: { provider: 'v8', include: ['src/**/*.{ts,tsx}'], reporter: ['text-summary', 'html'] },
    projects: [
      { test: { ...SHARED, name: 'everyday', include: ['test/**/*.test.ts'], exclude: [LONG] } },
      { test: { ...SHARED, name: 'long', include: [LONG] } },
    ],
  },
});
