/** Parsing of tasks as OCP documents them, and the body of a move-out request. */
import { describe, expect, it } from 'vitest';
import type { MoveOutParams } from '../../../../src/domain/cluster/cluster-plan.ts';
import {
  captureOcpError,
  replyWithData,
  replyWithError,
  replyWithJson,
  replyWithPage,
  type StubHandler,
  type StubOcpServer,
  startStubOcpServer,
} from '../../../support/stub-server.ts';

let server: StubOcpServer;

const TASKS = '/api/v2/tasks/instances';

async function createStubClient(handlers: Readonly<Record<string, StubHandler>>) {
  server = await startStubOcpServer(handlers);
  return server.createClient().ocp;
}

const subtask = (id: number, upstreams: number[], overrides: object = {}) => ({
  id,
  name: `s${id}`,
  status: 'PENDING',
  operation: 'EXECUTE',
  seriesId: 100 - id,
  upstreams,
  ...overrides,
});
const task = (subtasks: readonly object[]) => ({ id: 1, name: 'out', status: 'RUNNING', subtasks });

describe('a task', () => {
  it.each<[string, object[], number[]]>([
    ['upstreams', [subtask(1, [2]), subtask(2, [3]), subtask(3, [])], [3, 2, 1]],
    [
      'parallelIdx',
      [subtask(1, [9], { parallelIdx: 1 }), subtask(2, [9], { parallelIdx: 0 }), subtask(9, [])],
      [9, 2, 1],
    ],
    [
      'position if nothing else is readable',
      [
        { id: 2, runTime: 0.5, startTime: 7 },
        { id: 1, upstreams: '' },
      ],
      [2, 1],
    ],
    ['the upstreams that are listed', [subtask(1, [2, 77]), subtask(2, [78])], [2, 1]],
  ])('orders its subtasks by %s', async (_name, subtasks, ids) => {
    const ocp = await createStubClient({ [`${TASKS}/1`]: replyWithData(task(subtasks)) });
    expect((await ocp.fetchTask(1))?.subtasks.map(({ id }) => id)).toEqual(ids);
  });

  it('keeps all subtasks even if their dependencies form a cycle', async () => {
    const ocp = await createStubClient({
      [`${TASKS}/1`]: replyWithData(task([subtask(1, [2]), subtask(2, [1])])),
    });
    expect((await ocp.fetchTask(1))?.subtasks).toHaveLength(2);
  });

  const done = { status: 'SUCCESSFUL' };
  it.each<[string, boolean, object, readonly object[]]>([
    ['running', false, { status: 'READY' }, []],
    ['running', false, { status: 'PENDING' }, [{}]],
    ['running', true, { status: 'RUNNING', operation: 'ROLLBACK' }, [done]],
    ['failed', false, { status: 'FAILED' }, [done]],
    ['failed', true, { status: 'FAILED', operation: 'rollback' }, [done]],
    ['succeeded', false, done, [done]],
    ['succeeded', false, done, []],
    ['succeeded', false, done, [done, {}]],
    ['succeeded', false, done, [{ status: 'DISREGARDED' }]],
    ['rolled-back', true, done, [{ operation: 'ROLLBACK' }]],
    ['rolled-back', true, done, [{ status: 'DISREGARDED' }, {}]],
    ['rolled-back', true, { ...done, operation: 'ROLLBACK' }, [done]],
    ['aborted', false, { status: 'ABORTED' }, [done, {}]],
    ['unknown', false, { status: 'SUSPENDED' }, [done, {}]],
  ])('is %s (rollback: %s) for %j with subtasks %j', async (state, isRollback, overrides, subtasks) => {
    const record = { ...task(subtasks.map((fields, index) => subtask(index, [], fields))), ...overrides };
    const ocp = await createStubClient({ [`${TASKS}/1`]: replyWithData(record) });
    expect(await ocp.fetchTask(1)).toMatchObject({ state, isRollback });
  });

  it('counts a subtask that was disregarded as skipped', async () => {
    const ocp = await createStubClient({
      [`${TASKS}/1`]: replyWithData(task([subtask(1, [], { status: 'DISREGARDED' })])),
    });
    expect((await ocp.fetchTask(1))?.subtasks).toMatchObject([{ status: 'SUCCESSFUL' }]);
  });

  it("reports each subtask's host, run count and whether it can be skipped", async () => {
    const tags = [{ clusterId: 5 }, { hostId: 1, svrIp: '10.0.0.1' }];
    const subtasks = [subtask(1, [], { tags, runTime: 2, prohibitSkip: true }), subtask(2, [1])];
    const ocp = await createStubClient({ [`${TASKS}/1`]: replyWithData(task(subtasks)) });
    expect((await ocp.fetchTask(1))?.subtasks).toMatchObject([
      { host: '10.0.0.1', runTime: 2, prohibitSkip: true },
      { host: undefined, prohibitSkip: false },
    ]);
  });

  it('is found in the list by its cluster, with its subtasks', async () => {
    const subtasks = [{ id: 11, name: 's', status: 'PENDING', operation: 'execute' }];
    const listedTask = (id: number, overrides: object) => ({
      id,
      name: 'out',
      status: 'RUNNING',
      subtasks,
      ...overrides,
    });
    const ocp = await createStubClient({
      [TASKS]: replyWithPage([
        listedTask(1, { cluster: { id: 5 }, operation: 'rollback' }),
        listedTask(3, { clusterId: 5 }),
        { id: 0, clusterId: 6, subtasks: [{}] },
        listedTask(2, { cluster: { id: 6 } }),
        listedTask(4, { tags: [{ clusterId: 6 }, {}] }),
      ]),
    });
    expect(await ocp.listTasks(5)).toMatchObject([
      { id: 3, isRollback: false, subtasks: [{ id: 11, operation: 'EXECUTE' }] },
      { id: 1, isRollback: true },
    ]);
  });

  it("is searched for only among its cluster's newest tasks, because there may be thousands", async () => {
    const ocp = await createStubClient({
      [TASKS]: replyWithPage([{ id: 9, name: 'out', status: 'RUNNING' }], { totalElements: 5_000 }),
    });
    expect(await ocp.listTasks(5)).toMatchObject([{ id: 9 }]);
    expect(server.requests).toEqual([`GET ${TASKS}?clusterId=5&page=1&size=50&sort=id%2Cdesc`]);
  });

  it.each(['4001', 'TSK10001', 1002, 'COM10002'])(
    'is undefined when OCP responds with code %s',
    async (code) => {
      const ocp = await createStubClient({ [`${TASKS}/1`]: replyWithError(400, code, 'no') });
      expect(await ocp.fetchTask(1)).toBeUndefined();
    },
  );

  it.each<[string, unknown, string | undefined]>([
    ['the last line', { log: 'a\nb\n' }, 'b'],
    [
      'no passwords',
      { log: `obclient -uroot -pS3cret {"rootSysPassword":"a b"} password=c, host=h` },
      'obclient -uroot -p*** {"rootSysPassword":***} password=***, host=h',
    ],
    [
      'the error above a bare state line',
      { log: 'Disk full\nSet state for subtask: 4711, operation:EXECUTE, state: FAILED\n' },
      'Disk full',
    ],
    [
      'no shell-quoted passwords',
      { log: String.raw`obclient -p'it'\''s mine' pwd='it'"'"'s mine' failed` },
      'obclient -p*** pwd=*** failed',
    ],
    ['an empty log', null, undefined],
  ])("extracts a subtask's failure reason from its log: %s", async (_name, data, expected) => {
    const ocp = await createStubClient({ [`${TASKS}/1/subtasks/2/log`]: replyWithData(data) });
    expect((await ocp.fetchSubtaskFailure(1, 2))?.detail).toBe(expected);
  });

  it('masks all of a known password that contains a separator', async () => {
    const log = 'password=first,second failed';
    const ocp = await createStubClient({ [`${TASKS}/1/subtasks/2/log`]: replyWithData({ log }) });
    expect((await ocp.fetchSubtaskFailure(1, 2, ['first,second']))?.detail).toBe('password=*** failed');
  });

  it("skips OCP's trailing log lines, and never takes the reason from the context, which may contain passwords", async () => {
    const line = (level: string, text: string) =>
      `2026-01-02 03:04:05.678 ${level} 57 --- [pool-1,8ae3,d286] c.o.o.Some$Task : ${text}`;
    const log = [
      '############{EXECUTE}{2026-01-02T03:04:05.678+08:00}############',
      line(' INFO', 'Run subtask, id=1, context=Context(parallelIdx=-1, stringMap={password=a'),
      'b, host_id=3}, listMap={}), executor=10.0.0.1',
      '',
      line('ERROR', 'Task failed'),
      'java.lang.IllegalStateException: wrapped',
      '\tat c.o.o.Some.run(Some.java:5)',
      'Caused by: java.net.ConnectException: 10.0.0.1 refused',
      '\t... 12 more',
      '',
      line(' INFO', 'Set state for subtask: 1, current state: RUNNING, new state: FAILED'),
      '',
    ].join('\n');
    const fetchReason = async (text = '') => {
      const ocp = await createStubClient({ [`${TASKS}/1/subtasks/2/log`]: replyWithData({ log: text }) });
      return (await ocp.fetchSubtaskFailure(1, 2))?.detail;
    };
    expect(await fetchReason(log)).toBe('Caused by: java.net.ConnectException: 10.0.0.1 refused');
    expect(await fetchReason(log.split('java')[0])).toBe('Task failed');
    expect(await fetchReason(log.split(line('ERROR', ''))[0])).toBeUndefined();
  });
});

