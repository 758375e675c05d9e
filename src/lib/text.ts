/** Compares strings in natural order, so that `ob-2` sorts before `ob-10`. */
export const naturalCollator = new Intl.Collator('en', { numeric: true });
