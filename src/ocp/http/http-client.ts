/** Sends the calls to one OCP. Pauses them when OCP refuses the login or gets too many. */
import { OcpError, requireRejection } from '../../ports/ocp-client.ts';
import type { Clock } from '../../ports/runtime.ts';
import { wrapTransportError } from '../errors.ts';
import type { OcpConnection, OcpHttpRequest } from './connection.ts';
import { createResponseParser, isOcpResponse } from './response.ts';
import { createTransport, type RawResponse, type Transport } from './transport.ts';

export const DEFAULT_HTTP_LIMITS = {
  readTimeoutMs: 20_000,
  /** For a call that changes something: OCP may encrypt a file meanwhile. */
  writeTimeoutMs: 120_000,
  maxResponseBytes: 16 * 1_048_576,
  readRetryDelayMs: 250,
  /** Records on a page: the most that OCP takes, so that few lists change while they are read. */
  pageSize: 2_000,
};
export type OcpHttpLimits = typeof DEFAULT_HTTP_LIMITS;

/** OCP locks an account after a few refused passwords, so the next one waits. */
const LOGIN_BACKOFF_MS = 5 * 60_000;
/** The pause after "too many calls": OCP counts them in windows of 10 s or longer. */
const RATE_LIMIT_BACKOFF_MS = 10_000;

/** A call as it went, for the log: nothing of what was sent or answered. */
export interface OcpCallLogEntry {
  readonly ocp: string;
  readonly method: OcpHttpRequest['method'];
  readonly path: string;
  readonly status?: number | undefined;
  readonly ms: number;
}

export type OcpHttpClient = ReturnType<typeof createOcpHttpClient>;

export interface OcpHttpOptions {
  /** Measures pauses. It does not jump when somebody sets the system time. */
  readonly monotonicClock: Clock;
  readonly limits?: OcpHttpLimits;
  readonly onCall?: (call: OcpCallLogEntry) => void;
  readonly transport?: Transport;
}

/** Every method throws {@link OcpError}. */
export function createOcpHttpClient(connection: OcpConnection, options: OcpHttpOptions) {
  const { monotonicClock, limits = DEFAULT_HTTP_LIMITS, onCall: seen } = options;
  const { name: ocp, login } = connection;
  const transport = options.transport ?? createTransport(connection, limits);
  const dataOf = createResponseParser(connection);
  const now = () => monotonicClock.now().getTime();
  /** Until then every call ends with this fault, and nothing is sent. */
  let held: { readonly fault: OcpError; readonly until: number } | undefined;

  async function send(call: OcpHttpRequest): Promise<RawResponse> {
    if (held !== undefined && now() < held.until) throw held.fault;
    const { method, path } = call;
    const begun = now();
    let status: number | undefined;
    try {
      const answer = await transport.send(
        call,
        method === 'GET' ? limits.readTimeoutMs : limits.writeTimeoutMs,
      );
      status = answer.status;
      if (status !== 429 || !isOcpResponse(answer.body)) return answer;
      const message = `OCP ${ocp} got too many calls. Moveout tries again in ${RATE_LIMIT_BACKOFF_MS / 1_000} s.`;
      const fault = new OcpError({ message, ocp }, { unanswered: false, nextTryMs: RATE_LIMIT_BACKOFF_MS });
      held = { fault, until: now() + RATE_LIMIT_BACKOFF_MS };
      throw fault;
    } catch (error) {
      throw error instanceof OcpError ? error : wrapTransportError(connection, error);
    } finally {
      seen?.({ ocp, method, path, status, ms: now() - begun });
    }
  }

  async function ask(call: OcpHttpRequest): Promise<unknown> {
    const answer = await send(call);
    try {
      return dataOf(call, answer);
    } catch (error) {
      if (login.kind === 'user' && error instanceof OcpError && error.failure.kind === 'login-rejected')
        held = { fault: error, until: now() + LOGIN_BACKOFF_MS };
      throw error;
    }
  }

  const get = (path: string, query?: OcpHttpRequest['query']) => ask({ method: 'GET', path, query });
  return {
    connection,
    limits,
    get,
    find: (path: string) =>
      get(path).catch((error: unknown) => {
        if (requireRejection(error).kind !== 'not-found') throw error;
      }),
    post: (path: string, body?: unknown) => ask({ method: 'POST', path, body }),
    send,
    close: transport.close,
  };
}
