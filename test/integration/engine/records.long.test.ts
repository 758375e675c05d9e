/** What Moveout records about a cluster or an OCP carries over to other requests and survives a restart. */

import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { getClusterKey } from '../../../src/domain/cluster/cluster.ts';
import { runPreflight } from '../../../src/domain/cluster/preflight.ts';
import { applyHostAdditionResult } from '../../../src/domain/follow-up/ocp-record.ts';
import { listClusterFollowUps } from '../../../src/engine/follow-up/follow-up-checker.ts';
import { fetchSelectedFacts } from '../../../src/engine/observation/cluster-facts.ts';
import { getRequestStatus } from '../../../src/engine/status-reader.ts';
import type { SimulatedCluster } from '../../../src/simulators/ocp/state/schemas.ts';
import {
  createEngineHarness,
  type EngineHarness,
  GRACE,
  summarizeState,
} from '../../support/engine-harness.ts';
import { NO_RESPONSE } from '../../support/fault-injector.ts';

let harness: EngineHarness;
beforeEach(async () => {
  harness = await createEngineHarness();
});
afterEach(() => harness.close());

const PAIR = ['orders:1003', 'orders:1002'];

const listRequestableKeys = async (id: string) =>
  getRequestStatus(harness.engine(), await harness.loadRequest(id)).requestableClusters.map(({ key }) => key);
const loadClockCheckRisk = async (id: string) =>
  getRequestStatus(harness.engine(), await harness.loadRequest(id)).clockCheckRisk;

/** Changes a cluster in OCP `hz`. */
async function updateCluster(key: string, changes: Partial<SimulatedCluster>): Promise<void> {
  expect(harness.hz.state().clusters.map(getClusterKey)).toContain(key);
  await harness.hz.updateState((state) => ({
    ...state,
    clusters: state.clusters.map((cluster) =>
      getClusterKey(cluster) === key ? { ...cluster, ...changes } : cluster,
    ),
  }));
}

it('blocks a metadata cluster once OCP has rejected its move-out, also after a restart', async () => {
  const requestId = await harness.submitMoveOut('ocp_meta');
  await harness.approve(requestId);
  const request = await harness.run(requestId);
  expect(summarizeState(request)).toBe('not-migrated');
  await harness.restart();
  expect(await listRequestableKeys(requestId)).toEqual([]);
  const facts = (await fetchSelectedFacts(harness.engine(), 'hz', ['ocp_meta:1'], false))
    .migrations?.[0]?.[0];
  expect(facts && runPreflight(facts, { together: [] }).map(({ level }) => level)).toEqual(['blocker']);
});

it('records a metadata cluster even if its standby was moved out before the rejection', async () => {
  await updateCluster('orders:1002', { metaDb: true });
  const id = await harness.submitApprovedMigration(PAIR);
  expect(summarizeState(await harness.run(id))).toBe('rejected');
  await harness.click(id, GRACE, 'roll-back');
  const request = await harness.run(id);
  expect(summarizeState(request)).toBe('rolled-back');
  expect(await listRequestableKeys(id)).toEqual(['orders:1003']);
});

/** Removes hosts from the target, so that a takeover must add them and check their clocks. */
async function removeTargetHosts(name: string): Promise<void> {
  await harness.sh.updateState((state) => ({
    ...state,
    hosts: state.hosts.filter((host) => !host.name.startsWith(name)),
  }));
}

it('warns about a target whose clock check failed until it has added hosts successfully', async () => {
  for (const name of ['payments', 'loyalty', 'billing']) await removeTargetHosts(name);
  await harness.sh.setBehavior({ checksClocks: true });
  const id = await harness.submitApprovedMigration([['payments:1001'], ['loyalty:1007']]);
  expect(summarizeState(await harness.run(id))).toBe('task-failed');
  // The card already shows the failure, so there is no separate warning.
  expect(await loadClockCheckRisk(id)).toBeUndefined();
  await harness.click(id, GRACE, 'roll-back');
  expect(summarizeState(await harness.run(id))).toBe('resume');
  await harness.restart();
  expect(await loadClockCheckRisk(id)).toEqual({ failedFor: 'payments:1001', next: 'loyalty' });
  // Other requests get the warning too, except for clusters whose hosts the target already has.
  const start = { kind: 'at', at: new Date(harness.now().getTime() + 3_600_000).toISOString() } as const;
  const otherId = await harness.submitApprovedMigration(
    [['analytics:1009'], ['billing:1010']],
    {},
    { start },
  );
  expect(await loadClockCheckRisk(otherId)).toEqual({ failedFor: 'payments:1001', next: 'billing' });
  await harness.sh.setBehavior({ checksClocks: false });
  await harness.click(id, GRACE, 'resume');
  expect(summarizeState(await harness.run(id))).toBe('rolled-back,migrated');
  expect(await loadClockCheckRisk(otherId)).toBeUndefined();
});

