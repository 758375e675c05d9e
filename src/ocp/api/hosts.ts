/** Reads what runs on the hosts of an OCP, and deletes hosts. */
import { z } from 'zod';
import type { OcpResources } from '../../domain/follow-up/decommission.ts';
import { ignoreRejection } from '../../ports/ocp-client.ts';
import type { OcpHttpClient } from '../http/http-client.ts';
import { fetchAllPages } from '../pagination.ts';
import type { OcpListFetchers } from './clusters.ts';
import { HOSTS_PATH } from './clusters.ts';

export function createHostApi(api: OcpHttpClient, { hosts, proxies }: OcpListFetchers) {
  return {
    async fetchResources(): Promise<OcpResources> {
      const all = await Promise.all([proxies(), hosts(), fetchArbitrationServices(api)]);
      const withAddress = all[1].map((host) => ({ ...host, address: host.innerIpAddress }));
      return { proxies: all[0], hosts: withAddress, arbitration: all[2] };
    },
    async deleteHosts(hostIdList: readonly number[]) {
      await api.post(`${HOSTS_PATH}/batchDelete`, { hostIdList });
    },
  };
}

const arbitrationServiceSchema = z.object({ svrIp: z.string(), svrPort: z.int() });

async function fetchArbitrationServices(api: OcpHttpClient): Promise<readonly string[] | undefined> {
  const found = await ignoreRejection(
    fetchAllPages(api, '/api/v2/arbitration/services', arbitrationServiceSchema),
  );
  return found?.map(({ svrIp, svrPort }) => `${svrIp}:${svrPort}`);
}
