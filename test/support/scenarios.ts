/** Scenarios that leave a cluster unmanaged, or that change its location outside Moveout. */
import { expect } from 'vitest';
import { getClusterKey } from '../../src/domain/cluster/cluster.ts';
import type { OcpClient } from '../../src/ports/ocp-client.ts';
import type { OcpSimulator } from '../../src/simulators/ocp/simulator.ts';
import { type EngineHarness, summarizeState } from './engine-harness.ts';
import { type InjectedFault, NO_RESPONSE, rejectWith } from './fault-injector.ts';

/** Moves a cluster out of OCP hz and makes OCP sh reject the takeover. Returns the request ID. */
export async function stallOnRejectedTakeover(
  harness: EngineHarness,
  {
    name = 'payments',
    fault = rejectWith('The data directories differ.'),
  }: { name?: string; fault?: InjectedFault } = {},
): Promise<string> {
  const id = await harness.submitApprovedMigration([name]);
  harness.faults.inject('sh.takeOver', fault, 900);
  expect(summarizeState(await harness.run(id))).toBe('rejected');
  harness.faults.clear();
  return id;
}

/**
 * Makes the takeover task fail at OCP sh's clock check, where it cannot be rolled back. Returns the request
 * ID.
 */
export async function stallOnFailedTakeover(harness: EngineHarness): Promise<string> {
  await harness.sh.setBehavior({ checksClocks: true });
  const id = await harness.submitApprovedMigration(['logistics']);
  // The move-out would also fail if a host were offline.
  for (const { id: hostId } of harness.hz.state().hosts) await harness.hz.setHostStatus(hostId, 'ONLINE');
  expect(summarizeState(await harness.run(id))).toBe('task-failed');
  return id;
}

/** Starts a takeover without Moveout, as a user of the OCP console would. */
export async function takeOverManually({ ocp }: OcpSimulator, address = '10.20.1.11'): Promise<void> {
  const newHosts = { credentialId: 7, typeId: 1, sshPort: 22 };
  await ocp.takeOver({
    address,
    port: 2881,
    rootSysPassword: 'example-sys',
    proxyroPassword: 'example-sys',
    newHosts,
  });
}

/** Moves a cluster out without Moveout, and waits until the OCP no longer lists it. */
export async function moveOutManually({ ocp }: OcpSimulator, key: string): Promise<void> {
  const find = async () => (await ocp.listClusters()).find((cluster) => getClusterKey(cluster) === key);
  await ocp.moveOut((await find())?.id ?? 0, { deleteHostIds: [], skipHostIds: [] });
  await expect.poll(find).toBeUndefined();
}

/** Makes every further call to the OCP time out. */
export function makeUnreachable({ faults, hz }: EngineHarness, ocp: 'ocp' | 'sh' | 'bj'): void {
  for (const call of Object.keys(hz.ocp)) faults.inject(`${ocp}.${call}`, NO_RESPONSE, 9999);
}

/** Before V4.3.5, a move-out deletes no hosts, so Moveout deletes them with a separate call. */
export const asLegacyOcp = (ocp: OcpClient): OcpClient => ({
  ...ocp,
  hasMoveOutOptions: async () => false,
  moveOut: (id, order) => ocp.moveOut(id, { ...order, deleteHostIds: [] }),
});
