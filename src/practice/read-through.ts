/** Reads in the real OCP what a copy does not know yet. */

import { isMovedOut } from '../domain/cluster/cluster.ts';
import type { OcpHttpRequest } from '../ocp/http/connection.ts';
import type { OcpHttpClient } from '../ocp/http/http-client.ts';
import { INFO_PATH } from '../ocp/http/response.ts';
import { fetchAllPages, parseList } from '../ocp/pagination.ts';
import type { OcpBackend } from '../simulators/ocp/backend.ts';
import { type SerializedResponse, serializeResult } from '../simulators/ocp/server/reply.ts';
import {
  type SimulatedCluster,
  simulatedTenantSchema,
  zonedServerSchema,
} from '../simulators/ocp/state/schemas.ts';
import { withCluster } from '../simulators/ocp/state/state.ts';
import { redactSecrets } from './redaction.ts';

/** No move changes these. */
const STATIC_PATHS = [
  INFO_PATH,
  '/api/v2/compute/hostTypes',
  '/api/v2/profiles/me/credentials',
  '/api/v2/arbitration/services',
];

/** Everything is read once. Gives nothing where the copy itself answers. */
export function createReadThrough(
  real: OcpHttpClient,
  copy: OcpBackend,
): (call: OcpHttpRequest) => Promise<SerializedResponse | undefined> {
  const lastId = copy.state().lastAddedId;
  const answers = new Map<string, Promise<SerializedResponse | undefined>>();

  async function read({ path, query }: OcpHttpRequest, cluster: SimulatedCluster | undefined) {
    if (path === INFO_PATH) return { status: 200, headers: {}, body: JSON.stringify(await real.get(path)) };
    if (cluster === undefined || path.endsWith('/dataBackupTasks'))
      return wrapInEnvelope(await real.get(path, query));
    if (path.endsWith('/backupStrategy'))
      return wrapInEnvelope(redactSecrets(await real.get(path), 'practice'));
    const known = path.endsWith('/tenants')
      ? { tenants: [...(await fetchAllPages(real, path, simulatedTenantSchema))] }
      : { zones: await fetchZones(real, path, cluster) };
    await copy.updateState((state) => withCluster(state, cluster.id, known));
    return undefined;
  }

  return async (call) => {
    const { path } = call;
    const id = Number(/^\/api\/v2\/ob\/clusters\/(\d+)\//.exec(path)?.[1]);
    // What was taken over here has a new id.
    const cluster = copy.state().clusters.find((one) => one.id === id && id <= lastId && !isMovedOut(one));
    if (cluster === undefined && !STATIC_PATHS.includes(path)) return undefined;
    const answer = answers.get(path) ?? read(call, cluster);
    answers.set(path, answer);
    // The caller receives the error. This handler only keeps it out of the cache.
    answer.catch(() => answers.delete(path));
    return answer;
  };
}

function wrapInEnvelope(data: unknown): SerializedResponse {
  return serializeResult({ data }, new URLSearchParams());
}

async function fetchZones(
  real: OcpHttpClient,
  path: string,
  { zones }: SimulatedCluster,
): Promise<typeof zones> {
  const servers = parseList(real, path, zonedServerSchema, await real.get(path));
  return [...new Set(servers.map(({ zoneName }) => zoneName))].map((name) => ({
    ...zones.find((zone) => zone.name === name),
    name,
    servers: servers.filter(({ zoneName }) => zoneName === name),
  }));
}
