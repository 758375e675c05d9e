/** Implements the port `Ocp` with calls to OCP's API. Copies and local OCPs use it, too, with another transport. */
import { z } from 'zod';
import { cacheResult } from '../lib/cache.ts';
import type { OcpClient } from '../ports/ocp-client.ts';
import { createBackupApi } from './api/backups.ts';
import { createClusterApi, createListFetchers } from './api/clusters.ts';
import { createCredentialApi } from './api/credentials.ts';
import { fetchExportHint } from './api/export-discovery.ts';
import { createHostApi } from './api/hosts.ts';
import { createTakeoverApi } from './api/takeover.ts';
import { createTaskApi } from './api/tasks.ts';
import type { OcpConnection } from './http/connection.ts';
import { createOcpHttpClient, type OcpHttpClient, type OcpHttpOptions } from './http/http-client.ts';
import { INFO_PATH } from './http/response.ts';
import { parseResponse } from './schemas.ts';

const LIST_CACHE_MS = 2_000;
/** An OCP may be upgraded. */
const VERSION_CACHE_MS = 5 * 60_000;

/** V4.3.5, by OCP's page "Move out a cluster". */
const MIN_MOVE_OUT_OPTIONS_VERSION = 4_003_005;

export type OcpClientHandle = ReturnType<typeof createOcpClient>;

/** Connects only with the first call, so that Moveout also starts while an OCP is down. */
export function createOcpClient(connection: OcpConnection, options: OcpHttpOptions) {
  const { monotonicClock } = options;
  const api = createOcpHttpClient(connection, options);
  const shared = <T>(ms: number, read: () => Promise<T>) =>
    cacheResult(ms, read, () => monotonicClock.now().getTime());
  const version = shared(VERSION_CACHE_MS, () => fetchVersion(api));
  const hasMoveOutOptions = async () => (await version()) >= MIN_MOVE_OUT_OPTIONS_VERSION;
  const lists = createListFetchers(api);
  const clustersWithin = (ms: number) =>
    createClusterApi(api, {
      clusters: shared(ms, lists.clusters),
      hosts: shared(ms, lists.hosts),
      proxies: shared(ms, lists.proxies),
    });
  const ocp: OcpClient = {
    name: connection.name,
    ...createClusterApi(api, lists),
    recent: {
      ...clustersWithin(LIST_CACHE_MS),
      withCachedLists: () => clustersWithin(Number.POSITIVE_INFINITY),
    },
    ...createCredentialApi(api),
    hasMoveOutOptions,
    ...createHostApi(api, lists),
    ...createTaskApi(api, hasMoveOutOptions),
    ...createTakeoverApi(api, lists),
    ...createBackupApi(api, version),
  };
  return { ocp, fetchExportHint: () => fetchExportHint(api), close: api.close };
}

const apiInfoSchema = z.object({ buildVersion: z.string().regex(/^v?\d+\.\d+/i) });

/**
 * Reads OCP's version as a number: `4.3.5-2025…` is 4003005.
 *
 * @throws OcpFault if it is unreadable, because the version decides what a move-out sends.
 */
async function fetchVersion(api: OcpHttpClient): Promise<number> {
  const { buildVersion } = parseResponse(api, INFO_PATH, apiInfoSchema, await api.get(INFO_PATH));
  const numbers = buildVersion.replace(/^v|[^\d.].*$/gi, '');
  const [major = 0, minor = 0, patch = 0] = numbers.split('.').map(Number);
  return major * 1_000_000 + minor * 1_000 + patch;
}
