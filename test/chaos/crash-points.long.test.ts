/** A process that dies at any call goes on in the right place: each cluster leaves once and arrives once. */
import { expect, it } from 'vitest';
import { type ActionKind, getAvailableActions } from '../../src/domain/actions/available-actions.ts';
import { hasEnded, type MigrationRequest } from '../../src/domain/request/request.ts';
import { createEngineHarness, type EngineHarness, GRACE } from '../support/engine-harness.ts';

const [OUT, INTO] = ['ocp.moveOut', 'sh.takeOver'];
const PAIR = ['orders:1003', 'orders:1002'];

async function alone(world: EngineHarness): Promise<string> {
  const id = await world.submitMoveOut('payments');
  await world.approve(id);
  return id;
}

/** People press what the card offers where nobody can know whether an OCP took a call. */
async function runToItsEnd(world: EngineHarness, id: string): Promise<MigrationRequest> {
  const decisions: readonly ActionKind[] = ['retry', 'retry-blocked'];
  for (let round = 0; round < 5; round += 1) {
    const request = await world.run(id);
    if (hasEnded(request)) return request;
    const decision = decisions.find((kind) => getAvailableActions(request).includes(kind));
    if (request.spec.target !== undefined) await world.provideSecrets(id);
    if (decision !== undefined) await world.click(id, GRACE, decision);
  }
  return world.loadRequest(id);
}

it.each<[string, (world: EngineHarness) => Promise<string>, string[], string[]]>([
  ['one alone', alone, ['moved-out'], [OUT]],
  ['one into another OCP', (world) => world.submitApprovedMigration(['payments']), ['migrated'], [OUT, INTO]],
  ['a pair', (world) => world.submitApprovedMigration(PAIR), ['migrated'], [OUT, OUT, INTO, INTO]],
])('%s', { timeout: 900_000 }, async (_, ask, ends, taken) => {
  for (let call = 1, isOver = false; !isOver; call += 1) {
    const world = await createEngineHarness();
    const id = await ask(world);
    world.faults.scheduleCrash(call, 'after');
    const request = await runToItsEnd(world, id);
    const where = `after call ${call}`;
    expect(
      request.migrations.map(({ outcome }) => outcome),
      where,
    ).toEqual(ends);
    expect(world.listAcceptedOperations(), where).toEqual(taken);
    const done = world.faults.calls.filter((one) => one.succeeded === true).map(({ name }) => name);
    expect(done.indexOf('delivery.deliver'), where).toBeLessThan(done.indexOf(OUT));
    isOver = world.faults.isCrashPending();
    await world.close();
  }
});
