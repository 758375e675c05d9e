/** Copies of the OCPs that are configured, to practise with. The real ones are only read. */
import { inspect, isDeepStrictEqual } from 'node:util';
import { Memory } from 'lowdb';
import type { Log } from '../monitoring/log.ts';
import { type OcpApi, openOcpApi, type SeenCall } from '../ocp/api.ts';
import type { OcpCall, OcpConnection } from '../ocp/connection.ts';
import { exportAddress } from '../ocp/credential-export.ts';
import { findExportCall } from '../ocp/find-export-call.ts';
import { openHttpOcp } from '../ocp/http-ocp.ts';
import { clusterAs, hostAs, readList } from '../ocp/records.ts';
import { reasonOf } from '../request/sentence.ts';
import { describeError, OperationalError } from '../run/errors.ts';
import type { Clock } from '../run/ports/runtime.ts';
import { type BackEnd, openBackEnd } from '../simulators/ocp/back-end.ts';
import { breakages, consoleActions } from '../simulators/ocp/console-actions.ts';
import { EXPORT, HOW_TO_OPEN } from '../simulators/ocp/credential-file.ts';
import type { Inventory } from '../simulators/ocp/inventory.ts';
import { transportTo } from '../simulators/ocp/local-ocp.ts';
import {
  type ClusterRecord,
  clusterRecord,
  hostRecord,
  proxyClusterRecord,
} from '../simulators/ocp/records.ts';
import { answer } from '../simulators/ocp/server/routes.ts';
import { readerOf } from './read-real-ocp.ts';
import { withoutSecrets } from './without-secrets.ts';

export interface CopyOptions {
  readonly ocpPaceMs: number;
  readonly clock: Clock;
  /** Measures pauses. It does not jump when somebody sets the system time. */
  readonly steady: Clock;
  readonly log: Log;
  /** Called for every call of a real OCP. */
  readonly seen: (call: SeenCall) => void;
}

/** Rejects when the clusters or hosts of one cannot be read. */
export async function openCopies(connections: readonly OcpConnection[], options: CopyOptions) {
  const all: BackEnd[] = [];
  const copies = await Promise.all(connections.map((connection) => openCopy(connection, options, all)));
  all.push(...copies.map(({ copy }) => copy));
  return {
    ocps: copies.map(({ ocp }) => ocp),
    exportHints: copies.map(({ real }) => ({ ocp: real.connection.name, look: () => findExportCall(real) })),
    stop: async () => void (await Promise.all(copies.map(({ stop }) => stop()))),
    byHand: () => [...consoleActions(all), ...breakages(all)],
  };
}

async function openCopy(
  connection: OcpConnection,
  { ocpPaceMs: paceMs, clock, steady, log, seen }: CopyOptions,
  all: readonly BackEnd[],
) {
  const real = openOcpApi(connection, { steady, seen });
  const name = `practice-${connection.name}`;
  const onFault = (error: unknown) =>
    log.error(`the copy of OCP ${connection.name} failed`, describeError(error));
  const copy: BackEnd = await openBackEnd({
    name,
    file: name,
    adapter: new Memory<unknown>(),
    clock,
    paceMs,
    onFault,
    inventory: () => inventoryOf(real, log),
    others: () => all.filter((other) => other !== copy),
  });
  const readThere = readerOf(real, copy);
  const transport = transportTo(copy, async (call) => {
    if (call.method === 'GET') return readThere(call);
    log.info('practice: a real move sends this', { ocp: connection.name, ...describeCall(call) });
    return exported(copy, connection, call);
  });
  return {
    ocp: {
      ...openHttpOcp({ ...connection, name }, { steady, transport }).ocp,
      notice: 'Practice: no real cluster is touched, and any password will do.',
      howToOpenCredentials: HOW_TO_OPEN,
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
async function exported(
  copy: BackEnd,
  { credentialExport: way }: OcpConnection,
  { path, query, body }: OcpCall,
) {
  if (way === 'console') return undefined;
  const isMeant = (one: ClusterRecord) => isDeepStrictEqual(exportAddress(way.path, one), { path, query });
  const cluster = copy.state().clusters.find(isMeant);
  if (cluster === undefined) return undefined;
  const own = new URLSearchParams({ clusterId: String(cluster.id) });
  return answer('POST', EXPORT, { local: copy, query: own, body });
}

function describeCall({ method, path, body }: OcpCall) {
  const shown = { depth: 9, compact: 9, breakLength: Number.POSITIVE_INFINITY };
  return { call: `${method} ${path}`, body: inspect(withoutSecrets(body, '***'), shown) };
}

/** The long lists alone: the rest of a cluster is read when somebody chooses it. */
async function inventoryOf(real: OcpApi, log: Log): Promise<Inventory> {
  const [clusters, hosts, proxyClusters] = await Promise.all([
    readList(real, '/api/v2/ob/clusters', clusterAs(clusterRecord)),
    readList(real, '/api/v2/compute/hosts', hostAs(hostRecord)),
    readList(real, '/api/v2/obproxy/clusters', proxyClusterRecord).catch((error: unknown) => {
      if (!(error instanceof OperationalError)) throw error;
      log.warn(`OBProxies are not copied: ${reasonOf(error)}`);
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
