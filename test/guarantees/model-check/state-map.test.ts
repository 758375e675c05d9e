/** The model checker visits each state once, so it must recognize equal states, and never confuse different ones. */
import { expect, it } from 'vitest';
import { createStateMap } from './state-map.ts';

function isSameState(first: unknown, second: unknown): boolean {
  const map = createStateMap<'first' | 'second'>();
  map.getOrCreate(first, () => 'first');
  return map.getOrCreate(second, () => 'second') === 'first';
}

it.each([
  {
    difference: 'the order of their fields',
    first: { a: 1, b: { c: 'x', d: [2] } },
    second: { b: { d: [2], c: 'x' }, a: 1 },
  },
  { difference: 'an undefined field', first: { a: 1, b: undefined }, second: { a: 1 } },
])('treats states that differ only in $difference as one', ({ first, second }) => {
  expect(isSameState(first, second)).toBe(true);
  expect(isSameState(second, first)).toBe(true);
});

it.each([
  { difference: 'the order of a list', first: { a: ['x', 'y'] }, second: { a: ['y', 'x'] } },
  // The remaining pairs have the same hash.
  { difference: 'a field that is zero', first: { a: 1, b: 0 }, second: { a: 1 } },
  { difference: 'the type of a nested value', first: { a: [{ b: true }] }, second: { a: [{ b: 1 }] } },
  { difference: 'the name of a field that is false', first: { a: false }, second: { b: false } },
])('distinguishes states that differ in $difference', ({ first, second }) => {
  expect(isSameState(first, second)).toBe(false);
  expect(isSameState(second, first)).toBe(false);
});
