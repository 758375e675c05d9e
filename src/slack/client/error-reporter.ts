/** Reports the errors of Slack listeners, and decides what users may read of them. */

import { formatError } from '../../lib/errors.ts';
import {
  OperationalError,
  PreconditionError,
  StorageError,
  WriteOutcomeUnknownError,
} from '../../ports/errors.ts';
import { OcpError } from '../../ports/ocp-client.ts';
import type { LogFields } from '../../ports/runtime.ts';
import type { SlackContext } from '../context.ts';
import { ACTION_FAILURES, formatNotSaved, INTERNAL_ERROR_MESSAGE } from '../text/errors.ts';
import { formatPlainFailure } from '../text/failures.ts';
import { wrapSlackError } from './errors.ts';

/** Logs an error and returns a message that is safe to show. Internal error details are never included. */
export function reportError(
  { errors }: Pick<SlackContext, 'errors'>,
  operation: string,
  thrown: unknown,
  fields?: LogFields,
): string {
  const error = wrapSlackError(thrown);
  errors.report(operation, error, fields);

  if (error instanceof OcpError || error instanceof PreconditionError) {
    return formatPlainFailure(error.failure);
  }
  return error instanceof OperationalError ? formatError(error) : INTERNAL_ERROR_MESSAGE;
}

/** Returns the message for the error of a failed click or submission. */
export function formatActionError(error: unknown): string {
  if (error instanceof StorageError) return formatNotSaved(error.message);
  if (error instanceof WriteOutcomeUnknownError) return ACTION_FAILURES['maybe-saved'];
  return wrapSlackError(error) instanceof OperationalError
    ? ACTION_FAILURES.operational
    : ACTION_FAILURES.internal;
}
