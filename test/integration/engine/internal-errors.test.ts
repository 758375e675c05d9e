import { afterEach, beforeEach, expect, it } from 'vitest';
import { hasUnmanagedCluster } from '../../../src/domain/migration/migration.ts';
import type { MigrationRequest } from '../../../src/domain/request/request.ts';
import { getRequestStatus } from '../../../src/engine/status-reader.ts';
import { SlackError } from '../../../src/ports/errors.ts';
import {
  ADA,
  createEngineHarness,
  type EngineHarness,
  GRACE,
  summarizeState,
} from '../../support/engine-harness.ts';
import { type InjectedFault, NO_RESPONSE } from '../../support/fault-injector.ts';
import { listDueAlertTexts } from '../../support/thread-messages.ts';

const BUG_TEXT = 'Cannot destructure property';
const BUG: InjectedFault = { kind: 'throws', error: new TypeError(BUG_TEXT) };
const ALWAYS = 10_000;

let harness: EngineHarness;
beforeEach(async () => {
  harness = await createEngineHarness();
});
afterEach(() => harness.close());

const listErrorLines = () => harness.logEntries.filter(({ level }) => level === 'error');
const listProblemCodes = (request: MigrationRequest) =>
  getRequestStatus(harness.engine(), request).problems.map(({ code }) => code);

/** Reconciles once a minute, for longer than any stall takes. */
async function runForTwentyMinutes(id: string): Promise<MigrationRequest> {
  for (let minute = 0; minute < 20; minute += 1) {
    await harness.tick(id);
    harness.advanceClock(60_000);
  }
  return harness.loadRequest(id);
}

/** Runs a migration until its cluster is unmanaged. From then on, `call` throws a TypeError. */
async function breakWhileUnmanaged(call: string): Promise<string> {
  const id = await harness.submitApprovedMigration(['payments']);
  harness.beforeNextCall('ocp.moveOut', () =>
    harness.faults.inject('sh.precheckTakeover', NO_RESPONSE, ALWAYS),
  );
  await harness.run(id, ({ migrations }) => migrations.some(hasUnmanagedCluster));
  harness.faults.clear();
  harness.faults.inject(call, BUG, ALWAYS);
  return id;
}

it.each([
  'ocp.listClusters',
  'sh.listClusters',
  'ocp.fetchBackups',
  'ocp.fetchTask',
  'sh.precheckTakeover',
  'sh.createBackupStrategy',
  'delivery.deliver',
])('reports a TypeError in %s as an internal error, and recovers when it stops', async (call) => {
  const id = await harness.submitApprovedMigration(['payments']);
  harness.faults.inject(call, BUG, ALWAYS);
  await runForTwentyMinutes(id);
  const request = await runForTwentyMinutes(id);

  expect(request.migrations.map(({ stallReason, outcome }) => stallReason ?? outcome)).toEqual([undefined]);
  expect(listProblemCodes(request)).toEqual(['internal-error']);
  expect(JSON.stringify([request, getRequestStatus(harness.engine(), request)])).not.toContain(BUG_TEXT);
  expect(listErrorLines()[0]).toMatchObject({ request: id, stack: expect.stringContaining(BUG_TEXT) });
  expect(listErrorLines().length).toBeLessThan(15);
  expect(harness.engine().internalErrors.isRecent()).toBe(true);

  harness.faults.clear();
  expect(summarizeState(await harness.run(id))).toBe('migrated');
  expect(harness.engine().internalErrors.isBlocking(id)).toBe(false);
  harness.advanceClock(5 * 60_000);
  expect(harness.engine().internalErrors.isRecent()).toBe(false);
});

it('logs a TypeError in the move-out call, and does not send the call again', async () => {
  const id = await harness.submitApprovedMigration(['payments']);
  harness.faults.inject('ocp.moveOut', BUG);
  expect(summarizeState(await harness.run(id))).toBe('outcome-unknown');
  expect(listErrorLines()).toHaveLength(1);
  expect(harness.faults.calls.filter(({ name }) => name === 'ocp.moveOut')).toHaveLength(1);
});

it('mentions the operators when an internal error leaves a cluster unmanaged', async () => {
  const request = await runForTwentyMinutes(await breakWhileUnmanaged('sh.precheckTakeover'));
  expect(getRequestStatus(harness.engine(), request)).toMatchObject({
    severity: 'critical',
    problems: [{ code: 'internal-error' }],
    clusters: [{ management: { kind: 'unmanaged' } }],
  });
  expect(listDueAlertTexts(harness, request)).toEqual([expect.stringContaining(`<@${ADA}>`)]);
});

it('lets an operator hand off a migration whose observation throws', async () => {
  const id = await breakWhileUnmanaged('sh.listClusters');
  await runForTwentyMinutes(id);
  await harness.click(id, GRACE, 'hand-off');
  expect(summarizeState(await harness.loadRequest(id))).toBe('handed-off');
});

it('does not blame an OCP when Slack rejects the credential file', async () => {
  const id = await harness.submitApprovedMigration(['payments']);
  harness.faults.inject(
    'delivery.deliver',
    { kind: 'throws', error: new SlackError('Slack is down.') },
    ALWAYS,
  );
  expect(listProblemCodes(await harness.run(id))).toEqual(['non-ocp-failure']);
  expect(listErrorLines()).toEqual([]);
});

it('does not report an OCP outage as an internal error', async () => {
  const id = await harness.submitApprovedMigration(['payments']);
  harness.faults.inject('ocp.listClusters', NO_RESPONSE, ALWAYS);
  expect(summarizeState(await harness.run(id))).toBe('unreachable');
  expect(listErrorLines()).toEqual([]);
});
