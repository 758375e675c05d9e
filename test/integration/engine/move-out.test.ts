/** A move-out is sent at most once, however OCP responds, and OCP's reason for a rejection is reported. */
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import type { Cluster } from '../../../src/domain/cluster/cluster.ts';
import { loadRequestSecrets } from '../../../src/engine/secrets/request-secrets.ts';
import { UnexpectedResponseError } from '../../../src/ports/ocp-client.ts';
import { createEngineHarness, type EngineHarness, summarizeState } from '../../support/engine-harness.ts';
import {
  alterResponse,
  type InjectedFault,
  NO_RESPONSE,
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

it('keeps the takeover passwords when the source rejects the move-out with a password error', async () => {
  const id = await harness.submitApprovedMigration(['payments']);
  harness.faults.inject('ocp.moveOut', rejectWith('The password of root@sys is wrong.', 'wrong-password'));
  expect(summarizeState(await harness.run(id))).toBe('rejected');
  expect(await loadRequestSecrets(harness.engine().secretStore, id)).toHaveProperty('root@sys');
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

it.each(['listTasks', 'fetchTask'])('lets the cluster list decide if %s cannot be parsed', async (call) => {
  const id = await submitApprovedMoveOut();
  const error = new UnexpectedResponseError('hz', '/tasks', ['id']);
  harness.faults.inject(`ocp.${call}`, { kind: 'throws', error }, 9_999);
  expect(summarizeState(await harness.run(id))).toBe('moved-out');
});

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

  it.each(['fetchCluster', 'exportCredentials', 'listTasks'])(
    'recovers when %s fails temporarily',
    async (call) => {
      const id = await submitApprovedMoveOut();
      harness.faults.inject(`ocp.${call}`, NO_RESPONSE, 20);
      expect(summarizeState(await harness.run(id))).toBe('moved-out');
    },
  );
});
