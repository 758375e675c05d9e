/** How a cluster comes to be in no OCP, or where people have brought it by hand. */
import { expect } from 'vitest';
import { getClusterKey } from '../../src/domain/cluster/cluster.ts';
import type { OcpSimulator } from '../../src/simulators/ocp/simulator.ts';
import { type EngineHarness, summarizeState } from './engine-harness.ts';
import { type InjectedFault, NO_RESPONSE, rejectWith } from './fault-injector.ts';

/** It has left OCP hz, and OCP sh refuses it. Gives the request. */
export async function stallOnRejectedTakeover(
  world: EngineHarness,
  {
    name = 'payments',
    fault = rejectWith('The data directories differ.'),
  }: { name?: string; fault?: InjectedFault } = {},
): Promise<string> {
  const id = await world.submitApprovedMigration([name]);
  world.faults.inject('sh.takeOver', fault, 900);
  expect(summarizeState(await world.run(id))).toBe('rejected');
  world.faults.clear();
  return id;
}

/** OCP sh cannot compare clocks, so its task has failed and cannot be rolled back. */
export async function stallOnFailedTakeover(world: EngineHarness): Promise<string> {
  await world.sh.setBehavior({ checksClocks: true });
  const id = await world.submitApprovedMigration(['logistics']);
  // Its move-out would fail, too.
  for (const { id: host } of world.hz.state().hosts) await world.hz.setHostStatus(host, 'ONLINE');
  expect(summarizeState(await world.run(id))).toBe('task-failed');
  return id;
}

export async function takeOverManually({ ocp }: OcpSimulator, address = '10.20.1.11'): Promise<void> {
  const newHosts = { credentialId: 7, typeId: 1, sshPort: 22 };
  await ocp.takeOver({ address, port: 2881, rootSysPassword: 'example-sys', newHosts });
}

export async function moveOutManually({ ocp }: OcpSimulator, key: string): Promise<void> {
  const find = async () => (await ocp.listClusters()).find((one) => getClusterKey(one) === key);
  await ocp.moveOut((await find())?.id ?? 0, { deleteHostIds: [], skipHostIds: [] });
  await expect.poll(find).toBeUndefined();
}

/** No call to that OCP is answered any more. */
export function makeUnreachable({ faults, hz: local }: EngineHarness, ocp: 'ocp' | 'sh' | 'bj'): void {
  for (const call of Object.keys(local.ocp)) faults.inject(`${ocp}.${call}`, NO_RESPONSE, 9999);
}
