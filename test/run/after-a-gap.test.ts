/** After a gap nothing begins by itself. What is between two OCPs goes on. */
import { afterEach, beforeEach, expect, it } from 'vitest';
import type { MoveRequest } from '../../src/request/request.ts';
import { pauseAfterGap } from '../../src/run/after-a-gap.ts';
import { moveOutByHand, takeOverByHand } from '../support/between-ocps.ts';
import { calendarOf } from '../support/calendar-of.ts';
import { ADA, createRunWorld, GRACE, type RunWorld, stand } from '../support/run-world.ts';

const MINUTE_MS = 60_000;
const HOUR_MS = 60 * MINUTE_MS;

let world: RunWorld;
beforeEach(async () => {
  world = await createRunWorld({ calendar: calendarOf('Mon-Sun 22:00-06:00') });
});
afterEach(() => world.close());

const tonight = { start: { kind: 'off-peak' } } as const;

it.each([
  ['Moveout was away in the evening', 13 * HOUR_MS, 'Continue'],
  ['the clock is eight hours ahead', 8 * HOUR_MS, 'Continue'],
  ['the clock was set back', -8 * HOUR_MS, 'Continue'],
  ['Moveout was started again', 14 * MINUTE_MS, 'migrated'],
])('%s', async (_, awayMs, expected) => {
  const id = await world.askInto(['payments'], {}, tonight);
  await world.pass(id);
  world.beAway(awayMs);
  expect(stand(await world.run(id))).toBe(expected);
  if (expected === 'migrated') return;
  expect(world.taken()).toEqual([]);
  await world.act(id, ADA, 'resume');
  expect(stand(await world.run(id))).toBe('migrated');
});

it.each([
  ['had left OCP hz', 'moved-externally', []],
  ['was in OCP sh', 'migrated', ['10.20.1.11']],
])(
  'the data are an old copy, and since then the cluster %s: people need not press Continue to read it',
  async (_, expected, takenOver) => {
    const id = await world.askInto(['payments'], {}, tonight);
    await world.pass(id);
    await moveOutByHand(world.local, 'payments:1001');
    for (const address of takenOver) await takeOverByHand(world.sh, address);
    world.beAway(HOUR_MS);
    const isFound = (request: MoveRequest) => stand(request) === expected;
    expect(stand(await world.run(id, isFound))).toBe(expected);
    expect(world.taken()).toEqual([]);
  },
);

it('a cluster between two OCPs goes on, and the next one waits', async () => {
  const id = await world.askInto([['payments:1001'], ['loyalty:1007']]);
  world.before('sh.takeOver', () => world.beAway(HOUR_MS));
  expect(stand(await world.run(id))).toBe('Continue');
  expect(world.taken()).toEqual(['ocp.moveOut', 'sh.takeOver']);
});

it('who approves after the gap decides about it now', async () => {
  const id = await world.ask('payments');
  world.beAway(HOUR_MS);
  // As at the start, and every minute.
  await pauseAfterGap(world.world());
  await world.act(id, GRACE, 'approve');
  expect(stand(await world.run(id))).toBe('moved-out');
});
