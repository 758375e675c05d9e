/** A move-out is sent at most once, however OCP responds, and OCP's reason for a rejection is reported. */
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

let harness: EngineHarness;
beforeEach(async () => {
  harness = await createEngineHarness();
});
afterEach(() => harness.close());

async function submitApprovedMoveOut(cluster = 'payments'): Promise<string> {
  const id = await harness.submitMoveOut(cluster);
  await harness.approve(id);
  return id;
}

it.each<[string, InjectedFault, Record<string, InjectedFault>]>([
  ['OCP accepted it', RESPONSE_LOST, {}],
  [
    'OCP accepted it and is then unreachable for a while',
    RESPONSE_LOST,
    { listClusters: NO_RESPONSE, listTasks: NO_RESPONSE },
  ],
  ['OCP receives it late', DELAYED, {}],
  ['OCP never received it', NO_RESPONSE, {}],
])('performs a move-out exactly once when it gets no response and %s', async (_, fault, readFaults) => {
  const id = await submitApprovedMoveOut();
  harness.faults.inject('ocp.moveOut', fault);
  harness.beforeNextCall('ocp.moveOut', () => {
    for (const [call, readFault] of Object.entries(readFaults))
      harness.faults.inject(`ocp.${call}`, readFault, 20);
  });
  const request = await harness.run(id);
  if (fault !== RESPONSE_LOST) {
    expect(summarizeState(request)).toBe('outcome-unknown');
    await harness.faults.deliverDelayedCalls();
    if (fault === NO_RESPONSE) await harness.click(id, GRACE, 'retry');
  }
  // The reconciler also detects a move-out that arrived late.
  expect(summarizeState(await harness.run(id, () => false))).toBe('moved-out');
  expect(harness.countCalls('ocp.moveOut')).toBe(1);
});

it('keeps the takeover passwords when the source rejects the move-out with a password error', async () => {
  const id = await harness.submitApprovedMigration(['payments']);
  harness.faults.inject('ocp.moveOut', rejectWith('The password of root@sys is wrong.', 'wrong-password'));
  expect(summarizeState(await harness.run(id))).toBe('rejected');
  expect(await loadRequestSecrets(harness.engine().secretStore, id)).toHaveProperty('passwords');
});

it('leaves the cluster in the source when a failed move-out is rolled back', async () => {
  const id = await submitApprovedMoveOut('logistics');
  expect(summarizeState(await harness.run(id))).toBe('task-failed');
  await harness.click(id, GRACE, 'roll-back');
  expect(summarizeState(await harness.run(id))).toBe('rolled-back');
  expect(await harness.fetchClusterStatus(harness.hz, 'logistics:1005')).toBe('RUNNING');
});

it('finds the original task when a gateway duplicates the move-out', async () => {
  const id = await submitApprovedMoveOut();
  harness.faults.inject('ocp.moveOut', rejectAsDuplicate('It is MOVINGOUT.'));
  expect(summarizeState(await harness.run(id))).toBe('moved-out');
  expect(harness.countCalls('ocp.moveOut')).toBe(1);
});

it('retries a move-out that was never sent without stalling, and continues with the next cluster', async () => {
  const id = await harness.submitApprovedMigration([['payments'], ['analytics']]);
  harness.faults.inject('ocp.moveOut', NOT_SENT);
  expect(summarizeState(await harness.run(id))).toBe('migrated,migrated');
  expect(await harness.loadEventTypes(id)).not.toContain('stalled');
});

it.each(['fetchCluster', 'listClusters', 'exportCredentials', 'listTasks', 'moveOut', 'fetchTask'])(
  'finishes a move-out without stalling when OCP throttles %s',
  async (call) => {
    const id = await submitApprovedMoveOut();
    harness.faults.inject(`ocp.${call}`, THROTTLED, 2);
    expect(summarizeState(await harness.run(id))).toBe('moved-out');
    expect(await harness.loadEventTypes(id)).not.toContain('stalled');
    expect(harness.countCalls('ocp.moveOut')).toBe(1);
  },
);

describe('the preflight immediately before a move-out', () => {
  const withStatus = (status: string) => alterResponse<Cluster>((cluster) => ({ ...cluster, status }));
  const withOfflineHost = alterResponse<Cluster>((cluster) => ({
    ...cluster,
    hosts: cluster.hosts.map((host, index) => (index === 0 ? { ...host, status: 'OFFLINE' } : host)),
  }));

  it.each<[string, InjectedFault, string]>([
    ['blocks a cluster on which another operation is running', withStatus('OPERATING'), 'blocked'],
    ['blocks a cluster that was already moved out', withStatus('MOVED_OUT'), 'blocked'],
    ['blocks a cluster that no longer exists', alterResponse(() => undefined), 'blocked'],
    ['allows a stopped cluster', withStatus('STOPPED'), 'moved-out'],
    ['allows a cluster whose host went offline after the approval', withOfflineHost, 'moved-out'],
  ])('%s', async (_, fault, expected) => {
    const id = await submitApprovedMoveOut();
    harness.faults.inject('ocp.fetchCluster', fault, 99);
    expect(summarizeState(await harness.run(id))).toBe(expected);
    expect(harness.listAcceptedOperations()).toHaveLength(expected === 'moved-out' ? 1 : 0);
  });

  it('retains and records a host that has gained another service', async () => {
    const id = await submitApprovedMoveOut();
    const host = (await harness.loadRequest(id)).migrations[0]?.clusterSpecs[0]?.hostsToDelete[0];
    const withSharedHost = alterResponse<Cluster>((cluster) => ({
      ...cluster,
      hosts: cluster.hosts.map((candidate) =>
        candidate.id === host?.id ? { ...candidate, services: [{ type: 'OMS', name: 'oms' }] } : candidate,
      ),
    }));
    harness.faults.inject('ocp.fetchCluster', withSharedHost, 99);
    const request = await harness.run(id);
    expect([summarizeState(request), request.migrations[0]?.history.remainingHosts]).toEqual([
      'moved-out',
      [host?.name],
    ]);
  });

  it.each(['fetchCluster', 'exportCredentials', 'listTasks'])(
    'recovers when %s fails temporarily',
    async (call) => {
      const id = await submitApprovedMoveOut();
      harness.faults.inject(`ocp.${call}`, NO_RESPONSE, 20);
      expect(summarizeState(await harness.run(id))).toBe('moved-out');
    },
  );
});
