import { expect, it } from 'vitest';
import { skipWithout } from '../../support/system/system-features.ts';
import { runChaosTest } from './kill-runner.ts';

it('migrates each cluster exactly once and loses nothing across 20 kills', {
  timeout: 1_200_000,
}, async (context) => {
  skipWithout(context, 'flock');

  expect(await runChaosTest(20, { hasShortWaits: true })).toEqual([]);
});
