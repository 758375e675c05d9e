/** Returns the items in ascending order of their rank. Items of equal rank keep their order. */
export function sortBy<T>(items: readonly T[], getRank: (item: T) => number): T[] {
  return items.toSorted((a, b) => getRank(a) - getRank(b));
}
