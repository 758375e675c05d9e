/** The two local OCPs with the example, in this process or behind HTTP. */
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { createOcpClient } from '../../src/ocp/client.ts';
import type { OcpConnection } from '../../src/ocp/http/connection.ts';
import { DEFAULT_HTTP_LIMITS } from '../../src/ocp/http/http-client.ts';
import type { OcpBackend } from '../../src/simulators/ocp/backend.ts';
import { openOcpSimulators } from '../../src/simulators/ocp/factory.ts';
import { startOcpServer } from '../../src/simulators/ocp/server/server.ts';
import type { OcpSimulator } from '../../src/simulators/ocp/simulator.ts';

const EXPORT_PATH_TEMPLATE = '/api/v2/profiles/me/credentials/export?clusterId={clusterId}';
const clock = { now: () => new Date() };
const noop = () => undefined;
const log = { debug: noop, info: noop, warn: noop, error: noop };
const user = { username: 'admin', password: 'pass:word of the test server' };
const accessKey = { id: 'AKTEST', secret: 'SK-of-the-test-server' };

export async function openInProcessOcps() {
  const folder = await mkdtemp(join(tmpdir(), 'moveout-ocps-'));
  const both = await openOcpSimulators({ folder, inventory: undefined, ocpPaceMs: 0, clock, log });
  return {
    both,
    async stop() {
      await both.hz.stop();
      await both.sh.stop();
      await rm(folder, { recursive: true });
    },
  };
}

/** `hz` is asked with an access key, `sh` as a user. */
export async function openOcpsOverHttp() {
  const { both, stop } = await openInProcessOcps();
  const hz = await serveAndConnect(both.hz, { kind: 'access key', ...accessKey });
  const sh = await serveAndConnect(both.sh, { kind: 'user', ...user });
  return {
    hz: hz.ocp,
    sh: sh.ocp,
    both,
    async stop() {
      await hz.stop();
      await sh.stop();
      await stop();
    },
  };
}

async function serveAndConnect(local: OcpSimulator, login: OcpConnection['login']) {
  const logins = { accessKey, user };
  const server = await startOcpServer({ local, logins, host: '127.0.0.1', port: 0 });
  const connection: OcpConnection = {
    name: local.ocp.name,
    url: new URL(server.url),
    login,
    credentialExport: { path: EXPORT_PATH_TEMPLATE },
  };
  const client = createOcpClient(connection, {
    monotonicClock: clock,
    limits: { ...DEFAULT_HTTP_LIMITS, pageSize: 4 },
    onCall: noop,
  });
  return {
    ocp: client.ocp,
    async stop() {
      await client.close();
      await server.stop();
    },
  };
}

/** Puts a local OCP behind HTTP; `settings` are those with which Moveout reaches it. */
export async function serveOcp(local: OcpBackend, login: typeof user) {
  const server = await startOcpServer({ local, logins: { user: login }, host: '127.0.0.1', port: 0 });
  const name = `OCP_${local.name.toUpperCase()}`;
  return {
    stop: server.stop,
    settings: {
      [`${name}_URL`]: server.url,
      [`${name}_USERNAME`]: login.username,
      [`${name}_PASSWORD`]: login.password,
      [`${name}_CREDENTIAL_EXPORT`]: EXPORT_PATH_TEMPLATE,
    },
  };
}
