/** How a cluster comes to be in no OCP, or where people have brought it by hand. */
import { expect } from 'vitest';
import { clusterKey } from '../../src/request/cluster.ts';
import type { LocalOcp } from '../../src/simulators/ocp/local-ocp.ts';
import { type Fault, refusal, unanswered } from './faults.ts';
import { type RunWorld, stand } from './run-world.ts';

/** It has left OCP hz, and OCP sh refuses it. Gives the request. */
export async function refusedBySh(
  world: RunWorld,
  {
    name = 'payments',
    fault = refusal('The data directories differ.'),
  }: { name?: string; fault?: Fault } = {},
): Promise<string> {
  const id = await world.askInto([name]);
  world.faults.next('sh.takeOver', fault, 900);
  expect(stand(await world.run(id))).toBe('rejected');
  world.faults.clear();
  return id;
}

/** OCP sh cannot compare clocks, so its task has failed and cannot be rolled back. */
export async function failedInSh(world: RunWorld): Promise<string> {
  await world.sh.behave({ checksClocks: true });
  const id = await world.askInto(['logistics']);
  // Its move-out would fail, too.
  for (const { id: host } of world.local.state().hosts) await world.local.setHostStatus(host, 'ONLINE');
  expect(stand(await world.run(id))).toBe('task-failed');
  return id;
}

export async function takeOverByHand({ ocp }: LocalOcp, address = '10.20.1.11'): Promise<void> {
  const newHosts = { credentialId: 7, typeId: 1, sshPort: 22 };
  await ocp.takeOver({ address, port: 2881, rootSysPassword: 'example-sys', newHosts });
}

export async function moveOutByHand({ ocp }: LocalOcp, key: string): Promise<void> {
  const find = async () => (await ocp.listClusters()).find((one) => clusterKey(one) === key);
  await ocp.moveOut((await find())?.id ?? 0, { deleteHostIds: [], skipHostIds: [] });
  await expect.poll(find).toBeUndefined();
}

/** No call to that OCP is answered any more. */
export function silence({ faults, local }: RunWorld, ocp: 'ocp' | 'sh' | 'bj'): void {
  for (const call of Object.keys(local.ocp)) faults.next(`${ocp}.${call}`, unanswered, 9999);
}
