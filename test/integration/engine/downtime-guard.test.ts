/** After a gap nothing begins by itself. What is between two OCPs goes on. */
import { afterEach, beforeEach, expect, it } from 'vitest';
import type { MigrationRequest } from '../../../src/domain/request/request.ts';
import { pauseAfterDowntime } from '../../../src/engine/request/downtime-guard.ts';
import { createTestCalendar } from '../../fixtures/calendars.ts';
import {
  ADA,
  createEngineHarness,
  type EngineHarness,
  GRACE,
  summarizeState,
} from '../../support/engine-harness.ts';
import { moveOutManually, takeOverManually } from '../../support/scenarios.ts';

const MINUTE_MS = 60_000;
const HOUR_MS = 60 * MINUTE_MS;

let world: EngineHarness;
beforeEach(async () => {
  world = await createEngineHarness({ calendar: createTestCalendar('Mon-Sun 22:00-06:00') });
});
afterEach(() => world.close());

const tonight = { start: { kind: 'off-peak' } } as const;

it.each([
  ['Moveout was away in the evening', 13 * HOUR_MS, 'Continue'],
  ['the clock is eight hours ahead', 8 * HOUR_MS, 'Continue'],
  ['the clock was set back', -8 * HOUR_MS, 'Continue'],
  ['Moveout was started again', 14 * MINUTE_MS, 'migrated'],
])('%s', async (_, awayMs, expected) => {
  const id = await world.submitApprovedMigration(['payments'], {}, tonight);
  await world.tick(id);
  world.simulateDowntime(awayMs);
  expect(summarizeState(await world.run(id))).toBe(expected);
  if (expected === 'migrated') return;
  expect(world.listAcceptedOperations()).toEqual([]);
  await world.click(id, ADA, 'resume');
  expect(summarizeState(await world.run(id))).toBe('migrated');
});

it.each([
  ['had left OCP hz', 'moved-externally', []],
  ['was in OCP sh', 'migrated', ['10.20.1.11']],
])(
  'the data are an old copy, and since then the cluster %s: people need not press Continue to read it',
  async (_, expected, takenOver) => {
    const id = await world.submitApprovedMigration(['payments'], {}, tonight);
    await world.tick(id);
    await moveOutManually(world.hz, 'payments:1001');
    for (const address of takenOver) await takeOverManually(world.sh, address);
    world.simulateDowntime(HOUR_MS);
    const isFound = (request: MigrationRequest) => summarizeState(request) === expected;
    expect(summarizeState(await world.run(id, isFound))).toBe(expected);
    expect(world.listAcceptedOperations()).toEqual([]);
  },
);

it('a cluster between two OCPs goes on, and the next one waits', async () => {
  const id = await world.submitApprovedMigration([['payments:1001'], ['loyalty:1007']]);
  world.beforeNextCall('sh.takeOver', () => world.simulateDowntime(HOUR_MS));
  expect(summarizeState(await world.run(id))).toBe('Continue');
  expect(world.listAcceptedOperations()).toEqual(['ocp.moveOut', 'sh.takeOver']);
});

it('who approves after the gap decides about it now', async () => {
  const id = await world.submitMoveOut('payments');
  world.simulateDowntime(HOUR_MS);
  // As at the start, and every minute.
  await pauseAfterDowntime(world.engine());
  await world.click(id, GRACE, 'approve');
  expect(summarizeState(await world.run(id))).toBe('moved-out');
});
