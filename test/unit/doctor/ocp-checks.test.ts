/** Doctor's checks of the OCPs. */
import { describe, expect, it, vi } from 'vitest';
import { loadConfig } from '../../../src/config/config.ts';
import { findReadProblems, logOcpProblems } from '../../../src/doctor/ocp-checks.ts';
import type { Failure } from '../../../src/domain/failure/failure.ts';
import { createLogger } from '../../../src/observability/logger.ts';
import { type OcpClient, OcpError } from '../../../src/ports/ocp-client.ts';
import {
  replyWithData,
  replyWithError,
  replyWithJson,
  replyWithPage,
  type StubHandler,
  startStubOcpServer,
} from '../../support/ocp/stub-server.ts';
import { createHealthyOcp, RUNNING_MOVEOUT, runDoctorCheck } from './doctor-checks.ts';

const SHOP = { id: 1, name: 'shop', obClusterId: 1, status: 'RUNNING', addresses: ['10.0.0.1'] };

const neverRespond = () => new Promise(() => undefined);

/** Returns a call that OCP rejects. A failure's `detail` holds OCP's own words, and its `message` Moveout's. */
function createRejectedCall(failure: Failure): () => Promise<never> {
  return () => Promise.reject(new OcpError(failure, { outcome: 'rejected' }));
}

describe("the check of an OCP's reads", () => {
  /** Checks the only OCP, which is healthy except for these calls. */
  const checkOcp = (calls: object) => runDoctorCheck('OCP hz', { ocps: [createHealthyOcp('hz', calls)] });

  it('gives the version and the number of clusters, without Moved Out records', async () => {
    const result = await checkOcp({ listClusters: async () => [SHOP, { ...SHOP, status: 'MOVED_OUT' }] });

    expect(result?.message).toBe('Version 4.3.5, 1 cluster.');
  });

  it('says that an empty OCP has 0 clusters', async () => {
    const result = await checkOcp({ listClusters: async () => [] });

    expect(result?.message).toBe('Version 4.3.5, 0 clusters.');
  });

  it.each(['4.3.3', '4.3.10', '4.5.1.2'])(
    'passes for version %s, whose first three numbers are from 4.3.3 to 4.5.1',
    async (version) => {
      expect(await checkOcp({ fetchVersion: async () => version })).toMatchObject({ kind: 'passed' });
    },
  );

  it.each(['4.3.2', '4.5.2', '4.10'])(
    'warns about version %s, which is not from 4.3.3 to 4.5.1',
    async (version) => {
      expect(await checkOcp({ fetchVersion: async () => version })).toMatchObject({ kind: 'warning' });
    },
  );

  it('says which hosts not to add when it sends the reader to Add Host for a host type', async () => {
    const hz = createHealthyOcp('hz', {
      fetchHostOptions: async () => ({ credentials: [{ id: 1 }], types: [] }),
    });

    expect(await runDoctorCheck('OCP hz', { ocps: [hz, createHealthyOcp('sh')] })).toMatchObject({
      message: expect.stringContaining('Do not add a host that another OCP still lists'),
    });
  });

  describe.each([
    { missing: 'SSH credential', hostOptions: { credentials: [], types: [{ id: 1 }] } },
    { missing: 'host type', hostOptions: { credentials: [{ id: 1 }], types: [] } },
  ])('if it has no $missing, which a takeover needs', ({ missing, hostOptions }) => {
    const hz = createHealthyOcp('hz', { fetchHostOptions: async () => hostOptions });

    it('warns if there is another OCP', async () => {
      expect(await runDoctorCheck('OCP hz', { ocps: [hz, createHealthyOcp('sh')] })).toMatchObject({
        kind: 'warning',
        message: expect.stringContaining(`no ${missing}`),
      });
    });

    it('passes if it is the only OCP, which cannot be a target', async () => {
      expect(await runDoctorCheck('OCP hz', { ocps: [hz] })).toMatchObject({ kind: 'passed' });
    });
  });

  it("fails and names the OCP's URL setting if it never responds", async () => {
    expect(await checkOcp({ listClusters: neverRespond })).toMatchObject({
      kind: 'failed',
      message: expect.stringContaining('OCP_HZ_URL'),
    });
  });

  it('fails if the OCP does not reveal its SSH credentials at all, unless it is the only OCP', async () => {
    const calls = { fetchHostOptions: async () => ({ credentials: undefined, types: [] }) };
    const ocps = [createHealthyOcp('hz', calls), createHealthyOcp('sh')];

    expect(await checkOcp(calls)).toMatchObject({ kind: 'passed' });
    expect(await runDoctorCheck('OCP hz', { ocps })).toMatchObject({
      kind: 'failed',
      message: expect.stringContaining('SSH credentials'),
    });
  });

  it('reads one managed cluster of each OceanBase version, and reports every denial', async () => {
    const listClusters = async () => [
      { id: 1, obVersion: '4.2' },
      { id: 2, obVersion: '4.2' },
      { id: 3, obVersion: '3.2' },
      { id: 4, obVersion: '2.2', status: 'MOVED_OUT' },
    ];
    const fetchCluster = (id: number) =>
      Promise.reject(new OcpError({ message: `Cluster ${id} is denied.` }, { outcome: 'rejected' }));

    expect(await checkOcp({ listClusters, fetchCluster })).toMatchObject({
      kind: 'failed',
      // Either 1 or 2 may stand for version 4.2. Cluster 4 has moved out, so it is not read.
      message: expect.stringMatching(/: Cluster [12] is denied\. Cluster 3 is denied\.$/),
    });
  });

  it('tries a rejected login only once, because more attempts may lock the account', async () => {
    const rejectLogin = vi.fn(createRejectedCall({ kind: 'login-rejected' }));
    const hz = {
      name: 'hz',
      listClusters: rejectLogin,
      precheckTakeover: rejectLogin,
      fetchVersion: rejectLogin,
    };

    await runDoctorCheck('OCP hz', { ocps: [createHealthyOcp('sh'), hz] });

    expect(rejectLogin).toHaveBeenCalledOnce();
  });
});

