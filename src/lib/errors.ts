import { getSystemErrorMap } from 'node:util';

/** Formats an error's message with its root cause, because a message such as "fetch failed" is useless alone. */
export function formatError(error: unknown): string {
  if (!(error instanceof Error)) return String(error);
  const rootCause = findRootCause(error);
  if (error.message.includes(rootCause.message)) return error.message;

  // The text of a system or OpenSSL error adds nothing to a message that already names its code, as in "(EACCES)".
  const code = 'code' in rootCause ? String(rootCause.code) : undefined;
  if (code !== undefined && error.message.includes(`${code})`)) {
    if ('syscall' in rootCause || isTlsHandshakeCode(code)) return error.message;
  }

  return `${error.message} (${rootCause.message})`;
}

/** Whether an error code says that TLS could not be negotiated, as when `https` is used for an `http` port. */
export function isTlsHandshakeCode(code: string): boolean {
  return code.startsWith('ERR_SSL_') || code === 'EPROTO';
}

/** Returns the innermost cause of an error, or the error itself. For an `AggregateError`, follows the first one. */
export function findRootCause(error: Error): Error {
  const [cause] = error instanceof AggregateError ? error.errors : [error.cause];
  return cause instanceof Error ? findRootCause(cause) : error;
}

/** Describes an operating system error without its path, such as "permission denied (EACCES)". */
export function formatSystemError(error: unknown): string {
  const errno = error instanceof Error && 'errno' in error ? Number(error.errno) : undefined;
  const description = errno === undefined ? undefined : getSystemErrorMap().get(errno);
  if (description === undefined) return 'unknown system error';

  const [code, reason] = description;
  return `${reason} (${code})`;
}
