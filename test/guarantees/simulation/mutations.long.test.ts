/**
 * Plants each bug in turn, and expects its situation to violate its invariant. `scenario-suite.ts` shows that the same
 * situation violates none without the bug.
 */
import { expect, it } from 'vitest';
import { PLANTED_BUGS } from './mutations.ts';
import { SITUATIONS } from './situations.ts';
import { sweep } from './sweep.ts';

it.each(PLANTED_BUGS)('finds a violation of $breaks if Moveout $title', async (mutation) => {
  const [result] = await sweep([SITUATIONS[mutation.situation]], { mutation, threads: 1 });

  const violated = result?.violations.map(({ invariant }) => invariant);
  expect(violated, result?.error).toContain(mutation.invariant);
});
