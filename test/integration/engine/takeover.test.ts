/** Into another OCP: whatever happens, a cluster leaves once, arrives once, and no cluster is left between the two. */
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { type ActionKind, getAvailableActions } from '../../../src/domain/actions/available-actions.ts';
import type { PrecheckResult, TakeoverParams } from '../../../src/ports/ocp-client.ts';
import {
  ADA,
  createEngineHarness,
  type EngineHarness,
  GRACE,
  summarizeState,
} from '../../support/engine-harness.ts';
import {
  alterResponse,
  DELAYED,
  type InjectedFault,
  NO_RESPONSE,
  NOT_SENT,
  RESPONSE_LOST,
  rejectAsDuplicate,
  rejectWith,
} from '../../support/fault-injector.ts';
import { stallOnRejectedTakeover, takeOverManually } from '../../support/scenarios.ts';

/** The standby leaves first. */
const PAIR = ['orders:1003', 'orders:1002'];
const ONCE = ['ocp.moveOut', 'sh.takeOver'];

let world: EngineHarness;
beforeEach(async () => {
  world = await createEngineHarness();
});
afterEach(() => world.close());

const whileLeaving = (by: () => unknown) => world.beforeNextCall('ocp.fetchTask', by);

async function choose(id: string, kind: ActionKind): Promise<void> {
  await world.provideSecrets(id);
  expect(await world.click(id, GRACE, kind), kind).toHaveProperty('done');
}

it('a standby leaves first and arrives last, after the credentials of both', async () => {
  const id = await world.submitApprovedMigration(PAIR);
  expect(summarizeState(await world.run(id))).toBe('migrated');
  expect(world.deliveredFiles).toEqual(PAIR);
  expect(world.listAcceptedOperations()).toEqual([
    'ocp.moveOut',
    'ocp.moveOut',
    'sh.takeOver',
    'sh.takeOver',
  ]);
  for (const key of PAIR) expect(await world.fetchClusterStatus(world.sh, key)).toBe('RUNNING');
  expect(await world.listSecretIds(id)).toEqual([]);
});

it('a cluster that was UNAVAILABLE arrives so', async () => {
  const id = await world.submitApprovedMigration(['payments']);
  const unavailable = alterResponse<object[]>((all) => all.map((one) => ({ ...one, status: 'UNAVAILABLE' })));
  world.beforeNextCall('sh.takeOver', () => world.faults.inject('sh.listClusters', unavailable, 999));
  expect(summarizeState(await world.run(id))).toBe('migrated');
});

it.each([
  ['the start', 'ocp.fetchCluster'],
  ['the move-out', 'delivery.deliver'],
])('nothing leaves when the new OCP changes its mind before %s', async (_, call) => {
  const id = await world.submitApprovedMigration(['payments']);
  const no = { valid: false, objections: [{ message: 'The disk is full.' }], unknownHosts: [] };
  world.beforeNextCall(call, () =>
    world.faults.inject('sh.precheckTakeover', { kind: 'lies', transform: () => no }, 9),
  );
  expect(summarizeState(await world.run(id))).toBe('blocked');
  expect(world.listAcceptedOperations()).toEqual([]);
});

describe('the answer to the take-over is lost', () => {
  it.each<[string, InjectedFault]>([
    ['the new OCP took it', RESPONSE_LOST],
    ['a gateway sent it twice', rejectAsDuplicate('Cluster already exists.', 'record-exists')],
  ])('%s', async (_, fault) => {
    const id = await world.submitApprovedMigration(['payments']);
    world.faults.inject('sh.takeOver', fault);
    expect(summarizeState(await world.run(id))).toBe('migrated');
    expect(world.listAcceptedOperations()).toEqual(ONCE);
  });

  it.each<[string, InjectedFault]>([
    ['never arrives', NO_RESPONSE],
    ['arrives late', DELAYED],
  ])('the call %s: Retry, also by the requester, sends it once', async (_, fault) => {
    const id = await world.submitApprovedMigration(['payments']);
    world.faults.inject('sh.takeOver', fault);
    const stopped = await world.run(id);
    expect([summarizeState(stopped), getAvailableActions(stopped)]).toEqual([
      'outcome-unknown',
      ['retry', 'roll-back', 'hand-off'],
    ]);
    await world.faults.deliverDelayedCalls();
    await world.provideSecrets(id);
    await world.click(id, ADA, 'retry');
    expect(summarizeState(await world.run(id, () => false))).toBe('migrated');
    expect(world.listAcceptedOperations()).toEqual(ONCE);
  });
});

