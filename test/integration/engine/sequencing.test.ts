/** How the other migrations of a request behave when one finishes, is blocked, stalls or is rolled back. */

import { afterEach, describe, expect, it } from 'vitest';
import { getAvailableActions } from '../../../src/domain/actions/available-actions.ts';
import type { MigrationRequest } from '../../../src/domain/request/request.ts';
import { listClusterFollowUps } from '../../../src/engine/follow-up/follow-up-checker.ts';
import { getRequestStatus } from '../../../src/engine/status-reader.ts';
import { createTestCalendar } from '../../fixtures/calendars.ts';
import { createEngineHarness, type EngineHarness, GRACE } from '../../support/engine-harness.ts';
import { alterResponse, REJECTED } from '../../support/fault-injector.ts';

const HOUR_MS = 3_600_000;
/** Polls a stalled migration only as often as it is retried, which keeps the two-hour tests short. */
const SLOW_POLLING = { timeouts: { stalledPollMs: HOUR_MS / 6 } };
const THREE_CLUSTERS = [['payments:1001'], ['loyalty:1007'], ['ocp_meta:1']];

let harness: EngineHarness;
afterEach(() => harness.close());

const listStates = ({ migrations }: MigrationRequest) =>
  migrations.map(({ outcome, stallReason }) => outcome ?? stallReason ?? 'scheduled');

it('runs migrations in order, skips a blocked one, and ends it as not migrated after two hours', async () => {
  harness = await createEngineHarness(SLOW_POLLING);
  const id = await harness.submitApprovedMigration([['search:1006'], ['payments:1001'], ['loyalty:1007']]);
  const blocked = await harness.run(id);
  expect(listStates(blocked)).toEqual(['blocked', 'migrated', 'migrated']);
  expect(getAvailableActions(blocked)).toContain('retry-blocked');
  expect(listStates(await harness.run(id, () => false))).toEqual(['not-migrated', 'migrated', 'migrated']);
});

it('retries a blocked migration on request once the blocker is gone', async () => {
  harness = await createEngineHarness();
  const busy = alterResponse<object>((cluster) => ({ ...cluster, status: 'OPERATING' }));
  const id = await harness.submitApprovedMigration([['payments:1001'], ['loyalty:1007']]);
  harness.faults.inject('ocp.fetchCluster', busy);
  expect(listStates(await harness.run(id))).toEqual(['blocked', 'migrated']);
  await harness.click(id, GRACE, 'retry-blocked');
  expect(listStates(await harness.run(id))).toEqual(['migrated', 'migrated']);
});

it('pauses once after the canary until an operator resumes', async () => {
  harness = await createEngineHarness();
  const clusters = [['search:1006'], ['payments:1001'], ['loyalty:1007']];
  const id = await harness.submitApprovedMigration(clusters, {}, { pauseAfterFirst: true });
  // The first migration is blocked, so the second one is the canary.
  const paused = await harness.run(id, ({ isPaused }) => isPaused);
  expect(listStates(paused)).toEqual(['blocked', 'migrated', 'scheduled']);
  // A planned pause does not count as a stall.
  expect(getRequestStatus(harness.engine(), paused).attentionSince).toBeUndefined();
  await harness.click(id, GRACE, 'resume');
  expect(listStates(await harness.run(id))).toEqual(['blocked', 'migrated', 'migrated']);
});

describe('when the second migration stalls after its move-out', () => {
  async function stallSecondMigration(): Promise<string> {
    harness = await createEngineHarness();
    const id = await harness.submitApprovedMigration([['payments:1001'], ['loyalty:1007'], ['ocp_meta:1']]);
    harness.beforeNextCall('sh.takeOver', () => harness.faults.inject('sh.takeOver', REJECTED));
    expect(listStates(await harness.run(id))).toEqual(['migrated', 'rejected', 'scheduled']);
    await harness.provideSecrets(id);
    return id;
  }

  it('pauses the request after a rollback until an operator resumes', async () => {
    const id = await stallSecondMigration();
    await harness.click(id, GRACE, 'roll-back');
    const paused = await harness.run(id);
    expect([listStates(paused), paused.isPaused]).toEqual([['migrated', 'rolled-back', 'scheduled'], true]);
    expect(getAvailableActions(paused)).toEqual(['resume', 'cancel']);
    await harness.click(id, GRACE, 'resume');
    expect(listStates(await harness.run(id))).toEqual(['migrated', 'rolled-back', 'not-migrated']);
  });

  it('pauses the request after a hand-off, and lets an operator cancel the rest', async () => {
    const id = await stallSecondMigration();
    await harness.click(id, GRACE, 'hand-off');
    expect((await harness.run(id)).isPaused).toBe(true);
    await harness.click(id, GRACE, 'cancel');
    expect(listStates(await harness.run(id))).toEqual(['migrated', 'handed-off', 'not-migrated']);
    // No OCP manages the cluster that was handed off.
    const followUps = listClusterFollowUps(harness.engine()).flatMap((cluster) =>
      cluster.followUps.map(({ kind }) => kind),
    );
    expect(followUps).toContain('unmanaged');
  });
});

it('defers the remaining migrations to the next off-peak window when the current one ends', async () => {
  harness = await createEngineHarness({ calendar: createTestCalendar('Mon-Sun 22:00-23:00') });
  const id = await harness.submitApprovedMigration(
    THREE_CLUSTERS.slice(0, 2),
    {},
    { start: { kind: 'off-peak' } },
  );
  const startTimes: Record<string, Date> = {};
  for (const name of ['payments', 'loyalty'])
    harness.beforeNextCall('delivery.deliver', () => {
      startTimes[name] = harness.now();
      if (name === 'payments') harness.beforeNextCall('ocp.fetchTask', () => harness.advanceClock(HOUR_MS));
    });
  expect(listStates(await harness.run(id))).toEqual(['migrated', 'migrated']);
  expect(startTimes.payments?.toISOString()).toMatch(/^2026-11-02T22:0/);
  expect(startTimes.loyalty?.toISOString()).toMatch(/^2026-11-03T22:0/);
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
