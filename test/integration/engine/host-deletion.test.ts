/** Requirement 5: the target takes a cluster over only after its online hosts were deleted from the source. */

import { afterEach, describe, expect, it } from 'vitest';
import { getAvailableActions } from '../../../src/domain/actions/actions.ts';
import type { MigrationRequest } from '../../../src/domain/request/request.ts';
import { getRequestStatus } from '../../../src/engine/status-reader.ts';
import type { OcpClient } from '../../../src/ports/ocp-client.ts';
import { OcpError } from '../../../src/ports/ocp-client.ts';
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
import {
  asLegacyOcp,
  makeUnreachable,
  moveOutManually,
  stallOnRejectedTakeover,
} from '../../support/scenarios.ts';

const HOSTS = ['payments-a1', 'payments-b1', 'payments-c1'];
const MINUTE_MS = 60_000;
const STALLED = 'hosts-not-deleted';

let harness: EngineHarness;
afterEach(() => harness.close());

/** Accepts the separate deletion, but never performs it. */
const asStuckOcp = (ocp: OcpClient): OcpClient => ({
  ...asLegacyOcp(ocp),
  deleteHosts: async () => undefined,
});

const listSourceHosts = (prefix = 'payments-') =>
  harness.hz.state().hosts.flatMap(({ name }) => (name.startsWith(prefix) ? [name] : []));
const getRemainingHosts = ({ migrations }: MigrationRequest) => migrations[0]?.history.remainingHosts;
const countCalls = (name: string) => harness.faults.calls.filter((call) => call.name === name).length;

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
const setStatus = (name: string, status: string) => updateHost(harness.hz, name, () => ({ status }));
const addCluster = (ocp: OcpSimulator, name: string) =>
  updateHost(ocp, name, ({ services }) => ({
    services: [...services, { type: 'OB_CLUSTER', name: 'guest:77' }],
  }));

function getThirdOcp(): OcpSimulator {
  if (harness.thirdOcp === undefined) throw new Error('This test has no third OCP.');
  return harness.thirdOcp;
}

/** Reconciles for this long on the test clock, or until the request ends. */
function runForMinutes(id: string, minutes: number): Promise<MigrationRequest> {
  const endMs = harness.now().getTime() + minutes * MINUTE_MS;
  return harness.run(id, () => harness.now().getTime() >= endMs);
}

/** Starts the migration of `payments`, and applies `fault` to the source's host list from the move-out on. */
async function migrateWithHostList(fault: InjectedFault): Promise<string> {
  const id = await harness.submitApprovedMigration(['payments']);
  harness.beforeNextCall('ocp.moveOut', () => harness.faults.inject('ocp.listHosts', fault, 9_999));
  return id;
}

