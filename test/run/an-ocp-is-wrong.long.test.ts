/** What an OCP's word is worth: old lists, an OCP that was set up anew, a user who sees half. No cluster is lost by it. */
import { afterEach, beforeEach, expect, it } from 'vitest';
import { type ClusterSummary, clusterKey } from '../../src/request/cluster.ts';
import { offers } from '../../src/request/which-buttons.ts';
import type { OcpState } from '../../src/simulators/ocp/state.ts';
import { failedInSh, moveOutByHand, refusedBySh } from '../support/between-ocps.ts';
import { lies, refusal, unanswered } from '../support/faults.ts';
import { createRunWorld, GRACE, type RunWorld, stand } from '../support/run-world.ts';

const PAYMENTS = 'payments:1001';

let world: RunWorld;
beforeEach(async () => {
  world = await createRunWorld();
});
afterEach(() => world.close());

const places = async (id: string) => world.world().seen.get(id, 0).locations;
const ofPayments = (change: object) =>
  lies<ClusterSummary[]>((all) =>
    all.map((one) => (clusterKey(one) === PAYMENTS ? { ...one, ...change } : one)),
  );

/** Each id belongs to the next cluster then, and no task is known. */
function setUpAnew(own: OcpState): OcpState {
  const ids = own.clusters.map(({ id }) => id);
  const clusters = own.clusters.map((one, at) => ({ ...one, id: ids.at(at - 1) ?? one.id }));
  return { ...own, clusters, tasks: [] };
}

it('an OCP was set up anew, and its clusters have other ids: the right one moves', async () => {
  const id = await world.ask('payments');
  await world.approve(id);
  world.faults.next('ocp.moveOut', unanswered);
  world.before('ocp.moveOut', () => undefined);
  expect(stand(await world.run(id))).toBe('outcome-unknown');
  const before = (await world.local.ocp.listClusters()).length;
  await world.local.change(setUpAnew);
  await world.act(id, GRACE, 'retry');
  expect(stand(await world.run(id, () => false))).toBe('moved-out');
  const left = await world.local.ocp.listClusters();
  expect(left.map(clusterKey)).not.toContain(PAYMENTS);
  expect(left).toHaveLength(before - 1);
});

it('another cluster of that name and number, on other machines, is never moved', async () => {
  const id = await world.ask('payments');
  await world.approve(id);
  world.faults.next('ocp.listClusters', ofPayments({ addresses: ['10.99.0.1'] }), 9999);
  expect(stand(await world.run(id))).toBe('unreachable');
  expect(world.taken()).toEqual([]);
});

it('one old list of the old OCP ends nothing', async () => {
  const old = await world.local.ocp.listClusters();
  // It has no backups, which would be set again first.
  const id = await refusedBySh(world, { name: 'analytics' });
  world.says('ocp.listClusters', () => old, 20);
  for (let pass = 0; pass < 6; pass += 1) await world.pass(id);
  expect(stand(await world.read(id))).toBe('rejected');
});

it('nor does a click go by one: Moveout looks once more', async () => {
  const old = await world.local.ocp.listClusters();
  const id = await refusedBySh(world);
  world.says('ocp.listClusters', () => old);
  await world.answer(id);
  expect(await world.act(id, GRACE, 'retry', [])).toHaveProperty('refusal');
  await world.act(id, GRACE, 'retry');
  expect(stand(await world.run(id))).toBe('migrated');
});

it('somebody moves it out and back again before its night: it has another id, and moves', async () => {
  const id = await world.askInto(['payments']);
  await world.local.change(setUpAnew);
  expect(stand(await world.run(id))).toBe('migrated');
});

it('somebody moves it out before its night: people are told that no OCP has it', async () => {
  const id = await world.askInto(['payments']);
  await moveOutByHand(world.local, PAYMENTS);
  const request = await world.run(id);
  expect([stand(request), request.migrations[0]?.knownLocations]).toEqual([
    'moved-externally',
    { [PAYMENTS]: 'none' },
  ]);
  expect(offers(request)).toEqual(['retry', 'roll-back', 'hand-off']);
});

