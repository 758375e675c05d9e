/**
 * Reading and controlling tasks, and what each version of OCP is sent. A stub server plays the OCP.
 *
 * A client reads OCP's version before the first call that depends on it.
 */
import { describe, expect, it } from 'vitest';
import type { Task } from '../../../../src/domain/cluster/task.ts';
import {
  captureOcpError,
  replyInTurn,
  replyWithData,
  replyWithJson,
  replyWithPage,
  stubOcp,
} from '../../../support/ocp/stub-server.ts';

/** Reads a task that OCP reports with these fields. */
async function fetchTask(fields: object) {
  const { ocp } = await stubOcp(replyWithData({ id: 1, ...fields }));
  return ocp.fetchTask(1);
}

describe("a task's state", () => {
  interface TaskApiCase {
    title: string;
    /** What OCP reports. Each subtask is given by its status, in which DISREGARDED means skipped. */
    reported: { status: string; operation?: string; subtasks?: string[] };
    expected: Pick<Task, 'state' | 'isRollback'>;
  }

  it.each<TaskApiCase>([
    {
      title: 'is running if the task is ready to start',
      reported: { status: 'READY', operation: 'EXECUTE' },
      expected: { state: 'running', isRollback: false },
    },
    {
      title: 'is running, and no rollback, if the task and all its subtasks are still pending',
      reported: { status: 'PENDING', operation: 'EXECUTE', subtasks: ['PENDING'] },
      expected: { state: 'running', isRollback: false },
    },
    {
      title: 'is still running while the task is being canceled',
      reported: { status: 'CANCELING', operation: 'EXECUTE' },
      expected: { state: 'running', isRollback: false },
    },
    {
      title: 'is running during a rollback',
      reported: { status: 'RUNNING', operation: 'ROLLBACK' },
      expected: { state: 'running', isRollback: true },
    },
    {
      title: 'is failed, and no rollback, if the first subtask has failed and the next is pending',
      reported: { status: 'FAILED', operation: 'EXECUTE', subtasks: ['FAILED', 'PENDING'] },
      expected: { state: 'failed', isRollback: false },
    },
    {
      title: 'is a failed rollback even if OCP reports the operation in lower case',
      reported: { status: 'FAILED', operation: 'rollback' },
      expected: { state: 'failed', isRollback: true },
    },
    {
      title: 'is succeeded if a successful task reports no operation',
      reported: { status: 'SUCCESSFUL' },
      expected: { state: 'succeeded', isRollback: false },
    },
    {
      title: 'is succeeded despite a pending subtask if another one has succeeded',
      reported: { status: 'SUCCESSFUL', operation: 'EXECUTE', subtasks: ['SUCCESSFUL', 'PENDING'] },
      expected: { state: 'succeeded', isRollback: false },
    },
    {
      title: 'is succeeded if the only subtask of a successful task was skipped',
      reported: { status: 'SUCCESSFUL', operation: 'EXECUTE', subtasks: ['DISREGARDED'] },
      expected: { state: 'succeeded', isRollback: false },
    },
    {
      // A task that has really succeeded has run its subtasks, so only a rollback explains this.
      title:
        'is rolled back, whatever the operation says, if subtasks are pending again and none has succeeded',
      reported: { status: 'SUCCESSFUL', operation: 'EXECUTE', subtasks: ['DISREGARDED', 'PENDING'] },
      expected: { state: 'rolled-back', isRollback: true },
    },
    {
      title: 'is rolled back if what has succeeded is a rollback',
      reported: { status: 'SUCCESSFUL', operation: 'ROLLBACK', subtasks: ['SUCCESSFUL'] },
      expected: { state: 'rolled-back', isRollback: true },
    },
    {
      title: 'is aborted if the task was aborted',
      reported: { status: 'ABORTED', operation: 'EXECUTE' },
      expected: { state: 'aborted', isRollback: false },
    },
    {
      title: 'is aborted if the task was canceled',
      reported: { status: 'CANCELED', operation: 'EXECUTE' },
      expected: { state: 'aborted', isRollback: false },
    },
    {
      title: 'is unknown if Moveout does not know the status',
      reported: { status: 'SUSPENDED', operation: 'EXECUTE' },
      expected: { state: 'unknown', isRollback: false },
    },
  ])('$title', async ({ reported, expected }) => {
    const subtasks = (reported.subtasks ?? []).map((status, id) => ({ id, status }));

    expect(await fetchTask({ ...reported, subtasks })).toMatchObject(expected);
  });

  it('allows a rollback unless OCP says otherwise', async () => {
    expect(await fetchTask({ status: 'FAILED' })).toMatchObject({ prohibitRollback: false });
  });
});

