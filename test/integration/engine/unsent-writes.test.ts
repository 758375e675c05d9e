/** An OCP that responds to reads, while writes to it are never sent (for example because of its rate limit). */
import { afterEach, expect, it } from 'vitest';
import {
  createEngineHarness,
  type EngineHarness,
  GRACE,
  summarizeState,
} from '../../support/engine-harness.ts';
import { THROTTLED } from '../../support/fault-injector.ts';
import { asLegacyOcp } from '../../support/scenarios.ts';

let harness: EngineHarness;
let id: string;
afterEach(() => harness.close());

/** Returns the request's state after each minute. */
async function reconcileFor(minutes: number): Promise<string[]> {
  const states = [];
  for (let minute = 0; minute < minutes; minute += 1) {
    harness.advanceClock(60_000);
    await harness.tick(id);
    states.push(summarizeState(await harness.loadRequest(id)));
  }
  return states;
}

async function stallOnThrottledCall(call: 'sh.takeOver' | 'ocp.deleteHosts'): Promise<void> {
  harness = await createEngineHarness(call === 'ocp.deleteHosts' ? { wrapOcp: asLegacyOcp } : {});
  id = await harness.submitApprovedMigration(['payments']);
  harness.faults.inject(call, THROTTLED, 999);
  await harness.run(id, ({ migrations }) => migrations[0]?.history.stall !== undefined);
}

it('does not apply the backoff for the target to a rollback', async () => {
  await stallOnThrottledCall('sh.takeOver');
  await reconcileFor(3);
  await harness.provideSecrets(id);
  await harness.click(id, GRACE, 'roll-back');
  expect(summarizeState(await harness.run(id))).toBe('rolled-back');
});

it('stays stalled between attempts to delete hosts, and resumes once the deletion is sent', async () => {
  await stallOnThrottledCall('ocp.deleteHosts');
  expect(new Set(await reconcileFor(12))).toEqual(new Set(['unreachable']));
  expect((await harness.loadRequest(id)).migrations[0]?.history.stall?.failure?.ocp).toBe('hz');

  harness.faults.clear();
  expect((await reconcileFor(10)).at(-1)).toBe('migrated');
});
