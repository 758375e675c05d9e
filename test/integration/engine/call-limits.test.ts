/** Moveout spares the OCPs: the migrations of a request share their reads. */
import { expect, it } from 'vitest';
import { HOUR_MS } from '../../../src/domain/schedule/calendar.ts';
import { buildInventory } from '../../fixtures/large-inventory.ts';
import { OCP_SCOPES } from '../../simulation/scenario.ts';
import { createEngineHarness } from '../../support/engine-harness.ts';
import { measureMigrations } from '../../tools/migration-benchmark.ts';

/** Counts the calls to the OCPs in an hour in which these clusters wait for their start. */
async function countCallsWhileWaiting(clusterCount: number): Promise<number> {
  const names = Array.from({ length: clusterCount }, (_, index) => `shop${index}`);
  const harness = await createEngineHarness({
    inventory: buildInventory(names),
    timeouts: { waitingPollMs: 60_000 },
  });
  const start = { kind: 'at', at: new Date(harness.now().getTime() + 2 * HOUR_MS).toISOString() } as const;
  const id = await harness.submitApprovedMigration(
    names.map((name) => [`${name}:`]),
    {},
    { start },
  );
  await harness.tick(id);
  const [since, earlierCount] = [harness.now().getTime(), harness.faults.calls.length];
  await harness.run(id, () => harness.now().getTime() - since >= HOUR_MS);
  await harness.close();
  return harness.faults.calls.slice(earlierCount).filter(({ name }) => /^(ocp|sh)\./.test(name)).length;
}

it('watches 50 waiting clusters with as few calls as one', async () => {
  // Each minute, it reads both cluster lists.
  expect([await countCallsWhileWaiting(1), await countCallsWhileWaiting(50)]).toEqual([120, 120]);
});

it('migrates a cluster with at most 60 calls, of which 20 are lists and 2 are prechecks', async () => {
  const [result] = await measureMigrations([0]);
  const count = (pattern: RegExp) => result?.calls.filter((call) => pattern.test(call)).length;
  expect(count(/./)).toBeLessThanOrEqual(60);
  expect(count(OCP_SCOPES.lists)).toBeLessThanOrEqual(20);
  expect(count(OCP_SCOPES.precheck)).toBe(2);
});
