import { it } from 'vitest';
import { checkRandomScenarios } from './scenario-generator.ts';

it('upholds the invariants in 200 random scenarios', { timeout: 1_800_000 }, () =>
  // Each run uses a new seed, which is printed if a scenario fails.
  checkRandomScenarios({ numRuns: 200 }),
);
