/**
 * Returns the items in ascending order of their rank. A further rank decides only between items that all earlier ranks
 * consider equal, and items that remain equal keep their order.
 */
export function sortBy<T>(items: readonly T[], ...rankers: ((item: T) => number)[]): T[] {
  return items.toSorted((first, second) => {
    for (const getRank of rankers) {
      const difference = getRank(first) - getRank(second);
      // Two infinite ranks are equal, although their difference is not a number.
      if (difference < 0 || difference > 0) return difference;
    }
    return 0;
  });
}