describe('an OCP outside the request', () => {
  it.each(['listClusters', 'listHosts'])(
    'delays the start, and is named, while its %s fails',
    async (call) => {
      harness = await createEngineHarness({ thirdOcpName: 'bj' });
      const id = await harness.submitApprovedMigration(['payments']);
      harness.faults.inject(`bj.${call}`, NO_RESPONSE, 9_999);
      const waiting = await harness.run(id);
      expect([summarizeState(waiting), harness.listAcceptedOperations()]).toEqual(['unreachable', []]);
      expect(waiting.migrations[0]?.history.stall?.failure?.cause).toMatchObject({
        code: 'host-use-unknown',
        ocp: 'bj',
      });

      harness.faults.clear();
      expect(summarizeState(await runForMinutes(id, 30))).toBe('migrated');
      expect(listSourceHosts()).toEqual([]);
    },
  );

  it('keeps its host retained when it becomes unreachable after the move-out, also across a restart', async () => {
    harness = await createEngineHarness({ thirdOcpName: 'bj', wrapOcp: asLegacyOcp });
    const id = await harness.submitApprovedMigration(['payments']);
    await addCluster(getThirdOcp(), 'payments-c1');
    harness.beforeNextCall('ocp.moveOut', () => makeUnreachable(harness, 'bj'));
    await harness.run(id, ({ migrations }) => migrations[0]?.operation.kind === 'task');
    await harness.restart();
    expect(summarizeState(await harness.run(id))).toBe('migrated');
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
    harness = await createEngineHarness({ wrapOcp: asLegacyOcp });
    const id = await migrateWithHostList(fault);
    const waiting = await runForMinutes(id, 9);
    expect([summarizeState(waiting), getRequestStatus(harness.engine(), waiting)]).toMatchObject([
      'running',
      {
        severity: 'critical',
        problems: [{ state: 'delayed', ocp: 'hz' }],
        clusters: [{ management: { kind: 'unmanaged' } }],
      },
    ]);
    const stalled = await runForMinutes(id, 60);
    expect([summarizeState(stalled), stalled.migrations[0]?.history.stall?.hosts]).toEqual([STALLED, HOSTS]);
    expect([harness.listAcceptedOperations(), countCalls('ocp.deleteHosts')]).toEqual([['ocp.moveOut'], 0]);

    harness.faults.clear();
    expect(summarizeState(await runForMinutes(id, 10))).toBe('migrated');
    expect(listSourceHosts()).toEqual([]);
  });

  it.each(unreadable)('leaves a stalled migration stalled if it %s', async (_, fault) => {
    harness = await createEngineHarness({ wrapOcp: asStuckOcp });
    const id = await harness.submitApprovedMigration(['payments']);
    expect(summarizeState(await harness.run(id))).toBe(STALLED);
    harness.faults.inject('ocp.listHosts', fault, 3);
    expect(summarizeState(await runForMinutes(id, 20))).toBe(STALLED);
    expect(harness.listAcceptedOperations()).toEqual(['ocp.moveOut']);
  });

  it('is read again before a takeover is retried, and a host that has reappeared delays it', async () => {
    harness = await createEngineHarness();
    const { hosts } = harness.hz.state();
    const id = await stallOnRejectedTakeover(harness);
    const readded = hosts
      .filter(({ name }) => name === 'payments-c1')
      .map((host) => ({ ...host, services: [] }));
    await harness.hz.updateState((state) => ({ ...state, hosts: [...state.hosts, ...readded] }));
    harness.faults.inject('ocp.deleteHosts', rejectWith('It is in use.'), 99);
    await harness.click(id, GRACE, 'retry');
    await runForMinutes(id, 1);
    harness.faults.inject('ocp.listHosts', NO_RESPONSE, 3);
    expect([summarizeState(await harness.run(id)), harness.listAcceptedOperations()]).toEqual([
      STALLED,
      ['ocp.moveOut'],
    ]);
  });

  it('does not keep a move-out without a target from ending', async () => {
    harness = await createEngineHarness({ wrapOcp: asLegacyOcp });
    const id = await harness.submitMoveOut('payments');
    harness.beforeNextCall('ocp.moveOut', () => harness.faults.inject('ocp.listHosts', NO_RESPONSE, 9_999));
    await harness.approve(id);
    const ended = await harness.run(id);
    expect([summarizeState(ended), getRemainingHosts(ended)]).toEqual(['moved-out', HOSTS]);
  });
});

