/** The part of `npm run bench` that counts the OCP calls of a large request in the deterministic simulation. */
import { getClusterKey } from '../../../src/domain/cluster/cluster.ts';
import { buildBatchInventory } from '../ocp/large-inventory.ts';
import { MINUTE, runInVirtualTime } from '../system/virtual-time.ts';
import { click, fillForm } from '../world/actors/slack-user.ts';
import { createWorld, type World } from '../world/world.ts';

interface BatchSize {
  readonly clusterCount: number;
  /** The number of tenants in each cluster. */
  readonly tenantCount: number;
}

/** Numbers of OCP calls, including task polls. */
interface BatchCost {
  readonly firstCluster: number;
  readonly lastCluster: number;
  /** From the approval until the last migration has ended. */
  readonly total: number;
  /** One check of the follow-ups, while those of all clusters are open. */
  readonly hourlyCheck: number;
}

const LARGE_BATCH: BatchSize = { clusterCount: 50, tenantCount: 20 };
/** A simulated migration takes less than a minute, so one that takes this long is stuck. */
const MAX_MINUTES_PER_CLUSTER = 5;

/** Prints the OCP calls of a large batch. */
export async function reportBatchCosts(): Promise<void> {
  const { clusterCount, tenantCount } = LARGE_BATCH;
  const cost = await measureBatch(LARGE_BATCH);

  console.log(`OCP calls for ${clusterCount} clusters with ${tenantCount} tenants each, with task polls:`);
  console.log(`  First cluster: ${cost.firstCluster}`);
  console.log(`  Last cluster: ${cost.lastCluster}`);
  console.log(`  Total: ${cost.total}`);
  console.log(`  Hourly check: ${cost.hourlyCheck}`);
}

/**
 * Migrates identical clusters in one request, and then checks their follow-ups.
 *
 * @throws If the target does not end up with every cluster and strategy.
 */
export function measureBatch({ clusterCount, tenantCount }: BatchSize): Promise<BatchCost> {
  return runInVirtualTime(async () => {
    const inventory = buildBatchInventory(clusterCount, tenantCount);
    const world = await createWorld({ requests: [], inventory });
    await world.bot.start();
    const requestId = await submitBatch(world, inventory.clusters.map(getClusterKey));

    const callsByCluster = trackCallsByCluster(world);
    await click(world, requestId, 'approve', 'approver');
    for (let minute = 0; callsByCluster.length < clusterCount; minute += 1) {
      if (minute > clusterCount * MAX_MINUTES_PER_CLUSTER) throw new Error('The batch did not finish.');
      await world.bot.runFor(MINUTE);
    }
    if (world.ocps.getStates().get('sh')?.backups.length !== clusterCount * tenantCount) {
      throw new Error('The batch did not recreate every strategy.');
    }

    const callsBeforeCheck = world.network.countCalls();
    await world.bot.getEngine()?.checkFollowUps();
    return {
      firstCluster: callsByCluster[0] ?? Number.NaN,
      lastCluster: callsByCluster.at(-1) ?? Number.NaN,
      total: callsByCluster.reduce((sum, count) => sum + count, 0),
      hourlyCheck: world.network.countCalls() - callsBeforeCheck,
    };
  });
}

/** Submits a request with one migration for each cluster, and returns its ID. */
async function submitBatch(world: World, clusterKeys: readonly string[]): Promise<string> {
  const migrations = clusterKeys.map((key) => [key]);
  const submission = await fillForm(world, { migrations: [] }, migrations);
  const result = await world.bot.getEngine()?.submitRequest(submission);
  if (result?.kind !== 'opened') throw new Error('The request was not opened.');
  return result.stored.request.id;
}

/** Returns a list that grows whenever a migration ends, by the number of calls since the previous one ended. */
function trackCallsByCluster({ journal, network }: World): readonly number[] {
  const counts: number[] = [];
  let previousTotal = network.countCalls();
  journal.subscribe((entry) => {
    if (entry.kind !== 'event' || entry.event.type !== 'ended') return;
    counts.push(network.countCalls() - previousTotal);
    previousTotal = network.countCalls();
  });
  return counts;
}
