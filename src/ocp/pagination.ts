/** Reads the paginated and unpaginated lists of the OCP API. */
import * as z from 'zod';
import { OcpError } from '../ports/ocp-client.ts';
import type { OcpHttpRequest } from './http/connection.ts';
import type { OcpHttpClient } from './http/http-client.ts';

const pageSchema = z.object({ totalElements: z.int() });

/** Creates the schema of an unpaginated list, or of a single page, which yields its records. */
export function createListSchema<T>(recordSchema: z.ZodType<T>) {
  return z.object({ contents: z.array(recordSchema) }).transform(({ contents }) => contents);
}

/** Fetches a list's first page, whether or not OCP paginates it. */
export function fetchFirstPage<T>(
  api: OcpHttpClient,
  path: string,
  schema: z.ZodType<T>,
  query: OcpHttpRequest['query'] = {},
): Promise<readonly T[]> {
  return api.get(path, createListSchema(schema), { page: 1, size: api.limits.pageSize, ...query });
}

/**
 * Fetches every record of a paginated list.
 *
 * @throws {@link OcpError} if a record is invalid, or if the list is incomplete or changed between pages.
 */
export async function fetchAllPages<T extends object>(
  api: OcpHttpClient,
  path: string,
  schema: z.ZodType<T>,
): Promise<readonly T[]> {
  const listSchema = z.object({ contents: z.array(schema), page: pageSchema });
  const records: T[] = [];
  const totals = new Set<number>();
  for (let page = 1, remaining = 1; remaining > 0; page += 1) {
    const data = await api.get(path, listSchema, { page, size: api.limits.pageSize });
    records.push(...data.contents);
    totals.add(data.page.totalElements);
    remaining = data.contents.length === 0 ? 0 : data.page.totalElements - records.length;
  }
  const ids = records.flatMap((record) => ('id' in record ? (record.id ?? []) : []));
  const isCountConsistent = totals.size === 1 && totals.has(records.length);
  const hasDuplicates = new Set(ids).size < ids.length;
  if (!isCountConsistent || hasDuplicates) throw createIncompleteListError(api, path);
  return records;
}

/** Creates the error for a list that is incomplete or changed while it was read. */
export function createIncompleteListError({ connection }: OcpHttpClient, path: string): OcpError {
  const message = `OCP ${connection.name} returned an incomplete list (${path}). Try again.`;
  return new OcpError({ message, ocp: connection.name }, { outcome: 'unknown' });
}
