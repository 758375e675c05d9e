/** Reads the paginated and unpaginated lists of the OCP API. */
import { z } from 'zod';
import { OcpError } from '../ports/ocp-client.ts';
import type { OcpHttpClient } from './http/http-client.ts';
import { parseResponse } from './schemas.ts';

const unpagedListSchema = z.object({ contents: z.array(z.looseObject({})) });
const pagedListSchema = unpagedListSchema.extend({ page: z.object({ totalElements: z.int() }) });

/** Every record of a list, each once. Throws when it changes between two pages. */
export async function fetchAllPages<T>(
  api: OcpHttpClient,
  path: string,
  record: z.ZodType<T>,
): Promise<readonly T[]> {
  const all: { readonly id?: unknown }[] = [];
  const totals = new Set<number>();
  for (let page = 1, left = 1; left > 0; page += 1) {
    const { data } = pagedListSchema.safeParse(await api.get(path, { page, size: api.limits.pageSize }));
    if (data === undefined) throw createIncompleteListError(api, path);
    all.push(...data.contents);
    totals.add(data.page.totalElements);
    left = data.contents.length === 0 ? 0 : data.page.totalElements - all.length;
  }
  const ids = all.flatMap(({ id }) => id ?? []);
  if (totals.size > 1 || !totals.has(all.length) || new Set(ids).size < ids.length)
    throw createIncompleteListError(api, path);
  return all.map((one) => parseResponse(api, path, record, one));
}

/** The records of a list that OCP gives without pages, such as the servers of a cluster, or of its first page. */
export function parseList<T>(
  api: OcpHttpClient,
  path: string,
  record: z.ZodType<T>,
  data: unknown,
): readonly T[] {
  const read = unpagedListSchema.safeParse(data);
  if (!read.success) throw createIncompleteListError(api, path);
  return read.data.contents.map((one) => parseResponse(api, path, record, one));
}

/** Creates the error for a list that is incomplete or changed while it was read. */
export function createIncompleteListError({ connection }: OcpHttpClient, path: string): OcpError {
  const message = `OCP ${connection.name} gave no whole list (${path}). Try again.`;
  return new OcpError({ message }, { unanswered: true });
}