it('the new OCP restarts just when it is to take the cluster over: Moveout calls it again by itself', async () => {
  const id = await world.submitApprovedMigration(['payments']);
  world.faults.inject('sh.takeOver', NOT_SENT, 3);
  expect(summarizeState(await world.run(id))).toBe('migrated');
  expect(await world.loadEventTypes(id)).not.toContain('stalled');
});

describe('hosts', () => {
  const ordersSent = () =>
    world.faults.calls.flatMap(({ name, args }) =>
      name === 'sh.takeOver' ? [args[0] as TakeoverParams] : [],
    );

  it('a dead one stops nothing: the next one is asked', async () => {
    const id = await world.submitApprovedMigration(['payments']);
    const first = (await world.loadRequest(id)).migrations[0]?.clusterSpecs[0]?.hostsToDelete[0];
    whileLeaving(async () => {
      const known = world.sh.state().hosts.find(({ innerIpAddress }) => innerIpAddress === first?.address);
      await world.sh.setHostStatus(known?.id ?? 0, 'OFFLINE');
      world.beforeNextCall('sh.takeOver', () => world.sh.setHostStatus(known?.id ?? 0, 'ONLINE'));
    });
    expect(summarizeState(await world.run(id))).toBe('migrated');
    expect(ordersSent()).toMatchObject([{ address: expect.not.stringMatching(first?.address ?? '') }]);
  });

  it('two clusters on one host are told apart by their ports', async () => {
    const id = await world.submitApprovedMigration(['coupons']);
    // Its first host is elsewhere by its IDC, which is another story.
    const elsewhere = alterResponse<PrecheckResult>((check) => ({ ...check, valid: true, objections: [] }));
    world.faults.inject('sh.precheckTakeover', elsewhere, 9);
    world.faults.inject('sh.takeOver', rejectWith('Stop here.'));
    await world.run(id);
    expect(ordersSent()).toMatchObject([{ port: 3881 }]);
  });

  it('another cluster that answers in place of ours is never taken over', async () => {
    const id = await world.submitApprovedMigration(['payments']);
    const other = alterResponse<object>((check) => ({
      ...check,
      cluster: { name: 'coupons', obClusterId: 1008 },
    }));
    whileLeaving(() => world.faults.inject('sh.precheckTakeover', other, 9));
    expect(summarizeState(await world.run(id))).toBe('rejected');
    expect(world.listAcceptedOperations()).toEqual(['ocp.moveOut']);
  });
});

it('once a cluster has left, no person who goes and no freeze stops its primary', async () => {
  const freeze: { from: Date; to: Date }[] = [];
  await world.close();
  world = await createEngineHarness({ calendar: { timezone: 'UTC', freeze } });
  const id = await world.submitApprovedMigration(PAIR);
  whileLeaving(() => {
    world.denials.set(`${GRACE} as approver`, 'not-in-channel');
    world.denials.set(`${ADA} as requester`, 'not-full-member');
    freeze.push({ from: new Date('2026-11-02'), to: new Date('2026-11-09') });
  });
  expect(summarizeState(await world.run(id))).toBe('migrated');
  expect(world.now() < new Date('2026-11-03')).toBe(true);
});

describe('Back to the old OCP', () => {
  it.each([
    ['a standby whose primary cannot leave', () => rejectWith('A backup runs.')],
    ['a primary, and then its standby', undefined],
  ])('%s', async (_, fault) => {
    const id = await world.submitApprovedMigration(PAIR);
    if (fault) whileLeaving(() => world.faults.inject('ocp.moveOut', fault()));
    else world.faults.inject('sh.takeOver', rejectWith('No.'));
    expect(getAvailableActions(await world.run(id))).toContain('roll-back');
    await choose(id, 'roll-back');
    expect(summarizeState(await world.run(id))).toBe('rolled-back');
    for (const key of PAIR) expect(await world.fetchClusterStatus(world.hz, key)).toBe('RUNNING');
  });

  it('the old OCP refuses, too: On to the new one', async () => {
    const id = await stallOnRejectedTakeover(world);
    world.faults.inject('ocp.takeOver', rejectWith('It exists.'));
    await choose(id, 'roll-back');
    const refused = await world.run(id);
    expect(getAvailableActions(refused)).toEqual(['retry', 'roll-forward', 'hand-off']);
    await choose(id, 'roll-forward');
    expect(summarizeState(await world.run(id))).toBe('migrated');
    expect(await world.fetchClusterStatus(world.sh, 'payments:1001')).toBe('RUNNING');
  });

  it('is not offered once the new OCP has the primary', async () => {
    const id = await world.submitApprovedMigration(PAIR);
    whileLeaving(() =>
      world.beforeNextCall('sh.takeOver', () => world.faults.inject('sh.takeOver', rejectWith('No.'))),
    );
    const request = await world.run(id);
    expect(await world.fetchClusterStatus(world.sh, 'orders:1002')).toBe('RUNNING');
    expect(getAvailableActions(request)).toEqual(['retry', 'hand-off']);
    await choose(id, 'retry');
    expect(summarizeState(await world.run(id))).toBe('migrated');
  });
});

