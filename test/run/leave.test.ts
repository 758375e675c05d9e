/** A cluster leaves OCP: its move-out is sent at most once, whatever OCP answers, and people hear what OCP said. */
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import type { Cluster } from '../../src/request/cluster.ts';
import { knownSecrets } from '../../src/run/keep-and-delete-secrets.ts';
import {
  answerLost,
  delayed,
  type Fault,
  lies,
  neverSent,
  refusal,
  sentTwice,
  throttled,
  unanswered,
} from '../support/faults.ts';
import { createRunWorld, GRACE, type RunWorld, stand } from '../support/run-world.ts';

let world: RunWorld;
beforeEach(async () => {
  world = await createRunWorld();
});
afterEach(() => world.close());

async function approved(cluster = 'payments'): Promise<string> {
  const id = await world.ask(cluster);
  await world.approve(id);
  return id;
}

it.each<[string, Fault, Record<string, Fault>]>([
  ['OCP took it', answerLost, {}],
  ['OCP took it, and is silent for a while', answerLost, { listClusters: unanswered, tasksOf: unanswered }],
  ['OCP takes it later', delayed, {}],
  ['OCP never got it', unanswered, {}],
])('the answer is lost: %s', async (_, fault, more) => {
  const id = await approved();
  world.faults.next('ocp.moveOut', fault);
  world.before('ocp.moveOut', () => {
    for (const [call, also] of Object.entries(more)) world.faults.next(`ocp.${call}`, also, 20);
  });
  const request = await world.run(id);
  if (fault !== answerLost) {
    expect(stand(request)).toBe('outcome-unknown');
    await world.faults.arrive();
    if (fault === unanswered) await world.act(id, GRACE, 'retry');
  }
  // What came late is found.
  expect(stand(await world.run(id, () => false))).toBe('moved-out');
  expect(world.times('ocp.moveOut')).toBe(1);
});

it('a refusal that speaks of a password means none that people typed: they are kept for the new OCP', async () => {
  const id = await world.askInto(['payments']);
  world.faults.next('ocp.moveOut', refusal('The password of root@sys is wrong.', 'wrong-password'));
  expect(stand(await world.run(id))).toBe('rejected');
  expect(await knownSecrets(world.world().vault, id)).toHaveProperty('passwords');
});

it('it fails half-way, and Back leaves it where it was', async () => {
  const id = await approved('logistics');
  expect(stand(await world.run(id))).toBe('task-failed');
  await world.act(id, GRACE, 'roll-back');
  expect(stand(await world.run(id))).toBe('rolled-back');
  expect(await world.listed(world.local, 'logistics:1005')).toBe('RUNNING');
});

it('a gateway sent it twice: the task of the first call is found', async () => {
  const id = await approved();
  world.faults.next('ocp.moveOut', sentTwice('It is MOVINGOUT.'));
  expect(stand(await world.run(id))).toBe('moved-out');
  expect(world.times('ocp.moveOut')).toBe(1);
});

it('the name server fails once, at the move-out: nobody is asked, and the next cluster follows', async () => {
  const id = await world.askInto([['payments'], ['analytics']]);
  world.faults.next('ocp.moveOut', neverSent);
  expect(stand(await world.run(id))).toBe('migrated,migrated');
  expect(await world.eventsOf(id)).not.toContain('stalled');
});

it.each(['readCluster', 'listClusters', 'exportCredentials', 'tasksOf', 'moveOut', 'readTask'])(
  'OCP has too many calls at %s: it goes on later, and nothing stopped',
  async (call) => {
    const id = await approved();
    world.faults.next(`ocp.${call}`, throttled, 2);
    expect(stand(await world.run(id))).toBe('moved-out');
    expect(await world.eventsOf(id)).not.toContain('stalled');
    expect(world.times('ocp.moveOut')).toBe(1);
  },
);

describe('right before it begins OCP is read again', () => {
  const inStatus = (status: string) => lies<Cluster>((cluster) => ({ ...cluster, status }));
  const hostDown = lies<Cluster>((cluster) => ({
    ...cluster,
    hosts: cluster.hosts.map((host, at) => (at === 0 ? { ...host, status: 'OFFLINE' } : host)),
  }));

  it.each<[string, Fault, string]>([
    ['another operation runs', inStatus('OPERATING'), 'blocked'],
    ['somebody moved it out', inStatus('MOVED_OUT'), 'blocked'],
    ['it is gone', lies(() => undefined), 'blocked'],
    ['it was stopped, which is no rule', inStatus('STOPPED'), 'moved-out'],
    ['a host went offline, which nobody need approve', hostDown, 'moved-out'],
  ])('%s', async (_, fault, expected) => {
    const id = await approved();
    world.faults.next('ocp.readCluster', fault, 99);
    expect(stand(await world.run(id))).toBe(expected);
    expect(world.taken()).toHaveLength(expected === 'moved-out' ? 1 : 0);
  });

  it('a host that carries something else by now stays, and is named', async () => {
    const id = await approved();
    const host = (await world.read(id)).migrations[0]?.clusterSpecs[0]?.hostsToDelete[0];
    const busy = lies<Cluster>((cluster) => ({
      ...cluster,
      hosts: cluster.hosts.map((one) =>
        one.id === host?.id ? { ...one, services: [{ type: 'OMS', name: 'oms' }] } : one,
      ),
    }));
    world.faults.next('ocp.readCluster', busy, 99);
    const request = await world.run(id);
    expect([stand(request), request.migrations[0]?.history.remainingHosts]).toEqual([
      'moved-out',
      [host?.name],
    ]);
  });

  it.each(['readCluster', 'exportCredentials', 'tasksOf'])('%s fails for a while', async (call) => {
    const id = await approved();
    world.faults.next(`ocp.${call}`, unanswered, 20);
    expect(stand(await world.run(id))).toBe('moved-out');
  });
});
