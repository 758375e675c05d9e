import { expect, it } from 'vitest';
import { createStateMap } from './state-map.ts';

function isSameState(first: unknown, second: unknown): boolean {
  const map = createStateMap<'first' | 'second'>();
  map.getOrCreate(first, () => 'first');
  return map.getOrCreate(second, () => 'second') === 'first';
}

it.each([
  ['the order of their fields', { a: 1, b: { c: 'x', d: [2] } }, { b: { d: [2], c: 'x' }, a: 1 }],
  ['an undefined field', { a: 1, b: undefined }, { a: 1 }],
])('treats states that differ only in %s as one', (_, first, second) => {
  expect([isSameState(first, second), isSameState(second, first)]).toEqual([true, true]);
});

it.each([
  ['the order of a list', { a: ['x', 'y'] }, { a: ['y', 'x'] }],
  // The remaining pairs have the same hash.
  ['a field that is zero', { a: 1, b: 0 }, { a: 1 }],
  ['the type of a nested value', { a: [{ b: true }] }, { a: [{ b: 1 }] }],
  ['the name of a field that is false', { a: false }, { b: false }],
])('distinguishes states that differ in %s', (_, first, second) => {
  expect([isSameState(first, second), isSameState(second, first)]).toEqual([false, false]);
});
