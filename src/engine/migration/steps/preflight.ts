/** Repeats the preflight checks right before a migration starts. User permissions are not checked again. */

import { type Cluster, getClusterKey } from '../../../domain/cluster/cluster.ts';
import {
  isUnreadBackupApproved,
  listAddedHosts,
  listLinkedProxies,
} from '../../../domain/cluster/cluster-plan.ts';
import type { ClusterSpec } from '../../../domain/cluster/cluster-spec.ts';
import { type MigrationPlan, runPreflight } from '../../../domain/cluster/preflight.ts';
import {
  listRemainingHosts,
  retainHostsInUse,
  retainUnknownHosts,
} from '../../../domain/hosts/approved-hosts.ts';
import type { RemainingHost } from '../../../domain/hosts/deletion.ts';
import { listSpecsInSource } from '../../../domain/migration/migration.ts';
import type { MigrationEvent } from '../../../domain/request/events.ts';
import { PreconditionError } from '../../../ports/errors.ts';
import { OcpError } from '../../../ports/ocp-client.ts';
import type { StepContext } from '../../context.ts';
import { fetchClusterFacts } from '../../observation/cluster-facts.ts';
import { requireListedCluster } from '../../observation/cluster-lookup.ts';
import { getOcpByRole } from '../../ocp-lookup.ts';
import { precheckWithStoredSecrets } from '../../takeover/precheck.ts';
import { sendNextCredentials } from './credential-delivery.ts';

/**
 * Advances the preparation for the first move-out: preflight checks, host retention and credential delivery.
 *
 * @returns The next event to record, or `undefined` once everything is ready.
 * @throws An operational error if the step must be retried.
 */
export async function prepareMigration(context: StepContext): Promise<MigrationEvent | undefined> {
  try {
    const { clusters, hosts } = await recheckPreflight(context);
    if (context.migration.history.startedAt === undefined) return { type: 'started', clusters };
    // With a target, an unknown host has already failed the preflight checks.
    return retainHostsInUse(hosts) ?? retainUnknownHosts(hosts) ?? (await sendNextCredentials(context));
  } catch (error) {
    if (!(error instanceof PreconditionError)) throw error;
    return { type: 'stalled', reason: 'blocked', failure: error.failure };
  }
}

/**
 * Runs the preflight checks on fresh data for the clusters in the source. Returns their classified hosts, and the
 * keys of all clusters in move-out order.
 *
 * @throws {PreconditionError} If the migration may not start.
 * @throws {OcpError} If data that the checks need cannot be read.
 */
export async function recheckPreflight(
  context: StepContext,
): Promise<{ clusters: string[]; hosts: RemainingHost[] }> {
  const { engine, request, migration } = context;
  const ocp = getOcpByRole(engine, request, 'source');
  const plan: MigrationPlan = { together: migration.clusters, target: request.spec.target };
  const clusters: Cluster[] = [];
  const hosts: RemainingHost[] = [];
  for (const clusterSpec of listSpecsInSource(migration)) {
    const facts = await fetchClusterFacts(engine, ocp, (await requireListedCluster(ocp, clusterSpec)).id);
    const blocker = runPreflight(facts, plan).find((finding) => finding.level === 'blocker');
    if (blocker?.isUnread) throw new OcpError(blocker.failure, { outcome: 'unknown' });
    if (blocker !== undefined) throw new PreconditionError(blocker.failure);
    requireBackupsRead(ocp.name, clusterSpec, facts.unreadBackups);
    if (plan.target !== undefined) await requireTargetReady(context, clusterSpec, facts.cluster);
    clusters.push(facts.cluster);
    hosts.push(...listRemainingHosts(migration, clusterSpec, facts.cluster.hosts, facts));
  }
  // Standbys come first, according to their current roles.
  const isPrimary = ({ type }: Cluster) => Number(type !== 'STANDBY');
  const sorted = clusters.toSorted((a, b) => isPrimary(a) - isPrimary(b)).map(getClusterKey);
  return { clusters: [...migration.clusters.filter((key) => !sorted.includes(key)), ...sorted], hosts };
}

/**
 * Keeps the move-out from deleting a backup strategy that Moveout could not read, unless the approvers knew that.
 *
 * @throws {OcpError} So that the read is repeated.
 */
export function requireBackupsRead(ocp: string, clusterSpec: ClusterSpec, unread: readonly string[]): void {
  if (isUnreadBackupApproved(clusterSpec, unread)) return;
  const cause = { code: 'backups-unreported', ocp, cluster: getClusterKey(clusterSpec) } as const;
  throw new OcpError({ cause, ocp }, { outcome: 'unknown' });
}

/** Throws unless the target can take the cluster over. No cluster moves out before all have passed this check. */
async function requireTargetReady(
  context: StepContext,
  clusterSpec: ClusterSpec,
  current: Cluster,
): Promise<void> {
  const { engine, request, migration } = context;
  const cluster = getClusterKey(clusterSpec);
  const addedHosts = listAddedHosts(clusterSpec, current);
  if (addedHosts.length > 0)
    throw new PreconditionError({ cause: { code: 'hosts-added', cluster, hosts: addedHosts } });
  const hasKnownProxies = clusterSpec.proxyClusters?.length || request.spec.proxied?.includes(cluster);
  const proxies = listLinkedProxies([current]);
  // If they were unreadable in the form too, the approvers were warned.
  if (proxies === undefined && clusterSpec.proxyClusters !== undefined && !hasKnownProxies) {
    const cause = { code: 'proxies-unreported', ocp: current.ocp, cluster } as const;
    throw new OcpError({ cause, ocp: current.ocp }, { outcome: 'unknown' });
  }
  if (proxies?.length && !hasKnownProxies)
    throw new PreconditionError({ cause: { code: 'proxy-linked', cluster } });
  // Primary and standby may have changed roles since the approval.
  const currentSpec = { ...clusterSpec, type: current.type };
  const stage = { kind: 'before-move-out', clusterCount: migration.clusterSpecs.length } as const;
  const precheck = await precheckWithStoredSecrets(
    context,
    getOcpByRole(engine, request, 'target'),
    currentSpec,
    stage,
  );
  if ('failure' in precheck) throw new PreconditionError(precheck.failure);
}
