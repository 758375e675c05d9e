/** Every wait has a timeout, and leads to a warning or a stall in time. */

import { afterEach, beforeEach, expect, it } from 'vitest';
import { getAvailableActions } from '../../../src/domain/actions/actions.ts';
import type { Task } from '../../../src/domain/cluster/task.ts';
import { getRequestStatus } from '../../../src/engine/status-reader.ts';
import { OcpError } from '../../../src/ports/ocp-client.ts';
import { createEngineHarness, type EngineHarness, summarizeState } from '../../support/engine-harness.ts';
import { alterResponse, NO_RESPONSE, NOT_SENT, RESPONSE_LOST } from '../../support/fault-injector.ts';
import { makeUnreachable, stallOnFailedTakeover } from '../../support/scenarios.ts';

let harness: EngineHarness;
beforeEach(async () => {
  harness = await createEngineHarness();
});
afterEach(() => harness.close());

const loadProblemCodes = async (id: string) =>
  getRequestStatus(harness.engine(), await harness.loadRequest(id)).problems.map(({ code }) => code);
/** Freezes all subtasks in `status`, each with a time limit of ten minutes. */
const hangTask = (status: string, overrides: Partial<Task> = {}) =>
  alterResponse<Task>(({ subtasks, ...task }) => ({
    ...task,
    state: 'running',
    ...overrides,
    subtasks: subtasks.map((subtask) => ({ ...subtask, timeoutSeconds: 600, status })),
  }));
const minutesSince = (start: Date) => (harness.now().getTime() - start.getTime()) / 60_000;

it('stalls the second migration on an unreachable target after the memory was lost', async () => {
  const id = await harness.submitApprovedMigration([['payments:1001'], ['loyalty:1007']]);
  const restart = () => {
    harness.engine().memories.delete(id);
    for (const call of ['listClusters', 'precheckTakeover'])
      harness.faults.inject(`sh.${call}`, NO_RESPONSE, 900);
  };
  harness.beforeNextCall('sh.takeOver', () => harness.beforeNextCall('ocp.fetchTask', restart));
  const request = await harness.run(id);
  expect(request.migrations.map(({ outcome, stallReason }) => outcome ?? stallReason)).toEqual([
    'migrated',
    'unreachable',
  ]);
});

it('ignores a single wrong-password objection from a target that has just recovered', async () => {
  const id = await harness.submitApprovedMigration(['payments']);
  harness.beforeNextCall('ocp.fetchTask', () =>
    harness.faults.inject('sh.precheckTakeover', NO_RESPONSE, 900),
  );
  expect(summarizeState(await harness.run(id))).toBe('unreachable');
  harness.faults.clear();
  const objections = [{ detail: 'Check its password.', kind: 'wrong-password' }];
  harness.stubResponse('sh.precheckTakeover', (precheck) => ({
    ...(precheck as object),
    valid: false,
    objections,
  }));
  expect(summarizeState(await harness.run(id, () => false))).toBe('migrated');
});

it('does not warn about an unmanaged cluster while its arrival in the target is being confirmed', async () => {
  const id = await harness.submitApprovedMigration(['payments']);
  harness.faults.inject('sh.takeOver', RESPONSE_LOST);
  harness.stubResponse('sh.listTasks', () => [], 900);
  const reported: string[] = [];
  const request = await harness.run(id, (current) => {
    reported.push(...getRequestStatus(harness.engine(), current).problems.map(({ code }) => code));
    return false;
  });
  expect([summarizeState(request), ...reported]).toEqual(['migrated']);
});

it('warns about a task whose subtasks never start, even if some polls fail', async () => {
  const id = await harness.submitApprovedMigration(['payments']);
  for (let round = 0; round < 20; round += 1) {
    harness.faults.inject('ocp.fetchTask', hangTask('READY'), 100);
    harness.faults.inject('ocp.fetchTask', NO_RESPONSE);
  }
  const start = harness.now();
  await harness.run(id, () => minutesSince(start) > 11);
  expect(await loadProblemCodes(id)).toEqual(['slow-subtask']);
});

it('keeps the reason for a rejection when the cluster list is unreadable right after it', async () => {
  await harness.close();
  const takeOver = async () => {
    harness.faults.inject('sh.listClusters', NO_RESPONSE);
    throw new OcpError({ message: 'The data directories differ.' }, { outcome: 'rejected' });
  };
  harness = await createEngineHarness({ wrapOcp: (ocp) => (ocp.name === 'sh' ? { ...ocp, takeOver } : ocp) });
  const id = await harness.submitApprovedMigration(['payments']);
  const request = await harness.run(id);
  expect(request.migrations[0]?.history.stall?.failure?.message).toMatch(/data directories/);
});

it('denies a retry while a manual takeover in the source is unconfirmed', async () => {
  const id = await stallOnFailedTakeover(harness);
  await harness.provideSecrets(id);
  const clusters = await harness.hz.ocp.listClusters();
  const spec = (await harness.loadRequest(id)).migrations[0]?.clusterSpecs[0];
  const takingOver = { ...spec, id: 77, status: 'TAKINGOVER', standbys: [], addresses: ['10.20.5.11'] };
  harness.stubResponse('ocp.listClusters', () => [...clusters, takingOver], 99);
  harness.stubResponse('ocp.listTasks', () => [{ id: 5, state: 'running', subtasks: [] }], 99);
  expect(await harness.click(id, 'U0GRACE', 'retry')).toMatchObject({ denial: 'observation-unconfirmed' });
});

it('warns about a hanging rollback, without counting the time for which the task had been failed', async () => {
  const id = await stallOnFailedTakeover(harness);
  await harness.provideSecrets(id);
  harness.advanceClock(3_600_000);
  await harness.click(id, 'U0GRACE', 'roll-back');
  expect(await loadProblemCodes(id)).toEqual([]);
  harness.beforeNextCall('sh.abortTask', () =>
    harness.faults.inject('sh.fetchTask', hangTask('RUNNING', { isRollback: true }), 9999),
  );
  const start = harness.now();
  await harness.run(id, () => minutesSince(start) > 11);
  expect(await loadProblemCodes(id)).toEqual(['slow-subtask']);
});

it('stalls once more and offers a retry when the source becomes unreachable during a rollback', async () => {
  const id = await stallOnFailedTakeover(harness);
  await harness.provideSecrets(id);
  await harness.click(id, 'U0GRACE', 'roll-back');
  makeUnreachable(harness, 'ocp');
  const start = harness.now();
  const request = await harness.run(id, () => minutesSince(start) > 30);
  const stalls = (await harness.loadEventTypes(id)).filter((type) => type === 'stalled');
  expect([stalls.length, getAvailableActions(request).includes('retry')]).toEqual([2, true]);
});

it('backs off, and then stalls, when a move-out can never be sent although reads succeed', async () => {
  const id = await harness.submitApprovedMigration(['payments']);
  harness.faults.inject('ocp.moveOut', NOT_SENT, 900);
  const start = harness.now();
  const countAttempts = () => harness.faults.calls.filter(({ name }) => name === 'ocp.moveOut').length;
  await harness.run(id, () => minutesSince(start) > 6 || countAttempts() > 20);
  expect(countAttempts()).toBeLessThan(15);
  expect(await harness.loadEventTypes(id)).toContain('stalled');
  harness.faults.clear();
  expect(summarizeState(await harness.run(id, () => false))).toBe('migrated');
});
