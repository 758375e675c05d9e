/** Everything that waits has an end, and somebody hears of it in time. */
import { afterEach, beforeEach, expect, it } from 'vitest';
import { getAvailableActions } from '../../../src/domain/actions/available-actions.ts';
import type { Task } from '../../../src/domain/cluster/task.ts';
import { deriveWarnings } from '../../../src/engine/migration/warnings.ts';
import { OcpError } from '../../../src/ports/ocp-client.ts';
import { createEngineHarness, type EngineHarness, summarizeState } from '../../support/engine-harness.ts';
import { alterResponse, NO_RESPONSE, NOT_SENT, RESPONSE_LOST } from '../../support/fault-injector.ts';
import { makeUnreachable, stallOnFailedTakeover } from '../../support/scenarios.ts';

let world: EngineHarness;
beforeEach(async () => {
  world = await createEngineHarness();
});
afterEach(() => world.close());

const warnings = async (id: string) =>
  deriveWarnings(world.engine(), await world.loadRequest(id)).map(({ kind }) => kind);
/** The steps of a task stay as they are, though none may take longer than ten minutes. */
const hangs = (status: string, more: Partial<Task> = {}) =>
  alterResponse<Task>(({ subtasks, ...task }) => ({
    ...task,
    state: 'running',
    ...more,
    subtasks: subtasks.map((one) => ({ ...one, limitS: 600, status })),
  }));
const minutes = (from: Date) => (world.now().getTime() - from.getTime()) / 60_000;

it('the new OCP is silent while no OCP has the cluster: the card says so in seconds, and people hear of it after two minutes', async () => {
  const id = await world.submitApprovedMigration(['payments']);
  const logged: unknown[] = [];
  Object.assign(world.engine(), {
    logTransition: ({ transition }: { transition: unknown }) => logged.push(transition),
  });
  let since = world.now();
  world.beforeNextCall('ocp.fetchTask', () => {
    since = world.now();
    for (const call of ['listClusters', 'precheckTakeover'])
      world.faults.inject(`sh.${call}`, NO_RESPONSE, 900);
  });
  const told: string[] = [];
  const request = await world.run(id, (one) => {
    const [first] = deriveWarnings(world.engine(), one);
    if (first !== undefined && told.length === 0) told.push(`${first.kind} ${Math.ceil(minutes(since))}`);
    return summarizeState(one) === 'unreachable';
  });
  expect(told).toEqual(['unmanaged 1']);
  expect(minutes(since)).toBeLessThan(3);
  expect(getAvailableActions(request)).toEqual(['retry', 'roll-back', 'hand-off']);
  world.faults.clear();
  expect(summarizeState(await world.run(id, () => false))).toBe('migrated');
  expect(logged.filter((row, at) => row === logged[at - 1])).toEqual([]);
});

it('so they do after a restart, when the first of two has arrived before it', async () => {
  const id = await world.submitApprovedMigration([['payments:1001'], ['loyalty:1007']]);
  const restart = () => {
    world.engine().runtimeStates.delete(id);
    for (const call of ['listClusters', 'precheckTakeover'])
      world.faults.inject(`sh.${call}`, NO_RESPONSE, 900);
  };
  world.beforeNextCall('sh.takeOver', () => world.beforeNextCall('ocp.fetchTask', restart));
  const request = await world.run(id);
  expect(request.migrations.map(({ outcome, stallReason }) => outcome ?? stallReason)).toEqual([
    'migrated',
    'unreachable',
  ]);
});

it('an OCP that has just come back speaks of a wrong password: that is asked for only when it says so again', async () => {
  const id = await world.submitApprovedMigration(['payments']);
  world.beforeNextCall('ocp.fetchTask', () => world.faults.inject('sh.precheckTakeover', NO_RESPONSE, 900));
  expect(summarizeState(await world.run(id))).toBe('unreachable');
  world.faults.clear();
  const objections = [{ message: 'Check its password.', kind: 'wrong-password' }];
  world.stubResponse('sh.precheckTakeover', (verdict) => ({
    ...(verdict as object),
    valid: false,
    objections,
  }));
  expect(summarizeState(await world.run(id, () => false))).toBe('migrated');
});

it('an OCP lists it, and Moveout looks once more: nobody reads meanwhile that no OCP has it', async () => {
  const id = await world.submitApprovedMigration(['payments']);
  world.faults.inject('sh.takeOver', RESPONSE_LOST);
  world.stubResponse('sh.listTasks', () => [], 900);
  const told: string[] = [];
  const request = await world.run(id, (one) => {
    told.push(...deriveWarnings(world.engine(), one).map(({ detail: why }) => why));
    return false;
  });
  expect([summarizeState(request), ...told]).toEqual(['migrated']);
});

