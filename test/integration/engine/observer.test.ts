/** Before a cluster is taken over anywhere, all our OCPs are asked whether they have it: none is left alone, and none is in two. */
import { afterEach, expect, it } from 'vitest';
import { getAvailableActions } from '../../../src/domain/actions/available-actions.ts';
import {
  createEngineHarness,
  type EngineHarness,
  GRACE,
  summarizeState,
} from '../../support/engine-harness.ts';
import { NOT_SENT, rejectWith } from '../../support/fault-injector.ts';
import {
  makeUnreachable,
  moveOutManually,
  stallOnFailedTakeover,
  stallOnRejectedTakeover,
  takeOverManually,
} from '../../support/scenarios.ts';

const PAYMENTS = 'payments:1001';
const HOUR = 3_600_000;

let world: EngineHarness;
afterEach(() => world.close());

const places = async () =>
  Promise.all(
    [world.hz, world.sh].map(async (ocp) => (await world.fetchClusterStatus(ocp, PAYMENTS)) ?? 'gone'),
  );

it('somebody keeps it in the old OCP while that is silent, and it leaves all the same: the old OCP takes it over again', async () => {
  world = await createEngineHarness();
  const id = await world.submitApprovedMigration(['payments']);
  world.beforeNextCall('ocp.moveOut', () => makeUnreachable(world, 'ocp'));
  expect(summarizeState(await world.run(id))).toBe('unreachable');
  await world.click(id, GRACE, 'roll-back');
  await world.tick(id);
  world.faults.clear();
  expect(summarizeState(await world.run(id))).toBe('rolled-back');
  expect(await places()).toEqual(['RUNNING', 'gone']);
});

it('the new OCP has refused it, has it by a console, and is silent: the question behind Back names it', async () => {
  world = await createEngineHarness();
  const id = await stallOnRejectedTakeover(world);
  await takeOverManually(world.sh);
  makeUnreachable(world, 'sh');
  expect(await world.click(id, GRACE, 'roll-back', [])).toMatchObject({ denial: 'stale-card' });
  world.faults.clear();
  expect(summarizeState(await world.run(id, () => false))).toBe('migrated');
  expect(await places()).toEqual(['gone', 'RUNNING']);
});

it('a host was not deleted, and the old OCP is silent: the question behind Retry names it, since a take-over follows', async () => {
  world = await createEngineHarness();
  const id = await world.submitApprovedMigration(['payments']);
  const inventory = await world.hz.ocp.listHosts();
  world.stubResponse('ocp.listHosts', () => inventory, 9999);
  expect(summarizeState(await world.run(id))).toBe('hosts-not-deleted');
  world.faults.clear();
  await takeOverManually(world.hz);
  makeUnreachable(world, 'ocp');
  expect(await world.click(id, GRACE, 'retry', [])).toMatchObject({ denial: 'stale-card' });
});

it('a slow answer is an answer: Retry sends nothing while somebody takes it back in the old OCP', async () => {
  let isSlow = false;
  world = await createEngineHarness({
    timeouts: { retryDelayMs: 20, debounceMs: 200 },
    wrapOcp: (ocp) => ({
      ...ocp,
      listClusters: async () => {
        if (isSlow && ocp.name === 'hz') await new Promise((resolve) => setTimeout(resolve, 100));
        return ocp.listClusters();
      },
    }),
  });
  const id = await stallOnRejectedTakeover(world);
  isSlow = true;
  await world.provideSecrets(id);
  await world.click(id, GRACE, 'retry');
  await takeOverManually(world.hz);
  expect(summarizeState(await world.run(id, () => false))).toBe('rolled-back');
  expect(await places()).toEqual(['RUNNING', 'gone']);
  // The one that was refused at first.
  expect(world.faults.calls.filter(({ name }) => name === 'sh.takeOver')).toHaveLength(1);
});

it('its OCP refuses, somebody moves it out there, and that OCP falls silent: nobody says that it stays', async () => {
  world = await createEngineHarness();
  const id = await world.submitApprovedMigration(['payments']);
  world.faults.inject('ocp.moveOut', rejectWith('A backup runs.'));
  expect(summarizeState(await world.run(id))).toBe('rejected');
  await moveOutManually(world.hz, PAYMENTS);
  makeUnreachable(world, 'ocp');
  for (let quarter = 0; quarter < 12; quarter += 1) {
    world.advanceClock(HOUR / 4);
    await world.tick(id);
  }
  expect((await world.loadRequest(id)).endedAt).toBeUndefined();
  world.faults.clear();
  expect(summarizeState(await world.run(id, (one) => summarizeState(one) === 'moved-externally'))).toBe(
    'moved-externally',
  );
});

