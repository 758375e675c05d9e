import { expect, it } from 'vitest';
import { groupBy } from '../../../src/lib/grouping.ts';

it('groups items by the content of their keys, in order of appearance', () => {
  expect(groupBy(['bb', 'c', 'aa'], ({ length }) => ({ length }))).toEqual([['bb', 'aa'], ['c']]);
});
