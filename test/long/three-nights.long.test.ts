/** 40 clusters move in three nights. At any moment the card says where they are, what is at risk, and when all is done. */
import { DateTime } from 'luxon';
import { afterAll, expect, it } from 'vitest';
import { apply, fold, type MoveRequest } from '../../src/request/request.ts';
import type { Ocp } from '../../src/run/ocp-port.ts';
import type { JsonObject } from '../../src/simulators/slack/page/protocol.ts';
import { card } from '../../src/slack/card/card.ts';
import { threadLine } from '../../src/slack/thread/lines-and-mentions.ts';
import { aboutNow, durationText } from '../../src/slack/words/time.ts';
import { calendarOf } from '../support/calendar-of.ts';
import { flattenBlocks } from '../support/flatten-blocks.ts';
import { inventoryOf } from '../support/many-clusters.ts';
import { createRunWorld, GRACE, isStill } from '../support/run-world.ts';

const MINUTE = 60_000;
const NAMES = Array.from({ length: 40 }, (_, at) => `bank-${at + 1}`);

const world = await createRunWorld({
  calendar: calendarOf('Mon-Sun 22:00-02:00'),
  inventory: inventoryOf(['first', ...NAMES]),
  wrapOcp: (ocp: Ocp) => ({
    ...ocp,
    async takeOver(order) {
      const task = await ocp.takeOver(order);
      world.wait(15 * MINUTE);
      return task;
    },
  }),
});
afterAll(() => world.close());

/** The next time that a text such as `on Thursday about 01:20` means. */
function timeIn(text: string): Date | undefined {
  const [, day, hour, minute] = /one (?:on (\w+) )?about (\d\d):(\d\d)/.exec(text) ?? [];
  const now = DateTime.fromJSDate(world.now(), { zone: 'UTC' });
  const days = [0, 1, 2, 3, 4, 5, 6].map((days) =>
    now.plus({ days }).set({ hour: Number(hour), minute: Number(minute) }),
  );
  return days.find((end) => end > now && [undefined, end.weekdayLong].includes(day))?.toJSDate();
}

const ends: (Date | undefined)[] = [];

/** Reads the card: how many have arrived, and when all is done. Gives its first line, which says what is at risk. */
async function read(request: MoveRequest): Promise<string> {
  const text = flattenBlocks(card(request, aboutNow(world.world())).blocks as unknown as JsonObject[]);
  const { clusters } = world.sh.state();
  const arrived = clusters.filter(({ name, status }) => name !== 'first' && status === 'RUNNING');
  expect(text).toContain(`${arrived.length} of 40`);
  ends.push(timeIn(text));
  return text.split('\n')[0] ?? '';
}

const hasNight =
  (count: number) =>
  ({ migrations }: MoveRequest): boolean =>
    new Set(migrations.flatMap(({ history }) => history.scheduledFor ?? [])).size > count;

it('a host goes down in the first night, and OCP sh falls silent in the second', {
  timeout: 300_000,
}, async () => {
  // Shows how long one takes.
  await world.run(await world.askInto(['first:1']), () => false);
  const rows = NAMES.map((name) => [`${name}:1`]);
  const id = await world.askInto(rows, {}, { start: { kind: 'off-peak' } });
  const duration = durationText(await world.read(id), aboutNow(world.world())) ?? '';
  expect(duration).toMatch(/10 hours, 3 nights/);
  ends.push(timeIn(duration));
  expect(await read(await world.read(id))).toContain('Monday 22:00');

  world.before('sh.takeOver', () =>
    world.before('ocp.moveOut', () => world.local.setHostStatus(3_000_021, 'OFFLINE')),
  );
  expect(await read(await world.run(id))).toMatch(/bank-2 stopped/);
  world.wait(20 * MINUTE);
  await world.local.bringBack();
  await world.act(id, GRACE, 'retry');
  expect(await read(await world.run(id, hasNight(1)))).toContain('Tuesday 22:00');

  world.before('sh.takeOver', () => world.sh.behave({ isOff: true }));
  const isWarned = (request: MoveRequest) => aboutNow(world.world()).warnings(request).length > 0;
  expect(await read(await world.run(id, isWarned))).toMatch(/no OCP .* OCP sh does not answer/);
  expect(await read(await world.run(id, isStill))).toContain('no OCP');
  await world.sh.behave({ isOff: false });
  // Nobody can know whether it got the call.
  await world.run(id, ({ migrations }) =>
    migrations.some(({ stallReason }) => stallReason === 'outcome-unknown'),
  );
  await world.answer(id);
  await world.act(id, GRACE, 'retry');
  expect(await read(await world.run(id, hasNight(2)))).toContain('Wednesday 22:00');

  const { endedAt = '', migrations } = await world.run(id, () => false);
  expect(new Set(migrations.map(({ outcome }) => outcome))).toEqual(new Set(['migrated']));
  const minutesOff = ends.map((end) => Math.abs((end?.getTime() ?? 0) - Date.parse(endedAt)) / MINUTE);
  expect(Math.max(...minutesOff)).toBeLessThanOrEqual(30);

  const [first, ...events] = (await world.world().store.read(id))?.events ?? [];
  let request = fold(id, first === undefined ? [] : [first]);
  const mentions = events.flatMap((event) => {
    request = apply(request, event);
    const line = threadLine(event, request, { ...aboutNow(world.world()), now: new Date(event.at) }) ?? '';
    return line.includes(`<@${GRACE}>`) && event.type !== 'recovery-chosen' && event.type !== 'approved'
      ? event.type
      : [];
  });
  // Trouble, the end of each night, and nothing else.
  expect(mentions).toEqual(['stalled', 'scheduled', 'stalled', 'stalled', 'scheduled', 'ended']);
});
