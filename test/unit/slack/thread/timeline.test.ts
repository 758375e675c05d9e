/** Thread messages for events from the real engine: whom they mention, and what they must not reveal. */
import { afterEach, beforeEach, expect, it } from 'vitest';
import { hasEnded, type MigrationRequest } from '../../../../src/domain/request/request.ts';
import { createTestCalendar } from '../../../fixtures/calendars.ts';
import {
  ADA,
  createEngineHarness,
  type EngineHarness,
  GRACE,
  isWaitingForUser,
  LINUS,
  summarizeState,
} from '../../../support/engine-harness.ts';
import { alterResponse, rejectWith } from '../../../support/fault-injector.ts';
import { replayThread } from '../../../support/thread-messages.ts';

let harness: EngineHarness;
beforeEach(async () => {
  harness = await createEngineHarness();
});
afterEach(() => harness.close());

async function runAndFormatLastEvent(
  id: string,
  until: (request: MigrationRequest) => boolean,
): Promise<string> {
  await harness.run(id, until);
  return (await replayThread(harness, id)).at(-1)?.text ?? '';
}

it('does not remind an approver who has already approved', async () => {
  const id = await harness.submitMoveOut('payments', { requiredApprovals: 2, approvers: [GRACE, LINUS] });
  await harness.approve(id);
  const line = await runAndFormatLastEvent(id, ({ isReminded }) => isReminded);
  expect(line).toContain(LINUS);
  expect(line).not.toContain(GRACE);
});

it('asks the requester and the approver to check the canary after it has migrated', async () => {
  const id = await harness.submitApprovedMigration(
    [['payments:1001'], ['loyalty:1007']],
    {},
    { pauseAfterFirst: true },
  );
  const line = await runAndFormatLastEvent(id, ({ paused }) => paused !== undefined);
  for (const expected of [ADA, GRACE, 'payments', 'Resume']) expect(line).toContain(expected);
});

it('mentions the approvers in the closing message, in case the requester is away', async () => {
  const id = await harness.submitMoveOut('payments');
  await harness.approve(id);
  expect(await runAndFormatLastEvent(id, hasEnded)).toContain(GRACE);
});

it('does not quote the log of a takeover, which may contain passwords', async () => {
  const id = await harness.submitApprovedMigration(['payments']);
  const host = harness.sh.state().hosts.findLast(({ name }) => name.startsWith('payments'));
  harness.beforeNextCall('sh.takeOver', () => harness.sh.setHostStatus(host?.id ?? 0, 'OFFLINE'));
  const failureWithPassword = alterResponse(() => ({ message: 'login as root@sys with example-sys' }));
  for (const ocpName of ['ocp', 'sh'])
    harness.faults.inject(`${ocpName}.fetchSubtaskFailure`, failureWithPassword, 99);
  const line = await runAndFormatLastEvent(id, isWaitingForUser);
  expect(summarizeState(await harness.loadRequest(id))).toBe('task-failed');
  expect(line).toContain('payments');
  expect(line).not.toContain('example-sys');
});

it("announces each migration's start time once, including one deferred to the next off-peak window", async () => {
  await harness.close();
  harness = await createEngineHarness({ calendar: createTestCalendar('Mon-Sun 22:00-23:00') });
  const id = await harness.submitApprovedMigration(
    [['payments:1001'], ['loyalty:1007']],
    {},
    { start: { kind: 'off-peak' } },
  );
  harness.beforeNextCall('ocp.fetchTask', () => harness.advanceClock(2 * 3_600_000));
  await harness.run(id);
  const lines = (await replayThread(harness, id)).flatMap(({ event, text }) =>
    event.type === 'scheduled' ? text : [],
  );
  expect(lines).toEqual([
    expect.stringMatching(/payments.*22:00 UTC/),
    // The first window has ended, so the message mentions the approver and names the next one.
    expect.stringMatching(new RegExp(`<@${GRACE}>.*loyalty.*22:00 UTC`, 's')),
  ]);
});

it('reports a reason that blocks several migrations in one message', async () => {
  harness.faults.inject('sh.precheckTakeover', rejectWith('It is full.'), 99);
  const id = await harness.submitApprovedMigration([['payments:1001'], ['loyalty:1007'], ['analytics:1009']]);
  const request = await harness.run(id);
  expect(request.migrations.map(({ stallReason }) => stallReason)).toEqual(['blocked', 'blocked', 'blocked']);
  const alerts = (await replayThread(harness, id)).filter(
    ({ event, text }) => event.type === 'stalled' && text !== '',
  );
  expect(alerts).toHaveLength(1);
});
