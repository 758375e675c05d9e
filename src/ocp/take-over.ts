/** Takes clusters over. Both calls and their answers hold passwords: nothing of them is logged, and no fault repeats one. */
import { z } from 'zod';
import { maskerOf } from '../monitoring/log.ts';
import { ignoreOperationalError } from '../run/errors.ts';
import type { Named, TakeOverCheck, TakeOverOrder } from '../run/ocp-port.ts';
import { secretsOf } from './answer-or-refusal.ts';
import type { OcpApi } from './api.ts';
import type { OcpLists } from './clusters.ts';
import { guessFromText } from './error-classifier.ts';
import { anyTask, bareList, credentialRecord, namedRecord, readList, readRecord } from './records.ts';
import { toTask } from './tasks.ts';

const CLUSTERS = '/api/v2/ob/clusters';

const verdict = z.object({ valid: z.boolean(), messages: z.array(z.string()).default([]) });
const server = z.object({ ip: z.string(), host: z.unknown().optional(), result: verdict.optional() });
const preCheckFields = z.object({
  clusterName: z.string().optional(),
  obClusterId: z.int().optional(),
  /** Service names of tenants that this OCP has already. Older versions have no service names. */
  conflictServiceNames: z.array(z.string()).default([]),
  result: verdict,
  servers: z.array(server).default([]),
});

/** Without servers, a passed precheck would claim that the OCP knows every host. */
const preCheckRecord = preCheckFields.refine(({ result, servers }) => !result.valid || servers.length > 0, {
  path: ['servers'],
});

/** A server that fails without a message still needs an objection, or waiving the others would hide it. */
function listServerMessages({ ip, result }: z.infer<typeof server>): readonly string[] {
  if (result === undefined) return [];
  return result.valid || result.messages.length > 0 ? result.messages : [`Server ${ip} failed the precheck.`];
}

export function takeOvers(api: OcpApi, lists: OcpLists) {
  return {
    async checkTakeOver(order: TakeOverOrder): Promise<TakeOverCheck> {
      const path = `${CLUSTERS}/takeOverPreCheck`;
      const record = readRecord(api, path, preCheckRecord, await api.post(path, bodyOf(order)));
      const { clusterName: name, obClusterId, result, servers, conflictServiceNames: conflicts } = record;
      const messages = [...result.messages, ...servers.flatMap(listServerMessages)];
      const unknown = servers.filter(({ host }) => host === undefined).map(({ ip }) => ip);
      const masked = maskerOf(secretsOf(order));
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
    async takeOver(order: TakeOverOrder) {
      const { typeId: hostTypeId, ...access } = order.newHosts ?? {};
      const hostInfo = order.newHosts && { kind: 'DEDICATED_PHYSICAL_MACHINE', hostTypeId, ...access };
      const body = { ...bodyOf(order), switchConfigUrl: true, hostInfo };
      const data = await api.post(`${CLUSTERS}/takeOver`, body);
      return toTask(readRecord(api, `${CLUSTERS}/takeOver`, anyTask, data));
    },
    async hostChoices() {
      const [hosts, types, credentials] = await Promise.all([
        lists.hosts(),
        readList(api, '/api/v2/compute/hostTypes', namedRecord),
        sshCredentials(api),
      ]);
      return { known: hosts.map(({ innerIpAddress }) => innerIpAddress), types, credentials };
    },
  };
}

const CREDENTIALS = '/api/v2/profiles/me/credentials';

/** Not documented, but used by OceanBase's own tools. Undefined where this OCP does not tell. */
async function sshCredentials(api: OcpApi): Promise<readonly Named[] | undefined> {
  const query = { targetType: 'HOST', page: 1, size: api.limits.pageSize };
  const read = async () => bareList(api, CREDENTIALS, credentialRecord, await api.get(CREDENTIALS, query));
  const all = await read().catch(ignoreOperationalError);
  // OCP may ignore the filter in the query.
  return all?.flatMap(({ targetType, ...named }) => (targetType === 'HOST' ? [named] : []));
}

function bodyOf({ address, port, rootSysPassword, proxyroPassword }: TakeOverOrder): object {
  return { connectionMode: 'direct', address, port, rootSysPassword, proxyroPassword };
}
