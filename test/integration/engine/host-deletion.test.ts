/** Requirement 5: the target takes a cluster over only after its online hosts were deleted from the source. */
import { afterEach, describe, expect, it } from 'vitest';
import { getAvailableActions } from '../../../src/domain/actions/available-actions.ts';
import type { MigrationRequest } from '../../../src/domain/request/request.ts';
import { deriveWarnings } from '../../../src/engine/migration/warnings.ts';
import type { OcpClient } from '../../../src/ports/ocp-client.ts';
import type { OcpSimulator } from '../../../src/simulators/ocp/simulator.ts';
import { createExampleInventory } from '../../../src/simulators/ocp/state/example-inventory.ts';
import type { SimulatedHost } from '../../../src/simulators/ocp/state/schemas.ts';
import {
  createEngineHarness,
  type EngineHarness,
  GRACE,
  summarizeState,
} from '../../support/engine-harness.ts';
import {
  alterResponse,
  type InjectedFault,
  NO_RESPONSE,
  NOT_SENT,
  RESPONSE_LOST,
  rejectWith,
} from '../../support/fault-injector.ts';
import { makeUnreachable, moveOutManually, stallOnRejectedTakeover } from '../../support/scenarios.ts';

const HOSTS = ['payments-a1', 'payments-b1', 'payments-c1'];
const MINUTE_MS = 60_000;
const STALLED = 'hosts-not-deleted';

let world: EngineHarness;
afterEach(() => world.close());

/** Before V4.3.5, a move-out deletes no hosts, so Moveout deletes them with a separate call. */
const asLegacyOcp = (ocp: OcpClient): OcpClient => ({
  ...ocp,
  hasMoveOutOptions: async () => false,
  moveOut: (id, order) => ocp.moveOut(id, { ...order, deleteHostIds: [] }),
});
/** Accepts the separate deletion, but never performs it. */
const asStuckOcp = (ocp: OcpClient): OcpClient => ({
  ...asLegacyOcp(ocp),
  deleteHosts: async () => undefined,
});

const listSourceHosts = (prefix = 'payments-') =>
  world.hz.state().hosts.flatMap(({ name }) => (name.startsWith(prefix) ? [name] : []));
const getKeptHosts = ({ migrations }: MigrationRequest) => migrations[0]?.history.remainingHosts;
const countCalls = (name: string) => world.faults.calls.filter((call) => call.name === name).length;

function updateHost(
  ocp: OcpSimulator,
  name: string,
  change: (host: SimulatedHost) => Partial<SimulatedHost>,
) {
  return ocp.updateState((state) => ({
    ...state,
    hosts: state.hosts.map((host) => (host.name === name ? { ...host, ...change(host) } : host)),
  }));
}
const setStatus = (name: string, status: string) => updateHost(world.hz, name, () => ({ status }));
const addCluster = (ocp: OcpSimulator, name: string) =>
  updateHost(ocp, name, ({ services }) => ({
    services: [...services, { type: 'OB_CLUSTER', name: 'guest:77' }],
  }));
const deleteInConsole = () =>
  world.hz.updateState((state) => ({
    ...state,
    hosts: state.hosts.filter(({ name }) => !HOSTS.includes(name)),
  }));

function getThirdOcp(): OcpSimulator {
  if (world.thirdOcp === undefined) throw new Error('This test has no third OCP.');
  return world.thirdOcp;
}

/** Reconciles for this long on the test clock, or until the request ends. */
function runFor(id: string, minutes: number): Promise<MigrationRequest> {
  const endMs = world.now().getTime() + minutes * MINUTE_MS;
  return world.run(id, () => world.now().getTime() >= endMs);
}

/** Starts the migration of `payments`, and applies `fault` to the source's host list from the move-out on. */
async function migrateWithHostList(fault: InjectedFault): Promise<string> {
  const id = await world.submitApprovedMigration(['payments']);
  world.beforeNextCall('ocp.moveOut', () => world.faults.inject('ocp.listHosts', fault, 9_999));
  return id;
}

