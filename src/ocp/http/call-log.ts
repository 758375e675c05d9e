/** Builds the one log entry of each request to an OCP. */
import * as z from 'zod';
import { joinReasons } from '../errors.ts';
import type { OcpConnection, OcpHttpRequest } from './connection.ts';
import { createResponseMasker, extractSecrets, lenientStringSchema, tryParseJson } from './response.ts';
import type { RawResponse } from './transport.ts';

/** Why a call failed. Secrets need not be masked yet. */
export interface CallProblem {
  readonly reasons: readonly string[];
  /** OCP's error code, if it is in the data instead of the envelope. */
  readonly code?: string;
  /** The fields that could not be parsed. */
  readonly fields?: string | undefined;
}

/** What the log says about a failed call. All secrets in it are masked. */
interface CallProblemFields {
  readonly code: string | undefined;
  readonly error: string;
  /** The ID under which OCP logged the request. */
  readonly traceId: string | undefined;
  readonly fields: string | undefined;
}

/** A log record of one request. It never includes the query or the request or response body. */
export interface OcpCallLogEntry extends Partial<CallProblemFields> {
  readonly level: 'debug' | 'info' | 'error';
  readonly ocp: string;
  readonly method: OcpHttpRequest['method'];
  readonly path: string;
  /** The HTTP status, or undefined if there was no response. */
  readonly status?: number | undefined;
  /** The duration of the request in milliseconds. */
  readonly ms: number;
}

interface FinishedCall {
  readonly request: OcpHttpRequest;
  readonly response: RawResponse | undefined;
  readonly problem: CallProblem | undefined;
  readonly ms: number;
}

/**
 * Creates a function that turns a call into its log entry.
 *
 * A rejection is not a warning, because OCP also says "there is none" that way. Moveout polls, so a read that keeps
 * failing in the same way is logged at `debug`.
 */
export function createCallDescriber(connection: OcpConnection): (call: FinishedCall) => OcpCallLogEntry {
  const lastFailuresByRequest = new Map<string, string>();

  return ({ request, response, problem, ms }: FinishedCall): OcpCallLogEntry => {
    const { method, path, query } = request;
    const level = method === 'POST' ? 'info' : 'debug';
    const entry = { level, ocp: connection.name, method, path, status: response?.status, ms } as const;

    const requestKey = JSON.stringify([method, path, query]);
    if (problem === undefined) {
      lastFailuresByRequest.delete(requestKey);
      return entry;
    }

    const mask = createResponseMasker(connection, extractSecrets(request.body));
    const details = describeProblem(problem, response, mask);

    const failure = [entry.status, details.code, details.fields].join();
    if (lastFailuresByRequest.get(requestKey) === failure) return { ...entry, ...details };
    lastFailuresByRequest.set(requestKey, failure);

    const isUnparsable = details.fields !== undefined;
    return { ...entry, ...details, level: isUnparsable ? 'error' : 'info' };
  };
}

const traceSchema = z.object({
  traceId: lenientStringSchema,
  error: z.object({ code: lenientStringSchema }).catch({ code: '' }),
});

function describeProblem(
  { reasons, code, fields }: CallProblem,
  response: RawResponse | undefined,
  mask: (text: string) => string,
): CallProblemFields {
  const { data: envelope } = traceSchema.safeParse(response && tryParseJson(response.body));
  const maskIfSet = (text = '') => mask(text) || undefined;
  return {
    code: maskIfSet(code ?? envelope?.error.code),
    error: joinReasons(reasons.map(mask)),
    traceId: maskIfSet(envelope?.traceId),
    fields: maskIfSet(fields),
  };
}
