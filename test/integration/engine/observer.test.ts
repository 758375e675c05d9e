/** Every configured OCP is observed before a takeover, so that no cluster ends up unmanaged or managed twice. */
import { afterEach, expect, it } from 'vitest';
import { getAvailableActions } from '../../../src/domain/actions/actions.ts';
import {
  createEngineHarness,
  type EngineHarness,
  GRACE,
  isAccepted,
  summarizeState,
} from '../../support/engine-harness.ts';
import { rejectWith } from '../../support/fault-injector.ts';
import {
  makeUnreachable,
  moveOutManually,
  stallOnFailedTakeover,
  stallOnRejectedTakeover,
  takeOverManually,
} from '../../support/scenarios.ts';

const PAYMENTS = 'payments:1001';
const HOUR_MS = 3_600_000;

let harness: EngineHarness;
afterEach(() => harness.close());

/** Fetches the status of `payments` in the source and in the target. */
const fetchStatuses = async () =>
  Promise.all(
    [harness.hz, harness.sh].map(async (ocp) => (await harness.fetchClusterStatus(ocp, PAYMENTS)) ?? 'gone'),
  );

it('takes the cluster back when a rollback was chosen during a source outage and the move-out succeeded', async () => {
  harness = await createEngineHarness();
  const id = await harness.submitApprovedMigration(['payments']);
  harness.beforeNextCall('ocp.moveOut', () => makeUnreachable(harness, 'ocp'));
  expect(summarizeState(await harness.run(id))).toBe('unreachable');
  await harness.click(id, GRACE, 'roll-back');
  await harness.tick(id);
  harness.faults.clear();
  expect(summarizeState(await harness.run(id))).toBe('rolled-back');
  expect(await fetchStatuses()).toEqual(['RUNNING', 'gone']);
});

it('denies a takeover with undeleted hosts unless its confirmation named the unreachable source', async () => {
  harness = await createEngineHarness();
  const id = await harness.submitApprovedMigration(['payments']);
  const inventory = await harness.hz.ocp.listHosts();
  harness.stubResponse('ocp.listHosts', () => inventory, 9999);
  expect(summarizeState(await harness.run(id))).toBe('hosts-not-deleted');
  harness.faults.clear();
  await takeOverManually(harness.hz);
  makeUnreachable(harness, 'ocp');
  expect(await harness.click(id, GRACE, 'take-over-anyway', [])).toMatchObject({ denial: 'stale-card' });
});

it('waits for a slow source, and sends no takeover on retry while someone takes the cluster back there', async () => {
  let isSlow = false;
  harness = await createEngineHarness({
    timeouts: { retryDelayMs: 20, debounceMs: 200 },
    wrapOcp: (ocp) => ({
      ...ocp,
      listClusters: async () => {
        if (isSlow && ocp.name === 'hz') await new Promise((resolve) => setTimeout(resolve, 40));
        return ocp.listClusters();
      },
    }),
  });
  const id = await stallOnRejectedTakeover(harness);
  isSlow = true;
  await harness.provideSecrets(id);
  await harness.click(id, GRACE, 'retry');
  await takeOverManually(harness.hz);
  expect(summarizeState(await harness.run(id, () => false))).toBe('rolled-back');
  expect(await fetchStatuses()).toEqual(['RUNNING', 'gone']);
  // The only takeover is the original one, which was rejected.
  expect(harness.faults.calls.filter(({ name }) => name === 'sh.takeOver')).toHaveLength(1);
});

it('does not end a rejected migration while the source is unreachable, and detects a manual move-out later', async () => {
  harness = await createEngineHarness();
  const id = await harness.submitApprovedMigration(['payments']);
  harness.faults.inject('ocp.moveOut', rejectWith('A backup runs.'));
  expect(summarizeState(await harness.run(id))).toBe('rejected');
  await moveOutManually(harness.hz, PAYMENTS);
  makeUnreachable(harness, 'ocp');
  for (let quarter = 0; quarter < 12; quarter += 1) {
    harness.advanceClock(HOUR_MS / 4);
    await harness.tick(id);
  }
  expect((await harness.loadRequest(id)).endedAt).toBeUndefined();
  harness.faults.clear();
  expect(
    summarizeState(await harness.run(id, (current) => summarizeState(current) === 'moved-externally')),
  ).toBe('moved-externally');
});

