/** Right before a part begins: checks the rules against OCP again, but not the people. Then sends the credentials to the requester. */

import { listRemainingHosts, retainHostsInUse, retainUnknownHosts } from '../../request/approved-hosts.ts';
import { type Cluster, clusterKey } from '../../request/cluster.ts';
import type { Move, PartEvent } from '../../request/events.ts';
import type { RemainingHost } from '../../request/host-deletion.ts';
import { newHosts } from '../../request/move.ts';
import { proxiesOf } from '../../request/obproxies.ts';
import { enumerateNames } from '../../request/sentence.ts';
import { checkRules, namedIn, type Plan } from '../../request/what-blocks-or-warns.ts';
import { Blocked } from '../errors.ts';
import { findCluster } from '../ocp-has-cluster.ts';
import { ocpAt } from '../ocp-lookup.ts';
import { OcpFault } from '../ocp-port.ts';
import { checkWithSealed } from '../precheck.ts';
import { readFacts } from '../read-facts.ts';
import type { Job } from '../world.ts';
import { sendNextCredentials } from './send-credentials.ts';

/** The next event before the first call; undefined when everything is ready. Throws if something must be tried again. */
export async function prepare(job: Job): Promise<PartEvent | undefined> {
  try {
    const { clusters, hosts } = await checkPart(job);
    if (job.part.history.startedAt === undefined) return { type: 'started', clusters };
    // With a target, an unknown host has already failed the preflight checks.
    return retainHostsInUse(hosts) ?? retainUnknownHosts(hosts) ?? (await sendNextCredentials(job));
  } catch (error) {
    if (!(error instanceof Blocked)) throw error;
    return { type: 'stalled', reason: 'blocked', failure: error.failure };
  }
}

/**
 * Runs the preflight checks on fresh data, and returns the clusters in today's order and their classified hosts.
 *
 * @throws Blocked if the migration may not start.
 */
export async function checkPart(job: Job): Promise<{ clusters: string[]; hosts: RemainingHost[] }> {
  const { world, request, part } = job;
  const ocp = ocpAt(world, request, 'source');
  const plan: Plan = { together: part.clusters, target: request.spec.target };
  const clusters: Cluster[] = [];
  const hosts: RemainingHost[] = [];
  for (const move of part.clusterSpecs) {
    const facts = await readFacts(world, ocp, (await findCluster(ocp, move)).id);
    const rule = checkRules(facts, plan).find(({ level }) => level === 'blocker');
    if (rule?.isUnread)
      throw new OcpFault({ message: rule.text, ocp: rule.unreadableOcp }, { unanswered: true });
    if (rule !== undefined) throw new Blocked(namedIn(plan.together, facts.cluster, rule.text));
    if (plan.target !== undefined) await requireNewOcp(job, move, facts.cluster);
    clusters.push(facts.cluster);
    hosts.push(...listRemainingHosts(part, move, facts.cluster.hosts, facts));
  }
  // Standbys first, as their OCP has them today.
  const isPrimary = ({ type }: Cluster) => Number(type !== 'STANDBY');
  const sorted = clusters.toSorted((a, b) => isPrimary(a) - isPrimary(b));
  return { clusters: sorted.map(clusterKey), hosts };
}

/** Nothing leaves before the new OCP has said that it can take all of them. */
async function requireNewOcp(job: Job, move: Move, now: Cluster): Promise<void> {
  const { world, request, part } = job;
  const added = newHosts(move, now);
  if (added.length > 0)
    throw new Blocked(`${enumerateNames(added)} came to it since it was approved. Ask again.`);
  const isKnown = move.proxyClusters?.length || request.spec.proxied?.includes(clusterKey(move));
  const proxies = proxiesOf([now]);
  // If they were unreadable in the form too, the approvers were warned.
  if (proxies === undefined && move.proxyClusters !== undefined && !isKnown) {
    const message = `OCP ${now.ocp} did not report which OBProxies link to ${clusterKey(now)}.`;
    throw new OcpFault({ message, ocp: now.ocp }, { unanswered: true });
  }
  if (proxies?.length && !isKnown)
    throw new Blocked('An OBProxy links to it since it was approved. Ask again.');
  // Primary and standby may have changed roles since the approval.
  const today = { ...move, type: now.type };
  const stage = { kind: 'before-move-out', clusterCount: part.clusterSpecs.length } as const;
  const order = await checkWithSealed(job, ocpAt(world, request, 'target'), today, stage);
  if ('cannot' in order) throw new Blocked(order.cannot);
}
