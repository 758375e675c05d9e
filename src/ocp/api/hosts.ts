/** Reads what runs on the hosts of an OCP, and deletes hosts. */
import * as z from 'zod';
import type { OcpResources } from '../../domain/inventory/ocp-resources.ts';
import { ignoreReportedFailure, type OcpClient } from '../../ports/ocp-client.ts';
import type { OcpHttpClient } from '../http/http-client.ts';
import { fetchFirstPage } from '../pagination.ts';
import type { OcpListFetchers } from './clusters.ts';
import { HOSTS_PATH, toInventoryHost } from './clusters.ts';

export function createHostApi(
  api: OcpHttpClient,
  lists: OcpListFetchers,
): Pick<OcpClient, 'fetchResources' | 'deleteHosts'> {
  return {
    async fetchResources(): Promise<OcpResources> {
      const [proxies, hosts, arbitration] = await Promise.all([
        lists.proxies(),
        lists.hosts(),
        fetchArbitrationServices(api),
      ]);
      return { proxies, hosts: hosts.map(toInventoryHost), arbitration };
    },

    /**
     * See "Delete multiple hosts at a time":
     * https://github.com/oceanbase/ocp-doc/blob/V4.2.2/en-US/1900.reference-guide/200.api-reference/600.host-module/1700.delete-multiple-hosts.md
     */
    async deleteHosts(hostIdList: readonly number[]) {
      await api.post(`${HOSTS_PATH}/batchDelete`, z.unknown(), { hostIdList });
    },
  };
}

const arbitrationServiceSchema = z
  .object({ svrIp: z.string(), svrPort: z.int() })
  .transform(({ svrIp, svrPort }) => `${svrIp}:${svrPort}`)
  .catch('unknown');

/**
 * Fetches the `ip:port` of each arbitration service. Returns undefined if OCP reports a failure.
 *
 * See "Query the list of arbitration services" in https://github.com/oceanbase/ocp-doc.
 */
function fetchArbitrationServices(api: OcpHttpClient): Promise<readonly string[] | undefined> {
  return ignoreReportedFailure(fetchFirstPage(api, '/api/v2/arbitration/services', arbitrationServiceSchema));
}
