/** What the log says about a migration. */
import { afterEach, beforeEach, expect, it } from 'vitest';
import { createVersionToken } from '../../../src/domain/actions/decision.ts';
import { resolveFollowUp } from '../../../src/engine/follow-up/follow-up-resolver.ts';
import { handleAction } from '../../../src/engine/request/action-handler.ts';
import { OcpError } from '../../../src/ports/ocp-client.ts';
import { createEngineHarness, type EngineHarness, GRACE } from '../../support/engine-harness.ts';
import { NO_RESPONSE } from '../../support/fault-injector.ts';
import { stallOnRejectedTakeover } from '../../support/scenarios.ts';

let harness: EngineHarness;
beforeEach(async () => {
  harness = await createEngineHarness({ logLevel: 'debug' });
});
afterEach(() => harness.close());

const listLines = (level: string) => harness.logEntries.filter((entry) => entry.level === level);
const listWarnings = (message: string) => listLines('warn').filter((entry) => entry.message === message);

it('shows the observation behind each transition, without a warning or a secret', async () => {
  await harness.run(await harness.submitApprovedMigration(['payments']));
  const transitions = listLines('info').flatMap(({ transition }) => transition ?? []);
  expect(listLines('debug').map(({ transition }) => transition)).toEqual(expect.arrayContaining(transitions));
  expect(listLines('debug')).toContainEqual(
    expect.objectContaining({
      presence: 'payments:1001 in hz: managed, payments:1001 in sh: absent',
      transition: transitions[0],
    }),
  );
  expect(listLines('warn')).toEqual([]);
  expect(JSON.stringify(harness.logEntries)).not.toMatch(/example-sys|Correct-Horse/);
});

it('warns once about a stall', async () => {
  const request = await stallOnRejectedTakeover(harness);
  await harness.tick(request);
  expect(listWarnings('migration stalled')).toMatchObject([
    { request, clusters: 'payments:1001', reason: 'rejected' },
  ]);
});

it('warns once about each outage, even if it ends before the migration stalls', async () => {
  const request = await harness.submitApprovedMigration(['payments']);
  harness.faults.inject('ocp.listClusters', NO_RESPONSE, 3);
  const error = new OcpError({ message: 'No response.', ocp: 'sh' }, { outcome: 'unknown' });
  harness.beforeNextCall('ocp.moveOut', () =>
    harness.faults.inject('sh.precheckTakeover', { kind: 'throws', error }, 6),
  );
  await harness.run(request);
  expect(listWarnings('migration delayed')).toMatchObject(['hz', 'sh'].map((ocp) => ({ request, ocp })));
  expect(JSON.stringify(listLines('debug'))).toContain('in hz: unknown (no-response)');
});

it('logs decisions without the text that users typed', async () => {
  const typed = 'pasted-by-mistake';
  const engine = harness.engine();
  const rejectedId = await harness.submitMoveOut('loyalty');
  const versionToken = createVersionToken(await harness.loadRequest(rejectedId), 'reject');
  await handleAction(engine, rejectedId, GRACE, { kind: 'reject', versionToken, reason: typed });
  const requestId = await harness.submitMoveOut('payments', { reason: typed });
  await harness.approve(requestId);
  await harness.run(requestId);
  const clusterIds = engine.trackedClusters.list().map(({ id }) => id);
  await resolveFollowUp(engine, GRACE, { kind: 'mark-taken-over', requestId, clusterIds, detail: typed });
  expect(listLines('info').map(({ action }) => action)).toEqual(
    expect.arrayContaining(['reject', 'mark-taken-over']),
  );
  expect(JSON.stringify(harness.logEntries)).not.toContain(typed);
});

it('warns about a failed task, and again if its retry fails', async () => {
  const id = await harness.submitApprovedMigration(['logistics']);
  await harness.run(id);
  await harness.click(id, GRACE, 'retry');
  await harness.run(id);
  expect(listWarnings('migration stalled').map(({ reason }) => reason)).toEqual([
    'task-failed',
    'task-failed',
  ]);
});
