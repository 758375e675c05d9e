/** The part of `npm run bench` that measures one migration in the deterministic simulation, in virtual time. */

import { now, runInVirtualTime, SECOND, sleep } from '../system/virtual-time.ts';
import { click, submitForm } from '../world/actors/slack-user.ts';
import type { Entry } from '../world/journal.ts';
import { OCP_BY_ROLE, OCP_ENDPOINTS } from '../world/scenario.ts';
import { createWorld, type World } from '../world/world.ts';

/** The budget of OCP calls for one migration, without task polls. */
export const MAX_MIGRATION_CALLS = 46;

/** Each run delays the end of the move-out by one of these, so that it falls on another phase of the tick. */
const DELAYS_MS = Array.from({ length: 20 }, (_, index) => index * 50);
const TASK_POLL = /^GET .*tasks\/instances\/\d+$/;

interface MigrationCost {
  /** The OCP calls from the approval to the result, without task polls, as `<method> <path>`. */
  readonly calls: readonly string[];
  /** The time from the end of the move-out task until the takeover call reaches the target. */
  readonly gapMs: number;
}

/** Prints the worst value of each measurement next to its limit. */
export async function reportMigrationCosts(): Promise<void> {
  const runs = await measureMigrations(DELAYS_MS);
  const countCalls = (pattern: RegExp) =>
    Math.max(...runs.map(({ calls }) => calls.filter((call) => pattern.test(call)).length));
  const gapMs = Math.max(...runs.map((run) => run.gapMs));

  console.log(`One simulated migration, as the worst of ${runs.length} runs:`);
  console.log(
    `OCP calls from the approval to the result, without task polls: ${countCalls(/./)} (limit ${MAX_MIGRATION_CALLS})`,
  );
  console.log(`  Cluster and host lists: ${countCalls(OCP_ENDPOINTS.lists)} (limit 20)`);
  console.log(`  Prechecks: ${countCalls(OCP_ENDPOINTS.precheck)} (limit 2)`);
  console.log(`Time from the end of the move-out to the takeover call: ${gapMs} ms (limit 1200 ms)`);
}

/** Measures one migration for each delay of its move-out. */
export async function measureMigrations(delaysMs: readonly number[]): Promise<MigrationCost[]> {
  const runs: MigrationCost[] = [];
  for (const delayMs of delaysMs) runs.push(await runInVirtualTime(() => measureMigration(delayMs)));
  return runs;
}

/** Migrates `payments`, which has two user tenants. */
async function measureMigration(delayMs: number): Promise<MigrationCost> {
  const form = { migrations: ['payments'] } as const;
  const world = await createWorld({ requests: [form] });
  await world.bot.start();
  const requestId = await submitForm(world, form);
  // The approver takes long enough for the form's responses to leave the caches.
  await sleep(30 * SECOND);
  world.ocps.delayNextSubtask(delayMs);

  const [approval, movedOutAt, takeover] = await Promise.all([
    waitForEntry(world, (entry) => entry.kind === 'event' && entry.event.type === 'approved'),
    waitForMoveOut(world),
    waitForEntry(world, (entry) => entry.kind === 'write' && entry.call === 'takeOver'),
    waitForEntry(world, (entry) => entry.kind === 'event' && entry.event.type === 'ended'),
    click(world, requestId, 'approve', 'approver'),
  ]);
  const calls = world.network.listCalls(approval.at).filter((call) => !TASK_POLL.test(call));
  return { calls, gapMs: takeover.at - movedOutAt };
}

/** Resolves to the time at which the move-out task succeeds in the source, which Moveout learns only later. */
function waitForMoveOut({ ocps }: World): Promise<number> {
  const source = ocps.backends.get(OCP_BY_ROLE.source);
  return new Promise((resolve) => {
    source?.subscribe(() => {
      if (source.state().tasks.some(({ record }) => record.status === 'SUCCESSFUL')) resolve(now());
    });
  });
}

function waitForEntry({ journal }: World, isAwaited: (entry: Entry) => boolean): Promise<Entry> {
  return new Promise((resolve) => {
    journal.subscribe((entry) => {
      if (isAwaited(entry)) resolve(entry);
    });
  });
}
