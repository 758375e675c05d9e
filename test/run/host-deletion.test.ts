/** Requirement 5: the target takes a cluster over only after its online hosts were deleted from the source. */
import { afterEach, describe, expect, it } from 'vitest';
import type { MoveRequest } from '../../src/request/request.ts';
import { offers } from '../../src/request/which-buttons.ts';
import type { Ocp } from '../../src/run/ocp-port.ts';
import { warningsOf } from '../../src/run/warnings.ts';
import { exampleInventory } from '../../src/simulators/ocp/example-inventory.ts';
import type { LocalOcp } from '../../src/simulators/ocp/local-ocp.ts';
import type { HostRecord } from '../../src/simulators/ocp/records.ts';
import { moveOutByHand, refusedBySh, silence } from '../support/between-ocps.ts';
import { answerLost, type Fault, lies, neverSent, refusal, unanswered } from '../support/faults.ts';
import { createRunWorld, GRACE, type RunWorld, stand } from '../support/run-world.ts';

const HOSTS = ['payments-a1', 'payments-b1', 'payments-c1'];
const MINUTE_MS = 60_000;
const STALLED = 'hosts-not-deleted';

let world: RunWorld;
afterEach(() => world.close());

/** Before V4.3.5, a move-out deletes no hosts, so Moveout deletes them with a separate call. */
const asLegacyOcp = (ocp: Ocp): Ocp => ({
  ...ocp,
  hasMoveOutOptions: async () => false,
  moveOut: (id, order) => ocp.moveOut(id, { ...order, deleteHostIds: [] }),
});
/** Accepts the separate deletion, but never performs it. */
const asStuckOcp = (ocp: Ocp): Ocp => ({ ...asLegacyOcp(ocp), deleteHosts: async () => undefined });

const listSourceHosts = (prefix = 'payments-') =>
  world.local.state().hosts.flatMap(({ name }) => (name.startsWith(prefix) ? [name] : []));
const getKeptHosts = ({ migrations }: MoveRequest) => migrations[0]?.history.remainingHosts;
const countCalls = (name: string) => world.faults.calls.filter((call) => call.name === name).length;

function updateHost(ocp: LocalOcp, name: string, change: (host: HostRecord) => Partial<HostRecord>) {
  return ocp.change((state) => ({
    ...state,
    hosts: state.hosts.map((host) => (host.name === name ? { ...host, ...change(host) } : host)),
  }));
}
const setStatus = (name: string, status: string) => updateHost(world.local, name, () => ({ status }));
const addCluster = (ocp: LocalOcp, name: string) =>
  updateHost(ocp, name, ({ services }) => ({
    services: [...services, { type: 'OB_CLUSTER', name: 'guest:77' }],
  }));
const deleteInConsole = () =>
  world.local.change((state) => ({
    ...state,
    hosts: state.hosts.filter(({ name }) => !HOSTS.includes(name)),
  }));

function getThirdOcp(): LocalOcp {
  if (world.other === undefined) throw new Error('This test has no third OCP.');
  return world.other;
}

/** Reconciles for this long on the test clock, or until the request ends. */
function runFor(id: string, minutes: number): Promise<MoveRequest> {
  const endMs = world.now().getTime() + minutes * MINUTE_MS;
  return world.run(id, () => world.now().getTime() >= endMs);
}

/** Starts the migration of `payments`, and applies `fault` to the source's host list from the move-out on. */
async function migrateWithHostList(fault: Fault): Promise<string> {
  const id = await world.askInto(['payments']);
  world.before('ocp.moveOut', () => world.faults.next('ocp.listHosts', fault, 9_999));
  return id;
}

