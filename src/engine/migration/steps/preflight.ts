/** Right before a part begins: checks the rules against OCP again, but not the people. Then sends the credentials to the requester. */

import { type Cluster, getClusterKey } from '../../../domain/cluster/cluster.ts';
import { listAddedHosts, listLinkedProxies } from '../../../domain/cluster/cluster-plan.ts';
import { type MigrationPlan, prefixClusterKey, runPreflight } from '../../../domain/cluster/preflight.ts';
import {
  listRemainingHosts,
  retainHostsInUse,
  retainUnknownHosts,
} from '../../../domain/hosts/approved-hosts.ts';
import type { RemainingHost } from '../../../domain/hosts/deletion.ts';
import type { ClusterSpec, MigrationEvent } from '../../../domain/request/events.ts';
import { formatSortedList } from '../../../lib/text.ts';
import { PreconditionError } from '../../../ports/errors.ts';
import { OcpError } from '../../../ports/ocp-client.ts';
import type { StepContext } from '../../context.ts';
import { fetchClusterFacts } from '../../observation/cluster-facts.ts';
import { requireListedCluster } from '../../observation/cluster-lookup.ts';
import { getOcpByRole } from '../../ocp-lookup.ts';
import { precheckWithStoredSecrets } from '../../takeover/precheck.ts';
import { sendNextCredentials } from './credential-delivery.ts';

/** The next event before the first call; undefined when everything is ready. Throws if something must be tried again. */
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
 * Runs the preflight checks on fresh data, and returns the clusters in today's order and their classified hosts.
 *
 * @throws Blocked if the migration may not start.
 */
export async function recheckPreflight(
  context: StepContext,
): Promise<{ clusters: string[]; hosts: RemainingHost[] }> {
  const { engine: world, request, migration: part } = context;
  const ocp = getOcpByRole(world, request, 'source');
  const plan: MigrationPlan = { together: part.clusters, target: request.spec.target };
  const clusters: Cluster[] = [];
  const hosts: RemainingHost[] = [];
  for (const move of part.clusterSpecs) {
    const facts = await fetchClusterFacts(world, ocp, (await requireListedCluster(ocp, move)).id);
    const rule = runPreflight(facts, plan).find(({ level }) => level === 'blocker');
    if (rule?.isUnread)
      throw new OcpError({ message: rule.text, ocp: rule.unreadableOcp }, { unanswered: true });
    if (rule !== undefined)
      throw new PreconditionError(prefixClusterKey(plan.together, facts.cluster, rule.text));
    if (plan.target !== undefined) await requireTargetReady(context, move, facts.cluster);
    clusters.push(facts.cluster);
    hosts.push(...listRemainingHosts(part, move, facts.cluster.hosts, facts));
  }
  // Standbys first, as their OCP has them today.
  const isPrimary = ({ type }: Cluster) => Number(type !== 'STANDBY');
  const sorted = clusters.toSorted((a, b) => isPrimary(a) - isPrimary(b));
  return { clusters: sorted.map(getClusterKey), hosts };
}

/** Nothing leaves before the new OCP has said that it can take all of them. */
async function requireTargetReady(context: StepContext, move: ClusterSpec, now: Cluster): Promise<void> {
  const { engine: world, request, migration: part } = context;
  const added = listAddedHosts(move, now);
  if (added.length > 0)
    throw new PreconditionError(`${formatSortedList(added)} came to it since it was approved. Ask again.`);
  const isKnown = move.proxyClusters?.length || request.spec.proxied?.includes(getClusterKey(move));
  const proxies = listLinkedProxies([now]);
  // If they were unreadable in the form too, the approvers were warned.
  if (proxies === undefined && move.proxyClusters !== undefined && !isKnown) {
    const message = `OCP ${now.ocp} did not report which OBProxies link to ${getClusterKey(now)}.`;
    throw new OcpError({ message, ocp: now.ocp }, { unanswered: true });
  }
  if (proxies?.length && !isKnown)
    throw new PreconditionError('An OBProxy links to it since it was approved. Ask again.');
  // Primary and standby may have changed roles since the approval.
  const today = { ...move, type: now.type };
  const stage = { kind: 'before-move-out', clusterCount: part.clusterSpecs.length } as const;
  const order = await precheckWithStoredSecrets(
    context,
    getOcpByRole(world, request, 'target'),
    today,
    stage,
  );
  if ('cannot' in order) throw new PreconditionError(order.cannot);
}
