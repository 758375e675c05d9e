/** An OCP that lists no cluster at all has not said that a cluster is gone. */
import { afterEach, beforeEach, expect, it } from 'vitest';
import { aboutNow } from '../../src/slack/words/time.ts';
import { unwatchedNow } from '../../src/slack/words/why-it-stopped.ts';
import { unanswered } from '../support/faults.ts';
import { createRunWorld, type RunWorld, stand } from '../support/run-world.ts';

let world: RunWorld;
beforeEach(async () => {
  world = await createRunWorld();
});
afterEach(() => world.close());

function emptyTheSource({ withHosts }: { readonly withHosts: boolean }): void {
  world.says('ocp.listClusters', () => [], 999);
  world.says('ocp.readCluster', () => undefined, 999);
  if (withHosts) world.says<object>('ocp.leftovers', (all) => ({ ...all, hosts: [] }), 999);
}

async function reconcileFor(id: string, minutes: number): Promise<void> {
  for (let minute = 0; minute <= minutes; minute += 1) {
    await world.pass(id);
    world.wait(60_000);
  }
}

async function listUnmanaged(id: string) {
  const request = await world.read(id);
  return request.migrations.flatMap((part) => unwatchedNow(request, part, aboutNow(world.world())));
}

it.each([true, false])(
  'keeps the location unknown when the source lists nothing after a failed move-out (no hosts either: %s)',
  async (withHosts) => {
    const id = await world.askInto(['logistics']);
    expect(stand(await world.run(id))).toBe('task-failed');
    emptyTheSource({ withHosts });
    for (const minutes of [3, 10]) {
      await reconcileFor(id, minutes);
      expect(world.world().seen.get(id, 0).locations).toEqual({ 'logistics:1005': 'unknown' });
      expect(await listUnmanaged(id)).toEqual([]);
    }
  },
);

it('does not store that the cluster is gone when the source lists nothing as its move-out fails', async () => {
  const id = await world.askInto(['logistics']);
  world.before('ocp.moveOut', () => emptyTheSource({ withHosts: true }));
  expect(stand(await world.run(id))).toBe('task-failed');
  await world.restart();
  expect(await listUnmanaged(id)).toEqual([]);
});

it('does not take empty lists as proof that an unanswered move-out has succeeded', async () => {
  const id = await world.askInto(['payments']);
  world.faults.next('ocp.moveOut', unanswered);
  await world.run(id, ({ migrations }) => migrations[0]?.operation.kind === 'sent');
  emptyTheSource({ withHosts: true });
  await reconcileFor(id, 20);
  expect(await world.eventsOf(id)).not.toContain('operation-succeeded');
  expect(stand(await world.read(id))).toBe('unreachable');
});
