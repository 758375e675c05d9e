/** Manual steps: advice for the time after a migration. Unlike a follow-up, a step is stated once and never closed. */

import { uniq } from 'es-toolkit';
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

/** Lists the advice that follows from a request's ended migrations: about neighbors, stale records and hosts. */
export function listManualSteps({ spec, migrations, decisions }: MigrationRequest): ManualStep[] {
  const succeeded = migrations.filter(hasSucceeded);
  const steps: ManualStep[] = [];

  const neighbors = succeeded
    .flatMap(({ clusterSpecs }) => clusterSpecs)
    .flatMap(({ warnings }) => warnings)
    .filter((warning) => warning.code === 'shared-host')
    .flatMap(({ neighbor }) => neighbor);
  if (neighbors.length > 0) steps.push({ kind: 'migrate-neighbors', neighbors: sortUniqueNames(neighbors) });

  // An unfinished takeover can leave a stale record whatever the outcome. Hosts matter only if their cluster has left
  // the source for good.
  steps.push(...migrations.flatMap(listStaleRecordSteps));
  steps.push(...listHostSteps(succeeded, spec.target !== undefined, decisions));
  return steps;
}

/** Names a stale record that a migration has left. One that kept it from starting is already named in its result. */
function listStaleRecordSteps({ outcome, history }: Migration): ManualStep[] {
  const cause = history.reason?.cause;
  if (outcome === 'not-migrated' || cause?.code !== 'stale-record') return [];
  return [{ kind: 'stale-record', ocp: cause.ocp, cluster: cause.cluster }];
}

function sortUniqueNames(names: readonly string[]): string[] {
  return uniq(names).sort(naturalCollator.compare);
}

/** Says what to do with the hosts that the source still lists after the successful migrations, if there are any. */
function listHostSteps(
  succeeded: readonly Migration[],
  hasTarget: boolean,
  decisions: readonly Decision[],
): ManualStep[] {
  // With a target, both OCPs now list these hosts, and deleting one from the source could cut the target's connection
  // to it. Without a target, they should be deleted before any OCP takes the cluster over.
  const remaining = succeeded.flatMap(({ history }) => history.remainingHosts);
  const retained = succeeded.flatMap(hasTarget ? listRetainedHosts : listHostsOfUnknownUse);
  const hosts = sortUniqueNames([...remaining, ...retained]);
  if (hosts.length === 0) return [];
  if (!hasTarget) return [{ kind: 'delete-hosts', hosts }];

  // After Take Over Anyway, Moveout no longer reads the source's inventory, so the hosts may be gone by now.
  const overriddenKeys = decisions
    .filter(({ action }) => action === 'take-over-anyway')
    .flatMap(({ clusters }) => clusters);
  const isUncertain = succeeded.some(({ clusters }) => clusters.some((key) => overriddenKeys.includes(key)));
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
