/**
 * Migrates 40 clusters over three nights, checking the progress, the problems and the estimated end throughout.
 */

import { afterAll, expect, it } from 'vitest';
import type { MigrationRequest } from '../../src/domain/request/request.ts';
import type { RequestStatus } from '../../src/domain/status/status.ts';
import { getRequestStatus } from '../../src/engine/status-reader.ts';
import type { OcpClient } from '../../src/ports/ocp-client.ts';
import { createTestCalendar } from '../fixtures/calendars.ts';
import { buildInventory } from '../fixtures/large-inventory.ts';
import { createEngineHarness, GRACE, isWaitingForUser } from '../support/engine-harness.ts';
import { replayThread } from '../support/thread-messages.ts';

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

const estimatedEnds: (string | undefined)[] = [];

/** Checks the progress against the target's cluster list, and records the estimated end. */
function checkStatus(request: MigrationRequest): RequestStatus {
  const requestStatus = getRequestStatus(harness.engine(), request);
  const { clusters } = harness.sh.state();
  const migrated = clusters.filter(({ name, status }) => name !== 'first' && status === 'RUNNING');
  expect(requestStatus.progress).toEqual({ done: migrated.length, total: 40 });
  estimatedEnds.push(requestStatus.estimate?.endsAt);
  return requestStatus;
}

const scheduledFor = (day: string) => ({ phase: 'scheduled', startsAt: `${day}T22:00:00.000Z` });

const isPastNight =
  (count: number) =>
  ({ migrations }: MigrationRequest): boolean =>
    new Set(migrations.flatMap(({ history }) => history.scheduledFor ?? [])).size > count;

it('keeps the status accurate when a host fails in the first night and the target is unreachable in the second', {
  timeout: 900_000,
}, async () => {
  // A first migration gives the estimate a duration to work from.
  await harness.run(await harness.submitApprovedMigration(['first:1']), () => false);
  const groups = NAMES.map((name) => [`${name}:1`]);
  const id = await harness.submitApprovedMigration(groups, {}, { start: { kind: 'off-peak' } });
  const initial = checkStatus(await harness.loadRequest(id));
  expect(initial).toMatchObject(scheduledFor('2026-11-02'));
  expect(initial.estimate?.nights).toHaveLength(3);
  expect(Math.round((initial.estimate?.durationMs ?? 0) / (60 * MINUTE_MS))).toBe(10);

  harness.beforeNextCall('sh.takeOver', () =>
    harness.beforeNextCall('ocp.moveOut', () => harness.hz.setHostStatus(3_000_021, 'OFFLINE')),
  );
  expect(checkStatus(await harness.run(id))).toMatchObject({
    phase: 'needs-attention',
    problems: [{ code: 'host-offline', migrationIndex: 1 }],
  });
  harness.advanceClock(20 * MINUTE_MS);
  await harness.hz.bringHostsOnline();
  await harness.click(id, GRACE, 'retry');
  expect(checkStatus(await harness.run(id, isPastNight(1)))).toMatchObject(scheduledFor('2026-11-03'));

  harness.beforeNextCall('sh.takeOver', () => harness.sh.setBehavior({ isOff: true }));
  const isWarned = (request: MigrationRequest) =>
    getRequestStatus(harness.engine(), request).problems.length > 0;
  expect(checkStatus(await harness.run(id, isWarned))).toMatchObject({
    severity: 'critical',
    problems: [{ code: 'ocp-unreachable', ocp: 'sh', state: 'delayed' }],
  });
  expect(checkStatus(await harness.run(id, isWaitingForUser))).toMatchObject({
    phase: 'needs-attention',
    severity: 'critical',
  });
  await harness.sh.setBehavior({ isOff: false });
  // Moveout cannot know whether OCP sh received the takeover.
  await harness.run(id, ({ migrations }) =>
    migrations.some(({ stallReason }) => stallReason === 'outcome-unknown'),
  );
  await harness.provideSecrets(id);
  await harness.click(id, GRACE, 'retry');
  expect(checkStatus(await harness.run(id, isPastNight(2)))).toMatchObject(scheduledFor('2026-11-04'));

  const { endedAt = '', migrations } = await harness.run(id, () => false);
  expect(new Set(migrations.map(({ outcome }) => outcome))).toEqual(new Set(['migrated']));
  const minutesOff = estimatedEnds.map(
    (end) => Math.abs(Date.parse(end ?? '') - Date.parse(endedAt)) / MINUTE_MS,
  );
  expect(Math.max(...minutesOff)).toBeLessThanOrEqual(30);

  const mentions = (await replayThread(harness, id))
    .filter(({ event, text }) => text.includes(`<@${GRACE}>`) && event.actor !== GRACE)
    .map(({ event }) => event.type);
  // The approver is mentioned only for stalls and at the end of each night.
  expect(mentions).toEqual(['stalled', 'scheduled', 'stalled', 'stalled', 'scheduled', 'ended']);
});
