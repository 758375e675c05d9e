/** Someone takes a cluster over in another OCP while it is unmanaged. A bad read of that OCP must not hide this. */
import { afterEach, describe, expect, it } from 'vitest';
import type { ClusterSummary } from '../../src/request/cluster.ts';
import type { Ocp } from '../../src/run/ocp-port.ts';
import { silence, takeOverByHand } from '../support/between-ocps.ts';
import { lies, unanswered } from '../support/faults.ts';
import { createRunWorld, GRACE, type RunWorld, stand } from '../support/run-world.ts';

const empty = lies(() => []);

let world: RunWorld;
afterEach(() => world.close());

const countCalls = (name: string) => world.faults.calls.filter((call) => call.name === name).length;

/** Moves `payments` out, interrupts the migration at the `interrupted` call, and takes the cluster over in a console. */
async function takeOverInConsole(
  name: 'ocp' | 'bj',
  interrupted = 'sh.checkTakeOver',
  wrapOcp = (ocp: Ocp) => ocp,
): Promise<string> {
  world = await createRunWorld({ third: 'bj', wrapOcp });
  const id = await world.askInto(['payments']);
  world.before('ocp.moveOut', () => world.faults.next(interrupted, unanswered, 9_999));
  await world.run(id, ({ migrations }) => migrations[0]?.knownLocations['payments:1001'] === 'none');
  const owner = (name === 'bj' && world.other) || world.local;
  await takeOverByHand(owner);
  await expect.poll(() => world.listed(owner, 'payments:1001')).toBe('RUNNING');
  world.faults.clear();
  world.faults.calls.length = 0;
  return id;
}

describe.each(['bj', 'ocp'] as const)('when %s has taken the cluster over', (name) => {
  it.each([
    ['time out', unanswered],
    ['are missing', lies(() => undefined)],
  ])('no takeover is prepared while its details %s', async (_, fault) => {
    const id = await takeOverInConsole(name);
    world.faults.next(`${name}.readCluster`, fault, 9_999);
    expect([stand(await world.run(id)), countCalls('sh.checkTakeOver')]).toEqual(['unreachable', 0]);
  });

  it.each([
    ['times out', unanswered],
    ['is empty', empty],
  ])('no takeover is prepared if its list showed that once and then %s', async (_, fault) => {
    const id = await takeOverInConsole(name);
    await world.pass(id);
    world.faults.next(`${name}.listClusters`, fault, 9_999);
    expect([stand(await world.run(id)), countCalls('sh.checkTakeOver')]).toEqual(['unreachable', 0]);
  });

  it('no takeover is prepared if only its hosts show that', async () => {
    const id = await takeOverInConsole(name);
    world.faults.next(`${name}.listClusters`, empty, 9_999);
    await world.run(id);
    expect(countCalls('sh.checkTakeOver')).toBe(0);
  });
});

it('waits while a third OCP is still taking the cluster over', async () => {
  const id = await takeOverInConsole('bj');
  const asTakingOver = (all: ClusterSummary[]) => all.map((one) => ({ ...one, status: 'TAKINGOVER' }));
  world.says('bj.listClusters', asTakingOver, 9_999);
  expect([stand(await world.run(id)), countCalls('sh.checkTakeOver')]).toEqual(['unreachable', 0]);
});

it('lets an operator continue without an OCP that listed the cluster and then became unreachable', async () => {
  const id = await takeOverInConsole('bj');
  await world.pass(id);
  silence(world, 'bj');
  expect(stand(await world.run(id))).toBe('unreachable');
  await world.act(id, GRACE, 'retry');
  expect(stand(await world.run(id))).toBe('migrated');
});

it('deletes no hosts from a source that has taken the cluster back and returns an empty cluster list', async () => {
  const id = await takeOverInConsole('ocp', 'ocp.listHosts', (ocp) => ({
    ...ocp,
    hasMoveOutOptions: async () => false,
    moveOut: (cluster, order) => ocp.moveOut(cluster, { ...order, deleteHostIds: [] }),
  }));
  world.faults.next('ocp.listClusters', empty, 9_999);
  await world.run(id);
  expect([countCalls('ocp.deleteHosts'), countCalls('sh.checkTakeOver')]).toEqual([0, 0]);
});

it('does not start while a third OCP lists clusters but no hosts', async () => {
  world = await createRunWorld({ third: 'bj' });
  const id = await world.askInto(['payments']);
  const [guest] = await world.local.ocp.listClusters();
  world.says('bj.listClusters', () => [{ ...guest, ocp: 'bj', name: 'guest', addresses: [] }], 9_999);
  world.faults.next('bj.listHosts', empty, 9_999);
  expect([stand(await world.run(id)), world.taken()]).toEqual(['unreachable', []]);
});
