/** An OCP that responds to reads, while writes to it are never sent (for example because of its rate limit). */
import { afterEach, beforeEach, expect, it } from 'vitest';
import { getAvailableActions } from '../../../src/domain/actions/available-actions.ts';
import {
  createEngineHarness,
  type EngineHarness,
  GRACE,
  summarizeState,
} from '../../support/engine-harness.ts';
import { THROTTLED } from '../../support/fault-injector.ts';

let harness: EngineHarness;
let id: string;
beforeEach(async () => {
  harness = await createEngineHarness();
  id = await harness.submitApprovedMigration(['payments']);
  harness.faults.inject('sh.takeOver', THROTTLED, 999);
});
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

async function runUntilStalled(): Promise<void> {
  await harness.run(id, ({ migrations }) => migrations[0]?.history.stall !== undefined);
}

it('stays stalled between attempts, names the target, and resumes once a takeover is sent', async () => {
  await runUntilStalled();
  expect(new Set(await reconcileFor(12))).toEqual(new Set(['unreachable']));
  const request = await harness.loadRequest(id);
  expect(request.migrations[0]?.history.stall?.failure?.ocp).toBe('sh');
  expect(getAvailableActions(request)).toContain('roll-back');

  harness.faults.clear();
  expect((await reconcileFor(8)).at(-1)).toBe('migrated');
});

it('does not apply the backoff for the target to a rollback', async () => {
  await runUntilStalled();
  await reconcileFor(3);
  await harness.provideSecrets(id);
  await harness.click(id, GRACE, 'roll-back');
  expect(summarizeState(await harness.run(id))).toBe('rolled-back');
});
