/** Serializes route results and errors in OCP's response format. */
import type { OcpError } from '../../../ports/ocp-client.ts';
import { createOcpRejection, getHttpStatus } from '../errors.ts';

/** What a route returns: `data` to wrap in OCP's envelope, a `list` to paginate, or a raw response. */
export type RouteResult =
  | { readonly data: unknown }
  | { readonly list: readonly unknown[] }
  | SerializedResponse;

/** An HTTP response that is ready to send. */
export interface SerializedResponse {
  readonly status: number;
  readonly headers: Readonly<Record<string, string>>;
  readonly body: Uint8Array | string;
}

/** Converts a route result to a response. Throws `OcpError` if the pagination parameters are invalid. */
export function serializeResult(result: RouteResult, query: URLSearchParams): SerializedResponse {
  if ('body' in result) return result;
  return wrapInEnvelope(200, { data: 'list' in result ? paginate(result.list, query) : result.data });
}

export function serializeOcpError(error: OcpError): SerializedResponse {
  const { code, message } = error.failure;
  return wrapInEnvelope(getHttpStatus(error), { error: { code, message } });
}

/** A real OCP sends a new one with each response. A constant keeps simulations reproducible. */
const TRACE_ID = '0123456789abcdef';

function wrapInEnvelope(status: number, content: object): SerializedResponse {
  return {
    status,
    headers: { 'content-type': 'application/json;charset=UTF-8' },
    body: JSON.stringify({ ...content, successful: status < 400, status, traceId: TRACE_ID }),
  };
}

const MAX_PAGE_SIZE = 2_000;

function paginate(records: readonly unknown[], query: URLSearchParams): object {
  const number = Number(query.get('page') ?? 1);
  const size = Number(query.get('size') ?? 10);
  if (!(number >= 1 && size >= 1 && size <= MAX_PAGE_SIZE)) {
    throw createOcpRejection('illegalArgument', `page must be 1 or more, and size 1 to ${MAX_PAGE_SIZE}.`);
  }
  const page = { totalElements: records.length, number, size };
  return { contents: records.slice((number - 1) * size, number * size), page };
}