describe('an OCP outside the request', () => {
  it.each(['listClusters', 'listHosts'])(
    'delays the start, and is named, while its %s fails',
    async (call) => {
      world = await createRunWorld({ third: 'bj' });
      const id = await world.askInto(['payments']);
      world.faults.next(`bj.${call}`, unanswered, 9_999);
      const waiting = await world.run(id);
      expect([stand(waiting), world.taken()]).toEqual(['unreachable', []]);
      expect(waiting.migrations[0]?.history.stall?.failure?.message).toMatch(/OCP bj.*OCP_NAMES/);

      world.faults.clear();
      expect(stand(await runFor(id, 30))).toBe('migrated');
      expect(listSourceHosts()).toEqual([]);
    },
  );

  it('makes a move-out without a target retain the hosts, and is recorded as the reason', async () => {
    world = await createRunWorld({ third: 'bj', wrapOcp: asLegacyOcp });
    const id = await world.ask('payments');
    silence(world, 'bj');
    await world.approve(id);
    expect(stand(await world.run(id))).toBe('moved-out');
    expect(listSourceHosts()).toEqual(HOSTS);
    const stored = await world.world().store.read(id);
    expect(stored?.events.find(({ type }) => type === 'hosts-retained')).toMatchObject({
      hosts: HOSTS,
      reason: { code: 'unknown', unreadableOcps: ['bj'] },
    });
  });

  it('delays nothing once the standby has moved out', async () => {
    world = await createRunWorld({ third: 'bj', wrapOcp: asLegacyOcp });
    const id = await world.askInto(['orders:1003', 'orders:1002']);
    world.before('ocp.moveOut', () => silence(world, 'bj'));
    expect(stand(await world.run(id))).toBe('migrated');
    expect(listSourceHosts('orders-')).toEqual([]);
  });

  it('keeps its host retained when it becomes unreachable after the move-out, also across a restart', async () => {
    world = await createRunWorld({ third: 'bj', wrapOcp: asLegacyOcp });
    const id = await world.askInto(['payments']);
    await addCluster(getThirdOcp(), 'payments-c1');
    world.before('ocp.moveOut', () => silence(world, 'bj'));
    await world.run(id, ({ migrations }) => migrations[0]?.operation.kind === 'task');
    await world.restart();
    expect(stand(await world.run(id))).toBe('migrated');
    expect(listSourceHosts()).toEqual(['payments-c1']);
  });
});

describe("the source's host list after the move-out", () => {
  const unreadable = [
    ['times out', unanswered],
    ['is rejected', refusal('You may not read hosts.')],
    ['is empty', lies(() => [])],
  ] as const;

  it.each(unreadable)('stalls the migration after ten minutes if it %s', async (_, fault) => {
    world = await createRunWorld({ wrapOcp: asLegacyOcp });
    const id = await migrateWithHostList(fault);
    const waiting = await runFor(id, 9);
    expect([stand(waiting), warningsOf(world.world(), waiting)]).toMatchObject([
      'moves',
      [{ kind: 'unmanaged' }],
    ]);
    const stalled = await runFor(id, 60);
    expect([stand(stalled), stalled.migrations[0]?.history.stall?.hosts]).toEqual([STALLED, HOSTS]);
    expect([world.taken(), countCalls('ocp.deleteHosts')]).toEqual([['ocp.moveOut'], 0]);

    world.faults.clear();
    expect(stand(await runFor(id, 10))).toBe('migrated');
    expect(listSourceHosts()).toEqual([]);
  });

  it.each(unreadable)('leaves a stalled migration stalled if it %s', async (_, fault) => {
    world = await createRunWorld({ wrapOcp: asStuckOcp });
    const id = await world.askInto(['payments']);
    expect(stand(await world.run(id))).toBe(STALLED);
    world.faults.next('ocp.listHosts', fault, 3);
    expect(stand(await runFor(id, 20))).toBe(STALLED);
    expect(world.taken()).toEqual(['ocp.moveOut']);
  });

  it('is read again before a takeover is retried, and a host that has reappeared stalls the migration', async () => {
    world = await createRunWorld();
    const { hosts } = world.local.state();
    const id = await refusedBySh(world);
    const readded = hosts
      .filter(({ name }) => name === 'payments-c1')
      .map((host) => ({ ...host, services: [] }));
    await world.local.change((state) => ({ ...state, hosts: [...state.hosts, ...readded] }));
    await world.act(id, GRACE, 'retry');
    await runFor(id, 1);
    world.faults.next('ocp.listHosts', unanswered, 3);
    expect([stand(await world.run(id)), world.taken()]).toEqual([STALLED, ['ocp.moveOut']]);
  });

  it('may be empty if the cluster had the last hosts', async () => {
    const example = exampleInventory();
    const clusters = example.clusters.filter(({ name }) => name === 'payments');
    const hosts = example.hosts.filter(({ name }) => HOSTS.includes(name));
    world = await createRunWorld({ inventory: { ...example, clusters, hosts } });
    const id = await world.askInto(['payments']);
    expect(stand(await world.run(id))).toBe('migrated');
  });

  it('does not keep a move-out without a target from ending', async () => {
    world = await createRunWorld({ wrapOcp: asLegacyOcp });
    const id = await world.ask('payments');
    world.before('ocp.moveOut', () => world.faults.next('ocp.listHosts', unanswered, 9_999));
    await world.approve(id);
    const ended = await world.run(id);
    expect([stand(ended), getKeptHosts(ended)]).toEqual(['moved-out', HOSTS]);
  });
});

