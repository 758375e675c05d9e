/** Copies of the OCPs that are configured, to practise with. The real ones are only read. */
import { inspect, isDeepStrictEqual } from 'node:util';
import { Memory } from 'lowdb';
import { formatError } from '../lib/errors.ts';
import { resolveExportEndpoint } from '../ocp/api/credentials.ts';
import { fetchExportHint } from '../ocp/api/export-discovery.ts';
import { createOcpClient } from '../ocp/client.ts';
import type { OcpConnection, OcpHttpRequest } from '../ocp/http/connection.ts';
import { createOcpHttpClient, type OcpCallLogEntry, type OcpHttpClient } from '../ocp/http/http-client.ts';
import { fetchAllPages } from '../ocp/pagination.ts';
import { withClusterNormalizer, withHostNormalizer } from '../ocp/schemas.ts';
import { describeError, OperationalError } from '../ports/errors.ts';
import type { Clock, Logger } from '../ports/runtime.ts';
import { type OcpBackend, openOcpBackend } from '../simulators/ocp/backend.ts';
import { listConsoleActions, listFaultToggles } from '../simulators/ocp/console-actions.ts';
import { CREDENTIAL_EXPORT_PATH, DECRYPTION_INSTRUCTIONS } from '../simulators/ocp/operations/credentials.ts';
import { routeOcpRequest } from '../simulators/ocp/server/routes.ts';
import { createInProcessTransport } from '../simulators/ocp/simulator.ts';
import type { Inventory } from '../simulators/ocp/state/inventory.ts';
import {
  type SimulatedCluster,
  simulatedClusterSchema,
  simulatedHostSchema,
  simulatedProxyClusterSchema,
} from '../simulators/ocp/state/schemas.ts';
import { createReadThrough } from './read-through.ts';
import { redactSecrets } from './redaction.ts';

export interface SandboxOptions {
  readonly ocpPaceMs: number;
  readonly clock: Clock;
  /** Measures pauses. It does not jump when somebody sets the system time. */
  readonly monotonicClock: Clock;
  readonly log: Logger;
  /** Called for every call of a real OCP. */
  readonly onCall: (call: OcpCallLogEntry) => void;
}

/** Rejects when the clusters or hosts of one cannot be read. */
export async function openSandboxes(connections: readonly OcpConnection[], options: SandboxOptions) {
  const all: OcpBackend[] = [];
  const copies = await Promise.all(connections.map((connection) => openSandbox(connection, options, all)));
  all.push(...copies.map(({ copy }) => copy));
  return {
    ocps: copies.map(({ ocp }) => ocp),
    exportHints: copies.map(({ real }) => ({ ocp: real.connection.name, run: () => fetchExportHint(real) })),
    stop: async () => void (await Promise.all(copies.map(({ stop }) => stop()))),
    listConsoleActions: () => [...listConsoleActions(all), ...listFaultToggles(all)],
  };
}

async function openSandbox(
  connection: OcpConnection,
  { ocpPaceMs: paceMs, clock, monotonicClock, log, onCall: seen }: SandboxOptions,
  all: readonly OcpBackend[],
) {
  const real = createOcpHttpClient(connection, { monotonicClock, onCall: seen });
  const name = `practice-${connection.name}`;
  const onFault = (error: unknown) =>
    log.error(`the copy of OCP ${connection.name} failed`, describeError(error));
  const copy: OcpBackend = await openOcpBackend({
    name,
    file: name,
    adapter: new Memory<unknown>(),
    clock,
    subtaskDurationMs: paceMs,
    onWriteError: onFault,
    inventory: () => fetchInventory(real, log),
    getPeers: () => all.filter((other) => other !== copy),
  });
  const readThere = createReadThrough(real, copy);
  const transport = createInProcessTransport(copy, async (call) => {
    if (call.method === 'GET') return readThere(call);
    log.info('practice: a real move sends this', { ocp: connection.name, ...toCallLogFields(call) });
    return simulateCredentialExport(copy, connection, call);
  });
  return {
    ocp: {
      ...createOcpClient({ ...connection, name }, { monotonicClock, transport }).ocp,
      notice: 'Practice: no real cluster is touched, and any password will do.',
      importInstructions: DECRYPTION_INSTRUCTIONS,
    },
    copy,
    real,
    async stop() {
      await copy.stop();
      await real.close();
    },
  };
}

/** Gives a credential file of the copy, if the call is the one that the settings name for the real OCP. */
async function simulateCredentialExport(
  copy: OcpBackend,
  { credentialExport: way }: OcpConnection,
  { path, query, body }: OcpHttpRequest,
) {
  if (way === 'console') return undefined;
  const isMeant = (one: SimulatedCluster) =>
    isDeepStrictEqual(resolveExportEndpoint(way.path, one), { path, query });
  const cluster = copy.state().clusters.find(isMeant);
  if (cluster === undefined) return undefined;
  const own = new URLSearchParams({ clusterId: String(cluster.id) });
  return routeOcpRequest('POST', CREDENTIAL_EXPORT_PATH, { backend: copy, query: own, body });
}

function toCallLogFields({ method, path, body }: OcpHttpRequest) {
  const shown = { depth: 9, compact: 9, breakLength: Number.POSITIVE_INFINITY };
  return { call: `${method} ${path}`, body: inspect(redactSecrets(body, '***'), shown) };
}

/** The long lists alone: the rest of a cluster is read when somebody chooses it. */
async function fetchInventory(real: OcpHttpClient, log: Logger): Promise<Inventory> {
  const [clusters, hosts, proxyClusters] = await Promise.all([
    fetchAllPages(real, '/api/v2/ob/clusters', withClusterNormalizer(simulatedClusterSchema)),
    fetchAllPages(real, '/api/v2/compute/hosts', withHostNormalizer(simulatedHostSchema)),
    fetchAllPages(real, '/api/v2/obproxy/clusters', simulatedProxyClusterSchema).catch((error: unknown) => {
      if (!(error instanceof OperationalError)) throw error;
      log.warn(`OBProxies are not copied: ${formatError(error)}`);
      return [];
    }),
  ]);
  const ids = [...clusters, ...hosts].map(({ id }) => id);
  return {
    clusters: clusters.map((cluster) => ({ ...cluster, tenants: undefined })),
    hosts: [...hosts],
    proxyClusters: [...proxyClusters],
    credentials: [],
    lastAddedId: ids.reduce((last, id) => Math.max(last, id), 0),
    habits: { takesAnyLogin: true },
  };
}
