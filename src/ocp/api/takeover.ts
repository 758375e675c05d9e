/**
 * Prechecks and starts takeovers. These requests and their responses contain passwords, so they are never
 * logged and errors never quote a password.
 */
import { uniq } from 'es-toolkit';
import * as z from 'zod';
import type { PrecheckResult, TakeoverParams } from '../../domain/observation/precheck.ts';
import type { NamedResource } from '../../domain/request/takeover-prompts.ts';
import { ignoreOperationalError } from '../../ports/errors.ts';
import type { OcpClient } from '../../ports/ocp-client.ts';
import { guessFromText } from '../error-classifier.ts';
import type { OcpHttpClient } from '../http/http-client.ts';
import { createResponseMasker, extractSecrets } from '../http/response.ts';
import { fetchFirstPage } from '../pagination.ts';
import { apiCredentialSchema, apiNamedItemSchema, normalizedTaskSchema, tolerate } from '../schemas.ts';
import type { OcpListFetchers } from './clusters.ts';
import { CLUSTERS_PATH } from './clusters.ts';
import { toTask } from './tasks.ts';

const listedHostTypeSchema = tolerate(apiNamedItemSchema);
const listedCredentialSchema = tolerate(apiCredentialSchema);

const precheckResultSchema = z.object({ valid: z.boolean(), messages: z.array(z.string()).default([]) });
const precheckServerSchema = z.object({
  ip: z.string(),
  /** OCP's record of the server's host. OCP knows the host only if that record has an ID. */
  host: tolerate(z.object({ id: z.int() })),
  result: precheckResultSchema.optional(),
});
const precheckFieldsSchema = z.object({
  clusterName: z.string().optional(),
  obClusterId: z.int().optional(),
  /** Tenant service names that already exist in this OCP. Older versions have no service names. */
  conflictServiceNames: z.array(z.string()).default([]),
  result: precheckResultSchema,
  servers: z.array(precheckServerSchema).default([]),
});

/** A passed precheck must list servers, or it would wrongly imply that the OCP knows every host. */
const precheckResponseSchema = precheckFieldsSchema.refine(
  ({ result, servers }) => !result.valid || servers.length > 0,
  {
    path: ['servers'],
  },
);

function listMessages({ result, servers }: z.infer<typeof precheckResponseSchema>): readonly string[] {
  return [...result.messages, ...servers.flatMap(listServerMessages)];
}

/** A server that fails without a message still needs an objection, or waiving the others would hide it. */
function listServerMessages({ ip, result }: z.infer<typeof precheckServerSchema>): readonly string[] {
  if (result === undefined) return [];
  return result.valid || result.messages.length > 0 ? result.messages : [`Server ${ip} failed the precheck.`];
}

export function createTakeoverApi(
  api: OcpHttpClient,
  lists: OcpListFetchers,
): Pick<OcpClient, 'precheckTakeover' | 'takeOver' | 'fetchHostOptions'> {
  return {
    /**
     * See "Perform a takeover precheck on an OceanBase cluster":
     * https://github.com/oceanbase/ocp-doc/blob/5ed7a7a7e0d42c81f299d569e54e33ed87dcd923/en-US/1900.reference-guide/200.api-reference/500.cluster-management/718.takeover-precheck.md
     */
    async precheckTakeover(params) {
      const path = `${CLUSTERS_PATH}/takeOverPreCheck`;
      const precheck = await api.post(path, precheckResponseSchema, buildTakeoverBody(params), (data) =>
        data.result.valid ? undefined : { reasons: listMessages(data) },
      );
      return toPrecheckResult(precheck, createResponseMasker(api.connection, extractSecrets(params)));
    },

    /**
     * See "Take over an OceanBase cluster":
     * https://github.com/oceanbase/ocp-doc/blob/63ae68fdeb37ade9128b765376d7397d420e555c/en-US/1900.reference-guide/200.api-reference/500.cluster-management/720.take-over-an-ob-cluster.md
     */
    async takeOver(params) {
      // `switchConfigUrl` points the cluster to this OCP's config server.
      const body = { ...buildTakeoverBody(params), switchConfigUrl: true, hostInfo: buildHostInfo(params) };
      return toTask(await api.post(`${CLUSTERS_PATH}/takeOver`, normalizedTaskSchema, body));
    },

    /**
     * See "Query host types":
     * https://github.com/oceanbase/ocp-doc/blob/V4.2.2/en-US/1900.reference-guide/200.api-reference/600.host-module/900.query-models.md
     */
    async fetchHostOptions() {
      const [hosts, types, credentials] = await Promise.all([
        lists.hosts(),
        fetchFirstPage(api, '/api/v2/compute/hostTypes', listedHostTypeSchema),
        fetchSshCredentials(api),
      ]);
      return {
        known: hosts.map(({ innerIpAddress }) => innerIpAddress),
        types: types.filter((type) => type !== undefined),
        credentials,
      };
    },
  };
}

/** Converts OCP's response to a precheck. Each distinct message about the cluster or a server is an objection. */
function toPrecheckResult(
  precheck: z.infer<typeof precheckResponseSchema>,
  mask: (text: string) => string,
): PrecheckResult {
  const { clusterName: name, obClusterId, result, servers, conflictServiceNames } = precheck;
  const objections = uniq(listMessages(precheck)).map((text) => ({
    detail: mask(text),
    ...guessFromText(text),
  }));
  const serversOnUnknownHosts = servers.filter(({ host }) => host === undefined);
  const isIdentified = name !== undefined && obClusterId !== undefined;

  return {
    valid: result.valid,
    objections,
    unknownHosts: uniq(serversOnUnknownHosts.map(({ ip }) => ip)),
    conflicts: conflictServiceNames,
    cluster: isIdentified ? { name, obClusterId } : undefined,
  };
}

const CREDENTIALS_PATH = '/api/v2/profiles/me/credentials';

/**
 * Fetches the SSH credentials stored in OCP. The endpoint is undocumented, but OceanBase's own tools use
 * it.
 *
 * @returns undefined if the request fails.
 */
async function fetchSshCredentials(api: OcpHttpClient): Promise<readonly NamedResource[] | undefined> {
  const credentials = await fetchFirstPage(api, CREDENTIALS_PATH, listedCredentialSchema, {
    targetType: 'HOST',
  }).catch(ignoreOperationalError);
  // OCP may ignore the filter in the query.
  return credentials?.flatMap((item) =>
    item?.targetType === 'HOST' ? { id: item.id, name: item.name } : [],
  );
}

function buildTakeoverBody({ address, port, rootSysPassword, proxyroPassword }: TakeoverParams): object {
  return { connectionMode: 'direct', address, port, rootSysPassword, proxyroPassword };
}

/** Builds the one set of settings with which OCP adds all hosts that it does not know. Undefined if there are none. */
function buildHostInfo({ newHosts }: TakeoverParams): object | undefined {
  if (newHosts === undefined) return undefined;

  const { typeId: hostTypeId, ...sshAccess } = newHosts;
  return { kind: 'DEDICATED_PHYSICAL_MACHINE', hostTypeId, ...sshAccess };
}
