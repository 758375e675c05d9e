/** What Moveout still does while a request is paused after downtime. The simulation checks the pause itself. */
import { afterEach, beforeEach, expect, it } from 'vitest';
import { isPausedAfterDowntime, type MigrationRequest } from '../../../src/domain/request/request.ts';
import { writeHeartbeatAndPauseIfLate } from '../../../src/engine/request/downtime-guard.ts';
import { appendEvents } from '../../../src/engine/request/event-writer.ts';
import { createTestCalendar } from '../../fixtures/calendars.ts';
import {
  createEngineHarness,
  type EngineHarness,
  GRACE,
  summarizeState,
} from '../../support/engine-harness.ts';
import { moveOutManually, takeOverManually } from '../../support/scenarios.ts';

const MINUTE_MS = 60_000;
const HOUR_MS = 60 * MINUTE_MS;

let harness: EngineHarness;
beforeEach(async () => {
  harness = await createEngineHarness({ calendar: createTestCalendar('Mon-Sun 22:00-06:00') });
});
afterEach(() => harness.close());

const OFF_PEAK_START = { start: { kind: 'off-peak' } } as const;

it.each([
  ['has left the source', 'moved-externally', []],
  ['has reached the target', 'migrated', ['10.20.1.11']],
])(
  'detects without a resume, after old data is restored, that the cluster %s',
  async (_, expected, takeoverAddresses) => {
    const id = await harness.submitApprovedMigration(['payments'], {}, OFF_PEAK_START);
    await harness.tick(id);
    await moveOutManually(harness.hz, 'payments:1001');
    for (const address of takeoverAddresses) await takeOverManually(harness.sh, address);
    harness.simulateDowntime(HOUR_MS);
    const hasExpectedState = (request: MigrationRequest) => summarizeState(request) === expected;
    expect(summarizeState(await harness.run(id, hasExpectedState))).toBe(expected);
    expect(harness.listAcceptedOperations()).toEqual([]);
  },
);

it('does not pause a request that is approved after the downtime', async () => {
  const id = await harness.submitMoveOut('payments');
  harness.simulateDowntime(HOUR_MS);
  // The app runs this check at startup and every minute.
  await writeHeartbeatAndPauseIfLate(harness.engine());
  await harness.click(id, GRACE, 'approve');
  expect(summarizeState(await harness.run(id))).toBe('moved-out');
});

it('records the downtime in a request that is already paused for another reason', async () => {
  const id = await harness.submitApprovedMigration(['payments'], {}, OFF_PEAK_START);
  await appendEvents(harness.engine(), await harness.loadRequest(id), {
    actor: GRACE,
    decide: () => ({ events: [{ type: 'paused' }] }),
  });
  expect(isPausedAfterDowntime(await harness.loadRequest(id))).toBe(false);
  harness.simulateDowntime(HOUR_MS);
  await writeHeartbeatAndPauseIfLate(harness.engine());
  expect(isPausedAfterDowntime(await harness.loadRequest(id))).toBe(true);
});