describe('a host that is offline in the form', () => {
  async function requestWithOfflineHost(): Promise<string> {
    await setStatus('payments-c1', 'OFFLINE');
    return harness.submitApprovedMigration(['payments']);
  }

  it.each([
    ['before the start', 'delivery.deliver'],
    ['during the move-out', 'ocp.moveOut'],
  ])('is deleted before the takeover if it is back online %s', async (_, call) => {
    harness = await createEngineHarness();
    const id = await requestWithOfflineHost();
    harness.beforeNextCall(call, () => setStatus('payments-c1', 'ONLINE'));
    let hostsAtTakeover: readonly string[] | undefined;
    harness.beforeNextCall('sh.takeOver', () => (hostsAtTakeover = listSourceHosts()));
    const ended = await harness.run(id);
    expect([summarizeState(ended), hostsAtTakeover, getRemainingHosts(ended)]).toEqual(['migrated', [], []]);
  });

  it('is deleted if it is back online before a rejected takeover is retried', async () => {
    harness = await createEngineHarness();
    await setStatus('payments-c1', 'OFFLINE');
    const id = await stallOnRejectedTakeover(harness);
    await setStatus('payments-c1', 'ONLINE');
    await harness.click(id, GRACE, 'retry');
    const ended = await harness.run(id);
    expect([summarizeState(ended), listSourceHosts(), getRemainingHosts(ended)]).toEqual([
      'migrated',
      [],
      [],
    ]);
  });

  it('stays in the source, without a wait, if it is still offline', async () => {
    harness = await createEngineHarness({ wrapOcp: asLegacyOcp });
    const ended = await runForMinutes(await requestWithOfflineHost(), 5);
    expect([summarizeState(ended), getRemainingHosts(ended)]).toEqual(['migrated', ['payments-c1']]);
    expect(listSourceHosts()).toEqual(['payments-c1']);
  });
});

describe('a host that gains a second cluster', () => {
  it('is retained when a rejected move-out is retried automatically', async () => {
    harness = await createEngineHarness({ wrapOcp: asLegacyOcp });
    const id = await harness.submitApprovedMigration(['payments']);
    harness.faults.inject('ocp.moveOut', rejectWith('A backup is running.'));
    expect(summarizeState(await harness.run(id))).toBe('rejected');
    await addCluster(harness.hz, 'payments-c1');
    const ended = await runForMinutes(id, 30);
    expect([summarizeState(ended), getRemainingHosts(ended)]).toEqual(['migrated', ['payments-c1']]);
    expect([listSourceHosts(), countCalls('ocp.deleteHosts')]).toEqual([['payments-c1'], 1]);
  });

  it.each([
    ['the source', () => harness.hz],
    ['the target', () => harness.sh],
    ['a third OCP', getThirdOcp],
  ])('in %s during the move-out is left out of the separate deletion', async (_, getOcp) => {
    harness = await createEngineHarness({ thirdOcpName: 'bj', wrapOcp: asLegacyOcp });
    const id = await harness.submitApprovedMigration(['payments']);
    harness.beforeNextCall('ocp.moveOut', () => addCluster(getOcp(), 'payments-c1'));
    const ended = await harness.run(id);
    expect([summarizeState(ended), getRemainingHosts(ended)]).toEqual(['migrated', ['payments-c1']]);
    expect(listSourceHosts()).toEqual(['payments-c1']);
  });

  it('is told apart from other hosts with the same name', async () => {
    const example = createExampleInventory();
    const hosts = example.hosts.map((host) => ({ ...host, name: host.name.replace(/^payments.*/, 'db') }));
    harness = await createEngineHarness({ wrapOcp: asLegacyOcp, inventory: { ...example, hosts } });
    const id = await harness.submitApprovedMigration(['payments']);
    const services = [{ type: 'OMS', name: 'oms' }];
    await updateHost(harness.hz, 'db', (host) => (host.innerIpAddress === '10.20.1.13' ? { services } : {}));
    const ended = await harness.run(id);
    expect([summarizeState(ended), getRemainingHosts(ended)]).toEqual(['migrated', ['db 10.20.1.13']]);
    expect(listSourceHosts('db')).toHaveLength(1);
  });
});

