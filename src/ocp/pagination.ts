/** Reads the paginated and unpaginated lists of the OCP API. */
import * as z from 'zod';
import { OcpError } from '../ports/ocp-client.ts';
import type { OcpHttpClient } from './http/http-client.ts';
import { parseResponse } from './schemas.ts';

const unpagedListSchema = z.object({ contents: z.array(z.looseObject({})) });
const pagedListSchema = unpagedListSchema.extend({ page: z.object({ totalElements: z.int() }) });

/**
 * Fetches every record of a paginated list.
 *
 * @throws {@link OcpError} if a record is invalid, or if the list is incomplete or changed between pages.
 */
export async function fetchAllPages<T>(
  api: OcpHttpClient,
  path: string,
  schema: z.ZodType<T>,
): Promise<readonly T[]> {
  const records: { readonly id?: unknown }[] = [];
  const totals = new Set<number>();
  for (let page = 1, remaining = 1; remaining > 0; page += 1) {
    const { data } = pagedListSchema.safeParse(await api.get(path, { page, size: api.limits.pageSize }));
    if (data === undefined) throw createIncompleteListError(api, path);
    records.push(...data.contents);
    totals.add(data.page.totalElements);
    remaining = data.contents.length === 0 ? 0 : data.page.totalElements - records.length;
  }
  const ids = records.flatMap(({ id }) => id ?? []);
  const isCountConsistent = totals.size === 1 && totals.has(records.length);
  const hasDuplicates = new Set(ids).size < ids.length;
  if (!isCountConsistent || hasDuplicates) throw createIncompleteListError(api, path);
  return records.map((record) => parseResponse(api, path, schema, record));
}

/**
 * Parses an unpaginated list, such as the servers of a cluster, or a single page of a paginated one.
 *
 * @throws {@link OcpError} if the data is not a list or a record is invalid.
 */
export function parseList<T>(
  api: OcpHttpClient,
  path: string,
  schema: z.ZodType<T>,
  data: unknown,
): readonly T[] {
  const parsed = unpagedListSchema.safeParse(data);
  if (!parsed.success) throw createIncompleteListError(api, path);
  return parsed.data.contents.map((record) => parseResponse(api, path, schema, record));
}

/** Creates the error for a list that is incomplete or changed while it was read. */
export function createIncompleteListError({ connection }: OcpHttpClient, path: string): OcpError {
  const message = `OCP ${connection.name} returned an incomplete list (${path}). Try again.`;
  return new OcpError({ message, ocp: connection.name }, { outcome: 'unknown' });
}
