/** Reading and controlling tasks, and what each version of OCP is sent. */
import { expect, it } from 'vitest';
import {
  captureOcpError,
  replyInTurn,
  replyWithData,
  replyWithJson,
  replyWithPage,
  stubOcp,
} from '../../../support/ocp/stub-server.ts';

async function fetchTask(fields: object) {
  const { ocp } = await stubOcp(replyWithData({ id: 1, ...fields }));
  return ocp.fetchTask(1);
}

it.each([
  ['READY EXECUTE', 'running', false],
  ['PENDING EXECUTE PENDING', 'running', false],
  ['CANCELING EXECUTE', 'running', false],
  ['RUNNING ROLLBACK', 'running', true],
  ['FAILED EXECUTE FAILED PENDING', 'failed', false],
  ['FAILED rollback', 'failed', true],
  ['SUCCESSFUL', 'succeeded', false],
  ['SUCCESSFUL EXECUTE SUCCESSFUL PENDING', 'succeeded', false],
  ['SUCCESSFUL EXECUTE DISREGARDED', 'succeeded', false],
  ['SUCCESSFUL EXECUTE DISREGARDED PENDING', 'rolled-back', true],
  ['SUCCESSFUL ROLLBACK SUCCESSFUL', 'rolled-back', true],
  ['ABORTED EXECUTE', 'aborted', false],
  ['CANCELED EXECUTE', 'aborted', false],
  ['SUSPENDED EXECUTE', 'unknown', false],
])('reads the status, operation and subtasks %j as %s (rollback: %s)', async (words, state, isRollback) => {
  const [status, operation, ...statuses] = words.split(' ');
  const subtasks = statuses.map((status, id) => ({ id, status }));
  expect(await fetchTask({ status, operation, subtasks })).toMatchObject({
    state,
    isRollback,
    prohibitRollback: false,
  });
});

it('orders subtasks by their upstreams and parallel index, despite cycles and unreadable fields', async () => {
  const name = 'Pre check for create host';
  const task = await fetchTask({
    tasks: [
      { id: 1, upstreams: [3], parallelIdx: 1, name, status: 'DISREGARDED' },
      { id: 2, upstreams: '', parallelIdx: 0, name, status: 'FAILED', startTime: 7 },
      {
        id: 3,
        upstreams: [77, 4, 5],
        tags: [{}, { svrIp: 'a' }],
        timeout: 60,
        prohibitSkip: true,
      },
      { id: 4, upstreams: [4], tags: [{ svrIp: 'a' }, { svrIp: 'b' }], timeout: 0 },
      { id: 5, tags: 7 },
    ],
  });
  expect(task?.subtasks).toMatchObject([
    { id: 4, host: undefined, timeoutSeconds: undefined, prohibitSkip: false },
    { id: 5 },
    { id: 3, host: 'a', timeoutSeconds: 60, prohibitSkip: true },
    { id: 2, failureKind: 'host-check-failed' },
    { id: 1, failureKind: undefined, status: 'SUCCESSFUL' },
  ]);
});

it('lists the newest tasks that may belong to the cluster, even if OCP ignores the query', async () => {
  const tasks = [
    { id: 1, clusterId: '', cluster: {}, tags: 7 },
    { id: 2, cluster: { id: 6 } },
    { id: 3, clusterId: 5, tags: [{ clusterId: 6 }] },
    { id: 4, tags: [{ clusterId: 6 }, {}], subtasks: [{}] },
  ];
  const { ocp, requests } = await stubOcp(replyWithPage(tasks, { totalElements: 5_000 }));
  expect(await ocp.listTasks(5)).toMatchObject([{ id: 3 }, { id: 1 }]);
  expect(requests).toEqual(['GET /api/v2/tasks/instances?clusterId=5&page=1&size=50&sort=id%2Cdesc']);
});

it('skips the given subtask of the given task', async () => {
  const { ocp, requests } = await stubOcp(replyWithData(null));
  await ocp.skipSubtask(7, 8);
  expect(requests).toEqual(['POST /api/v2/tasks/instances/7/subtasks/8/skip']);
});

const PARAMS = { deleteHostIds: [1], skipHostIds: [2] };
const OPTIONS = { deleteHostIds: [1], skipOperationHostIds: [2], retainClusterInfo: false };

it.each([
  ['4.3.1', {}, false, false],
  ['4.3.2', {}, true, false],
  ['4.3.4_bp1', {}, true, false],
  ['V4.3.5-20250101', OPTIONS, true, true],
  ['4.3.10', OPTIONS, true, false],
  ['4.4', OPTIONS, true, false],
])(
  'knows what version %s supports',
  async (buildVersion, options, hasTenantStrategyApi, needsFirstBackups) => {
    const { ocp, requestBodies } = await stubOcp(
      replyInTurn(replyWithJson(200, { buildVersion }), { id: 77 }),
    );
    await ocp.moveOut(5, PARAMS);
    expect(requestBodies).toEqual([{ deleteHost: false, ...options }]);
    expect(await ocp.fetchBackupSupport()).toEqual({ hasTenantStrategyApi, needsFirstBackups });
  },
);

it('sends no move-out until it knows the version, and notices an upgrade after five minutes', async () => {
  const versions = ['4', '4.3.4', '4.3.5', '4.4.0'].map((buildVersion) => ({ buildVersion }));
  const { ocp, requestBodies, clock } = await stubOcp(replyInTurn(...versions));
  await captureOcpError(ocp.moveOut(5, PARAMS));
  expect(requestBodies).toEqual([]);
  expect(await ocp.hasMoveOutOptions()).toBe(false);
  clock.nowMs += 300_000;
  expect(await ocp.hasMoveOutOptions()).toBe(true);
  expect(await ocp.fetchVersion()).toBe('4.4.0');
});