it('remembers a rejected SSH credential until hosts are added with it', () => {
  const failure = { message: 'No.', kind: 'wrong-ssh-credential' } as const;
  const record = applyHostAdditionResult(undefined, 'OCP-sh', {
    cluster: 'fx:1',
    credentialId: 17,
    failure,
  });
  const afterSuccessWith = (credentialId: number) =>
    applyHostAdditionResult(record, 'OCP-sh', { cluster: 'fx:1', credentialId }).rejectedCredentials;
  expect(afterSuccessWith(7)).toEqual({ 17: failure });
  expect(afterSuccessWith(17)).toEqual({});
});

it('uses the current order when primary and standby switch roles between approval and start', async () => {
  const id = await harness.submitApprovedMigration(
    PAIR,
    {},
    { start: { kind: 'at', at: new Date(harness.now().getTime() + 3_600_000).toISOString() } },
  );
  await updateCluster('orders:1003', {
    type: 'PRIMARY',
    standbyClusters: [{ name: 'orders', obClusterId: 1002 }],
  });
  await updateCluster('orders:1002', { type: 'STANDBY', standbyClusters: [] });
  expect(summarizeState(await harness.run(id, () => false))).toBe('migrated');
});

it('records which OCP reported a failure', async () => {
  const id = await harness.submitApprovedMigration([['payments:1001']]);
  harness.stubResponse(
    'sh.precheckTakeover',
    (check: object) => ({
      ...check,
      valid: false,
      objections: [{ detail: 'Execute clock diff failed', kind: 'clock-skew' }],
    }),
    200,
  );
  const { migrations } = await harness.run(id);
  expect(migrations[0]?.history.stall?.failure?.ocp).toBe('sh');
});

it('records which OCP is unreachable before the start', async () => {
  const id = await harness.submitApprovedMigration([['payments:1001']]);
  await harness.sh.setBehavior({ isOff: true });
  const { migrations } = await harness.run(id);
  expect(migrations[0]?.history.stall).toMatchObject({ reason: 'unreachable', failure: { ocp: 'sh' } });
});

describe('the shared-host follow-up of a migrated cluster', () => {
  const listFollowUps = () => listClusterFollowUps(harness.engine()).flatMap(({ followUps }) => followUps);
  const sharedHost = { kind: 'shared-host', neighbor: 'coupons:1008' };

  it('remains until the neighboring cluster has migrated too', async () => {
    await removeTargetHosts('coupons');
    await harness.run(await harness.submitApprovedMigration(['loyalty:1007']));
    expect(listFollowUps()).toContainEqual(sharedHost);
    await harness.run(await harness.submitApprovedMigration(['coupons:1008']));
    expect(listFollowUps()).not.toContainEqual(sharedHost);
  });

  it("appears only once the neighbor's migration in the same request is canceled", async () => {
    const id = await harness.submitApprovedMigration([['loyalty:1007'], ['coupons:1008']]);
    await harness.run(id, ({ migrations }) => migrations[0]?.outcome !== undefined);
    expect(listFollowUps()).not.toContainEqual(sharedHost);
    await harness.click(id, GRACE, 'cancel');
    expect(summarizeState(await harness.run(id))).toBe('migrated,not-migrated');
    expect(listFollowUps()).toContainEqual(sharedHost);
  });
});

describe('when the source goes offline after the move-out', () => {
  it.each([
    [
      'attributes the stall to the target if the takeover gets no response',
      'outcome-unknown',
      NO_RESPONSE,
      {},
    ],
    [
      'attributes the stall to the target if that goes offline too',
      'unreachable',
      NO_RESPONSE,
      { isOff: true },
    ],
  ])('%s', async (_, reason, fault, targetBehavior) => {
    const id = await harness.submitApprovedMigration([['payments:1001']]);
    const switchOffSource = async () => {
      await harness.hz.setBehavior({ isOff: true });
      await harness.sh.setBehavior(targetBehavior);
      if (fault.kind === 'throws') throw fault.error;
    };
    harness.faults.inject('sh.takeOver', { kind: 'preceded', action: switchOffSource });
    const request = await harness.run(id);
    expect(summarizeState(request)).toBe(reason);
    expect(getRequestStatus(harness.engine(), request).problems).toMatchObject([{ ocp: 'sh' }]);
  });
});