it('a third OCP has taken it over: Moveout says so, and sends it nowhere', async () => {
  world = await createEngineHarness({ thirdOcpName: 'bj' });
  const id = await stallOnRejectedTakeover(world);
  if (world.thirdOcp) await takeOverManually(world.thirdOcp);
  const request = await world.run(id, (one) => summarizeState(one) === 'moved-externally');
  expect(request.migrations[0]?.history.stall?.failure?.message).toContain('OCP bj');
  expect(getAvailableActions(request, { [PAYMENTS]: 'other' })).toEqual(['hand-off']);
  await world.provideSecrets(id);
  expect(await world.click(id, GRACE, 'retry')).toHaveProperty('denial');
  expect(await places()).toEqual(['gone', 'gone']);
});

it('Retry is about the failure that people saw: a task that fails for the first time afterwards is not retried', async () => {
  world = await createEngineHarness();
  const id = await world.submitApprovedMigration(['logistics']);
  world.beforeNextCall('ocp.moveOut', () => makeUnreachable(world, 'ocp'));
  expect(summarizeState(await world.run(id))).toBe('unreachable');
  await world.click(id, GRACE, 'retry');
  world.faults.clear();
  expect(summarizeState(await world.run(id))).toBe('task-failed');
  expect(world.countCalls('ocp.retryTask')).toBe(0);
});

it('an OCP that lists nothing at all for two minutes has not answered: the cluster moves afterwards', async () => {
  world = await createEngineHarness();
  const id = await world.submitApprovedMigration(['payments']);
  const since = world.now().getTime();
  const isEmpty = () => world.now().getTime() - since < 120_000;
  world.stubResponse<object[]>('ocp.listClusters', (all) => (isEmpty() ? [] : all), 999);
  world.stubResponse<object>('ocp.fetchResources', (all) => (isEmpty() ? { ...all, hosts: [] } : all), 999);
  expect(summarizeState(await world.run(id))).toBe('migrated');
  expect(await world.loadEventTypes(id)).not.toContain('stalled');
});

it('a third OCP that reaches no host of the cluster does not have it', async () => {
  world = await createEngineHarness({ thirdOcpName: 'bj' });
  const own = (await world.hz.ocp.listClusters()).find(({ name }) => name === 'payments');
  const details = await world.hz.ocp.fetchCluster(own?.id ?? 0);
  const hosts = details?.hosts.map((host) => ({ ...host, status: 'OFFLINE' }));
  world.stubResponse('bj.fetchCluster', () => ({ ...details, hosts }), 999);
  world.stubResponse('bj.listClusters', () => [{ ...own, ocp: 'bj', id: 77 }], 999);
  const id = await world.submitApprovedMigration(['payments']);
  expect(summarizeState(await world.run(id))).toBe('migrated');
});

it('the question names a third OCP that is silent', async () => {
  world = await createEngineHarness({ thirdOcpName: 'bj' });
  const id = await stallOnRejectedTakeover(world);
  makeUnreachable(world, 'bj');
  expect(await world.click(id, GRACE, 'retry', [])).toMatchObject({ denial: 'stale-card' });
  await world.provideSecrets(id);
  expect(await world.click(id, GRACE, 'retry', ['bj'])).toHaveProperty('done');
  expect(summarizeState(await world.run(id))).toBe('migrated');
});

it('a Retry that its OCP never got is sent again by itself', async () => {
  world = await createEngineHarness();
  const id = await world.submitApprovedMigration(['logistics']);
  expect(summarizeState(await world.run(id))).toBe('task-failed');
  await world.hz.bringHostsOnline();
  world.faults.inject('ocp.retryTask', NOT_SENT, 2);
  await world.provideSecrets(id);
  await world.click(id, GRACE, 'retry');
  expect(summarizeState(await world.run(id))).toBe('migrated');
});

it('Back while the new OCP is silent: its take-over, which has failed, is rolled back before the old OCP takes over', async () => {
  world = await createEngineHarness();
  const id = await stallOnFailedTakeover(world);
  makeUnreachable(world, 'sh');
  expect(await world.click(id, GRACE, 'roll-back', ['sh'])).toHaveProperty('done');
  world.faults.clear();
  expect(summarizeState(await world.run(id))).toBe('task-failed');
  await world.click(id, GRACE, 'retry');
  expect(summarizeState(await world.run(id))).toBe('rolled-back');
  expect(await world.fetchClusterStatus(world.hz, 'logistics:1005')).toBe('RUNNING');
});