describe('an OCP outside the request', () => {
  it.each(['listClusters', 'listHosts'])(
    'delays the start, and is named, while its %s fails',
    async (call) => {
      world = await createEngineHarness({ thirdOcpName: 'bj' });
      const id = await world.submitApprovedMigration(['payments']);
      world.faults.inject(`bj.${call}`, NO_RESPONSE, 9_999);
      const waiting = await world.run(id);
      expect([summarizeState(waiting), world.listAcceptedOperations()]).toEqual(['unreachable', []]);
      expect(waiting.migrations[0]?.history.stall?.failure?.message).toMatch(/OCP bj.*OCP_NAMES/);

      world.faults.clear();
      expect(summarizeState(await runFor(id, 30))).toBe('migrated');
      expect(listSourceHosts()).toEqual([]);
    },
  );

  it('makes a move-out without a target retain the hosts, and is recorded as the reason', async () => {
    world = await createEngineHarness({ thirdOcpName: 'bj', wrapOcp: asLegacyOcp });
    const id = await world.submitMoveOut('payments');
    makeUnreachable(world, 'bj');
    await world.approve(id);
    expect(summarizeState(await world.run(id))).toBe('moved-out');
    expect(listSourceHosts()).toEqual(HOSTS);
    const stored = await world.engine().requestStore.read(id);
    expect(stored?.events.find(({ type }) => type === 'hosts-retained')).toMatchObject({
      hosts: HOSTS,
      reason: { code: 'unknown', unreadableOcps: ['bj'] },
    });
  });

  it('delays nothing once the standby has moved out', async () => {
    world = await createEngineHarness({ thirdOcpName: 'bj', wrapOcp: asLegacyOcp });
    const id = await world.submitApprovedMigration(['orders:1003', 'orders:1002']);
    world.beforeNextCall('ocp.moveOut', () => makeUnreachable(world, 'bj'));
    expect(summarizeState(await world.run(id))).toBe('migrated');
    expect(listSourceHosts('orders-')).toEqual([]);
  });

  it('keeps its host retained when it becomes unreachable after the move-out, also across a restart', async () => {
    world = await createEngineHarness({ thirdOcpName: 'bj', wrapOcp: asLegacyOcp });
    const id = await world.submitApprovedMigration(['payments']);
    await addCluster(getThirdOcp(), 'payments-c1');
    world.beforeNextCall('ocp.moveOut', () => makeUnreachable(world, 'bj'));
    await world.run(id, ({ migrations }) => migrations[0]?.operation.kind === 'task');
    await world.restart();
    expect(summarizeState(await world.run(id))).toBe('migrated');
    expect(listSourceHosts()).toEqual(['payments-c1']);
  });
});

describe("the source's host list after the move-out", () => {
  const unreadable = [
    ['times out', NO_RESPONSE],
    ['is rejected', rejectWith('You may not read hosts.')],
    ['is empty', alterResponse(() => [])],
  ] as const;

  it.each(unreadable)('stalls the migration after ten minutes if it %s', async (_, fault) => {
    world = await createEngineHarness({ wrapOcp: asLegacyOcp });
    const id = await migrateWithHostList(fault);
    const waiting = await runFor(id, 9);
    expect([summarizeState(waiting), deriveWarnings(world.engine(), waiting)]).toMatchObject([
      'moves',
      [{ kind: 'unmanaged' }],
    ]);
    const stalled = await runFor(id, 60);
    expect([summarizeState(stalled), stalled.migrations[0]?.history.stall?.hosts]).toEqual([STALLED, HOSTS]);
    expect([world.listAcceptedOperations(), countCalls('ocp.deleteHosts')]).toEqual([['ocp.moveOut'], 0]);

    world.faults.clear();
    expect(summarizeState(await runFor(id, 10))).toBe('migrated');
    expect(listSourceHosts()).toEqual([]);
  });

  it.each(unreadable)('leaves a stalled migration stalled if it %s', async (_, fault) => {
    world = await createEngineHarness({ wrapOcp: asStuckOcp });
    const id = await world.submitApprovedMigration(['payments']);
    expect(summarizeState(await world.run(id))).toBe(STALLED);
    world.faults.inject('ocp.listHosts', fault, 3);
    expect(summarizeState(await runFor(id, 20))).toBe(STALLED);
    expect(world.listAcceptedOperations()).toEqual(['ocp.moveOut']);
  });

  it('is read again before a takeover is retried, and a host that has reappeared stalls the migration', async () => {
    world = await createEngineHarness();
    const { hosts } = world.hz.state();
    const id = await stallOnRejectedTakeover(world);
    const readded = hosts
      .filter(({ name }) => name === 'payments-c1')
      .map((host) => ({ ...host, services: [] }));
    await world.hz.updateState((state) => ({ ...state, hosts: [...state.hosts, ...readded] }));
    await world.click(id, GRACE, 'retry');
    await runFor(id, 1);
    world.faults.inject('ocp.listHosts', NO_RESPONSE, 3);
    expect([summarizeState(await world.run(id)), world.listAcceptedOperations()]).toEqual([
      STALLED,
      ['ocp.moveOut'],
    ]);
  });

  it('may be empty if the cluster had the last hosts', async () => {
    const example = createExampleInventory();
    const clusters = example.clusters.filter(({ name }) => name === 'payments');
    const hosts = example.hosts.filter(({ name }) => HOSTS.includes(name));
    world = await createEngineHarness({ inventory: { ...example, clusters, hosts } });
    const id = await world.submitApprovedMigration(['payments']);
    expect(summarizeState(await world.run(id))).toBe('migrated');
  });

  it('does not keep a move-out without a target from ending', async () => {
    world = await createEngineHarness({ wrapOcp: asLegacyOcp });
    const id = await world.submitMoveOut('payments');
    world.beforeNextCall('ocp.moveOut', () => world.faults.inject('ocp.listHosts', NO_RESPONSE, 9_999));
    await world.approve(id);
    const ended = await world.run(id);
    expect([summarizeState(ended), getKeptHosts(ended)]).toEqual(['moved-out', HOSTS]);
  });
});

