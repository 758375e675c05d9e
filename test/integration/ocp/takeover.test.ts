/** What is sent for a take-over, and what is read of the answers, which hold passwords. */
import { expect, it } from 'vitest';
import type { TakeoverParams } from '../../../src/ports/ocp-client.ts';
import {
  captureOcpError,
  replyWithData,
  replyWithError,
  replyWithPage,
  type StubHandler,
  type StubOcpServer,
  startStubOcpServer,
} from '../../support/stub-server.ts';

const ORDER: TakeoverParams = {
  address: '10.0.0.1',
  port: 2881,
  rootSysPassword: 'Root"of sys%1',
  proxyroPassword: 'proxy-ro-2',
};
const SECRETS = /Root.{1,6}of sys|proxy-ro/;

let server: StubOcpServer;

async function ocpThat(answer: StubHandler) {
  server = await startStubOcpServer(answer);
  return server.createClient({}, { writeTimeoutMs: 5_000 }).ocp;
}

/** As the page of OCP's precheck shows it. */
const PRE_CHECK = {
  clusterName: 'shop',
  clusterType: 'PRIMARY',
  obClusterId: 1001,
  result: { valid: false, messages: [`wrong: ${ORDER.proxyroPassword}`] },
  servers: [
    { ip: '10.0.0.1', host: { id: 4, idcName: 'BJ' }, result: { valid: true, messages: [] } },
    { ip: '10.0.0.2', host: null, result: { valid: false, messages: ['idc does not match'] } },
    { ip: '10.0.0.2', result: null },
  ],
  arbitrationServiceId: null,
  conflictServiceNames: ['pay-service'],
  proxyroPassword: ORDER.proxyroPassword,
};

it('The precheck is read with its reasons and the hosts that are unknown, and without passwords', async () => {
  const { precheckTakeover } = await ocpThat(replyWithData(PRE_CHECK));
  expect(await precheckTakeover(ORDER)).toEqual({
    valid: false,
    objections: [
      { message: 'wrong: ***' },
      { message: 'idc does not match', kind: 'idc-mismatch', certainty: 'probable' },
    ],
    unknownHosts: ['10.0.0.2'],
    conflicts: ['pay-service'],
    cluster: { name: 'shop', obClusterId: 1001 },
  });
  expect(server.requestBodies).toEqual([{ connectionMode: 'direct', ...ORDER }]);
  expect(JSON.stringify(server.loggedCalls)).not.toMatch(SECRETS);
});

it.each([[undefined], [[]]])('rejects a passed precheck whose servers are %j', async (servers) => {
  const { precheckTakeover } = await ocpThat(
    replyWithData({ ...PRE_CHECK, result: { valid: true }, servers }),
  );
  expect((await captureOcpError(precheckTakeover(ORDER))).unanswered).toBe(true);
});

it.each<[string, number, string | number, string]>([
  ['record-exists', 400, 'OBE13034', 'Cluster shop:1001 to be taken over already exists.'],
  ['record-exists', 400, 0, 'Cluster shop:1001 to be taken over already exists.'],
  ['record-exists', 400, 'OBE11034', 'x'],
  ['wrong-password', 500, 'OBE11101', `Wrong password ${ORDER.rootSysPassword}`],
  ['wrong-proxyro-password', 500, 'OBE11406', 'x'],
])('Both calls say in a word why they were refused: %s, by HTTP %i and %s', async (kind, ...said) => {
  const { precheckTakeover, takeOver } = await ocpThat(replyWithError(...said));
  for (const call of [precheckTakeover, takeOver]) {
    const fault = await captureOcpError(call(ORDER));
    expect(fault).toMatchObject({ unanswered: false, failure: { kind } });
    expect(JSON.stringify(fault.failure)).not.toMatch(SECRETS);
  }
});

it('An OCP that cannot read passwords with an access key needs a user and a password', async () => {
  const { precheckTakeover } = await ocpThat(replyWithError(500, 'COM30000', 'x'));
  const { message, unanswered } = await captureOcpError(precheckTakeover(ORDER));
  expect([unanswered, message]).toEqual([
    false,
    expect.stringMatching(/OCP_HZ_USERNAME.*OCP_HZ_ACCESS_KEY_ID/),
  ]);
});

it.each<[string, StubHandler, boolean]>([
  ['a permission', replyWithError(403, 'IAM11000', `no: ${JSON.stringify(ORDER)}`), false],
  [
    'a fault of its own',
    replyWithError(500, 'COM99999', `at ${encodeURIComponent(ORDER.rootSysPassword)}`),
    false,
  ],
  ['something that cannot be read', replyWithData({ id: ORDER.rootSysPassword }), true],
  ['nothing', (response) => response.destroy(), true],
])(
  'Both calls are sent once and repeat no password when OCP answers with %s',
  async (_what, answer, unanswered) => {
    const { precheckTakeover, takeOver } = await ocpThat(answer);
    for (const call of [precheckTakeover, takeOver]) {
      const fault = await captureOcpError(call(ORDER));
      expect(fault.unanswered).toBe(unanswered);
      expect(`${fault.stack}${JSON.stringify(fault.failure)}${String(fault.cause)}`).not.toMatch(SECRETS);
    }
    expect(server.requestBodies).toHaveLength(2);
  },
);

it('The take-over tells how to reach unknown hosts, and gives the task with the new id of the cluster', async () => {
  const task = { id: 77, clusterId: 5_000_034, name: 'Take over primary OB cluster', status: 'RUNNING' };
  const { takeOver } = await ocpThat(replyWithData(task));
  expect(await takeOver({ ...ORDER, newHosts: { typeId: 1, credentialId: 9, sshPort: 2222 } })).toMatchObject(
    task,
  );
  const hostInfo = { kind: 'DEDICATED_PHYSICAL_MACHINE', hostTypeId: 1, credentialId: 9, sshPort: 2222 };
  expect(server.requestBodies).toEqual([
    { connectionMode: 'direct', ...ORDER, switchConfigUrl: true, hostInfo },
  ]);
});

it('SSH credentials are those of hosts, whatever OCP lists', async () => {
  const credentials = [
    { id: 1, name: 'ssh', targetType: 'HOST' },
    { id: 2, name: 'source' },
  ];
  server = await startStubOcpServer((response, request) =>
    replyWithPage(
      request.url?.startsWith('/api/v2/profiles/me/credentials')
        ? [...credentials, { id: 9, name: 'sys', targetType: 'OB' }]
        : [],
    )(response, request),
  );
  const found = (await server.createClient().ocp.fetchHostOptions()).credentials;
  expect(found).toEqual(credentials.map(({ id, name }) => ({ id, name })));
});
