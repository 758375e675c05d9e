import { expect, it, onTestFinished } from 'vitest';
import { interceptOcpCalls } from '../../../src/app/ocp-factory.ts';
import { guardWithLease } from '../../../src/storage/lease.ts';
import { createEngineHarness, summarizeState } from '../../support/engine-harness.ts';

it('sends no operation to an OCP without the leader lease, and continues once it holds the lease again', async () => {
  let holdsLease = true;
  const leaseGuard = guardWithLease(
    () => holdsLease,
    (_ocpName, _method, call) => call(),
  );
  const harness = await createEngineHarness({ wrapOcp: (ocp) => interceptOcpCalls(leaseGuard, ocp) });
  onTestFinished(() => harness.close());
  const id = await harness.submitMoveOut('payments');
  await harness.approve(id);
  holdsLease = false;
  for (let tick = 0; tick < 20; tick += 1) {
    const nextTickAt = await harness.tick(id);
    harness.advanceClock(Math.max(0, (nextTickAt ?? harness.now()).getTime() - harness.now().getTime()));
  }
  expect(summarizeState(await harness.loadRequest(id))).toBe('running');
  expect(harness.listAcceptedOperations()).toEqual([]);
  holdsLease = true;
  expect(summarizeState(await harness.run(id))).toBe('moved-out');
  expect(harness.listAcceptedOperations()).toEqual(['ocp.moveOut']);
});
