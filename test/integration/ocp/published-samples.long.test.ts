/**
 * Serves the example responses of OCP's documentation to the real client. They are not part of this repository, so
 * OCP_SAMPLES names their folder, and the expected values are read from them too.
 */
import { readFileSync } from 'node:fs';
import { pick } from 'es-toolkit';
import { assert, describe, expect, it } from 'vitest';
import { CLUSTER_SCOPE } from '../../../src/domain/backup/backup-scope.ts';
import type { Task } from '../../../src/domain/cluster/task.ts';
import { TAKEOVER_PARAMS } from '../../support/domain/ocp-states.ts';
import { captureOcpError, replyWithText, stubOcp } from '../../support/ocp/stub-server.ts';

const { OCP_SAMPLES } = process.env;
const readSample = (name: string) => readFileSync(`${OCP_SAMPLES}/${name}.json`, 'utf8');
const parseSample = (name: string) => JSON.parse(readSample(name));
const readData = (route: keyof typeof SAMPLES) => parseSample(SAMPLES[route]).data;

/** The first pattern that matches a request's method and path selects its sample. */
const SAMPLES = {
  '/info': 'seen-4.4/info',
  '/ob/clusters': 'V4.3.5/clusters',
  '/servers': 'V4.3.5/cluster-servers',
  '/tenants': 'V4.3.5/cluster-tenants',
  '/hosts': 'V4.2.2-en/hosts',
  '/batchDelete': 'V4.2.2-en/hosts-batchDelete',
  '/hostTypes': 'V4.3.5/hostTypes',
  '/obproxy/clusters': 'V4.3.5/obproxy-clusters',
  '/moveOut': 'V4.3.5/moveOut',
  '/takeOverPreCheck': 'V4.3.5/takeOverPreCheck',
  '/takeOver': 'V4.3.5/takeOver',
  '/instances': 'V4.3.5/tasks',
  '/instances/1': 'V4.3.5/task',
  '/log': 'V4.2.2-en/subtask-log',
  '/retry': 'V4.2.2-en/task-retry',
  '/rollback': 'V4.2.2-en/task-rollback',
  '/skip': 'V4.2.2-en/subtask-skip',
  'GET .*/tenants/.*/backupStrategy': 'V4.3.5/backup-strategy-tenant',
  'POST .*/tenants/.*/backupStrategy': 'V4.3.5/backup-strategy-tenant-create',
  'POST .*/backupStrategy': 'V4.3.5/backup-strategy-cluster-create',
};

function serveSamples(overrides: Partial<typeof SAMPLES> = {}, edit = (text: string) => text) {
  return stubOcp((response, request) => {
    const [, name] =
      Object.entries({ ...SAMPLES, ...overrides }).find(([pattern]) =>
        new RegExp(`${pattern}(\\?|$)`).test(`${request.method} ${request.url}`),
      ) ?? [];
    const reply = name
      ? replyWithText(parseSample(name).status ?? 200, edit(readSample(name)))
      : replyWithText(200);
    reply(response, request);
  });
}

/** Expects each published subtask with its timeout, after those that it waits for. */
function expectSubtasksInOrder(
  { subtasks }: Task,
  published: readonly { id: number; timeout: number; upstreams: number[] }[],
): void {
  const ids = subtasks.map(({ id }) => id);
  expect(ids).toHaveLength(published.length);

  for (const { id, timeout, upstreams } of published) {
    const position = ids.indexOf(id);
    expect(subtasks[position]).toMatchObject({ timeoutSeconds: timeout });
    expect(ids.slice(position).filter((later) => upstreams.includes(later))).toEqual([]);
  }
}

