/** Runs the fixed seeds against Moveout. `npm run simulate` runs new ones. */
import { expect, it } from 'vitest';
import { FIXED_SEEDS } from './generator.ts';
import { KNOWN_DEFECTS } from './known-violations.ts';
import { isFailure, sweep } from './sweep.ts';

const TIMEOUT = { timeout: 3_600_000 };

it('finds only known violations in the fixed seeds', TIMEOUT, async () => {
  const failures = (await sweep(FIXED_SEEDS)).filter(isFailure);
  expect(failures, 'Examine a seed with: npm run simulate -- shrink <seed>').toEqual([]);
});

it('lists only defects that their examples still show', TIMEOUT, async () => {
  const defects = Object.entries(KNOWN_DEFECTS);
  const results = await sweep(
    defects.map(([, { example }]) => example),
    { threads: 1 },
  );
  const missing = defects.filter(
    ([name], index) => !results[index]?.violations.some(({ knownAs }) => knownAs === name),
  );
  expect(missing.map(([name]) => name)).toEqual([]);
});
