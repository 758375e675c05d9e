/** The takeover and precheck requests, and the parsing of their responses, which can contain passwords. */
import { expect, it } from 'vitest';
import type { TakeoverParams } from '../../../../src/domain/cluster/precheck.ts';
import {
  captureOcpError,
  replyWithData,
  replyWithError,
  replyWithPage,
  type StubHandler,
  type StubOcpServer,
  startStubOcpServer,
} from '../../../support/stub-server.ts';

const PARAMS: TakeoverParams = {
  address: '10.0.0.1',
  port: 2881,
  rootSysPassword: 'Root"of sys%1',
  proxyroPassword: 'proxy-ro-2',
};
const SECRETS = /Root.{1,6}of sys|proxy-ro/;

let server: StubOcpServer;

async function createStubClient(handler: StubHandler) {
  server = await startStubOcpServer(handler);
  return server.createClient({}, { writeTimeoutMs: 5_000 }).ocp;
}

/** A precheck response as OCP's documentation shows it. */
const PRECHECK = {
  clusterName: 'shop',
  clusterType: 'PRIMARY',
  obClusterId: 1001,
  result: { valid: false, messages: [`wrong: ${PARAMS.proxyroPassword}`] },
  servers: [
    { ip: '10.0.0.1', host: { id: 4, idcName: 'BJ' }, result: { valid: true, messages: [] } },
    { ip: '10.0.0.2', host: null, result: { valid: false, messages: ['idc does not match'] } },
    { ip: '10.0.0.2', result: null },
  ],
  arbitrationServiceId: null,
  conflictServiceNames: ['pay-service'],
  proxyroPassword: PARAMS.proxyroPassword,
};

it("parses the precheck's objections and unknown hosts, and redacts passwords", async () => {
  const { precheckTakeover } = await createStubClient(replyWithData(PRECHECK));
  expect(await precheckTakeover(PARAMS)).toEqual({
    valid: false,
    objections: [
      { detail: 'wrong: ***' },
      { detail: 'idc does not match', kind: 'idc-mismatch', certainty: 'probable' },
    ],
    unknownHosts: ['10.0.0.2'],
    conflicts: ['pay-service'],
    cluster: { name: 'shop', obClusterId: 1001 },
  });
  expect(server.requestBodies).toEqual([{ connectionMode: 'direct', ...PARAMS }]);
  expect(JSON.stringify(server.loggedCalls)).not.toMatch(SECRETS);
});

it.each([[undefined], [[]]])('rejects a passed precheck whose servers are %j', async (servers) => {
  const { precheckTakeover } = await createStubClient(
    replyWithData({ ...PRECHECK, result: { valid: true }, servers }),
  );
  expect((await captureOcpError(precheckTakeover(PARAMS))).outcome).toBe('unknown');
});

it.each<[string, number, string | number, string]>([
  ['record-exists', 400, 'OBE13034', 'Cluster shop:1001 to be taken over already exists.'],
  ['record-exists', 400, 0, 'Cluster shop:1001 to be taken over already exists.'],
  ['record-exists', 400, 'OBE11034', 'x'],
  ['wrong-password', 500, 'OBE11101', `Wrong password ${PARAMS.rootSysPassword}`],
  ['wrong-proxyro-password', 500, 'OBE11406', 'x'],
])(
  'classifies a rejected precheck or takeover as %s from HTTP %i and code %s',
  async (kind, ...errorArgs) => {
    const { precheckTakeover, takeOver } = await createStubClient(replyWithError(...errorArgs));
    for (const call of [precheckTakeover, takeOver]) {
      const error = await captureOcpError(call(PARAMS));
      expect(error).toMatchObject({ outcome: 'rejected', failure: { kind } });
      expect(JSON.stringify(error.failure)).not.toMatch(SECRETS);
    }
  },
);

it('recommends a username and password when OCP cannot decrypt passwords with an access key', async () => {
  const { precheckTakeover } = await createStubClient(replyWithError(500, 'COM30000', 'x'));
  const { message, outcome } = await captureOcpError(precheckTakeover(PARAMS));
  expect([outcome === 'unknown', message]).toEqual([
    false,
    expect.stringMatching(/OCP_HZ_USERNAME.*OCP_HZ_ACCESS_KEY_ID/),
  ]);
});

it.each<[string, StubHandler, boolean]>([
  ['a permission error', replyWithError(403, 'IAM11000', `no: ${JSON.stringify(PARAMS)}`), false],
  [
    'a server error',
    replyWithError(500, 'COM99999', `at ${encodeURIComponent(PARAMS.rootSysPassword)}`),
    false,
  ],
  ['a malformed body', replyWithData({ id: PARAMS.rootSysPassword }), true],
  ['a dropped connection', (response) => response.destroy(), true],
])(
  'sends a precheck or takeover once and reveals no password when OCP responds with %s',
  async (_name, handler, isUnknown) => {
    const { precheckTakeover, takeOver } = await createStubClient(handler);
    for (const call of [precheckTakeover, takeOver]) {
      const error = await captureOcpError(call(PARAMS));
      expect(error.outcome === 'unknown').toBe(isUnknown);
      expect(`${error.stack}${JSON.stringify(error.failure)}${String(error.cause)}`).not.toMatch(SECRETS);
    }
    expect(server.requestBodies).toHaveLength(2);
  },
);

it('sends the SSH details of new hosts with a takeover, and returns the task with the new cluster ID', async () => {
  const task = { id: 77, clusterId: 5_000_034, name: 'Take over primary OB cluster', status: 'RUNNING' };
  const { takeOver } = await createStubClient(replyWithData(task));
  expect(
    await takeOver({ ...PARAMS, newHosts: { typeId: 1, credentialId: 9, sshPort: 2222 } }),
  ).toMatchObject(task);
  const hostInfo = { kind: 'DEDICATED_PHYSICAL_MACHINE', hostTypeId: 1, credentialId: 9, sshPort: 2222 };
  expect(server.requestBodies).toEqual([
    { connectionMode: 'direct', ...PARAMS, switchConfigUrl: true, hostInfo },
  ]);
});

it('offers only host credentials for SSH, even if OCP lists others', async () => {
  const credentials = [
    { id: 1, name: 'ssh', targetType: 'HOST' },
    { id: 2, name: 'source' },
  ];
  server = await startStubOcpServer((response, request) =>
    replyWithPage(
      request.url?.startsWith('/api/v2/profiles/me/credentials')
        ? [...credentials, { name: 'no ID' }, { id: 9, name: 'sys', targetType: 'OB' }]
        : [],
    )(response, request),
  );
  const listed = (await server.createClient().ocp.fetchHostOptions()).credentials;
  expect(listed).toEqual(credentials.map(({ id, name }) => ({ id, name })));
});
