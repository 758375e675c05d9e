/** A cluster leaves OCP: its move-out is sent at most once, whatever OCP answers, and people hear what OCP said. */
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import type { Cluster } from '../../../src/domain/cluster/cluster.ts';
import { loadRequestSecrets } from '../../../src/engine/secrets/request-secrets.ts';
import {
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
  THROTTLED,
} from '../../support/fault-injector.ts';

let world: EngineHarness;
beforeEach(async () => {
  world = await createEngineHarness();
});
afterEach(() => world.close());

async function approved(cluster = 'payments'): Promise<string> {
  const id = await world.submitMoveOut(cluster);
  await world.approve(id);
  return id;
}

it.each<[string, InjectedFault, Record<string, InjectedFault>]>([
  ['OCP took it', RESPONSE_LOST, {}],
  [
    'OCP took it, and is silent for a while',
    RESPONSE_LOST,
    { listClusters: NO_RESPONSE, listTasks: NO_RESPONSE },
  ],
  ['OCP takes it later', DELAYED, {}],
  ['OCP never got it', NO_RESPONSE, {}],
])('the answer is lost: %s', async (_, fault, more) => {
  const id = await approved();
  world.faults.inject('ocp.moveOut', fault);
  world.beforeNextCall('ocp.moveOut', () => {
    for (const [call, also] of Object.entries(more)) world.faults.inject(`ocp.${call}`, also, 20);
  });
  const request = await world.run(id);
  if (fault !== RESPONSE_LOST) {
    expect(summarizeState(request)).toBe('outcome-unknown');
    await world.faults.deliverDelayedCalls();
    if (fault === NO_RESPONSE) await world.click(id, GRACE, 'retry');
  }
  // What came late is found.
  expect(summarizeState(await world.run(id, () => false))).toBe('moved-out');
  expect(world.countCalls('ocp.moveOut')).toBe(1);
});

it('a refusal that speaks of a password means none that people typed: they are kept for the new OCP', async () => {
  const id = await world.submitApprovedMigration(['payments']);
  world.faults.inject('ocp.moveOut', rejectWith('The password of root@sys is wrong.', 'wrong-password'));
  expect(summarizeState(await world.run(id))).toBe('rejected');
  expect(await loadRequestSecrets(world.engine().secretStore, id)).toHaveProperty('passwords');
});

it('it fails half-way, and Back leaves it where it was', async () => {
  const id = await approved('logistics');
  expect(summarizeState(await world.run(id))).toBe('task-failed');
  await world.click(id, GRACE, 'roll-back');
  expect(summarizeState(await world.run(id))).toBe('rolled-back');
  expect(await world.fetchClusterStatus(world.hz, 'logistics:1005')).toBe('RUNNING');
});

it('a gateway sent it twice: the task of the first call is found', async () => {
  const id = await approved();
  world.faults.inject('ocp.moveOut', rejectAsDuplicate('It is MOVINGOUT.'));
  expect(summarizeState(await world.run(id))).toBe('moved-out');
  expect(world.countCalls('ocp.moveOut')).toBe(1);
});

it('the name server fails once, at the move-out: nobody is asked, and the next cluster follows', async () => {
  const id = await world.submitApprovedMigration([['payments'], ['analytics']]);
  world.faults.inject('ocp.moveOut', NOT_SENT);
  expect(summarizeState(await world.run(id))).toBe('migrated,migrated');
  expect(await world.loadEventTypes(id)).not.toContain('stalled');
});

it.each(['fetchCluster', 'listClusters', 'exportCredentials', 'listTasks', 'moveOut', 'fetchTask'])(
  'OCP has too many calls at %s: it goes on later, and nothing stopped',
  async (call) => {
    const id = await approved();
    world.faults.inject(`ocp.${call}`, THROTTLED, 2);
    expect(summarizeState(await world.run(id))).toBe('moved-out');
    expect(await world.loadEventTypes(id)).not.toContain('stalled');
    expect(world.countCalls('ocp.moveOut')).toBe(1);
  },
);

describe('right before it begins OCP is read again', () => {
  const inStatus = (status: string) => alterResponse<Cluster>((cluster) => ({ ...cluster, status }));
  const hostDown = alterResponse<Cluster>((cluster) => ({
    ...cluster,
    hosts: cluster.hosts.map((host, at) => (at === 0 ? { ...host, status: 'OFFLINE' } : host)),
  }));

  it.each<[string, InjectedFault, string]>([
    ['another operation runs', inStatus('OPERATING'), 'blocked'],
    ['somebody moved it out', inStatus('MOVED_OUT'), 'blocked'],
    ['it is gone', alterResponse(() => undefined), 'blocked'],
    ['it was stopped, which is no rule', inStatus('STOPPED'), 'moved-out'],
    ['a host went offline, which nobody need approve', hostDown, 'moved-out'],
  ])('%s', async (_, fault, expected) => {
    const id = await approved();
    world.faults.inject('ocp.fetchCluster', fault, 99);
    expect(summarizeState(await world.run(id))).toBe(expected);
    expect(world.listAcceptedOperations()).toHaveLength(expected === 'moved-out' ? 1 : 0);
  });

  it('a host that carries something else by now stays, and is named', async () => {
    const id = await approved();
    const host = (await world.loadRequest(id)).migrations[0]?.clusterSpecs[0]?.hostsToDelete[0];
    const busy = alterResponse<Cluster>((cluster) => ({
      ...cluster,
      hosts: cluster.hosts.map((one) =>
        one.id === host?.id ? { ...one, services: [{ type: 'OMS', name: 'oms' }] } : one,
      ),
    }));
    world.faults.inject('ocp.fetchCluster', busy, 99);
    const request = await world.run(id);
    expect([summarizeState(request), request.migrations[0]?.history.remainingHosts]).toEqual([
      'moved-out',
      [host?.name],
    ]);
  });

  it.each(['fetchCluster', 'exportCredentials', 'listTasks'])('%s fails for a while', async (call) => {
    const id = await approved();
    world.faults.inject(`ocp.${call}`, NO_RESPONSE, 20);
    expect(summarizeState(await world.run(id))).toBe('moved-out');
  });
});
