/** Groups the items whose keys are equal as JSON, in the order of their first appearance. */
export function groupBy<T>(items: readonly T[], getKey: (item: T) => unknown): [T, ...T[]][] {
  return [...groupToMap(items, (item) => JSON.stringify(getKey(item))).values()];
}

/** Does what `Map.groupBy` does, which Node.js 20 lacks. */
export function groupToMap<T>(items: readonly T[], getKey: (item: T) => string): Map<string, [T, ...T[]]> {
  const groups = new Map<string, [T, ...T[]]>();
  for (const item of items) {
    const key = getKey(item);
    const group = groups.get(key);
    if (group === undefined) groups.set(key, [item]);
    else group.push(item);
  }
  return groups;
}