describe('a host that is offline in the form', () => {
  async function requestWithOfflineHost(): Promise<string> {
    await setStatus('payments-c1', 'OFFLINE');
    return world.submitApprovedMigration(['payments']);
  }

  it.each([
    ['before the start', 'delivery.deliver'],
    ['during the move-out', 'ocp.moveOut'],
  ])('is deleted before the takeover if it is back online %s', async (_, call) => {
    world = await createEngineHarness();
    const id = await requestWithOfflineHost();
    world.beforeNextCall(call, () => setStatus('payments-c1', 'ONLINE'));
    let hostsAtTakeover: readonly string[] | undefined;
    world.beforeNextCall('sh.takeOver', () => (hostsAtTakeover = listSourceHosts()));
    const ended = await world.run(id);
    expect([summarizeState(ended), hostsAtTakeover, getKeptHosts(ended)]).toEqual(['migrated', [], []]);
  });

  it('is deleted if it is back online before a rejected takeover is retried', async () => {
    world = await createEngineHarness();
    await setStatus('payments-c1', 'OFFLINE');
    const id = await stallOnRejectedTakeover(world);
    await setStatus('payments-c1', 'ONLINE');
    await world.click(id, GRACE, 'retry');
    const ended = await world.run(id);
    expect([summarizeState(ended), listSourceHosts(), getKeptHosts(ended)]).toEqual(['migrated', [], []]);
  });

  it('stays in the source, without a wait, if it is still offline', async () => {
    world = await createEngineHarness({ wrapOcp: asLegacyOcp });
    const ended = await runFor(await requestWithOfflineHost(), 5);
    expect([summarizeState(ended), getKeptHosts(ended)]).toEqual(['migrated', ['payments-c1']]);
    expect(listSourceHosts()).toEqual(['payments-c1']);
  });
});

describe('a host that gains a second cluster', () => {
  it('is retained when a rejected move-out is retried automatically', async () => {
    world = await createEngineHarness({ wrapOcp: asLegacyOcp });
    const id = await world.submitApprovedMigration(['payments']);
    world.faults.inject('ocp.moveOut', rejectWith('A backup is running.'));
    expect(summarizeState(await world.run(id))).toBe('rejected');
    await addCluster(world.hz, 'payments-c1');
    const ended = await runFor(id, 30);
    expect([summarizeState(ended), getKeptHosts(ended)]).toEqual(['migrated', ['payments-c1']]);
    expect([listSourceHosts(), countCalls('ocp.deleteHosts')]).toEqual([['payments-c1'], 1]);
  });

  it.each([
    ['the source', () => world.hz],
    ['the target', () => world.sh],
    ['a third OCP', getThirdOcp],
  ])('in %s during the move-out is left out of the separate deletion', async (_, getOcp) => {
    world = await createEngineHarness({ thirdOcpName: 'bj', wrapOcp: asLegacyOcp });
    const id = await world.submitApprovedMigration(['payments']);
    world.beforeNextCall('ocp.moveOut', () => addCluster(getOcp(), 'payments-c1'));
    const ended = await world.run(id);
    expect([summarizeState(ended), getKeptHosts(ended)]).toEqual(['migrated', ['payments-c1']]);
    expect(listSourceHosts()).toEqual(['payments-c1']);
  });

  it('is told apart from other hosts with the same name', async () => {
    const example = createExampleInventory();
    const hosts = example.hosts.map((host) => ({ ...host, name: host.name.replace(/^payments.*/, 'db') }));
    world = await createEngineHarness({ wrapOcp: asLegacyOcp, inventory: { ...example, hosts } });
    const id = await world.submitApprovedMigration(['payments']);
    const services = [{ type: 'OMS', name: 'oms' }];
    await updateHost(world.hz, 'db', (host) => (host.innerIpAddress === '10.20.1.13' ? { services } : {}));
    const ended = await world.run(id);
    expect([summarizeState(ended), getKeptHosts(ended)]).toEqual(['migrated', ['db 10.20.1.13']]);
    expect(listSourceHosts('db')).toHaveLength(1);
  });
});

