/**
 * Reads the paginated and unpaginated lists of the OCP API. "Query clusters" in
 * https://github.com/oceanbase/ocp-doc describes the parameters `page` and `size`.
 */
import { memoize, uniq } from 'es-toolkit';
import * as z from 'zod';
import { OcpError } from '../ports/ocp-client.ts';
import type { OcpHttpRequest } from './http/connection.ts';
import type { OcpHttpClient } from './http/http-client.ts';

const pageSchema = z.object({ totalElements: z.int() });

// Zod compiles each new schema, which costs more than reading a list. These two functions therefore keep their results
// forever, so a record's schema must be a constant.

/** Returns the schema of an unpaginated list, or of a single page, which yields its records. */
export const getListSchema = memoize(
  <T>(recordSchema: z.ZodType<T>): z.ZodType<T[]> =>
    z.object({ contents: z.array(recordSchema) }).transform(({ contents }) => contents),
);

const getPaginatedListSchema = memoize(<T>(recordSchema: z.ZodType<T>) =>
  z.object({ contents: z.array(recordSchema), page: pageSchema }),
);

/** Fetches a list's first page, whether or not OCP paginates it. */
export function fetchFirstPage<T>(
  api: OcpHttpClient,
  path: string,
  schema: z.ZodType<T>,
  query: OcpHttpRequest['query'] = {},
): Promise<readonly T[]> {
  return api.get(path, getListSchema(schema), { page: 1, size: api.limits.pageSize, ...query });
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
  const listSchema = getPaginatedListSchema(schema);
  const records: T[] = [];
  const reportedTotals = new Set<number>();

  for (let page = 1; ; page += 1) {
    const data = await api.get(path, listSchema, { page, size: api.limits.pageSize });
    records.push(...data.contents);
    reportedTotals.add(data.page.totalElements);

    const isLastPage = data.contents.length === 0 || records.length >= data.page.totalElements;
    if (isLastPage) break;
  }

  // If the list changes between two pages, records shift, so one may be skipped or repeated. A skipped cluster would
  // look as if it had left the OCP. Every page must therefore report the number of records that were read.
  const isCountConsistent = reportedTotals.size === 1 && reportedTotals.has(records.length);
  const ids = records.flatMap((record) => ('id' in record ? (record.id ?? []) : []));
  const hasDuplicates = uniq(ids).length < ids.length;
  if (!isCountConsistent || hasDuplicates) throw createIncompleteListError(api, path);

  return records;
}

function createIncompleteListError({ connection }: OcpHttpClient, path: string): OcpError {
  const message = `OCP ${connection.name} returned an incomplete list (${path}). Try again.`;
  return new OcpError({ message, ocp: connection.name }, { outcome: 'unknown' });
}
