/** 40 clusters move in three nights. At any moment the card says where they are, what is at risk, and when all is done. */
import { DateTime } from 'luxon';
import { afterAll, expect, it } from 'vitest';
import { applyEvent, foldRequest, type MigrationRequest } from '../../src/domain/request/request.ts';
import type { OcpClient } from '../../src/ports/ocp-client.ts';
import type { JsonObject } from '../../src/simulators/slack/shared/protocol.ts';
import { renderCard } from '../../src/slack/card/card.ts';
import { createRenderContext } from '../../src/slack/messages/render-context.ts';
import { formatEstimatedDuration } from '../../src/slack/messages/time.ts';
import { formatEventMessage } from '../../src/slack/thread/event-messages.ts';
import { createTestCalendar } from '../fixtures/calendars.ts';
import { buildInventory } from '../fixtures/large-inventory.ts';
import { createEngineHarness, GRACE, isWaitingForUser } from '../support/engine-harness.ts';
import { flattenBlocks } from '../support/slack/block-text.ts';

const MINUTE = 60_000;
const NAMES = Array.from({ length: 40 }, (_, at) => `bank-${at + 1}`);

const world = await createEngineHarness({
  calendar: createTestCalendar('Mon-Sun 22:00-02:00'),
  inventory: buildInventory(['first', ...NAMES]),
  wrapOcp: (ocp: OcpClient) => ({
    ...ocp,
    async takeOver(order) {
      const task = await ocp.takeOver(order);
      world.advanceClock(15 * MINUTE);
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
async function read(request: MigrationRequest): Promise<string> {
  const text = flattenBlocks(
    renderCard(request, createRenderContext(world.engine())).blocks as unknown as JsonObject[],
  );
  const { clusters } = world.sh.state();
  const arrived = clusters.filter(({ name, status }) => name !== 'first' && status === 'RUNNING');
  expect(text).toContain(`${arrived.length} of 40`);
  ends.push(timeIn(text));
  return text.split('\n')[0] ?? '';
}

const hasNight =
  (count: number) =>
  ({ migrations }: MigrationRequest): boolean =>
    new Set(migrations.flatMap(({ history }) => history.scheduledFor ?? [])).size > count;

it('a host goes down in the first night, and OCP sh falls silent in the second', {
  timeout: 300_000,
}, async () => {
  // Shows how long one takes.
  await world.run(await world.submitApprovedMigration(['first:1']), () => false);
  const rows = NAMES.map((name) => [`${name}:1`]);
  const id = await world.submitApprovedMigration(rows, {}, { start: { kind: 'off-peak' } });
  const duration =
    formatEstimatedDuration(await world.loadRequest(id), createRenderContext(world.engine())) ?? '';
  expect(duration).toMatch(/10 hours, 3 nights/);
  ends.push(timeIn(duration));
  expect(await read(await world.loadRequest(id))).toContain('Monday 22:00');

  world.beforeNextCall('sh.takeOver', () =>
    world.beforeNextCall('ocp.moveOut', () => world.hz.setHostStatus(3_000_021, 'OFFLINE')),
  );
  expect(await read(await world.run(id))).toMatch(/bank-2 stopped/);
  world.advanceClock(20 * MINUTE);
  await world.hz.bringHostsOnline();
  await world.click(id, GRACE, 'retry');
  expect(await read(await world.run(id, hasNight(1)))).toContain('Tuesday 22:00');

  world.beforeNextCall('sh.takeOver', () => world.sh.setBehavior({ isOff: true }));
  const isWarned = (request: MigrationRequest) =>
    createRenderContext(world.engine()).warnings(request).length > 0;
  expect(await read(await world.run(id, isWarned))).toMatch(/no OCP .* OCP sh does not answer/);
  expect(await read(await world.run(id, isWaitingForUser))).toContain('no OCP');
  await world.sh.setBehavior({ isOff: false });
  // Nobody can know whether it got the call.
  await world.run(id, ({ migrations }) =>
    migrations.some(({ stallReason }) => stallReason === 'outcome-unknown'),
  );
  await world.provideSecrets(id);
  await world.click(id, GRACE, 'retry');
  expect(await read(await world.run(id, hasNight(2)))).toContain('Wednesday 22:00');

  const { endedAt = '', migrations } = await world.run(id, () => false);
  expect(new Set(migrations.map(({ outcome }) => outcome))).toEqual(new Set(['migrated']));
  const minutesOff = ends.map((end) => Math.abs((end?.getTime() ?? 0) - Date.parse(endedAt)) / MINUTE);
  expect(Math.max(...minutesOff)).toBeLessThanOrEqual(30);

  const [first, ...events] = (await world.engine().requestStore.read(id))?.events ?? [];
  let request = foldRequest(id, first === undefined ? [] : [first]);
  const mentions = events.flatMap((event) => {
    request = applyEvent(request, event);
    const line =
      formatEventMessage(event, request, {
        ...createRenderContext(world.engine()),
        now: new Date(event.at),
      }) ?? '';
    return line.includes(`<@${GRACE}>`) && event.type !== 'recovery-chosen' && event.type !== 'approved'
      ? event.type
      : [];
  });
  // Trouble, the end of each night, and nothing else.
  expect(mentions).toEqual(['stalled', 'scheduled', 'stalled', 'stalled', 'scheduled', 'ended']);
});