describe('the checks of a single OCP', () => {
  it('ask for nothing that only a takeover needs', async () => {
    const options = { ocps: [createHealthyOcp('hz')] };

    expect(await runDoctorCheck('Access from OCP to the hosts', options)).toBeUndefined();
    expect((await runDoctorCheck('Other OCP operations', options))?.message).not.toContain('takeover');
  });
});

describe("the problems in an OCP's responses", () => {
  const CLUSTERS_PATH = '/api/v2/ob/clusters';
  const API_CLUSTER = {
    id: 6,
    name: 'shop',
    obClusterId: 1001,
    type: 'PRIMARY',
    status: 'RUNNING',
    obVersion: '4.2',
  };
  /** A value from OCP, which must not reach Slack. */
  const SECRET = 'secret<!channel>';

  /** A healthy OCP with the cluster 6 and its tenant 9. Neither has a backup strategy, which is what BAK21006 means. */
  const HEALTHY_HANDLERS = {
    '/api/v2/info': replyWithJson(200, { buildVersion: '4.4.1-20250101120000' }),
    [CLUSTERS_PATH]: replyWithPage([API_CLUSTER]),
    '/api/v2/compute/hosts': replyWithPage([]),
    '/api/v2/compute/hostTypes': replyWithPage([]),
    '/api/v2/profiles/me/credentials': replyWithPage([]),
    '/api/v2/obproxy/clusters': replyWithPage([]),
    '/api/v2/tasks/instances': replyWithPage([]),
    [`${CLUSTERS_PATH}/6/servers`]: replyWithData({ contents: [] }),
    [`${CLUSTERS_PATH}/6/tenants`]: replyWithPage([{ id: 9, name: 'pay' }]),
    [`${CLUSTERS_PATH}/6/backup/config/backupStrategy`]: replyWithError(400, 'BAK21006', 'none'),
    [`${CLUSTERS_PATH}/6/tenants/9/backup/config/backupStrategy`]: replyWithData(null),
  };

  it.each<{ title: string; path: string; reply: StubHandler; problem: RegExp }>([
    {
      title: 'name the path and the field of an invalid cluster ID, but not its value',
      path: CLUSTERS_PATH,
      reply: replyWithPage([{ ...API_CLUSTER, obClusterId: SECRET }]),
      problem: /ob\/clusters.*obClusterId/,
    },
    {
      title: 'name the path and the field of an unknown task status, but not the task',
      path: '/api/v2/tasks/instances',
      reply: replyWithPage([
        { id: 1, name: SECRET, status: 'SUSPENDED' },
        { id: 2, name: 'Backup', status: 'RUNNING' },
      ]),
      problem: /instances, status/,
    },
    {
      title: "name the path and the missing schedule of a tenant's backup strategy, but none of its values",
      path: `${CLUSTERS_PATH}/6/tenants/9/backup/config/backupStrategy`,
      reply: replyWithData({ id: 1, backupMode: SECRET }),
      problem: /tenants\/9\/.*backupStrategy, data.obBackupScheduleConfig/,
    },
    {
      title: 'include a backup strategy that OCP refuses to return',
      path: `${CLUSTERS_PATH}/6/backup/config/backupStrategy`,
      reply: replyWithError(400, 'BAK1', 'No.'),
      problem: /backup strategy/,
    },
    {
      title: "quote OCP's reason for denying the list of OBProxies",
      path: '/api/v2/obproxy/clusters',
      reply: replyWithError(403, 'IAM11000', 'No access to OBProxies.'),
      problem: /No access to OBProxies\./,
    },
    {
      title: "quote OCP's reason for denying the list of hosts",
      path: '/api/v2/compute/hosts',
      reply: replyWithError(403, 'IAM11000', 'No access to hosts.'),
      problem: /No access to hosts\./,
    },
  ])('$title', async ({ path, reply, problem }) => {
    const server = await startStubOcpServer({ ...HEALTHY_HANDLERS, [path]: reply });

    const report = (await findReadProblems(server.createClient().client)).join('\n');

    expect(report).toMatch(problem);
    expect(report).not.toContain(SECRET);
  });
});

