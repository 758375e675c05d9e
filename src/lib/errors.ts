import { getSystemErrorMap } from 'node:util';

/** Formats an error's message with its root cause, because a message such as "fetch failed" is useless alone. */
export function formatError(error: unknown): string {
  if (!(error instanceof Error)) return String(error);
  const rootCause = findRootCause(error);
  if (error.message.includes(rootCause.message)) return error.message;
  // A system error has already been explained if the message names its code.
  if ('syscall' in rootCause && 'code' in rootCause && error.message.includes(`${rootCause.code})`))
    return error.message;
  return `${error.message} (${rootCause.message})`;
}

/** Returns the innermost cause of an error, or the error itself. For an `AggregateError`, follows the first one. */
export function findRootCause(error: Error): Error {
  const [cause] = error instanceof AggregateError ? error.errors : [error.cause];
  return cause instanceof Error ? findRootCause(cause) : error;
}

/** Describes an operating system error without its path, such as "permission denied (EACCES)". */
export function formatSystemError(error: unknown): string {
  const errno = error instanceof Error && 'errno' in error ? Number(error.errno) : undefined;
  const [code, reason] = (errno === undefined ? undefined : getSystemErrorMap().get(errno)) ?? [];
  return code === undefined ? 'unknown system error' : `${reason} (${code})`;
}