describe.skipIf(!OCP_SAMPLES)("the client, given OCP's published examples", () => {
  it('reads the version without its suffix', async () => {
    const { ocp } = await serveSamples({ '/info': 'V4.2.2-en/info' });

    expect(await ocp.fetchVersion()).toBe(parseSample('V4.2.2-en/info').buildVersion.split('-')[0]);
  });

  it('reads a cluster with its hosts', async () => {
    const [{ id, name, obClusterId, type, status }] = readData('/ob/clusters').contents;
    const [server] = readData('/servers').contents;
    const [host] = readData('/hosts').contents;
    const services = [{ type: 'OB_CLUSTER', name: host.services[0].name }];
    // The pages describe different installations, so the server is given the ID of the listed host.
    const { ocp } = await serveSamples({}, (text) => text.replace(String(server.hostId), String(host.id)));

    expect(await ocp.fetchCluster(id)).toMatchObject({
      name,
      obClusterId,
      type,
      status,
      addresses: [server.ip],
      proxyClusters: [],
      hosts: [
        { id: host.id, address: host.innerIpAddress, status: host.status, zone: server.zoneName, services },
      ],
    });
  });

  it('reads OBProxies and host types', async () => {
    const { ocp } = await serveSamples();
    const [{ workMode, port }] = readData('/obproxy/clusters').contents;
    const [{ id, name }] = readData('/hostTypes').contents;

    expect(await ocp.listProxies()).toMatchObject([{ workMode, servers: [{ sqlPort: port }] }]);
    expect((await ocp.fetchHostOptions()).types).toEqual([{ id, name }]);
  });

  it('starts a move-out, and reads and controls tasks', async () => {
    const { ocp } = await serveSamples();
    const { id, clusterId, subtasks } = readData('/moveOut');

    const task = await ocp.moveOut(1, { deleteHostIds: [], skipHostIds: [] });
    await Promise.all([ocp.retryTask(1), ocp.rollBackTask(1), ocp.skipSubtask(1, 2), ocp.deleteHosts([1])]);

    expect(task).toMatchObject({ id, clusterId, state: 'running' });
    expectSubtasksInOrder(task, subtasks);
    expect(await ocp.listTasks(1)).toMatchObject([{ state: 'rolled-back' }, { state: 'succeeded' }]);
    expect(await ocp.fetchTask(1)).toMatchObject({ id: readData('/instances/1').id, state: 'succeeded' });
    expect((await ocp.fetchSubtaskFailure(1, 2))?.detail).toMatch(/^\[\w+\] \w+$/);
  });

  it("takes a cluster over with the same fields as OceanBase's deployment tool", async () => {
    const { ocp, requestBodies } = await serveSamples();
    const expected = parseSample('seen-4.4/takeOver-request');
    const login = pick(expected, ['address', 'port', 'rootSysPassword', 'proxyroPassword']);
    const { hostTypeId, credentialId, sshPort } = expected.hostInfo;
    const { clusterName } = readData('/takeOverPreCheck');

    const precheck = await ocp.precheckTakeover(login);
    const task = await ocp.takeOver({ ...login, newHosts: { typeId: hostTypeId, credentialId, sshPort } });

    expect(precheck).toMatchObject({ valid: true, unknownHosts: [], cluster: { name: clusterName } });
    expect(requestBodies[1]).toEqual(expected);
    expectSubtasksInOrder(task, readData('/takeOver').subtasks);
  });

  it('turns the published backup strategy into the published request that creates it', async () => {
    const { ocp, requestBodies } = await serveSamples();
    const expected = parseSample('V4.3.5/backup-strategy-tenant-create-request');
    const [owner] = expected.obBackupObjectList;
    owner.tenantId = readData('/tenants').contents[0].id;
    // The page's table requires this field, although its example omits it.
    expected.obBackupScheduleConfig.backupScheduleEnabled = true;

    const [strategy] = (await ocp.fetchBackups(1)).strategies;
    assert(strategy);
    const forTenant = await ocp.createBackupStrategy(owner.clusterId, strategy);
    const forCluster = await ocp.createBackupStrategy(owner.clusterId, { ...strategy, scope: CLUSTER_SCOPE });

    const [taskId] = readData('POST .*/backupStrategy').backupObjectOpsResultList[0].taskIdList;
    expect(requestBodies[0]).toEqual(expected);
    expect([forTenant, forCluster]).toEqual([{ kind: 'accepted' }, { kind: 'accepted', taskId }]);
  });

  it('recognizes the rate limit', async () => {
    const { ocp } = await serveSamples({ '/takeOver': 'V4.2.2-en/rate-limit-429' });

    expect(await captureOcpError(ocp.takeOver(TAKEOVER_PARAMS))).toMatchObject({ outcome: 'not-sent' });
  });
});