describe('a host that is offline in the form', () => {
  async function requestWithOfflineHost(): Promise<string> {
    await setStatus('payments-c1', 'OFFLINE');
    return world.askInto(['payments']);
  }

  it.each([
    ['before the start', 'delivery.deliver'],
    ['during the move-out', 'ocp.moveOut'],
  ])('is deleted before the takeover if it is back online %s', async (_, call) => {
    world = await createRunWorld();
    const id = await requestWithOfflineHost();
    world.before(call, () => setStatus('payments-c1', 'ONLINE'));
    let hostsAtTakeover: readonly string[] | undefined;
    world.before('sh.takeOver', () => (hostsAtTakeover = listSourceHosts()));
    const ended = await world.run(id);
    expect([stand(ended), hostsAtTakeover, getKeptHosts(ended)]).toEqual(['migrated', [], []]);
  });

  it('is deleted if it is back online before a rejected takeover is retried', async () => {
    world = await createRunWorld();
    await setStatus('payments-c1', 'OFFLINE');
    const id = await refusedBySh(world);
    await setStatus('payments-c1', 'ONLINE');
    await world.act(id, GRACE, 'retry');
    const ended = await world.run(id);
    expect([stand(ended), listSourceHosts(), getKeptHosts(ended)]).toEqual(['migrated', [], []]);
  });

  it('stays in the source, without a wait, if it is still offline', async () => {
    world = await createRunWorld({ wrapOcp: asLegacyOcp });
    const ended = await runFor(await requestWithOfflineHost(), 5);
    expect([stand(ended), getKeptHosts(ended)]).toEqual(['migrated', ['payments-c1']]);
    expect(listSourceHosts()).toEqual(['payments-c1']);
  });
});

describe('a host that gains a second cluster', () => {
  it('is retained when a rejected move-out is retried automatically', async () => {
    world = await createRunWorld({ wrapOcp: asLegacyOcp });
    const id = await world.askInto(['payments']);
    world.faults.next('ocp.moveOut', refusal('A backup is running.'));
    expect(stand(await world.run(id))).toBe('rejected');
    await addCluster(world.local, 'payments-c1');
    const ended = await runFor(id, 30);
    expect([stand(ended), getKeptHosts(ended)]).toEqual(['migrated', ['payments-c1']]);
    expect([listSourceHosts(), countCalls('ocp.deleteHosts')]).toEqual([['payments-c1'], 1]);
  });

  it.each([
    ['the source', () => world.local],
    ['the target', () => world.sh],
    ['a third OCP', getThirdOcp],
  ])('in %s during the move-out is left out of the separate deletion', async (_, getOcp) => {
    world = await createRunWorld({ third: 'bj', wrapOcp: asLegacyOcp });
    const id = await world.askInto(['payments']);
    world.before('ocp.moveOut', () => addCluster(getOcp(), 'payments-c1'));
    const ended = await world.run(id);
    expect([stand(ended), getKeptHosts(ended)]).toEqual(['migrated', ['payments-c1']]);
    expect(listSourceHosts()).toEqual(['payments-c1']);
  });

  it('is told apart from other hosts with the same name', async () => {
    const example = exampleInventory();
    const hosts = example.hosts.map((host) => ({ ...host, name: host.name.replace(/^payments.*/, 'db') }));
    world = await createRunWorld({ wrapOcp: asLegacyOcp, inventory: { ...example, hosts } });
    const id = await world.askInto(['payments']);
    const services = [{ type: 'OMS', name: 'oms' }];
    await updateHost(world.local, 'db', (host) => (host.innerIpAddress === '10.20.1.13' ? { services } : {}));
    const ended = await world.run(id);
    expect([stand(ended), getKeptHosts(ended)]).toEqual(['migrated', ['db 10.20.1.13']]);
    expect(listSourceHosts('db')).toHaveLength(1);
  });
});