describe("a task's subtasks", () => {
  const fetchSubtasks = async (subtasks: object[]) => (await fetchTask({ subtasks }))?.subtasks;

  it('may also be listed under `tasks`', async () => {
    expect(await fetchTask({ tasks: [{ id: 4 }] })).toMatchObject({ subtasks: [{ id: 4 }] });
  });

  it('come after the upstreams that they depend on', async () => {
    const subtasks = await fetchSubtasks([
      { id: 1, upstreams: [2] },
      { id: 2, upstreams: [3, 4] },
      { id: 3 },
      { id: 4 },
    ]);

    // Subtasks 3 and 4 depend on nothing, and keep their order.
    expect(subtasks).toMatchObject([{ id: 3 }, { id: 4 }, { id: 2 }, { id: 1 }]);
  });

  it('are otherwise ordered by their parallel index, after those that have none', async () => {
    const subtasks = await fetchSubtasks([{ id: 1, parallelIdx: 1 }, { id: 2, parallelIdx: 0 }, { id: 3 }]);

    expect(subtasks).toMatchObject([{ id: 3 }, { id: 2 }, { id: 1 }]);
  });

  it('are each listed once, even with a missing upstream, a cycle or unreadable fields', async () => {
    const subtasks = await fetchSubtasks([
      { id: 1, upstreams: [77] },
      { id: 2, upstreams: [2] },
      { id: 3, upstreams: '', startTime: 7, tags: 7 },
    ]);

    expect(subtasks).toMatchObject([{ id: 1 }, { id: 2 }, { id: 3 }]);
  });

  it('have a host only if they work on exactly one', async () => {
    const subtasks = await fetchSubtasks([
      { id: 1, tags: [{}, { svrIp: 'a' }] },
      { id: 2, tags: [{ svrIp: 'a' }, { svrIp: 'b' }] },
    ]);

    expect(subtasks).toMatchObject([{ host: 'a' }, { host: undefined }]);
  });

  it('have a timeout only if it is positive', async () => {
    const subtasks = await fetchSubtasks([
      { id: 1, timeout: 60 },
      { id: 2, timeout: 0 },
    ]);

    expect(subtasks).toMatchObject([{ timeoutSeconds: 60 }, { timeoutSeconds: undefined }]);
  });

  it('may be skipped unless OCP says otherwise', async () => {
    const subtasks = await fetchSubtasks([{ id: 1, prohibitSkip: true }, { id: 2 }]);

    expect(subtasks).toMatchObject([{ prohibitSkip: true }, { prohibitSkip: false }]);
  });

  it('count as successful once they were skipped', async () => {
    expect(await fetchSubtasks([{ id: 1, status: 'DISREGARDED' }])).toMatchObject([{ status: 'SUCCESSFUL' }]);
  });

  it('get a kind of failure from their name only if they have failed', async () => {
    const subtasks = await fetchSubtasks([
      { id: 1, name: 'Pre check for create host', status: 'FAILED' },
      { id: 2, name: 'Pre check for create host', status: 'DISREGARDED' },
    ]);

    // This is OCP's name for the subtask that checks a new host.
    expect(subtasks).toMatchObject([{ failureKind: 'host-check-failed' }, { failureKind: undefined }]);
  });

  it("are skipped by their own ID and their task's", async () => {
    const { ocp, requests } = await stubOcp(replyWithData(null));

    await ocp.skipSubtask(7, 8);

    expect(requests).toEqual(['POST /api/v2/tasks/instances/7/subtasks/8/skip']);
  });
});

