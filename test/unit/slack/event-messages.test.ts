/** What the thread says of a real run: whom it asks, and what it must not tell. */
import { afterEach, beforeEach, expect, it } from 'vitest';
import { foldRequest, hasEnded, type MigrationRequest } from '../../../src/domain/request/request.ts';
import { formatRequestStatus } from '../../../src/slack/messages/status.ts';
import { formatEventMessage } from '../../../src/slack/thread/event-messages.ts';
import { createTestCalendar } from '../../fixtures/calendars.ts';
import {
  ADA,
  createEngineHarness,
  type EngineHarness,
  GRACE,
  isWaitingForUser,
  LINUS,
  summarizeState,
} from '../../support/engine-harness.ts';
import { alterResponse, rejectWith } from '../../support/fault-injector.ts';

let world: EngineHarness;
beforeEach(async () => {
  world = await createEngineHarness();
});
afterEach(() => world.close());

async function lineOf(id: string, until: (request: MigrationRequest) => boolean): Promise<string> {
  await world.run(id, until);
  const { requestStore: store, schedulePolicy: times } = world.engine();
  const stored = await store.read(id);
  const last = stored?.events.at(-1);
  if (stored === undefined || last === undefined) throw new Error(`${id} has no events.`);
  return formatEventMessage(last, stored.request, { times, now: world.now() }) ?? '';
}

it('a reminder asks nobody who has approved', async () => {
  const id = await world.submitMoveOut('payments', { requiredApprovals: 2, approvers: [GRACE, LINUS] });
  await world.approve(id);
  const line = await lineOf(id, ({ isReminded }) => isReminded);
  expect(line).toContain(LINUS);
  expect(line).not.toContain(GRACE);
});

it('the first one has arrived: requester and approver are asked to look', async () => {
  const id = await world.submitApprovedMigration(
    [['payments:1001'], ['loyalty:1007']],
    {},
    { pauseAfterFirst: true },
  );
  const line = await lineOf(id, ({ isPaused }) => isPaused);
  for (const wanted of [ADA, GRACE, 'payments', 'Continue: loyalty waits']) expect(line).toContain(wanted);
});

it('who asked may be on holiday: the end mentions the approvers, too', async () => {
  const id = await world.submitMoveOut('payments');
  await world.approve(id);
  expect(await lineOf(id, hasEnded)).toContain(GRACE);
});

it('the log of a take-over, which may hold passwords, is not quoted', async () => {
  const id = await world.submitApprovedMigration(['payments']);
  const host = world.sh.state().hosts.findLast(({ name }) => name.startsWith('payments'));
  world.beforeNextCall('sh.takeOver', () => world.sh.setHostStatus(host?.id ?? 0, 'OFFLINE'));
  const log = alterResponse(() => ({ message: 'login as root@sys with example-sys' }));
  for (const call of ['ocp', 'sh']) world.faults.inject(`${call}.fetchSubtaskFailure`, log, 99);
  const line = await lineOf(id, isWaitingForUser);
  expect(summarizeState(await world.loadRequest(id))).toBe('task-failed');
  expect(line).toContain('payments');
  expect(line).not.toContain('example-sys');
});

it('each part is told with its time, once, also what a night has left over', async () => {
  await world.close();
  world = await createEngineHarness({ calendar: createTestCalendar('Mon-Sun 22:00-23:00') });
  const id = await world.submitApprovedMigration(
    [['payments:1001'], ['loyalty:1007']],
    {},
    { start: { kind: 'off-peak' } },
  );
  world.beforeNextCall('ocp.fetchTask', () => world.advanceClock(2 * 3_600_000));
  await world.run(id);
  const { requestStore: store, schedulePolicy: times } = world.engine();
  const stored = await store.read(id);
  const lines = (stored?.events ?? []).flatMap((event, index, all) => {
    const then = foldRequest(id, all.slice(0, index + 1));
    return event.type === 'scheduled'
      ? [formatEventMessage(event, then, { now: new Date(event.at), times })]
      : [];
  });
  expect(lines).toEqual([
    expect.stringMatching(/payments.*Monday 22:00/),
    // The work of the night is done, and people read that.
    expect.stringMatching(new RegExp(`<@${GRACE}>.*Tuesday 22:00.*loyalty`, 's')),
  ]);
});

it('one reason that holds up several clusters is posted once, and is one line on the card', async () => {
  world.faults.inject('sh.precheckTakeover', rejectWith('It is full.'), 99);
  const id = await world.submitApprovedMigration([['payments:1001'], ['loyalty:1007'], ['analytics:1009']]);
  const request = await world.run(id);
  expect(request.migrations.map(({ stallReason }) => stallReason)).toEqual(['blocked', 'blocked', 'blocked']);
  const about = { now: world.now(), times: world.engine().schedulePolicy };
  const { events = [] } = (await world.engine().requestStore.read(id)) ?? {};
  const lines = events.flatMap((event, index) =>
    event.type === 'stalled'
      ? (formatEventMessage(event, foldRequest(id, events.slice(0, index + 1)), about) ?? [])
      : [],
  );
  expect(lines).toHaveLength(1);
  const { headline, lines: others } = formatRequestStatus(request, about);
  expect([headline, ...others]).toEqual([expect.stringMatching(/payments, loyalty, analytics.*full/)]);
});