describe('the separate deletion', () => {
  it('is requested once, also across a restart, and the migration resumes when the hosts are gone', async () => {
    world = await createRunWorld({ wrapOcp: asStuckOcp });
    const id = await world.askInto(['payments']);
    await runFor(id, 5);
    await world.restart();
    expect([stand(await world.run(id)), countCalls('ocp.deleteHosts')]).toEqual([STALLED, 1]);
    await deleteInConsole();
    expect(stand(await runFor(id, 10))).toBe('migrated');
  });

  it.each([
    ['is repeated if it was never sent', neverSent, 2],
    ['is not repeated if its response was lost', answerLost, 1],
  ])('%s', async (_, fault, calls) => {
    world = await createRunWorld({ wrapOcp: asLegacyOcp });
    const id = await world.askInto(['payments']);
    world.faults.next('ocp.deleteHosts', fault);
    expect([stand(await world.run(id)), countCalls('ocp.deleteHosts')]).toEqual(['migrated', calls]);
  });

  it("stalls the migration immediately, with OCP's reason, if it is rejected", async () => {
    world = await createRunWorld({ wrapOcp: asLegacyOcp });
    const id = await world.askInto(['payments']);
    world.faults.next('ocp.deleteHosts', refusal('It is in use.'));
    const stalled = await runFor(id, 3);
    expect([stand(stalled), stalled.migrations[0]?.history.stall?.failure?.message]).toEqual([
      STALLED,
      'It is in use.',
    ]);
  });

  it('is not needed when the move-out has deleted the hosts', async () => {
    world = await createRunWorld();
    const id = await world.askInto(['payments']);
    expect([stand(await world.run(id)), countCalls('ocp.deleteHosts')]).toEqual(['migrated', 0]);
  });

  it('precedes the takeover of a cluster that was moved out in the console', async () => {
    world = await createRunWorld();
    const id = await world.askInto(['payments']);
    await moveOutByHand(world.local, 'payments:1001');
    expect(stand(await world.run(id))).toBe('moved-externally');
    expect(listSourceHosts()).toEqual(HOSTS);
    await world.act(id, GRACE, 'retry');
    expect([stand(await world.run(id)), listSourceHosts()]).toEqual(['migrated', []]);
  });
});

describe('Take Over Anyway', () => {
  it.each([
    ['responds', () => undefined],
    ['is unreachable', () => silence(world, 'ocp')],
  ])('overrides the wait while the source %s', async (_, prepare) => {
    world = await createRunWorld({ wrapOcp: asStuckOcp });
    const id = await world.askInto(['payments']);
    expect(offers(await world.run(id))).toEqual(['retry', 'roll-back', 'hand-off']);
    prepare();
    expect(stand(await runFor(id, 10))).toBe(STALLED);
    await world.act(id, GRACE, 'retry');
    const ended = await world.run(id);
    expect([stand(ended), getKeptHosts(ended)]).toEqual(['migrated', HOSTS]);
  });

  it("covers only the standby's hosts while its primary has not moved out", async () => {
    world = await createRunWorld({ wrapOcp: asStuckOcp });
    const id = await world.askInto(['orders:1003', 'orders:1002']);
    expect([stand(await world.run(id)), world.taken()]).toEqual([STALLED, ['ocp.moveOut']]);
    await world.act(id, GRACE, 'retry');
    expect([stand(await world.run(id)), world.taken()]).toEqual([STALLED, ['ocp.moveOut', 'ocp.moveOut']]);
  });

  it('is not the only way out: the cluster can return to the source', async () => {
    world = await createRunWorld({ wrapOcp: asStuckOcp });
    const id = await world.askInto(['payments']);
    await world.run(id);
    await world.act(id, GRACE, 'roll-back');
    const ended = await world.run(id);
    expect([stand(ended), getKeptHosts(ended)]).toEqual(['rolled-back', []]);
  });
});
