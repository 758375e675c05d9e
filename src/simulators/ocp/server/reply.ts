/** Answers as OCP writes them: in its envelope, with a page of a list, or as they are. */
import type { OcpError } from '../../../ports/ocp-client.ts';
import { createOcpRejection, getHttpStatus } from '../errors.ts';

/** Data for OCP's envelope; a `list`, of which the page that was asked for is cut out; or an answer without an envelope. */
export type RouteResult =
  | { readonly data: unknown }
  | { readonly list: readonly unknown[] }
  | SerializedResponse;

/** What goes over the wire. */
export interface SerializedResponse {
  readonly status: number;
  readonly headers: Readonly<Record<string, string>>;
  readonly body: Uint8Array | string;
}

/** Throws OcpFault when the page that was asked for is none. */
export function serializeResult(reply: RouteResult, query: URLSearchParams): SerializedResponse {
  if ('body' in reply) return reply;
  return wrapInEnvelope(200, { data: 'list' in reply ? paginate(reply.list, query) : reply.data });
}

export function serializeOcpError(fault: OcpError): SerializedResponse {
  const { code, message } = fault.failure;
  return wrapInEnvelope(getHttpStatus(fault), { error: { code, message } });
}

function wrapInEnvelope(status: number, content: object): SerializedResponse {
  return {
    status,
    headers: { 'content-type': 'application/json;charset=UTF-8' },
    body: JSON.stringify({ ...content, successful: status < 400, status }),
  };
}

const MAX_PAGE_SIZE = 2_000;

function paginate(records: readonly unknown[], query: URLSearchParams): object {
  const number = Number(query.get('page') ?? 1);
  const size = Number(query.get('size') ?? 10);
  if (!(number >= 1 && size >= 1 && size <= MAX_PAGE_SIZE))
    throw createOcpRejection('illegalArgument', `page must be 1 or more, and size 1 to ${MAX_PAGE_SIZE}.`);
  const page = { totalElements: records.length, number, size };
  return { contents: records.slice((number - 1) * size, number * size), page };
}
