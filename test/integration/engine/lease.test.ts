import { expect, it, onTestFinished } from 'vitest';
import { guardWithLease, interceptOcpCalls } from '../../../src/app/ocp-factory.ts';
import { createEngineHarness, summarizeState } from '../../support/engine-harness.ts';

it('while another Moveout may be at work no OCP is asked anything; later the run goes on', async () => {
  let isOurs = true;
  const guarded = guardWithLease(
    () => isOurs,
    (_to, _what, call) => call(),
  );
  const world = await createEngineHarness({ wrapOcp: (ocp) => interceptOcpCalls(guarded, ocp) });
  onTestFinished(() => world.close());
  const id = await world.submitMoveOut('payments');
  await world.approve(id);
  isOurs = false;
  for (let pass = 0; pass < 20; pass += 1) {
    const due = await world.tick(id);
    world.advanceClock(Math.max(0, (due ?? world.now()).getTime() - world.now().getTime()));
  }
  expect(summarizeState(await world.loadRequest(id))).toBe('moves');
  expect(world.listAcceptedOperations()).toEqual([]);
  isOurs = true;
  expect(summarizeState(await world.run(id))).toBe('moved-out');
  expect(world.listAcceptedOperations()).toEqual(['ocp.moveOut']);
});
