/** Reads in the real OCP what a copy does not know yet. */

import { INFO } from '../ocp/answer-or-refusal.ts';
import type { OcpApi } from '../ocp/api.ts';
import type { OcpCall } from '../ocp/connection.ts';
import { bareList, readList } from '../ocp/records.ts';
import { isMovedOut } from '../request/cluster.ts';
import type { BackEnd } from '../simulators/ocp/back-end.ts';
import { type ClusterRecord, tenantRecord, zonedServerRecord } from '../simulators/ocp/records.ts';
import { type Written, written } from '../simulators/ocp/server/reply.ts';
import { withCluster } from '../simulators/ocp/state.ts';
import { withoutSecrets } from './without-secrets.ts';

/** No move changes these. */
const UNCHANGED = [
  INFO,
  '/api/v2/compute/hostTypes',
  '/api/v2/profiles/me/credentials',
  '/api/v2/arbitration/services',
];

/** Everything is read once. Gives nothing where the copy itself answers. */
export function readerOf(real: OcpApi, copy: BackEnd): (call: OcpCall) => Promise<Written | undefined> {
  const lastId = copy.state().lastAddedId;
  const answers = new Map<string, Promise<Written | undefined>>();

  async function read({ path, query }: OcpCall, cluster: ClusterRecord | undefined) {
    if (path === INFO) return { status: 200, headers: {}, body: JSON.stringify(await real.get(path)) };
    if (cluster === undefined || path.endsWith('/dataBackupTasks'))
      return enveloped(await real.get(path, query));
    if (path.endsWith('/backupStrategy')) return enveloped(withoutSecrets(await real.get(path), 'practice'));
    const known = path.endsWith('/tenants')
      ? { tenants: [...(await readList(real, path, tenantRecord))] }
      : { zones: await readZones(real, path, cluster) };
    await copy.change((state) => withCluster(state, cluster.id, known));
    return undefined;
  }

  return async (call) => {
    const { path } = call;
    const id = Number(/^\/api\/v2\/ob\/clusters\/(\d+)\//.exec(path)?.[1]);
    // What was taken over here has a new id.
    const cluster = copy.state().clusters.find((one) => one.id === id && id <= lastId && !isMovedOut(one));
    if (cluster === undefined && !UNCHANGED.includes(path)) return undefined;
    const answer = answers.get(path) ?? read(call, cluster);
    answers.set(path, answer);
    // The caller receives the error. This handler only keeps it out of the cache.
    answer.catch(() => answers.delete(path));
    return answer;
  };
}

function enveloped(data: unknown): Written {
  return written({ data }, new URLSearchParams());
}

async function readZones(real: OcpApi, path: string, { zones }: ClusterRecord): Promise<typeof zones> {
  const servers = bareList(real, path, zonedServerRecord, await real.get(path));
  return [...new Set(servers.map(({ zoneName }) => zoneName))].map((name) => ({
    ...zones.find((zone) => zone.name === name),
    name,
    servers: servers.filter(({ zoneName }) => zoneName === name),
  }));
}
