import { describe, expect, it } from 'vitest';
import type { CurrentLocations } from '../../../../src/domain/actions/actions.ts';
import type { ActionKind } from '../../../../src/domain/events/events.ts';
import { getQueryKey, IncompleteSnapshotError } from '../../../../src/domain/observation/snapshot.ts';
import { observeForAction } from '../../../../src/domain/planner/action-observation.ts';
import { toMigrationObservation } from '../../../../src/domain/planner/memory.ts';
import {
  buildTask,
  IDLE_HOST,
  OFFLINE_HOST,
  PAYMENTS_CLUSTER,
  PAYMENTS_HOST,
  REPLICA_CLUSTER,
} from '../../../support/domain/clusters.ts';
import { buildRecoveryEvent } from '../../../support/domain/migration-states.ts';
import {
  answerQuery,
  EMPTY_OCP,
  EXAMPLE_FAILURE,
  managing,
  movingOut,
  takingOver,
  UNREACHABLE_OCP,
} from '../../../support/domain/ocp-states.ts';
import {
  AFTER_SENDING_MOVE_OUT,
  AFTER_SENDING_TAKEOVER,
  APPROVED,
  APPROVED_PAIR,
  buildContext,
  buildEarlierStall,
  DURING_MOVE_OUT,
  DURING_TAKEOVER,
  type Given,
  HOSTS_DELETED,
  type PlannerCase,
  POLLS,
  PREPARED,
  RETRIES,
  runPlanner,
  STANDBY_MOVED_OUT,
  STAYS_STALLED,
  stalls,
  TAKES_OVER,
  testPlans,
  withEvents,
} from '../../../support/domain/planner.ts';
import { atMinute, MOVE_OUT_EVENTS, PAYMENTS, TAKEOVER_OPERATION } from '../../../support/domain/requests.ts';

