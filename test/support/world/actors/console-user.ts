/** What people do in an OCP's console. It bypasses the faults of Moveout's network. */
import { SSH_CREDENTIALS } from '../../../../src/simulators/ocp/operations/takeover.ts';
import { routeOcpRequest } from '../../../../src/simulators/ocp/server/routes.ts';
import { getPassword } from '../changes.ts';
import { getEndpoint, listClusterKeys } from '../inventory.ts';
import { findRecord, listOcpsWith, listTasks } from '../presence.ts';
import type { ConsoleUse } from '../scenario.ts';
import type { World } from '../world.ts';

/** Performs the action, unless no cluster allows it. */
export async function useConsole(
  world: World,
  { ocp, action, cluster }: Omit<ConsoleUse, 'do'>,
): Promise<void> {
  const backend = world.ocps.backends.get(ocp);
  for (const key of cluster === undefined ? listClusterKeys(world.setup) : [cluster]) {
    const { path, body = {} } = buildConsoleCall(world, { ocp, action }, key) ?? {};
    if (backend === undefined || path === undefined) continue;
    const before = world.ocps.getStates();
    const { status } = await routeOcpRequest('POST', `/api/v2/${path}`, {
      backend,
      query: new URLSearchParams(),
      body,
    });
    if (status === 200) return void world.journal.add('console', { ocp, action, cluster: key, before });
  }
}

function buildConsoleCall(world: World, { ocp, action }: Pick<ConsoleUse, 'ocp' | 'action'>, key: string) {
  const states = world.ocps.getStates();
  if (action === 'move-out') {
    const record = findRecord(states.get(ocp), key);
    return record && { path: `ob/clusters/${record.id}/moveOut` };
  }
  if (action === 'takeover' || action === 'second-takeover') {
    // People do not take over a cluster that they can see in another OCP.
    if (action === 'takeover' && listOcpsWith(states, key, 'managed', 'arriving').length > 0) {
      return undefined;
    }
    const hostInfo = { hostTypeId: 1, credentialId: SSH_CREDENTIALS[0].id, sshPort: 22 };
    return {
      path: 'ob/clusters/takeOver',
      body: {
        ...getEndpoint(key),
        rootSysPassword: getPassword(world, key),
        proxyroPassword: getPassword(world, key),
        hostInfo,
      },
    };
  }
  const task = listTasks(states, key).findLast(
    (candidate) => candidate.ocp === ocp && candidate.status === 'FAILED',
  );
  return task && { path: `tasks/instances/${task.id}/${action}` };
}
