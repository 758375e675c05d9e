import type { Failure } from '../domain/failure/failure.ts';
import { OperationalError, PreconditionError, toNonOcpFailure } from './errors.ts';
import { OcpError } from './ocp-client.ts';

/**
 * Converts an operational error into a failure that can be stored and shown.
 *
 * @throws The error itself if it is an internal error, so that a bug is never mistaken for an outage.
 */
export function toFailure(error: unknown): Failure {
  if (error instanceof OcpError || error instanceof PreconditionError) return error.failure;
  if (error instanceof OperationalError) return toNonOcpFailure(error);
  throw error;
}
