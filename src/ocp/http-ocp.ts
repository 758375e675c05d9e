/** Implements the port `Ocp` with calls to OCP's API. Copies and local OCPs use it, too, with another transport. */
import { z } from 'zod';
import { cached } from '../run/cache.ts';
import type { Ocp } from '../run/ocp-port.ts';
import { INFO } from './answer-or-refusal.ts';
import { type ApiOptions, type OcpApi, openOcpApi } from './api.ts';
import { backupCalls } from './backups.ts';
import { clusterCalls, hostCalls, listsOf } from './clusters.ts';
import type { OcpConnection } from './connection.ts';
import { credentialExport } from './credential-export.ts';
import { findExportCall } from './find-export-call.ts';
import { readRecord } from './records.ts';
import { takeOvers } from './take-over.ts';
import { taskCalls } from './tasks.ts';

const RECENT_MS = 2_000;
/** An OCP may be upgraded. */
const VERSION_MS = 5 * 60_000;

/** V4.3.5, by OCP's page "Move out a cluster". */
const WITH_OPTIONS = 4_003_005;

export type HttpOcp = ReturnType<typeof openHttpOcp>;

/** Connects only with the first call, so that Moveout also starts while an OCP is down. */
export function openHttpOcp(connection: OcpConnection, options: ApiOptions) {
  const { steady } = options;
  const api = openOcpApi(connection, options);
  const shared = <T>(ms: number, read: () => Promise<T>) => cached(ms, read, () => steady.now().getTime());
  const version = shared(VERSION_MS, () => readVersion(api));
  const hasMoveOutOptions = async () => (await version()) >= WITH_OPTIONS;
  const lists = listsOf(api);
  const clustersWithin = (ms: number) =>
    clusterCalls(api, {
      clusters: shared(ms, lists.clusters),
      hosts: shared(ms, lists.hosts),
      proxies: shared(ms, lists.proxies),
    });
  const ocp: Ocp = {
    name: connection.name,
    ...clusterCalls(api, lists),
    recent: {
      ...clustersWithin(RECENT_MS),
      withListsReadOnce: () => clustersWithin(Number.POSITIVE_INFINITY),
    },
    ...credentialExport(api),
    hasMoveOutOptions,
    ...hostCalls(api, lists),
    ...taskCalls(api, hasMoveOutOptions),
    ...takeOvers(api, lists),
    ...backupCalls(api, version),
  };
  return { ocp, findExportCall: () => findExportCall(api), close: api.close };
}

const info = z.object({ buildVersion: z.string().regex(/^v?\d+\.\d+/i) });

/**
 * Reads OCP's version as a number: `4.3.5-2025…` is 4003005.
 *
 * @throws OcpFault if it is unreadable, because the version decides what a move-out sends.
 */
async function readVersion(api: OcpApi): Promise<number> {
  const { buildVersion } = readRecord(api, INFO, info, await api.get(INFO));
  const numbers = buildVersion.replace(/^v|[^\d.].*$/gi, '');
  const [major = 0, minor = 0, patch = 0] = numbers.split('.').map(Number);
  return major * 1_000_000 + minor * 1_000 + patch;
}