describe('an open operation', () => {
  const MOVE_OUT_DONE = withEvents(DURING_MOVE_OUT, { type: 'operation-succeeded' });
  const TAKEOVER_DONE = withEvents(DURING_TAKEOVER, { type: 'operation-succeeded' });
  testPlans([
    [
      'adopts a new task',
      { ...AFTER_SENDING_TAKEOVER, sh: takingOver('running') },
      { taskId: 9, clusterId: 5 },
    ],
    ['ignores an older task', { ...AFTER_SENDING_MOVE_OUT, hz: movingOut('failed', { id: 7 }) }, RETRIES],
    [
      'goes by the list if the task is of another kind',
      [{ ...AFTER_SENDING_TAKEOVER, sh: movingOut('running') }, { atSecond: 60 }],
      'operation-succeeded',
    ],
    ['ignores a task in another OCP', { ...AFTER_SENDING_TAKEOVER, hz: takingOver('running') }, RETRIES],
    ['polls a running task despite a surprise', { ...DURING_MOVE_OUT, sh: managing() }, POLLS],
    ['succeeds with its task', [DURING_MOVE_OUT, { hz: movingOut('succeeded') }], 'operation-succeeded'],
    [
      'ignores the task of another cluster',
      { ...DURING_MOVE_OUT, hz: movingOut('succeeded', { clusterId: 90 }) },
      RETRIES,
    ],
    ['does not guess at an unknown task state', { ...DURING_MOVE_OUT, hz: movingOut('unknown') }, RETRIES],
    [
      'is closed if its task was aborted',
      [DURING_MOVE_OUT, { hz: movingOut('aborted') }],
      { type: 'operation-rolled-back', location: 'source' },
    ],
    [
      'is closed with the location of its own cluster',
      withEvents({ ...STANDBY_MOVED_OUT, hz: movingOut('aborted') }, ...MOVE_OUT_EVENTS.slice(0, 2)),
      { type: 'operation-rolled-back', location: 'source' },
    ],
    [
      'stalls if the read of its task keeps failing',
      [{ ...DURING_MOVE_OUT, hz: { failing: ['task'] } }, { atSecond: 300 }],
      buildEarlierStall('unreachable', { ...EXAMPLE_FAILURE, ocp: 'hz' }),
    ],
    [
      'goes by the list if OCP has no such task',
      [{ ...DURING_MOVE_OUT, hz: {}, sh: EMPTY_OCP }, { atSecond: 60 }],
      'operation-succeeded',
    ],
    [
      'is slow to infer a rollback from an empty list',
      [{ ...DURING_TAKEOVER, sh: EMPTY_OCP }, { atSecond: 60 }],
      RETRIES,
    ],
    [
      'infers nothing from a busy cluster',
      [{ ...DURING_TAKEOVER, sh: managing({ status: 'OPERATING' }) }, { atSecond: 60 }],
      RETRIES,
    ],
    [
      'infers nothing while the target hides the cluster',
      [{ ...DURING_TAKEOVER, sh: { hosts: [PAYMENTS_HOST] } }, { atSecond: 60 }],
      RETRIES,
    ],
    [
      'ignores the hosts that a rollback has left',
      { ...DURING_TAKEOVER, sh: { hosts: [PAYMENTS_HOST], tasks: [buildTask(9, 'rolled-back')] } },
      'operation-rolled-back',
    ],
    ['is confirmed by an empty source', { ...MOVE_OUT_DONE, hz: EMPTY_OCP }, 'operation-confirmed'],
    [
      'is not confirmed while the source lists the cluster',
      [{ ...MOVE_OUT_DONE, hz: managing() }, { atSecond: 300 }],
      buildEarlierStall('listing-mismatch'),
    ],
    [
      'is confirmed if the source has taken the cluster over again',
      [{ ...MOVE_OUT_DONE, hz: managing({ id: 4 }) }, {}],
      'operation-confirmed',
    ],
    [
      'is confirmed by the ID that the target returned',
      { ...TAKEOVER_DONE, sh: managing({ id: 5, obClusterId: 0 }) },
      'operation-confirmed',
    ],
    [
      'is confirmed if the cluster is already leaving the target',
      { ...TAKEOVER_DONE, sh: movingOut('running') },
      'operation-confirmed',
    ],
    [
      'is not confirmed while the target is busy',
      [{ ...TAKEOVER_DONE, sh: managing({ status: 'OPERATING' }) }, { atSecond: 120 }],
      stalls('listing-mismatch', 'cluster-busy'),
    ],
    [
      'ignores a listed task of the standby',
      withEvents(
        {
          ...APPROVED_PAIR,
          hz: {
            ...movingOut('running'),
            clusters: [PAYMENTS_CLUSTER, { ...REPLICA_CLUSTER, status: 'MOVINGOUT' }],
          },
        },
        ...MOVE_OUT_EVENTS.slice(0, 1),
      ),
      RETRIES,
    ],
    [
      'accepts its task if OCP returned no cluster ID',
      withEvents(
        { ...AFTER_SENDING_TAKEOVER, sh: takingOver('succeeded', { clusterId: 5 }) },
        { type: 'operation-accepted', taskId: 9 },
      ),
      'operation-succeeded',
    ],
    [
      'does not take a new ID for a success',
      [{ ...AFTER_SENDING_MOVE_OUT, hz: managing({ id: 4 }) }, { atSecond: 60 }],
      RETRIES,
    ],
    [
      'is not confirmed by an unknown status',
      { ...MOVE_OUT_DONE, hz: managing({ id: 4, status: 'NEW_STATUS' }) },
      RETRIES,
    ],
    [
      'is not superseded by a source that reaches no host',
      { ...DURING_TAKEOVER, sh: takingOver('failed'), hz: managing({ hosts: [OFFLINE_HOST] }) },
      buildEarlierStall('task-failed'),
    ],
    [
      'reads the lists with each poll of a stall',
      [
        withEvents({ ...DURING_TAKEOVER, sh: UNREACHABLE_OCP }, buildEarlierStall('unreachable')),
        { bj: managing() },
      ],
      'sightings-changed',
    ],
  ]);
});

