/** Opens the two OCP simulators with the example inventory, in process or over HTTP. */

import { createOcpClient } from '../../../src/ocp/client.ts';
import type { OcpConnection } from '../../../src/ocp/http/connection.ts';
import { DEFAULT_HTTP_LIMITS } from '../../../src/ocp/http/http-client.ts';
import type { OcpBackend } from '../../../src/simulators/ocp/backend.ts';
import { openOcpSimulators } from '../../../src/simulators/ocp/factory.ts';
import { startOcpServer } from '../../../src/simulators/ocp/server/server.ts';
import type { OcpSimulator } from '../../../src/simulators/ocp/simulator.ts';
import { SILENT_LOG } from '../system/silent-log.ts';
import { toIdleHostInventory } from './target-inventory.ts';

const EXPORT_PATH_TEMPLATE = '/api/v2/profiles/me/credentials/export?clusterId={clusterId}';
const clock = { now: () => new Date() };
const user = { username: 'admin', password: 'pass:word of the test server' };
const accessKey = { id: 'AKTEST', secret: 'SK-of-the-test-server' };

/** Opens the OCP simulators in this process, with their data in memory. `inventory` names a JSON file. */
export async function openInProcessOcps(inventory?: string) {
  const simulators = await openOcpSimulators({
    folder: undefined,
    inventory,
    toTargetInventory: toIdleHostInventory,
    subtaskDurationMs: 0,
    clock,
    log: SILENT_LOG,
  });
  return {
    simulators,
    async stop() {
      await simulators.hz.stop();
      await simulators.sh.stop();
    },
  };
}

/** Connects real clients over HTTP: to `hz` with an access key, and to `sh` with a password. */
export async function openOcpsOverHttp() {
  const { simulators, stop } = await openInProcessOcps();
  const hz = await serveAndConnect(simulators.hz, { kind: 'access key', ...accessKey });
  const sh = await serveAndConnect(simulators.sh, { kind: 'user', ...user });
  return {
    hz: hz.ocp,
    sh: sh.ocp,
    simulators,
    async stop() {
      await hz.stop();
      await sh.stop();
      await stop();
    },
  };
}

async function serveAndConnect(simulator: OcpSimulator, login: OcpConnection['login']) {
  const logins = { accessKey, user };
  const server = await startOcpServer({ backend: simulator, logins, host: '127.0.0.1', port: 0 });
  const connection: OcpConnection = {
    name: simulator.ocp.name,
    url: new URL(server.url),
    login,
    credentialExport: { path: EXPORT_PATH_TEMPLATE },
  };
  const { client, close } = createOcpClient(connection, {
    monotonicClock: clock,
    limits: { ...DEFAULT_HTTP_LIMITS, pageSize: 4 },
    onCall: () => undefined,
  });
  return {
    ocp: client,
    async stop() {
      await close();
      await server.stop();
    },
  };
}

/**
 * Serves an OCP simulator over HTTP. `settings` holds the environment variables that connect Moveout to it.
 */
export async function serveOcp(simulator: OcpBackend, login: typeof user) {
  const server = await startOcpServer({
    backend: simulator,
    logins: { user: login },
    host: '127.0.0.1',
    port: 0,
  });
  const prefix = `OCP_${simulator.name.toUpperCase()}`;
  return {
    stop: server.stop,
    settings: {
      [`${prefix}_URL`]: server.url,
      [`${prefix}_USERNAME`]: login.username,
      [`${prefix}_PASSWORD`]: login.password,
      [`${prefix}_CREDENTIAL_EXPORT`]: EXPORT_PATH_TEMPLATE,
    },
  };
}
