/** In the first request, `payments` has left OCP hz, and its takeover is due at minute 5. `loyalty` follows later. */

import { describe, expect, it } from 'vitest';
import type { OcpListing } from '../../../../src/domain/cluster/cluster.ts';
import type { FailedTakeover } from '../../../../src/domain/cluster/warning.ts';
import type { RequestSpec } from '../../../../src/domain/events/events.ts';
import { listFailedTakeovers } from '../../../../src/domain/request/failed-takeovers.ts';
import { ORDERS_CLUSTER } from '../../../support/domain/clusters.ts';
import {
  buildRequest,
  type EventFields,
  type RequestBuilder,
} from '../../../support/domain/request-builder.ts';
import {
  atMinute,
  isoAtMinute,
  LOYALTY,
  PAYMENTS,
  REQUEST_ID,
  TWO_MIGRATIONS,
} from '../../../support/domain/requests.ts';

const LATER_ID = 'MO-LATER1';
const BOTH_SPECS = TWO_MIGRATIONS.migrations?.flat() ?? [];
const CLOCK_STALL: EventFields<'stalled'> = { reason: 'task-failed', failure: { kind: 'clock-skew' } };
const CLOCK_FAILURE: FailedTakeover = {
  code: 'takeover-failed',
  ocp: 'sh',
  cluster: PAYMENTS,
  requestId: REQUEST_ID,
  at: isoAtMinute(5),
  stage: 'task',
  kind: 'clock-skew',
};

const moveOut = (spec?: Partial<RequestSpec>) => buildRequest(spec).approve().moveOut().atMinute(5);
/** `payments` is the standby here, and `loyalty` its primary. */
const moveOutPair = () => moveOut({ migrations: [BOTH_SPECS] });
const failClockCheck = () => moveOut().startTask('takeover').stall(CLOCK_STALL).atMinute(20);
const retry = () => failClockCheck().chooseRecovery('retry').record({ type: 'task-recovery-sent' });
const beginReturn = () => failClockCheck().chooseRecovery('roll-back').record({ type: 'task-recovery-sent' });
const abort = () => beginReturn().record({ type: 'operation-rolled-back', location: 'none' });
const requestLater = (spec?: Partial<RequestSpec>) =>
  buildRequest({ migrations: [BOTH_SPECS.slice(1)], ...spec }, { id: LATER_ID, requestedAt: atMinute(10) });
const moveOutLater = (spec?: Partial<RequestSpec>) => requestLater(spec).approve().moveOut();

/** The OCP also has a running cluster `orders`. */
function listPayments(ocp: string, status: string): OcpListing {
  const clusters = [
    { ...ORDERS_CLUSTER, ocp },
    { ...ORDERS_CLUSTER, ocp, name: 'payments', obClusterId: 1001, status },
  ];
  return { kind: 'readable', ocp, clusters, hosts: [] };
}

interface Case {
  readonly title: string;
  readonly requests: readonly RequestBuilder[];
  /** The key of the cluster that is requested now. By default, it is one without an earlier takeover. */
  readonly cluster?: string;
  readonly listings?: readonly OcpListing[];
  readonly expected: readonly Partial<FailedTakeover>[];
}

