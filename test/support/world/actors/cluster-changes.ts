/** Changes to a cluster, its hosts and its backups that no one tells Moveout about. */

import { getClusterKey } from '../../../../src/domain/cluster/cluster.ts';
import {
  createBackupStrategy,
  createFileStorage,
} from '../../../../src/simulators/ocp/state/example-backups.ts';
import type { SimulatedHost } from '../../../../src/simulators/ocp/state/schemas.ts';
import type {
  OcpSimulatorState,
  RunningCluster,
  StoredBackup,
} from '../../../../src/simulators/ocp/state/state.ts';
import { getChangedCluster, PASSWORDS } from '../changes.ts';
import { getEndpoint, listAddresses } from '../inventory.ts';
import { getOwnerKey } from '../presence.ts';
import type { ClusterChange } from '../scenario.ts';
import type { World } from '../world.ts';

type Change = (state: OcpSimulatorState, key: string) => OcpSimulatorState;

const CHANGES: Readonly<Record<ClusterChange['change'], Change>> = {
  'host-down': (state, key) => changeHost(state, getEndpoint(key).address, takeDown),
  'first-host-down': (state, key) => changeHost(state, listAddresses(key)[0], takeDown),
  'host-shared': (state, key) =>
    changeHost(state, getEndpoint(key).address, (host) => addService(host, 'OMS', 'oms_nightly')),
  'host-shared-in-target': (state, key) =>
    changeHost(state, getEndpoint(key).address, (host) =>
      host.status === 'AVAILABLE' ? addService(host, 'OB_CLUSTER', 'wallet:2001') : host,
    ),
  password: changePassword,
  'backup-deleted': (state, key) => changeFirstBackup(state, key, () => []),
  'backup-edited': (state, key) =>
    changeFirstBackup(state, key, (backup) => [
      createBackupStrategy(backup, createFileStorage('/obbackup/edited')),
    ]),
};

/** Applies a change in every OCP that knows the cluster. */
export function changeCluster(world: World, action: ClusterChange): Promise<void> {
  return world.ocps.update((state) => CHANGES[action.change](state, getChangedCluster(world, action)));
}

function takeDown(host: SimulatedHost): SimulatedHost {
  return { ...host, status: 'OFFLINE' };
}

function addService(host: SimulatedHost, type: string, name: string): SimulatedHost {
  return { ...host, services: [...host.services, { type, name }] };
}

function changeHost(
  state: OcpSimulatorState,
  address: string | undefined,
  change: (host: SimulatedHost) => SimulatedHost,
) {
  return {
    ...state,
    hosts: state.hosts.map((host) => (host.innerIpAddress === address ? change(host) : host)),
  };
}

/** Changes a strategy only in the OCP that the cluster began in, and only until it moves out. */
function changeFirstBackup(
  state: OcpSimulatorState,
  key: string,
  change: (backup: StoredBackup) => StoredBackup[],
) {
  if (state.tasks.some(({ subject }) => getClusterKey(subject.cluster) === key)) return state;
  const first = state.backups.find((backup) => getOwnerKey(backup) === key);
  return {
    ...state,
    backups: state.backups.flatMap((backup) => (backup === first ? change(backup) : backup)),
  };
}

function changePassword(state: OcpSimulatorState, key: string): OcpSimulatorState {
  const password = PASSWORDS.changed;
  const change = (running: RunningCluster) =>
    getClusterKey(running.cluster) === key ? { ...running, rootSysPassword: password } : running;
  return {
    ...state,
    credentials: state.credentials.map((stored) =>
      getOwnerKey(stored) === key ? { ...stored, password } : stored,
    ),
    unmanaged: state.unmanaged.map(change),
    tasks: state.tasks.map((task) => ({ ...task, subject: change(task.subject) })),
  };
}