it('a step of a task that takes longer than it may is a warning, and the part goes on', async () => {
  const id = await world.submitApprovedMigration(['payments']);
  world.faults.inject('ocp.fetchTask', hangs('RUNNING'), 9999);
  const begin = world.now();
  await world.run(id, () => minutes(begin) > 9);
  expect(await warnings(id)).toEqual([]);
  await world.run(id, () => minutes(begin) > 11);
  expect(await warnings(id)).toEqual(['slow-subtask']);
  world.faults.clear();
  expect(summarizeState(await world.run(id))).toBe('migrated');
});

it('a task whose steps do not even begin is a warning, too, also where an answer is missing now and then', async () => {
  const id = await world.submitApprovedMigration(['payments']);
  for (let times = 0; times < 20; times += 1) {
    world.faults.inject('ocp.fetchTask', hangs('READY'), 100);
    world.faults.inject('ocp.fetchTask', NO_RESPONSE);
  }
  const begin = world.now();
  await world.run(id, () => minutes(begin) > 11);
  expect(await warnings(id)).toEqual(['slow-subtask']);
});

it('the reason of a refusal is not lost when the list cannot be read right after it', async () => {
  await world.close();
  const takeOver = async () => {
    world.faults.inject('sh.listClusters', NO_RESPONSE);
    throw new OcpError({ message: 'The data directories differ.' }, { unanswered: false });
  };
  world = await createEngineHarness({ wrapOcp: (ocp) => (ocp.name === 'sh' ? { ...ocp, takeOver } : ocp) });
  const id = await world.submitApprovedMigration(['payments']);
  const request = await world.run(id);
  expect(request.migrations[0]?.history.stall?.failure?.message).toMatch(/data directories/);
});

it('somebody takes it over in the old OCP while a colleague presses Retry: Moveout waits for the end of that', async () => {
  const id = await stallOnFailedTakeover(world);
  await world.provideSecrets(id);
  const all = await world.hz.ocp.listClusters();
  const own = (await world.loadRequest(id)).migrations[0]?.clusterSpecs[0];
  const begun = { ...own, id: 77, status: 'TAKINGOVER', standbys: [], addresses: ['10.20.5.11'] };
  world.stubResponse('ocp.listClusters', () => [...all, begun], 99);
  world.stubResponse('ocp.listTasks', () => [{ id: 5, state: 'running', subtasks: [] }], 99);
  expect(await world.click(id, 'U0GRACE', 'retry')).toMatchObject({ denial: 'observation-unconfirmed' });
});

it('a rollback that hangs is a warning, too, and how long its task had failed before is none', async () => {
  const id = await stallOnFailedTakeover(world);
  await world.provideSecrets(id);
  world.advanceClock(3_600_000);
  await world.click(id, 'U0GRACE', 'roll-back');
  expect(await warnings(id)).toEqual([]);
  await world.tick(id);
  world.faults.inject('sh.fetchTask', hangs('RUNNING', { isRollback: true }), 9999);
  const begin = world.now();
  await world.run(id, () => minutes(begin) > 11);
  expect(await warnings(id)).toEqual(['slow-subtask']);
});

it('the old OCP falls silent right after Back: it stands still once, with a way on', async () => {
  const id = await stallOnFailedTakeover(world);
  await world.provideSecrets(id);
  await world.click(id, 'U0GRACE', 'roll-back');
  makeUnreachable(world, 'ocp');
  const begin = world.now();
  const request = await world.run(id, () => minutes(begin) > 30);
  const stops = (await world.loadEventTypes(id)).filter((type) => type === 'stalled');
  expect([stops.length, getAvailableActions(request).includes('retry')]).toEqual([2, true]);
});

it('backs off, and then stalls, when a move-out can never be sent although reads succeed', async () => {
  const id = await world.submitApprovedMigration(['payments']);
  world.faults.inject('ocp.moveOut', NOT_SENT, 900);
  const begin = world.now();
  const countAttempts = () => world.faults.calls.filter(({ name }) => name === 'ocp.moveOut').length;
  await world.run(id, () => minutes(begin) > 6 || countAttempts() > 20);
  expect(countAttempts()).toBeLessThan(15);
  expect(await world.loadEventTypes(id)).toContain('stalled');
  world.faults.clear();
  expect(summarizeState(await world.run(id, () => false))).toBe('migrated');
});
