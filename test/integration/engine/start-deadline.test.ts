/** A migration that cannot start is retried for two hours, with one alert, however its failures are worded. */

import { afterEach, beforeEach, expect, it } from 'vitest';
import { hasEnded, type MigrationRequest } from '../../../src/domain/request/request.ts';
import { HOUR_MS } from '../../../src/domain/schedule/calendar.ts';
import { getRequestStatus } from '../../../src/engine/status-reader.ts';
import { OcpError } from '../../../src/ports/ocp-client.ts';
import {
  ADA,
  createEngineHarness,
  type EngineHarness,
  GRACE,
  isAccepted,
  summarizeState,
} from '../../support/engine-harness.ts';
import { rejectWith } from '../../support/fault-injector.ts';
import { replayThread } from '../../support/thread-messages.ts';

const MINUTE_MS = 60_000;

let harness: EngineHarness;
beforeEach(async () => {
  harness = await createEngineHarness({
    timeouts: { stalledPollMs: 10 * MINUTE_MS, retryDelayMs: 5 * MINUTE_MS },
  });
});
afterEach(() => harness.close());

function rejectWithNewNumbers(call: string, times: number): void {
  for (let index = 0; index < times; index += 1)
    harness.faults.inject(call, rejectWith(`Backup task ${7001 + index} is running.`));
}

/** Each attempt at the move-out takes five minutes and is never sent. */
function failToConnect(times: number): void {
  for (let index = 0; index < times; index += 1)
    harness.beforeNextCall('ocp.moveOut', () => {
      harness.advanceClock(5 * MINUTE_MS);
      throw new OcpError({ message: 'OCP cannot be reached.' }, { outcome: 'not-sent', retryAfterMs: 2_000 });
    });
}

/** Lists each failure with the request's state at that time and the thread message about it. */
async function listFailures(id: string) {
  return (await replayThread(harness, id))
    .filter(({ event }) => event.type === 'operation-rejected' || event.type === 'stalled')
    .map(({ event, request, text }) => ({ request, at: event.at, text, isAlert: text.includes(ADA) }));
}

function expectEndAfterTwoHours(request: MigrationRequest, firstFailureAt = ''): void {
  expect(summarizeState(request)).toBe('not-migrated');
  const elapsedMs = Date.parse(request.endedAt ?? '') - Date.parse(firstFailureAt);
  expect(elapsedMs).toBeGreaterThanOrEqual(2 * HOUR_MS);
  expect(elapsedMs).toBeLessThan(2 * HOUR_MS + 15 * MINUTE_MS);
}

it('alerts once and ends after two hours when each rejection has a new task number', async () => {
  const id = await harness.submitApprovedMigration(['payments']);
  rejectWithNewNumbers('ocp.moveOut', 20);
  const request = await harness.run(id, hasEnded);
  const failures = await listFailures(id);
  expectEndAfterTwoHours(request, failures[0]?.at);
  expect(failures.filter(({ isAlert }) => isAlert)).toHaveLength(1);
  const statuses = failures.map((failure) => getRequestStatus(harness.engine(), failure.request));
  expect(new Set(statuses.map(({ attentionSince }) => attentionSince))).toEqual(new Set([failures[0]?.at]));
});

it('keeps the deadline when a migration is blocked, rejected and unreachable in turn', async () => {
  const id = await harness.submitApprovedMigration(['payments']);
  harness.faults.inject('sh.precheckTakeover', rejectWith('It is full.'), 99);
  await harness.run(id);
  harness.faults.clear();
  rejectWithNewNumbers('ocp.moveOut', 2);
  failToConnect(2);
  rejectWithNewNumbers('ocp.moveOut', 3);
  failToConnect(20);
  const request = await harness.run(id, hasEnded);
  const failures = await listFailures(id);
  const reasons = new Set(failures.map((failure) => failure.request.migrations[0]?.stallReason));
  expect(reasons).toEqual(new Set(['blocked', 'rejected', 'unreachable']));
  expectEndAfterTwoHours(request, failures[0]?.at);
  expect(failures.filter(({ isAlert }) => isAlert)).toHaveLength(1);
});

it('alerts again and restarts the two hours after an operator retries', async () => {
  const id = await harness.submitApprovedMigration(['payments']);
  rejectWithNewNumbers('ocp.moveOut', 20);
  await harness.run(id);
  harness.advanceClock(HOUR_MS);
  expect(await harness.click(id, GRACE, 'retry-blocked')).toSatisfy(isAccepted);
  const request = await harness.run(id, hasEnded);
  const alerts = (await listFailures(id)).filter(({ isAlert }) => isAlert);
  expect(alerts).toHaveLength(2);
  expectEndAfterTwoHours(request, alerts[1]?.at);
});

it('waits instead of starting when the OBProxies of a cluster cannot be read', async () => {
  const id = await harness.submitApprovedMigration(['loyalty']);
  harness.stubResponse<object>(
    'ocp.fetchCluster',
    (cluster) => ({ ...cluster, proxyClusters: undefined }),
    99,
  );
  expect(summarizeState(await harness.run(id))).toBe('unreachable');
  expect(harness.listAcceptedOperations()).toEqual([]);
});

it('mentions users once when several clusters are rejected together, and posts each reason', async () => {
  const id = await harness.submitApprovedMigration([['payments:1001'], ['loyalty:1007'], ['analytics:1009']]);
  rejectWithNewNumbers('ocp.moveOut', 3);
  await harness.run(id);
  const failures = await listFailures(id);
  expect(failures.map(({ isAlert }) => isAlert)).toEqual([true, false, false]);
  expect(failures.map(({ text }) => /\d{4}(?= is running)/.exec(text)?.[0])).toEqual([
    '7001',
    '7002',
    '7003',
  ]);
});

it.each([
  ['wrong-password', 'probable', 6],
  ['wrong-password', 'definite', 2],
  ['wrong-proxyro-password', 'probable', 6],
] as const)('does not log in again after a %s failure that is %s', async (kind, certainty, maxLogins) => {
  await harness.close();
  harness = await createEngineHarness({
    timeouts: { stalledPollMs: 10 * MINUTE_MS },
    readPassword: async () => 'out of date',
  });
  const id = await harness.submitApprovedMigration(['payments']);
  let loginCount = 0;
  const rejectPassword = (result: object) => {
    loginCount += 1;
    return { ...result, valid: false, objections: [{ kind, certainty }] };
  };
  harness.stubResponse('sh.precheckTakeover', rejectPassword, 999);
  const request = await harness.run(id, hasEnded);
  expect(summarizeState(request)).toBe('not-migrated');
  // The stored password and the command's are each tried once, or through three hosts if the cause is uncertain.
  expect(loginCount).toBeLessThanOrEqual(maxLogins);
});