describe('the task list of cluster 5', () => {
  it('is only the newest page of 50, because a cluster may have thousands of tasks', async () => {
    const { ocp, requests } = await stubOcp(replyWithPage([{ id: 1 }], { totalElements: 5_000 }));

    await ocp.listTasks(5);

    expect(requests).toEqual(['GET /api/v2/tasks/instances?clusterId=5&page=1&size=50&sort=id%2Cdesc']);
  });

  it("has the newest task first, and none of another cluster's, even if OCP ignores the query", async () => {
    const ofUnknownCluster = { id: 1, clusterId: '', cluster: {}, tags: 7 };
    const ofOtherCluster = { id: 2, cluster: { id: 6 } };
    // Tags count only if the task does not name its cluster.
    const ofThisCluster = { id: 3, clusterId: 5, tags: [{ clusterId: 6 }] };
    const taggedWithOtherCluster = { id: 4, tags: [{ clusterId: 6 }, {}], subtasks: [{}] };
    const { ocp } = await stubOcp(
      replyWithPage([ofUnknownCluster, ofOtherCluster, ofThisCluster, taggedWithOtherCluster]),
    );

    // A higher ID is newer. A task whose cluster is unknown stays, because it may be this one's.
    expect(await ocp.listTasks(5)).toMatchObject([{ id: ofThisCluster.id }, { id: ofUnknownCluster.id }]);
  });
});

describe("an OCP's version", () => {
  // Every move-out says `deleteHost: false`. V4.3.5 added the lists of hosts and `retainClusterInfo`, by default false.
  const hostOptions = { deleteHostIds: [1], skipHostIds: [2] };

  function connectToVersion(buildVersion: string) {
    const moveOutTask = { id: 77 };
    return stubOcp(replyInTurn(replyWithJson(200, { buildVersion }), moveOutTask));
  }

  it.each(['4.3.1', '4.3.2', '4.3.4_bp1'])(
    '%s gets a move-out without the options of V4.3.5',
    async (version) => {
      const { ocp, requestBodies } = await connectToVersion(version);

      await ocp.moveOut(5, hostOptions);

      expect(requestBodies).toEqual([{ deleteHost: false }]);
    },
  );

  it.each(['V4.3.5-20250101', '4.3.10', '4.4'])(
    '%s gets a move-out with the options that came with V4.3.5',
    async (version) => {
      const { ocp, requestBodies } = await connectToVersion(version);

      await ocp.moveOut(5, hostOptions);

      expect(requestBodies).toEqual([
        { deleteHost: false, deleteHostIds: [1], skipOperationHostIds: [2], retainClusterInfo: false },
      ]);
    },
  );

  it('4.3.1 has no API for the backup strategies of tenants, which came with V4.3.2', async () => {
    const { ocp } = await connectToVersion('4.3.1');

    expect(await ocp.fetchBackupSupport()).toEqual({ hasTenantStrategyApi: false, needsFirstBackups: false });
  });

  it.each(['4.3.2', '4.3.4_bp1', '4.3.10', '4.4'])(
    '%s has the tenant strategies that came with V4.3.2, and needs no first backup, as only V4.3.5 does',
    async (version) => {
      const { ocp } = await connectToVersion(version);

      expect(await ocp.fetchBackupSupport()).toEqual({
        hasTenantStrategyApi: true,
        needsFirstBackups: false,
      });
    },
  );

  it('V4.3.5 needs a first backup by hand, whatever its build', async () => {
    const { ocp } = await connectToVersion('V4.3.5-20250101');

    expect(await ocp.fetchBackupSupport()).toEqual({ hasTenantStrategyApi: true, needsFirstBackups: true });
  });

  it('must be readable before a move-out is sent, and is read again after a failure', async () => {
    const { ocp, requestBodies } = await stubOcp(
      replyInTurn({ buildVersion: '4' }, { buildVersion: '4.3.5' }),
    );

    // A bare "4" is not a version, so this fails. The next read gets 4.3.5, which has the move-out options.
    await captureOcpError(ocp.moveOut(5, hostOptions));

    expect(requestBodies).toEqual([]);
    expect(await ocp.hasMoveOutOptions()).toBe(true);
  });

  it('is cached for five minutes, after which an upgrade is noticed', async () => {
    // The move-out options came with V4.3.5.
    const { ocp, clock } = await stubOcp(replyInTurn({ buildVersion: '4.3.4' }, { buildVersion: '4.3.5' }));
    expect(await ocp.hasMoveOutOptions()).toBe(false);

    clock.nowMs += 5 * 60_000 - 1;
    expect(await ocp.hasMoveOutOptions()).toBe(false);

    clock.nowMs += 1;
    expect(await ocp.hasMoveOutOptions()).toBe(true);
  });

  it('bypasses that cache when a caller asks for the version itself', async () => {
    const { ocp } = await stubOcp(replyInTurn({ buildVersion: '4.3.5' }, { buildVersion: '4.4.0' }));
    await ocp.hasMoveOutOptions();

    expect(await ocp.fetchVersion()).toBe('4.4.0');
  });
});
