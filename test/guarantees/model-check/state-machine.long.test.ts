/** The cases of the model check that are too slow for every day. `state-machine.test.ts` describes the check. */
import { expect, it } from 'vitest';
import { checkMigrationModel } from './model.ts';
import {
  ONLY_PRIMARY,
  OUTCOMES_WITH_TARGET,
  OUTCOMES_WITHOUT_TARGET,
  STANDBY_AND_PRIMARY,
  testModelCases,
} from './model-cases.ts';

testModelCases([
  {
    situation: 'one action in a console',
    clusters: ONLY_PRIMARY,
    destination: 'target',
    faults: { consoleActions: 1 },
    outcomes: OUTCOMES_WITH_TARGET,
  },
  {
    situation: 'one outage of an OCP',
    clusters: ONLY_PRIMARY,
    destination: 'target',
    faults: { outages: 1 },
    outcomes: OUTCOMES_WITH_TARGET,
  },
  {
    situation: 'a slow deletion of hosts, and an unreadable host list',
    clusters: ONLY_PRIMARY,
    destination: 'target',
    faults: { hostOutages: 1, hasSlowDeletion: true },
    outcomes: OUTCOMES_WITH_TARGET,
  },
  {
    situation: 'a host that goes offline and comes back',
    clusters: ONLY_PRIMARY,
    destination: 'target',
    faults: { hostChanges: 2 },
    outcomes: OUTCOMES_WITH_TARGET,
  },
  {
    situation: 'a third OCP that shares a host and becomes unreachable',
    clusters: ONLY_PRIMARY,
    destination: 'target',
    faults: { hostSharings: 1, thirdOutages: 1 },
    outcomes: OUTCOMES_WITH_TARGET,
  },
  {
    situation: 'a slow deletion of hosts and an unreadable host list, without a target',
    clusters: ONLY_PRIMARY,
    destination: 'none',
    faults: { hostOutages: 1, hasSlowDeletion: true },
    outcomes: OUTCOMES_WITHOUT_TARGET,
  },
  {
    situation: 'a pair without a target, and two actions in a console',
    clusters: STANDBY_AND_PRIMARY,
    destination: 'none',
    faults: { consoleActions: 2 },
    // Someone may take the clusters over in a console, which makes them migrated.
    outcomes: ['migrated', 'moved-out', 'not-migrated', 'rolled-back'],
  },
  {
    situation: 'a pair without a target, and two outages',
    clusters: STANDBY_AND_PRIMARY,
    destination: 'none',
    faults: { outages: 2 },
    outcomes: OUTCOMES_WITHOUT_TARGET,
  },
  {
    situation: 'a pair without a target that switches roles',
    clusters: STANDBY_AND_PRIMARY,
    destination: 'none',
    faults: { roleSwitches: 2 },
    outcomes: OUTCOMES_WITHOUT_TARGET,
  },
  {
    situation: 'two actions in a console',
    clusters: ONLY_PRIMARY,
    destination: 'target',
    faults: { consoleActions: 2 },
    outcomes: OUTCOMES_WITH_TARGET,
  },
  {
    situation: 'a pair and one action in a console',
    clusters: STANDBY_AND_PRIMARY,
    destination: 'target',
    faults: { consoleActions: 1 },
    outcomes: OUTCOMES_WITH_TARGET,
  },
  {
    situation: 'two outages',
    clusters: ONLY_PRIMARY,
    destination: 'target',
    faults: { outages: 2 },
    outcomes: OUTCOMES_WITH_TARGET,
  },
  {
    situation: 'a pair and one outage',
    clusters: STANDBY_AND_PRIMARY,
    destination: 'target',
    faults: { outages: 1 },
    outcomes: OUTCOMES_WITH_TARGET,
  },
  {
    situation: 'a pair and a list that is out of date',
    clusters: STANDBY_AND_PRIMARY,
    destination: 'target',
    faults: { staleLists: 1 },
    outcomes: OUTCOMES_WITH_TARGET,
  },
  {
    situation: 'a list that is out of date, and an action in a console',
    clusters: ONLY_PRIMARY,
    destination: 'target',
    faults: { consoleActions: 1, staleLists: 1 },
    outcomes: OUTCOMES_WITH_TARGET,
  },
  {
    situation: 'an outage and an action in a console',
    clusters: ONLY_PRIMARY,
    destination: 'target',
    faults: { consoleActions: 1, outages: 1 },
    outcomes: OUTCOMES_WITH_TARGET,
  },
  {
    situation: 'an action in a console, and a source that is shut down',
    clusters: ONLY_PRIMARY,
    destination: 'target',
    faults: { consoleActions: 1, decommissionedOcp: 'source' },
    outcomes: OUTCOMES_WITH_TARGET,
  },
  {
    situation: 'an action in a console, and a target that is shut down',
    clusters: ONLY_PRIMARY,
    destination: 'target',
    faults: { consoleActions: 1, decommissionedOcp: 'target' },
    outcomes: OUTCOMES_WITH_TARGET,
  },
  {
    situation: 'an outage and a list that is out of date',
    clusters: ONLY_PRIMARY,
    destination: 'target',
    faults: { outages: 1, staleLists: 1 },
    outcomes: OUTCOMES_WITH_TARGET,
  },
  {
    situation: 'a slow task that was started in a console',
    clusters: ONLY_PRIMARY,
    destination: 'target',
    faults: { consoleActions: 1, hasSlowConsoleTasks: true },
    outcomes: OUTCOMES_WITH_TARGET,
  },
  {
    situation: 'a cluster that is busy in the target',
    clusters: ONLY_PRIMARY,
    destination: 'target',
    faults: { consoleActions: 1, busyPeriods: 1 },
    outcomes: OUTCOMES_WITH_TARGET,
  },
  {
    situation: 'a third OCP that may take the cluster over',
    clusters: ONLY_PRIMARY,
    destination: 'target',
    faults: { consoleActions: 2, hasThirdOcp: true },
    outcomes: OUTCOMES_WITH_TARGET,
  },
  {
    situation: 'a pair that switches roles',
    clusters: STANDBY_AND_PRIMARY,
    destination: 'target',
    faults: { roleSwitches: 2 },
    outcomes: OUTCOMES_WITH_TARGET,
  },
  {
    situation: 'a pair whose hosts are deleted slowly',
    clusters: STANDBY_AND_PRIMARY,
    destination: 'target',
    faults: { hasSlowDeletion: true },
    outcomes: OUTCOMES_WITH_TARGET,
  },
  {
    situation: 'a pair whose hosts go offline and come back',
    clusters: STANDBY_AND_PRIMARY,
    destination: 'target',
    faults: { hostChanges: 2 },
    outcomes: OUTCOMES_WITH_TARGET,
  },
  {
    situation: 'a host that changes its state while the host list is unreadable',
    clusters: ONLY_PRIMARY,
    destination: 'target',
    faults: { hostChanges: 2, hostOutages: 1, hasSlowDeletion: true },
    outcomes: OUTCOMES_WITH_TARGET,
  },
  {
    situation: 'a host that changes its state while an OCP is unreachable',
    clusters: ONLY_PRIMARY,
    destination: 'target',
    faults: { hostChanges: 2, outages: 1 },
    outcomes: OUTCOMES_WITH_TARGET,
  },
  {
    situation: 'a slow deletion of hosts while an OCP is unreachable',
    clusters: ONLY_PRIMARY,
    destination: 'target',
    faults: { hasSlowDeletion: true, outages: 1 },
    outcomes: OUTCOMES_WITH_TARGET,
  },
  {
    situation: 'a slow deletion of hosts, and an action in a console',
    clusters: ONLY_PRIMARY,
    destination: 'target',
    faults: { hasSlowDeletion: true, consoleActions: 1 },
    outcomes: OUTCOMES_WITH_TARGET,
  },
  {
    situation: 'a shared host that changes its state, and a third OCP that fails',
    clusters: ONLY_PRIMARY,
    destination: 'target',
    faults: { hostSharings: 1, thirdOutages: 1, hostChanges: 2 },
    outcomes: OUTCOMES_WITH_TARGET,
  },
]);

it('breaks no invariant in any order of events, given a pair and two actions in a console', {
  timeout: 900_000,
}, () => {
  const { violations } = checkMigrationModel(STANDBY_AND_PRIMARY, 'target', { consoleActions: 2 });

  expect(violations).toEqual([]);
});