it('what our user may not see any more is not gone', async () => {
  const id = await world.askInto(['payments']);
  const without = lies<ClusterSummary[]>((all) => all.filter((one) => clusterKey(one) !== PAYMENTS));
  world.faults.next('ocp.listClusters', without, 9999);
  expect(stand(await world.run(id))).toBe('unreachable');
  expect(world.taken()).toEqual([]);
});

it('a new OCP that lists servers by name has it all the same', async () => {
  const id = await world.askInto(['payments']);
  const names = ['payments-a1', 'payments-b1', 'payments-c1'];
  world.faults.next('sh.listClusters', ofPayments({ addresses: names }), 9999);
  expect(stand(await world.run(id))).toBe('migrated');
});

it('busy right after it has arrived: it is there, and the next one waits until it rests', async () => {
  const id = await refusedBySh(world);
  const sh = await world.sh.ocp.listClusters();
  const own = {
    ...(await world.read(id)).migrations[0]?.clusterSpecs[0],
    standbys: [],
    addresses: ['10.20.1.11'],
  };
  const busy = lies(() => [...sh, { ...own, ocp: 'sh', id: 77, status: 'OPERATING' }]);
  world.faults.next('sh.listClusters', busy, 20);
  world.says('sh.readCluster', () => ({ ...own, hosts: [{ status: 'ONLINE' }] }), 20);
  for (let pass = 0; pass < 8; pass += 1) {
    world.wait(15_000);
    await world.pass(id);
  }
  expect([stand(await world.read(id)), await places(id)]).toEqual(['rejected', { [PAYMENTS]: 'target' }]);
});

it('a user who may not read tasks: the lists tell', async () => {
  const id = await world.askInto(['payments']);
  for (const call of ['readTask', 'tasksOf'])
    world.faults.next(`sh.${call}`, refusal('No permission.', 'permission-denied'), 9999);
  expect(stand(await world.run(id))).toBe('migrated');
});

it('a backup that begins right before the move-out is not taken for it', async () => {
  const id = await world.ask('payments');
  await world.approve(id);
  const backup = { id: 9_999, name: 'Backup', state: 'running', isRollback: false, subtasks: [] };
  world.faults.next('ocp.moveOut', refusal('A backup runs.'));
  world.before('ocp.moveOut', () => undefined);
  world.says<object[]>('ocp.tasksOf', (all) => all, 1);
  world.says<object[]>('ocp.tasksOf', (all) => [backup, ...all], 99);
  const request = await world.run(id);
  expect([stand(request), request.migrations[0]?.history.stall?.failure?.message]).toEqual([
    'rejected',
    'A backup runs.',
  ]);
});

it('OCP sh was set up anew during a take-over: Retry sends it again', async () => {
  const id = await failedInSh(world);
  const [begun] = world.sh.state().tasks;
  await world.sh.ocp.abortTask(begun?.record.id ?? 0);
  await world.sh.deleteRecord(begun?.record.clusterId ?? 0);
  await world.sh.change(setUpAnew);
  await world.sh.behave({ checksClocks: false });
  await world.run(id, (one) => stand(one) === 'task-rolled-back');
  await world.answer(id);
  await world.act(id, GRACE, 'retry');
  expect(stand(await world.run(id, () => false))).toBe('migrated');
});

it('the old record stands in the way back: people read which one to delete', async () => {
  const id = await refusedBySh(world);
  const all = await world.local.ocp.listClusters();
  const own = (await world.read(id)).migrations[0]?.clusterSpecs[0];
  const record = { ...own, id: 2, obClusterId: 0, status: 'MOVED_OUT', standbys: [], addresses: [] };
  world.says('ocp.listClusters', () => [...all, record], 999);
  world.faults.next('ocp.takeOver', refusal('It exists already.', 'record-exists'));
  await world.answer(id);
  await world.act(id, GRACE, 'roll-back');
  const request = await world.run(id);
  expect(stand(request)).toBe('rejected');
  expect(request.migrations[0]?.history.stall?.failure?.message).toMatch(/Moved Out/);
  expect(offers(request)).toEqual(['retry', 'roll-forward', 'hand-off']);
});
