/** The takeover and precheck requests, and the parsing of their responses, which can contain passwords. */
import { describe, expect, it } from 'vitest';
import type { FailureKind } from '../../../../src/domain/failure/failure.ts';
import type { OcpError } from '../../../../src/ports/ocp-client.ts';
import {
  captureOcpError,
  dropConnection,
  replyWithData,
  replyWithError,
  type StubHandler,
  type StubRoutes,
  stubOcp,
} from '../../../support/ocp/stub-server.ts';

const PARAMS = {
  address: '10.0.0.1',
  port: 3881,
  /** It looks different in JSON and in a URL, but always begins with "Root". */
  rootSysPassword: 'Root"of sys%1',
  /** Masking this password also hides the word "password" in OCP's messages. */
  proxyroPassword: 'password',
};
const PASSED = { valid: true };
const FAILED = { valid: false };

/** Runs a precheck to which OCP responds with this data. */
async function runPrecheck(data: object) {
  const { ocp } = await stubOcp(replyWithData(data));
  return ocp.precheckTakeover(PARAMS);
}

describe('a precheck', () => {
  it("sends the cluster's address and passwords for a direct connection", async () => {
    const { ocp, requestBodies } = await stubOcp(replyWithData({ result: FAILED }));

    await ocp.precheckTakeover(PARAMS);

    expect(requestBodies).toEqual([{ connectionMode: 'direct', ...PARAMS }]);
  });

  it('reports which cluster OCP has found, and the service names that are already taken', async () => {
    const precheck = await runPrecheck({
      result: FAILED,
      clusterName: 'shop',
      obClusterId: 1001,
      conflictServiceNames: ['pay'],
    });

    expect(precheck).toEqual({
      valid: false,
      cluster: { name: 'shop', obClusterId: 1001 },
      conflicts: ['pay'],
      objections: [],
      unknownHosts: [],
    });
  });

  it('reports no cluster if OCP gives only its name', async () => {
    expect(await runPrecheck({ result: FAILED, clusterName: 'shop' })).toMatchObject({ cluster: undefined });
  });

  it('passes despite a remark, which it reports but does not log as a problem', async () => {
    const data = { result: { valid: true, messages: ['Slow'] }, servers: [{ ip: 'a', host: { id: 1 } }] };
    const { ocp, loggedCalls } = await stubOcp(replyWithData(data));

    const precheck = await ocp.precheckTakeover(PARAMS);

    expect(precheck).toEqual({
      valid: true,
      objections: [{ detail: 'Slow' }],
      unknownHosts: [],
      conflicts: [],
    });
    expect(loggedCalls[0]).not.toHaveProperty('error');
  });
});

describe("a precheck's objections", () => {
  it('are classified before they are masked, because masking may hide the telling word', async () => {
    const { objections } = await runPrecheck({
      result: { valid: false, messages: ['Wrong password for 10.0.0.1'] },
    });

    expect(objections).toEqual([
      // A kind that is guessed from the text, without an error code, is only probable.
      { detail: 'Wrong *** for 10.0.0.1', kind: 'wrong-password', certainty: 'probable' },
    ]);
  });

  it("include each server's masked messages, without duplicates", async () => {
    const { objections } = await runPrecheck({
      result: { valid: false, messages: ['Disk full'] },
      servers: [
        { ip: 'a', result: PASSED },
        { ip: 'b', result: { valid: true, messages: [PARAMS.rootSysPassword, 'Slow'] } },
        { ip: 'c', result: { valid: false, messages: ['Disk full'] } },
        { ip: 'd' },
      ],
    });

    // The overall result's messages come first. Those of server b count although it has passed.
    expect(objections).toEqual([{ detail: 'Disk full' }, { detail: '***' }, { detail: 'Slow' }]);
  });

  it('include one that names a server that has failed without a message', async () => {
    const { objections } = await runPrecheck({
      result: FAILED,
      servers: [{ ip: '10.0.0.3', result: FAILED }],
    });

    expect(objections).toEqual([{ detail: expect.stringContaining('10.0.0.3') }]);
  });
});

describe("a precheck's unknown hosts", () => {
  it('are the servers for which OCP has no host, each listed once', async () => {
    const servers = [{ ip: 'known', host: { id: 1 } }, { ip: 'b', host: null }, { ip: 'b' }, { ip: 'c' }];

    expect(await runPrecheck({ result: PASSED, servers })).toMatchObject({ unknownHosts: ['b', 'c'] });
  });

  it.each([
    { record: 'an empty object', host: {} },
    { record: 'an address with a null ID', host: { id: null, innerIpAddress: 'a' } },
    { record: 'an empty string', host: '' },
  ])('include a server whose host is $record, because a known host has an ID', async ({ host }) => {
    expect(await runPrecheck({ result: PASSED, servers: [{ ip: 'a', host }] })).toMatchObject({
      unknownHosts: ['a'],
    });
  });
});