describe('an unmanaged cluster', () => {
  const SIGHTED = { ...HOSTS_DELETED, bj: managing() };
  const IN_THIRD_OCP = [SIGHTED, { atSecond: 60 }];
  const HIDDEN = { ...HOSTS_DELETED, sh: { hosts: [PAYMENTS_HOST] } };
  testPlans([
    [
      'is taken over even if only the target responds',
      { ...HOSTS_DELETED, hz: UNREACHABLE_OCP, bj: UNREACHABLE_OCP },
      ...TAKES_OVER,
    ],
    [
      'stalls on the target after two minutes',
      [{ ...HOSTS_DELETED, hz: UNREACHABLE_OCP, sh: UNREACHABLE_OCP }, { atSecond: 120 }],
      buildEarlierStall('unreachable', { ...EXAMPLE_FAILURE, ocp: 'sh' }),
    ],
    [
      'is sighted in a third OCP even if the target is down',
      { ...SIGHTED, sh: UNREACHABLE_OCP },
      { type: 'sightings-changed', sightings: [{ ocp: 'bj' }] },
    ],
    [
      'stalls if a third OCP has it for a minute',
      IN_THIRD_OCP,
      stalls('moved-externally', 'taken-over-elsewhere'),
    ],
    [
      'waits for an OCP that was seen with it, even a removed one',
      [SIGHTED, { bj: UNREACHABLE_OCP, ocps: ['hz', 'sh'] }, { atSecond: 120 }],
      stalls('unreachable', 'sighting-unresolved'),
    ],
    ['waits while that OCP lists nothing', [SIGHTED, { bj: EMPTY_OCP }], RETRIES],
    ['is taken over once that OCP is seen without it', [SIGHTED, { bj: {} }, {}], ...TAKES_OVER],
    [
      'is taken over if an operator waives that OCP',
      [SIGHTED, { bj: UNREACHABLE_OCP, events: [buildRecoveryEvent('retry', { waivedOcps: ['bj'] })] }],
      ...TAKES_OVER,
    ],
    [
      'still waits after a decision without a waiver',
      [SIGHTED, { bj: UNREACHABLE_OCP, events: [buildRecoveryEvent('retry')] }],
      RETRIES,
    ],
    [
      'waits for a takeover in a third OCP',
      [{ ...HOSTS_DELETED, bj: takingOver('running') }, {}, { atSecond: 120 }],
      stalls('unreachable', 'cluster-busy'),
    ],
    ['waits for a manual takeover in the target', { ...HOSTS_DELETED, sh: takingOver('running') }, 'wait'],
    [
      'adopts a manual takeover that has failed',
      { ...HOSTS_DELETED, sh: takingOver('failed') },
      { intent: TAKEOVER_OPERATION },
      'operation-accepted',
    ],
    [
      'waits while the source shows a trace of it',
      [{ ...HOSTS_DELETED, hz: managing({ status: 'NEW_STATUS' }) }, { atSecond: 120 }],
      stalls('unreachable', 'task-missing'),
    ],
    [
      'leaves old hosts in the target to the precheck',
      { ...HOSTS_DELETED, sh: { ...EMPTY_OCP, hosts: [PAYMENTS_HOST] } },
      ...TAKES_OVER,
    ],
    [
      'may be hidden in the target after a stall',
      withEvents(HIDDEN, buildEarlierStall('unreachable')),
      STAYS_STALLED,
    ],
    [
      'is not taken back while the target may hide it',
      [
        withEvents(
          { ...HOSTS_DELETED, sh: { ...EMPTY_OCP, hosts: [PAYMENTS_HOST] } },
          buildRecoveryEvent('roll-back'),
        ),
        {},
      ],
      RETRIES,
    ],
    [
      'may go anywhere without a target',
      { ...SIGHTED, spec: { target: undefined } },
      { outcome: 'moved-out' },
    ],
    [
      'is taken back despite the hosts of a rolled-back takeover',
      withEvents(
        { ...DURING_TAKEOVER, sh: { ...EMPTY_OCP, hosts: [PAYMENTS_HOST] } },
        { type: 'operation-rolled-back', location: 'none' },
        buildRecoveryEvent('roll-back'),
      ),
      ...TAKES_OVER,
    ],
    [
      'stays in a third OCP that is down',
      [...IN_THIRD_OCP, { bj: UNREACHABLE_OCP }, { atSecond: 360 }],
      STAYS_STALLED,
    ],
    [
      'has left a third OCP that lists nothing for five minutes',
      [...IN_THIRD_OCP, { bj: EMPTY_OCP }, { atSecond: 359 }, { atSecond: 360 }],
      { locations: { [PAYMENTS]: 'none' } },
    ],
  ]);
});

