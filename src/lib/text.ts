/** Formats fragments of user-facing messages. */
const MAX_LISTED_ITEMS = 5;

/** Compares strings in natural order, so that `ob-2` sorts before `ob-10`. */
export const naturalCollator = new Intl.Collator('en', { numeric: true });

/** Sorts names and formats them with {@link formatList}, so the text does not depend on OCP's response order. */
export function formatSortedList(names: readonly string[]): string {
  return formatList([...names].sort(naturalCollator.compare));
}

/** Joins up to five items with commas and counts the rest: `a, b, c, d, e and 12 more`. */
export function formatList(items: readonly string[]): string {
  const hiddenCount = items.length - MAX_LISTED_ITEMS;
  const shown = items.slice(0, MAX_LISTED_ITEMS).join(', ');
  return hiddenCount > 0 ? `${shown} and ${hiddenCount} more` : shown;
}

/**
 * Lowercases a leading "Another", "It", "Its" or "The" for use after a colon. Other words may be names and
 * are kept.
 */
export function lowercaseFirstWord(sentence: string): string {
  return sentence.replace(/^(Another|It|Its|The) /, (word) => word.toLowerCase());
}

/** Formats a subtask's name and its host, if any: `"Unreserve host" on payments-b1`. */
export function formatSubtask({
  name,
  host,
}: {
  readonly name: string;
  readonly host?: string | undefined;
}): string {
  return `"${name}"${host === undefined ? '' : ` on ${host}`}`;
}