describe('a move-out', () => {
  const ALL_OPTIONS: MoveOutParams = { deleteHostIds: [1], skipHostIds: [2], keepClusterInfo: true };
  const NO_OPTIONS: MoveOutParams = { deleteHostIds: [], skipHostIds: [] };

  it.each<[string, MoveOutParams, object]>([
    ['4.2.1', ALL_OPTIONS, { deleteHost: false }],
    ['4.3.4', ALL_OPTIONS, { deleteHost: false }],
    [
      '4.3.5',
      NO_OPTIONS,
      { deleteHost: false, deleteHostIds: [], skipOperationHostIds: [], retainClusterInfo: false },
    ],
    [
      '4.3.10-20250101',
      ALL_OPTIONS,
      { deleteHost: false, deleteHostIds: [1], skipOperationHostIds: [2], retainClusterInfo: true },
    ],
  ])('sends only the options that V%s supports', async (buildVersion, params, expected) => {
    const startedTask = { id: 77, name: 'out', status: 'RUNNING', tasks: [subtask(1, [])] };
    const ocp = await createStubClient({
      '/api/v2/info': replyWithJson(200, { buildVersion }),
      '/api/v2/ob/clusters/5/moveOut': replyWithData(startedTask),
    });
    expect(await ocp.moveOut(5, params)).toMatchObject({ id: 77, subtasks: [{ id: 1 }] });
    expect(server.requestBodies).toEqual([expected]);
  });

  it.each([{}, { buildVersion: '' }, { buildVersion: 'unknown' }, { buildVersion: '4' }])(
    'is not sent when the version is unreadable: %j',
    async (info) => {
      const ocp = await createStubClient({ '/api/v2/info': replyWithJson(200, info) });
      await captureOcpError(ocp.moveOut(5, ALL_OPTIONS));
      expect(server.requests.join()).not.toContain('POST');
    },
  );

  it('is not sent until OCP reports its version', async () => {
    let handler = replyWithError(500, 0, '');
    const ocp = await createStubClient({ '/api/v2/info': (...call) => handler(...call) });
    expect((await captureOcpError(ocp.moveOut(5, NO_OPTIONS))).outcome).toBe('unknown');
    expect(server.requests.join()).not.toContain('POST');
    handler = replyWithJson(200, { buildVersion: '4.3.5' });
    expect(await ocp.hasMoveOutOptions()).toBe(true);
  });
});
