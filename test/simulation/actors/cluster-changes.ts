/** Changes to a cluster, its hosts and its backups that no one tells Moveout about. */

import { getClusterKey } from '../../../src/domain/cluster/cluster.ts';
import {
  createBackupStrategy,
  createFileStorage,
} from '../../../src/simulators/ocp/state/example-backups.ts';
import type { SimulatedHost } from '../../../src/simulators/ocp/state/schemas.ts';
import type {
  OcpSimulatorState,
  RunningCluster,
  StoredBackup,
} from '../../../src/simulators/ocp/state/state.ts';
import type { ClusterChange } from '../scenario.ts';
import { getEndpoint, listClusterKeys } from '../world/inventory.ts';
import { getOwnerKey } from '../world/presence.ts';
import type { World } from '../world/world.ts';

/** The root@sys password of every cluster at the start, and the one that it is changed to. */
export const PASSWORDS = { initial: 'example-sys', changed: 'changed-sys' };

type Change = (state: OcpSimulatorState, key: string) => OcpSimulatorState;

const CHANGES: Readonly<Record<ClusterChange['change'], Change>> = {
  'host-down': (state, key) => changeLastHost(state, key, (host) => ({ ...host, status: 'OFFLINE' })),
  'host-shared': (state, key) =>
    changeLastHost(state, key, (host) => ({
      ...host,
      services: [...host.services, { type: 'OMS', name: 'oms_nightly' }],
    })),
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

function getChangedCluster({ setup }: World, { cluster }: ClusterChange): string {
  return cluster ?? listClusterKeys(setup)[0] ?? '';
}

/** Finds when a cluster last had one of these changes, in virtual milliseconds. */
export function findChangeTime(world: World, key: string, ...changes: readonly ClusterChange['change'][]) {
  return world.journal
    .list('step')
    .findLast(
      ({ action }) =>
        action.do === 'change' && changes.includes(action.change) && getChangedCluster(world, action) === key,
    )?.at;
}

/** Returns the root@sys password that a cluster has now. */
export function getPassword(world: World, key: string): string {
  return findChangeTime(world, key, 'password') === undefined ? PASSWORDS.initial : PASSWORDS.changed;
}

function changeLastHost(
  state: OcpSimulatorState,
  key: string,
  change: (host: SimulatedHost) => SimulatedHost,
) {
  const { address } = getEndpoint(key);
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
