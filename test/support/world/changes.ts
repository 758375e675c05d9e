/** What the scenario's changes have done to a cluster so far. */

import { listClusterKeys } from './inventory.ts';
import type { Journal } from './journal.ts';
import type { ClusterChange, Setup } from './scenario.ts';

type Past = { readonly setup: Setup; readonly journal: Journal };

/** The root@sys password of every cluster at the start, and the one that it is changed to. */
export const PASSWORDS = { initial: 'example-sys', changed: 'changed-sys' };

/** Returns the key of the cluster that a change applies to. */
export function getChangedCluster({ setup }: Past, { cluster }: ClusterChange): string {
  return cluster ?? listClusterKeys(setup)[0] ?? '';
}

/** Finds when a cluster last had one of these changes, in virtual milliseconds. */
export function findChangeTime(world: Past, key: string, ...changes: readonly ClusterChange['change'][]) {
  return world.journal
    .list('step')
    .findLast(
      ({ action }) =>
        action.do === 'change' && changes.includes(action.change) && getChangedCluster(world, action) === key,
    )?.at;
}

/** Returns the root@sys password that a cluster has now. */
export function getPassword(world: Past, key: string): string {
  return findChangeTime(world, key, 'password') === undefined ? PASSWORDS.initial : PASSWORDS.changed;
}