describe('what people do in a console counts', () => {
  it('in both: Moveout sends nothing, and asks people', async () => {
    const id = await stallOnRejectedTakeover(world);
    const old = await world.hz.ocp.listClusters();
    await takeOverManually(world.sh);
    const own = {
      ...(await world.loadRequest(id)).migrations[0]?.clusterSpecs[0],
      status: 'RUNNING',
      standbys: [],
    };
    const both = alterResponse<object[]>(() => [...old, { ...own, addresses: ['10.20.1.11'] }]);
    world.faults.inject('ocp.listClusters', both, 900);
    world.stubResponse('ocp.fetchCluster', () => ({ ...own, hosts: [{ status: 'ONLINE' }] }), 900);
    const request = await world.run(id, (one) => summarizeState(one) === 'managed-twice');
    expect(getAvailableActions(request, { 'payments:1001': 'both' })).toEqual(['hand-off']);
    expect(world.listAcceptedOperations()).toEqual(['ocp.moveOut']);
  });

  it('a take-over that somebody began in the other OCP stops ours', async () => {
    const id = await stallOnRejectedTakeover(world);
    const began = {
      ...(await world.loadRequest(id)).migrations[0]?.clusterSpecs[0],
      ocp: 'sh',
      status: 'TAKINGOVER',
    };
    const listed = { ...began, standbys: [], addresses: ['10.20.1.11'] };
    world.stubResponse<object[]>('sh.listClusters', (all) => [...all, listed], 900);
    await choose(id, 'roll-back');
    await world.run(id);
    expect(world.listAcceptedOperations()).toEqual(['ocp.moveOut']);
  });

  it('what was aborted half-way out is still where it was', async () => {
    const id = await world.submitApprovedMigration(['payments']);
    const own = (await world.engine().ocps[0]?.listClusters())?.filter(({ name }) => name === 'payments');
    const givenUp = (task: object) => ({ ...task, state: 'aborted' });
    const moving = alterResponse<{ name: string }[]>((all) => [
      ...all.filter(({ name }) => name !== 'payments'),
      ...(own ?? []).map((one) => ({ ...one, status: 'MOVINGOUT' })),
    ]);
    world.beforeNextCall('ocp.moveOut', () => {
      world.faults.inject('ocp.listClusters', moving, 999);
      world.stubResponse('ocp.fetchTask', givenUp, 999);
      world.stubResponse<object[]>('ocp.listTasks', (all) => all.map(givenUp), 999);
    });
    const request = await world.run(id);
    expect([summarizeState(request), request.migrations[0]?.history.reason]).toEqual([
      'rolled-back',
      expect.stringMatching(/aborted/),
    ]);
  });

  it('the record of an aborted take-over is no arrival', async () => {
    const id = await world.submitApprovedMigration(['payments']);
    const began = {
      ...(await world.loadRequest(id)).migrations[0]?.clusterSpecs[0],
      ocp: 'sh',
      id: 77,
      status: 'TAKINGOVER',
    };
    const record = { ...began, standbys: [], addresses: ['10.20.1.11'] };
    whileLeaving(() => {
      world.stubResponse<object[]>('sh.listClusters', (all) => [...all, record], 900);
      world.stubResponse('sh.listTasks', () => [{ id: 5, state: 'aborted', subtasks: [] }], 900);
      world.faults.inject('sh.takeOver', rejectWith('Cluster already exists.', 'record-exists'));
    });
    expect(summarizeState(await world.run(id))).toBe('rejected');
  });
});

it('an old OCP that is switched off once it has let the cluster go is not asked again', async () => {
  const id = await world.submitApprovedMigration(['payments']);
  world.beforeNextCall('sh.takeOver', () => {
    for (const call of ['listClusters', 'fetchCluster', 'fetchTask', 'listTasks'])
      world.faults.inject(`ocp.${call}`, NO_RESPONSE, 9999);
  });
  expect(summarizeState(await world.run(id, () => false))).toBe('migrated');
});