describe('a change in a console', () => {
  const RETURNED = withEvents(APPROVED, buildRecoveryEvent('roll-back'), { type: 'backups-recreated' });
  testPlans([
    ['does not count within a minute', [{ hz: {}, readSeconds: 5 }, { atSecond: 64 }], RETRIES],
    [
      'counts after a minute',
      [{ ...APPROVED, sh: managing() }, { atSecond: 60 }],
      buildEarlierStall('managed-twice'),
    ],
    [
      'needs its own minute for each cluster',
      [
        { ...APPROVED_PAIR, hz: managing() },
        { hz: {}, atSecond: 60 },
      ],
      RETRIES,
    ],
    ['needs a new minute for another location', [{ hz: {} }, { sh: managing(), atSecond: 60 }], RETRIES],
    [
      'needs five minutes if the list is empty',
      [{ hz: { ...EMPTY_OCP, hosts: [IDLE_HOST] } }, { atSecond: 299 }],
      RETRIES,
    ],
    ['shows in a new ID', { hz: managing({ id: 4 }) }, 'cluster-returned'],
    [
      'is named if it aborted a move-out',
      { ...RETURNED, hz: movingOut('aborted') },
      { reason: { cause: { code: 'move-out-aborted' } } },
    ],
    [
      'is named if it left a stale record',
      { ...RETURNED, sh: takingOver('aborted') },
      { reason: { cause: { code: 'stale-record' } } },
    ],
  ]);
});

describe('the observation for the status', () => {
  const START = atMinute(30).toISOString();
  const SLOW = {
    ...DURING_MOVE_OUT,
    hz: movingOut('running', { subtasks: [{ id: 1, name: '', status: 'RUNNING' }] }),
  };
  it.each<[string, Given, object]>([
    [
      'has the location and the database state',
      APPROVED,
      {
        locations: { [PAYMENTS]: 'source' },
        databaseStates: { [PAYMENTS]: 'RUNNING' },
        missingClusters: [],
        isUnconfirmed: false,
        watchedSince: undefined,
      },
    ],
    ['forgets the location with a move-out', PREPARED, { locations: undefined }],
    [
      'does not warn of an unconfirmed move',
      [{ hz: {}, bj: managing() }, {}, { atSecond: 30 }],
      {
        locations: { [PAYMENTS]: 'unknown' },
        missingClusters: [PAYMENTS],
        thirdOcps: { [PAYMENTS]: 'bj' },
        isUnconfirmed: true,
        delay: { isLasting: false, failure: { ocp: 'hz' } },
      },
    ],
    [
      'keeps a confirmed move during an outage',
      [{ ...DURING_MOVE_OUT, sh: managing() }, { atSecond: 60 }, { sh: UNREACHABLE_OCP }],
      { locations: { [PAYMENTS]: 'both' } },
    ],
    [
      'does not warn of a brief outage',
      [{ hz: UNREACHABLE_OCP }, { atSecond: 29 }],
      { delay: { isLasting: false }, underControlAt: START, missingClusters: [] },
    ],
    [
      'warns of an outage after 30 seconds',
      [{ ...DURING_MOVE_OUT, hz: UNREACHABLE_OCP }, { atSecond: 30 }],
      {
        delay: { isLasting: true, since: START },
        inconclusiveOcps: ['hz'],
        watchedSince: START,
        underControlAt: undefined,
      },
    ],
    [
      'forgets an outage that is over',
      [{ ...DURING_MOVE_OUT, hz: UNREACHABLE_OCP }, { hz: movingOut('running') }],
      { delay: undefined, inconclusiveOcps: undefined, underControlAt: START, task: { id: 8 } },
    ],
    [
      'names the OCP that does not show an operation',
      AFTER_SENDING_TAKEOVER,
      { delay: { failure: { cause: { code: 'operation-unlisted', ocp: 'sh' } } } },
    ],
    [
      'skips the lists for a minute during a task',
      [SLOW, { sh: UNREACHABLE_OCP, atSecond: 59 }],
      { inconclusiveOcps: undefined },
    ],
    [
      'reads the lists after that minute',
      [SLOW, { hz: UNREACHABLE_OCP, sh: UNREACHABLE_OCP, atSecond: 60 }],
      { inconclusiveOcps: ['hz', 'sh'] },
    ],
    [
      'trusts the list for the other cluster of a pair',
      withEvents(APPROVED_PAIR, ...MOVE_OUT_EVENTS.slice(0, 3)),
      { locations: { 'replica:1001': 'source' } },
    ],
    [
      'shows a successful move-out before it is stored',
      { ...DURING_MOVE_OUT, hz: { ...EMPTY_OCP, tasks: [buildTask(8, 'succeeded')] } },
      { locations: { [PAYMENTS]: 'none' }, thirdOcps: expect.not.objectContaining({ [PAYMENTS]: 'bj' }) },
    ],
    [
      'distrusts a list that lags behind a move-out',
      withEvents({ ...DURING_MOVE_OUT, hz: managing() }, { type: 'operation-succeeded' }),
      { locations: { [PAYMENTS]: 'unknown' } },
    ],
  ])('%s', (_, given, expected) => {
    const { context } = runPlanner(given);
    expect(toMigrationObservation(context.memory, context)).toMatchObject(expected);
  });
});

