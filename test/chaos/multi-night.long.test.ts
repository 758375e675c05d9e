/**
 * Migrates 40 clusters over three nights, checking the card's progress, risks and estimated end throughout.
 */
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

const MINUTE_MS = 60_000;
const NAMES = Array.from({ length: 40 }, (_, index) => `bank-${index + 1}`);

const harness = await createEngineHarness({
  calendar: createTestCalendar('Mon-Sun 22:00-02:00'),
  inventory: buildInventory(['first', ...NAMES]),
  wrapOcp: (ocp: OcpClient) => ({
    ...ocp,
    async takeOver(params) {
      const task = await ocp.takeOver(params);
      harness.advanceClock(15 * MINUTE_MS);
      return task;
    },
  }),
});
afterAll(() => harness.close());

/** Returns the next time that matches a text such as `on Thursday about 01:20`. */
function parseEstimatedEnd(text: string): Date | undefined {
  const [, day, hour, minute] = /one (?:on (\w+) )?about (\d\d):(\d\d)/.exec(text) ?? [];
  const now = DateTime.fromJSDate(harness.now(), { zone: 'UTC' });
  const candidates = [0, 1, 2, 3, 4, 5, 6].map((days) =>
    now.plus({ days }).set({ hour: Number(hour), minute: Number(minute) }),
  );
  return candidates.find((end) => end > now && [undefined, end.weekdayLong].includes(day))?.toJSDate();
}

const estimatedEnds: (Date | undefined)[] = [];

/** Checks the card's progress count and records its estimated end. Returns the headline. */
async function checkCard(request: MigrationRequest): Promise<string> {
  const text = flattenBlocks(
    renderCard(request, createRenderContext(harness.engine())).blocks as unknown as JsonObject[],
  );
  const { clusters } = harness.sh.state();
  const migrated = clusters.filter(({ name, status }) => name !== 'first' && status === 'RUNNING');
  expect(text).toContain(`${migrated.length} of 40`);
  estimatedEnds.push(parseEstimatedEnd(text));
  return text.split('\n')[0] ?? '';
}

const isPastNight =
  (count: number) =>
  ({ migrations }: MigrationRequest): boolean =>
    new Set(migrations.flatMap(({ history }) => history.scheduledFor ?? [])).size > count;

it('keeps the card accurate when a host fails in the first night and the target is unreachable in the second', {
  timeout: 300_000,
}, async () => {
  // A first migration gives the estimate a duration to work from.
  await harness.run(await harness.submitApprovedMigration(['first:1']), () => false);
  const groups = NAMES.map((name) => [`${name}:1`]);
  const id = await harness.submitApprovedMigration(groups, {}, { start: { kind: 'off-peak' } });
  const duration =
    formatEstimatedDuration(await harness.loadRequest(id), createRenderContext(harness.engine())) ?? '';
  expect(duration).toMatch(/10 hours, 3 nights/);
  estimatedEnds.push(parseEstimatedEnd(duration));
  expect(await checkCard(await harness.loadRequest(id))).toContain('Monday 22:00');

  harness.beforeNextCall('sh.takeOver', () =>
    harness.beforeNextCall('ocp.moveOut', () => harness.hz.setHostStatus(3_000_021, 'OFFLINE')),
  );
  expect(await checkCard(await harness.run(id))).toMatch(/bank-2 stopped/);
  harness.advanceClock(20 * MINUTE_MS);
  await harness.hz.bringHostsOnline();
  await harness.click(id, GRACE, 'retry');
  expect(await checkCard(await harness.run(id, isPastNight(1)))).toContain('Tuesday 22:00');

  harness.beforeNextCall('sh.takeOver', () => harness.sh.setBehavior({ isOff: true }));
  const isWarned = (request: MigrationRequest) =>
    createRenderContext(harness.engine()).warnings(request).length > 0;
  expect(await checkCard(await harness.run(id, isWarned))).toMatch(/no OCP .* OCP sh does not answer/);
  expect(await checkCard(await harness.run(id, isWaitingForUser))).toContain('no OCP');
  await harness.sh.setBehavior({ isOff: false });
  // Moveout cannot know whether OCP sh received the takeover.
  await harness.run(id, ({ migrations }) =>
    migrations.some(({ stallReason }) => stallReason === 'outcome-unknown'),
  );
  await harness.provideSecrets(id);
  await harness.click(id, GRACE, 'retry');
  expect(await checkCard(await harness.run(id, isPastNight(2)))).toContain('Wednesday 22:00');

  const { endedAt = '', migrations } = await harness.run(id, () => false);
  expect(new Set(migrations.map(({ outcome }) => outcome))).toEqual(new Set(['migrated']));
  const minutesOff = estimatedEnds.map(
    (end) => Math.abs((end?.getTime() ?? 0) - Date.parse(endedAt)) / MINUTE_MS,
  );
  expect(Math.max(...minutesOff)).toBeLessThanOrEqual(30);

  const [first, ...events] = (await harness.engine().requestStore.read(id))?.events ?? [];
  let request = foldRequest(id, first === undefined ? [] : [first]);
  const mentions = events.flatMap((event) => {
    request = applyEvent(request, event);
    const line =
      formatEventMessage(event, request, {
        ...createRenderContext(harness.engine()),
        now: new Date(event.at),
      }) ?? '';
    return line.includes(`<@${GRACE}>`) && event.type !== 'recovery-chosen' && event.type !== 'approved'
      ? event.type
      : [];
  });
  // The approver is mentioned only for stalls and at the end of each night.
  expect(mentions).toEqual(['stalled', 'scheduled', 'stalled', 'stalled', 'scheduled', 'ended']);
});
