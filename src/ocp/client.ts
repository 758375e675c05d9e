/**
 * Implements the `OcpClient` port on top of OCP's HTTP API. Practice mode and the simulator use the same
 * client with an in-process transport.
 */
import * as z from 'zod';
import { cacheResult } from '../lib/cache.ts';
import type { OcpClient } from '../ports/ocp-client.ts';
import { createBackupApi } from './api/backups.ts';
import type { OcpListFetchers } from './api/clusters.ts';
import { createClusterApi, createListFetchers } from './api/clusters.ts';
import { createCredentialApi } from './api/credentials.ts';
import { createHostApi } from './api/hosts.ts';
import { createTakeoverApi } from './api/takeover.ts';
import { createTaskApi } from './api/tasks.ts';
import { hasCapability } from './capabilities.ts';
import type { OcpConnection } from './http/connection.ts';
import { createOcpHttpClient, type OcpHttpClient, type OcpHttpOptions } from './http/http-client.ts';
import { INFO_PATH } from './http/response.ts';

const LIST_CACHE_MS = 2_000;
/** The version is cached only briefly, because an OCP may be upgraded while Moveout runs. */
const VERSION_CACHE_MS = 5 * 60_000;

export interface OcpClientHandle {
  readonly client: OcpClient;
  close(): Promise<void>;
}

/** Creates the client for one OCP. It connects lazily, so that Moveout can start while an OCP is down. */
export function createOcpClient(connection: OcpConnection, options: OcpHttpOptions): OcpClientHandle {
  const { monotonicClock } = options;
  const api = createOcpHttpClient(connection, options);
  const withCache = <T>(ttlMs: number, load: () => Promise<T>) =>
    cacheResult(ttlMs, load, () => monotonicClock.now().getTime());

  const fetchCachedVersion = withCache(VERSION_CACHE_MS, () => fetchVersion(api));
  const hasMoveOutOptions = async () => hasCapability(await fetchCachedVersion(), 'hasMoveOutOptions');

  const lists = createListFetchers(api);
  const cacheLists = (ttlMs: number): OcpListFetchers => ({
    clusters: withCache(ttlMs, lists.clusters),
    hosts: withCache(ttlMs, lists.hosts),
    proxies: withCache(ttlMs, lists.proxies),
  });
  const recentLists = cacheLists(LIST_CACHE_MS);

  const listsByCacheKey = new WeakMap<object, OcpListFetchers>();
  function getSharedLists(cacheKey?: object): OcpListFetchers | undefined {
    if (cacheKey === undefined) return undefined;
    if (!listsByCacheKey.has(cacheKey)) listsByCacheKey.set(cacheKey, cacheLists(Number.POSITIVE_INFINITY));
    return listsByCacheKey.get(cacheKey);
  }

  const client: OcpClient = {
    name: connection.name,
    ...createClusterApi(api, (cacheKey) => getSharedLists(cacheKey) ?? lists),
    recent: createClusterApi(api, (cacheKey) => getSharedLists(cacheKey) ?? recentLists),
    ...createCredentialApi(api),
    fetchVersion: () => fetchVersion(api),
    hasMoveOutOptions,
    ...createHostApi(api, lists),
    ...createTaskApi(api, hasMoveOutOptions),
    ...createTakeoverApi(api, lists),
    ...createBackupApi(api, { lists, fetchVersion: fetchCachedVersion, monotonicClock }),
  };
  return { client, close: api.close };
}

const apiInfoSchema = z.object({ buildVersion: z.string().regex(/^v?\d+\.\d+/i) });

/**
 * Fetches OCP's version without its build: `4.3.5-2025…` becomes `4.3.5`.
 *
 * See "Query the basic information of an OCP application":
 * https://github.com/oceanbase/ocp-doc/blob/V4.2.2/en-US/1900.reference-guide/200.api-reference/1700.health-examination/100.query-the-basic-information-of-an-ocp-application.md
 *
 * @throws {@link OcpError} if the version cannot be parsed, because it determines the move-out request.
 */
async function fetchVersion(api: OcpHttpClient): Promise<string> {
  const { buildVersion } = await api.get(INFO_PATH, apiInfoSchema);
  return buildVersion.replace(/^v|[^\d.].*$/gi, '');
}
