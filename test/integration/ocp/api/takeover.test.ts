/** The takeover and precheck requests, and the parsing of their responses, which can contain passwords. */
import { expect, it } from 'vitest';
import {
  captureOcpError,
  dropConnection,
  replyInTurn,
  replyWithData,
  replyWithError,
  stubOcp,
} from '../../../support/ocp/stub-server.ts';

const PARAMS = {
  address: '10.0.0.1',
  port: 3881,
  rootSysPassword: 'Root"of sys%1',
  proxyroPassword: 'password',
};
const BODY = { connectionMode: 'direct', ...PARAMS };

it("classifies the precheck's objections before it masks them, and lists the unknown hosts", async () => {
  const result = { valid: false, messages: ['Wrong password for 10.0.0.1'] };
  const servers = [
    { ip: 'a', host: { id: 1 }, result: { valid: true } },
    { ip: 'c', host: { id: 2 }, result: { valid: true, messages: [PARAMS.rootSysPassword, 'Slow'] } },
    { ip: 'b', host: null, result },
    { ip: 'b' },
    { ip: '10.0.0.3', result: { valid: false } },
  ];
  const precheck = { clusterName: 'shop', obClusterId: 1001, conflictServiceNames: ['pay'], result, servers };
  const { ocp, requestBodies } = await stubOcp(replyInTurn(precheck, { clusterName: 'shop', result }));
  expect(await ocp.precheckTakeover(PARAMS)).toEqual({
    valid: false,
    objections: [
      { detail: 'Wrong *** for 10.0.0.1', kind: 'wrong-password', certainty: 'probable' },
      { detail: '***' },
      { detail: 'Slow' },
      { detail: expect.stringContaining('10.0.0.3') },
    ],
    unknownHosts: ['b', '10.0.0.3'],
    conflicts: ['pay'],
    cluster: { name: 'shop', obClusterId: 1001 },
  });
  expect(requestBodies).toEqual([BODY]);
  expect(await ocp.precheckTakeover(PARAMS)).toMatchObject({ cluster: undefined, objections: [{}] });
});

it.each([
  ['an echo of the request', 'rejected', replyWithError(400, 0, JSON.stringify(PARAMS)), 'wrong-password'],
  [
    'a server error',
    'rejected',
    replyWithError(500, 'OBE11406', encodeURIComponent(PARAMS.rootSysPassword)),
    'wrong-proxyro-password',
  ],
  [
    'a success without servers or a task',
    'unknown',
    replyWithData({ id: PARAMS.rootSysPassword, result: { valid: true } }),
    undefined,
  ],
  ['a dropped connection', 'unknown', dropConnection, undefined],
])('reports %s as %s, without calling again or revealing a password', async (_, outcome, handler, kind) => {
  const { ocp, requests, loggedCalls } = await stubOcp(handler);
  for (const call of [ocp.precheckTakeover, ocp.takeOver]) {
    const error = await captureOcpError(call(PARAMS));
    expect([error.outcome, error.failure.kind]).toEqual([outcome, kind]);
    expect(JSON.stringify([error, error.stack, String(error.cause), loggedCalls])).not.toContain('Root');
  }
  expect(requests).toHaveLength(2);
});

it('passes a precheck without logging a problem', async () => {
  const { ocp, loggedCalls } = await stubOcp(
    replyWithData({ result: { valid: true, messages: ['Slow'] }, servers: [{ ip: 'a' }] }),
  );
  expect(await ocp.precheckTakeover(PARAMS)).toEqual({
    valid: true,
    objections: [{ detail: 'Slow' }],
    unknownHosts: ['a'],
    conflicts: [],
  });
  expect(loggedCalls[0]).not.toHaveProperty('error');
});

it.each([{ host: {} }, { host: { id: null, innerIpAddress: 'a' } }, { host: '' }])(
  'treats the host $host as unknown, because it has no ID',
  async ({ host }) => {
    const { ocp } = await stubOcp(replyWithData({ result: { valid: true }, servers: [{ ip: 'a', host }] }));

    expect(await ocp.precheckTakeover(PARAMS)).toMatchObject({ unknownHosts: ['a'] });
  },
);

it('sends SSH details with a takeover only if it has new hosts', async () => {
  const { ocp, requestBodies } = await stubOcp(replyWithData({ id: 77 }));
  await ocp.takeOver(PARAMS);
  await ocp.takeOver({ ...PARAMS, newHosts: { typeId: 1, credentialId: 9, sshPort: 2222 } });
  const body = { ...BODY, switchConfigUrl: true };
  const hostInfo = { kind: 'DEDICATED_PHYSICAL_MACHINE', hostTypeId: 1, credentialId: 9, sshPort: 2222 };
  expect(requestBodies).toEqual([body, { ...body, hostInfo }]);
});

it('offers the readable host types and SSH credentials, and manages without the credentials', async () => {
  const item = { id: 1, name: 'default' };
  const { ocp, requests } = await stubOcp({
    '/api/v2/compute/hosts': [{ ...item, innerIpAddress: 'a', status: 'OFFLINE' }],
    '/api/v2/compute/hostTypes': [{}, item],
    '/api/v2/profiles/me/credentials': replyInTurn([{}, item, { id: 9, targetType: 'OB' }], dropConnection),
  });
  for (const credentials of [[item], undefined])
    expect(await ocp.fetchHostOptions()).toEqual({ known: ['a'], types: [item], credentials });
  expect(requests.join()).toContain('credentials?page=1&size=2000&targetType=HOST');
});
