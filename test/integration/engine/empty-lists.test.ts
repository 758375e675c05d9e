/** An OCP that lists no cluster at all has not said that a cluster is gone. */
import { afterEach, beforeEach, expect, it } from 'vitest';
import { createRenderContext } from '../../../src/slack/messages/render-context.ts';
import { listUnmanagedClusters } from '../../../src/slack/messages/stall.ts';
import { createEngineHarness, type EngineHarness, summarizeState } from '../../support/engine-harness.ts';
import { NO_RESPONSE } from '../../support/fault-injector.ts';

let world: EngineHarness;
beforeEach(async () => {
  world = await createEngineHarness();
});
afterEach(() => world.close());

function emptyTheSource({ withHosts }: { readonly withHosts: boolean }): void {
  world.stubResponse('ocp.listClusters', () => [], 999);
  world.stubResponse('ocp.fetchCluster', () => undefined, 999);
  if (withHosts) world.stubResponse<object>('ocp.fetchResources', (all) => ({ ...all, hosts: [] }), 999);
}

async function reconcileFor(id: string, minutes: number): Promise<void> {
  for (let minute = 0; minute <= minutes; minute += 1) {
    await world.tick(id);
    world.advanceClock(60_000);
  }
}

async function listUnmanaged(id: string) {
  const request = await world.loadRequest(id);
  return request.migrations.flatMap((part) =>
    listUnmanagedClusters(request, part, createRenderContext(world.engine())),
  );
}

it.each([true, false])(
  'keeps the location unknown when the source lists nothing after a failed move-out (no hosts either: %s)',
  async (withHosts) => {
    const id = await world.submitApprovedMigration(['logistics']);
    expect(summarizeState(await world.run(id))).toBe('task-failed');
    emptyTheSource({ withHosts });
    for (const minutes of [3, 10]) {
      await reconcileFor(id, minutes);
      expect(world.engine().runtimeStates.get(id, 0).locations).toEqual({ 'logistics:1005': 'unknown' });
      expect(await listUnmanaged(id)).toEqual([]);
    }
  },
);

it('does not store that the cluster is gone when the source lists nothing as its move-out fails', async () => {
  const id = await world.submitApprovedMigration(['logistics']);
  world.beforeNextCall('ocp.moveOut', () => emptyTheSource({ withHosts: true }));
  expect(summarizeState(await world.run(id))).toBe('task-failed');
  await world.restart();
  expect(await listUnmanaged(id)).toEqual([]);
});

it('does not take empty lists as proof that an unanswered move-out has succeeded', async () => {
  const id = await world.submitApprovedMigration(['payments']);
  world.faults.inject('ocp.moveOut', NO_RESPONSE);
  await world.run(id, ({ migrations }) => migrations[0]?.operation.kind === 'sent');
  emptyTheSource({ withHosts: true });
  await reconcileFor(id, 20);
  expect(await world.loadEventTypes(id)).not.toContain('operation-succeeded');
  expect(summarizeState(await world.loadRequest(id))).toBe('unreachable');
});