describe('a takeover', () => {
  // Every takeover connects directly, and switches the cluster's config URL to the new OCP.
  const commonBody = { connectionMode: 'direct', switchConfigUrl: true, ...PARAMS };

  it('is sent without SSH details if OCP knows all hosts', async () => {
    const { ocp, requestBodies } = await stubOcp(replyWithData({ id: 77 }));

    await ocp.takeOver(PARAMS);

    expect(requestBodies).toEqual([commonBody]);
  });

  it('is sent with the host type and the SSH details if it has new hosts', async () => {
    const { ocp, requestBodies } = await stubOcp(replyWithData({ id: 77 }));

    await ocp.takeOver({ ...PARAMS, newHosts: { typeId: 1, credentialId: 9, sshPort: 2222 } });

    // Moveout always sends this kind of host.
    const hostInfo = { kind: 'DEDICATED_PHYSICAL_MACHINE', hostTypeId: 1, credentialId: 9, sshPort: 2222 };
    expect(requestBodies).toEqual([{ ...commonBody, hostInfo }]);
  });
});

describe.each(['precheckTakeover', 'takeOver'] as const)('a failed call of %s', (method) => {
  interface TakeoverApiCase {
    title: string;
    reply: StubHandler;
    outcome: OcpError['outcome'];
    kind?: FailureKind;
  }

  it.each<TakeoverApiCase>([
    {
      title: 'is rejected if an error echoes the request, whose word "password" suggests the cause',
      reply: replyWithError(400, 0, JSON.stringify(PARAMS)),
      outcome: 'rejected',
      kind: 'wrong-password',
    },
    {
      title: "is rejected if a server error has OCP's code for a wrong proxyro password",
      reply: replyWithError(500, 'OBE11406', encodeURIComponent(PARAMS.rootSysPassword)),
      outcome: 'rejected',
      kind: 'wrong-proxyro-password',
    },
    {
      // A precheck that has passed must list the servers, and a takeover must return its task.
      title: 'has an unknown outcome if a success has neither servers nor a numeric task ID',
      reply: replyWithData({ id: PARAMS.rootSysPassword, result: PASSED }),
      outcome: 'unknown',
    },
    { title: 'has an unknown outcome if the connection drops', reply: dropConnection, outcome: 'unknown' },
  ])('$title, is not repeated, and reveals no password', async ({ reply, outcome, kind }) => {
    const { ocp, requests, loggedCalls } = await stubOcp(reply);

    const error = await captureOcpError(ocp[method](PARAMS));

    expect(error.outcome).toBe(outcome);
    expect(error.failure.kind).toBe(kind);
    expect(requests).toHaveLength(1);
    // Every encoding of the root password begins with this word.
    expect(JSON.stringify([error, error.stack, String(error.cause), loggedCalls])).not.toContain('Root');
  });
});

describe('the options for new hosts', () => {
  const CREDENTIALS_PATH = '/api/v2/profiles/me/credentials';
  const hostType = { id: 1, name: 'default' };
  /** It has no ID. */
  const unreadableRecord = {};

  function connect(routes: StubRoutes) {
    return stubOcp({
      '/api/v2/compute/hosts': [{ id: 3, innerIpAddress: 'a', status: 'OFFLINE' }],
      '/api/v2/compute/hostTypes': [unreadableRecord, hostType],
      ...routes,
    });
  }

  it('are the known addresses, even offline ones, and the readable host types and SSH credentials', async () => {
    // The query asks for the credentials of hosts, so one without a `targetType` counts as such.
    const sshCredential = { id: 2, name: 'deploy' };
    const databaseCredential = { id: 9, targetType: 'OB' };
    const { ocp, requests } = await connect({
      [CREDENTIALS_PATH]: [unreadableRecord, sshCredential, databaseCredential],
    });

    expect(await ocp.fetchHostOptions()).toEqual({
      known: ['a'],
      types: [hostType],
      credentials: [sshCredential],
    });
    expect(requests).toContain(`GET ${CREDENTIALS_PATH}?page=1&size=2000&targetType=HOST`);
  });

  it('lack only the credentials if that undocumented list fails', async () => {
    const { ocp } = await connect({ [CREDENTIALS_PATH]: dropConnection });

    expect(await ocp.fetchHostOptions()).toEqual({ known: ['a'], types: [hostType], credentials: undefined });
  });
});
