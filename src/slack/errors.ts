/** Reports the errors of Slack listeners, and decides what users may read of them. */
import { reasonOf } from '../request/sentence.ts';
import { OperationalError } from '../run/errors.ts';
import { OcpFault } from '../run/ocp-port.ts';
import type { LogFields } from '../run/ports/runtime.ts';
import type { Bot } from './bot.ts';
import { wrapSlackError } from './connection/clients.ts';
import { INTERNAL_ERROR } from './words/why-refused.ts';

/** Logs an error, and returns a sentence for the user. The message of an internal error is never part of it. */
export function reportError(
  { world }: Pick<Bot, 'world'>,
  operation: string,
  thrown: unknown,
  fields?: LogFields,
): string {
  const error = wrapSlackError(thrown);
  world.internalErrors.report(operation, error, fields);
  if (error instanceof OcpFault) return error.message;
  return error instanceof OperationalError ? reasonOf(error) : INTERNAL_ERROR;
}