describe('the observation before an action', () => {
  const FAILED = withEvents(
    { ...DURING_TAKEOVER, sh: takingOver('failed') },
    buildEarlierStall('task-failed'),
  );

  function observe(situation: PlannerCase, action: ActionKind, reads = new Map()): CurrentLocations {
    try {
      return observeForAction(buildContext(situation, {}, reads), action).current;
    } catch (error) {
      if (!(error instanceof IncompleteSnapshotError)) throw error;
      for (const query of error.queries) {
        expect(query).toMatchObject({ timeoutMs: 20_000 });
        reads.set(getQueryKey(query), answerQuery(situation, query));
      }
      return observe(situation, action, reads);
    }
  }

  it.each<[string, PlannerCase, Partial<CurrentLocations>]>([
    [
      'names the unreachable OCPs except the source in a rollback',
      { ...FAILED, hz: UNREACHABLE_OCP, bj: UNREACHABLE_OCP },
      { unreachableOcps: ['bj'], isOperationOcpUnreachable: false, isUnconfirmed: false },
    ],
    [
      'says that the OCP of the task is unreachable',
      { ...FAILED, sh: UNREACHABLE_OCP },
      { isOperationOcpUnreachable: true },
    ],
    [
      'is unconfirmed during a manual task',
      { ...FAILED, hz: takingOver('running') },
      { isUnconfirmed: true },
    ],
    [
      'is confirmed during its own task',
      { ...DURING_TAKEOVER, hz: takingOver('failed'), bj: UNREACHABLE_OCP },
      { isUnconfirmed: false, unreachableOcps: [] },
    ],
    ['is unconfirmed after a surprise', { ...FAILED, bj: managing() }, { isUnconfirmed: true }],
    [
      'keeps the order of unlisted clusters',
      withEvents({ ...APPROVED_PAIR, hz: {} }, buildEarlierStall('rejected')),
      { clusters: ['replica:1001', PAYMENTS] },
    ],
    [
      'puts the current standby first',
      { ...APPROVED_PAIR, hz: managing({ type: 'STANDBY' }) },
      { clusters: [PAYMENTS, 'replica:1001'] },
    ],
    [
      'prefers the role that the target reports',
      { ...APPROVED_PAIR, hz: managing(), sh: managing({ type: 'STANDBY' }) },
      { clusters: [PAYMENTS, 'replica:1001'] },
    ],
    [
      'changes the order if OCP asked for the primary first',
      withEvents({ ...APPROVED_PAIR, hz: {} }, buildEarlierStall('rejected', { kind: 'primary-first' })),
      { clusters: [PAYMENTS, 'replica:1001'] },
    ],
  ])('%s', (_, situation, expected) => {
    expect(observe(situation, 'roll-back')).toMatchObject(expected);
  });

  it('never offers to continue to the target without the target', () => {
    expect(
      observe({ ...FAILED, hz: UNREACHABLE_OCP, sh: UNREACHABLE_OCP }, 'roll-forward').unreachableOcps,
    ).toEqual(['hz']);
  });
});
