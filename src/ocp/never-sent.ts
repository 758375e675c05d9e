/** A call that was never sent is not a lost answer: Moveout makes it again. Only errors while connecting count. */
import { OcpError } from '../ports/ocp-client.ts';
import { formatUnreachableMessage } from './errors.ts';
import type { OcpConnection } from './http/connection.ts';

/** OCP got nothing of a call: there was no address, no connection or no TLS, or a proxy refused. `cause` says which. */
export class RequestNotSentError extends Error {
  override readonly name = 'RequestNotSentError';
}

/** An OCP that restarts refuses connections for some seconds. */
const RECONNECT_DELAY_MS = 2_000;

/** If the call was sent, nobody knows whether OCP has accepted it. */
export function wrapTransportError(connection: OcpConnection, error: unknown): OcpError {
  const isSent = !(error instanceof RequestNotSentError);
  const cause = isSent ? error : error.cause;
  return new OcpError(
    { message: formatUnreachableMessage(connection, cause), ocp: connection.name },
    isSent ? { unanswered: true, cause } : { unanswered: false, nextTryMs: RECONNECT_DELAY_MS, cause },
  );
}
