/** Reads the chain of causes behind an error. */

/** Why something failed, with what is behind it: "fetch failed" alone says nothing. */
export function formatError(error: unknown): string {
  if (!(error instanceof Error)) return String(error);
  const behind = findRootCause(error);
  return behind === error || error.message.includes(behind.message)
    ? error.message
    : `${error.message} (${behind.message})`;
}

/** The innermost cause of an error. If several addresses have failed, the first one counts. */
export function findRootCause(error: Error): Error {
  const [first] = error instanceof AggregateError ? error.errors : [error.cause];
  return first instanceof Error ? findRootCause(first) : error;
}