// OCP reports no ID of its own, so a server is recognized by its clusters and the IDs that it gave them.
describe('the check that two OCPs are different servers', () => {
  /** Runs that check while hz lists `SHOP`, and sh lists this cluster. */
  function compareWithShop(cluster: object) {
    const hz = createHealthyOcp('hz', { listClusters: async () => [SHOP] });
    const sh = createHealthyOcp('sh', { listClusters: async () => [cluster] });
    return runDoctorCheck('OCP addresses', { ocps: [hz, sh] });
  }

  it.each([
    { record: 'the same record', cluster: SHOP },
    { record: 'the same record, once without its servers', cluster: { ...SHOP, addresses: [] } },
  ])('warns and names both URL settings if they list $record', async ({ cluster }) => {
    expect(await compareWithShop(cluster)).toMatchObject({
      kind: 'warning',
      message: expect.stringContaining('OCP_HZ_URL and OCP_SH_URL'),
    });
  });

  it.each([
    {
      record: 'a namesake under the same ID, but on other servers',
      cluster: { ...SHOP, addresses: ['10.0.0.2'] },
    },
    {
      record: 'a namesake under another ID, without its servers',
      cluster: { ...SHOP, id: 2, addresses: [] },
    },
    { record: "the Moved Out record of the first one's cluster", cluster: { ...SHOP, status: 'MOVED_OUT' } },
  ])('passes if the second lists only $record', async ({ cluster }) => {
    expect(await compareWithShop(cluster)).toEqual({ name: 'OCP addresses', kind: 'passed' });
  });

  it('is skipped if both are empty, because they cannot be told apart', async () => {
    const ocps = [createHealthyOcp('hz'), createHealthyOcp('sh')];

    expect(await runDoctorCheck('OCP addresses', { ocps })).toMatchObject({ kind: 'skipped' });
  });
});

