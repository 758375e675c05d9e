import { describe, expect, it } from 'vitest';
import { sortBy } from '../../../src/lib/sorting.ts';

const getLength = (word: string) => word.length;

describe('sorting by rank', () => {
  it('puts the lowest rank first, and keeps the order of equal ranks', () => {
    expect(sortBy(['zone', 'sh', 'host', 'hz'], getLength)).toEqual(['sh', 'hz', 'zone', 'host']);
  });

  it('uses a second rank only between items whose first rank is equal', () => {
    const rankInitialH = (word: string) => (word.startsWith('h') ? 0 : 1);

    expect(sortBy(['zone', 'sh', 'host', 'hz'], getLength, rankInitialH)).toEqual([
      'hz',
      'sh',
      'host',
      'zone',
    ]);
  });
});
