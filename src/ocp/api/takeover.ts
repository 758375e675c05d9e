/** Takes clusters over. Both calls and their answers hold passwords: nothing of them is logged, and no fault repeats one. */
import { z } from 'zod';
import { createMasker } from '../../lib/redaction.ts';
import { ignoreOperationalError } from '../../ports/errors.ts';
import type { NamedResource, PrecheckResult, TakeoverParams } from '../../ports/ocp-client.ts';
import { guessFromText } from '../error-classifier.ts';
import type { OcpHttpClient } from '../http/http-client.ts';
import { extractSecrets } from '../http/response.ts';
import { fetchAllPages, parseList } from '../pagination.ts';
import { apiCredentialSchema, apiNamedItemSchema, normalizedTaskSchema, parseResponse } from '../schemas.ts';
import type { OcpListFetchers } from './clusters.ts';
import { toTask } from './tasks.ts';

const CLUSTERS_PATH = '/api/v2/ob/clusters';

const precheckResultSchema = z.object({ valid: z.boolean(), messages: z.array(z.string()).default([]) });
const precheckServerSchema = z.object({
  ip: z.string(),
  host: z.unknown().optional(),
  result: precheckResultSchema.optional(),
});
const precheckFieldsSchema = z.object({
  clusterName: z.string().optional(),
  obClusterId: z.int().optional(),
  /** Service names of tenants that this OCP has already. Older versions have no service names. */
  conflictServiceNames: z.array(z.string()).default([]),
  result: precheckResultSchema,
  servers: z.array(precheckServerSchema).default([]),
});

/** Without servers, a passed precheck would claim that the OCP knows every host. */
const precheckResponseSchema = precheckFieldsSchema.refine(
  ({ result, servers }) => !result.valid || servers.length > 0,
  {
    path: ['servers'],
  },
);

/** A server that fails without a message still needs an objection, or waiving the others would hide it. */
function listServerMessages({ ip, result }: z.infer<typeof precheckServerSchema>): readonly string[] {
  if (result === undefined) return [];
  return result.valid || result.messages.length > 0 ? result.messages : [`Server ${ip} failed the precheck.`];
}

export function createTakeoverApi(api: OcpHttpClient, lists: OcpListFetchers) {
  return {
    async precheckTakeover(order: TakeoverParams): Promise<PrecheckResult> {
      const path = `${CLUSTERS_PATH}/takeOverPreCheck`;
      const record = parseResponse(
        api,
        path,
        precheckResponseSchema,
        await api.post(path, buildTakeoverBody(order)),
      );
      const { clusterName: name, obClusterId, result, servers, conflictServiceNames: conflicts } = record;
      const messages = [...result.messages, ...servers.flatMap(listServerMessages)];
      const unknown = servers.filter(({ host }) => host === undefined).map(({ ip }) => ip);
      const masked = createMasker(extractSecrets(order));
      return {
        valid: result.valid,
        objections: [...new Set(messages)].map((text) => ({
          message: masked(text),
          ...guessFromText(text),
        })),
        unknownHosts: [...new Set(unknown)],
        conflicts,
        cluster: name === undefined || obClusterId === undefined ? undefined : { name, obClusterId },
      };
    },
    async takeOver(order: TakeoverParams) {
      const { typeId: hostTypeId, ...access } = order.newHosts ?? {};
      const hostInfo = order.newHosts && { kind: 'DEDICATED_PHYSICAL_MACHINE', hostTypeId, ...access };
      const body = { ...buildTakeoverBody(order), switchConfigUrl: true, hostInfo };
      const data = await api.post(`${CLUSTERS_PATH}/takeOver`, body);
      return toTask(parseResponse(api, `${CLUSTERS_PATH}/takeOver`, normalizedTaskSchema, data));
    },
    async fetchHostOptions() {
      const [hosts, types, credentials] = await Promise.all([
        lists.hosts(),
        fetchAllPages(api, '/api/v2/compute/hostTypes', apiNamedItemSchema),
        fetchSshCredentials(api),
      ]);
      return { known: hosts.map(({ innerIpAddress }) => innerIpAddress), types, credentials };
    },
  };
}

const CREDENTIALS_PATH = '/api/v2/profiles/me/credentials';

/** Not documented, but used by OceanBase's own tools. Undefined where this OCP does not tell. */
async function fetchSshCredentials(api: OcpHttpClient): Promise<readonly NamedResource[] | undefined> {
  const query = { targetType: 'HOST', page: 1, size: api.limits.pageSize };
  const read = async () =>
    parseList(api, CREDENTIALS_PATH, apiCredentialSchema, await api.get(CREDENTIALS_PATH, query));
  const all = await read().catch(ignoreOperationalError);
  // OCP may ignore the filter in the query.
  return all?.flatMap(({ targetType, ...named }) => (targetType === 'HOST' ? [named] : []));
}

function buildTakeoverBody({ address, port, rootSysPassword, proxyroPassword }: TakeoverParams): object {
  return { connectionMode: 'direct', address, port, rootSysPassword, proxyroPassword };
}
