/** Into another OCP: whatever happens, a cluster leaves once, arrives once, and no cluster is left between the two. */
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { type ActionKind, offers } from '../../src/request/which-buttons.ts';
import type { TakeOverCheck, TakeOverOrder } from '../../src/run/ocp-port.ts';
import { refusedBySh, takeOverByHand } from '../support/between-ocps.ts';
import {
  answerLost,
  delayed,
  type Fault,
  lies,
  neverSent,
  refusal,
  sentTwice,
  unanswered,
} from '../support/faults.ts';
import { ADA, createRunWorld, GRACE, type RunWorld, stand } from '../support/run-world.ts';

/** The standby leaves first. */
const PAIR = ['orders:1003', 'orders:1002'];
const ONCE = ['ocp.moveOut', 'sh.takeOver'];

let world: RunWorld;
beforeEach(async () => {
  world = await createRunWorld();
});
afterEach(() => world.close());

const whileLeaving = (by: () => unknown) => world.before('ocp.readTask', by);

async function choose(id: string, kind: ActionKind): Promise<void> {
  await world.answer(id);
  expect(await world.act(id, GRACE, kind), kind).toHaveProperty('done');
}

it('a standby leaves first and arrives last, after the credentials of both', async () => {
  const id = await world.askInto(PAIR);
  expect(stand(await world.run(id))).toBe('migrated');
  expect(world.delivered).toEqual(PAIR);
  expect(world.taken()).toEqual(['ocp.moveOut', 'ocp.moveOut', 'sh.takeOver', 'sh.takeOver']);
  for (const key of PAIR) expect(await world.listed(world.sh, key)).toBe('RUNNING');
  expect(await world.sealedFor(id)).toEqual([]);
});

it('a cluster that was UNAVAILABLE arrives so', async () => {
  const id = await world.askInto(['payments']);
  const unavailable = lies<object[]>((all) => all.map((one) => ({ ...one, status: 'UNAVAILABLE' })));
  world.before('sh.takeOver', () => world.faults.next('sh.listClusters', unavailable, 999));
  expect(stand(await world.run(id))).toBe('migrated');
});

it.each([
  ['the start', 'ocp.readCluster'],
  ['the move-out', 'delivery.deliver'],
])('nothing leaves when the new OCP changes its mind before %s', async (_, call) => {
  const id = await world.askInto(['payments']);
  const no = { valid: false, objections: [{ message: 'The disk is full.' }], unknownHosts: [] };
  world.before(call, () => world.faults.next('sh.checkTakeOver', { kind: 'lies', say: () => no }, 9));
  expect(stand(await world.run(id))).toBe('blocked');
  expect(world.taken()).toEqual([]);
});

describe('the answer to the take-over is lost', () => {
  it.each<[string, Fault]>([
    ['the new OCP took it', answerLost],
    ['a gateway sent it twice', sentTwice('Cluster already exists.', 'record-exists')],
  ])('%s', async (_, fault) => {
    const id = await world.askInto(['payments']);
    world.faults.next('sh.takeOver', fault);
    expect(stand(await world.run(id))).toBe('migrated');
    expect(world.taken()).toEqual(ONCE);
  });

  it.each<[string, Fault]>([
    ['never arrives', unanswered],
    ['arrives late', delayed],
  ])('the call %s: Retry, also by the requester, sends it once', async (_, fault) => {
    const id = await world.askInto(['payments']);
    world.faults.next('sh.takeOver', fault);
    const stopped = await world.run(id);
    expect([stand(stopped), offers(stopped)]).toEqual([
      'outcome-unknown',
      ['retry', 'roll-back', 'hand-off'],
    ]);
    await world.faults.arrive();
    await world.answer(id);
    await world.act(id, ADA, 'retry');
    expect(stand(await world.run(id, () => false))).toBe('migrated');
    expect(world.taken()).toEqual(ONCE);
  });
});

it('the new OCP restarts just when it is to take the cluster over: Moveout calls it again by itself', async () => {
  const id = await world.askInto(['payments']);
  world.faults.next('sh.takeOver', neverSent, 3);
  expect(stand(await world.run(id))).toBe('migrated');
  expect(await world.eventsOf(id)).not.toContain('stalled');
});