describe('the separate deletion', () => {
  it.each([
    ['is repeated if it was never sent', NOT_SENT, 2],
    ['is not repeated if its response was lost', RESPONSE_LOST, 1],
  ])('%s', async (_, fault, calls) => {
    harness = await createEngineHarness({ wrapOcp: asLegacyOcp });
    const id = await harness.submitApprovedMigration(['payments']);
    harness.faults.inject('ocp.deleteHosts', fault);
    expect([summarizeState(await harness.run(id)), countCalls('ocp.deleteHosts')]).toEqual([
      'migrated',
      calls,
    ]);
  });

  it.each([
    [4, { message: 'It is in use.' }],
    [1, { message: 'No permission.', certainty: 'definite' }],
  ] as const)(
    "stalls the migration with OCP's reason after %i rejections like %j",
    async (count, failure) => {
      harness = await createEngineHarness({ wrapOcp: asLegacyOcp });
      const id = await harness.submitApprovedMigration(['payments']);
      const error = new OcpError(failure, { outcome: 'rejected' });
      harness.faults.inject('ocp.deleteHosts', { kind: 'throws', error }, 99);
      const { migrations } = await harness.run(id, (request) => summarizeState(request) === STALLED);
      expect([migrations[0]?.history.stall?.failure, countCalls('ocp.deleteHosts')]).toEqual([
        failure,
        count,
      ]);
    },
  );

  it('is not needed when the move-out has deleted the hosts', async () => {
    harness = await createEngineHarness();
    const id = await harness.submitApprovedMigration(['payments']);
    expect([summarizeState(await harness.run(id)), countCalls('ocp.deleteHosts')]).toEqual(['migrated', 0]);
  });

  it('precedes the takeover of a cluster that was moved out in the console', async () => {
    harness = await createEngineHarness();
    const id = await harness.submitApprovedMigration(['payments']);
    await moveOutManually(harness.hz, 'payments:1001');
    expect(summarizeState(await harness.run(id))).toBe('moved-externally');
    expect(listSourceHosts()).toEqual(HOSTS);
    await harness.click(id, GRACE, 'retry');
    expect([summarizeState(await harness.run(id)), listSourceHosts()]).toEqual(['migrated', []]);
  });
});

describe('Take Over Anyway', () => {
  it.each([
    ['responds', () => undefined],
    ['is unreachable', () => makeUnreachable(harness, 'ocp')],
  ])('overrides the wait while the source %s', async (_, prepare) => {
    harness = await createEngineHarness({ wrapOcp: asStuckOcp });
    const id = await harness.submitApprovedMigration(['payments']);
    expect(getAvailableActions(await harness.run(id))).toEqual(['take-over-anyway', 'roll-back', 'hand-off']);
    prepare();
    expect(summarizeState(await runForMinutes(id, 10))).toBe(STALLED);
    await harness.click(id, GRACE, 'take-over-anyway');
    const ended = await harness.run(id);
    expect([summarizeState(ended), getRemainingHosts(ended)]).toEqual(['migrated', HOSTS]);
  });

  it("covers only the standby's hosts while its primary has not moved out", async () => {
    harness = await createEngineHarness({ wrapOcp: asStuckOcp });
    const id = await harness.submitApprovedMigration(['orders:1003', 'orders:1002']);
    expect([summarizeState(await harness.run(id)), harness.listAcceptedOperations()]).toEqual([
      STALLED,
      ['ocp.moveOut'],
    ]);
    await harness.click(id, GRACE, 'take-over-anyway');
    expect([summarizeState(await harness.run(id)), harness.listAcceptedOperations()]).toEqual([
      STALLED,
      ['ocp.moveOut', 'ocp.moveOut'],
    ]);
  });

  it('is not the only option: the cluster can be rolled back to the source', async () => {
    harness = await createEngineHarness({ wrapOcp: asStuckOcp });
    const id = await harness.submitApprovedMigration(['payments']);
    await harness.run(id);
    await harness.click(id, GRACE, 'roll-back');
    const ended = await harness.run(id);
    expect([summarizeState(ended), getRemainingHosts(ended)]).toEqual(['rolled-back', []]);
  });
});
