import { expect, it } from 'vitest';
import { runChaosTest } from './kill-runner.ts';

it('20 kills: each cluster moves once, and nothing is lost', { timeout: 1_200_000 }, async () => {
  expect(await runChaosTest(20)).toEqual([]);
});
