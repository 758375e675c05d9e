/** A row of parts: what the others do while one arrives, cannot begin, stands still half-way, or comes back. */
import { afterEach, describe, expect, it } from 'vitest';
import type { MoveRequest } from '../../src/request/request.ts';
import { offers } from '../../src/request/which-buttons.ts';
import { needsNow } from '../../src/run/check-needs.ts';
import { stoppedSince } from '../../src/slack/thread/alarms.ts';
import { calendarOf } from '../support/calendar-of.ts';
import { lies, refused } from '../support/faults.ts';
import { createRunWorld, GRACE, type RunWorld } from '../support/run-world.ts';

const HOUR = 3_600_000;
/** Moveout looks as often as it tries. */
const HOURS = { pace: { watch: HOUR / 6 } };
const THREE = [['payments:1001'], ['loyalty:1007'], ['ocp_meta:1']];

let world: RunWorld;
afterEach(() => world.close());

const ends = ({ migrations }: MoveRequest) =>
  migrations.map(({ outcome, stallReason }) => outcome ?? stallReason ?? 'scheduled');

it('one after another, and what cannot begin holds nobody and stays after two hours', async () => {
  world = await createRunWorld(HOURS);
  const id = await world.askInto([['search:1006'], ['payments:1001'], ['loyalty:1007']]);
  const held = await world.run(id);
  expect(ends(held)).toEqual(['blocked', 'migrated', 'migrated']);
  expect(offers(held)).toContain('retry-blocked');
  expect(ends(await world.run(id, () => false))).toEqual(['not-migrated', 'migrated', 'migrated']);
});

it('what was blocked can be retried once the reason is gone', async () => {
  world = await createRunWorld();
  const busy = lies<object>((cluster) => ({ ...cluster, status: 'OPERATING' }));
  const id = await world.askInto([['payments:1001'], ['loyalty:1007']]);
  world.faults.next('ocp.readCluster', busy);
  expect(ends(await world.run(id))).toEqual(['blocked', 'migrated']);
  await world.act(id, GRACE, 'retry-blocked');
  expect(ends(await world.run(id))).toEqual(['migrated', 'migrated']);
});

it('the first one goes alone: the others wait, once, until somebody has looked', async () => {
  world = await createRunWorld();
  const row = [['search:1006'], ['payments:1001'], ['loyalty:1007']];
  const id = await world.askInto(row, {}, { pauseAfterFirst: true });
  // The very first could not begin, so the next one counts.
  const paused = await world.run(id, ({ isPaused }) => isPaused);
  expect(ends(paused)).toEqual(['blocked', 'migrated', 'scheduled']);
  // That was intended.
  expect(stoppedSince(paused)).toBeUndefined();
  await world.act(id, GRACE, 'resume');
  expect(ends(await world.run(id))).toEqual(['blocked', 'migrated', 'migrated']);
});

describe('the second one stands still half-way', () => {
  async function stopped(): Promise<string> {
    world = await createRunWorld();
    const id = await world.askInto([['payments:1001'], ['loyalty:1007'], ['ocp_meta:1']]);
    world.before('sh.takeOver', () => world.faults.next('sh.takeOver', refused));
    expect(ends(await world.run(id))).toEqual(['migrated', 'rejected', 'scheduled']);
    await world.answer(id);
    return id;
  }

  it('it goes back: the others pause until Continue', async () => {
    const id = await stopped();
    await world.act(id, GRACE, 'roll-back');
    const paused = await world.run(id);
    expect([ends(paused), paused.isPaused]).toEqual([['migrated', 'rolled-back', 'scheduled'], true]);
    expect(offers(paused)).toEqual(['resume', 'cancel']);
    await world.act(id, GRACE, 'resume');
    expect(ends(await world.run(id))).toEqual(['migrated', 'rolled-back', 'not-migrated']);
  });

  it('it is finished by hand: the others pause, and can be left', async () => {
    const id = await stopped();
    await world.act(id, GRACE, 'hand-off');
    expect((await world.run(id)).isPaused).toBe(true);
    await world.act(id, GRACE, 'cancel');
    expect(ends(await world.run(id))).toEqual(['migrated', 'handed-off', 'not-migrated']);
    // Nobody watches it.
    const needs = needsNow(world.world()).flatMap((one) => one.needs.map(({ kind }) => kind));
    expect(needs).toContain('unmanaged');
  });
});

it('night after night: what the morning leaves over begins when the next night does', async () => {
  world = await createRunWorld({ calendar: calendarOf('Mon-Sun 22:00-23:00') });
  const id = await world.askInto(THREE.slice(0, 2), {}, { start: { kind: 'off-peak' } });
  const begun: Record<string, Date> = {};
  for (const name of ['payments', 'loyalty'])
    world.before('delivery.deliver', () => {
      begun[name] = world.now();
      if (name === 'payments') world.before('ocp.readTask', () => world.wait(HOUR));
    });
  expect(ends(await world.run(id))).toEqual(['migrated', 'migrated']);
  expect(begun.payments?.toISOString()).toMatch(/^2026-11-02T22:0/);
  expect(begun.loyalty?.toISOString()).toMatch(/^2026-11-03T22:0/);
});

it('a move that nobody could begin for two hours begins at no other time', async () => {
  world = await createRunWorld();
  const id = await world.askInto([['payments:1001']]);
  // Moveout was away.
  world.wait(13 * HOUR);
  expect(ends(await world.run(id))).toEqual(['not-migrated']);
  expect(world.taken()).toEqual([]);
});

it('what its OCP refuses is tried again by itself for two hours, and people are told once', async () => {
  world = await createRunWorld(HOURS);
  const id = await world.askInto(['payments']);
  world.faults.next('ocp.moveOut', refused, 3);
  const since = new Set<string | undefined>();
  const request = await world.run(id, ({ migrations: [part] }) => {
    if (part?.stallReason === 'rejected') since.add(part.history.stall?.at);
    return false;
  });
  expect([ends(request), since.size]).toEqual([['migrated'], 1]);
});
