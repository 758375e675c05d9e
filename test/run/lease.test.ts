import { expect, it, onTestFinished } from 'vitest';
import { ocpThrough, onlyWithLease } from '../../src/start/open-ocps.ts';
import { createRunWorld, stand } from '../support/run-world.ts';

it('while another Moveout may be at work no OCP is asked anything; later the run goes on', async () => {
  let isOurs = true;
  const guarded = onlyWithLease(
    () => isOurs,
    (_to, _what, call) => call(),
  );
  const world = await createRunWorld({ wrapOcp: (ocp) => ocpThrough(guarded, ocp) });
  onTestFinished(() => world.close());
  const id = await world.ask('payments');
  await world.approve(id);
  isOurs = false;
  for (let pass = 0; pass < 20; pass += 1) {
    const due = await world.pass(id);
    world.wait(Math.max(0, (due ?? world.now()).getTime() - world.now().getTime()));
  }
  expect(stand(await world.read(id))).toBe('moves');
  expect(world.taken()).toEqual([]);
  isOurs = true;
  expect(stand(await world.run(id))).toBe('moved-out');
  expect(world.taken()).toEqual(['ocp.moveOut']);
});
