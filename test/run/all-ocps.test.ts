/** Before a cluster is taken over anywhere, all our OCPs are asked whether they have it: none is left alone, and none is in two. */
import { afterEach, expect, it } from 'vitest';
import { offers } from '../../src/request/which-buttons.ts';
import { failedInSh, moveOutByHand, refusedBySh, silence, takeOverByHand } from '../support/between-ocps.ts';
import { neverSent, refusal } from '../support/faults.ts';
import { createRunWorld, GRACE, type RunWorld, stand } from '../support/run-world.ts';

const PAYMENTS = 'payments:1001';
const HOUR = 3_600_000;

let world: RunWorld;
afterEach(() => world.close());

const places = async () =>
  Promise.all([world.local, world.sh].map(async (ocp) => (await world.listed(ocp, PAYMENTS)) ?? 'gone'));

it('somebody keeps it in the old OCP while that is silent, and it leaves all the same: the old OCP takes it over again', async () => {
  world = await createRunWorld();
  const id = await world.askInto(['payments']);
  world.before('ocp.moveOut', () => silence(world, 'ocp'));
  expect(stand(await world.run(id))).toBe('unreachable');
  await world.act(id, GRACE, 'roll-back');
  await world.pass(id);
  world.faults.clear();
  expect(stand(await world.run(id))).toBe('rolled-back');
  expect(await places()).toEqual(['RUNNING', 'gone']);
});

it('the new OCP has refused it, has it by a console, and is silent: the question behind Back names it', async () => {
  world = await createRunWorld();
  const id = await refusedBySh(world);
  await takeOverByHand(world.sh);
  silence(world, 'sh');
  expect(await world.act(id, GRACE, 'roll-back', [])).toMatchObject({ refusal: 'stale-card' });
  world.faults.clear();
  expect(stand(await world.run(id, () => false))).toBe('migrated');
  expect(await places()).toEqual(['gone', 'RUNNING']);
});

it('a host was not deleted, and the old OCP is silent: the question behind Retry names it, since a take-over follows', async () => {
  world = await createRunWorld();
  const id = await world.askInto(['payments']);
  const inventory = await world.local.ocp.listHosts();
  world.says('ocp.listHosts', () => inventory, 9999);
  expect(stand(await world.run(id))).toBe('hosts-not-deleted');
  world.faults.clear();
  await takeOverByHand(world.local);
  silence(world, 'ocp');
  expect(await world.act(id, GRACE, 'retry', [])).toMatchObject({ refusal: 'stale-card' });
});

it('a slow answer is an answer: Retry sends nothing while somebody takes it back in the old OCP', async () => {
  let isSlow = false;
  world = await createRunWorld({
    pace: { secondLook: 20, surprise: 200 },
    wrapOcp: (ocp) => ({
      ...ocp,
      listClusters: async () => {
        if (isSlow && ocp.name === 'hz') await new Promise((resolve) => setTimeout(resolve, 100));
        return ocp.listClusters();
      },
    }),
  });
  const id = await refusedBySh(world);
  isSlow = true;
  await world.answer(id);
  await world.act(id, GRACE, 'retry');
  await takeOverByHand(world.local);
  expect(stand(await world.run(id, () => false))).toBe('rolled-back');
  expect(await places()).toEqual(['RUNNING', 'gone']);
  // The one that was refused at first.
  expect(world.faults.calls.filter(({ name }) => name === 'sh.takeOver')).toHaveLength(1);
});

it('its OCP refuses, somebody moves it out there, and that OCP falls silent: nobody says that it stays', async () => {
  world = await createRunWorld();
  const id = await world.askInto(['payments']);
  world.faults.next('ocp.moveOut', refusal('A backup runs.'));
  expect(stand(await world.run(id))).toBe('rejected');
  await moveOutByHand(world.local, PAYMENTS);
  silence(world, 'ocp');
  for (let quarter = 0; quarter < 12; quarter += 1) {
    world.wait(HOUR / 4);
    await world.pass(id);
  }
  expect((await world.read(id)).endedAt).toBeUndefined();
  world.faults.clear();
  expect(stand(await world.run(id, (one) => stand(one) === 'moved-externally'))).toBe('moved-externally');
});

