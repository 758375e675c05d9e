/** A call that was never sent is not a lost answer: Moveout makes it again. Only errors while connecting count. */
import { OcpFault } from '../run/ocp-port.ts';
import type { OcpConnection } from './connection.ts';
import { noAnswerSentence } from './fault-kind.ts';

/** OCP got nothing of a call: there was no address, no connection or no TLS, or a proxy refused. `cause` says which. */
export class NeverSent extends Error {
  override readonly name = 'NeverSent';
}

/** An OCP that restarts refuses connections for some seconds. */
const CONNECT_AGAIN_MS = 2_000;

/** If the call was sent, nobody knows whether OCP has accepted it. */
export function faultWithoutAnswer(connection: OcpConnection, error: unknown): OcpFault {
  const isSent = !(error instanceof NeverSent);
  const cause = isSent ? error : error.cause;
  return new OcpFault(
    { message: noAnswerSentence(connection, cause), ocp: connection.name },
    isSent ? { unanswered: true, cause } : { unanswered: false, nextTryMs: CONNECT_AGAIN_MS, cause },
  );
}
