/** Manual steps: advice for the time after a migration. Unlike a follow-up, a step is stated once and never closed. */

import { naturalCollator } from '../../lib/text.ts';
import { getClusterKey } from '../cluster/cluster.ts';
import { getUniqueHostName } from '../cluster/spec-hosts.ts';
import type { Migration } from '../migration/migration.ts';
import { hasSucceeded } from '../migration/migration.ts';
import type { Decision } from '../request/decision-log.ts';
import type { MigrationRequest } from '../request/request.ts';

/** Something to do, or to avoid, after a migration. */
export type ManualStep =
  /** These clusters are outside the request, and share a host with one that has left the source. */
  | { readonly kind: 'migrate-neighbors'; readonly neighbors: readonly string[] }
  /** An unfinished takeover has left a record of the cluster in an OCP that does not manage it. */
  | { readonly kind: 'stale-record'; readonly ocp: string; readonly cluster: string }
  /** The source still lists these hosts, and no OCP has taken their cluster over yet. */
  | { readonly kind: 'delete-hosts'; readonly hosts: readonly string[] }
  /** Both OCPs list these hosts. After Take Over Anyway, the source's inventory is no longer read. */
  | { readonly kind: 'retain-hosts'; readonly hosts: readonly string[]; readonly isUncertain: boolean };

export function listManualSteps({ spec, migrations, decisions }: MigrationRequest): ManualStep[] {
  const succeeded = migrations.filter(hasSucceeded);
  const clusterSpecs = succeeded.flatMap((migration) => migration.clusterSpecs);
  const neighbors = toSortedSet(
    clusterSpecs
      .flatMap(({ warnings }) => warnings)
      .flatMap((warning) => (warning.code === 'shared-host' ? warning.neighbor : [])),
  );
  return [
    ...(neighbors.length > 0 ? [{ kind: 'migrate-neighbors', neighbors } as const] : []),
    ...migrations.flatMap(listStaleRecordSteps),
    ...listHostSteps(succeeded, spec.target !== undefined, decisions),
  ];
}

/** For a migration that never started, such a record is the reason, which its result already names. */
function listStaleRecordSteps({ outcome, history }: Migration): ManualStep[] {
  const cause = history.reason?.cause;
  if (outcome === 'not-migrated' || cause?.code !== 'stale-record') return [];
  return [{ kind: 'stale-record', ocp: cause.ocp, cluster: cause.cluster }];
}

const toSortedSet = (names: readonly string[]) => [...new Set(names)].sort(naturalCollator.compare);

function listHostSteps(
  succeeded: readonly Migration[],
  hasTarget: boolean,
  decisions: readonly Decision[],
): ManualStep[] {
  const hosts = toSortedSet(
    succeeded.flatMap((migration) => [
      ...migration.history.remainingHosts,
      ...(hasTarget ? listRetainedHosts(migration) : listHostsOfUnknownUse(migration)),
    ]),
  );
  if (hosts.length === 0) return [];
  if (!hasTarget) return [{ kind: 'delete-hosts', hosts }];
  const overridden = decisions.flatMap(({ action, clusters }) =>
    action === 'take-over-anyway' ? clusters : [],
  );
  const isUncertain = succeeded.some(({ clusters }) => clusters.some((key) => overridden.includes(key)));
  return [{ kind: 'retain-hosts', hosts, isUncertain }];
}

function listRetainedHosts(migration: Migration): string[] {
  return migration.clusterSpecs.flatMap((clusterSpec) => {
    // Once a cluster's hosts were checked, `remainingHosts` tells whether an offline one is still there.
    const isChecked = migration.history.clustersWithDeletedHosts.includes(getClusterKey(clusterSpec));
    const hosts = clusterSpec.retainedHosts.filter(({ deleteIfOnline }) => !(deleteIfOnline && isChecked));
    return hosts.map((host) => getUniqueHostName(migration, host));
  });
}

function listHostsOfUnknownUse(migration: Migration): string[] {
  return migration.clusterSpecs
    .flatMap(({ retainedHosts }) => retainedHosts.filter(({ isUseUnknown }) => isUseUnknown))
    .map((host) => getUniqueHostName(migration, host));
}