describe('hosts', () => {
  const ordersSent = () =>
    world.faults.calls.flatMap(({ name, args }) =>
      name === 'sh.takeOver' ? [args[0] as TakeOverOrder] : [],
    );

  it('a dead one stops nothing: the next one is asked', async () => {
    const id = await world.askInto(['payments']);
    const first = (await world.read(id)).migrations[0]?.clusterSpecs[0]?.hostsToDelete[0];
    whileLeaving(async () => {
      const known = world.sh.state().hosts.find(({ innerIpAddress }) => innerIpAddress === first?.address);
      await world.sh.setHostStatus(known?.id ?? 0, 'OFFLINE');
      world.before('sh.takeOver', () => world.sh.setHostStatus(known?.id ?? 0, 'ONLINE'));
    });
    expect(stand(await world.run(id))).toBe('migrated');
    expect(ordersSent()).toMatchObject([{ address: expect.not.stringMatching(first?.address ?? '') }]);
  });

  it('two clusters on one host are told apart by their ports', async () => {
    const id = await world.askInto(['coupons']);
    // Its first host is elsewhere by its IDC, which is another story.
    const elsewhere = lies<TakeOverCheck>((check) => ({ ...check, valid: true, objections: [] }));
    world.faults.next('sh.checkTakeOver', elsewhere, 9);
    world.faults.next('sh.takeOver', refusal('Stop here.'));
    await world.run(id);
    expect(ordersSent()).toMatchObject([{ port: 3881 }]);
  });

  it('another cluster that answers in place of ours is never taken over', async () => {
    const id = await world.askInto(['payments']);
    const other = lies<object>((check) => ({ ...check, cluster: { name: 'coupons', obClusterId: 1008 } }));
    whileLeaving(() => world.faults.next('sh.checkTakeOver', other, 9));
    expect(stand(await world.run(id))).toBe('rejected');
    expect(world.taken()).toEqual(['ocp.moveOut']);
  });
});

it('once a cluster has left, no person who goes and no freeze stops its primary', async () => {
  const freeze: { from: Date; to: Date }[] = [];
  await world.close();
  world = await createRunWorld({ calendar: { timezone: 'UTC', freeze } });
  const id = await world.askInto(PAIR);
  whileLeaving(() => {
    world.notAllowed.set(`${GRACE} as approver`, 'not-in-channel');
    world.notAllowed.set(`${ADA} as requester`, 'not-full-member');
    freeze.push({ from: new Date('2026-11-02'), to: new Date('2026-11-09') });
  });
  expect(stand(await world.run(id))).toBe('migrated');
  expect(world.now() < new Date('2026-11-03')).toBe(true);
});

describe('Back to the old OCP', () => {
  it.each([
    ['a standby whose primary cannot leave', () => refusal('A backup runs.')],
    ['a primary, and then its standby', undefined],
  ])('%s', async (_, fault) => {
    const id = await world.askInto(PAIR);
    if (fault) whileLeaving(() => world.faults.next('ocp.moveOut', fault()));
    else world.faults.next('sh.takeOver', refusal('No.'));
    expect(offers(await world.run(id))).toContain('roll-back');
    await choose(id, 'roll-back');
    expect(stand(await world.run(id))).toBe('rolled-back');
    for (const key of PAIR) expect(await world.listed(world.local, key)).toBe('RUNNING');
  });

  it('the old OCP refuses, too: On to the new one', async () => {
    const id = await refusedBySh(world);
    world.faults.next('ocp.takeOver', refusal('It exists.'));
    await choose(id, 'roll-back');
    const refused = await world.run(id);
    expect(offers(refused)).toEqual(['retry', 'roll-forward', 'hand-off']);
    await choose(id, 'roll-forward');
    expect(stand(await world.run(id))).toBe('migrated');
    expect(await world.listed(world.sh, 'payments:1001')).toBe('RUNNING');
  });

  it('is not offered once the new OCP has the primary', async () => {
    const id = await world.askInto(PAIR);
    whileLeaving(() => world.before('sh.takeOver', () => world.faults.next('sh.takeOver', refusal('No.'))));
    const request = await world.run(id);
    expect(await world.listed(world.sh, 'orders:1002')).toBe('RUNNING');
    expect(offers(request)).toEqual(['retry', 'hand-off']);
    await choose(id, 'retry');
    expect(stand(await world.run(id))).toBe('migrated');
  });
});