it('reports a takeover by a third OCP and offers only a hand-off', async () => {
  harness = await createEngineHarness({ thirdOcpName: 'bj' });
  const id = await stallOnRejectedTakeover(harness);
  if (harness.thirdOcp) await takeOverManually(harness.thirdOcp);
  const request = await harness.run(id, (current) => summarizeState(current) === 'moved-externally');
  expect(request.migrations[0]?.history.stall?.failure?.cause).toMatchObject({
    code: 'taken-over-elsewhere',
    ocp: 'bj',
  });
  expect(getAvailableActions(request, { [PAYMENTS]: 'other' })).toEqual(['hand-off']);
  await harness.provideSecrets(id);
  expect(await harness.click(id, GRACE, 'retry')).toMatchObject({ denial: 'action-unavailable' });
  expect(await fetchStatuses()).toEqual(['gone', 'gone']);
});

it('does not retry a task whose failure was observed only after the operator clicked Retry', async () => {
  harness = await createEngineHarness();
  const id = await harness.submitApprovedMigration(['logistics']);
  harness.beforeNextCall('ocp.moveOut', () => makeUnreachable(harness, 'ocp'));
  expect(summarizeState(await harness.run(id))).toBe('unreachable');
  await harness.click(id, GRACE, 'retry');
  harness.faults.clear();
  expect(summarizeState(await harness.run(id))).toBe('task-failed');
  expect(harness.countCalls('ocp.retryTask')).toBe(0);
});

it('ignores a third OCP that lists the cluster but reaches none of its hosts', async () => {
  harness = await createEngineHarness({ thirdOcpName: 'bj' });
  const payments = (await harness.hz.ocp.listClusters()).find(({ name }) => name === 'payments');
  const details = await harness.hz.ocp.fetchCluster(payments?.id ?? 0);
  const hosts = details?.hosts.map((host) => ({ ...host, status: 'OFFLINE' }));
  harness.stubResponse('bj.fetchCluster', () => ({ ...details, hosts }), 999);
  harness.stubResponse('bj.listClusters', () => [{ ...payments, ocp: 'bj', id: 77 }], 999);
  const id = await harness.submitApprovedMigration(['payments']);
  expect(summarizeState(await harness.run(id))).toBe('migrated');
});

it('allows a retry only if its confirmation named the unreachable third OCP', async () => {
  harness = await createEngineHarness({ thirdOcpName: 'bj' });
  const id = await stallOnRejectedTakeover(harness);
  makeUnreachable(harness, 'bj');
  expect(await harness.click(id, GRACE, 'retry', [])).toMatchObject({ denial: 'stale-card' });
  await harness.provideSecrets(id);
  expect(await harness.click(id, GRACE, 'retry', ['bj'])).toSatisfy(isAccepted);
  expect(summarizeState(await harness.run(id))).toBe('migrated');
});

it("rolls back the target's failed takeover first when a rollback was chosen during a target outage", async () => {
  harness = await createEngineHarness();
  const id = await stallOnFailedTakeover(harness);
  makeUnreachable(harness, 'sh');
  expect(await harness.click(id, GRACE, 'roll-back', ['sh'])).toSatisfy(isAccepted);
  harness.faults.clear();
  expect(summarizeState(await harness.run(id))).toBe('task-failed');
  await harness.click(id, GRACE, 'retry');
  expect(summarizeState(await harness.run(id))).toBe('rolled-back');
  expect(await harness.fetchClusterStatus(harness.hz, 'logistics:1005')).toBe('RUNNING');
});
