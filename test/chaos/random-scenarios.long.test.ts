import { it } from 'vitest';
import { checkRandomScenarios } from './scenario-generator.ts';

it('keeps its promises in 200 random stories', { timeout: 1_800_000 }, () =>
  // A new seed each time: a story that fails is printed with its seed.
  checkRandomScenarios({ numRuns: 200 }),
);
