/**
 * The acceptance tests and the simulation must each detect planted bugs. A bug is planted by replacing a piece of text
 * in `src`, which fails once that code has changed. This notices it right away, without waiting for those slow tests.
 */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { MUTATIONS } from '../acceptance/mutations.ts';
import { PLANTED_BUGS } from '../guarantees/simulation/mutations.ts';

it.each([...MUTATIONS, ...PLANTED_BUGS])(
  'can still plant the bug $title, because its text occurs once in $file',
  ({ file, search }) => {
    const source = readFileSync(join('src', file), 'utf8');
    const occurrences = source.split(search).length - 1;

    expect(occurrences, `Update this search string in mutations.ts: ${search}`).toBe(1);
  },
);
