/** A process that dies at any call goes on in the right place: each cluster leaves once and arrives once. */
import { expect, it } from 'vitest';
import { hasEnded, type MoveRequest } from '../../src/request/request.ts';
import { type ActionKind, offers } from '../../src/request/which-buttons.ts';
import { createRunWorld, GRACE, type RunWorld } from '../support/run-world.ts';

const [OUT, INTO] = ['ocp.moveOut', 'sh.takeOver'];
const PAIR = ['orders:1003', 'orders:1002'];

async function alone(world: RunWorld): Promise<string> {
  const id = await world.ask('payments');
  await world.approve(id);
  return id;
}

/** People press what the card offers where nobody can know whether an OCP took a call. */
async function runToItsEnd(world: RunWorld, id: string): Promise<MoveRequest> {
  const decisions: readonly ActionKind[] = ['retry', 'retry-blocked'];
  for (let round = 0; round < 5; round += 1) {
    const request = await world.run(id);
    if (hasEnded(request)) return request;
    const decision = decisions.find((kind) => offers(request).includes(kind));
    if (request.spec.target !== undefined) await world.answer(id);
    if (decision !== undefined) await world.act(id, GRACE, decision);
  }
  return world.read(id);
}

it.each<[string, (world: RunWorld) => Promise<string>, string[], string[]]>([
  ['one alone', alone, ['moved-out'], [OUT]],
  ['one into another OCP', (world) => world.askInto(['payments']), ['migrated'], [OUT, INTO]],
  ['a pair', (world) => world.askInto(PAIR), ['migrated'], [OUT, OUT, INTO, INTO]],
])('%s', { timeout: 900_000 }, async (_, ask, ends, taken) => {
  for (let call = 1, isOver = false; !isOver; call += 1) {
    const world = await createRunWorld();
    const id = await ask(world);
    world.faults.crashAt(call, 'after');
    const request = await runToItsEnd(world, id);
    const where = `after call ${call}`;
    expect(
      request.migrations.map(({ outcome }) => outcome),
      where,
    ).toEqual(ends);
    expect(world.taken(), where).toEqual(taken);
    const done = world.faults.calls.filter((one) => one.done === true).map(({ name }) => name);
    expect(done.indexOf('delivery.deliver'), where).toBeLessThan(done.indexOf(OUT));
    isOver = world.faults.isCrashDue();
    await world.close();
  }
});