const CASES: readonly Case[] = [
  {
    title: 'names the cluster, time, cause and request of a failed task',
    requests: [failClockCheck()],
    expected: [CLOCK_FAILURE],
  },
  {
    title: 'names the failed subtask',
    requests: [
      moveOut()
        .startTask('takeover')
        .stall({
          reason: 'task-failed',
          task: { prohibitRollback: true, subtasks: [{ id: 1, name: 'Install agent' }] },
        }),
    ],
    expected: [{ stage: 'task', subtask: 'Install agent' }],
  },
  {
    title: 'counts a failed task without a failed subtask',
    requests: [
      moveOut()
        .startTask('takeover')
        .stall({ ...CLOCK_STALL, task: { prohibitRollback: true, subtasks: [] } }),
    ],
    expected: [CLOCK_FAILURE],
  },
  {
    title: 'counts a task that fails once a wrong password is corrected',
    requests: [
      moveOut()
        .stall({ reason: 'rejected', failure: { kind: 'wrong-password' } })
        .chooseRecovery('retry')
        .startTask('takeover')
        .stall(CLOCK_STALL),
    ],
    expected: [CLOCK_FAILURE],
  },
  {
    title: 'ignores the failed rollback of a move-out',
    requests: [
      buildRequest()
        .approve()
        .startTask('move-out')
        .stall({ reason: 'task-failed' })
        .chooseRecovery('roll-back')
        .stall({ reason: 'task-failed' }),
    ],
    expected: [],
  },
  {
    title: 'counts the refused return of a standby whose primary is still in the source',
    requests: [
      buildRequest({ migrations: [BOTH_SPECS] })
        .approve()
        .startTask('move-out')
        .completeTask()
        .stall({ reason: 'rejected' })
        .chooseRecovery('roll-back')
        .stall({ reason: 'rejected' }),
    ],
    expected: [{ ocp: 'hz', cluster: PAYMENTS }],
  },
  {
    title: 'counts a refused call',
    requests: [moveOut().send('takeover').rejectOperation({ code: 'OBE10001' })],
    expected: [{ stage: 'refusal', errorCode: 'OBE10001' }],
  },
  {
    title: "blames a pair's first refused precheck on the primary",
    requests: [moveOutPair().stall({ reason: 'rejected' })],
    expected: [{ stage: 'refusal', cluster: LOYALTY }],
  },
  {
    title: 'blames the standby once its primary has arrived',
    requests: [moveOutPair().startTask('takeover').completeTask().stall({ reason: 'rejected' })],
    expected: [{ cluster: PAYMENTS }],
  },
  {
    title: "ignores a refusal between a pair's move-outs",
    requests: [
      requestLater({ migrations: [BOTH_SPECS] })
        .approve()
        .start()
        .startTask('move-out')
        .completeTask()
        .stall({ reason: 'rejected' }),
    ],
    expected: [],
  },
  {
    title: 'ignores a refused move-out',
    requests: [buildRequest().approve().start().send('move-out').rejectOperation()],
    expected: [],
  },
  {
    title: 'ignores a target that is only unreachable',
    requests: [moveOut().stall({ reason: 'unreachable' })],
    expected: [],
  },
  { title: 'forgets a failure after a successful retry', requests: [retry().completeTask()], expected: [] },
  { title: 'keeps a failure while its retry runs', requests: [retry()], expected: [CLOCK_FAILURE] },
  {
    title: 'forgets a failure after a later success, in any order of the requests',
    requests: [moveOutLater().takeOver(), failClockCheck()],
    expected: [],
  },
  {
    title: 'keeps a failure after a success in another OCP',
    requests: [failClockCheck(), moveOutLater({ target: 'bj' }).takeOver()],
    expected: [CLOCK_FAILURE],
  },
  {
    title: 'takes the later of two failures',
    requests: [failClockCheck(), moveOutLater().stall({ reason: 'rejected' })],
    expected: [{ cluster: LOYALTY, requestId: LATER_ID }],
  },
  {
    title: "counts a retry that fails after another cluster's success",
    requests: [retry().stall(CLOCK_STALL), moveOutLater().takeOver()],
    expected: [{ at: isoAtMinute(20) }],
  },
  {
    title: 'counts a failed retry in the console',
    requests: [failClockCheck().record({ type: 'stall-cleared' }).stall(CLOCK_STALL)],
    expected: [{ at: isoAtMinute(20) }],
  },
  {
    title: 'keeps the time of a failure that is reported again after an outage',
    requests: [
      failClockCheck().stall({ reason: 'unreachable' }).record({ type: 'stall-cleared' }).stall(CLOCK_STALL),
    ],
    expected: [CLOCK_FAILURE],
  },
  {
    title: 'keeps the cause if OCP refuses the retry',
    requests: [retry().stall({ reason: 'task-failed', failure: { ocp: 'sh', kind: 'permission-denied' } })],
    expected: [CLOCK_FAILURE],
  },
  ...(['wrong-password', 'wrong-proxyro-password'] as const).map((kind) => ({
    title: `looks past a later ${kind}`,
    requests: [failClockCheck(), moveOutLater().stall({ reason: 'rejected', failure: { kind } })],
    expected: [CLOCK_FAILURE],
  })),
  {
    title: 'looks past a later task that failed with one of its hosts offline',
    requests: [
      failClockCheck(),
      moveOutLater()
        .startTask('takeover')
        .stall({
          reason: 'task-failed',
          task: {
            prohibitRollback: true,
            subtasks: [
              { id: 1, name: 'Install agent' },
              { id: 2, name: 'Install agent', isOffline: true },
            ],
          },
        }),
    ],
    expected: [CLOCK_FAILURE],
  },
  {
    title: 'keeps the cause if a return cannot undo the task',
    requests: [beginReturn().stall({ reason: 'task-failed' })],
    expected: [CLOCK_FAILURE],
  },
  {
    title: 'keeps a failure after the cluster has returned',
    requests: [
      abort()
        .takeOver('source')
        .check({ ocps: ['hz'] })
        .end('rolled-back'),
    ],
    expected: [CLOCK_FAILURE],
  },
  {
    title: 'counts a failed return only against the source',
    requests: [abort().stall({ reason: 'rejected' })],
    expected: [{ ocp: 'hz', stage: 'refusal' }, CLOCK_FAILURE],
  },
  {
    title: 'forgets a failure once a check has seen the cluster there, even if it has left again',
    requests: [
      failClockCheck()
        .end('handed-off')
        .check({ ocps: ['bj', 'sh'] })
        .check({ ocps: [] }),
    ],
    expected: [],
  },
  {
    title: 'forgets a failure once a later request has found the cluster there',
    requests: [failClockCheck(), requestLater({ source: 'sh', target: 'bj', ...TWO_MIGRATIONS })],
    expected: [],
  },
  {
    title: 'keeps a failure if only another cluster was seen there',
    requests: [failClockCheck(), requestLater({ source: 'sh', target: 'bj' })],
    expected: [CLOCK_FAILURE],
  },
  {
    title: 'forgets a failure if the OCP manages the cluster now',
    requests: [failClockCheck()],
    listings: [listPayments('hz', 'MOVED_OUT'), listPayments('sh', 'RUNNING')],
    expected: [],
  },
  {
    title: 'keeps a failure if the OCP lists the cluster only as Taking Over',
    requests: [failClockCheck()],
    listings: [listPayments('hz', 'RUNNING'), listPayments('sh', 'TAKINGOVER')],
    expected: [CLOCK_FAILURE],
  },
  {
    title: "keeps a cluster's own failure after another cluster's success",
    requests: [failClockCheck(), moveOutLater().takeOver()],
    cluster: PAYMENTS,
    expected: [CLOCK_FAILURE],
  },
  {
    title: "lists a cluster's own failure once if it is also the latest",
    requests: [failClockCheck()],
    cluster: PAYMENTS,
    expected: [CLOCK_FAILURE],
  },
  {
    title: "lists a cluster's own failure beside another cluster's later one",
    requests: [failClockCheck(), moveOutLater().stall({ reason: 'rejected' })],
    cluster: PAYMENTS,
    expected: [{ cluster: LOYALTY }, CLOCK_FAILURE],
  },
  {
    title: "forgets a cluster's own failure after its own success",
    requests: [retry().completeTask()],
    cluster: PAYMENTS,
    expected: [],
  },
  {
    title: "forgets a cluster's own failure once it was seen there",
    requests: [
      failClockCheck()
        .end('handed-off')
        .check({ ocps: ['sh'] }),
      moveOutLater().takeOver(),
    ],
    cluster: PAYMENTS,
    expected: [],
  },
  {
    title: "ignores a cluster's own wrong password",
    requests: [moveOut().stall({ reason: 'rejected', failure: { kind: 'wrong-password' } })],
    cluster: PAYMENTS,
    expected: [],
  },
];

describe('listFailedTakeovers', () => {
  it.each(CASES)('$title', ({ requests, cluster = 'orders:1002', listings = [], expected }) => {
    const failures = listFailedTakeovers(
      requests.map(({ request }) => request),
      listings,
      cluster,
    );

    expect(failures).toMatchObject(expected);
  });
});
