/** Separates the errors that Moveout expects from bugs. */
import type { Failure } from '../domain/failure/failure.ts';
import { formatError } from '../lib/errors.ts';

/**
 * An expected error, caused by an OCP, Slack, the storage or the configuration. Its message may be shown to users.
 *
 * Any other error is an internal error: it is logged with its stack, and its message is never shown.
 */
export abstract class OperationalError extends Error {
  /** Identifies the kind of error, whatever the message says. */
  abstract readonly code: string;
}

/** Moveout cannot start or continue with its current setup. The message says what to change. */
export class SetupError extends OperationalError {
  override readonly name = 'SetupError';
  readonly code = 'setup-invalid';
}

/** A health check or a diagnostic check found a problem. */
export class CheckFailedError extends OperationalError {
  override readonly name = 'CheckFailedError';
  readonly code = 'check-failed';
}

/** A Slack API call failed or got no response. */
export class SlackError extends OperationalError {
  override readonly name = 'SlackError';
  readonly code = 'slack-failed';
}

/** A stored file cannot be parsed, or its signature is invalid. */
export class DamagedRecordError extends OperationalError {
  override readonly name = 'DamagedRecordError';
  readonly code = 'record-damaged';
  /** The message without its remedy: which file cannot be used, and why. */
  readonly finding: string;
  constructor(finding: string, remedy?: string) {
    super(remedy === undefined ? finding : `${finding} ${remedy}`);
    this.finding = finding;
  }
}

/** A storage operation failed and changed nothing, so it can be retried. The message is a sentence for users. */
export class StorageError extends OperationalError {
  override readonly name = 'StorageError';
  readonly code = 'storage-failed';
}

/** A write was not acknowledged, and the storage cannot be read to verify it. A later read shows the outcome. */
export class WriteOutcomeUnknownError extends OperationalError {
  override readonly name = 'WriteOutcomeUnknownError';
  readonly code = 'write-outcome-unknown';
  constructor(cause: unknown) {
    super('Moveout cannot reach its storage, so it is not yet known whether the change was saved.', {
      cause,
    });
  }
}

/** Whether a storage operation has failed, including a write that may have succeeded all the same. */
export function isStorageError(error: unknown): error is StorageError | WriteOutcomeUnknownError {
  return error instanceof StorageError || error instanceof WriteOutcomeUnknownError;
}

/** Returns the message of an error that carries a failure. A cause appears as its code, which suits only the log. */
export function toErrorMessage({ cause, message, detail, ocp }: Failure): string {
  const speaker = ocp === undefined ? 'OCP' : `OCP ${ocp}`;
  const parts: string[] = [];
  if (cause) parts.push(JSON.stringify(cause));
  if (detail) parts.push(`${speaker} reported: "${detail}"`);
  if (message) parts.push(message);
  return parts.join(' ');
}

/** A precondition is not met, so nothing was done. An adapter may give the reason as a sentence for users. */
export class PreconditionError extends OperationalError {
  override readonly name = 'PreconditionError';
  readonly code = 'precondition-failed';
  readonly failure: Failure;
  constructor(reason: string | Failure) {
    const failure = typeof reason === 'string' ? { message: reason } : reason;
    super(toErrorMessage(failure));
    this.failure = failure;
  }
}

/** Whether the operating system caused the error, for example with `EACCES` or `EADDRINUSE`. */
export function isSystemError(
  error: unknown,
): error is Error & { readonly code: string; readonly errno: number } {
  return error instanceof Error && 'errno' in error && 'code' in error;
}

/** A `catch` handler that turns an operational error into `undefined`, and rethrows internal errors. */
export function ignoreOperationalError(error: unknown): undefined {
  if (error instanceof OperationalError) return undefined;
  throw error;
}

/** Converts an error that did not come from an OCP into a failure that can be stored. */
export function toNonOcpFailure(error: OperationalError): Failure {
  return { message: formatError(error), origin: error instanceof SlackError ? 'slack' : 'moveout' };
}

/** Returns a key that is equal for repetitions of an error, even if their messages differ. */
export function getErrorCode(error: unknown): string {
  if (!(error instanceof Error)) return typeof error;
  return 'code' in error && typeof error.code === 'string' ? error.code : error.name;
}

/** Bounds the output for a cyclic chain of causes. */
const MAX_CAUSE_DEPTH = 5;

/** Returns the log fields for an error. Its other properties are omitted, because they may hold a payload. */
export function describeError(error: unknown): { error: string; code: string; stack: string } {
  const message = error instanceof OperationalError ? formatError(error) : String(error);
  return { error: message, code: getErrorCode(error), stack: formatStack(error, MAX_CAUSE_DEPTH) };
}

/** Formats an error's stack, followed by those of its causes down to `depth` levels. */
function formatStack(error: unknown, depth: number): string {
  if (!(error instanceof Error)) return String(error);
  const causes: unknown[] = error instanceof AggregateError ? error.errors : [error.cause];
  const includedCauses = depth === 0 ? [] : causes.filter((cause) => cause !== undefined);
  const stacks = includedCauses.map((cause) => formatStack(cause, depth - 1));
  return [error.stack ?? error.message, ...stacks].join('\nCaused by: ');
}

/** Ignores a damaged record. Any other error is rethrown, because the next read may succeed. */
export function ignoreDamagedRecord(error: unknown): undefined {
  if (!(error instanceof DamagedRecordError)) throw error;
}
