/** An empty cluster list is no evidence that a cluster has left an OCP. */

import { afterEach, beforeEach, expect, it } from 'vitest';
import { isUnmanaged } from '../../../src/domain/status/status.ts';
import { getMemory } from '../../../src/engine/context.ts';
import { getRequestStatus } from '../../../src/engine/status-reader.ts';
import { createEngineHarness, type EngineHarness, summarizeState } from '../../support/engine-harness.ts';
import { NO_RESPONSE } from '../../support/fault-injector.ts';

let harness: EngineHarness;
beforeEach(async () => {
  harness = await createEngineHarness();
});
afterEach(() => harness.close());

function stubEmptySource({ withHosts }: { readonly withHosts: boolean }): void {
  harness.stubResponse('ocp.listClusters', () => [], 999);
  harness.stubResponse('ocp.fetchCluster', () => undefined, 999);
  if (withHosts)
    harness.stubResponse<object>('ocp.fetchResources', (resources) => ({ ...resources, hosts: [] }), 999);
}

async function reconcileForMinutes(id: string, minutes: number): Promise<void> {
  for (let minute = 0; minute <= minutes; minute += 1) {
    await harness.tick(id);
    harness.advanceClock(60_000);
  }
}

async function listUnmanaged(id: string) {
  return getRequestStatus(harness.engine(), await harness.loadRequest(id)).clusters.filter(isUnmanaged);
}

it.each([true, false])(
  'keeps the location unknown when the source lists nothing after a failed move-out (no hosts either: %s)',
  async (withHosts) => {
    const id = await harness.submitApprovedMigration(['logistics']);
    expect(summarizeState(await harness.run(id))).toBe('task-failed');
    stubEmptySource({ withHosts });
    for (const minutes of [3, 10]) {
      await reconcileForMinutes(id, minutes);
      expect(getMemory(harness.engine(), id, 0).locations).toEqual({ 'logistics:1005': 'unknown' });
      expect(await listUnmanaged(id)).toEqual([]);
    }
  },
);

it('does not store that the cluster is gone when the source lists nothing as its move-out fails', async () => {
  const id = await harness.submitApprovedMigration(['logistics']);
  harness.beforeNextCall('ocp.moveOut', () => stubEmptySource({ withHosts: true }));
  expect(summarizeState(await harness.run(id))).toBe('task-failed');
  await harness.restart();
  expect(await listUnmanaged(id)).toEqual([]);
});

it('does not take empty lists as proof that an unanswered move-out has succeeded', async () => {
  const id = await harness.submitApprovedMigration(['payments']);
  harness.faults.inject('ocp.moveOut', NO_RESPONSE);
  await harness.run(id, ({ migrations }) => migrations[0]?.operation.kind === 'sent');
  stubEmptySource({ withHosts: true });
  await reconcileForMinutes(id, 20);
  expect(await harness.loadEventTypes(id)).not.toContain('operation-succeeded');
  expect(summarizeState(await harness.loadRequest(id))).toBe('unreachable');
});
