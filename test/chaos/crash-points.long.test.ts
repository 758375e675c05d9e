/** After a crash at any call, the engine resumes correctly and sends each operation exactly once. */
import { expect, it } from 'vitest';
import { getAvailableActions } from '../../src/domain/actions/actions.ts';
import type { ActionKind } from '../../src/domain/request/events.ts';
import { hasEnded, type MigrationRequest } from '../../src/domain/request/request.ts';
import { createEngineHarness, type EngineHarness, GRACE } from '../support/engine-harness.ts';

const [MOVE_OUT, TAKEOVER] = ['ocp.moveOut', 'sh.takeOver'];
const PAIR = ['orders:1003', 'orders:1002'];

async function submitApprovedMoveOut(harness: EngineHarness): Promise<string> {
  const id = await harness.submitMoveOut('payments');
  await harness.approve(id);
  return id;
}

/** Runs the request to its end, retrying as an operator would when an operation's outcome is unknown. */
async function runToCompletion(harness: EngineHarness, id: string): Promise<MigrationRequest> {
  const decisions: readonly ActionKind[] = ['retry', 'resend', 'retry-blocked'];
  for (let round = 0; round < 5; round += 1) {
    const request = await harness.run(id);
    if (hasEnded(request)) return request;
    const decision = decisions.find((kind) => getAvailableActions(request).includes(kind));
    if (request.spec.target !== undefined) await harness.provideSecrets(id);
    if (decision !== undefined) await harness.click(id, GRACE, decision);
  }
  return harness.loadRequest(id);
}

it.each<[string, (harness: EngineHarness) => Promise<string>, string[], string[]]>([
  ['a move-out', submitApprovedMoveOut, ['moved-out'], [MOVE_OUT]],
  [
    'a migration',
    (harness) => harness.submitApprovedMigration(['payments']),
    ['migrated'],
    [MOVE_OUT, TAKEOVER],
  ],
  [
    'a migration of a primary and its standby',
    (harness) => harness.submitApprovedMigration(PAIR),
    ['migrated'],
    [MOVE_OUT, MOVE_OUT, TAKEOVER, TAKEOVER],
  ],
])(
  'completes %s after a crash at any call',
  { timeout: 900_000 },
  async (_, submit, outcomes, operations) => {
    for (let call = 1, isOver = false; !isOver; call += 1) {
      const harness = await createEngineHarness();
      const id = await submit(harness);
      harness.faults.scheduleCrash(call, 'after');
      const request = await runToCompletion(harness, id);
      const crashPoint = `after call ${call}`;
      expect(
        request.migrations.map(({ outcome }) => outcome),
        crashPoint,
      ).toEqual(outcomes);
      expect(harness.listAcceptedOperations(), crashPoint).toEqual(operations);
      const succeededCalls = harness.faults.calls
        .filter((recorded) => recorded.succeeded === true)
        .map(({ name }) => name);
      expect(succeededCalls.indexOf('delivery.deliver'), crashPoint).toBeLessThan(
        succeededCalls.indexOf(MOVE_OUT),
      );
      isOver = harness.faults.isCrashPending();
      await harness.close();
    }
  },
);