it('a third OCP has taken it over: Moveout says so, and sends it nowhere', async () => {
  world = await createRunWorld({ third: 'bj' });
  const id = await refusedBySh(world);
  if (world.other) await takeOverByHand(world.other);
  const request = await world.run(id, (one) => stand(one) === 'moved-externally');
  expect(request.migrations[0]?.history.stall?.failure?.message).toContain('OCP bj');
  expect(offers(request, { [PAYMENTS]: 'other' })).toEqual(['hand-off']);
  await world.answer(id);
  expect(await world.act(id, GRACE, 'retry')).toHaveProperty('refusal');
  expect(await places()).toEqual(['gone', 'gone']);
});

it('Retry is about the failure that people saw: a task that fails for the first time afterwards is not retried', async () => {
  world = await createRunWorld();
  const id = await world.askInto(['logistics']);
  world.before('ocp.moveOut', () => silence(world, 'ocp'));
  expect(stand(await world.run(id))).toBe('unreachable');
  await world.act(id, GRACE, 'retry');
  world.faults.clear();
  expect(stand(await world.run(id))).toBe('task-failed');
  expect(world.times('ocp.retryTask')).toBe(0);
});

it('an OCP that lists nothing at all for two minutes has not answered: the cluster moves afterwards', async () => {
  world = await createRunWorld();
  const id = await world.askInto(['payments']);
  const since = world.now().getTime();
  const isEmpty = () => world.now().getTime() - since < 120_000;
  world.says<object[]>('ocp.listClusters', (all) => (isEmpty() ? [] : all), 999);
  world.says<object>('ocp.leftovers', (all) => (isEmpty() ? { ...all, hosts: [] } : all), 999);
  expect(stand(await world.run(id))).toBe('migrated');
  expect(await world.eventsOf(id)).not.toContain('stalled');
});

it('a third OCP that reaches no host of the cluster does not have it', async () => {
  world = await createRunWorld({ third: 'bj' });
  const own = (await world.local.ocp.listClusters()).find(({ name }) => name === 'payments');
  const details = await world.local.ocp.readCluster(own?.id ?? 0);
  const hosts = details?.hosts.map((host) => ({ ...host, status: 'OFFLINE' }));
  world.says('bj.readCluster', () => ({ ...details, hosts }), 999);
  world.says('bj.listClusters', () => [{ ...own, ocp: 'bj', id: 77 }], 999);
  const id = await world.askInto(['payments']);
  expect(stand(await world.run(id))).toBe('migrated');
});

it('the question names a third OCP that is silent', async () => {
  world = await createRunWorld({ third: 'bj' });
  const id = await refusedBySh(world);
  silence(world, 'bj');
  expect(await world.act(id, GRACE, 'retry', [])).toMatchObject({ refusal: 'stale-card' });
  await world.answer(id);
  expect(await world.act(id, GRACE, 'retry', ['bj'])).toHaveProperty('done');
  expect(stand(await world.run(id))).toBe('migrated');
});

it('a Retry that its OCP never got is sent again by itself', async () => {
  world = await createRunWorld();
  const id = await world.askInto(['logistics']);
  expect(stand(await world.run(id))).toBe('task-failed');
  await world.local.bringBack();
  world.faults.next('ocp.retryTask', neverSent, 2);
  await world.answer(id);
  await world.act(id, GRACE, 'retry');
  expect(stand(await world.run(id))).toBe('migrated');
});

it('Back while the new OCP is silent: its take-over, which has failed, is rolled back before the old OCP takes over', async () => {
  world = await createRunWorld();
  const id = await failedInSh(world);
  silence(world, 'sh');
  expect(await world.act(id, GRACE, 'roll-back', ['sh'])).toHaveProperty('done');
  world.faults.clear();
  expect(stand(await world.run(id))).toBe('task-failed');
  await world.act(id, GRACE, 'retry');
  expect(stand(await world.run(id))).toBe('rolled-back');
  expect(await world.listed(world.local, 'logistics:1005')).toBe('RUNNING');
});
