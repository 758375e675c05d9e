/** Catches stale mutations right away, without waiting for the slow tests that apply them. */
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { MUTATIONS } from '../acceptance/mutations.ts';
import * as simulation from '../guarantees/simulation/mutations.ts';

it.each([...MUTATIONS, ...simulation.MUTATIONS])(
  'the search string of a mutation occurs exactly once in $file',
  async (mutation) => {
    const source = await readFile(join('src', mutation.file), 'utf8');
    const occurrences = source.split(mutation.search).length - 1;
    expect(occurrences, `Update this search string in mutations.ts: ${mutation.search}`).toBe(1);
  },
);
