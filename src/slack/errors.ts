/** Reports the errors of Slack listeners, and decides what users may read of them. */
import { formatError } from '../request/sentence.ts';
import { OperationalError } from '../run/errors.ts';
import { OcpError } from '../run/ocp-port.ts';
import type { LogFields } from '../run/ports/runtime.ts';
import type { SlackContext } from './bot.ts';
import { wrapSlackError } from './connection/clients.ts';
import { INTERNAL_ERROR_MESSAGE } from './words/why-refused.ts';

/** Logs an error, and returns a sentence for the user. The message of an internal error is never part of it. */
export function reportError(
  { engine: world }: Pick<SlackContext, 'engine'>,
  operation: string,
  thrown: unknown,
  fields?: LogFields,
): string {
  const error = wrapSlackError(thrown);
  world.internalErrors.report(operation, error, fields);
  if (error instanceof OcpError) return error.message;
  return error instanceof OperationalError ? formatError(error) : INTERNAL_ERROR_MESSAGE;
}
