/** A row of parts: what the others do while one arrives, cannot begin, stands still half-way, or comes back. */
import { afterEach, describe, expect, it } from 'vitest';
import { getAvailableActions } from '../../../src/domain/actions/available-actions.ts';
import type { MigrationRequest } from '../../../src/domain/request/request.ts';
import { listClusterFollowUps } from '../../../src/engine/follow-up/follow-up-checker.ts';
import { getStallTime } from '../../../src/slack/thread/alerts.ts';
import { createTestCalendar } from '../../fixtures/calendars.ts';
import { createEngineHarness, type EngineHarness, GRACE } from '../../support/engine-harness.ts';
import { alterResponse, REJECTED } from '../../support/fault-injector.ts';

const HOUR = 3_600_000;
/** Moveout looks as often as it tries. */
const HOURS = { timeouts: { stalledPollMs: HOUR / 6 } };
const THREE = [['payments:1001'], ['loyalty:1007'], ['ocp_meta:1']];

let world: EngineHarness;
afterEach(() => world.close());

const ends = ({ migrations }: MigrationRequest) =>
  migrations.map(({ outcome, stallReason }) => outcome ?? stallReason ?? 'scheduled');

it('one after another, and what cannot begin holds nobody and stays after two hours', async () => {
  world = await createEngineHarness(HOURS);
  const id = await world.submitApprovedMigration([['search:1006'], ['payments:1001'], ['loyalty:1007']]);
  const held = await world.run(id);
  expect(ends(held)).toEqual(['blocked', 'migrated', 'migrated']);
  expect(getAvailableActions(held)).toContain('retry-blocked');
  expect(ends(await world.run(id, () => false))).toEqual(['not-migrated', 'migrated', 'migrated']);
});

it('what was blocked can be retried once the reason is gone', async () => {
  world = await createEngineHarness();
  const busy = alterResponse<object>((cluster) => ({ ...cluster, status: 'OPERATING' }));
  const id = await world.submitApprovedMigration([['payments:1001'], ['loyalty:1007']]);
  world.faults.inject('ocp.fetchCluster', busy);
  expect(ends(await world.run(id))).toEqual(['blocked', 'migrated']);
  await world.click(id, GRACE, 'retry-blocked');
  expect(ends(await world.run(id))).toEqual(['migrated', 'migrated']);
});

it('the first one goes alone: the others wait, once, until somebody has looked', async () => {
  world = await createEngineHarness();
  const row = [['search:1006'], ['payments:1001'], ['loyalty:1007']];
  const id = await world.submitApprovedMigration(row, {}, { pauseAfterFirst: true });
  // The very first could not begin, so the next one counts.
  const paused = await world.run(id, ({ isPaused }) => isPaused);
  expect(ends(paused)).toEqual(['blocked', 'migrated', 'scheduled']);
  // That was intended.
  expect(getStallTime(paused)).toBeUndefined();
  await world.click(id, GRACE, 'resume');
  expect(ends(await world.run(id))).toEqual(['blocked', 'migrated', 'migrated']);
});

describe('the second one stands still half-way', () => {
  async function stopped(): Promise<string> {
    world = await createEngineHarness();
    const id = await world.submitApprovedMigration([['payments:1001'], ['loyalty:1007'], ['ocp_meta:1']]);
    world.beforeNextCall('sh.takeOver', () => world.faults.inject('sh.takeOver', REJECTED));
    expect(ends(await world.run(id))).toEqual(['migrated', 'rejected', 'scheduled']);
    await world.provideSecrets(id);
    return id;
  }

  it('it goes back: the others pause until Continue', async () => {
    const id = await stopped();
    await world.click(id, GRACE, 'roll-back');
    const paused = await world.run(id);
    expect([ends(paused), paused.isPaused]).toEqual([['migrated', 'rolled-back', 'scheduled'], true]);
    expect(getAvailableActions(paused)).toEqual(['resume', 'cancel']);
    await world.click(id, GRACE, 'resume');
    expect(ends(await world.run(id))).toEqual(['migrated', 'rolled-back', 'not-migrated']);
  });

  it('it is finished by hand: the others pause, and can be left', async () => {
    const id = await stopped();
    await world.click(id, GRACE, 'hand-off');
    expect((await world.run(id)).isPaused).toBe(true);
    await world.click(id, GRACE, 'cancel');
    expect(ends(await world.run(id))).toEqual(['migrated', 'handed-off', 'not-migrated']);
    // Nobody watches it.
    const needs = listClusterFollowUps(world.engine()).flatMap((one) =>
      one.followUps.map(({ kind }) => kind),
    );
    expect(needs).toContain('unmanaged');
  });
});

it('night after night: what the morning leaves over begins when the next night does', async () => {
  world = await createEngineHarness({ calendar: createTestCalendar('Mon-Sun 22:00-23:00') });
  const id = await world.submitApprovedMigration(THREE.slice(0, 2), {}, { start: { kind: 'off-peak' } });
  const begun: Record<string, Date> = {};
  for (const name of ['payments', 'loyalty'])
    world.beforeNextCall('delivery.deliver', () => {
      begun[name] = world.now();
      if (name === 'payments') world.beforeNextCall('ocp.fetchTask', () => world.advanceClock(HOUR));
    });
  expect(ends(await world.run(id))).toEqual(['migrated', 'migrated']);
  expect(begun.payments?.toISOString()).toMatch(/^2026-11-02T22:0/);
  expect(begun.loyalty?.toISOString()).toMatch(/^2026-11-03T22:0/);
});

it('a move that nobody could begin for two hours begins at no other time', async () => {
  world = await createEngineHarness();
  const id = await world.submitApprovedMigration([['payments:1001']]);
  // Moveout was away.
  world.advanceClock(13 * HOUR);
  expect(ends(await world.run(id))).toEqual(['not-migrated']);
  expect(world.listAcceptedOperations()).toEqual([]);
});

it('what its OCP refuses is tried again by itself for two hours, and people are told once', async () => {
  world = await createEngineHarness(HOURS);
  const id = await world.submitApprovedMigration(['payments']);
  world.faults.inject('ocp.moveOut', REJECTED, 3);
  const since = new Set<string | undefined>();
  const request = await world.run(id, ({ migrations: [part] }) => {
    if (part?.stallReason === 'rejected') since.add(part.history.stall?.at);
    return false;
  });
  expect([ends(request), since.size]).toEqual([['migrated'], 1]);
});
