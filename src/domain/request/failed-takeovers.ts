/** A cause such as a failed clock check concerns a whole OCP, so the next request to that OCP is warned about it. */

import { isEqual, uniqWith } from 'es-toolkit';
import { groupBy } from '../../lib/grouping.ts';
import { sortBy } from '../../lib/sorting.ts';
import { getClusterKey, hasStableStatus, listManagedClusters, type OcpListing } from '../cluster/cluster.ts';
import type { FailedTakeover } from '../cluster/warning.ts';
import type { MigrationRequest } from './request.ts';
import type { TakeoverLogEntry } from './takeover-log.ts';

type RequestLogEntry = TakeoverLogEntry & { readonly requestId: string };

/**
 * Lists a warning for each OCP whose latest takeover failed, unless that cluster has since been seen there.
 *
 * @param clusterKey The requested cluster. Its own latest takeover counts too, because another cluster's success
 *   does not prove that the cause is fixed.
 */
export function listFailedTakeovers(
  requests: readonly MigrationRequest[],
  listings: readonly OcpListing[],
  clusterKey: string,
): FailedTakeover[] {
  const entries = sortBy(requests.flatMap(listEntries), ({ at }) => Date.parse(at));
  const ownEntries = entries.filter(({ cluster }) => cluster === clusterKey);
  const failures = [...listLatestFailures(entries), ...listLatestFailures(ownEntries)];

  const managed = listManagedClusters(listings).filter(hasStableStatus);
  return uniqWith(failures, isEqual).filter(
    ({ ocp, cluster }) => !managed.some((entry) => entry.ocp === ocp && getClusterKey(entry) === cluster),
  );
}

/** Adds to a request's log that its form has seen its clusters in the source. */
function listEntries({
  id,
  spec,
  requestedAt,
  migrations,
  takeoverLog,
}: MigrationRequest): RequestLogEntry[] {
  const seen = migrations
    .flatMap(({ clusters }) => clusters)
    .map((cluster): TakeoverLogEntry => ({ kind: 'seen', ocp: spec.source, cluster, at: requestedAt }));
  return [...seen, ...takeoverLog].map((entry) => ({ ...entry, requestId: id }));
}

function listLatestFailures(entries: readonly RequestLogEntry[]): FailedTakeover[] {
  return groupBy(entries, ({ ocp }) => ocp).flatMap((inOcp) => findLatestFailure(inOcp) ?? []);
}

/** @param entries Those of one OCP, the oldest first. */
function findLatestFailure(entries: readonly RequestLogEntry[]): FailedTakeover | undefined {
  const index = entries.findLastIndex(isOcpWideResult);
  const latest = entries[index];
  if (latest?.kind !== 'failed') return undefined;

  const { ocp, cluster, requestId, at, stage, failure, subtasks } = latest;
  if (entries.slice(index).some((entry) => entry.kind === 'seen' && entry.cluster === cluster)) {
    return undefined;
  }

  const cause = { stage, kind: failure?.kind, errorCode: failure?.code, subtask: subtasks?.[0]?.name };
  return { code: 'takeover-failed', ocp, cluster, requestId, at, ...cause };
}

/** A wrong database password or an offline host concerns one cluster, and says nothing about the OCP. */
function isOcpWideResult(entry: TakeoverLogEntry): boolean {
  if (entry.kind !== 'failed') return entry.kind === 'succeeded';

  const { failure, subtasks = [] } = entry;
  const isPasswordWrong = failure?.kind === 'wrong-password' || failure?.kind === 'wrong-proxyro-password';
  return !isPasswordWrong && !subtasks.some(({ isOffline }) => isOffline);
}