describe('what people do in a console counts', () => {
  it('in both: Moveout sends nothing, and asks people', async () => {
    const id = await refusedBySh(world);
    const old = await world.local.ocp.listClusters();
    await takeOverByHand(world.sh);
    const own = { ...(await world.read(id)).migrations[0]?.clusterSpecs[0], status: 'RUNNING', standbys: [] };
    const both = lies<object[]>(() => [...old, { ...own, addresses: ['10.20.1.11'] }]);
    world.faults.next('ocp.listClusters', both, 900);
    world.says('ocp.readCluster', () => ({ ...own, hosts: [{ status: 'ONLINE' }] }), 900);
    const request = await world.run(id, (one) => stand(one) === 'managed-twice');
    expect(offers(request, { 'payments:1001': 'both' })).toEqual(['hand-off']);
    expect(world.taken()).toEqual(['ocp.moveOut']);
  });

  it('a take-over that somebody began in the other OCP stops ours', async () => {
    const id = await refusedBySh(world);
    const began = {
      ...(await world.read(id)).migrations[0]?.clusterSpecs[0],
      ocp: 'sh',
      status: 'TAKINGOVER',
    };
    const listed = { ...began, standbys: [], addresses: ['10.20.1.11'] };
    world.says<object[]>('sh.listClusters', (all) => [...all, listed], 900);
    await choose(id, 'roll-back');
    await world.run(id);
    expect(world.taken()).toEqual(['ocp.moveOut']);
  });

  it('what was aborted half-way out is still where it was', async () => {
    const id = await world.askInto(['payments']);
    const own = (await world.world().ocps[0]?.listClusters())?.filter(({ name }) => name === 'payments');
    const givenUp = (task: object) => ({ ...task, state: 'aborted' });
    const moving = lies<{ name: string }[]>((all) => [
      ...all.filter(({ name }) => name !== 'payments'),
      ...(own ?? []).map((one) => ({ ...one, status: 'MOVINGOUT' })),
    ]);
    world.before('ocp.moveOut', () => {
      world.faults.next('ocp.listClusters', moving, 999);
      world.says('ocp.readTask', givenUp, 999);
      world.says<object[]>('ocp.tasksOf', (all) => all.map(givenUp), 999);
    });
    const request = await world.run(id);
    expect([stand(request), request.migrations[0]?.history.reason]).toEqual([
      'rolled-back',
      expect.stringMatching(/aborted/),
    ]);
  });

  it('the record of an aborted take-over is no arrival', async () => {
    const id = await world.askInto(['payments']);
    const began = {
      ...(await world.read(id)).migrations[0]?.clusterSpecs[0],
      ocp: 'sh',
      id: 77,
      status: 'TAKINGOVER',
    };
    const record = { ...began, standbys: [], addresses: ['10.20.1.11'] };
    whileLeaving(() => {
      world.says<object[]>('sh.listClusters', (all) => [...all, record], 900);
      world.says('sh.tasksOf', () => [{ id: 5, state: 'aborted', subtasks: [] }], 900);
      world.faults.next('sh.takeOver', refusal('Cluster already exists.', 'record-exists'));
    });
    expect(stand(await world.run(id))).toBe('rejected');
  });
});

it('an old OCP that is switched off once it has let the cluster go is not asked again', async () => {
  const id = await world.askInto(['payments']);
  world.before('sh.takeOver', () => {
    for (const call of ['listClusters', 'readCluster', 'readTask', 'tasksOf'])
      world.faults.next(`ocp.${call}`, unanswered, 9999);
  });
  expect(stand(await world.run(id, () => false))).toBe('migrated');
});
