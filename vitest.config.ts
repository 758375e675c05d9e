import { defineConfig } from 'vitest/config';

const LONG = 'test/**/*.long.test.ts';
// The files of a worker share what they import: loading it again for each takes as long as the tests.
const SHARED = { isolate: false, pool: 'threads', testTimeout: 90_000, hookTimeout: 90_000 } as const;

export default defineConfig({
  test: {
    reporters: ['default', './test/tools/reporter.ts'],
    // Many tests wait for a process, a socket or a timer, so three workers are worth more than one a core.
    maxWorkers: 3,
    projects: [
      { test: { ...SHARED, name: 'everyday', include: ['test/**/*.test.ts'], exclude: [LONG] } },
      { test: { ...SHARED, name: 'long', include: [LONG] } },
    ],
  },
});
