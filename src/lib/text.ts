/** Builds parts of sentences for people: lists of names, steps of a task, the reason of an error. */
const MAX_LISTED_ITEMS = 5;

/** `ob-2` before `ob-10`. */
export const naturalCollator = new Intl.Collator('en', { numeric: true });

/** As {@link formatList}, in the order of the names: the same things make the same sentence, in whatever order OCP gave them. */
export function formatSortedList(names: readonly string[]): string {
  return formatList([...names].sort(naturalCollator.compare));
}

/** `a, b, c`; what is beyond five items is counted: `a, b, c, d, e and 12 more`. */
export function formatList(items: readonly string[]): string {
  const hidden = items.length - MAX_LISTED_ITEMS;
  const shown = items.slice(0, MAX_LISTED_ITEMS).join(', ');
  return hidden > 0 ? `${shown} and ${hidden} more` : shown;
}

/** `Another task works there.` as it stands behind a colon. Names keep their case. */
export function lowercaseFirstWord(sentence: string): string {
  return sentence.replace(/^(Another|It|Its|The) /, (word) => word.toLowerCase());
}

/** A step of OCP's task and where it works: `"Unreserve host" on payments-b1`. */
export function formatSubtask({
  name,
  host,
}: {
  readonly name: string;
  readonly host?: string | undefined;
}): string {
  return `"${name}"${host === undefined ? '' : ` on ${host}`}`;
}
