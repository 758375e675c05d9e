/** The cases of starting a request's migrations that the simulation does not reach. */

import { afterEach, expect, it } from 'vitest';
import type { MigrationRequest } from '../../../src/domain/request/request.ts';
import { getRequestStatus } from '../../../src/engine/status-reader.ts';
import { createEngineHarness, type EngineHarness, GRACE } from '../../support/engine-harness.ts';
import { REJECTED } from '../../support/fault-injector.ts';

const HOUR_MS = 3_600_000;
/** Polls a stalled migration only as often as it is retried, which keeps the two-hour tests short. */
const SLOW_POLLING = { timeouts: { stalledPollMs: HOUR_MS / 6 } };

let harness: EngineHarness;
afterEach(() => harness.close());

const listStates = ({ migrations }: MigrationRequest) =>
  migrations.map(({ outcome, stallReason }) => outcome ?? stallReason ?? 'scheduled');

it('pauses once after the canary until an operator resumes', async () => {
  harness = await createEngineHarness();
  const clusters = [['search:1006'], ['payments:1001'], ['loyalty:1007']];
  const id = await harness.submitApprovedMigration(clusters, {}, { pauseAfterFirst: true });
  // The first migration is blocked, so the second one is the canary.
  const paused = await harness.run(id, ({ paused }) => paused !== undefined);
  expect(listStates(paused)).toEqual(['blocked', 'migrated', 'scheduled']);
  // A planned pause does not count as a stall.
  expect(getRequestStatus(harness.engine(), paused).attentionSince).toBeUndefined();
  await harness.click(id, GRACE, 'resume');
  expect(listStates(await harness.run(id))).toEqual(['blocked', 'migrated', 'migrated']);
});

it('does not start a migration that has missed its start time by more than two hours', async () => {
  harness = await createEngineHarness();
  const id = await harness.submitApprovedMigration([['payments:1001']]);
  // No tick runs during these hours.
  harness.advanceClock(13 * HOUR_MS);
  expect(listStates(await harness.run(id))).toEqual(['not-migrated']);
  expect(harness.listAcceptedOperations()).toEqual([]);
});

it('retries a rejected move-out automatically and keeps the time of the first stall', async () => {
  harness = await createEngineHarness(SLOW_POLLING);
  const id = await harness.submitApprovedMigration(['payments']);
  harness.faults.inject('ocp.moveOut', REJECTED, 3);
  const stallTimes = new Set<string | undefined>();
  const request = await harness.run(id, ({ migrations: [migration] }) => {
    if (migration?.stallReason === 'rejected') stallTimes.add(migration.history.stall?.at);
    return false;
  });
  expect([listStates(request), stallTimes.size]).toEqual([['migrated'], 1]);
});