describe('the separate deletion', () => {
  it('is requested once, also across a restart, and the migration resumes when the hosts are gone', async () => {
    world = await createEngineHarness({ wrapOcp: asStuckOcp });
    const id = await world.submitApprovedMigration(['payments']);
    await runFor(id, 5);
    await world.restart();
    expect([summarizeState(await world.run(id)), countCalls('ocp.deleteHosts')]).toEqual([STALLED, 1]);
    await deleteInConsole();
    expect(summarizeState(await runFor(id, 10))).toBe('migrated');
  });

  it.each([
    ['is repeated if it was never sent', NOT_SENT, 2],
    ['is not repeated if its response was lost', RESPONSE_LOST, 1],
  ])('%s', async (_, fault, calls) => {
    world = await createEngineHarness({ wrapOcp: asLegacyOcp });
    const id = await world.submitApprovedMigration(['payments']);
    world.faults.inject('ocp.deleteHosts', fault);
    expect([summarizeState(await world.run(id)), countCalls('ocp.deleteHosts')]).toEqual(['migrated', calls]);
  });

  it("stalls the migration immediately, with OCP's reason, if it is rejected", async () => {
    world = await createEngineHarness({ wrapOcp: asLegacyOcp });
    const id = await world.submitApprovedMigration(['payments']);
    world.faults.inject('ocp.deleteHosts', rejectWith('It is in use.'));
    const stalled = await runFor(id, 3);
    expect([summarizeState(stalled), stalled.migrations[0]?.history.stall?.failure?.message]).toEqual([
      STALLED,
      'It is in use.',
    ]);
  });

  it('is not needed when the move-out has deleted the hosts', async () => {
    world = await createEngineHarness();
    const id = await world.submitApprovedMigration(['payments']);
    expect([summarizeState(await world.run(id)), countCalls('ocp.deleteHosts')]).toEqual(['migrated', 0]);
  });

  it('precedes the takeover of a cluster that was moved out in the console', async () => {
    world = await createEngineHarness();
    const id = await world.submitApprovedMigration(['payments']);
    await moveOutManually(world.hz, 'payments:1001');
    expect(summarizeState(await world.run(id))).toBe('moved-externally');
    expect(listSourceHosts()).toEqual(HOSTS);
    await world.click(id, GRACE, 'retry');
    expect([summarizeState(await world.run(id)), listSourceHosts()]).toEqual(['migrated', []]);
  });
});

describe('Take Over Anyway', () => {
  it.each([
    ['responds', () => undefined],
    ['is unreachable', () => makeUnreachable(world, 'ocp')],
  ])('overrides the wait while the source %s', async (_, prepare) => {
    world = await createEngineHarness({ wrapOcp: asStuckOcp });
    const id = await world.submitApprovedMigration(['payments']);
    expect(getAvailableActions(await world.run(id))).toEqual(['retry', 'roll-back', 'hand-off']);
    prepare();
    expect(summarizeState(await runFor(id, 10))).toBe(STALLED);
    await world.click(id, GRACE, 'retry');
    const ended = await world.run(id);
    expect([summarizeState(ended), getKeptHosts(ended)]).toEqual(['migrated', HOSTS]);
  });

  it("covers only the standby's hosts while its primary has not moved out", async () => {
    world = await createEngineHarness({ wrapOcp: asStuckOcp });
    const id = await world.submitApprovedMigration(['orders:1003', 'orders:1002']);
    expect([summarizeState(await world.run(id)), world.listAcceptedOperations()]).toEqual([
      STALLED,
      ['ocp.moveOut'],
    ]);
    await world.click(id, GRACE, 'retry');
    expect([summarizeState(await world.run(id)), world.listAcceptedOperations()]).toEqual([
      STALLED,
      ['ocp.moveOut', 'ocp.moveOut'],
    ]);
  });

  it('is not the only way out: the cluster can return to the source', async () => {
    world = await createEngineHarness({ wrapOcp: asStuckOcp });
    const id = await world.submitApprovedMigration(['payments']);
    await world.run(id);
    await world.click(id, GRACE, 'roll-back');
    const ended = await world.run(id);
    expect([summarizeState(ended), getKeptHosts(ended)]).toEqual(['rolled-back', []]);
  });
});