// Doctor sends a precheck for a cluster that does not exist. An objection to that cluster shows that OCP allowed the
// call.
describe('the check of the permission to take over', () => {
  const CHECK_NAME = 'Takeover permission in OCP hz';

  it.each<{
    title: string;
    precheckTakeover: (params: { rootSysPassword?: string }) => Promise<unknown>;
    kind: string;
  }>([
    {
      title: 'passes if OCP objects to the cluster, which this OCP does only if the precheck has a password',
      precheckTakeover: async ({ rootSysPassword }) => (rootSysPassword ? { valid: false } : undefined),
      kind: 'passed',
    },
    {
      title: 'passes if OCP cannot reach the cluster, because it has then allowed the call',
      precheckTakeover: createRejectedCall({ detail: 'Connection refused.' }),
      kind: 'passed',
    },
    {
      title: 'fails if OCP denies the permission',
      precheckTakeover: createRejectedCall({ message: 'No.', kind: 'permission-denied' }),
      kind: 'failed',
    },
    {
      title: "fails if OCP rejects the call's signature",
      precheckTakeover: createRejectedCall({ detail: 'No.', kind: 'login-rejected' }),
      kind: 'failed',
    },
    {
      title: 'fails if OCP cannot decrypt the password',
      precheckTakeover: createRejectedCall({ detail: 'No.', kind: 'decryption-failed' }),
      kind: 'failed',
    },
    {
      title: 'is skipped if the precheck hangs, because looking for a missing cluster can be slow',
      precheckTakeover: neverRespond,
      kind: 'skipped',
    },
    {
      title: 'is skipped if the response is lost, which proves nothing',
      precheckTakeover: () => Promise.reject(new OcpError({ detail: 'Reset.' }, { outcome: 'unknown' })),
      kind: 'skipped',
    },
    {
      title: 'is skipped if OCP gives no reason for its rejection, which proves nothing',
      precheckTakeover: createRejectedCall({ message: 'HTTP 405.' }),
      kind: 'skipped',
    },
    {
      title: 'is skipped if OCP says "not found", which may come before any permission check',
      precheckTakeover: createRejectedCall({ detail: 'No.', kind: 'not-found' }),
      kind: 'skipped',
    },
  ])('$title', async ({ precheckTakeover, kind }) => {
    // The other OCP is broken, which must not matter.
    const ocps = [{ name: 'sh' }, createHealthyOcp('hz', { precheckTakeover })];

    expect(await runDoctorCheck(CHECK_NAME, { ocps })).toMatchObject({ kind });
  });

  it('does not blame the role if the call got no response from OCP, as when a gateway allows only reads', async () => {
    const message = 'A gateway or firewall may have refused the call.';
    const precheckTakeover = () => Promise.reject(new OcpError({ message }, { outcome: 'unknown' }));
    const ocps = [createHealthyOcp('sh'), createHealthyOcp('hz', { precheckTakeover })];

    expect(await runDoctorCheck(CHECK_NAME, { ocps })).toMatchObject({ kind: 'skipped', message });
  });

  it('does not exist for the only OCP, which cannot be a target', async () => {
    expect(await runDoctorCheck(CHECK_NAME, { ocps: [createHealthyOcp('hz')] })).toBeUndefined();
  });
});

describe('the note that the real OCPs were not checked', () => {
  const ocps = [createHealthyOcp('hz')];
  const practiceConfig = { ...loadConfig({}), isPractice: true };

  it('appears in Slack in practice mode, where doctor sees only their copies', async () => {
    const result = await runDoctorCheck('Real OCPs', {
      ocps,
      config: practiceConfig,
      leader: RUNNING_MOVEOUT,
    });

    expect(result).toMatchObject({ kind: 'skipped' });
  });

  it('does not appear in a terminal in practice mode, where doctor reads the real ones', async () => {
    expect(await runDoctorCheck('Real OCPs', { ocps, config: practiceConfig })).toBeUndefined();
  });

  it('does not appear in Slack outside practice mode', async () => {
    expect(await runDoctorCheck('Real OCPs', { ocps, leader: RUNNING_MOVEOUT })).toBeUndefined();
  });
});

describe('a failed read of an OCP at startup', () => {
  const ocp = { name: 'hz', listClusters: () => Promise.reject(new Error('closed')) } as unknown as OcpClient;

  it('is logged', async () => {
    const writeLine = vi.fn();

    await logOcpProblems([ocp], createLogger('warn', writeLine), new AbortController().signal);

    expect(writeLine).toHaveBeenCalledOnce();
  });

  it('is not logged if Moveout has stopped meanwhile, because stopping also fails the calls', async () => {
    const writeLine = vi.fn();
    const shutdown = new AbortController();

    const check = logOcpProblems([ocp], createLogger('warn', writeLine), shutdown.signal);
    shutdown.abort();
    await check;

    expect(writeLine).not.toHaveBeenCalled();
  });
});
